//! Events, windows and the running example.

use super::parameters::Order;
use netsplit_sim::{NodeId, scramble_bits};
use serde::Serialize;

/// A time, in minutes after 12:00.
pub type Minute = u32;
/// A window's number, counted from 12:00.
pub type Window = u32;

/// The length of a window.
pub const LENGTH: Minute = 2;
/// The number of windows in the running example.
pub const WINDOWS: Window = 4;
/// The end of the example's last window.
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
    pub fn window(&self) -> Window {
        self.time / LENGTH
    }
}

/// One result for a window. A later one replaces it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Sum {
    pub window: Window,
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

/// Returns the value and time of a source's `nth` event after the example. There is one event a minute, and now
/// and then one is three minutes old.
pub fn sequel(source: NodeId, nth: u32) -> (u32, Minute) {
    let value = 1 + scramble_bits(u64::from(2 * nth + 1) + u64::from(source.0)) % 9;
    let age = if source.0 == 0 && nth % 8 == 5 { 3 } else { 0 };
    (value as u32, END + nth - age)
}

pub fn clock(time: Minute) -> String {
    format!("{:02}:{:02}", (12 + time / 60) % 24, time % 60)
}

/// Formats a window, such as `12:00–12:02`. Its end isn't part of it.
pub fn span(window: Window) -> String {
    format!("{}–{}", clock(window * LENGTH), clock((window + 1) * LENGTH))
}
