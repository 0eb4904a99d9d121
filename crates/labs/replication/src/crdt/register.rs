//! The note's title, an LWW register (Shapiro et al. 2011, Specification 9).

use super::text::Stamp;
use serde::Serialize;
use std::rc::Rc;

/// A value with its timestamp.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Register(Option<(Stamp, Rc<str>)>);

impl Register {
    pub fn value(&self) -> Option<&str> {
        self.0.as_ref().map(|(_, value)| &**value)
    }

    pub fn stamp(&self) -> Option<Stamp> {
        self.0.as_ref().map(|(stamp, _)| *stamp)
    }

    /// Assigns a value unless the current one has a later timestamp. With `by_stamp` off, the value is always
    /// assigned.
    pub fn assign(&mut self, stamp: Stamp, value: &Rc<str>, by_stamp: bool) {
        if !by_stamp || self.0.as_ref().is_none_or(|(mine, _)| *mine < stamp) {
            self.0 = Some((stamp, value.clone()));
        }
    }

    pub fn merge(&mut self, theirs: &Register, by_stamp: bool) {
        if let Some((stamp, value)) = &theirs.0 {
            self.assign(*stamp, value, by_stamp);
        }
    }
}
