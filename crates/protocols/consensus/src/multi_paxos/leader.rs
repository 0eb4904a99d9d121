//! The leader: phase 1 once, for all slots; then phase 2 for one command after another (§3).

use super::disk::{Command, Entry};
use super::message::{Message, Promise};
use super::server::{Role, Server};
use super::{Context, Timer, acceptor, story};
use netsplit_kit::ballot;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedMap, Value, narrate};
use serde::Serialize;
use std::collections::VecDeque;

/// What a server has in memory that leads, or wants to.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Leader {
    /// The number of all its proposals.
    pub n: u64,
    /// Who has promised it that number.
    pub promises: Tally,
    /// Whether they were a majority, so that it leads.
    pub leads: bool,
    /// What they had accepted: the newest proposal for each slot.
    pub begun: SortedMap<u64, Entry>,
    /// The next slot in which it proposes something.
    pub next: u64,
    /// What it has proposed and does not know to be chosen.
    pub proposals: SortedMap<u64, Proposal>,
    /// What has no slot yet.
    pub requests: VecDeque<Command>,
}

/// Phase 2 of a slot.
#[derive(Clone, Debug, Serialize)]
pub struct Proposal {
    /// What is proposed.
    pub entry: Entry,
    /// Who has accepted it.
    pub accepted: Tally,
    /// When it was last sent.
    pub sent: Micros,
}

impl Leader {
    /// Whether a request is on its way already, so that its client asks in vain again.
    pub(super) fn is_request_pending(&self, request: &Command) -> bool {
        let same = |command: &Command| command.origin().is_some() && command.origin() == request.origin();
        self.requests.iter().any(same)
            || self.proposals.iter().any(|(_, proposal)| same(&proposal.entry.command))
    }
}

/// Phase 1.
impl Server {
    /// Phase 1 for all slots at the same time (§3): a single number and the first open slot say all that there is to say.
    pub(super) fn prepare(&mut self, cx: &mut Context) {
        let n = ballot::next(cx.disk.promised, cx.me, cx.config.total_servers());
        let slot = cx.disk.first_unknown_slot();
        narrate!(cx, story::PREPARES, n, slot);
        self.role = Role::Leader(Leader { n, next: slot, ..Leader::default() });
        self.leader = None;
        self.draw_leader_timeout(cx);
        for server in self.others(cx) {
            cx.send(server, Message::Prepare { n, slot });
        }
        let own = acceptor::promise(n, slot, cx);
        self.on_promise(cx.me, own, cx);
    }

    /// A server promises.
    pub(super) fn on_promise(&mut self, from: NodeId, promise: Promise, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.n != promise.n {
            return;
        }
        leader.promises.add(from);
        for (slot, entry) in promise.accepted {
            if leader.begun.get(&slot).is_none_or(|other| other.term < entry.term) {
                leader.begun.insert(slot, entry);
            }
        }
        for (slot, entry) in (promise.slot..).zip(promise.chosen) {
            self.learn(slot, entry, cx);
        }
        self.begin_to_lead(cx);
        self.propose(cx);
    }

    /// A majority has promised: from now on phase 2 is enough.
    fn begin_to_lead(&mut self, cx: &mut Context) {
        let members = self.members.at(cx.disk.first_unknown_slot());
        let Role::Leader(leader) = &mut self.role else { return };
        let promises = leader.promises.among(members);
        if leader.leads || !promises.is_majority(members.count()) {
            return;
        }
        leader.leads = true;
        let n = leader.n;
        self.leader = Some(cx.me);
        cx.cancel_timer(Timer::Patience);
        narrate!(cx, story::LEADS, n, promises.count(), members.count());
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }

    /// Tells the others that it leads. Who has not promised yet is asked to: it may be a new member, or has been away.
    pub(super) fn announce_leadership(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let (n, promises, slot) = (leader.n, leader.promises, cx.disk.first_unknown_slot());
        for server in self.others(cx) {
            let is_asked = !promises.contains(server);
            let message =
                if is_asked { Message::Prepare { n, slot } } else { Message::Heartbeat { n, slot } };
            cx.send(server, message);
        }
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }
}

/// Phase 2.
impl Server {
    /// Proposes whatever there is for the next slots.
    pub(super) fn propose(&mut self, cx: &mut Context) {
        while let Some(command) = self.next_command(cx) {
            let Role::Leader(leader) = &mut self.role else { return };
            let (slot, entry) = (leader.next, Entry { term: leader.n, command });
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

    /// What to propose in the next slot, if the window allows: a leader may be at most α slots ahead of the first one that is still open
    /// (§3).
    fn next_command(&mut self, cx: &mut Context) -> Option<Command> {
        let (end, last) = (cx.disk.log.last_index() + cx.config.window, self.last_begun(cx));
        let Role::Leader(leader) = &mut self.role else { return None };
        while cx.disk.chosen(leader.next).is_some() {
            leader.next += 1;
        }
        let slot = leader.next;
        let members = self.members.at(slot);
        if slot > end || !leader.promises.among(members).is_majority(members.count()) {
            return None;
        }
        if let Some(entry) = leader.begun.get(&slot).filter(|_| cx.config.adopt) {
            let command = entry.command.clone();
            narrate!(cx, story::TAKES_OVER, command.to_string(), slot);
            return Some(command);
        }
        // A client's request could go into the gap, too. A no-op doesn't have to wait for one, and everything after the gap can be executed
        // (§3).
        if slot < last && cx.config.fill {
            narrate!(cx, story::FILLS, slot);
            return Some(Command::Noop);
        }
        let command = leader.requests.pop_front()?;
        narrate!(cx, story::PROPOSES, command.to_string(), slot);
        Some(command)
    }

    /// The last slot that has something to wait for: a command, or new members.
    fn last_begun(&self, cx: &Context) -> u64 {
        let Role::Leader(leader) = &self.role else { return 0 };
        let last = |entries: &SortedMap<u64, Entry>| entries.iter().last().map_or(0, |(slot, _)| *slot);
        last(&leader.begun).max(last(&cx.disk.beyond)).max(self.members.newest_from_slot())
    }

    /// A server has accepted what was proposed; a majority makes it chosen.
    pub(super) fn on_accepted(&mut self, from: NodeId, n: u64, slot: u64, cx: &mut Context) {
        let members = self.members.at(slot);
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(proposal) = leader.proposals.get_mut(&slot).filter(|proposal| proposal.entry.term == n)
        else {
            return;
        };
        proposal.accepted.add(from);
        let accepted = proposal.accepted.among(members).count();
        if accepted <= members.count() / 2 {
            return;
        }
        let Some(Proposal { entry, .. }) = leader.proposals.remove(&slot) else { return };
        narrate!(cx, story::CHOSEN; slot, entry.command.to_string(), accepted, members.count());
        for server in self.others(cx) {
            cx.send(server, Message::Decision { slot, entries: vec![entry.clone()] });
        }
        self.learn(slot, entry, cx);
        self.propose(cx);
    }

    /// Sends a heartbeat, and repeats proposals that no majority has accepted yet: the first message might have been lost (§3).
    pub(super) fn on_heartbeat(&mut self, cx: &mut Context) {
        if !self.members.from(cx.disk.first_unknown_slot()).contains(cx.me) {
            narrate!(cx, story::LEAVES);
            (self.role, self.leader) = (Role::Follower, None);
            return self.draw_leader_timeout(cx);
        }
        self.announce_leadership(cx);
        let Role::Leader(leader) = &mut self.role else { return };
        let is_late = |proposal: &Proposal| cx.now >= proposal.sent + cx.config.heartbeat;
        let proposals = leader.proposals.iter().filter(|(_, proposal)| is_late(proposal));
        let late: Vec<u64> = proposals.map(|(slot, _)| *slot).collect();
        for slot in late {
            let Some(proposal) = leader.proposals.get_mut(&slot) else { continue };
            proposal.sent = cx.now;
            for server in self.members.at(slot).except(proposal.accepted).iter() {
                cx.send(server, Message::Accept { slot, entry: proposal.entry.clone() });
            }
        }
    }

    /// Somebody else has come with a higher number.
    pub(super) fn on_refusal(&mut self, n: u64, promised: u64, cx: &mut Context) {
        if matches!(&self.role, Role::Leader(leader) if leader.n == n && promised > n) {
            cx.disk.promised = cx.disk.promised.max(promised);
            self.step_down(promised, cx);
            self.leader = None;
            self.draw_leader_timeout(cx);
        }
    }

    /// It leads no longer, or does not want to any more.
    pub(super) fn step_down(&mut self, other: u64, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let n = leader.n;
        let what = if leader.leads { &story::STEPS_DOWN } else { &story::GIVES_UP };
        narrate!(cx, what, n, Value::from(other));
        cx.cancel_timer(Timer::Heartbeat);
        self.role = Role::Follower;
    }
}
