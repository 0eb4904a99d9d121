//! Layout and wording for the consistency board ([`netsplit_checkers::consistency_board`]).

pub mod chart;
pub mod map;
pub mod words;
