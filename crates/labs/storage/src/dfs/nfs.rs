//! NFS: one server stores the file, and clients cache what they have read. A client trusts its cache for a
//! while without checking whether the file has changed (RFC 1813, §4.11).
//!
//! There is no *append*: to add a line, a client writes at the offset where it believes the file ends. Such a
//! write is idempotent, so it can be retransmitted without duplicating the line.

use super::client::{ActiveOperation, Client, Step};
use super::disk::Record;
use super::message::Message;
use super::{Command, Context, MASTER, story};
use netsplit_sim::{Micros, NodeId, Value, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct NfsServer {
    /// The most recently overwritten line. Read only by the property checks.
    pub overwritten: Option<Record>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Cache {
    pub lines: Vec<Record>,
    /// The time at which the cache expires, on the client's clock, in µs.
    pub until: Micros,
}

impl NfsServer {
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Size { operation } => {
                ran!(cx, "size", cx.disk.file.len());
                cx.send(from, Message::SizeIs { operation, lines: cx.disk.file.len() as u32 });
            }
            Message::Fetch { operation } => {
                ran!(cx, "contents");
                cx.send(from, Message::File { operation, lines: cx.disk.file.clone() });
            }
            Message::WriteAt { offset, record } => {
                ran!(cx, "on-write-at", super::client::name(record), offset);
                let offset = (offset as usize).min(cx.disk.file.len());
                if let Some(old) = cx.disk.file.get_mut(offset) {
                    if *old != record {
                        self.overwritten = Some(*old);
                        cx.disk.erasures += 1;
                        let old = super::client::name(*old);
                        let new = super::client::name(record);
                        narrate!(cx, story::OVERWRITES, new, old);
                    }
                    ran!(cx, "overwrite");
                    cx.disk.file[offset] = record;
                } else {
                    ran!(cx, "grow");
                    cx.disk.file.push(record);
                }
                ran!(cx, "written");
                cx.send(from, Message::Written { record });
            }
            _ => {}
        }
    }
}

/// Sends the request for the current step of the client's operation. Also used to retransmit after a timeout.
pub fn send_request(client: &mut Client, cx: &mut Context) {
    let Some(ActiveOperation { operation, command, record, offset, .. }) = client.active else { return };
    match command {
        Command::Append => {
            if let Some(offset) = offset {
                ran!(cx, "write-at", offset);
                cx.send(MASTER, Message::WriteAt { offset, record });
            } else {
                ran!(cx, "ask-size");
                cx.send(MASTER, Message::Size { operation });
            }
        }
        Command::Read if cx.now < client.cache.until => {
            ran!(cx, "cached", Value::Time(client.cache.until) => story::REMEMBERS);
            let lines = client.cache.lines.clone();
            client.on_read(0, lines, cx);
        }
        Command::Read => {
            ran!(cx, "fetch");
            cx.send(MASTER, Message::Fetch { operation });
        }
    }
}

pub fn on_client(client: &mut Client, message: Message, cx: &mut Context) {
    let Some(active) = &mut client.active else { return };
    match message {
        Message::SizeIs { operation, lines } if operation == active.operation && active.offset.is_none() => {
            ran!(cx, "on-size", lines);
            ran!(cx, "offset");
            active.step = Step::Appending;
            active.offset = Some(lines);
            send_request(client, cx);
        }
        Message::Written { record } if record == active.record && active.command == Command::Append => {
            ran!(cx, "invalidate");
            // A client always sees its own writes.
            client.cache = Cache::default();
            client.on_appended(0, record, cx);
        }
        Message::File { operation, lines } if operation == active.operation => {
            client.cache = Cache { lines: lines.clone(), until: cx.now + cx.config.cache };
            ran!(cx, "cache", Value::Time(client.cache.until));
            ran!(cx, "return");
            client.on_read(0, lines, cx);
        }
        _ => {}
    }
}
