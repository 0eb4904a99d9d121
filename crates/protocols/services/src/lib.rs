//! Problems that every service meets once people use it: lost calls, overload, slow answers.
//!
//! All labs share a small shop that sells lamps; `transactions::saga` handles the same shop's
//! orders.

pub mod deployment;
pub mod load_balancing;
pub mod messaging;
pub mod retries;
pub mod rpc;
pub mod tracing;
