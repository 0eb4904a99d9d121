//! A call of an entry point of `runtime.js`.

use std::fmt::Write;

/// Enough for the states of a small cluster, so that the text rarely has to move.
const BYTES_EXPECTED: usize = 1_024;

/// A JSON array that is still open: the name of the entry point, then its arguments.
pub struct Request(String);

impl Request {
    pub fn new(entry_point: &str) -> Self {
        let mut request = Request(String::with_capacity(BYTES_EXPECTED));
        request.0.push('[');
        request.word(entry_point);
        request
    }

    /// Adds a value that is already JSON. It must be valid, because the sandbox doesn't check it.
    pub fn json(&mut self, json: &str) -> &mut Self {
        if !self.0.ends_with('[') {
            self.0.push(',');
        }
        self.0.push_str(json);
        self
    }

    /// Adds a string that needs no escapes.
    pub fn word(&mut self, word: &str) -> &mut Self {
        self.json("\"").0.extend([word, "\""]);
        self
    }

    pub fn number(&mut self, number: i64) -> &mut Self {
        write!(self.json("").0, "{number}").expect("a string can grow");
        self
    }

    /// Adds an array with the values that `fill` adds.
    pub fn list(&mut self, fill: impl FnOnce(&mut Self)) -> &mut Self {
        fill(self.json("["));
        self.0.push(']');
        self
    }

    /// The text that the sandbox reads, with the zero byte at its end.
    pub(super) fn finish(self) -> String {
        self.0 + "]\0"
    }
}
