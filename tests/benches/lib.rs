//! Benchmarks: `cargo bench`. What they measure is in BENCHMARKS.md.
