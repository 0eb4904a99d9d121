//! The keys and data of a node's timers. The simulator knows a timer only as a handler and a number.

use crate::mistake::Mistake;
use crate::node::{HandlerName, STATE_BYTES_MAX, check_size};
use serde::Serialize;
use std::rc::Rc;

const TIMERS_MAX: usize = 500;
/// The data of a timer that was set without any.
const NO_DATA: &str = "{}";

/// A timer as the simulator knows it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Timer {
    pub handler: HandlerName,
    /// Stands for the timer's key.
    number: Option<u16>,
}

impl From<HandlerName> for Timer {
    fn from(handler: HandlerName) -> Self {
        Timer { handler, number: None }
    }
}

#[derive(Clone, Debug, Serialize)]
struct Entry {
    timer: Timer,
    key: Option<Rc<str>>,
    /// The handler's second argument, as JSON.
    data: Rc<str>,
}

/// The running timers that have a key or data.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Timers(Vec<Entry>);

impl Timers {
    /// Replaces the timer with this handler and key, and returns the timer that the simulator has to set.
    pub fn set(&mut self, handler: HandlerName, key: Option<&str>, data: &str) -> Result<Timer, Mistake> {
        let timer = self.cancel(handler, key).unwrap_or_else(|| self.unused(handler));
        if key.is_none() && data == NO_DATA {
            return Ok(timer);
        }
        self.0.push(Entry { timer, key: key.map(Rc::from), data: data.into() });
        if self.0.len() > TIMERS_MAX {
            return Err(Mistake::new("timers", &[&TIMERS_MAX.to_string()]));
        }
        let bytes = |entry: &Entry| entry.data.len() + entry.key.as_deref().map_or(0, str::len);
        check_size(self.0.iter().map(bytes).sum(), STATE_BYTES_MAX, "state-size").map(|()| timer)
    }

    /// Forgets the timer with this handler and key. Returns it, unless it has a key and isn't running.
    pub fn cancel(&mut self, handler: HandlerName, key: Option<&str>) -> Option<Timer> {
        let index =
            self.0.iter().position(|entry| entry.timer.handler == handler && entry.key.as_deref() == key);
        match index {
            Some(index) => Some(self.0.remove(index).timer),
            None => key.is_none().then(|| handler.into()),
        }
    }

    /// Forgets a timer that has fired, and returns its data.
    pub fn fire(&mut self, timer: Timer) -> Option<Rc<str>> {
        let index = self.0.iter().position(|entry| entry.timer == timer)?;
        Some(self.0.remove(index).data)
    }

    /// Returns a timer for a new key. Numbers are reused, so that a timer per request doesn't make the
    /// simulator's table grow.
    fn unused(&self, handler: HandlerName) -> Timer {
        let mut is_used = [false; TIMERS_MAX + 2];
        for number in self.0.iter().filter_map(|entry| entry.timer.number) {
            is_used[usize::from(number)] = true;
        }
        Timer { handler, number: is_used.iter().position(|is_used| !is_used).map(|number| number as u16) }
    }
}
