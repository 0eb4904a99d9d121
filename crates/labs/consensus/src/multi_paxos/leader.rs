//! The leader runs phase 1 once for all slots, then phase 2 for each command (§3).

use super::disk::{Command, Entry};
use super::message::{Message, Promise};
use super::server::{Role, Server};
use super::{Context, Timer, acceptor, story};
use netsplit_kit::ballot;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;
use std::collections::VecDeque;

/// The volatile state of a server that is the leader or is trying to become it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Leader {
    /// The proposal number that this leader uses for every slot.
    pub n: u64,
    /// The servers that have promised `n`.
    pub promises: Tally,
    /// Whether a majority has promised, which completes phase 1.
    pub leads: bool,
    /// For each slot, the highest-numbered proposal that any promise has reported.
    pub begun: SortedMap<u64, Entry>,
    /// The next slot in which to propose a command.
    pub next: u64,
    /// The proposals that have been sent but aren't yet known to be chosen, by slot.
    pub proposals: SortedMap<u64, Proposal>,
    /// The commands that are waiting for a slot.
    pub requests: VecDeque<Command>,
}

/// The progress of phase 2 for one slot.
#[derive(Clone, Debug, Serialize)]
pub struct Proposal {
    /// The proposed command and its proposal number.
    pub entry: Entry,
    pub accepted: Tally,
    /// When the accept request was last sent.
    pub sent: Micros,
}

impl Leader {
    /// Returns whether the same client request is already queued or proposed, in which case a retry can be
    /// ignored.
    pub(super) fn is_request_pending(&self, request: &Command) -> bool {
        let same = |command: &Command| command.origin().is_some() && command.origin() == request.origin();
        self.requests.iter().any(same)
            || self.proposals.iter().any(|(_, proposal)| same(&proposal.entry.command))
    }
}

/// Phase 1.
impl Server {
    /// Starts phase 1 for all slots together (§3). A single prepare request, which carries a proposal number
    /// and the first open slot, covers them all.
    pub(super) fn prepare(&mut self, cx: &mut Context) {
        let n = ballot::next(cx.disk.promised, cx.me, cx.config.total_servers());
        let slot = cx.disk.first_unknown_slot();
        report_prepare(n, slot, cx);
        self.role = Role::Leader(Leader { n, next: slot, ..Leader::default() });
        self.leader = None;
        self.draw_leader_timeout(cx);
        for server in self.others(cx) {
            cx.send(server, Message::Prepare { n, slot });
        }
        let own = acceptor::promise(n, slot, cx);
        self.on_promise(cx.me, own, cx);
    }

    /// Handles a promise: records the accepted proposals and learns the chosen commands that it reports.
    pub(super) fn on_promise(&mut self, from: NodeId, promise: Promise, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.n != promise.n {
            return;
        }
        ran!(cx, "on-promise", promise.n);
        leader.promises.add(from);
        for (slot, entry) in promise.accepted {
            if leader.begun.get(&slot).is_none_or(|other| other.term < entry.term) {
                leader.begun.insert(slot, entry);
            }
        }
        for (slot, entry) in (promise.slot..).zip(promise.chosen) {
            ran!(cx, "learn-reported");
            self.learn(slot, entry, cx);
        }
        self.begin_to_lead(cx);
        self.propose(cx);
    }

    /// Becomes leader once a majority has promised. From then on, each command needs only phase 2.
    fn begin_to_lead(&mut self, cx: &mut Context) {
        let members = self.members.at(cx.disk.first_unknown_slot());
        let Role::Leader(leader) = &mut self.role else { return };
        let promises = leader.promises.among(members);
        ran!(cx, "count-promises", promises.count());
        if leader.leads || !promises.is_majority(members.count()) {
            return;
        }
        ran!(cx, "lead" => story::LEADS, leader.n, promises.count(), members.count());
        leader.leads = true;
        self.leader = Some(cx.me);
        cx.cancel_timer(Timer::Patience);
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }

    /// Sends heartbeats. A server that hasn't promised yet gets a prepare request instead, because it might
    /// be a new member or have been unreachable.
    pub(super) fn announce_leadership(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let n = leader.n;
        let promises = leader.promises;
        let slot = cx.disk.first_unknown_slot();
        ran!(cx, "heartbeat", n, slot);
        for server in self.others(cx) {
            if promises.contains(server) {
                cx.send(server, Message::Heartbeat { n, slot });
            } else {
                cx.send(server, Message::Prepare { n, slot });
            }
        }
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }
}

/// Phase 2.
impl Server {
    /// Proposes commands for the next slots until no commands are left or the window is full.
    pub(super) fn propose(&mut self, cx: &mut Context) {
        while let Some(command) = self.next_command(cx) {
            let Role::Leader(leader) = &mut self.role else { return };
            let slot = leader.next;
            let entry = Entry { term: leader.n, command };
            report_proposal(slot, cx);
            leader.next += 1;
            let proposal = Proposal { entry: entry.clone(), accepted: Tally::default(), sent: cx.now };
            leader.proposals.insert(slot, proposal);
            let members = self.members.at(slot);
            for server in members.without(cx.me).iter() {
                cx.send(server, Message::Accept { slot, entry: entry.clone() });
            }
            if members.contains(cx.me) {
                let n = entry.term;
                acceptor::accept(slot, entry, cx);
                self.on_accepted(cx.me, n, slot, cx);
            }
        }
    }

    /// Returns the command to propose in the next slot, if the window allows. A leader can propose at most α
    /// slots beyond the end of its gap-free log (§3).
    fn next_command(&mut self, cx: &mut Context) -> Option<Command> {
        let end = cx.disk.log.last_index() + cx.config.window;
        let last = self.last_begun(cx);
        let Role::Leader(leader) = &mut self.role else { return None };
        while cx.disk.chosen(leader.next).is_some() {
            leader.next += 1;
        }
        let slot = leader.next;
        let members = self.members.at(slot);
        if slot > end || !leader.promises.among(members).is_majority(members.count()) {
            return None;
        }
        if cx.config.adopt
            && let Some(entry) = leader.begun.get(&slot)
        {
            let command = entry.command.clone();
            ran!(cx, "adopt", command.to_string() => story::TAKES_OVER, command.to_string(), slot);
            return Some(command);
        }
        // A client's command could fill the gap too, but a no-op is available immediately and lets the later
        // slots be executed (§3).
        if slot < last && cx.config.fill {
            ran!(cx, "fill" => story::FILLS, slot);
            return Some(Command::Noop);
        }
        let command = leader.requests.pop_front()?;
        ran!(cx, "dequeue", command.to_string() => story::PROPOSES, command.to_string(), slot);
        Some(command)
    }

    /// Returns the slot up to which gaps must be filled: the last slot that either holds an accepted or
    /// chosen command, or marks the point at which new members take over.
    fn last_begun(&self, cx: &Context) -> u64 {
        let Role::Leader(leader) = &self.role else { return 0 };
        let last = |entries: &SortedMap<u64, Entry>| entries.iter().last().map_or(0, |(slot, _)| *slot);
        last(&leader.begun).max(last(&cx.disk.beyond)).max(self.members.newest_from_slot())
    }

    /// Records that `from` has accepted a proposal. Once a majority has, the command is chosen and the leader
    /// announces it.
    pub(super) fn on_accepted(&mut self, from: NodeId, n: u64, slot: u64, cx: &mut Context) {
        let members = self.members.at(slot);
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(proposal) = leader.proposals.get_mut(&slot) else { return };
        if proposal.entry.term != n {
            return;
        }
        proposal.accepted.add(from);
        let accepted = proposal.accepted.among(members).count();
        report_accepted(slot, accepted, cx);
        if accepted <= members.count() / 2 {
            return;
        }
        let Some(Proposal { entry, .. }) = leader.proposals.remove(&slot) else { return };
        report_chosen(slot, &entry, accepted, members, cx);
        for server in self.others(cx) {
            cx.send(server, Message::Decision { slot, entries: vec![entry.clone()] });
        }
        self.learn(slot, entry, cx);
        self.propose(cx);
    }

    /// Sends heartbeats and, in case a message was lost, resends proposals that no majority has accepted yet
    /// (§3).
    pub(super) fn on_heartbeat(&mut self, cx: &mut Context) {
        if !self.members.from(cx.disk.first_unknown_slot()).contains(cx.me) {
            ran!(cx, "leave" => story::LEAVES);
            self.role = Role::Follower;
            self.leader = None;
            return self.draw_leader_timeout(cx);
        }
        self.announce_leadership(cx);
        let Role::Leader(leader) = &mut self.role else { return };
        let slots: Vec<u64> = leader.proposals.iter().map(|(slot, _)| *slot).collect();
        for (slot, proposal) in slots.into_iter().zip(leader.proposals.values_mut()) {
            if cx.now < proposal.sent + cx.config.heartbeat {
                continue;
            }
            ran!(cx, "resend", slot);
            proposal.sent = cx.now;
            for server in self.members.at(slot).except(proposal.accepted).iter() {
                cx.send(server, Message::Accept { slot, entry: proposal.entry.clone() });
            }
        }
    }

    /// Handles a refusal: steps down, because an acceptor has promised a higher number.
    pub(super) fn on_refusal(&mut self, n: u64, promised: u64, cx: &mut Context) {
        if matches!(&self.role, Role::Leader(leader) if leader.n == n && promised > n) {
            ran!(cx, "on-refusal", n, promised);
            cx.disk.promised = cx.disk.promised.max(promised);
            self.step_down(promised, cx);
            self.leader = None;
            self.draw_leader_timeout(cx);
        }
    }

    /// Stops leading, or trying to lead, after seeing the higher proposal number `other`.
    pub(super) fn step_down(&mut self, other: u64, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        report_step_down(leader, other, cx);
        cx.cancel_timer(Timer::Heartbeat);
        self.role = Role::Follower;
    }
}

fn report_prepare(n: u64, slot: u64, cx: &mut Context) {
    ran!(cx, "pick", n, cx.disk.promised);
    ran!(cx, "prepare", slot => story::PREPARES, n);
}

fn report_proposal(slot: u64, cx: &mut Context) {
    ran!(cx, "next-slot", slot);
    ran!(cx, "request");
}

fn report_accepted(slot: u64, accepted: u64, cx: &mut Context) {
    ran!(cx, "on-accepted", slot);
    ran!(cx, "count-accepted", accepted);
}

fn report_chosen(slot: u64, entry: &Entry, accepted: u64, members: Tally, cx: &mut Context) {
    narrate!(cx, story::CHOSEN; slot, entry.command.to_string(), accepted, members.count());
    ran!(cx, "decide", entry.command.to_string());
}

fn report_step_down(leader: &Leader, other: u64, cx: &mut Context) {
    let sentence = if leader.leads { &story::STEPS_DOWN } else { &story::GIVES_UP };
    narrate!(cx, sentence, leader.n, other);
}
