//! Benchmarks: `cargo bench`. What they measure is in docs/benchmarks.md.
