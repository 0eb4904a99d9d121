//! The messages between devices.

use super::{Note, Operation};
use netsplit_kit::dotted_versions::VersionSet;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// New operations from the sender.
    Operations(Vec<Rc<Operation>>),
    /// The reply to `Have`: the operations missing from the receiver's version vector.
    Missing(Vec<Rc<Operation>>),
    /// The sender's version vector, which serves as a request for any operations that the vector doesn't
    /// cover.
    Have(VersionSet),
    /// The sender's whole state, with its version vector.
    State(Rc<Note>, VersionSet),
}
