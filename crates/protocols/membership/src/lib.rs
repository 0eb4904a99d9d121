//! Who is there, and who has heard.
//!
//! Gossip is here although its paper is about "Replicated Database Maintenance": what it mostly spreads today is news
//! of members, who has come and who has gone. Dynamo uses it for that, too (§4.8).

pub mod detectors;
pub mod gossip;
