//! Experiments that gather statistics over many runs.

mod detection;
mod load;

use netsplit_kit::experiment::{Experiment, experiment};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<detection::Detection>(), experiment::<load::Load>()];
