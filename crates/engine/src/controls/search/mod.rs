//! The user-facing side of *Try to break it*, which searches for a schedule of faults that violates a
//! property.

pub mod describe;
mod state;

pub use state::{
    FoundFailure, SCHEDULES_TO_PASS, SearchCardAction, SearchPhase, SearchRequest, SearchState,
    WorkerInstruction,
};
