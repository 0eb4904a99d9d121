//! Decides when to make screen reader announcements. The wording is in `screen_reader`.

use super::handle::PlayerHandle;
use super::screen_reader::{describe_current_moment, describe_events_since, describe_outcome};
use crate::player::Side;
use netsplit_text::{capital, tr};

const ANNOUNCEMENT_INTERVAL_SECONDS: f64 = 1.0;

/// Prefixes a sentence with the side's name if there are two runs.
pub fn on_side(runs: &[PlayerHandle], side: Side, sentence: String) -> String {
    if runs.len() == 1 { sentence } else { format!("{}: {sentence}", capital(tr(side.as_str()))) }
}

pub struct Announcer {
    pub text: String,
    /// How many lines of the story have already been announced for each side.
    line_counts: Vec<usize>,
    /// The outcome of the reader's request, if it has been announced.
    outcome: Option<String>,
    /// The time since the last announcement.
    pub age_seconds: f64,
}

impl Announcer {
    pub fn new(sides: usize) -> Self {
        Announcer { text: String::new(), line_counts: vec![0; sides], outcome: None, age_seconds: 0.0 }
    }

    pub fn announce(&mut self, runs: &[PlayerHandle], words: String) {
        self.text = words;
        self.mark_announced(runs);
    }

    /// Announces the playhead's position after a step. Sighted users can see the position from the latest
    /// line of the story.
    pub fn announce_position(&mut self, runs: &[PlayerHandle]) {
        let sides = Side::BOTH.into_iter().zip(runs);
        let words = sides.map(|(side, run)| on_side(runs, side, describe_current_moment(&run.get())));
        self.announce(runs, words.collect::<Vec<_>>().join(" "));
    }

    /// Announces new events, at most once a second. Returns whether the announcement changed.
    pub fn announce_news(&mut self, runs: &[PlayerHandle], with_outcome: bool) -> bool {
        if self.age_seconds < ANNOUNCEMENT_INTERVAL_SECONDS {
            return false;
        }
        let mut sentences = Vec::new();
        for ((side, run), count) in Side::BOTH.into_iter().zip(runs).zip(&self.line_counts) {
            if let Some(events) = describe_events_since(&run.get(), *count) {
                sentences.push(on_side(runs, side, events));
            }
        }
        let outcome = match runs {
            [run] if with_outcome => describe_outcome(&run.get()),
            _ => None,
        };
        let new_outcome = outcome.clone().filter(|_| outcome != self.outcome);
        self.outcome = outcome;
        let news = new_outcome.unwrap_or_else(|| sentences.join(" "));
        self.mark_announced(runs);
        let is_new = !news.is_empty() && news != self.text;
        if is_new {
            self.text = news;
        }
        is_new
    }

    fn mark_announced(&mut self, runs: &[PlayerHandle]) {
        self.line_counts = runs.iter().map(|run| run.get().timeline.story_line_count_at_playhead()).collect();
        self.age_seconds = 0.0;
    }
}
