//! Messages on the stage. [`in_flight`] finds those of one instant, and [`tokens`] draws each as a dot or as a label.
//! `label` says what a label shows, and `track` where it can be.

pub mod in_flight;
mod label;
pub mod tokens;
mod track;
