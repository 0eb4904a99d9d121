//! Presents an experiment's results as a table and as charts.

pub mod numbers;
pub mod picture;
