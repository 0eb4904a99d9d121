use crate::dfs::client::name;
use crate::dfs::{ChunkLocation, Grant, Message, Record};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Locate { .. } => request(label!("Locate"), Tone::Client),
        label: t!("where does the file end?");
    Message::Located { at, .. } => reply(label!("Located" => "Location"), Tone::Follow),
        label: t!("location of chunk {chunk}", chunk = at.chunk + 1),
        fields: [location_fields(at)];
    Message::Push { record, rest, .. } => request(label!("Data"), Tone::Candidate),
        label: t!("data: “{line}”", line = name(*record)),
        fields: [msg!("line") => name(*record), msg!("forward to") => Value::list(rest.iter())];
    Message::Pushed { record } => reply(label!("Has it" => "Received"), Tone::Candidate),
        label: t!("all replicas have the data"),
        fields: [msg!("line") => name(*record)];
    Message::Append { chunk, record } => request(label!("Append" => "Write"), Tone::Client),
        label: t!("append “{line}”", line = name(*record)),
        fields: [msg!("chunk") => chunk + 1, msg!("line") => name(*record)];
    Message::Apply { chunk, version, offset, record } => request(label!("Write"), Tone::Lead),
        label: describe_write(*record, *offset),
        fields: [chunk_fields(*chunk, *version), msg!("offset") => offset, msg!("line") => name(*record)];
    Message::Applied { chunk, offset, done: true, .. } => reply(label!("Written"), Tone::Good),
        label: t!("written"),
        fields: [msg!("chunk") => chunk + 1, msg!("offset") => offset];
    Message::Applied { chunk, offset, .. } => rejection(label!("Failed"), Tone::Bad),
        label: t!("append failed"),
        fields: [msg!("chunk") => chunk + 1, msg!("offset") => offset];
    Message::Appended { record, done: true, .. } => reply(label!("Appended"), Tone::Good),
        label: t!("written"),
        fields: [msg!("line") => name(*record)];
    Message::Appended { record, .. } => rejection(label!("Failed"), Tone::Bad),
        label: t!("append failed"),
        fields: [msg!("line") => name(*record)];
    Message::Full { chunk, record } => rejection(label!("Full"), Tone::Client),
        label: t!("chunk {chunk} is full", chunk = chunk + 1),
        fields: [msg!("chunk") => chunk + 1, msg!("line") => name(*record)];
    Message::Read { chunk, version, .. } => request(label!("Read"), Tone::Client),
        label: t!("read chunk {chunk}", chunk = chunk + 1),
        fields: [chunk_fields(*chunk, *version)];
    Message::Contents { chunk, records, .. } => reply(label!("Contents"), Tone::Good),
        label: count_lines(records.iter().flatten().count()),
        fields: [content_fields(*chunk, records)];
    Message::Heartbeat { .. } => request(label!("Heartbeat"), Tone::Follow).routine(),
        label: t!("I'm alive");
    Message::HeartbeatAck { leases } => reply(label!("Heard" => "Ack"), Tone::Follow).routine(),
        label: t!("heartbeat received"),
        fields: [msg!("chunk leases") => Value::list(leases.iter().map(|grant| grant.at.chunk + 1))];
    Message::Lease(Grant { at, .. }) => request(label!("Lease"), Tone::Lead).routine(),
        label: t!("lease on chunk {chunk}", chunk = at.chunk + 1),
        fields: [location_fields(at)];
    Message::Copy { chunk, records, .. } =>
        request(label!("Copy"), Tone::Candidate).routine_if(records.is_empty()),
        label: t!("copy of chunk {chunk}", chunk = chunk + 1),
        fields: [content_fields(*chunk, records)];
    Message::Version { chunk, version } => request(label!("Version"), Tone::Lead).routine(),
        label: t!("version {version}", version),
        fields: [chunk_fields(*chunk, *version)];
    Message::Create { chunk, version, .. } => request(label!("Create"), Tone::Candidate).routine(),
        label: t!("create chunk {chunk}", chunk = chunk + 1),
        fields: [chunk_fields(*chunk, *version)];
    Message::Stored { chunk, version, .. } => reply(label!("Stored"), Tone::Good).routine(),
        label: t!("chunk {chunk} stored", chunk = chunk + 1),
        fields: [chunk_fields(*chunk, *version)];
    Message::Discard { chunk, version } => request(label!("Discard" => "Delete"), Tone::Bad),
        label: t!("delete stale chunk {chunk}", chunk = chunk + 1),
        fields: [chunk_fields(*chunk, *version)];

    // The remaining messages belong to NFS.
    Message::Size { .. } => request(label!("Size"), Tone::Client),
        label: t!("how many lines?");
    Message::SizeIs { lines, .. } => reply(label!("Size"), Tone::Follow),
        label: count_lines(*lines as usize),
        fields: [msg!("lines") => lines];
    Message::WriteAt { offset, record } => request(label!("Append" => "Write"), Tone::Client),
        label: describe_write(*record, *offset),
        fields: [msg!("offset") => offset, msg!("line") => name(*record)];
    Message::Written { record } => reply(label!("Written"), Tone::Good),
        label: t!("written"),
        fields: [msg!("line") => name(*record)];
    Message::Fetch { .. } => request(label!("Read"), Tone::Client),
        label: t!("read the file");
    Message::File { lines, .. } => reply(label!("Contents"), Tone::Good),
        label: count_lines(lines.len()),
        fields: [msg!("lines") => Value::list(lines.iter().copied().map(name))];
}

fn count_lines(count: usize) -> String {
    tn!(count as u64, "{n} line", "{n} lines")
}

fn describe_write(record: Record, offset: u32) -> String {
    t!("“{line}” at offset {offset}", offset, line = name(record))
}

fn chunk_fields(chunk: u32, version: u32) -> Vec<InspectorField> {
    fields![msg!("chunk") => chunk + 1, msg!("version") => version]
}

fn location_fields(at: &ChunkLocation) -> Vec<InspectorField> {
    fields![chunk_fields(at.chunk, at.version), msg!("replicas") => Value::list(at.members.iter())]
}

fn content_fields(chunk: u32, records: &[Option<Record>]) -> Vec<InspectorField> {
    let lines = records.iter().map(|record| record.map_or_else(|| t!("padding").to_owned(), name));
    fields![msg!("chunk") => chunk + 1, msg!("lines") => Value::list(lines)]
}
