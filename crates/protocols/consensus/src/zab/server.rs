//! A server, and which phase it is in.

use super::disk::{Change, History, Transaction, Zxid};
use super::election::Election;
use super::message::Message;
use super::{Config, Context, Timer, story};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_kit::quorum::majority;
use netsplit_sim::{Micros, NodeId, SortedMap, narrate};
use serde::Serialize;

/// What a server has in memory.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    /// Its own id.
    #[serde(skip)]
    pub me: NodeId,
    /// How often it has looked for a leader.
    pub round: u64,
    /// What it is doing.
    pub phase: Phase,
    /// How long it waits before it looks for a leader.
    pub patience: Micros,
    /// How many transactions of its history it has delivered, that is, carried out.
    pub delivered: u64,
    /// The data.
    pub store: Store,
    /// The requests that it will answer.
    pub waiting: Vec<(RequestId, Op)>,
    /// The reads among them whose clients have seen a transaction that it hasn't delivered yet.
    pub early_reads: SortedMap<RequestId, Zxid>,
}

/// What a server is doing.
#[derive(Clone, Debug, Serialize)]
pub enum Phase {
    /// It looks for a leader.
    Election(Election),
    /// It follows one.
    Following {
        /// Whom.
        leader: NodeId,
        /// How far it has come.
        step: Step,
    },
    /// It leads, or is about to.
    Leading(LeaderState),
}

/// How far a server has come with its leader: the phases of §IV-B.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Step {
    /// The channel to the leader broke.
    Lost,
    /// Phase 1: which epoch it will be, and who has the newest history.
    Discovery,
    /// Phase 2: everybody takes that history over.
    Synchronization,
    /// Phase 3: new transactions.
    Broadcast,
}

/// What a leader has in memory.
#[derive(Clone, Debug, Serialize)]
pub struct LeaderState {
    /// Its epoch, once a quorum has said which ones it has agreed to.
    pub epoch: Option<u64>,
    /// How far it has come.
    pub step: Step,
    /// Those that follow it, and itself.
    pub backups: SortedMap<NodeId, FollowerState>,
    /// When a majority was with it last.
    pub with_majority: Micros,
    /// Reads of others that wait until this many transactions are delivered.
    pub syncs: Vec<(u64, NodeId, RequestId)>,
}

/// What a leader knows of somebody who follows it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct FollowerState {
    /// The last epoch that he had agreed to.
    pub accepted_epoch: u64,
    /// Whether he has agreed to the leader's.
    pub agreed: bool,
    /// What he had then, if he counts: the last epoch that he had followed, and his history. Of no use after discovery.
    pub had: Option<(u64, History)>,

    /// How many transactions he has accepted of it; none before he has all with which the epoch began.
    pub accepted: Option<u64>,
    /// When he was last heard from.
    pub heard: Micros,
}

impl LeaderState {
    /// The others of whom this is true.
    pub(super) fn followers(&self, me: NodeId, which: fn(&FollowerState) -> bool) -> Vec<NodeId> {
        let others = self.backups.iter().filter(|(server, backup)| *server != me && which(backup));
        others.map(|(server, _)| *server).collect()
    }
}

impl Config {
    /// All servers but this one.
    pub fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(|place| NodeId(place as u16)).filter(move |server| *server != me)
    }
}

impl Server {
    /// Boots, and looks for a leader.
    pub fn start(cx: &mut Context) -> Self {
        if !cx.config.persist {
            (cx.disk.accepted_epoch, cx.disk.current_epoch) = (0, 0);
        }
        let phase = Phase::Following { leader: cx.me, step: Step::Lost };
        let (store, waiting, early_reads) = (Store::default(), Vec::new(), SortedMap::default());
        let mut server =
            Server { me: cx.me, round: 0, phase, patience: 0, delivered: 0, store, waiting, early_reads };
        server.look_for_leader(cx);
        server
    }

    /// Chooses a random time after which it looks for a leader.
    pub(super) fn draw_leader_timeout(&mut self, cx: &mut Context) {
        self.patience = cx.random(cx.config.timeout_min, cx.config.timeout_max);
        cx.set_timer(Timer::Patience, self.patience);
    }

    /// A message has arrived.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        // A server that sends its vote is looking for a leader, so that is no sign that it still leads or follows.
        if !matches!(message, Message::Notification { .. }) {
            self.hear(from, cx);
        }
        match message {
            Message::Notification { round, vote } => self.on_notification(from, round, vote, cx),
            Message::CEpoch { accepted_epoch } => self.on_cepoch(from, accepted_epoch, cx),
            Message::NewEpoch { epoch } => self.on_new_epoch(from, epoch, cx),
            Message::AckEpoch { epoch, again, current_epoch, history } => {
                self.on_ack_epoch(from, epoch, (!again).then_some((current_epoch, history)), cx);
            }
            Message::NewLeader { epoch, history } => self.on_new_leader(from, epoch, history, cx),
            Message::AckLeader { epoch, length } => self.on_ack_leader(from, epoch, length, cx),
            Message::CommitLeader { epoch, length } => self.on_commit_leader(from, epoch, length, cx),
            Message::Propose { index, transaction } => self.on_propose(from, index, transaction, cx),
            Message::Ack { epoch, index } => self.on_ack(from, epoch, index, cx),
            Message::Commit { epoch, index } => self.on_commit(from, epoch, index, cx),
            Message::Ping { epoch, is_known } => self.on_ping(from, epoch, is_known, cx),
            Message::Pong | Message::ClientReply { .. } => {}
            Message::Forward { origin, op } => self.broadcast(origin, Some(op), cx),
            Message::Sync { origin } => self.on_sync(from, origin, cx),
            Message::Synced { origin, index } => self.on_synced(origin, index, cx),
            Message::ClientRequest { origin, op, last_zxid } => {
                self.on_client_request(origin, op, last_zxid, cx);
            }
        }
        self.resume_reads(cx);
    }

    /// A follower's patience starts again whenever it hears from its leader.
    fn hear(&mut self, from: NodeId, cx: &mut Context) {
        match &mut self.phase {
            Phase::Following { leader, .. } if *leader == from => self.draw_leader_timeout(cx),
            Phase::Leading(leading) => {
                if let Some(backup) = leading.backups.get_mut(&from) {
                    backup.heard = cx.now;
                }
            }
            Phase::Following { .. } | Phase::Election(_) => {}
        }
    }

    /// A timer has fired.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Patience => self.look_for_leader(cx),
            Timer::Settled => self.on_election_settled(cx),
            Timer::Ping => self.on_ping_timer(cx),
            Timer::Retry | Timer::Workload => {}
        }
    }

    /// A channel broke, and what was on its way is lost. Whoever followed, or was followed, has to begin anew with the other; whether the
    /// other is still there only time will tell.
    pub fn on_disconnect(&mut self, peer: NodeId, cx: &mut Context) {
        match &mut self.phase {
            Phase::Following { leader, step } if *leader == peer => *step = Step::Lost,
            Phase::Leading(leading) if peer != cx.me => {
                leading.backups.remove(&peer);
            }
            _ => {}
        }
    }

    /// A leader says that it is there. Who does not follow it properly begins to.
    fn on_ping(&mut self, from: NodeId, epoch: u64, is_known: bool, cx: &mut Context) {
        let is_newer = epoch > cx.disk.current_epoch;
        match self.phase {
            Phase::Following { leader, step } if leader == from && step > Step::Lost && is_known => {
                cx.send(from, Message::Pong);
            }
            Phase::Following { leader, .. } if leader != from && !is_newer => {}
            Phase::Leading(_) if !is_newer => {}
            _ => self.follow(from, cx),
        }
    }

    /// Leaders say that they are there, and look for a leader when too few have been with them for too long.
    fn on_ping_timer(&mut self, cx: &mut Context) {
        let Phase::Leading(leading) = &mut self.phase else { return };
        let recent = |backup: &FollowerState| cx.now.saturating_sub(backup.heard) <= cx.config.timeout_max;
        let with =
            leading.backups.iter().filter(|(server, backup)| *server == cx.me || recent(backup)).count();
        if with as u64 >= majority(cx.config.servers) {
            leading.with_majority = cx.now;
        } else if cx.now.saturating_sub(leading.with_majority) > cx.config.timeout_max {
            narrate!(cx, story::IS_ALONE, with as u64, cx.config.servers);
            return self.look_for_leader(cx);
        }
        let (epoch, known) = (leading.epoch.unwrap_or(0), leading.followers(cx.me, |_| true));
        for server in cx.config.others(cx.me) {
            cx.send(server, Message::Ping { epoch, is_known: known.contains(&server) });
        }
        cx.set_timer(Timer::Ping, cx.config.heartbeat);
    }

    /// Delivers the transactions of its history up to this place, in order.
    pub(super) fn deliver(&mut self, up_to: u64, cx: &mut Context) {
        while self.delivered < up_to {
            let Some(Transaction { command, .. }) = cx.disk.history.get(self.delivered + 1).cloned() else {
                return;
            };
            self.delivered += 1;
            let Change { origin, op: Some(op), .. } = command else { continue };
            let response = self.store.apply(Some(origin), &op);
            if self.waiting.iter().any(|(other, _)| *other == origin) {
                self.answer(origin, Answer::Done(response), cx);
            }
        }
    }

    /// A client wants something. Any server that follows a leader, or leads, serves it.
    fn on_client_request(&mut self, origin: RequestId, op: Op, last_zxid: Zxid, cx: &mut Context) {
        let leader = match &self.phase {
            Phase::Following { leader, step: Step::Broadcast } => *leader,
            Phase::Leading(LeaderState { step: Step::Broadcast, .. }) => cx.me,
            _ => {
                let answer = client::not_leader(origin.client, None, cx);
                return self.answer(origin, answer, cx);
            }
        };
        if let Some(response) = self.store.answered(origin) {
            narrate!(cx, client::TWICE, origin.client);
            return self.answer(origin, Answer::Done(response), cx);
        }
        self.waiting.retain(|(other, _)| *other != origin);
        self.waiting.push((origin, op.clone()));
        if op.value.is_none() {
            self.on_read(origin, last_zxid, cx);
        } else if leader == cx.me {
            self.broadcast(origin, Some(op), cx);
        } else {
            narrate!(cx, story::FORWARDS, op.to_string(), leader);
            cx.send(leader, Message::Forward { origin, op });
        }
    }

    /// Answers a client, and tells it how far this server has come.
    pub(super) fn answer(&mut self, origin: RequestId, answer: Answer, cx: &mut Context) {
        self.waiting.retain(|(other, _)| *other != origin);
        self.early_reads.remove(&origin);
        let zxid = cx.disk.zxid_at(self.delivered);
        cx.send(origin.client, Message::ClientReply { origin, answer, zxid });
    }

    /// It no longer knows whether what they asked for will be done: they have to ask again.
    pub(super) fn send_clients_away(&mut self, cx: &mut Context) {
        for (origin, _) in std::mem::take(&mut self.waiting) {
            self.answer(origin, Answer::NotLeader(None), cx);
        }
    }
}
