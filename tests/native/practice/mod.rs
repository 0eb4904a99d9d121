//! Exercises: what holds for every kind, and what is built on them.

mod every;
mod exam;
mod reader;
mod transcript;
