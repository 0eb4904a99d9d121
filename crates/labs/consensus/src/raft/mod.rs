//! Raft: consensus through an elected leader and a replicated log.
//!
//! Source: Diego Ongaro and John Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014
//! (extended version). Read these modules beside its Figure 2: `disk` is the persistent part of "State", and
//! `election` and `replication` are "`RequestVote` RPC", "`AppendEntries` RPC" and "Rules for Servers".
//! `properties` is Figure 3, and `client` is §8.
//!
//! The rest follows Ongaro's dissertation (2014): `transfer` (§3.10), `configuration` and `membership`
//! (chapter 4), `snapshot` (chapter 5), `check_quorum` (§6.2), `reads` (§6.4) and `leases` (§6.4.1).
//! `election` also covers pre-vote (§9.6) and ignoring disruptive candidates (§4.2.3).
//!
//! `etcd` has what that product does differently.

mod check_quorum;
mod client;
mod configuration;
mod disk;
mod election;
mod etcd;
mod given;
pub mod lab;
mod leases;
mod membership;
mod message;
pub mod parameters;
mod properties;
mod reads;
mod replication;
mod server;
mod snapshot;
pub mod story;
mod transfer;

pub use client::Client;
pub use configuration::{Configuration, ConfigurationHistory};
pub use disk::{Disk, Entry, Log, LogCommand};
pub use membership::{MembershipRequest, NewServerCatchUp, PendingMembershipChange};
pub use message::{AppendEntriesRequest, AppendEntriesResponse, InstallSnapshot, Message, VoteRequest};
pub use parameters::{Config, param};
pub use properties::PropertyMonitors;
pub use reads::{LeaderReadState, PendingRead, ReadMode};
pub use server::{FollowerProgress, LeaderState, Role, Server};
pub use snapshot::Snapshot;
pub use transfer::LeadershipTransfer;

use netsplit_kit::kv::Op;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Raft {
    /// Keeps the log.
    Server(Server),
    /// Sends requests.
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeKind {
    /// Keeps the log.
    Server,
    /// Sends requests.
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// The election timeout of a follower or candidate.
    Election,
    /// Fires when the leader's next heartbeat is due.
    Heartbeat,
    /// A client's timeout while it waits for a reply.
    Retry,
    /// Fires when a client may generate its next request.
    Workload,
    /// The leader's timeout for a leadership transfer.
    Transfer,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UserCommand {
    /// Requests an operation on the store.
    Request {
        /// The server to ask, or `None` to let the client choose.
        to: Option<NodeId>,
        op: Op,
    },
    /// Makes a server act as if its election timeout had expired.
    TimeOutNow,
    /// Transfers leadership to the given server or, if `None`, to the most up-to-date follower.
    Transfer(Option<NodeId>),
    /// Changes the cluster's membership.
    Reconfigure(MembershipRequest),
}

pub type Context<'a> = netsplit_sim::Context<'a, Raft>;

impl Protocol for Raft {
    type Kind = NodeKind;
    type Message = Message;
    type Timer = Timer;
    type Command = UserCommand;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts =
        &[&[param::heartbeat, param::timeout_min, param::timeout_max], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", NodeKind::Server, noun!("server")).numbered(config.total_servers());
        let servers = servers
            .zip(0..)
            .map(|(server, index)| NodeSpec { disk: disk::initial_disk(index, config), ..server });
        let clients = NodeSpec::side("c", NodeKind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
    }

    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.was_wiped = old.was_wiped || old.current_term > 0;
    }

    fn start(kind: NodeKind, cx: &mut Context) -> Self {
        match kind {
            NodeKind::Server => Raft::Server(Server::start(cx)),
            NodeKind::Client => Raft::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Raft::Server(server), message) => server.on_message(from, message, cx),
            (Raft::Client(client), Message::ClientReply { origin, answer }) => {
                client.on_answer(from, origin, answer, cx);
            }
            (Raft::Client(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Raft::Server(server) => server.on_timer(timer, cx),
            Raft::Client(client) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, order: UserCommand, cx: &mut Context) {
        match (self, order) {
            (Raft::Server(server), UserCommand::Request { op, .. }) => {
                server.on_request_without_client(op, cx);
            }
            (Raft::Server(server), UserCommand::TimeOutNow) => server.on_forced_election_timeout(cx),
            (Raft::Server(server), UserCommand::Transfer(to)) => server.on_transfer_command(to, cx),
            (Raft::Server(server), UserCommand::Reconfigure(wanted)) => server.on_reconfigure(wanted, cx),
            (Raft::Client(client), UserCommand::Request { to, op }) => client.on_command(to, op, cx),
            (Raft::Client(_), _) => {}
        }
    }
}
