//! A client uses the leader in its own data centre, and fails over to another one after a timeout.

use super::message::Message;
use super::{Context, MultiLeader, Timer};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::{NodeId, ran};

pub type Client = client::Client<MultiLeader>;

impl ClientBehaviour for MultiLeader {
    type Memory = KnownLeader;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let servers = config.servers;
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y"], reads: 6 }
    }

    /// Until it fails over, a client uses the nearest leader.
    fn on_begin(client: &mut Client, cx: &mut Context) {
        let near = u64::from(cx.me.0) % cx.config.servers;
        client.memory.0.get_or_insert(NodeId(near as u16));
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.0
    }

    fn question(client: &mut Client, origin: RequestId, _: &mut Context) -> Option<Message> {
        let op = client.requests.outstanding()?.what.op.clone();
        Some(Message::ClientRequest { origin, op })
    }

    fn on_silence(client: &mut Client, cx: &mut Context) {
        ran!(cx, "fail-over");
        client.ask_another(cx);
    }
}
