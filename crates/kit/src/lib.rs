//! What several protocols share: logs, majorities, a key–value store, clients, experiments, isolation, and how a lab is
//! described.

pub mod ballot;
pub mod chain;
mod challenge;
pub mod client;
mod comparison;
pub mod conflicts;
pub mod experiment;
mod fault_model;
pub mod glossary;
pub mod items;
pub mod kv;
pub mod linear;
pub mod liveness;
pub mod load;
pub mod log;
pub mod merkle;
pub mod model;
pub mod quorum;
mod scene;
pub mod script;
pub mod sha256;
pub mod shop;
pub mod transactions;
pub mod updates;
pub mod version_vector;
pub mod versions;
pub mod wal;

pub use challenge::{Aim, Challenge, GOAL_TIMEOUT};
pub use comparison::Comparison;
pub use fault_model::{FaultModel, Faults, Participants, Prologue};
pub use scene::{About, Measured, Opening, Scene, Settings};
