//! Clients. Each client sticks to its nearest server, because another server might lack updates that the
//! client has already seen. The rest of their behaviour is in `netsplit_kit::client`.

use super::message::{Message, Reply};
use super::{Config, Context, SharedMemory, Timer, story};
use crate::replica_ids::vector;
use netsplit_kit::client::{self, ClientBehaviour, RequestReason, Workload};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::kv::RequestId;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

pub type Client = client::Client<SharedMemory>;

/// A client's session state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Memory {
    /// The server that the client sends requests to, or `None` if a load balancer picks one at random.
    pub server: Option<NodeId>,
    /// The client's causal token: all the updates that servers had applied when they replied to this client.
    pub token: VersionSet,
    /// The last reply, which only the monitors read.
    #[serde(skip)]
    pub reply: Option<Reply>,
}

/// Returns the server nearest to `client`.
pub fn usual_server(client: NodeId, config: &Config) -> NodeId {
    NodeId(client.0 % config.servers as u16)
}

impl ClientBehaviour for SharedMemory {
    type Memory = Memory;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let servers = config.servers;
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y"], reads: 2 }
    }

    fn on_begin(client: &mut Client, cx: &mut Context) {
        ran!(cx, "ask");
        client.memory.server = cx.config.sticky.then(|| usual_server(cx.me, cx.config));
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.server
    }

    fn tell(client: &Client, to: NodeId, cx: &mut Context) {
        let usual = usual_server(cx.me, cx.config);
        match client.requests.outstanding() {
            Some(request) if to != usual && client.why == RequestReason::Asks => {
                narrate!(cx, story::OTHER_SERVER, to, request.what.op.to_string(), usual);
            }
            Some(request) if client.why == RequestReason::Silence => {
                narrate!(cx, story::RETRIES, to, request.what.op.to_string());
            }
            _ => client.tell_whom(to, cx),
        }
    }

    fn question(client: &mut Client, origin: RequestId, cx: &mut Context) -> Option<Message> {
        let op = client.requests.outstanding()?.what.op.clone();
        let token = cx.config.tokens.then(|| client.memory.token.clone());
        Some(Message::ClientRequest { origin, op, token })
    }

    /// Retries at the same server, the only one that is sure to recognise a duplicate.
    fn on_silence(client: &mut Client, cx: &mut Context) {
        if let Some(asked) = client.asked {
            ran!(cx, "retry", asked);
            client.why = RequestReason::Silence;
            client.ask(asked, cx);
        }
    }
}

/// Completes the outstanding request, and merges the reply's token into the client's token.
pub fn on_reply(client: &mut Client, from: NodeId, reply: Reply, cx: &mut Context) {
    if client.outstanding_for(reply.origin).is_some() {
        let value = reply.value();
        ran!(cx, "done", vector(&reply.token));
        client.memory.token.join(&reply.token);
        client.memory.reply = Some(reply);
        client.on_done(from, &value, cx);
    }
}
