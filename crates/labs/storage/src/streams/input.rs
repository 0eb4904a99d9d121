//! Events, windows and the running example.

use super::parameters::Order;
use netsplit_sim::NodeId;
use serde::Serialize;

/// A time, in minutes after 12:00.
pub type Minute = u8;

/// The length of a window.
pub const LENGTH: Minute = 2;
pub const WINDOWS: usize = 4;
/// The end of the last window.
pub const END: Minute = 8;

/// Each source's values and their event times. The values and their windows are those of the example in Akidau's
/// article *Streaming 102*.
const EXAMPLE: [[(u32, Minute); 5]; 2] =
    [[(5, 0), (3, 3), (3, 4), (9, 1), (1, 7)], [(7, 2), (4, 3), (8, 3), (3, 6), (8, 7)]];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    pub value: u32,
    pub time: Minute,
    /// Tells equal events apart. Only the properties read it.
    pub id: (NodeId, u32),
}

impl Event {
    pub fn window(&self) -> u8 {
        self.time / LENGTH
    }
}

/// One result for a window. A later one replaces it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Sum {
    pub window: u8,
    pub value: u32,
}

pub fn log(source: NodeId, order: Order) -> Vec<Event> {
    let event = |(nth, (value, time))| Event { value, time, id: (source, nth) };
    let mut log: Vec<Event> = (0..).zip(EXAMPLE[source.index()]).map(event).collect();
    if order == Order::Reversed {
        log.reverse();
    }
    log
}

pub fn clock(time: Minute) -> String {
    format!("12:{time:02}")
}

/// Formats a window, such as `12:00–12:02`. Its end isn't part of it.
pub fn span(window: u8) -> String {
    format!("{}–{}", clock(window * LENGTH), clock((window + 1) * LENGTH))
}
