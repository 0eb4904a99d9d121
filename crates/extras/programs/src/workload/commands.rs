//! Requests as people type them and links store them, such as `broadcast message=7`.
//!
//! Only what a test could also send is accepted, so that no program is blamed for a request outside its workload.

use super::{MicroOperation, Request, Workload};
use netsplit_sim::{ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandSpec};
use netsplit_text::{msg, t, thousands};
use std::collections::BTreeSet;

/// Many programs keep numbers as floats or in 32 bits.
const NUMBER_MAX: u64 = 1_000_000_000;
const DELTA_MAX: i64 = 1_000_000;
const TEXT_MAX: usize = 100;

const fn argument(name: &'static str, default: &'static str) -> ArgumentSpec {
    ArgumentSpec::text(name, default, TEXT_MAX)
}

const KEY: ArgumentSpec = ArgumentSpec::item(msg!("key"), "1", TEXT_MAX);
const KEYS: ArgumentSpec = argument(msg!("keys"), "1");
const MESSAGE: ArgumentSpec = argument(msg!("message"), "100");

const READ: CommandSpec = CommandSpec {
    name: "read",
    label: msg!("Read"),
    about: "The client asks its node for the current state.",
    at: &["client"],
    issuer: CommandIssuer::ImplicitClient,
    arguments: &[],
};
const ECHO: CommandSpec = CommandSpec {
    name: "echo",
    label: msg!("Echo"),
    about: "The client asks its node to send this text back.",
    arguments: &[argument(msg!("text"), "hello")],
    ..READ
};
const GENERATE: CommandSpec = CommandSpec {
    name: "generate",
    label: msg!("Generate an ID"),
    about: "The client asks its node for a new ID.",
    ..READ
};
const BROADCAST: CommandSpec = CommandSpec {
    name: "broadcast",
    label: msg!("Broadcast"),
    about: "The client gives its node a number, which must eventually reach every node.",
    arguments: &[MESSAGE],
    ..READ
};
const ADD_ELEMENT: CommandSpec = CommandSpec {
    name: "add",
    label: msg!("Add"),
    about: "The client asks its node to add a number to the set.",
    arguments: &[argument(msg!("element"), "100")],
    ..READ
};
const ADD: CommandSpec = CommandSpec {
    about: "The client asks its node to add a number to the counter.",
    arguments: &[argument(msg!("delta"), "1")],
    ..ADD_ELEMENT
};
const READ_KEY: CommandSpec =
    CommandSpec { about: "The client asks its node for the value of a key.", arguments: &[KEY], ..READ };
const WRITE: CommandSpec = CommandSpec {
    name: "write",
    label: msg!("Write"),
    about: "The client asks its node to store a value under a key.",
    arguments: &[KEY, argument(msg!("value"), "100")],
    ..READ
};
const CAS: CommandSpec = CommandSpec {
    name: "cas",
    label: msg!("Compare and set"),
    about: "The client asks its node to store a value, but only if the key holds the expected one.",
    arguments: &[KEY, argument(msg!("expected"), "1"), argument(msg!("value"), "100")],
    ..READ
};
const SEND: CommandSpec = CommandSpec {
    name: "send",
    label: msg!("Send"),
    about: "The client asks its node to append a number to the log of a key.",
    arguments: &[KEY, MESSAGE],
    ..READ
};
const POLL: CommandSpec = CommandSpec {
    name: "poll",
    label: msg!("Poll"),
    about: "The client asks its node for the next messages for these keys.",
    arguments: &[KEYS],
    ..READ
};
const COMMIT: CommandSpec = CommandSpec {
    name: "commit_offsets",
    label: msg!("Commit offsets"),
    about: "The client tells its node how far it has polled these keys.",
    ..POLL
};
const LIST: CommandSpec = CommandSpec {
    name: "list_committed_offsets",
    label: msg!("List committed offsets"),
    about: "The client asks for the committed offsets of these keys, and polls from there next time.",
    ..POLL
};
const REGISTER_TXN: CommandSpec = CommandSpec {
    name: "txn",
    label: msg!("Run a transaction"),
    about: "“r 1, w 2 500” reads key 1 and writes 500 to key 2. Use a new value for every write.",
    arguments: &[argument(msg!("steps"), "r 1, r 2")],
    ..READ
};
const LIST_TXN: CommandSpec = CommandSpec {
    about: "“r 1, append 2 500” reads key 1 and appends 500 to key 2. Use a new value for every append.",
    ..REGISTER_TXN
};

impl Workload {
    pub(crate) fn commands(self) -> &'static [CommandSpec] {
        match self {
            Workload::Echo => &[ECHO],
            Workload::UniqueIds => &[GENERATE],
            Workload::Broadcast => &[BROADCAST, READ],
            Workload::GSet => &[ADD_ELEMENT, READ],
            Workload::GCounter | Workload::PnCounter => &[ADD, READ],
            Workload::Kafka => &[SEND, POLL, COMMIT, LIST],
            Workload::LinKv => &[WRITE, READ_KEY, CAS],
            Workload::TxnRwRegister => &[REGISTER_TXN],
            Workload::TxnListAppend => &[LIST_TXN],
        }
    }
}

impl Request {
    pub(crate) fn to_call(&self) -> CommandCall {
        let arg = |name: &str, value: &dyn ToString| (name.to_owned(), value.to_string());
        let step = |(function, key, value): &MicroOperation| match value {
            Some(value) => format!("{function} {key} {value}"),
            None => format!("{function} {key}"),
        };
        let args = match self {
            Request::Generate | Request::Read => Vec::new(),
            Request::Echo { echo } => vec![arg("text", echo)],
            Request::Broadcast { message } => vec![arg("message", message)],
            Request::AddElement { element } => vec![arg("element", element)],
            Request::Add { delta } => vec![arg("delta", delta)],
            Request::ReadKey { key } => vec![arg("key", key)],
            Request::Write { key, value } => vec![arg("key", key), arg("value", value)],
            Request::Cas { key, from, to } => vec![arg("key", key), arg("expected", from), arg("value", to)],
            Request::Send { key, msg } => vec![arg("key", key), arg("message", msg)],
            Request::Poll { keys }
            | Request::CommitOffsets { keys }
            | Request::ListCommittedOffsets { keys } => {
                vec![arg("keys", &keys.join(","))]
            }
            Request::Txn { txn } => vec![arg("steps", &txn.iter().map(step).collect::<Vec<_>>().join(", "))],
        };
        CommandCall { name: self.kind().to_owned(), args }
    }

    pub(crate) fn from_call(workload: Workload, call: &CommandCall) -> Result<Self, CommandError> {
        let at_least = |min: u64, name| {
            let number = call.arg(name).and_then(|text| number(text, min));
            number.ok_or_else(|| out_of_range(call, name, min as i64, NUMBER_MAX))
        };
        // Many programs can't tell 0 from a missing value.
        let key = || at_least(0, "key");
        let value = |name| at_least(1, name);
        Ok(match (workload, call.name.as_str()) {
            (Workload::Echo, "echo") => Request::Echo { echo: call.text_arg("text", TEXT_MAX)?.to_owned() },
            (Workload::UniqueIds, "generate") => Request::Generate,
            (Workload::Broadcast, "broadcast") => Request::Broadcast { message: value("message")? },
            (Workload::GSet, "add") => Request::AddElement { element: value("element")? },
            (Workload::GCounter, "add") => Request::Add { delta: delta(call, 0)? },
            (Workload::PnCounter, "add") => Request::Add { delta: delta(call, -DELTA_MAX)? },
            (_, "read") if workload.has_final_reads() => Request::Read,
            (Workload::LinKv, "read") => Request::ReadKey { key: key()? },
            (Workload::LinKv, "write") => Request::Write { key: key()?, value: value("value")? },
            (Workload::LinKv, "cas") => {
                Request::Cas { key: key()?, from: value("expected")?, to: value("value")? }
            }
            (Workload::Kafka, "send") => Request::Send { key: key()?.to_string(), msg: value("message")? },
            (Workload::Kafka, "poll") => Request::Poll { keys: keys(call)? },
            (Workload::Kafka, "commit_offsets") => Request::CommitOffsets { keys: keys(call)? },
            (Workload::Kafka, "list_committed_offsets") => {
                Request::ListCommittedOffsets { keys: keys(call)? }
            }
            (Workload::TxnRwRegister, "txn") => Request::Txn { txn: steps(call, "w")? },
            (Workload::TxnListAppend, "txn") => Request::Txn { txn: steps(call, "append")? },
            _ => return Err(CommandError::Unknown(call.name.clone())),
        })
    }
}

fn number(text: &str, min: u64) -> Option<u64> {
    text.trim().parse().ok().filter(|number| (min..=NUMBER_MAX).contains(number))
}

fn out_of_range(call: &CommandCall, name: &'static str, min: i64, max: u64) -> CommandError {
    call.invalid_argument_error(name, &t!("a whole number from {min} to {max}", min, max = thousands(max)))
}

fn delta(call: &CommandCall, min: i64) -> Result<i64, CommandError> {
    let delta = call.arg("delta").and_then(|text| text.trim().parse().ok());
    let valid = delta.filter(|delta| (min..=DELTA_MAX).contains(delta));
    valid.ok_or_else(|| out_of_range(call, "delta", min, DELTA_MAX.unsigned_abs()))
}

fn keys(call: &CommandCall) -> Result<Vec<String>, CommandError> {
    let keys: Option<BTreeSet<u64>> =
        call.arg("keys").unwrap_or_default().split(',').map(|key| number(key, 0)).collect();
    let keys = keys.ok_or_else(|| call.invalid_argument_error("keys", t!("numbers, for example 1, 2")))?;
    Ok(keys.iter().map(u64::to_string).collect())
}

fn steps(call: &CommandCall, write: &str) -> Result<Vec<MicroOperation>, CommandError> {
    let step = |text: &str| match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["r", key] => Some(("r".to_owned(), number(key, 0)?, None)),
        [function, key, value] if function == write => {
            Some((write.to_owned(), number(key, 0)?, Some(number(value, 1)?)))
        }
        _ => None,
    };
    let steps: Option<_> = call.arg("steps").unwrap_or_default().split(',').map(step).collect();
    steps
        .ok_or_else(|| call.invalid_argument_error("steps", &t!("steps such as “r 1, {write} 2 500”", write)))
}
