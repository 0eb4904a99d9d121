//! Names whose wording can change.

use crate::tr;
use serde::{Serialize, Serializer};

/// What something is called: an id for links, lessons and files, which nobody is shown, and a text for people.
///
/// Made by [`label!`](crate::label). The id is the first wording and stays when the wording improves, so whatever was
/// shared before keeps working.
#[derive(Clone, Copy, Debug)]
pub struct Label {
    id: &'static str,
    /// None if people read the id.
    text: Option<&'static str>,
}

impl Label {
    /// For [`label!`](crate::label) and macros like it.
    #[doc(hidden)]
    pub const fn new(id: &'static str, text: &'static str) -> Self {
        Label { id, text: Some(text) }
    }

    /// What has the same name in every language, such as a message that a paper names: `AppendEntries`.
    pub const fn untranslated(id: &'static str) -> Self {
        Label { id, text: None }
    }

    /// What links, lessons, files and `data-` attributes say.
    pub const fn id(self) -> &'static str {
        self.id
    }

    /// Its current wording in English.
    pub fn english(self) -> &'static str {
        self.text.unwrap_or(self.id)
    }

    /// What people read, in their language.
    pub fn text(self) -> &'static str {
        self.text.map_or(self.id, tr)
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

/// Makes a [`Label`]: `label!("leader")`, or with a newer wording than its id `label!("client answered" => "client has
/// its answer")`.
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
        let (old, new) = (label!("client answered"), label!("client answered" => "client has its answer"));
        assert_eq!(old, new);
        assert_eq!([old, new].map(Label::text), ["client answered", "client has its answer"]);
        assert_eq!([old, new].map(Label::id), ["client answered"; 2]);
    }
}
