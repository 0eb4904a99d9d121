//! The client (§4.1).
//!
//! The logic that the clients of all labs share is in `netsplit_kit::client`. This module adds what is specific to
//! this protocol, and the replicas' handling of client requests.

use super::byzantine::{self, Twin, ran_unless};
use super::message::{Message, Reply, Request};
use super::replica::Replica;
use super::signature::{Digest, Signed};
use super::{Config, Context, Pbft, Timer, story};
use netsplit_kit::client::{self, ClientBehaviour, Workload};
use netsplit_kit::kv::{Op, RequestId, Response};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, Outcome, Value, narrate, ran};
use serde::Serialize;

pub type Client = client::Client<Pbft>;

/// A client's protocol-specific state: the replies received and the presumed primary.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Replies {
    /// The primary of the view named in the most recently accepted replies. While this is `None`, the client
    /// assumes view 0.
    pub primary: Option<NodeId>,
    /// The replies to the outstanding request, at most one per replica.
    pub replies: Vec<Signed<Reply>>,
    /// The number of times that the outstanding request has timed out.
    pub silences: u64,
    /// Whether the last accepted result was forged. Ghost state for display, which the protocol never reads.
    #[serde(skip)]
    pub taken_in: bool,
    /// The second request that a Byzantine client has signed with the same timestamp. It is part of the
    /// digest only when present.
    pub twin: Option<Twin>,
}

impl Config {
    /// Returns how many matching replies a client needs to accept a result. Among f + 1 replies, at least one
    /// is from an honest replica.
    pub fn replies(&self) -> u64 {
        if self.equal_replies { self.f + 1 } else { 1 }
    }
}

impl ClientBehaviour for Pbft {
    type Memory = Replies;
    type With = ();

    const PATIENCE: Timer = Timer::Retry;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Config) -> Workload {
        let servers = config.replicas();
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y", "z"], reads: 4 }
    }

    fn on_begin(client: &mut Client, cx: &mut Context) {
        ran_unless!(TWO_REQUESTS, cx, "request");
        client.memory.replies.clear();
        client.memory.silences = 0;
        client.memory.twin = byzantine::send_twin(client, cx);
    }

    /// Builds the REQUEST. The signature proves that it comes from this client, and the timestamp `t` lets
    /// replicas execute it only once.
    fn question(client: &mut Client, t: RequestId, cx: &mut Context) -> Option<Message> {
        let o = client.requests.outstanding()?.what.op.clone();
        Some(Message::Request(Signed::new(Request { o, t }, cx)))
    }

    /// Returns the presumed primary. At first, a request is sent only to this replica.
    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.primary.or(Some(NodeId(0)))
    }

    /// Resends the request to all replicas, because the primary might be faulty. The backups will notice if
    /// the primary keeps ignoring it.
    fn on_silence(client: &mut Client, cx: &mut Context) {
        let Some(request) = client.requests.outstanding() else { return };
        ran!(cx, "retry" => story::ASKS_ALL, Value::Time(cx.config.client_timeout), request.what.op.to_string());
        client.memory.silences += 1;
        for place in 0..cx.config.replicas() {
            client.asked = Some(NodeId(place as u16));
            client.send(cx);
        }
        cx.set_timer(Timer::Retry, cx.config.client_timeout);
    }
}

/// Records a REPLY, and accepts the result once enough replicas have sent the same one.
pub fn on_reply(client: &mut Client, reply: Signed<Reply>, cx: &mut Context) {
    if client.outstanding_for(reply.t).is_none() {
        return;
    }
    if let Some(twin) = &mut client.memory.twin {
        twin.took_effect = twin.took_effect.or(reply.is_for_twin);
    }
    let r = reply.r.clone();
    client.memory.replies.retain(|known| known.author() != reply.author());
    client.memory.replies.push(reply);
    let equal = client.memory.replies.iter().filter(|reply| reply.r == r);
    let equal = equal.fold(Tally::default(), |equal, reply| equal.with(reply.author()));
    ran!(cx, "count-replies", equal.count());
    if equal.count() >= cx.config.replies() {
        ran!(cx, "result");
        accept(client, &r, equal, cx);
    }
}

fn accept(client: &mut Client, r: &Response, equal: Tally, cx: &mut Context) {
    let replies = std::mem::take(&mut client.memory.replies);
    let same = |reply: &&Signed<Reply>| reply.r == *r;
    // Each reply includes the view number, which is how a client learns of a new primary.
    let view = replies.iter().filter(same).map(|reply| reply.v).min();
    let primary = view.map(|view| cx.config.primary(view));
    let taken_in = replies.iter().filter(same).any(Signed::is_lie);
    let twin = client.memory.twin;
    client.memory = Replies { primary, taken_in, ..Replies::default() };
    let outcome = match twin {
        Some(twin) => twin.end(cx),
        None => Outcome::Ok(r.as_deref().map(str::to_owned)),
    };
    let Some(done) = client.finish(outcome, cx) else { return };
    report_result(&done.op, r, &replies, equal, cx);
    client.ask_next(cx);
}

impl Replica {
    /// Handles a REQUEST. If it has already been executed, the replica resends the reply. Otherwise a backup
    /// forwards it to the primary and starts waiting for it to be executed.
    pub(super) fn on_request(&mut self, from: NodeId, request: Signed<Request>, cx: &mut Context) {
        if let Some(r) = cx.disk.service.answered(request.t) {
            ran_unless!(SILENT | FORGED_REPLY, cx, "repeat");
            Replica::reply(request.t, r, None, cx);
            return;
        }
        let d = Digest::of(&request);
        ran!(cx, "on-request", d.to_string());
        let primary = cx.config.primary(cx.disk.view);
        let is_forwarded = from != request.author();
        if cx.has_byzantine_fault(&byzantine::SLOW) && Replica::is_primary(cx) {
            self.stall(&d, is_forwarded, cx);
        }
        if !is_forwarded
            && primary != cx.me
            && !cx.disk.changing
            && !cx.has_byzantine_fault(&byzantine::SILENT)
        {
            ran!(cx, "forward", primary => story::RELAYS, d.to_string(), primary);
            Replica::send(primary, Message::Request(request.clone()), cx);
        }
        self.on_request_known(d, request, cx);
        self.assign_numbers(cx);
    }

    /// Sends a REPLY. Every replica replies to the client directly, so that no single replica can change the
    /// result.
    pub(super) fn reply(t: RequestId, r: Response, is_for_twin: Option<bool>, cx: &mut Context) {
        let reply = Signed::new(Reply { v: cx.disk.view, t, r, is_for_twin }, cx);
        Replica::send(t.client, Message::Reply(reply), cx);
    }
}

/// Names the replicas that were outvoted, and then the result `r` that those in `equal` have sent.
fn report_result(op: &Op, r: &Response, replies: &[Signed<Reply>], equal: Tally, cx: &mut Context) {
    for other in replies.iter().filter(|reply| reply.r != *r) {
        narrate!(cx, story::OUTVOTED, other.author(), equal.count());
    }
    if op.value.is_some() {
        narrate!(cx, story::ACCEPTED, equal.count(), op.to_string());
    } else {
        narrate!(cx, story::READ, equal.count(), &*op.key, r.as_deref());
    }
}
