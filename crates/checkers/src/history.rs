//! The history that the checkers take as input: each process's requests and replies, and the order in which
//! they happened.

use netsplit_kit::linearizability_monitor::{Ended, call_of, outcome_of};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_sim::{Operation, SharedVec, SortedMap};
use std::rc::Rc;

/// An operation that had an effect, might have had an effect, or observed something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Op {
    /// The operation's number in its source: an index into a run's operations, or a line number in a file.
    pub number: u32,
    pub process: u32,
    /// The index of the key in the history's list of keys.
    pub key: usize,
    pub call: Call,
    /// The result. `None` means the outcome is unknown: the operation might take effect at any time after its
    /// call, or never.
    pub answer: Option<Answer>,
    /// The logical time of the invocation.
    pub invoked: u64,
    /// The logical time of the reply, or `u64::MAX` if the outcome is unknown.
    pub completed: u64,
}

impl Op {
    /// Returns whether the operation completed and its result shows that it changed nothing.
    pub fn is_read_only(&self) -> bool {
        let nothing = Answer::Value(Datum::Null);
        self.answer
            .as_ref()
            .is_some_and(|answer| self.call == Call::Read || *answer == Answer::Refused || *answer == nothing)
    }
}

/// A history of operations on one or more objects of the same model.
#[derive(Clone, Debug)]
pub struct History {
    /// The type of the objects.
    pub model: Model,
    /// The names of the objects, in order of first appearance. Operations without a key share one object with
    /// an empty name.
    pub keys: Vec<Rc<str>>,
    /// The operations, in order of invocation.
    pub operations: Vec<Op>,
    places: SortedMap<Rc<str>, usize>,
}

impl History {
    pub fn new(model: Model) -> Self {
        History { model, keys: Vec::new(), operations: Vec::new(), places: SortedMap::default() }
    }

    /// Returns the index of a key in [`History::keys`], adding the key if it is new.
    pub fn key(&mut self, name: &str) -> usize {
        if let Some(place) = self.places.get(name) {
            return *place;
        }
        let place = self.keys.len();
        let name = Rc::<str>::from(name);
        self.places.insert(name.clone(), place);
        self.keys.push(name);
        place
    }

    /// Builds a history from a run's client operations.
    ///
    /// # Errors
    /// Returns the number of the first operation that the model doesn't support.
    pub fn of_run(run: &SharedVec<Operation>, model: Model) -> Result<Self, u32> {
        let mut history = History::new(model);
        for (number, operation) in (0..).zip(run.iter()) {
            let call = call_of(model, operation).ok_or(number)?;
            let (began, ended) = operation.events;
            let (answer, completed) = match &operation.ended {
                None => (None, u64::MAX),
                Some((_, outcome)) => match outcome_of(&call, outcome) {
                    // Within one simulation event, completions sort before invocations, except that a
                    // completion always follows its own invocation.
                    Ended::Answered(answer) => (Some(answer), 3 * ended + if began == ended { 2 } else { 0 }),
                    Ended::Void => continue,
                    Ended::Unknown => (None, u64::MAX),
                },
            };
            let key = history.key(&operation.key);
            let process = operation.client.0.into();
            let invoked = 3 * began + 1;
            history.operations.push(Op { number, process, key, call, answer, invoked, completed });
        }
        Ok(history)
    }

    /// Returns the indices of the operations on each key, in order of invocation.
    pub fn by_key(&self) -> Vec<Vec<usize>> {
        let mut by_key = vec![Vec::new(); self.keys.len()];
        for (place, op) in self.operations.iter().enumerate() {
            by_key[op.key].push(place);
        }
        by_key
    }
}
