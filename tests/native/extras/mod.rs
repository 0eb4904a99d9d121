//! The extras' tests that need the `netsplit` command. Their other tests are with their crates, in `crates/extras`.

#[cfg(all(unix, feature = "extras"))]
mod help_examples;
mod left_out;
#[cfg(feature = "logs")]
mod logs;
#[cfg(feature = "playground")]
mod playground;
#[cfg(feature = "practice")]
mod practice;
#[cfg(all(unix, feature = "programs"))]
mod programs;
#[cfg(feature = "raster")]
mod raster;
mod stored;
