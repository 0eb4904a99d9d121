//! Generates random key–value histories for testing and benchmarking the checkers.

pub mod transactions;

use netsplit_checkers::history::{History, Op};
use netsplit_kit::model::{Answer, Call, Datum, Model, State};
use netsplit_sim::{NodeId, RandomStream, sorted_indices};

/// The parameters of a generated history.
#[derive(Clone, Copy)]
pub struct Shape {
    pub operations: u32,
    pub clients: u64,
    pub keys: u64,
    /// On average, one in this many operations never gets a response. Zero means that all operations
    /// complete.
    pub unknown: u64,
    /// Whether every write uses a unique value. Otherwise, writes choose among five values.
    pub distinct: bool,
}

/// Generates a linearizable history, in which each operation takes effect at a random instant between its
/// invocation and its response.
pub fn history(seed: u64, shape: Shape) -> History {
    let Shape { operations, clients, keys, unknown, distinct } = shape;
    let mut rng = RandomStream::new(seed, NodeId(0));
    let mut free = vec![0; clients as usize];
    let mut history = History::new(Model::KeyValue);
    let mut instants = Vec::new();
    for number in 0..operations {
        let client = rng.random_in_range(0, clients - 1) as usize;
        let invoked = free[client] + rng.random_in_range(1, 100);
        let instant = invoked + rng.random_in_range(1, 500);
        let completed = instant + rng.random_in_range(1, 500);
        free[client] = completed;
        let key = history.key(&rng.random_in_range(1, keys).to_string());
        let mut value =
            || Datum::Int(if distinct { i64::from(number) } else { rng.random_in_range(0, 4) as i64 });
        let call = match number % 10 {
            0..=4 => Call::Read,
            5 | 6 if !distinct => Call::Cas(value(), value()),
            _ => Call::Write(value()),
        };
        let lost = unknown > 0 && rng.random_in_range(1, unknown) == 1;
        let process = client as u32 + if lost { number * clients as u32 } else { 0 };
        let completed = if lost { u64::MAX } else { completed };
        instants.push(instant);
        history.operations.push(Op { number, process, key, call, answer: None, invoked, completed });
    }
    let mut states: Vec<State> = vec![Model::KeyValue.initial(); history.keys.len()];
    for place in sorted_indices(instants) {
        let op = &mut history.operations[place];
        let (state, answer) = states[op.key].step(&op.call).expect("a store has a step for each");
        states[op.key] = state;
        op.answer = (op.completed != u64::MAX).then_some(answer);
    }
    let calls = sorted_indices(history.operations.iter().map(|op| op.invoked));
    history.operations = calls.into_iter().map(|place| history.operations[place].clone()).collect();
    history
}

/// Corrupts `history` so that the `nth` read from the end returns a value that was never written.
pub fn spoilt(mut history: History, nth: usize) -> History {
    let reads = history.operations.iter_mut().rev().filter(|op| op.call == Call::Read && op.answer.is_some());
    let read = reads.take(nth).last().expect("there are reads");
    read.answer = Some(Answer::Value(Datum::Int(-1)));
    history
}
