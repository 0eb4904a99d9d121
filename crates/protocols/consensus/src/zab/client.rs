//! Clients: each stays with one server as long as that one answers. All of that is in `kit::client`; here is what they say to servers.

use super::disk::Zxid;
use super::message::Message;
use super::{Context, Timer, Zab};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::borrow::{Borrow, BorrowMut};

/// A client.
pub type Client = client::Client<Zab>;

/// What a client remembers.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Session {
    /// The server that answered last.
    pub server: KnownLeader,
    /// The last transaction that any reply has reflected (Hunt 2010, §4.4).
    pub last_zxid: Zxid,
}

impl Borrow<KnownLeader> for Session {
    fn borrow(&self) -> &KnownLeader {
        &self.server
    }
}

impl BorrowMut<KnownLeader> for Session {
    fn borrow_mut(&mut self) -> &mut KnownLeader {
        &mut self.server
    }
}

impl ClientBehaviour for Zab {
    type Memory = Session;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let (servers, rate, patience) = (config.servers, config.rate, config.client_timeout);
        Workload { servers, rate, patience, keys: &["x", "y", "z"], reads: 4 }
    }

    fn question(client: &mut Client, origin: RequestId, _: &mut Context) -> Option<Message> {
        let op = client.requests.outstanding()?.what.op.clone();
        Some(Message::ClientRequest { origin, op, last_zxid: client.memory.last_zxid })
    }

    fn on_silence(client: &mut Client, cx: &mut Context) {
        client.ask_another(cx);
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.server.0
    }
}
