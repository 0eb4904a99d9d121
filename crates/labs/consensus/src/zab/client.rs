//! The client, which sticks to one server for as long as that server replies. The generic logic is in
//! `netsplit_kit::client`; this module builds the requests.

use super::disk::Zxid;
use super::message::Message;
use super::{Context, Timer, Zab};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::borrow::{Borrow, BorrowMut};

pub type Client = client::Client<Zab>;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Session {
    /// The server that replied most recently.
    pub server: KnownLeader,
    /// The highest zxid seen in any reply (Hunt 2010, §4.4).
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
        let servers = config.servers;
        let rate = config.rate;
        let patience = config.client_timeout;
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
