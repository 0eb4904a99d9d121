//! Clients (§8) find the leader, retry after a timeout, and number their requests so that each takes effect
//! only once. That logic is in `netsplit_kit::client`; this module only adapts it to the protocol's messages.

use super::message::Message;
use super::{Context, Raft, Timer};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::NodeId;

pub type Client = client::Client<Raft>;

impl ClientBehaviour for Raft {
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

    /// Retries with another server, because the leader might have crashed. That server can redirect the
    /// client once it knows the leader (§8).
    fn on_silence(client: &mut Client, cx: &mut Context) {
        client.ask_another(cx);
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.0
    }
}
