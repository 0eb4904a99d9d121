//! Pages that span all labs: the glossary, real systems, the comparison tables and the benchmarks.

pub mod bench;
pub mod consistency_board;
pub mod glossary;
pub mod partition_comparison;
pub mod real_systems;
