//! Storage and computation spread over many machines.

pub mod caches;
pub mod chord;
mod coverage;
pub mod dfs;
pub mod mapreduce;
pub mod placement;
pub mod recent_interval;
pub mod shards;
pub mod streams;
pub mod swarm;
