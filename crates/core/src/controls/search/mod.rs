//! *Try to break it*: a search for a schedule of faults that violates a property, as people see it.

pub mod describe;
mod state;

pub use state::{FoundFailure, SearchCardAction, SearchPhase, SearchRequest, SearchState, WorkerInstruction};
