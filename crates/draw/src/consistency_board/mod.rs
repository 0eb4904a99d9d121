//! The board ([`netsplit_checkers::consistency_board`]) as it is drawn and spoken of.

pub mod chart;
pub mod map;
pub mod words;
