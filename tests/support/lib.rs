//! The helpers that `tests/labs` and `tests/native` share.

pub mod effort;
pub mod golden_files;
pub mod inspect;
pub mod lab_text;
pub mod runs;
pub mod strings;
pub mod wordless;
