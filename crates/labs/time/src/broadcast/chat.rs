//! The application: members ask questions, and answer those that have been delivered to them.

use super::{Context, Post, Timer, reliable};
use netsplit_sim::NodeId;
use netsplit_text::{msg, tr};

/// Questions with their answers. Posts hold the English words, so that the language doesn't affect a run.
pub const PHRASES: [[&str; 2]; 4] = [
    [msg!("Lunch?"), msg!("Sure")],
    [msg!("Where?"), msg!("Café")],
    [msg!("When?"), msg!("Noon")],
    [msg!("Pizza?"), msg!("Soup")],
];

pub fn say_something(cx: &mut Context) {
    schedule(cx);
    reliable::broadcast(next_phrase(cx.me, cx.disk.chat.last()).to_owned(), cx);
}

/// Returns the answer to another member's question, or else the next question.
pub fn next_phrase(me: NodeId, last: Option<&Post>) -> &'static str {
    let is_about = |phrases: &[&str; 2]| last.is_some_and(|last| phrases.contains(&last.text.as_str()));
    let topic = PHRASES.iter().position(is_about);
    match topic.map(|topic| PHRASES[topic]).zip(last) {
        Some(([question, answer], last)) if last.text == question && last.id.sender != me => answer,
        _ => PHRASES[topic.map_or(0, |topic| (topic + 1) % PHRASES.len())][0],
    }
}

/// Schedules the member's next post, unless the rate is 0.
pub fn schedule(cx: &mut Context) {
    // The rate is in hundredths of a post per second.
    if let Some(mean) = 100_000_000_u64.checked_div(cx.config.rate) {
        let after = cx.random(mean / 2, mean + mean / 2);
        cx.set_timer(Timer::Chat, after);
    }
}

/// Translates one of the lab's own phrases, and leaves the reader's words as they are.
pub fn translated(text: &str) -> &str {
    PHRASES.as_flattened().iter().find(|phrase| **phrase == text).map_or(text, |phrase| tr(phrase))
}
