//! What can be measured over many runs.

mod detection;
mod load;

use netsplit_kit::experiment::{Experiment, experiment};

/// The experiments, in the order of the page.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<detection::Detection>(), experiment::<load::Load>()];
