use crate::dfs::client::name;
use crate::dfs::{ChunkLocation, Grant, Message, Record};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t, tn};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Locate { .. } => (label!("Locate"), MessageRole::Request, Tone::Client),
            Message::Located { .. } => (label!("Located" => "Location"), MessageRole::Reply, Tone::Follow),
            Message::Push { .. } => (label!("Data"), MessageRole::Request, Tone::Candidate),
            Message::Pushed { .. } => (label!("Has it" => "Received"), MessageRole::Reply, Tone::Candidate),
            Message::Append { .. } | Message::WriteAt { .. } => {
                (label!("Append" => "Write"), MessageRole::Request, Tone::Client)
            }
            Message::Apply { .. } => (label!("Write"), MessageRole::Request, Tone::Lead),
            Message::Applied { done: true, .. } | Message::Written { .. } => {
                (label!("Written"), MessageRole::Reply, Tone::Good)
            }
            Message::Appended { done: true, .. } => (label!("Appended"), MessageRole::Reply, Tone::Good),
            Message::Applied { .. } | Message::Appended { .. } => {
                (label!("Failed"), MessageRole::Rejection, Tone::Bad)
            }
            Message::Full { .. } => (label!("Full"), MessageRole::Rejection, Tone::Client),
            Message::Read { .. } | Message::Fetch { .. } => {
                (label!("Read"), MessageRole::Request, Tone::Client)
            }
            Message::Contents { .. } | Message::File { .. } => {
                (label!("Contents"), MessageRole::Reply, Tone::Good)
            }
            Message::Heartbeat { .. } => (label!("Heartbeat"), MessageRole::Request, Tone::Follow),
            Message::HeartbeatAck { .. } => (label!("Heard" => "Ack"), MessageRole::Reply, Tone::Follow),
            Message::Lease(_) => (label!("Lease"), MessageRole::Request, Tone::Lead),
            Message::Copy { .. } => (label!("Copy"), MessageRole::Request, Tone::Candidate),
            Message::Version { .. } => (label!("Version"), MessageRole::Request, Tone::Lead),
            Message::Create { .. } => (label!("Create"), MessageRole::Request, Tone::Candidate),
            Message::Stored { .. } => (label!("Stored"), MessageRole::Reply, Tone::Good),
            Message::Discard { .. } => (label!("Discard" => "Delete"), MessageRole::Request, Tone::Bad),
            Message::Size { .. } => (label!("Size"), MessageRole::Request, Tone::Client),
            Message::SizeIs { .. } => (label!("Size"), MessageRole::Reply, Tone::Follow),
        };
        let routine = matches!(
            self,
            Message::Heartbeat { .. }
                | Message::HeartbeatAck { .. }
                | Message::Lease(_)
                | Message::Version { .. }
                | Message::Create { .. }
                | Message::Stored { .. }
        ) || matches!(self, Message::Copy { records, .. } if records.is_empty());
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Locate { .. } => t!("where does the file end?").to_owned(),
            Message::Located { at, .. } => t!("location of chunk {chunk}", chunk = at.chunk + 1),
            Message::Push { record, .. } => t!("data: “{line}”", line = name(*record)),
            Message::Append { record, .. } => t!("append “{line}”", line = name(*record)),
            Message::Apply { offset, record, .. } | Message::WriteAt { offset, record } => {
                t!("“{line}” at offset {offset}", offset, line = name(*record))
            }
            Message::Pushed { .. } => t!("all replicas have the data").to_owned(),
            Message::Applied { done, .. } | Message::Appended { done, .. } => {
                if *done { t!("written") } else { t!("append failed") }.to_owned()
            }
            Message::Written { .. } => t!("written").to_owned(),
            Message::Full { chunk, .. } => t!("chunk {chunk} is full", chunk = chunk + 1),
            Message::Read { chunk, .. } => t!("read chunk {chunk}", chunk = chunk + 1),
            Message::Fetch { .. } => t!("read the file").to_owned(),
            Message::Contents { records, .. } => lines(records.iter().flatten().count()),
            Message::File { lines: file, .. } => lines(file.len()),
            Message::Heartbeat { .. } => t!("I'm alive").to_owned(),
            Message::HeartbeatAck { .. } => t!("heartbeat received").to_owned(),
            Message::Lease(Grant { at, .. }) => t!("lease on chunk {chunk}", chunk = at.chunk + 1),
            Message::Copy { chunk, .. } => t!("copy of chunk {chunk}", chunk = chunk + 1),
            Message::Version { version, .. } => t!("version {version}", version),
            Message::Create { chunk, .. } => t!("create chunk {chunk}", chunk = chunk + 1),
            Message::Stored { chunk, .. } => t!("chunk {chunk} stored", chunk = chunk + 1),
            Message::Discard { chunk, .. } => t!("delete stale chunk {chunk}", chunk = chunk + 1),
            Message::Size { .. } => t!("how many lines?").to_owned(),
            Message::SizeIs { lines: count, .. } => lines(*count as usize),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let location = |at: &ChunkLocation| {
            let members = at.members.iter().map(|member| (*member).into()).collect();
            vec![chunk(at.chunk), version(at.version), (msg!("replicas"), Value::List(members))]
        };
        let line = |record: &Record| (msg!("line"), Value::from(name(*record)));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Located { at, .. } | Message::Lease(Grant { at, .. }) => location(at),
            Message::Push { record, rest, .. } => {
                let rest = rest.iter().map(|server| (*server).into()).collect();
                vec![line(record), (msg!("forward to"), Value::List(rest))]
            }
            Message::Pushed { record } | Message::Appended { record, .. } | Message::Written { record } => {
                vec![line(record)]
            }
            Message::Append { chunk: of, record } | Message::Full { chunk: of, record } => {
                vec![chunk(*of), line(record)]
            }
            Message::Apply { chunk: of, version: of_version, offset, record } => {
                vec![chunk(*of), version(*of_version), (msg!("offset"), (*offset).into()), line(record)]
            }
            Message::Applied { chunk: of, offset, .. } => {
                vec![chunk(*of), (msg!("offset"), (*offset).into())]
            }
            Message::Read { chunk: of, version: of_version, .. }
            | Message::Version { chunk: of, version: of_version }
            | Message::Create { chunk: of, version: of_version, .. }
            | Message::Stored { chunk: of, version: of_version, .. }
            | Message::Discard { chunk: of, version: of_version } => vec![chunk(*of), version(*of_version)],
            Message::Contents { chunk: of, records, .. } | Message::Copy { chunk: of, records, .. } => {
                let lines = records
                    .iter()
                    .map(|record| record.map_or_else(|| t!("padding").to_owned(), name).into())
                    .collect();
                vec![chunk(*of), (msg!("lines"), Value::List(lines))]
            }
            Message::HeartbeatAck { leases } => {
                let chunks = leases.iter().map(|grant| (grant.at.chunk + 1).into()).collect();
                vec![(msg!("chunk leases"), Value::List(chunks))]
            }
            Message::WriteAt { offset, record } => vec![(msg!("offset"), (*offset).into()), line(record)],
            Message::File { lines, .. } => {
                vec![(msg!("lines"), Value::List(lines.iter().map(|line| name(*line).into()).collect()))]
            }
            Message::SizeIs { lines, .. } => vec![(msg!("lines"), (*lines).into())],
            Message::Locate { .. }
            | Message::Heartbeat { .. }
            | Message::Fetch { .. }
            | Message::Size { .. } => Vec::new(),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

fn lines(count: usize) -> String {
    tn!(count as u64, "{n} line", "{n} lines")
}

fn chunk(number: u32) -> (&'static str, Value) {
    (msg!("chunk"), (number + 1).into())
}

fn version(number: u32) -> (&'static str, Value) {
    (msg!("version"), number.into())
}
