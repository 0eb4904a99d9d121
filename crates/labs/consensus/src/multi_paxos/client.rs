//! Clients send their requests to the leader and try another server after a timeout. That logic is in
//! `netsplit_kit::client`; this module only adapts it to the protocol's messages.

use super::message::Message;
use super::{Context, MultiPaxos, Timer};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::NodeId;

pub type Client = client::Client<MultiPaxos>;

impl ClientBehaviour for MultiPaxos {
    type Memory = KnownLeader;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let servers = config.total_servers();
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y", "z"], reads: 4 }
    }

    fn question(client: &mut Client, origin: RequestId, _: &mut Context) -> Option<Message> {
        let op = client.requests.outstanding()?.what.op.clone();
        Some(Message::ClientRequest { origin, op })
    }

    fn on_silence(client: &mut Client, cx: &mut Context) {
        client.ask_another(cx);
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.0
    }
}
