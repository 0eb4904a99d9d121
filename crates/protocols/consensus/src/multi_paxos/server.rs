//! A server: leader, acceptor and replica in one, and how it decides to lead.

use super::disk::Command;
use super::leader::Leader;
use super::members::Members;
use super::message::Message;
use super::{Context, Timer, acceptor, replica, story};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedSet, Value, narrate};
use serde::Serialize;

/// What a server has in memory.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    /// Its own id.
    #[serde(skip)]
    pub me: NodeId,
    /// Whether it leads, or wants to.
    pub role: Role,
    /// Who leads, as far as it has heard.
    pub leader: Option<NodeId>,
    /// How long it waits for a leader.
    pub patience: Micros,
    /// Up to which slot it has executed the commands.
    pub executed: u64,
    /// Slots beyond that whose commands it has executed before their turn.
    pub early: SortedSet<u64>,
    /// The state machine.
    pub store: Store,
    /// Who the members are.
    pub members: Members,
}

/// What a server does besides accepting and executing.
#[derive(Clone, Debug, Serialize)]
pub enum Role {
    /// Nothing.
    Follower,
    /// It leads, or wants to.
    Leader(Leader),
}

impl Server {
    /// Boots: what was chosen is on disk, and is executed again.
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

    /// The others that have a say from here on.
    pub(super) fn others(&self, cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        self.members.from(cx.disk.first_unknown_slot()).without(cx.me).iter()
    }

    /// Chooses a random time to wait for a leader.
    pub(super) fn draw_leader_timeout(&mut self, cx: &mut Context) {
        self.patience = cx.random(cx.config.timeout_min, cx.config.timeout_max);
        cx.set_timer(Timer::Patience, self.patience);
    }

    /// A message has arrived.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Prepare { n, slot } => self.on_prepare(from, n, slot, cx),
            Message::Promise(promise) => self.on_promise(from, promise, cx),
            Message::Accept { slot, entry } => self.on_accept(from, slot, entry, cx),
            Message::Accepted { n, slot } => self.on_accepted(from, n, slot, cx),
            Message::Refusal { n, promised } => self.on_refusal(n, promised, cx),
            Message::Decision { slot, entries } => {
                for (slot, entry) in (slot..).zip(entries) {
                    self.learn(slot, entry, cx);
                }
            }
            Message::Heartbeat { n, .. } if n < cx.disk.promised => acceptor::refuse(from, n, cx),
            Message::Heartbeat { n, slot } => {
                self.follow(from, n, cx);
                replica::request_missing_commands(from, slot, cx);
            }
            Message::Lacks { slot } => replica::on_missing_commands(from, slot, cx),
            Message::ClientRequest { origin, op } => self.on_client_request(origin, op, cx),
            Message::ClientReply { .. } => {}
        }
    }

    /// A timer has fired.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Patience => self.on_patience(cx),
            Timer::Heartbeat => self.on_heartbeat(cx),
            Timer::Retry | Timer::Workload => {}
        }
    }

    /// It has heard from no leader, or from too few who would follow it.
    fn on_patience(&mut self, cx: &mut Context) {
        if self.members.from(cx.disk.first_unknown_slot()).contains(cx.me) {
            narrate!(cx, story::HEARS_NOBODY, Value::Time(self.patience));
            self.prepare(cx);
        } else {
            self.poll_members(cx);
            self.draw_leader_timeout(cx);
        }
    }

    /// Somebody wants it to lead here and now.
    pub fn on_timeout_command(&mut self, cx: &mut Context) {
        if !matches!(&self.role, Role::Leader(leader) if leader.leads) {
            self.prepare(cx);
        }
    }

    /// Whoever comes with a number that nobody has outbid is the leader, or about to be.
    pub(super) fn follow(&mut self, leader: NodeId, n: u64, cx: &mut Context) {
        if matches!(&self.role, Role::Leader(own) if own.n < n) {
            self.step_down(n, cx);
        }
        cx.disk.promised = n;
        self.leader = Some(leader);
        self.draw_leader_timeout(cx);
    }

    /// A client wants something.
    fn on_client_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        let client = origin.client;
        let Role::Leader(leader @ Leader { leads: true, .. }) = &mut self.role else {
            let answer = client::not_leader(client, self.leader, cx);
            return cx.send(client, Message::ClientReply { origin, answer });
        };
        if let Some(response) = self.store.answered(origin) {
            narrate!(cx, client::TWICE, client);
            return cx.send(client, Message::ClientReply { origin, answer: Answer::Done(response) });
        }
        let request = Command::Op { origin: Some(origin), op };
        if !leader.is_request_pending(&request) {
            leader.requests.push_back(request);
            self.propose(cx);
        }
    }
}
