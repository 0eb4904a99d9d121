//! Clients send updates to the head and queries to the tail. After a timeout, they ask the master for the
//! current ends.

use super::message::Message;
use super::{ChainReplication, Context, Timer, master};
use netsplit_kit::client::{self, ClientBehaviour, RequestReason, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::{NodeId, ran};
use serde::Serialize;

pub type Client = client::Client<ChainReplication>;

/// A node's view of the two ends of the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ChainEnds {
    /// The server that receives updates.
    pub head: Option<NodeId>,
    /// The server that answers reads.
    pub tail: Option<NodeId>,
}

/// Initially, n1 is the head. The tail depends on the settings, so it's filled in when the first request is
/// sent.
impl Default for ChainEnds {
    fn default() -> Self {
        ChainEnds { head: Some(NodeId(0)), tail: None }
    }
}

impl ClientBehaviour for ChainReplication {
    type Memory = ChainEnds;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let servers = config.servers;
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y", "z"], reads: 4 }
    }

    fn on_begin(client: &mut Client, cx: &mut Context) {
        let last = NodeId(cx.config.servers as u16 - 1);
        client.memory.tail.get_or_insert(last);
    }

    fn question(client: &mut Client, origin: RequestId, cx: &mut Context) -> Option<Message> {
        let op = client.requests.outstanding()?.what.op.clone();
        ran!(cx, "request");
        Some(Message::ClientRequest { origin, op, passed: 0 })
    }

    /// Asks the master for the current ends, since the chain might have changed.
    fn on_silence(client: &mut Client, cx: &mut Context) {
        ran!(cx, "lookup");
        client.why = RequestReason::Silence;
        cx.send(master(cx.config), Message::Where);
        cx.set_timer(Timer::Retry, cx.config.client_timeout);
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        let writes = client.requests.outstanding()?.what.op.value.is_some();
        if writes { client.memory.head } else { client.memory.tail }
    }
}

pub fn on_message(client: &mut Client, from: NodeId, message: Message, cx: &mut Context) {
    match message {
        Message::ClientReply { origin, response } if client.outstanding_for(origin).is_some() => {
            ran!(cx, "done");
            client.on_done(from, &response, cx);
        }
        Message::Ends(ends) => on_ends(client, ends, cx),
        _ => {}
    }
}

/// Resends the outstanding request if it went to the wrong server or has timed out.
fn on_ends(client: &mut Client, ends: ChainEnds, cx: &mut Context) {
    ran!(cx, "on-ends", ends.head, ends.tail);
    client.memory = ends;
    let Some(to) = ChainReplication::prefers(client) else { return };
    if client.asked != Some(to) || client.why == RequestReason::Silence {
        ran!(cx, "retry");
        client.ask(to, cx);
    }
}
