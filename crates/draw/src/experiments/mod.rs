//! What an experiment has measured, in numbers and as a picture.

pub mod numbers;
pub mod picture;
