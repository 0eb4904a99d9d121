//! The UI for *Try to break it*: the search card, and the workers that run the search.

mod card;
pub mod panel;
mod workers;

pub use card::{search_button, search_card_view};
pub use workers::{SearchWorkers, WorkerUpdate};
