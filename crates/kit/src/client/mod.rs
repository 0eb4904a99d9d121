//! The client shared by the labs. It sends one request at a time, waits for the reply, retries on timeout,
//! and records each operation in the history. A protocol implements [`ClientBehaviour`] to customise the
//! client and the messages that it sends.

mod card;
mod leader;
mod pace;
mod requests;
mod view;

pub use card::{card, title};
pub use leader::{Answer, KnownLeader, not_leader};
pub use pace::{is_due, set_wake_timer, wake_schedule};
pub use requests::{Outstanding, Requests};
pub use view::{bubble, request_fields};

use super::kv::{Op, RequestId, Response};
use netsplit_sim::{CommandCall, CommandError, Context, Micros, NodeId, Outcome, Protocol, Value, narrate};
use netsplit_text::t;
use serde::Serialize;
use std::fmt::Debug;

netsplit_sim::story! {
    all STORY;
    ASKS "client.asks" "{0} sends {2} to {1}.";
    ASKS_ELSEWHERE "client.asks-elsewhere" "{0} was turned away, and sends {2} to {1} instead.";
    ASKS_AGAIN "client.asks-again" "{0} got no reply within {1}, and resends {3} to {2}.";
    ANSWERED "client.answered" "{0} gets {1}'s acknowledgement for {2}." => "client answered" => "request completed";
    READ "client.read" "{0} reads {2} from {1}: {3}." => "client answered" => "request completed";
    QUEUES "client.queues" "{0} sends one request at a time, so {1} is queued.";
    REDIRECTS "client.redirects" "{0} isn't the leader, so it redirects {1} to {2}.";
    NO_LEADER "client.no-leader" "{0} knows of no leader, so it turns {1} away.";
    TWICE "client.twice" "{0} has already executed this request from {1}, so it just sends the reply.";
}

/// The requests that a client generates automatically, as configured by the lab's parameters.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    /// The number of nodes that accept requests. These nodes have the lowest ids.
    pub servers: u64,
    /// The request rate, in hundredths of a request per second.
    pub rate: u64,
    /// The request timeout, in µs.
    pub patience: Micros,
    /// The keys to read and write.
    pub keys: &'static [&'static str],
    /// On average, one in this many requests is a read.
    pub reads: u64,
}

pub trait ClientBehaviour: Protocol {
    /// Extra state for each client: `()` if none is needed, or [`KnownLeader`] for a leader-based protocol.
    type Memory: Clone + Debug + Default + Serialize;
    /// Extra data that accompanies each request's operation.
    type With: Clone + Debug + Default + Serialize;
    /// The timer that fires when a request times out.
    const PATIENCE: Self::Timer;
    /// The timer that wakes a client to generate its own requests.
    const WORKLOAD: Self::Timer;

    fn workload(config: &Self::Config) -> Workload;
    /// Builds the message for the outstanding request, or returns `None` if there is no such request.
    fn question(
        client: &mut Client<Self>,
        origin: RequestId,
        cx: &mut Context<Self>,
    ) -> Option<Self::Message>;
    /// Called when the outstanding request times out.
    fn on_silence(client: &mut Client<Self>, cx: &mut Context<Self>);

    /// Returns the server to use for a request that doesn't name one. `None` means that a server is picked
    /// uniformly at random.
    fn prefers(_client: &Client<Self>) -> Option<NodeId> {
        None
    }
    /// Called just before a new request is sent.
    fn on_begin(_client: &mut Client<Self>, _cx: &mut Context<Self>) {}
    /// Adds a story line saying that the client is sending its request to `to`.
    fn tell(client: &Client<Self>, to: NodeId, cx: &mut Context<Self>) {
        client.tell_whom(to, cx);
    }
    /// Returns a unique value for a client's `nth` generated write. `client` is zero-based.
    fn value(client: u64, nth: u32) -> String {
        format!("{}.{nth}", client + 1)
    }
}

/// Parses a client command into its operation and, if the command names one, its target server (n1, n2, …).
///
/// # Errors
/// Fails if the server, key or value is invalid.
pub fn parse_request(line: &CommandCall, names: &[String]) -> Result<(Option<NodeId>, Op), CommandError> {
    Ok((line.node_arg("to", "n", names, t!("the name of a server"))?, Op::of(line)?))
}

/// A request that a client has yet to complete.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PendingRequest<W> {
    /// The target server, if the user chose one.
    pub to: Option<NodeId>,
    pub op: Op,
    /// Protocol-specific data that accompanies the operation.
    pub with: W,
}

/// The reason why a client is sending a request. It is used only for narration and doesn't affect the
/// protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RequestReason {
    /// The request is new, or the client was redirected.
    #[default]
    Asks,
    /// The previous server didn't know which node could handle the request.
    TurnedAway,
    /// The previous server didn't reply in time.
    Silence,
}

/// A client that sends one request at a time.
#[derive(Clone, Debug, Serialize)]
#[serde(bound = "")]
pub struct Client<P: ClientBehaviour> {
    /// Identifies this incarnation of the client, so that replies to requests from before a restart are
    /// ignored.
    pub session: u32,
    /// The outstanding request and the queue behind it.
    pub requests: Requests<PendingRequest<P::With>>,
    /// The server that the latest request was sent to. A reply from any other server belongs to an earlier
    /// attempt.
    pub asked: Option<NodeId>,
    /// Protocol-specific client state.
    pub memory: P::Memory,
    /// The number of values generated so far.
    pub made: u32,
    /// The reason for the next send.
    #[serde(skip)]
    pub why: RequestReason,
}

impl<P: ClientBehaviour> Client<P> {
    pub fn start(cx: &mut Context<P>) -> Self {
        let session = cx.random(1, u32::MAX.into()) as u32;
        set_wake_timer(P::workload(cx.config).rate, P::WORKLOAD, cx);
        let requests = Requests::default();
        let memory = P::Memory::default();
        Client { session, requests, asked: None, memory, made: 0, why: RequestReason::Asks }
    }

    /// Handles a user command to send `op`, optionally to a specific server.
    pub fn on_command(&mut self, to: Option<NodeId>, op: Op, cx: &mut Context<P>) {
        if self.requests.outstanding().is_some() {
            narrate!(cx, QUEUES, op.to_string());
        }
        self.enqueue(PendingRequest { to, op, with: P::With::default() }, cx);
    }

    /// Queues a request, to be sent once all earlier requests have completed.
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

    /// Sends the outstanding request to `to` and starts the timeout.
    pub fn ask(&mut self, to: NodeId, cx: &mut Context<P>) {
        P::tell(self, to, cx);
        self.asked = Some(to);
        self.why = RequestReason::Asks;
        self.send(cx);
        cx.set_timer(P::PATIENCE, P::workload(cx.config).patience);
    }

    /// Sends the outstanding request to the server in `asked`.
    pub fn send(&mut self, cx: &mut Context<P>) {
        let (Some(request), Some(to)) = (self.requests.outstanding(), self.asked) else { return };
        let origin = RequestId { client: cx.me, session: self.session, serial: request.serial };
        if let Some(question) = P::question(self, origin, cx) {
            cx.send(to, question);
        }
    }

    /// Adds a story line saying that the client is sending its request to `to`, and why.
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

    /// Returns the outstanding request if `origin` identifies it. Ids from an earlier session never match.
    pub fn outstanding_for(&self, origin: RequestId) -> Option<&Outstanding<PendingRequest<P::With>>> {
        let waited = self.requests.outstanding().filter(|request| request.serial == origin.serial);
        waited.filter(|_| origin.session == self.session)
    }

    /// Completes the outstanding request with `outcome` and returns it.
    pub fn finish(&mut self, outcome: Outcome, cx: &mut Context<P>) -> Option<PendingRequest<P::With>> {
        let done = self.requests.finish()?;
        cx.cancel_timer(P::PATIENCE);
        cx.end_operation(done.operation, outcome);
        Some(done.what)
    }

    /// Handles a successful reply: completes the outstanding request, narrates the result and sends the next
    /// request.
    pub fn on_done(&mut self, from: NodeId, response: &Response, cx: &mut Context<P>) {
        let Some(done) = self.finish(Outcome::Ok(response.as_deref().map(str::to_owned)), cx) else { return };
        if done.op.value.is_some() {
            narrate!(cx, ANSWERED, from, done.op.to_string());
        } else {
            narrate!(cx, READ, from, &*done.op.key, response.as_deref());
        }
        self.ask_next(cx);
    }

    /// Handles the client's timers and ignores all others.
    pub fn on_timer(&mut self, timer: P::Timer, cx: &mut Context<P>) {
        if timer == P::PATIENCE {
            P::on_silence(self, cx);
        } else if timer == P::WORKLOAD {
            let rate = P::workload(cx.config).rate;
            let (_, chance) = wake_schedule(rate);
            if cx.random_bool(chance) {
                let op = self.make_up(cx);
                self.enqueue(PendingRequest { to: None, op, with: P::With::default() }, cx);
            }
            set_wake_timer(rate, P::WORKLOAD, cx);
        }
    }

    /// Generates a random operation.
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
