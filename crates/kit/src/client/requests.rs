//! A client's request queue, with at most one request outstanding.

use netsplit_sim::SharedVec;
use serde::{Serialize, Serializer};

/// A request that is waiting for its reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outstanding<T> {
    /// The serial number, starting at 1. A retry keeps the same number.
    pub serial: u32,
    /// The operation's index in the history.
    pub operation: u32,
    pub what: T,
}

/// The maximum length of the queue. New requests are dropped while the queue is full.
const QUEUED_MAX: usize = 10_000;

/// A client's requests, of which at most one is outstanding.
#[derive(Clone, Debug, Serialize)]
#[serde(bound = "T: Serialize + Clone")]
pub struct Requests<T> {
    serial: u32,
    outstanding: Option<Outstanding<T>>,
    queue: Queue<T>,
}

/// A FIFO queue that is cheap to clone. This matters because the queue grows long at high request rates, and
/// worlds are cloned often.
#[derive(Clone, Debug)]
struct Queue<T> {
    all: SharedVec<T>,
    /// The number of items popped so far.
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
    /// Appends a request to the queue, unless the queue is full.
    pub fn push(&mut self, what: T) {
        if self.queue.len() < QUEUED_MAX {
            self.queue.all.push(what);
        }
    }

    /// Starts the next queued request unless one is already outstanding, calling `invoke` to record it in the
    /// history. Returns whether there is a new request to send.
    pub fn begin(&mut self, invoke: impl FnOnce(&T) -> u32) -> bool {
        if self.outstanding.is_some() {
            return false;
        }
        let Some(what) = self.queue.pop() else { return false };
        self.serial += 1;
        self.outstanding = Some(Outstanding { serial: self.serial, operation: invoke(&what), what });
        true
    }

    /// Returns the request that is waiting for its reply.
    pub fn outstanding(&self) -> Option<&Outstanding<T>> {
        self.outstanding.as_ref()
    }

    /// Removes and returns the outstanding request.
    pub fn finish(&mut self) -> Option<Outstanding<T>> {
        self.outstanding.take()
    }

    pub fn queued(&self) -> usize {
        self.queue.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_request_is_outstanding_at_a_time() {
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
    fn the_request_queue_is_bounded() {
        let mut requests = Requests::default();
        (0..20_000).for_each(|number| requests.push(number));
        assert_eq!(requests.queued(), QUEUED_MAX);
        for number in 0..500 {
            assert!(requests.begin(|_| 0));
            assert_eq!(requests.finish().map(|done| done.what), Some(number));
        }
        requests.push(7);
        assert_eq!(requests.queued(), QUEUED_MAX - 499);
        let bytes = postcard::to_vec(&requests).expect("plain data");
        let plain: Vec<i32> = (500..QUEUED_MAX as i32).chain([7]).collect();
        assert_eq!(bytes, postcard::to_vec(&(500_u32, None::<()>, plain)).expect("plain data"));
    }
}
