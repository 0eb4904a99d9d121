//! Experiments: what the papers calculate, in the lab's own world.

mod double_spending;
mod forks;
mod selfish;

use netsplit_kit::experiment::{Experiment, experiment};

/// The experiments, in the order of the page.
pub static EXPERIMENTS: &[Experiment] = &[
    experiment::<double_spending::DoubleSpending>(),
    experiment::<selfish::Selfish>(),
    experiment::<forks::Forks>(),
];

/// In per cent: what a stored value in hundredths of a per cent is as a part of one.
fn part(hundredths: u64) -> f64 {
    hundredths as f64 / 10_000.0
}
