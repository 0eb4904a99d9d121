//! A server, which is leader, acceptor and replica in one, and the timeout that makes it try to lead.

use super::disk::Command;
use super::leader::Leader;
use super::members::Members;
use super::message::Message;
use super::{Context, Timer, acceptor, replica, story};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedSet, Value, narrate, ran};
use serde::Serialize;

/// A server's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub me: NodeId,
    /// Whether the server is a follower, or is leading or trying to lead.
    pub role: Role,
    /// The current leader, as far as this server knows.
    pub leader: Option<NodeId>,
    /// The current, randomly chosen timeout for hearing from a leader.
    pub patience: Micros,
    /// The slot up to which all commands have been executed.
    pub executed: u64,
    /// The slots after `executed` whose commands were executed out of order. Empty unless the `in_order` rule
    /// is off.
    pub early: SortedSet<u64>,
    /// The state machine.
    pub store: Store,
    /// The members for each slot.
    pub members: Members,
}

/// A server's role, in addition to being an acceptor and a replica.
#[derive(Clone, Debug, Serialize)]
pub enum Role {
    /// The server only accepts and executes commands.
    Follower,
    /// The server is the leader, or is running phase 1 to become it.
    Leader(Leader),
}

impl Server {
    /// Boots the server and rebuilds the state machine by executing the chosen commands on disk.
    pub fn start(cx: &mut Context) -> Self {
        acceptor::start(cx);
        let mut server = Server {
            me: cx.me,
            role: Role::Follower,
            leader: None,
            patience: 0,
            executed: 0,
            early: SortedSet::default(),
            store: Store::default(),
            members: Members::starting(Tally::first(cx.config.servers)),
        };
        server.execute(cx);
        server.draw_leader_timeout(cx);
        server
    }

    /// Returns the other servers that are members for the first open slot or any later one.
    pub(super) fn others(&self, cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        self.members.from(cx.disk.first_unknown_slot()).without(cx.me).iter()
    }

    /// Restarts the leader timeout with a new random duration.
    pub(super) fn draw_leader_timeout(&mut self, cx: &mut Context) {
        self.patience = cx.random(cx.config.timeout_min, cx.config.timeout_max);
        cx.set_timer(Timer::Patience, self.patience);
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Prepare { n, slot } => self.on_prepare(from, n, slot, cx),
            Message::Promise(promise) => self.on_promise(from, promise, cx),
            Message::Accept { slot, entry } => self.on_accept(from, slot, entry, cx),
            Message::Accepted { n, slot } => self.on_accepted(from, n, slot, cx),
            Message::Refusal { n, promised } => self.on_refusal(n, promised, cx),
            Message::Decision { slot, entries } => {
                ran!(cx, "on-decision", slot);
                for (slot, entry) in (slot..).zip(entries) {
                    self.learn(slot, entry, cx);
                }
            }
            Message::Heartbeat { n, .. } if n < cx.disk.promised => {
                ran!(cx, "refuse-heartbeat", n, cx.disk.promised);
                acceptor::refuse(from, n, cx);
            }
            Message::Heartbeat { n, slot } => {
                self.follow(from, n, cx);
                replica::request_missing_commands(from, slot, cx);
            }
            Message::Lacks { slot } => replica::on_missing_commands(from, slot, cx),
            Message::ClientRequest { origin, op } => self.on_client_request(origin, op, cx),
            Message::ClientReply { .. } => {}
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Patience => self.on_patience(cx),
            Timer::Heartbeat => self.on_heartbeat(cx),
            Timer::Retry | Timer::Workload => {}
        }
    }

    /// Handles the timeout that expires when the server hears from no leader or receives too few promises. A
    /// member starts phase 1; a non-member polls the members.
    fn on_patience(&mut self, cx: &mut Context) {
        if self.members.from(cx.disk.first_unknown_slot()).contains(cx.me) {
            narrate!(cx, story::HEARS_NOBODY, Value::Time(self.patience));
            self.prepare(cx);
        } else {
            self.poll_members(cx);
            self.draw_leader_timeout(cx);
        }
    }

    /// Handles the user's command to time out: starts phase 1 unless this server is already the leader.
    pub fn on_timeout_command(&mut self, cx: &mut Context) {
        if !matches!(&self.role, Role::Leader(leader) if leader.leads) {
            self.prepare(cx);
        }
    }

    /// Follows `leader`, whose number `n` is the highest seen so far, and restarts the timeout.
    pub(super) fn follow(&mut self, leader: NodeId, n: u64, cx: &mut Context) {
        ran!(cx, "on-leader", n, cx.disk.promised);
        if matches!(&self.role, Role::Leader(own) if own.n < n) {
            self.step_down(n, cx);
        }
        ran!(cx, "follow");
        cx.disk.promised = n;
        self.leader = Some(leader);
        self.draw_leader_timeout(cx);
    }

    /// Handles a client's request. The leader queues it unless it is a duplicate; any other server redirects
    /// the client.
    fn on_client_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        ran!(cx, "on-request");
        let client = origin.client;
        let Role::Leader(leader @ Leader { leads: true, .. }) = &mut self.role else {
            ran!(cx, "redirect", self.leader);
            let answer = client::not_leader(client, self.leader, cx);
            return cx.send(client, Message::ClientReply { origin, answer });
        };
        if let Some(response) = self.store.answered(origin) {
            ran!(cx, "repeat" => client::TWICE, client);
            return cx.send(client, Message::ClientReply { origin, answer: Answer::Done(response) });
        }
        let request = Command::Op { origin: Some(origin), op };
        if !leader.is_request_pending(&request) {
            ran!(cx, "queue");
            leader.requests.push_back(request);
            self.propose(cx);
        }
    }
}
