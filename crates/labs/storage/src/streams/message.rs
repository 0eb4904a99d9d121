use super::input::{Event, Minute, Sum};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    /// The attempt of the job that the message belongs to.
    pub attempt: u32,
    pub body: Body,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Body {
    Event(Event),
    /// The source expects no more events from before this time.
    Watermark(Minute),
    Sum(Sum),
    /// Tells a source to inject a barrier.
    Trigger(Barrier),
    Barrier(Barrier),
    /// The sender has crashed and lost its state.
    Restarted,
    /// Rolls a task back. It travels through the sources, so that it reaches the operator ahead of the replay.
    Restore {
        checkpoint: u32,
    },
}

/// Separates the records that belong to a checkpoint from those that come after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Barrier {
    pub number: u32,
    /// The latest complete checkpoint, which the tasks must keep.
    pub completed: u32,
}
