//! A server, which reads a customer's record, executes the request and writes the record back. It has to
//! restart to run another version.

use super::{BALANCER, Context, DATABASE, Job, Message, Revision, Strategy, Timer, Version, story};
use netsplit_sim::{MS, Micros, Probability, SortedMap, Value, narrate, ran};
use serde::Serialize;

/// How long a server waits for a record from the database, in µs.
pub const RECORD_TIMEOUT: Micros = 800 * MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Task {
    pub job: Job,
    /// Whether the request will succeed.
    pub done: bool,
    /// Only the story reads this.
    #[serde(skip)]
    has_record: bool,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Server {
    pub tasks: SortedMap<u32, Task>,
    /// The revision to install once the current requests have finished.
    pub next: Option<Revision>,
    /// Whether the server is still waiting for requests that were sent before it was told to restart.
    pub lingering: bool,
    pub booting: bool,
    /// The number of requests that the server has aborted in order to restart.
    pub aborted: u32,
    /// The last request that arrived while the server was restarting.
    pub missed: Option<u32>,
    /// The number of records that the server couldn't read.
    pub unreadable: u32,
    /// The number of orders that the retired code keeps repeating, if it is running.
    pub repeating: Option<u32>,
}

impl Server {
    /// Starts the server and, unless it has been stopped, reports its revision to the balancer.
    pub fn start(cx: &mut Context) -> Self {
        if cx.disk.stopped.is_none() {
            report_ready(cx);
        }
        Server::default()
    }

    pub fn on_message(&mut self, message: Message, cx: &mut Context) {
        match message {
            Message::Work(job) if self.booting || cx.disk.stopped.is_some() => {
                ran!(cx, "lose", job.serial);
                self.missed = Some(job.serial);
                narrate!(cx, story::MISSES, job.serial);
            }
            Message::Work(job) => {
                ran!(cx, "on-work");
                self.tasks.insert(job.serial, Task { job, done: false, has_record: false });
                cx.send(DATABASE, Message::Read(job));
                // The request fails if the record doesn't arrive in time.
                cx.set_timer(Timer::Served(job.serial), RECORD_TIMEOUT);
            }
            Message::Record { job, format } => self.on_record(job, format, cx),
            Message::Stop { revision, .. } => self.on_stop(revision, cx),
            Message::Install { revision, .. } => self.on_install(revision, cx),
            _ => {}
        }
    }

    fn on_record(&mut self, job: Job, format: Version, cx: &mut Context) {
        let own = cx.disk.installed.version;
        let Some(task) = self.tasks.get_mut(&job.serial) else { return };
        ran!(cx, "on-record", u32::from(format));
        // A feature that is switched off can't fail.
        let is_new = own == 2 && (!cx.config.has_flag() || job.feature);
        let fails = is_new && cx.random_bool(Probability(cx.config.bad as u32 * 100));
        let is_unlucky = cx.random_bool(Probability(cx.config.noise as u32 * 100));
        task.has_record = true;
        ran!(cx, "check-format", u32::from(own));
        task.done = format <= own && !fails && !is_unlucky;
        if format > own {
            self.unreadable += 1;
            narrate!(cx, story::CANNOT_READ, u32::from(format));
        } else if fails {
            narrate!(cx, story::FAILS, job.serial);
        } else if is_unlucky {
            narrate!(cx, story::FAILS_ANYWAY, job.serial);
        }
        cx.set_timer(Timer::Served(job.serial), cx.config.work);
    }

    pub fn on_served(&mut self, serial: u32, cx: &mut Context) {
        let Some(Task { job, done, has_record }) = self.tasks.remove(&serial) else { return };
        if !has_record {
            narrate!(cx, story::NO_RECORD, serial);
        }
        let by = cx.disk.installed.version;
        if done {
            // A careful server keeps writing the old format. Switching to the new format is a separate
            // release, made once the old version is gone for good.
            let format = if cx.config.careful { 1 } else { by };
            ran!(cx, "write");
            cx.send(DATABASE, Message::Write { customer: job.customer, format });
            self.interpret_flag(job, cx);
        }
        ran!(cx, "result");
        cx.send(BALANCER, Message::Result { serial, done, by });
        self.restart_if_idle(cx);
    }

    /// Returns the newest revision that this server has been told about. A command for an older revision must
    /// be a delayed message.
    fn newest(&self, cx: &Context) -> Revision {
        self.next.or(cx.disk.stopped).unwrap_or(cx.disk.installed)
    }

    fn on_stop(&mut self, wanted: Revision, cx: &mut Context) {
        if self.booting || wanted < self.newest(cx) || wanted == cx.disk.installed {
            ran!(cx, "ignore");
            return;
        }
        if cx.disk.stopped.is_some() {
            stop(wanted, cx);
        } else {
            self.begin_shutdown(wanted, cx);
        }
    }

    fn on_install(&mut self, wanted: Revision, cx: &mut Context) {
        if self.booting || wanted < self.newest(cx) {
            ran!(cx, "ignore");
            return;
        }
        if cx.disk.stopped.take().is_some() {
            self.boot(wanted, cx);
            return;
        }
        if wanted.version == cx.disk.installed.version {
            self.next = None;
            cx.disk.installed = wanted;
            ran!(cx, "ready-again");
            cx.send(BALANCER, Message::Ready(wanted));
            return;
        }
        self.begin_shutdown(wanted, cx);
    }

    fn begin_shutdown(&mut self, wanted: Revision, cx: &mut Context) {
        ran!(cx, "on-command", u32::from(wanted.version));
        // The command might have overtaken a request. In Kubernetes, a `preStop` hook provides the delay.
        if self.next.replace(wanted).is_none() && cx.config.linger {
            ran!(cx, "linger", Value::Time(cx.config.grace));
            self.lingering = true;
            cx.set_timer(Timer::Shutdown, cx.config.grace);
        }
        self.restart_if_idle(cx);
    }

    pub fn on_shutdown(&mut self, cx: &mut Context) {
        self.lingering = false;
        self.restart_if_idle(cx);
    }

    /// Restarts with the next version, if there is one, once no requests remain. With the recreate strategy,
    /// the server only stops, because other servers might still be running the old version.
    fn restart_if_idle(&mut self, cx: &mut Context) {
        let Some(next) = self.next.filter(|_| !self.lingering) else { return };
        ran!(cx, "drain", self.tasks.len());
        if cx.config.drain && !self.tasks.is_empty() {
            return;
        }
        self.aborted += self.tasks.len() as u32;
        self.tasks = SortedMap::default();
        self.next = None;
        self.repeating = None;
        if cx.config.strategy == Strategy::AllAtOnce {
            stop(next, cx);
        } else {
            self.boot(next, cx);
        }
    }

    fn boot(&mut self, revision: Revision, cx: &mut Context) {
        ran!(cx, "boot");
        self.booting = true;
        cx.disk.installed = revision;
        cx.set_timer(Timer::Booted, cx.config.boot);
    }

    pub fn on_booted(&mut self, cx: &mut Context) {
        self.booting = false;
        report_ready(cx);
    }
}

fn report_ready(cx: &mut Context) {
    ran!(cx, "ready", u32::from(cx.disk.installed.version));
    cx.send(BALANCER, Message::Ready(cx.disk.installed));
}

fn stop(next: Revision, cx: &mut Context) {
    ran!(cx, "stop");
    cx.disk.stopped = Some(next);
    cx.send(BALANCER, Message::Stopped(next));
}
