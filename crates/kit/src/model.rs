//! Sequential specifications: how an object responds to operations that run one at a time.
//!
//! Client histories are checked against these models. Each model is a pure state machine that accepts every
//! call it can. A call that is impossible in a state, such as acquiring a held lock or adding to a
//! non-number, has no transition.

use super::items::Items;
use netsplit_text::t;
use std::fmt;
use std::hash::Hash;
use std::rc::Rc;

/// A value that clients write and read: a JSON scalar. Numbers and strings are different values.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Datum {
    /// The value that a read of an unwritten key returns.
    Null,
    Bool(bool),
    Int(i64),
    /// Any other number, stored as its shortest text representation.
    Number(Rc<str>),
    Text(Rc<str>),
}

impl From<Option<&str>> for Datum {
    fn from(text: Option<&str>) -> Self {
        text.map_or(Datum::Null, |text| Datum::Text(text.into()))
    }
}

/// Formats the value without quotation marks.
impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Datum::Null => f.write_str(t!("null")),
            Datum::Bool(value) => write!(f, "{value}"),
            Datum::Int(value) => write!(f, "{value}"),
            Datum::Number(text) | Datum::Text(text) => f.write_str(text),
        }
    }
}

/// An operation on an object, with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Call {
    /// Reads the value of a register or counter, or all members of a set.
    Read,
    Write(Datum),
    /// Compare-and-set: writes the second value if the register holds the first.
    Cas(Datum, Datum),
    /// Appends to the string in a register. An unwritten register counts as the empty string.
    Append(Rc<str>),
    Add(i64),
    /// Adds a value to the back of a queue.
    Enqueue(Datum),
    /// Removes and returns the value at the front of a queue, or returns null if the queue is empty.
    Dequeue,
    Insert(Datum),
    /// Removes a value from a set. Succeeds even if the value is absent.
    Remove(Datum),
    /// Acquires a lock, which must be free.
    Acquire,
    /// Releases a lock, which must be held.
    Release,
}

/// An object's reply to a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The call succeeded and returns no value.
    Done,
    /// A compare-and-set failed because the register didn't hold the expected value.
    Refused,
    /// The value returned by a read or a dequeue.
    Value(Datum),
    /// The members of a set, in ascending order.
    Members(Rc<[Datum]>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// The value of a register or counter, or whether a lock is held.
    One(Datum),
    /// A register that has been appended to: the pieces of its string, numbered in order.
    Pieces(Items<(u64, Rc<str>)>),
    /// The elements of a queue, numbered from front to back.
    Queue(Items<(u64, Datum)>),
    Set(Items<Datum>),
}

/// A sequential specification. If operations have keys, each key is an independent object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    Register,
    CasRegister,
    /// One register per key, supporting read, write, compare-and-set and append.
    KeyValue,
    /// A counter that starts at 0 and supports add and read.
    Counter,
    /// A FIFO queue.
    Queue,
    /// A set that supports adding, removing, and reading all members.
    Set,
    /// A lock that any client can acquire or release.
    Mutex,
}

impl Model {
    pub const ALL: [Model; 7] = [
        Model::Register,
        Model::CasRegister,
        Model::KeyValue,
        Model::Counter,
        Model::Queue,
        Model::Set,
        Model::Mutex,
    ];

    /// Returns the model's name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Model::Register => "register",
            Model::CasRegister => "cas",
            Model::KeyValue => "kv",
            Model::Counter => "counter",
            Model::Queue => "queue",
            Model::Set => "set",
            Model::Mutex => "mutex",
        }
    }

    /// Returns the names of the operations that the model supports, as they appear in a history.
    pub fn functions(self) -> &'static [&'static str] {
        match self {
            Model::Register => &["read", "write"],
            Model::CasRegister => &["read", "write", "cas"],
            Model::KeyValue => &["read", "write", "cas", "append"],
            Model::Counter => &["read", "add"],
            Model::Queue => &["enqueue", "dequeue"],
            Model::Set => &["read", "add", "remove"],
            Model::Mutex => &["acquire", "release"],
        }
    }

    pub fn initial(self) -> State {
        match self {
            Model::Register | Model::CasRegister | Model::KeyValue => State::One(Datum::Null),
            Model::Counter => State::One(Datum::Int(0)),
            Model::Mutex => State::One(Datum::Bool(false)),
            Model::Queue => State::Queue(Items::default()),
            Model::Set => State::Set(Items::default()),
        }
    }

    /// Builds a call from the function name and value recorded in a history. Returns `None` if the model has
    /// no such function, the value has the wrong type, or the function is compare-and-set, which takes two
    /// values.
    pub fn call(self, f: &str, value: Datum) -> Option<Call> {
        if !self.functions().contains(&f) {
            return None;
        }
        Some(match (f, value) {
            ("read", _) => Call::Read,
            ("write", value) => Call::Write(value),
            ("append", Datum::Text(text)) => Call::Append(text),
            ("add", Datum::Int(by)) if self == Model::Counter => Call::Add(by),
            ("add", value) if self == Model::Set => Call::Insert(value),
            ("remove", value) => Call::Remove(value),
            // Null can't be enqueued, because dequeuing null means that the queue is empty.
            ("enqueue", value) if value != Datum::Null => Call::Enqueue(value),
            ("dequeue", _) => Call::Dequeue,
            ("acquire", _) => Call::Acquire,
            ("release", _) => Call::Release,
            _ => return None,
        })
    }
}

impl Call {
    /// Returns whether the reply to this call carries a value.
    pub fn asks(&self) -> bool {
        matches!(self, Call::Read | Call::Dequeue)
    }

    /// Formats the call on `key` in short notation, such as `x?` or `x←1`.
    pub fn text(&self, key: &str) -> String {
        let sign = if key.is_empty() { "" } else { " " };
        match self {
            Call::Read => format!("{key}?"),
            Call::Write(value) => format!("{key}←{value}"),
            Call::Cas(from, to) => format!("{key}{sign}{from}→{to}"),
            Call::Append(text) => format!("{key}{sign}append {text}"),
            Call::Add(by) => format!("{key}{sign}add {by}"),
            Call::Enqueue(value) => format!("{key}{sign}enqueue {value}"),
            Call::Dequeue => format!("{key}{sign}dequeue"),
            Call::Insert(value) => format!("{key}{sign}add {value}"),
            Call::Remove(value) => format!("{key}{sign}remove {value}"),
            Call::Acquire => format!("{key}{sign}acquire"),
            Call::Release => format!("{key}{sign}release"),
        }
    }
}

/// Formats the reply as `done`, `refused`, or the returned value.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done => f.write_str(t!("done")),
            Answer::Refused => f.write_str(t!("refused")),
            Answer::Value(value) => write!(f, "{value}"),
            Answer::Members(all) => {
                f.write_str("{")?;
                for (place, member) in all.iter().enumerate() {
                    write!(f, "{}{member}", if place == 0 { "" } else { ", " })?;
                }
                f.write_str("}")
            }
        }
    }
}

impl State {
    /// Applies `call` and returns the new state and the reply, or `None` if the call is impossible in this
    /// state.
    pub fn step(&self, call: &Call) -> Option<(State, Answer)> {
        match self {
            State::One(value) => step_one(value, call),
            State::Pieces(pieces) => step_pieces(pieces, call),
            State::Queue(queue) => step_queue(queue, call),
            State::Set(members) => step_set(members, call),
        }
    }

    /// Returns the state after `call`, provided that the call is possible and its reply matches `answer`. An
    /// `answer` of `None` matches any reply.
    pub fn apply(&self, call: &Call, answer: Option<&Answer>) -> Option<State> {
        let (state, given) = self.step(call)?;
        answer.is_none_or(|answer| *answer == given).then_some(state)
    }
}

fn step_one(value: &Datum, call: &Call) -> Option<(State, Answer)> {
    let (next, answer) = match (call, value) {
        (Call::Read, _) => (value.clone(), Answer::Value(value.clone())),
        (Call::Write(new), _) => (new.clone(), Answer::Done),
        (Call::Cas(from, to), _) if from == value => (to.clone(), Answer::Done),
        (Call::Cas(..), _) => (value.clone(), Answer::Refused),
        (Call::Append(_), Datum::Null) => return step_pieces(&Items::default(), call),
        (Call::Append(_), Datum::Text(text)) => return step_pieces(&pushed(&Items::default(), text), call),
        (Call::Add(by), Datum::Int(sum)) => (Datum::Int(sum.checked_add(*by)?), Answer::Done),
        (Call::Acquire, Datum::Bool(false)) => (Datum::Bool(true), Answer::Done),
        (Call::Release, Datum::Bool(true)) => (Datum::Bool(false), Answer::Done),
        _ => return None,
    };
    Some((State::One(next), answer))
}

fn step_pieces(pieces: &Items<(u64, Rc<str>)>, call: &Call) -> Option<(State, Answer)> {
    if let Call::Append(end) = call {
        return Some((State::Pieces(pushed(pieces, end)), Answer::Done));
    }
    let mut text = String::new();
    pieces.visit(&mut |(_, piece)| text += piece);
    let (state, answer) = step_one(&Datum::Text(text.into()), call)?;
    Some((if answer == Answer::Done { state } else { State::Pieces(pieces.clone()) }, answer))
}

fn step_queue(queue: &Items<(u64, Datum)>, call: &Call) -> Option<(State, Answer)> {
    let (next, answer) = match (call, queue.first()) {
        (Call::Enqueue(value), _) => (pushed(queue, value), Answer::Done),
        (Call::Dequeue, None) => (queue.clone(), Answer::Value(Datum::Null)),
        (Call::Dequeue, Some(front)) => (queue.without(front), Answer::Value(front.1.clone())),
        _ => return None,
    };
    Some((State::Queue(next), answer))
}

fn step_set(members: &Items<Datum>, call: &Call) -> Option<(State, Answer)> {
    let (next, answer) = match call {
        Call::Read => {
            let mut all = Vec::new();
            members.visit(&mut |member| all.push(member.clone()));
            (members.clone(), Answer::Members(all.into()))
        }
        Call::Insert(value) => (members.with(value.clone()), Answer::Done),
        Call::Remove(value) => (members.without(value), Answer::Done),
        _ => return None,
    };
    Some((State::Set(next), answer))
}

/// Returns a copy of `values` with `value` appended and given the next number.
fn pushed<T: Clone + Ord + Hash>(values: &Items<(u64, T)>, value: &T) -> Items<(u64, T)> {
    values.with((values.last().map_or(0, |(number, _)| number + 1), value.clone()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn int(value: i64) -> Datum {
        Datum::Int(value)
    }

    /// Applies the calls in order and returns their replies, stopping at the first impossible call.
    fn play(model: Model, calls: &[Call]) -> Vec<Answer> {
        let mut state = model.initial();
        let step = |call: &Call| {
            let (next, answer) = state.step(call)?;
            state = next;
            Some(answer)
        };
        calls.iter().map_while(step).collect()
    }

    fn value(value: Datum) -> Answer {
        Answer::Value(value)
    }

    #[test]
    fn a_register_holds_the_last_value_written() {
        let calls = [
            Call::Read,
            Call::Write(int(1)),
            Call::Cas(int(2), int(3)),
            Call::Cas(int(1), int(3)),
            Call::Read,
        ];
        let answers = [value(Datum::Null), Answer::Done, Answer::Refused, Answer::Done, value(int(3))];
        assert_eq!(play(Model::CasRegister, &calls), answers);
        let text = |text: &str| Call::Append(text.into());
        let answers = play(Model::KeyValue, &[text("a"), text("b"), Call::Read]);
        assert_eq!(answers.last(), Some(&value(Some("ab").into())));
        assert_eq!(play(Model::KeyValue, &[Call::Write(int(1)), text("b")]).len(), 1, "1 is no string");
    }

    #[test]
    fn a_counter_counts_and_a_lock_locks() {
        let answers = play(Model::Counter, &[Call::Read, Call::Add(5), Call::Add(-7), Call::Read]);
        assert_eq!(answers, [value(int(0)), Answer::Done, Answer::Done, value(int(-2))]);
        assert_eq!(play(Model::Counter, &[Call::Add(i64::MAX), Call::Add(1)]).len(), 1, "it would overflow");
        assert_eq!(play(Model::Mutex, &[Call::Acquire, Call::Release, Call::Acquire]).len(), 3);
        assert_eq!(play(Model::Mutex, &[Call::Acquire, Call::Acquire]).len(), 1);
        assert_eq!(play(Model::Mutex, &[Call::Release]).len(), 0);
    }

    #[test]
    fn a_queue_keeps_order_and_a_set_keeps_one_of_each() {
        let one = Call::Enqueue(int(1));
        let two = Call::Enqueue(int(2));
        let answers = play(Model::Queue, &[two, one, Call::Dequeue, Call::Dequeue, Call::Dequeue]);
        assert_eq!(answers[2..], [value(int(2)), value(int(1)), value(Datum::Null)]);
        let put = |value| Call::Insert(int(value));
        let answers =
            play(Model::Set, &[put(2), put(1), put(2), Call::Read, Call::Remove(int(2)), Call::Read]);
        assert_eq!(answers[3], Answer::Members([int(1), int(2)].into()));
        assert_eq!(answers[5], Answer::Members([int(1)].into()));
    }

    #[test]
    fn a_model_accepts_only_its_own_operations() {
        assert_eq!(Model::Counter.call("add", int(2)), Some(Call::Add(2)));
        assert_eq!(Model::Set.call("add", int(2)), Some(Call::Insert(int(2))));
        assert_eq!(Model::Register.call("cas", int(2)), None);
        assert_eq!(Model::Queue.call("enqueue", Datum::Null), None);
        assert_eq!(Model::KeyValue.call("append", int(2)), None);
        for model in Model::ALL {
            let value = || if model == Model::KeyValue { Some("a").into() } else { int(1) };
            let calls = model.functions().iter().filter(|f| **f != "cas");
            assert!(calls.clone().all(|f| model.call(f, value()).is_some()), "{}", model.name());
        }
    }
}
