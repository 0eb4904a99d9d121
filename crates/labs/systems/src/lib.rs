//! Systems that most programmers have heard of. Each lab is about one idea, and links to the labs that explain the rest.

pub mod cdn;
pub mod consumer_groups;
pub mod dns;
pub mod kubernetes;
pub mod spark;
mod unattended;
pub mod web_search;
