//! Group membership: detecting failures, spreading news and coordinating the members.
//!
//! Gossip belongs here even though its paper is about "Replicated Database Maintenance", because today it is
//! mostly used to spread news of members joining and leaving. Dynamo uses it that way too (§4.8).

pub mod coordination;
pub mod detectors;
pub mod elections;
pub mod gossip;
pub mod mutual_exclusion;
