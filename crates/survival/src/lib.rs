//! Answers *What can it survive?* for any lab and any setup. No answer comes from a formula: a [`Survey`] injects each
//! [`Failure`] into several runs while requests are under way, and reads the status once things have settled. A
//! [`Table`] then merges the failures that end alike.

mod cluster;
mod exposure;
mod failure;
mod healthy;
mod outcome;
mod run;
mod setup;
mod subsets;
mod survey;
mod table;
mod trial;

pub use cluster::Cluster;
pub use failure::{Failure, Group, Kind};
pub use outcome::Outcome;
pub use setup::prepared;
pub use survey::{Finding, Survey};
pub use table::{Row, Section, Table};
