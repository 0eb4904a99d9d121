//! The challenges of all labs, listed without loading the labs.

use super::Card;

/// What a list shows of a challenge.
#[derive(Clone, Copy)]
pub struct ChallengeCard {
    pub lab: &'static Card,
    /// The id within the lab, such as `two-leaders`.
    pub id: &'static str,
    /// The untranslated title.
    pub title: &'static str,
    /// The number of actions in the shortest known solution.
    pub par: u16,
}

impl ChallengeCard {
    /// Returns the name that identifies the challenge among all labs, such as `raft/two-leaders`.
    pub fn name(&self) -> String {
        format!("{}/{}", self.lab.id, self.id)
    }
}

/// Returns all challenges, in the order of the labs.
pub fn challenges() -> Vec<ChallengeCard> {
    let mut cards = Vec::new();
    for (lab, contents) in super::cards().zip(super::contents()) {
        let [_, _, titles] = contents.titles;
        for (title, par) in titles.into_iter().zip(contents.pars) {
            cards.push(ChallengeCard { lab, id: title.id, title: title.title, par });
        }
    }
    cards
}
