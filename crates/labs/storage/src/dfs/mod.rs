//! A distributed file system that stores a file too large for any one machine and survives the loss of
//! several machines.
//!
//! Source: Sanjay Ghemawat, Howard Gobioff and Shun-Tak Leung, *The Google File System*, SOSP 2003. How the
//! paper maps to the code:
//!
//! | in the paper | here |
//! |---|---|
//! | §2.3 to 2.6: the master, chunks and metadata | `master`, `disk` |
//! | §3.1: leases, and the order of mutations | `master`, `chunk_server` |
//! | §3.2: data flows from one server to the next | `client`, `chunk_server` |
//! | §3.3: atomic record appends | `client`, `chunk_server` |
//! | §2.7.2: readers skip padding and drop duplicates | `client` |
//! | §4.3 and 4.5: re-replication, stale replicas | `master` |
//!
//! Replica placement follows HDFS (see *Replica Placement* in its documentation): one replica near the
//! writer, and two on a single other rack. The simplifications are listed in `about.md`.
//!
//! For comparison, `nfs` has a single server, and clients that cache what they have read (RFC 1813, §4.11).

mod chunk_server;
mod client;
mod disk;
mod given;
pub mod lab;
mod master;
mod message;
mod nfs;
pub mod parameters;
pub mod placement;
mod properties;
pub mod story;

pub use chunk_server::{ChunkServer, Lease, Pending};
pub use client::{ActiveOperation, Client, Step};
pub use disk::{Chunk, Disk, Record, Replica};
pub use master::{LastHeartbeat, Master};
pub use message::{ChunkLocation, Grant, Message};
pub use nfs::{Cache, NfsServer};
pub use parameters::{Config, param};
pub use properties::Monitors;

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Files {
    Client(Client),
    Master(Master),
    ChunkServer(ChunkServer),
    NfsServer(NfsServer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Client,
    Master,
    ChunkServer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Workload,
    /// Time for a client to retry its operation.
    Retry,
    /// Time for a chunkserver to send a heartbeat, or for the master to check for missed heartbeats.
    Heartbeat,
    /// Some secondaries haven't confirmed the record at this chunk and offset.
    Unconfirmed {
        chunk: u32,
        offset: u32,
    },
    LeaseExpiry,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    Append,
    Read,
}

pub type Context<'a> = netsplit_sim::Context<'a, Files>;

pub const MASTER: NodeId = NodeId(0);
pub const FIRST_CLIENT: NodeId = NodeId(1);
pub const CLIENTS: [&str; 2] = ["ann", "ben"];
pub const FIRST_SERVER: NodeId = NodeId(FIRST_CLIENT.0 + CLIENTS.len() as u16);
pub const SERVERS_PER_RACK: u16 = 2;

fn servers(config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    (0..config.racks as u16 * SERVERS_PER_RACK).map(|nth| NodeId(FIRST_SERVER.0 + nth))
}

pub fn rack(server: NodeId) -> u16 {
    (server.0 - FIRST_SERVER.0) / SERVERS_PER_RACK
}

impl Protocol for Files {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::every, param::lease], &[param::patience]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let first = if config.is_nfs() { noun!("server") } else { noun!("master") };
        let master = NodeSpec::side(first, Kind::Master, first);
        let clients = CLIENTS.iter().map(|name| NodeSpec::side(*name, Kind::Client, noun!("client")));
        // u1 and u2 are in the first rack, v1 and v2 in the second.
        let racks = ('u'..).take(if config.is_nfs() { 0 } else { config.racks as usize });
        let server = |rack| NodeSpec::side(rack, Kind::ChunkServer, noun!("chunk server"));
        let servers = racks.flat_map(|rack| server(rack).numbered(SERVERS_PER_RACK.into()));
        std::iter::once(master).chain(clients).chain(servers).collect()
    }

    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.serial = old.serial + 1;
        // A real writer would draw new identifiers, so its new lines must not pass for duplicates.
        new.lines = old.lines;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Client => Files::Client(Client::start(cx)),
            Kind::Master if cx.config.is_nfs() => Files::NfsServer(NfsServer::default()),
            Kind::Master => Files::Master(Master::start(cx)),
            Kind::ChunkServer => Files::ChunkServer(ChunkServer::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Files::Client(client) => client.on_message(from, message, cx),
            Files::Master(master) => master.on_message(from, message, cx),
            Files::ChunkServer(server) => server.on_message(from, message, cx),
            Files::NfsServer(server) => server.on_message(from, &message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Files::Client(client), Timer::Workload) => client.on_workload(cx),
            (Files::Client(client), Timer::Retry) => client.on_timeout(cx),
            (Files::Master(master), Timer::Heartbeat) => master.check_servers(cx),
            (Files::ChunkServer(_), Timer::Heartbeat) => ChunkServer::send_heartbeat(cx),
            (Files::ChunkServer(server), Timer::LeaseExpiry) => server.expire_leases(cx),
            (Files::ChunkServer(server), Timer::Unconfirmed { chunk, offset }) => {
                server.on_unconfirmed(chunk, offset, cx);
            }
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        if let Files::Client(client) = self {
            client.enqueue(command, cx);
        }
    }
}
