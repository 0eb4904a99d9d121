//! Fits the words of a status to what its reader knows and sees.

use super::ViolationSummary;
use netsplit_sim::{ServiceState, Status};
use netsplit_text::t;

/// Whether a sentence means something to the reader.
pub type CanSay<'a> = &'a dyn Fn(&str) -> bool;

/// Returns a status that says that it is a forecast.
pub fn looking_ahead(own: &Status) -> Status {
    Status { headline: t!("From now on: {verdict}", verdict = own.headline), ..own.clone() }
}

/// Returns a status with general words, or none, in place of those that can't be said.
pub fn restricted(own: &Status, can_say: CanSay) -> Status {
    let mut status = own.clone();
    status.headline = headline(&own.headline, own.state, can_say);
    status.detail = first_sentences(&own.detail, can_say);
    if !can_say(&own.instruction) {
        status.instruction.clear();
        status.remedy.clear();
    }
    for side in status.sides.iter_mut().filter(|side| !can_say(&side.text)) {
        let text = if side.is_working { t!("this side works") } else { t!("this side is stuck") };
        text.clone_into(&mut side.text);
    }
    status
}

/// Like [`restricted`].
pub fn restricted_violation(own: &ViolationSummary, can_say: CanSay) -> ViolationSummary {
    ViolationSummary {
        when: own.when,
        headline: headline(&own.headline, ServiceState::Violated, can_say),
        detail: first_sentences(&own.detail, can_say),
    }
}

/// Whether `text` has a node's title as whole words. Case is ignored, because a sentence can say “the controller”.
pub fn mentions(text: &str, title: &str) -> bool {
    let text = text.to_lowercase();
    text.match_indices(&title.to_lowercase()).any(|(at, found)| {
        !text[..at].ends_with(char::is_alphanumeric)
            && !text[at + found.len()..].starts_with(char::is_alphanumeric)
    })
}

/// Returns the sentences before the first one that can't be said. Those after it might refer to it.
fn first_sentences(text: &str, can_say: CanSay) -> String {
    let first: String = text.split_inclusive(". ").take_while(|sentence| can_say(sentence)).collect();
    first.trim_end().to_owned()
}

fn headline(own: &str, state: ServiceState, can_say: CanSay) -> String {
    let headline = match state {
        _ if can_say(own) => own,
        ServiceState::Working => t!("The system works."),
        ServiceState::Recovering => t!("The system is recovering."),
        ServiceState::Partial => t!("The system works only in part."),
        ServiceState::Blocked => t!("The system is stuck."),
        ServiceState::Violated => t!("A guarantee was broken."),
        ServiceState::Finished => t!("The system has finished."),
        ServiceState::Unknown => t!("Watch the stage to see what still works."),
    };
    headline.to_owned()
}
