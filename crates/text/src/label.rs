//! Labels whose id is stable but whose wording can change.

use crate::tr;
use serde::{Serialize, Serializer};

/// A name with two forms: a stable id for links, lessons and files, and text for display.
///
/// Create labels with [`label!`](crate::label). The id never changes: people store it, scripts receive it in
/// events, and a homework task's fingerprint hashes it.
#[derive(Clone, Copy, Debug)]
pub struct Label {
    id: &'static str,
    /// The display text, or `None` if the id is displayed untranslated.
    text: Option<&'static str>,
}

impl Label {
    /// An implementation detail of [`label!`](crate::label) and similar macros.
    #[doc(hidden)]
    pub const fn new(id: &'static str, text: &'static str) -> Self {
        Label { id, text: Some(text) }
    }

    /// Creates a label that is the same in every language, such as a message name from a paper
    /// (`AppendEntries`).
    pub const fn untranslated(id: &'static str) -> Self {
        Label { id, text: None }
    }

    /// Returns the stable id used in links, lessons, files and `data-` attributes.
    pub const fn id(self) -> &'static str {
        self.id
    }

    /// Returns the current English wording.
    pub fn english(self) -> &'static str {
        self.text.unwrap_or(self.id)
    }

    /// Returns the display text in the current language.
    pub fn text(self) -> &'static str {
        self.text.map_or(self.id, tr)
    }
}

/// A plain string is a name from a paper, so it stays [untranslated](Label::untranslated).
impl From<&'static str> for Label {
    fn from(id: &'static str) -> Self {
        Label::untranslated(id)
    }
}

impl PartialEq for Label {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Label {}

impl Serialize for Label {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.id.serialize(serializer)
    }
}

/// Creates a [`Label`]. Write `label!("leader")`, or `label!("client answered" => "client has its answer")`
/// if the wording has changed since the id was chosen.
#[macro_export]
macro_rules! label {
    ($id:literal) => {
        $crate::Label::new($id, $id)
    };
    ($id:literal => $text:literal) => {
        $crate::Label::new($id, $text)
    };
}

#[cfg(test)]
mod tests {
    use crate::Label;

    #[test]
    fn a_new_wording_keeps_the_id() {
        let old = label!("client answered");
        let new = label!("client answered" => "client has its answer");
        assert_eq!(old, new);
        assert_eq!([old, new].map(Label::text), ["client answered", "client has its answer"]);
        assert_eq!([old, new].map(Label::id), ["client answered"; 2]);
    }
}
