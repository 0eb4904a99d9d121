//! Benchmarks, run with `cargo bench`. docs/benchmarks.md describes what they measure.
