//! Clients: each asks for one thing at a time, waits, asks again or elsewhere, and has it recorded what it asked and was
//! told. A protocol says what its clients send ([`ClientBehaviour`]); everything else is the same in all labs.

mod leader;
mod pace;
mod requests;
mod view;

pub use leader::{Answer, KnownLeader, not_leader};
pub use pace::{set_wake_timer, wake_schedule};
pub use requests::{Outstanding, Requests};
pub use view::request_fields;

use super::kv::{Op, RequestId, Response};
use netsplit_sim::{CommandCall, CommandError, Context, Micros, NodeId, Outcome, Protocol, Value, narrate};
use netsplit_text::t;
use serde::Serialize;
use std::fmt::Debug;

netsplit_sim::story! {
    all STORY;
    ASKS "client.asks" "{0} sends {2} to {1}.";
    ASKS_ELSEWHERE "client.asks-elsewhere" "{0} was turned away, so it sends {2} to {1} instead.";
    ASKS_AGAIN "client.asks-again" "{0} got no reply within {1}, so it sends {3} again, this time to {2}.";
    ANSWERED "client.answered" "{0} gets an acknowledgement from {1}: {2} is done." => "client answered" => "request completed";
    READ "client.read" "{0} reads {2} from {1}: {3}." => "client answered" => "request completed";
    QUEUES "client.queues" "{0} sends one request at a time, so {1} is queued.";
    REDIRECTS "client.redirects" "{0} isn't the leader, so it redirects {1} to {2}.";
    NO_LEADER "client.no-leader" "{0} doesn't know which node is the leader, so it has to turn {1} away.";
    TWICE "client.twice" "{0} has already executed this request from {1}, so it just sends the reply.";
}

/// What a client does by itself, as the lab's parameters have it.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    /// How many nodes take requests: the first so many.
    pub servers: u64,
    /// How many requests it sends, in hundredths per second.
    pub rate: u64,
    /// How long it waits for an answer, µs.
    pub patience: Micros,
    /// The keys that it uses.
    pub keys: &'static [&'static str],
    /// One request in so many is a read.
    pub reads: u64,
}

/// What the clients of a protocol do their own way.
pub trait ClientBehaviour: Protocol {
    /// What a client remembers besides what all do; `()` if nothing, [`KnownLeader`] where one node answers for all.
    type Memory: Clone + Debug + Default + Serialize;
    /// What goes with a request besides its operation.
    type With: Clone + Debug + Default + Serialize;
    /// Fires when a client has waited for an answer long enough.
    const PATIENCE: Self::Timer;
    /// Fires when a client considers a request of its own.
    const WORKLOAD: Self::Timer;

    /// What clients do by themselves.
    fn workload(config: &Self::Config) -> Workload;
    /// The message that asks for what is outstanding; none if nothing is.
    fn question(
        client: &mut Client<Self>,
        origin: RequestId,
        cx: &mut Context<Self>,
    ) -> Option<Self::Message>;
    /// It has waited long enough.
    fn on_silence(client: &mut Client<Self>, cx: &mut Context<Self>);

    /// Whom a client asks that was told nobody; none = any, as likely as another.
    fn prefers(_client: &Client<Self>) -> Option<NodeId> {
        None
    }
    /// A new request is about to be sent.
    fn on_begin(_client: &mut Client<Self>, _cx: &mut Context<Self>) {}
    /// Tells the story that a client asks `to`.
    fn tell(client: &Client<Self>, to: NodeId, cx: &mut Context<Self>) {
        client.tell_whom(to, cx);
    }
    /// The value that a client, counted from 0, makes up as its `nth`: no two are the same.
    fn value(client: u64, nth: u32) -> String {
        format!("{}.{nth}", client + 1)
    }
}

/// What somebody has a client ask, and of which of the servers n1, n2…, if one is named.
///
/// # Errors
/// When the server, the key or the value is none.
pub fn parse_request(line: &CommandCall, names: &[String]) -> Result<(Option<NodeId>, Op), CommandError> {
    Ok((line.node_arg("to", "n", names, t!("a server, for example n2"))?, Op::of(line)?))
}

/// Something to be asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PendingRequest<W> {
    /// Of whom, if somebody said so.
    pub to: Option<NodeId>,
    /// What.
    pub op: Op,
    /// What goes with it.
    pub with: W,
}

/// Why a client asks: only told, no rule looks at it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RequestReason {
    /// It has something to ask, or was sent on.
    #[default]
    Asks,
    /// Whom it asked last knew nobody who could answer.
    TurnedAway,
    /// Whom it asked last has not answered.
    Silence,
}

/// A client.
#[derive(Clone, Debug, Serialize)]
#[serde(bound = "")]
pub struct Client<P: ClientBehaviour> {
    /// Which life of this client: requests of an earlier one are not its own.
    pub session: u32,
    /// What it asks, one at a time.
    pub requests: Requests<PendingRequest<P::With>>,
    /// Whom it asked last: answers of others are late.
    pub asked: Option<NodeId>,
    /// What its protocol's clients remember besides.
    pub memory: P::Memory,
    /// How many values it has made up.
    pub made: u32,
    /// Why it asks next.
    #[serde(skip)]
    pub why: RequestReason,
}

impl<P: ClientBehaviour> Client<P> {
    /// Boots, in a new session.
    pub fn start(cx: &mut Context<P>) -> Self {
        let session = cx.random(1, u32::MAX.into()) as u32;
        set_wake_timer(P::workload(cx.config).rate, P::WORKLOAD, cx);
        let (requests, memory) = (Requests::default(), P::Memory::default());
        Client { session, requests, asked: None, memory, made: 0, why: RequestReason::Asks }
    }

    /// Somebody wants it to ask for something, of `to` if one is named.
    pub fn on_command(&mut self, to: Option<NodeId>, op: Op, cx: &mut Context<P>) {
        if self.requests.outstanding().is_some() {
            narrate!(cx, QUEUES, op.to_string());
        }
        self.enqueue(PendingRequest { to, op, with: P::With::default() }, cx);
    }

    /// Asks for this, once it has its answers to everything before.
    pub fn enqueue(&mut self, wish: PendingRequest<P::With>, cx: &mut Context<P>) {
        self.requests.push(wish);
        self.ask_next(cx);
    }

    /// Sends the next request, if none is outstanding.
    pub fn ask_next(&mut self, cx: &mut Context<P>) {
        if !self
            .requests
            .begin(|wish| cx.begin_operation(wish.op.name(), &wish.op.key, wish.op.value.as_deref()))
        {
            return;
        }
        self.why = RequestReason::Asks;
        P::on_begin(self, cx);
        let named = self.requests.outstanding().and_then(|request| request.what.to);
        let servers = P::workload(cx.config).servers;
        let to = named.or_else(|| P::prefers(self)).unwrap_or_else(|| cx.random_node(servers, None));
        self.ask(to, cx);
    }

    /// Asks `to` for what is outstanding, and waits.
    pub fn ask(&mut self, to: NodeId, cx: &mut Context<P>) {
        P::tell(self, to, cx);
        (self.asked, self.why) = (Some(to), RequestReason::Asks);
        self.send(cx);
        cx.set_timer(P::PATIENCE, P::workload(cx.config).patience);
    }

    /// Sends the outstanding request to whom it asked.
    pub fn send(&mut self, cx: &mut Context<P>) {
        let (Some(request), Some(to)) = (self.requests.outstanding(), self.asked) else { return };
        let origin = RequestId { client: cx.me, session: self.session, serial: request.serial };
        if let Some(question) = P::question(self, origin, cx) {
            cx.send(to, question);
        }
    }

    /// Tells that it asks `to`, and why.
    pub fn tell_whom(&self, to: NodeId, cx: &mut Context<P>) {
        let Some(request) = self.requests.outstanding() else { return };
        let op = &request.what.op;
        match self.why {
            RequestReason::Asks => narrate!(cx, ASKS, to, op.to_string()),
            RequestReason::TurnedAway => narrate!(cx, ASKS_ELSEWHERE, to, op.to_string()),
            RequestReason::Silence => {
                let patience = P::workload(cx.config).patience;
                narrate!(cx, ASKS_AGAIN, Value::Time(patience), to, op.to_string());
            }
        }
    }

    /// The outstanding request, if this is an answer to it: one to an earlier life of this client is not.
    pub fn outstanding_for(&self, origin: RequestId) -> Option<&Outstanding<PendingRequest<P::With>>> {
        let waited = self.requests.outstanding().filter(|request| request.serial == origin.serial);
        waited.filter(|_| origin.session == self.session)
    }

    /// The outstanding request has ended so.
    pub fn finish(&mut self, outcome: Outcome, cx: &mut Context<P>) -> Option<PendingRequest<P::With>> {
        let done = self.requests.finish()?;
        cx.cancel_timer(P::PATIENCE);
        cx.end_operation(done.operation, outcome);
        Some(done.what)
    }

    /// The outstanding request is answered: it tells so, and goes on with the next.
    pub fn on_done(&mut self, from: NodeId, response: &Response, cx: &mut Context<P>) {
        let Some(done) = self.finish(Outcome::Ok(response.as_deref().map(str::to_owned)), cx) else { return };
        if done.op.value.is_some() {
            narrate!(cx, ANSWERED, from, done.op.to_string());
        } else {
            narrate!(cx, READ, from, &*done.op.key, response.as_deref());
        }
        self.ask_next(cx);
    }

    /// A timer has fired; those of servers are not its own.
    pub fn on_timer(&mut self, timer: P::Timer, cx: &mut Context<P>) {
        if timer == P::PATIENCE {
            P::on_silence(self, cx);
        } else if timer == P::WORKLOAD {
            let rate = P::workload(cx.config).rate;
            if cx.random_bool(wake_schedule(rate).1) {
                let op = self.make_up(cx);
                self.enqueue(PendingRequest { to: None, op, with: P::With::default() }, cx);
            }
            set_wake_timer(rate, P::WORKLOAD, cx);
        }
    }

    /// Thinks of a request.
    fn make_up(&mut self, cx: &mut Context<P>) -> Op {
        let Workload { servers, keys, reads, .. } = P::workload(cx.config);
        let key = keys[cx.random(0, keys.len() as u64 - 1) as usize];
        if cx.random(0, reads - 1) == 0 {
            return Op::read(key);
        }
        self.made += 1;
        Op::write(key, &P::value(u64::from(cx.me.0) - servers, self.made))
    }
}
