//! The balancer, which assigns each request to the next ready server and runs the rollout.

use super::{Command, Context, Job, Message, PEOPLE, Stage, Timer, story};
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{MS, Micros, NodeId, SortedMap, Value, narrate, ran, scramble_bits};
use serde::Serialize;

/// How often the balancer checks the rollout, in µs.
const CHECK_EVERY: Micros = 100 * MS;

/// The time at which the new version is released automatically, in µs.
const RELEASE_AT: Micros = 200 * MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Assignment {
    pub server: NodeId,
    pub job: Job,
}

/// The balancer's volatile state. The progress of the rollout is kept on disk.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Balancer {
    pub assigned: SortedMap<u32, Assignment>,
    /// A round-robin counter that selects the next server.
    pub turn: u32,
    /// The number of requests refused for lack of an available server since the balancer started.
    pub refused: u32,
}

impl Balancer {
    /// Starts the balancer, resuming any rollout that was in progress.
    pub fn start(cx: &mut Context) -> Self {
        let mut rollout = std::mem::take(&mut cx.disk.rollout);
        if rollout.target == 0 && cx.config.by_itself {
            cx.set_timer(Timer::Release, RELEASE_AT);
        }
        rollout.begin(cx);
        cx.disk.rollout = rollout;
        cx.set_timer(Timer::Check, CHECK_EVERY);
        Balancer::default()
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Ask { serial } => self.assign(serial, cx),
            Message::Result { serial, done, by } => {
                let Some(assigned) = self.assigned.remove(&serial) else { return };
                let rollout = &mut cx.disk.rollout;
                if matches!(rollout.stage, Stage::Watching(_)) {
                    rollout.analysis.count(by == 2 && (!cx.config.has_flag() || assigned.job.feature), done);
                    ran!(cx, "count");
                }
                ran!(cx, "answer");
                cx.send(PEOPLE, Message::Answer { serial, done });
            }
            Message::Stopped(revision) => {
                let mut rollout = std::mem::take(&mut cx.disk.rollout);
                rollout.on_stopped(from, revision, cx);
                cx.disk.rollout = rollout;
            }
            Message::Ready(revision) => {
                let runs = cx.disk.rollout.servers.get_mut(&from);
                if let Some(runs) = runs.filter(|runs| runs.revision == revision && !runs.ready) {
                    runs.ready = true;
                    ran!(cx, "on-ready", from);
                    narrate!(cx, story::IS_READY; from, Value::from(u32::from(revision.version)));
                    advance(cx);
                }
            }
            _ => {}
        }
    }

    fn assign(&mut self, serial: u32, cx: &mut Context) {
        let servers = cx.disk.rollout.in_use(cx.config);
        if servers.is_empty() {
            self.refused += 1;
            ran!(cx, "refuse" => story::NOBODY_THERE, serial);
            cx.send(PEOPLE, Message::Answer { serial, done: false });
            return;
        }
        self.turn += 1;
        let server = servers[self.turn as usize % servers.len()];
        let rollout = &cx.disk.rollout;
        // Hash the request number, so that the choice of who gets the feature is random but repeatable.
        let tries = matches!(rollout.stage, Stage::Watching(_))
            && scramble_bits(serial.into()) % 10_000 < cx.config.first;
        let job = Job {
            serial,
            customer: (serial % CUSTOMERS.len() as u32) as u8,
            feature: rollout.feature || tries,
            is_flagged: cx.config.flagged,
        };
        self.assigned.insert(serial, Assignment { server, job });
        ran!(cx, "assign", server);
        cx.send(server, Message::Work(job));
    }

    pub fn on_command(&mut self, command: Command, cx: &mut Context) {
        if command == Command::Release && cx.disk.rollout.stage != Stage::Idle {
            narrate!(cx, story::BUSY);
            return;
        }
        let mut rollout = std::mem::take(&mut cx.disk.rollout);
        rollout.set_target(if command == Command::Release { 2 } else { 1 }, cx);
        cx.disk.rollout = rollout;
        ran!(cx, "begin");
        advance(cx);
    }

    pub fn on_check(&mut self, cx: &mut Context) {
        ran!(cx, "check");
        cx.set_timer(Timer::Check, CHECK_EVERY);
        // A command, or its reply, might have been lost.
        let rollout = std::mem::take(&mut cx.disk.rollout);
        rollout.resend_commands(cx);
        cx.disk.rollout = rollout;
        advance(cx);
    }
}

fn advance(cx: &mut Context) {
    let mut rollout = std::mem::take(&mut cx.disk.rollout);
    rollout.advance(cx);
    cx.disk.rollout = rollout;
}
