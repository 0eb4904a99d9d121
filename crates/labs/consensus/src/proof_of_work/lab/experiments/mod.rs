//! Experiments that compare simulated runs with the papers' formulas.

mod double_spending;
mod forks;
mod selfish;

use netsplit_kit::experiment::{Experiment, experiment};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[
    experiment::<double_spending::DoubleSpending>(),
    experiment::<selfish::Selfish>(),
    experiment::<forks::Forks>(),
];

/// Converts hundredths of a per cent to a fraction of 1.
fn part(hundredths: u64) -> f64 {
    hundredths as f64 / 10_000.0
}
