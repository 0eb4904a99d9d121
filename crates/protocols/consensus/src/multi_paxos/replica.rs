//! The replicated state machine: a server executes the chosen commands in the order of their slots, and only then (§3).

use super::disk::{Command, Entry};
use super::message::Message;
use super::server::{Role, Server};
use super::{Context, story};
use netsplit_kit::client::Answer;
use netsplit_sim::{NodeId, narrate};

/// The most commands that one message brings.
const BATCH_MAX: usize = 64;

impl Server {
    /// This command was chosen for that slot.
    pub(super) fn learn(&mut self, slot: u64, entry: Entry, cx: &mut Context) {
        let command = entry.command.clone();
        if !cx.disk.learn(slot, entry) {
            return;
        }
        let gap = cx.disk.first_unknown_slot();
        if gap < slot {
            narrate!(cx, story::HAS_TO_WAIT, command.to_string(), slot, gap);
            if !cx.config.in_order {
                self.early.insert(slot, ());
                self.perform(slot, &command, cx);
            }
        }
        self.execute(cx);
    }

    /// Executes what was chosen, up to the first gap (§3): all servers go through the same commands in the same order. Van Renesse and
    /// Altinbuken call it `perform`.
    pub(super) fn execute(&mut self, cx: &mut Context) {
        while let Some(Entry { command, .. }) = cx.disk.log.get(self.executed + 1).cloned() {
            self.executed += 1;
            if self.early.remove(&self.executed).is_none() {
                self.perform(self.executed, &command, cx);
            }
        }
    }

    fn perform(&mut self, slot: u64, command: &Command, cx: &mut Context) {
        match command {
            Command::Noop => {}
            Command::Members(members) => self.change_members(slot, *members, cx),
            Command::Op { origin, op } => {
                let response = self.store.apply(origin.filter(|_| cx.config.once), op);
                if let (Some(origin), Role::Leader(_)) = (origin, &self.role) {
                    let answer = Answer::Done(response);
                    cx.send(origin.client, Message::ClientReply { origin: *origin, answer });
                }
            }
        }
    }
}

/// The leader is further, and knows what was chosen.
pub fn request_missing_commands(leader: NodeId, slot: u64, cx: &mut Context) {
    let gap = cx.disk.first_unknown_slot();
    if gap < slot {
        narrate!(cx, story::LACKS, gap, leader);
        cx.send(leader, Message::Lacks { slot: gap });
    }
}

/// A server lacks what was chosen from a slot on.
pub fn on_missing_commands(from: NodeId, slot: u64, cx: &mut Context) {
    let entries: Vec<Entry> = cx.disk.log.from(slot).take(BATCH_MAX).cloned().collect();
    if !entries.is_empty() {
        cx.send(from, Message::Decision { slot, entries });
    }
}
