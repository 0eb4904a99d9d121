//! A web server, which handles one read or write at a time (Nishtala et al., §2 and Figure 1).

use super::calls::RESEND_AFTER;
use super::{Body, Breakers, Command, Context, Item, Message, Price, Scheme, Timer, story};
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
    /// A write has ended without an answer from the database.
    NotWritten,
}

/// A call that hasn't been answered yet.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Call {
    pub to: NodeId,
    pub message: Message,
    first_sent: Micros,
    /// How long the resend timer has run for this call, in µs. It follows from the time.
    #[serde(skip)]
    waited: Micros,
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
    pub queued: Option<Price>,
    pub breakers: Breakers,
    /// Whether a look-aside write has timed out. The database might have committed it, so the key has to be deleted.
    has_write_in_doubt: bool,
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
            Command::Write(price) | Command::QueueWrite(price)
                if self.breakers.is_open(cx.config.database()) =>
            {
                ran!(cx, "fail" => story::WRITE_FAILS, price);
                self.finish(Job::NotWritten, cx);
            }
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
            if !self.breakers.is_open(cache) {
                ran!(cx, "get" => story::READS);
            }
            self.look_up(cache, cx);
        } else {
            ran!(cx, "local-miss" => story::LOCAL_MISS);
            self.ask(cx.config.database(), Body::Select, cx);
        }
    }

    fn look_up(&mut self, cache: NodeId, cx: &mut Context) {
        if self.breakers.is_open(cx.config.database()) {
            ran!(cx, "peek");
            self.ask(cache, Body::Peek, cx);
        } else {
            self.ask(cache, Body::Get, cx);
        }
    }

    pub(super) fn on_message(&mut self, from: NodeId, Message { call, body }: Message, cx: &mut Context) {
        if let Body::Invalidate { version } = body {
            return self.approve(version, cx);
        }
        if self.breakers.close(from, call, cx) {
            return self.on_recovery(from, cx);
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
                self.look_up(cache, cx);
            }
            (Body::Error, Some(cache)) if cx.config.delete_on_error => {
                ran!(cx, "delete-on-error" => story::MISTAKES_ERROR);
                self.ask(cache, Body::Delete, cx);
            }
            (Body::Hit(item), _) => {
                ran!(cx, "on-hit", item.price);
                self.finish(Job::Read { item, was_hit: true }, cx);
            }
            (Body::Miss { .. } | Body::NotFound, _) => {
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

    /// Whether a request is over for its user, but the key has yet to be deleted.
    pub fn owes_delete(&self) -> bool {
        self.has_write_in_doubt || self.breakers.holds_delete()
    }

    /// Whether the latest request has ended without the answer that it needed from the database.
    pub fn was_unanswered(&self) -> bool {
        matches!(self.job, Job::Failed | Job::NotWritten) && self.from_database.is_none()
    }

    pub fn has_bypassed_cache(&self) -> bool {
        self.from_cache.is_none()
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
            Timer::Probe(server) => self.breakers.probe(server, cx),
            Timer::QueryEnd(_) => {}
        }
    }

    fn ask(&mut self, to: NodeId, body: Body, cx: &mut Context) {
        if self.breakers.is_open(to) {
            return self.do_without(to, body, cx);
        }
        cx.disk.counter += 1;
        let message = Message { call: cx.disk.counter, body };
        self.call = Some(Call { to, message, first_sent: cx.now, waited: 0 });
        self.send_call(cx);
    }

    fn resend_call(&mut self, cx: &mut Context) {
        let Some(call) = &mut self.call else { return };
        call.waited += RESEND_AFTER;
        let is_to_database = call.to == cx.config.database();
        let timeout = cx.config.timeout + if is_to_database { cx.config.query_timeout() } else { 0 };
        // Without a shared cache, a server that waits for the database has no copy to serve in the meantime.
        if call.waited >= timeout && cx.config.cache().is_some() {
            ran!(cx, "timeout");
            if is_to_database {
                narrate!(cx, story::DATABASE_TIMES_OUT);
            } else {
                narrate!(cx, story::CACHE_TIMES_OUT);
            }
            return self.abandon_call(cx);
        }
        ran!(cx, "resend");
        if is_to_database {
            narrate!(cx, story::DATABASE_SILENT);
        } else {
            narrate!(cx, story::CACHE_SILENT);
        }
        self.send_call(cx);
    }

    fn abandon_call(&mut self, cx: &mut Context) {
        if let Some(Call { to, message, .. }) = self.call.take() {
            cx.cancel_timer(Timer::Resend);
            self.do_without(to, message.body, cx);
        }
    }

    /// Carries on with the request without the answer to `body`. Only a delete is too important to drop (§4.1).
    fn do_without(&mut self, server: NodeId, body: Body, cx: &mut Context) {
        if body == Body::Delete {
            ran!(cx, "postpone" => story::POSTPONES_DELETE);
            self.breakers.open(server, body, cx);
        } else if !self.breakers.is_open(server) {
            self.breakers.open(server, Body::Ping, cx);
        }

        let database = cx.config.database();
        if let Body::Update(price) = body {
            self.has_write_in_doubt = cx.config.scheme == Scheme::LookAside;
            ran!(cx, "fail" => story::WRITE_IN_DOUBT, price);
            self.finish(Job::NotWritten, cx);
        } else if self.from_database.is_some() {
            self.finish_with_database(cx);
        } else if self.breakers.is_open(database) {
            ran!(cx, "fail" => story::READ_FAILS);
            self.finish(Job::Failed, cx);
        } else {
            ran!(cx, "fall-back" => story::FALLS_BACK);
            self.ask(database, Body::Select, cx);
        }
    }

    /// Handles the answer to a background call.
    fn on_recovery(&mut self, server: NodeId, cx: &mut Context) {
        if server != cx.config.database() {
            ran!(cx, "recover" => story::CACHE_IS_BACK);
            return;
        }
        ran!(cx, "recover" => story::DATABASE_IS_BACK);
        // An earlier delete could have overtaken the write, but by now the write can no longer be on its way.
        if let Some(cache) = cx.config.cache().filter(|_| std::mem::take(&mut self.has_write_in_doubt)) {
            ran!(cx, "settle-doubt" => story::DELETES_IN_DOUBT);
            self.breakers.open(cache, Body::Delete, cx);
            // The cache would ignore an open call that arrived after the delete.
            self.abandon_call(cx);
        }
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
