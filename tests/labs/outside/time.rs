//! What the outside judges of the time labs share.

pub const QUIET: (&str, i64) = ("rate", 0);
