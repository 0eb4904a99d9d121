//! A client's requests: one at a time, the rest in a queue.

use netsplit_sim::SharedVec;
use serde::{Serialize, Serializer};

/// The request that a client waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outstanding<T> {
    /// Its serial number, from 1; a retry carries the same one.
    pub serial: u32,
    /// Its number in the history.
    pub operation: u32,
    /// What is asked.
    pub what: T,
}

/// The maximum length of the queue. A client whose queue is full makes no new requests.
const QUEUED_MAX: usize = 10_000;

/// A client's requests: at most one is outstanding.
#[derive(Clone, Debug, Serialize)]
#[serde(bound = "T: Serialize + Clone")]
pub struct Requests<T> {
    serial: u32,
    outstanding: Option<Outstanding<T>>,
    queue: Queue<T>,
}

/// What waits. At a high rate it gets long, and a world is often copied.
#[derive(Clone, Debug)]
struct Queue<T> {
    all: SharedVec<T>,
    /// How many have left it.
    gone: usize,
}

impl<T: Clone> Queue<T> {
    fn pop(&mut self) -> Option<T> {
        let first = self.all.get(self.gone).cloned()?;
        self.gone += 1;
        self.all.forget_before(self.gone);
        Some(first)
    }

    fn len(&self) -> usize {
        self.all.len() - self.gone
    }
}

impl<T: Clone + Serialize> Serialize for Queue<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.all.iter_from(self.gone).collect::<Vec<_>>())
    }
}

impl<T> Default for Requests<T> {
    fn default() -> Self {
        Requests { serial: 0, outstanding: None, queue: Queue { all: SharedVec::default(), gone: 0 } }
    }
}

impl<T: Clone> Requests<T> {
    /// Puts a request at the end of the queue.
    pub fn push(&mut self, what: T) {
        if self.queue.len() < QUEUED_MAX {
            self.queue.all.push(what);
        }
    }

    /// Takes the next request from the queue unless one is outstanding; `invoke` notes it in the history.
    /// Returns whether there is a new one to be sent.
    pub fn begin(&mut self, invoke: impl FnOnce(&T) -> u32) -> bool {
        if self.outstanding.is_some() {
            return false;
        }
        let Some(what) = self.queue.pop() else { return false };
        self.serial += 1;
        self.outstanding = Some(Outstanding { serial: self.serial, operation: invoke(&what), what });
        true
    }

    /// The request that is waited for.
    pub fn outstanding(&self) -> Option<&Outstanding<T>> {
        self.outstanding.as_ref()
    }

    /// What was waited for has ended.
    pub fn finish(&mut self) -> Option<Outstanding<T>> {
        self.outstanding.take()
    }

    /// How many wait in the queue.
    pub fn queued(&self) -> usize {
        self.queue.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_at_a_time() {
        let mut requests = Requests::default();
        requests.push("a");
        requests.push("b");
        assert!(requests.begin(|_| 0));
        assert!(!requests.begin(|_| 1), "one is outstanding");
        assert_eq!(requests.finish().map(|done| done.what), Some("a"));
        assert_eq!(requests.finish(), None, "a second answer");
        assert!(requests.begin(|_| 1));
        assert_eq!(requests.outstanding().map(|now| (now.serial, now.what)), Some((2, "b")));
    }

    #[test]
    fn the_queue_has_an_end() {
        let mut requests = Requests::default();
        (0..20_000).for_each(|number| requests.push(number));
        assert_eq!(requests.queued(), QUEUED_MAX);
        for number in 0..500 {
            assert!(requests.begin(|_| 0));
            assert_eq!(requests.finish().map(|done| done.what), Some(number));
        }
        requests.push(7);
        assert_eq!(requests.queued(), QUEUED_MAX - 499);
        let bytes = postcard::to_allocvec(&requests).expect("plain data");
        let plain: Vec<i32> = (500..QUEUED_MAX as i32).chain([7]).collect();
        assert_eq!(bytes, postcard::to_allocvec(&(500_u32, None::<()>, plain)).expect("plain data"));
    }
}
