//! Clients (§8): they find the leader, ask again when they get no answer, and number their requests so that each takes
//! effect once. All of that is in `kit::client`; here is what they say to servers.

use super::message::Message;
use super::{Context, Raft, Timer};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::NodeId;

/// A client.
pub type Client = client::Client<Raft>;

impl ClientBehaviour for Raft {
    type Memory = KnownLeader;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let (servers, rate, patience) = (config.total_servers(), config.rate, config.client_timeout);
        Workload { servers, rate, patience, keys: &["x", "y", "z"], reads: 4 }
    }

    fn question(client: &mut Client, origin: RequestId, _: &mut Context) -> Option<Message> {
        let op = client.requests.outstanding()?.what.op.clone();
        Some(Message::ClientRequest { origin, op })
    }

    /// The leader may be gone, so it asks another server, which knows who leads or will soon know (§8).
    fn on_silence(client: &mut Client, cx: &mut Context) {
        client.ask_another(cx);
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.0
    }
}
