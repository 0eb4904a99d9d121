//! The challenges of all labs, listed without loading the labs.

use super::Card;

/// A line for each challenge with its name and par. Counting a solution's actions would need the lab's code,
/// so `tests/native/challenges.rs` keeps this list up to date.
const PARS: &str = include_str!("pars.txt");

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
    let par =
        |name: &str| PARS.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok());
    let mut cards = Vec::new();
    for (lab, contents) in super::cards().zip(super::contents()) {
        let [_, _, titles] = contents.titles;
        for title in titles {
            let card = ChallengeCard { lab, id: title.id, title: title.title, par: 0 };
            cards.extend(par(&card.name()).map(|par| ChallengeCard { par, ..card }));
        }
    }
    cards
}
