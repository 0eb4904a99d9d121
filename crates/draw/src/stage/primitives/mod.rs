//! What every drawing is made of: points, lengths, text and shapes.

pub mod geometry;
pub(crate) mod icons;
pub mod kind;
pub mod measures;
pub mod shape;
pub mod text;
