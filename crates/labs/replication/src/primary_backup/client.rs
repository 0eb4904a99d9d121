//! Clients send their requests to the primary, and try other servers if it doesn't reply. `netsplit_kit::client` does
//! most of the work.

use super::message::Message;
use super::{Context, PrimaryBackup, Timer};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::NodeId;

pub type Client = client::Client<PrimaryBackup>;

impl ClientBehaviour for PrimaryBackup {
    type Memory = KnownLeader;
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
        Some(Message::ClientRequest { origin, op })
    }

    fn on_silence(client: &mut Client, cx: &mut Context) {
        client.ask_another(cx);
    }

    /// Clients start with n1, the first primary.
    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.0.or(Some(NodeId(0)))
    }
}
