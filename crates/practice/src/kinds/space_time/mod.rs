//! Space-time diagrams, which the exercises on logical clocks and on concurrency share.

mod diagram;
pub mod extra_message;
mod played;
mod rules;

pub use diagram::{Diagram, Event, Message, PROCESSES};
pub use played::Played;
pub use rules::{Clock, vector_text};
