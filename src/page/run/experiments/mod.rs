//! Experiments, which run a lab many times and show the results in a live chart or table.

mod form;
mod matrix;
mod run;
mod view;

pub use view::ExperimentsDialog;
