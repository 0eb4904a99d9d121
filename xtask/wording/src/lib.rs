//! Tools for the user-facing text in the source: extracting it, keeping the translation catalogues in sync,
//! and rewording it (`cargo xtask reword`).

pub mod catalogue;
mod change;
mod extract;
mod holes;
mod layout;
mod mentions;
mod source;
mod unmarked;

pub use change::{Change, Reworded, read, reword};
pub use extract::{Message, messages};
pub use holes::{holes, pieces};
pub use layout::wrap;
pub use mentions::{mentions, replace_quoted};
pub use source::{Source, source_texts, sources};
pub use unmarked::unmarked;
