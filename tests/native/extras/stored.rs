//! Tests that what people have stored with the extras still opens with the same meaning
//! (docs/contributing/formats.md).

#[cfg(feature = "playground")]
mod playground;
#[cfg(feature = "practice")]
mod practice;
#[cfg(feature = "programs")]
mod programs;
