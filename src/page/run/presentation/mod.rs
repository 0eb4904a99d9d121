//! Support for giving a talk. The audience sees one window, while the speaker sees the notes, the next step
//! and the controls in a second window on the same machine.

mod audience;
mod mode;
mod notes;
mod resting;

use audience::{AudienceWindowState, NotesWindowConnection, TALK, current_presentation_id};
pub use audience::{ConnectToNotesWindow, NotesEvent};
pub use mode::{Presentation, presenter_buttons_view};
pub use notes::NOTES;
