//! The words in the source: finds every text that people are told, keeps the catalogues of other languages in step, and changes
//! texts (`cargo xtask reword`).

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
pub use source::{Source, root, sources};
pub use unmarked::unmarked;
