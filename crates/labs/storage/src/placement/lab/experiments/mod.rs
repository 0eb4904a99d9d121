mod moved;
mod spread;

use netsplit_kit::experiment::{Experiment, experiment};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<moved::Moved>(), experiment::<spread::Spread>()];
