//! The home page: the live demo, and the catalogue of labs and lessons.

pub mod catalogue;
pub mod home_demo;
