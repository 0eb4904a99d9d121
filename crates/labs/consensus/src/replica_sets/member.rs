//! A member of the replica set: a primary, a secondary or an arbiter.

use super::heartbeats::{Peer, Report};
use super::replication::Pull;
use super::requests::WaitingReply;
use super::{Context, Message, OplogEntry, Timer, story};
use netsplit_kit::kv::Store;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;

/// The primary of the first term.
pub const FOUNDER: NodeId = NodeId(0);

/// A member's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Member {
    pub role: Role,
    /// What this member knows about each of the others.
    pub peers: SortedMap<NodeId, Peer>,
    pub sync_source: Option<NodeId>,
    /// The secondary that an operator has told this member to pull from.
    pub requested_source: Option<NodeId>,
    /// The latest pull from each member that uses this one as its sync source.
    pub pulls: SortedMap<NodeId, Pull>,
    /// Whether the newest entries are still waiting for [`Timer::Batch`].
    pub is_batching: bool,
    /// The data after every write in the oplog, whether or not it is committed.
    pub store: Store,
    /// The heartbeat setting when the timer was last set, in µs. Distances between sites can lengthen it meanwhile.
    #[serde(skip)]
    pub heartbeat_interval: Micros,
}

#[derive(Clone, Debug, Serialize)]
pub enum Role {
    /// Also the role of an arbiter, which never leaves it.
    Secondary,
    Candidate {
        is_dry_run: bool,
        votes: Tally,
    },
    /// The member has won the election, but doesn't accept writes yet.
    CatchingUp {
        voters: Tally,
    },
    Primary {
        waiting: Vec<WaitingReply>,
    },
}

impl Member {
    pub fn start(cx: &mut Context) -> Self {
        let mut member = Member {
            role: Role::Secondary,
            peers: SortedMap::default(),
            sync_source: None,
            requested_source: None,
            pulls: SortedMap::default(),
            is_batching: false,
            store: cx.disk.replay(),
            heartbeat_interval: cx.config.heartbeat,
        };
        for other in Self::others(cx) {
            member.peers.insert(other, Peer::default());
        }
        let first_heartbeat = cx.random(1, cx.config.heartbeat);
        cx.set_timer(Timer::Heartbeat, first_heartbeat);
        Self::reset_election_timer(cx);
        if !cx.disk.is_initiated {
            member.initiate(cx);
        }
        member
    }

    /// Starts from where `rs.initiate()` ends: the founder has won term 1, and all members have its first entry.
    fn initiate(&mut self, cx: &mut Context) {
        cx.disk.is_initiated = true;
        cx.disk.term = 1;
        cx.disk.voted_in = 1;
        if !cx.config.is_arbiter(cx.me) {
            cx.disk.oplog.push(OplogEntry { term: 1, command: None });
            cx.disk.commit_point = cx.disk.oplog.last_index();
        }
        if cx.me == FOUNDER {
            return self.become_primary(cx);
        }
        self.peers.insert(FOUNDER, Peer::founder(cx));
        if !cx.config.is_arbiter(cx.me) {
            self.sync_source = Some(FOUNDER);
            self.pull(cx);
        }
    }

    pub fn others(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        let me = cx.me;
        cx.config.members().filter(move |member| *member != me)
    }

    pub fn is_primary(&self) -> bool {
        matches!(self.role, Role::Primary { .. })
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::UpdatePosition { term, .. } if cx.config.position_terms => {
                ran!(cx, "check-position-term", term);
                self.observe_term(term, cx);
            }
            Message::Heartbeat { term }
            | Message::HeartbeatReply(Report { term, .. })
            | Message::RequestVote { term, .. }
            | Message::Vote { term, .. }
            | Message::StepUp { term } => self.observe_term(term, cx),
            _ => {}
        }
        match message {
            Message::Heartbeat { .. } => self.on_heartbeat(from, cx),
            Message::HeartbeatReply(report) => self.on_heartbeat_reply(from, report, cx),
            Message::RequestVote { term, last, is_dry_run } => {
                self.on_request_vote(from, term, last, is_dry_run, cx);
            }
            Message::Vote { term, is_dry_run, is_granted: true } if term == cx.disk.term => {
                self.count_vote(from, is_dry_run, cx);
            }
            Message::StepUp { term } if term == cx.disk.term => self.start_election(cx),
            Message::PullEntries { after } => self.on_pull(from, after, cx),
            Message::Entries { after, entries, commit_point, led_term } if self.awaits(from, after, cx) => {
                self.on_entries(from, entries, commit_point, led_term, cx);
            }
            Message::Diverged { after, term_ends } if self.awaits(from, after, cx) => {
                self.roll_back(from, &term_ends, cx);
            }
            Message::UpdatePosition { positions, .. } => self.on_update_position(&positions, cx),
            Message::ClientRequest { origin, op } => self.on_request(origin, op, cx),
            _ => {}
        }
        self.check_catch_up(cx);
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Election => self.start_dry_run(cx),
            Timer::Heartbeat => self.on_heartbeat_timer(cx),
            Timer::CatchUp => self.on_catch_up_timeout(cx),
            Timer::Batch => {
                self.is_batching = false;
                self.serve_waiting_pulls(cx);
            }
            Timer::Retry | Timer::Workload => {}
        }
        self.check_catch_up(cx);
    }

    /// Adopts a higher term. The sync source stays, so a member can go on pulling from a deposed primary (§3.3).
    pub fn observe_term(&mut self, term: u64, cx: &mut Context) {
        if term <= cx.disk.term {
            return;
        }
        ran!(cx, "adopt-term", term, cx.disk.term);
        cx.disk.term = term;
        if self.is_primary() {
            narrate!(cx, story::DEPOSED, term);
            self.step_down(cx);
        }
        self.role = Role::Secondary;
    }
}
