//! The status at the playhead.

use super::Player;
use crate::status::status_of;
use netsplit_sim::Status;
use std::rc::Rc;

impl Player {
    /// Returns the status at the playhead.
    pub fn status(&self) -> Rc<Status> {
        Rc::new(status_of(self.lab(), self.world()))
    }
}
