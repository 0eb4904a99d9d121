//! The labs, lessons and languages that Netsplit ships, loaded on demand. Links, URLs and scenario files name
//! a lab by its id, so they are read here too.

mod corrections;
pub mod examples;
pub mod file;
pub mod find;
pub mod incidents;
pub mod labs;
pub mod languages;
pub mod lazy;
pub mod lessons;
pub mod link;
pub mod partition_comparison;
pub mod resolve;
pub mod route;
pub mod starts;
