//! The message diagram: a lifeline for each node, and labelled arrows between them. Time runs down, in rows, and isn't
//! to scale.
//!
//! An `excerpt` of the trace is divided into `steps`, which get their `notes` from the cards. `order` puts them
//! into [`rows`], and [`layout`] or [`mermaid`] draws those.

pub mod causal;
mod columns;
mod excerpt;
pub mod figure;
pub mod find;
mod heads;
mod lanes;
pub mod layout;
pub mod mermaid;
mod notes;
mod order;
mod paint;
pub mod rows;
mod steps;

pub use excerpt::Request;
pub use lanes::Lane;
pub use notes::NoteCache;

use excerpt::Excerpt;
use netsplit_engine::player::Player;
use netsplit_sim::When;
use rows::Row;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    pub lanes: Vec<Lane>,
    pub rows: Vec<Row>,
    /// The number of the first event that it covers.
    pub first_event: u64,
}

impl Diagram {
    pub fn new(player: &Player, request: &Request, notes: &mut NoteCache) -> Self {
        let excerpt = Excerpt::new(player, request);
        let lanes = lanes::choose(player, &excerpt);
        let script = steps::write(player, &excerpt, &lanes, notes);
        let rows = order::into_rows(script, lanes.len());
        Diagram { lanes, rows, first_event: excerpt.first }
    }

    /// Returns the index of the row that tells of the latest thing to have happened by `now`.
    pub fn present_row(&self, now: When) -> Option<usize> {
        let begun = self.rows.iter().enumerate().filter_map(|(nth, row)| Some((nth, row.instants()?)));
        let latest = |(first, last): (When, When)| if last <= now { last } else { first };
        begun
            .filter(|(_, (first, _))| *first <= now)
            .max_by_key(|(_, span)| latest(*span))
            .map(|(nth, _)| nth)
    }
}
