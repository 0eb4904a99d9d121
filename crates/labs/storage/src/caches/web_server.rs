//! A web server, which handles one read or write at a time (Nishtala et al., §2 and Figure 1).

use super::calls::RESEND_AFTER;
use super::{Body, Command, Context, Item, Message, Price, Scheme, Timer, story};
use netsplit_sim::{MS, Micros, NodeId, narrate, ran};
use serde::Serialize;

/// How long a web server waits when the cache tells it to, in µs.
const SHORT_WAIT: Micros = 40 * MS;
/// A web server gives up this fraction of its lease, in case its clock runs slow.
pub(super) const CLOCK_ALLOWANCE: u64 = 50;
/// One in this many requests is a write.
const WRITE_EVERY: u64 = 5;

/// The request that a web server is handling, or the outcome of its latest one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Job {
    #[default]
    None,
    Reading,
    Writing(Price),
    Read {
        item: Item,
        was_hit: bool,
    },
    Written(Item),
    /// A read has ended without a valid price.
    Failed,
}

/// A call that hasn't been answered yet.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Call {
    pub to: NodeId,
    pub message: Message,
    first_sent: Micros,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct WebServer {
    pub job: Job,
    /// The number of requests since the server started.
    pub jobs: u64,
    pub call: Option<Call>,
    /// The latest answers of the cache and of the database during this request.
    from_cache: Option<Body>,
    from_database: Option<Body>,
    /// The copy in the server's own cache, and when its lease ends.
    pub copy: Option<(Item, Micros)>,
    /// The newest version that the server has promised not to use any more.
    invalidated: u64,
    /// The write that follows the current request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub queued: Option<Price>,
}

impl WebServer {
    pub(super) fn start(cx: &mut Context) -> Self {
        plan_next_request(cx);
        WebServer::default()
    }

    pub(super) fn begin(&mut self, command: Command, cx: &mut Context) {
        if matches!(self.job, Job::Reading | Job::Writing(_)) {
            if let (Command::QueueWrite(price), None) = (command, self.queued) {
                self.queued = Some(price);
                return narrate!(cx, story::QUEUES, price);
            }
            return narrate!(cx, story::BUSY);
        }
        cx.cancel_timer(Timer::NextRequest);
        self.jobs += 1;
        self.from_cache = None;
        self.from_database = None;
        match command {
            Command::Read => self.read(cx),
            Command::Write(price) | Command::QueueWrite(price) => {
                ran!(cx, "write", price);
                self.job = Job::Writing(price);
                self.drop_copy(cx);
                narrate!(cx, story::WRITES, price);
                self.ask(cx.config.database(), Body::Update(price), cx);
            }
        }
    }

    fn read(&mut self, cx: &mut Context) {
        self.job = Job::Reading;
        // The clock decides, because a paused server's timer might not have fired yet.
        if let Some((item, _)) = self.copy.filter(|(_, until)| cx.now < *until) {
            ran!(cx, "local-hit", item.price => story::LOCAL_HIT, item.price);
            self.finish(Job::Read { item, was_hit: true }, cx);
        } else if let Some(cache) = cx.config.cache() {
            ran!(cx, "get" => story::READS);
            self.ask(cache, Body::Get, cx);
        } else {
            ran!(cx, "local-miss" => story::LOCAL_MISS);
            self.ask(cx.config.database(), Body::Select, cx);
        }
    }

    pub(super) fn on_message(&mut self, Message { call, body }: Message, cx: &mut Context) {
        if let Body::Invalidate { version } = body {
            return self.approve(version, cx);
        }
        let Some(Call { to, first_sent, .. }) = self.call.take_if(|open| open.message.call == call) else {
            return;
        };
        cx.cancel_timer(Timer::Resend);
        *if to == cx.config.database() { &mut self.from_database } else { &mut self.from_cache } = Some(body);
        match (body, cx.config.cache()) {
            (Body::Hit(item), Some(cache)) if cx.config.is_invalid(item.price) => {
                ran!(cx, "on-invalid" => story::FINDS_INVALID, item.price);
                self.ask(cache, Body::Delete, cx);
            }
            (Body::Deleted, Some(cache)) if self.from_database.is_none() => {
                ran!(cx, "get-again");
                self.ask(cache, Body::Get, cx);
            }
            (Body::Error, Some(cache)) if cx.config.delete_on_error => {
                ran!(cx, "delete-on-error" => story::MISTAKES_ERROR);
                self.ask(cache, Body::Delete, cx);
            }
            (Body::Hit(item), _) => {
                ran!(cx, "on-hit", item.price);
                self.finish(Job::Read { item, was_hit: true }, cx);
            }
            (Body::Miss { .. }, _) => {
                ran!(cx, "on-miss");
                self.ask(cx.config.database(), Body::Select, cx);
            }
            (Body::Wait, _) => {
                ran!(cx, "on-wait");
                cx.set_timer(Timer::AskAgain, SHORT_WAIT);
            }
            (Body::Row { item, .. }, Some(cache)) => {
                let token = if let Some(Body::Miss { token }) = self.from_cache { token } else { None };
                ran!(cx, "fill", item.price, token);
                self.ask(cache, Body::Set { item, token }, cx);
            }
            (Body::Row { item, is_promised: true }, None) => {
                self.keep(item, first_sent, cx);
                self.finish_with_database(cx);
            }
            // §2: a write deletes the key instead of updating it, because deletes are idempotent.
            (Body::Updated(_), Some(cache)) if cx.config.scheme == Scheme::LookAside => {
                ran!(cx, "on-ok");
                self.ask(cache, Body::Delete, cx);
            }
            _ => self.finish_with_database(cx),
        }
    }

    /// Caches a value, unless its invalidation has overtaken it. The lease counts from the moment when the server
    /// asked for it, so it ends here before it ends at the database.
    fn keep(&mut self, item: Item, asked: Micros, cx: &mut Context) {
        ran!(cx, "check-version", item.version);
        if item.version <= self.invalidated {
            return;
        }
        let mut until = Micros::MAX;
        if cx.config.scheme == Scheme::Leases {
            until = asked + cx.config.term - cx.config.term / CLOCK_ALLOWANCE;
            cx.set_timer(Timer::Expiry, until.saturating_sub(cx.now));
        }
        ran!(cx, "keep");
        self.copy = Some((item, until));
    }

    /// Gray and Cheriton, §2: a holder that approves a write gives up its copy.
    fn approve(&mut self, version: u64, cx: &mut Context) {
        ran!(cx, "on-invalidate", version);
        self.invalidated = self.invalidated.max(version);
        if self.copy.is_some_and(|(item, _)| item.version <= version) {
            ran!(cx, "give-up");
            self.drop_copy(cx);
            narrate!(cx, story::APPROVES);
        }
        ran!(cx, "approve");
        cx.send(cx.config.database(), Message { call: 0, body: Body::Approve { version } });
    }

    pub fn has_query_failed(&self) -> bool {
        self.from_database == Some(Body::Error)
    }

    fn drop_copy(&mut self, cx: &mut Context) {
        self.copy = None;
        cx.cancel_timer(Timer::Expiry);
    }

    pub(super) fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if let Some(price) = self.queued.take_if(|_| timer == Timer::NextRequest) {
            return self.begin(Command::Write(price), cx);
        }
        match timer {
            Timer::NextRequest if is_turned_away(cx) => plan_next_request(cx),
            Timer::NextRequest if cx.config.random_writes && cx.random(1, WRITE_EVERY) == 1 => {
                let price = Price(cx.random(11, 99));
                self.begin(Command::Write(price), cx);
            }
            Timer::NextRequest => self.begin(Command::Read, cx),
            Timer::Resend => self.resend_call(cx),
            Timer::AskAgain => self.read(cx),
            Timer::Expiry => {
                self.copy = None;
                ran!(cx, "lease-ends" => story::LEASE_ENDS);
            }
            Timer::QueryEnd(_) => {}
        }
    }

    fn ask(&mut self, to: NodeId, body: Body, cx: &mut Context) {
        cx.disk.counter += 1;
        self.call = Some(Call { to, message: Message { call: cx.disk.counter, body }, first_sent: cx.now });
        self.send_call(cx);
    }

    fn resend_call(&self, cx: &mut Context) {
        ran!(cx, "resend");
        if self.call.is_some_and(|call| call.to == cx.config.database()) {
            narrate!(cx, story::DATABASE_SILENT);
        } else {
            narrate!(cx, story::CACHE_SILENT);
        }
        self.send_call(cx);
    }

    fn send_call(&self, cx: &mut Context) {
        if let Some(call) = self.call {
            cx.send(call.to, call.message);
            cx.set_timer(Timer::Resend, RESEND_AFTER);
        }
    }

    /// Ends a request whose outcome is what the database has answered.
    fn finish_with_database(&mut self, cx: &mut Context) {
        match self.from_database {
            Some(Body::Error) => {
                ran!(cx, "read-fails");
                self.finish(Job::Failed, cx);
            }
            Some(Body::Row { item, .. }) if cx.config.is_invalid(item.price) => {
                ran!(cx, "still-invalid" => story::STILL_INVALID, item.price);
                self.finish(Job::Failed, cx);
            }
            Some(Body::Row { item, .. }) => {
                ran!(cx, "return", item.price);
                self.finish(Job::Read { item, was_hit: false }, cx);
            }
            Some(Body::Updated(item)) => {
                ran!(cx, "written" => story::WRITTEN, item.price);
                self.finish(Job::Written(item), cx);
            }
            _ => {}
        }
    }

    fn finish(&mut self, outcome: Job, cx: &mut Context) {
        self.job = outcome;
        if self.queued.is_some() {
            cx.set_timer(Timer::NextRequest, MS);
        } else {
            plan_next_request(cx);
        }
    }
}

fn is_turned_away(cx: &mut Context) -> bool {
    cx.config.admitted < 10_000 && cx.random(1, 10_000) > cx.config.admitted
}

fn plan_next_request(cx: &mut Context) {
    let mean = cx.config.pause;
    if mean > 0 {
        let pause = cx.random(mean / 2, mean + mean / 2);
        cx.set_timer(Timer::NextRequest, pause);
    }
}
