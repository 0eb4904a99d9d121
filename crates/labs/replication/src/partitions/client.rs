//! Each client sticks to one server. It doesn't retry after a refusal or a timeout.

use super::message::{Answer, Level, Message};
use super::{Context, Register, Timer, story};
use netsplit_kit::client::{self, ClientBehaviour, KnownLeader, PendingRequest, Workload};
use netsplit_kit::kv::RequestId;
use netsplit_sim::{NodeId, Outcome, narrate, ran};
use netsplit_text::msg;

pub type Client = client::Client<Register>;

impl ClientBehaviour for Register {
    type Memory = KnownLeader;
    type With = Level;

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        let servers = config.servers;
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y"], reads: 6 }
    }

    fn on_begin(client: &mut Client, cx: &mut Context) {
        client.memory.0 = Some(NodeId(((u64::from(cx.me.0) - cx.config.servers) % cx.config.servers) as u16));
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.0
    }

    fn question(client: &mut Client, origin: RequestId, _: &mut Context) -> Option<Message> {
        let request = &client.requests.outstanding()?.what;
        Some(Message::ClientRequest { origin, op: request.op.clone(), level: request.with })
    }

    /// Gives up on a request that has timed out. If it was a write, the server might still have executed it.
    fn on_silence(client: &mut Client, cx: &mut Context) {
        let writes = client.requests.outstanding().is_some_and(|request| request.what.op.value.is_some());
        give_up(client, writes, cx);
    }
}

/// Sends a request at its consistency level, or queues it if another request is outstanding.
pub fn on_command(client: &mut Client, request: PendingRequest<Level>, cx: &mut Context) {
    if client.requests.outstanding().is_some() {
        narrate!(cx, client::QUEUES, request.op.to_string());
    }
    client.enqueue(request, cx);
}

/// Handles a server's reply, which is either a result or a refusal.
pub fn on_answer(client: &mut Client, from: NodeId, origin: RequestId, answer: &Answer, cx: &mut Context) {
    match answer {
        _ if client.outstanding_for(origin).is_none() => {}
        Answer::Done(response) => {
            ran!(cx, "done");
            client.on_done(from, response, cx);
        }
        Answer::Refused { might_apply } => give_up(client, *might_apply, cx),
    }
}

/// Abandons the outstanding request. `might_apply` is true if the request can still take effect.
fn give_up(client: &mut Client, might_apply: bool, cx: &mut Context) {
    let outcome =
        if might_apply { Outcome::Unknown } else { Outcome::Fail(msg!("too few replies").to_owned()) };
    let Some(request) = client.finish(outcome, cx) else { return };
    ran!(cx, "give-up");
    if might_apply {
        narrate!(cx, story::UNSURE, request.op.to_string());
    } else {
        narrate!(cx, story::GIVES_UP, request.op.to_string());
    }
    client.ask_next(cx);
}
