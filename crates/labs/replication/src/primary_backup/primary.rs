//! The primary, which orders all updates and acknowledges each one only when n servers have it (*n-host
//! resiliency*, Alsberg and Day 1976).

use super::message::{Message, State};
use super::server::{Role, Server};
use super::{Context, Timer, story};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::kv::{Op, RequestId, Update};
use netsplit_kit::log::Entry;
use netsplit_sim::{Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// A primary's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Primary {
    /// The index of the last update that each backup has confirmed.
    pub copied: SortedMap<NodeId, u64>,
    /// The index of the last update that this primary has committed in the current view.
    pub acknowledged: u64,
    /// The writes that are waiting for the backups, each with the time at which it began waiting.
    pub waiting: SortedMap<RequestId, Micros>,
    /// The length of the primary's log when the view began.
    pub inherited: u64,
    /// The reads that are waiting for the inherited log to be committed, along with their keys.
    pub reads: SortedMap<RequestId, Rc<str>>,
    /// Whether the primary has fallen back to asynchronous replication after a timeout.
    pub has_fallen_back: bool,
}

impl Server {
    pub(super) fn become_primary(&mut self, cx: &mut Context) {
        self.role = Role::Primary(Primary { inherited: cx.disk.log.last_index(), ..Primary::default() });
        self.primary = Some(cx.me);
        cx.cancel_timer(Timer::Timeout);
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }

    /// Logs a write and sends it to the backups. A retry isn't logged again.
    pub(super) fn on_update(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        let Role::Primary(primary) = &mut self.role else { return };
        if cx.disk.log.from(primary.acknowledged + 1).any(|entry| entry.command.origin == origin) {
            ran!(cx, "repeat");
            if !primary.waiting.contains(&origin) {
                primary.waiting.insert(origin, cx.now);
            }
            return;
        }
        if self.store.answered(origin).is_some() {
            ran!(cx, "repeat" => client::TWICE, origin.client);
            let answer = Answer::Done(None);
            return cx.send(origin.client, Message::ClientReply { origin, answer, source: None });
        }
        primary.waiting.insert(origin, cx.now);
        let view = cx.disk.view;
        let entry = Entry { term: cx.disk.view, command: Update { origin, op } };
        cx.disk.log.push(entry.clone());
        let index = cx.disk.log.last_index();
        ran!(cx, "append", index => story::UPDATES, entry.command.to_string(), index);
        ran!(cx, "send-copy", view);
        for other in Server::others(cx) {
            cx.send(other, Message::Copy { view, index, entry: entry.clone() });
        }
        self.commit(cx);
    }

    /// Records that a backup has every update up to `index`, and commits any updates that now have enough
    /// copies.
    pub(super) fn on_copied(&mut self, from: NodeId, view: u64, index: u64, cx: &mut Context) {
        let is_current = view == cx.disk.view;
        if let (Role::Primary(primary), true) = (&mut self.role, is_current) {
            ran!(cx, "on-copied", index, from);
            let so_far = primary.copied.get_or_insert_default(from);
            *so_far = index.max(*so_far);
            self.commit(cx);
        }
    }

    /// Commits the updates that enough servers have, and acknowledges them.
    pub(super) fn commit(&mut self, cx: &mut Context) {
        let Role::Primary(primary) = &mut self.role else { return };
        let others = Server::others(cx).map(|other| primary.copied.get(&other).copied().unwrap_or(0));
        let mut confirmed: Vec<u64> = others.collect();
        confirmed.sort_unstable_by(|one, other| other.cmp(one));
        // The primary counts as one of the copies.
        let replicated = confirmed.get(cx.config.copies() as usize - 2).copied().unwrap_or(0);
        primary.check_fallback(replicated, cx);
        let waits = cx.config.copies_first && !primary.has_fallen_back;
        let last = if waits { replicated } else { cx.disk.log.last_index() };
        for index in primary.acknowledged + 1..=last {
            let Some(Entry { command, .. }) = cx.disk.log.get(index).cloned() else { break };
            ran!(cx, "commit", index);
            primary.acknowledged = index;
            if primary.waiting.remove(&command.origin).is_none() {
                continue;
            }
            let have = 1 + confirmed.iter().filter(|other| **other >= index).count() as u64;
            narrate!(cx, story::ANSWERS, command.origin.client, command.to_string(), have, cx.config.servers);
            let answer = Answer::Done(None);
            cx.send(
                command.origin.client,
                Message::ClientReply { origin: command.origin, answer, source: None },
            );
        }
        cx.disk.committed = cx.disk.committed.max(primary.acknowledged);
        primary.set_fallback_timer(cx);
        self.apply_log(cx);
        self.answer_waiting_reads(cx);
    }

    /// Sends heartbeats. A backup that hasn't confirmed the last update gets that update instead of a
    /// heartbeat.
    pub(super) fn on_heartbeat(&mut self, cx: &mut Context) {
        // A changed setting might allow waiting writes to commit.
        self.commit(cx);
        let Role::Primary(primary) = &self.role else { return };
        let view = cx.disk.view;
        let index = cx.disk.log.last_index();
        let last = cx.disk.log.get(index).cloned();
        for other in Server::others(cx) {
            let has_it = primary.copied.get(&other).is_some_and(|copied| *copied == index);
            match &last {
                Some(entry) if !has_it => {
                    ran!(cx, "resend", index);
                    cx.send(other, Message::Copy { view, index, entry: entry.clone() });
                }
                _ => {
                    ran!(cx, "heartbeat");
                    cx.send(other, Message::Heartbeat { view });
                }
            }
        }
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }

    /// Sends the whole log to a backup that has missed an update.
    pub(super) fn on_missed(&mut self, from: NodeId, view: u64, cx: &mut Context) {
        if matches!(self.role, Role::Primary(_)) && view == cx.disk.view {
            ran!(cx, "on-missed");
            cx.send(from, Message::State(state(cx)));
        }
    }
}

/// Returns this server's log and view numbers for a `State` message.
pub fn state(cx: &Context) -> State {
    State { view: cx.disk.view, copied: cx.disk.copied, log: cx.disk.log.clone() }
}
