//! The course of a test: start the nodes, play the plan, let the cluster recover, read it, and judge the history.

pub mod probe;
mod simulation;

use crate::checks::advice;
use crate::cluster::{Check, Command, Conditions, Node, ProgramError};
use crate::runtime::{RealTime, Runtime};
use crate::{
    Fault, FaultKind, Operation, Plan, Report, Request, SECOND, Statistics, TimedRequest, Workload, checks,
};
use netsplit_logs::Judgement;
use netsplit_sim::{Input, MS, Micros, Sim, Trace};
use netsplit_text::t;
use simulation::Simulation;
use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Dozens of interpreters can take this long to start on a busy machine.
const START_TIMEOUT: Micros = 60 * SECOND;
const KEYS_PER_FINAL_POLL: usize = 4;
/// Most programs spread a value within this time, unless a fault is in the way.
const SPREAD_TIME: Micros = SECOND;

/// Runs plans against one program.
pub struct Test {
    runtime: Rc<dyn Runtime>,
    elapsed: Cell<Micros>,
    work: Cell<u64>,
}

impl Test {
    pub fn new(runtime: Rc<dyn Runtime>) -> Self {
        Test { runtime, elapsed: Cell::new(0), work: Cell::new(0) }
    }

    /// How far the current run has come, in simulated time.
    pub fn elapsed(&self) -> Micros {
        self.elapsed.get()
    }

    /// What the current run has cost. A unit takes roughly a nanosecond, but the count is the same on every machine.
    pub fn work(&self) -> u64 {
        self.work.get()
    }

    pub(crate) fn is_repeatable(&self) -> bool {
        self.runtime.real_time().is_none()
    }

    pub async fn run(&self, plan: &Plan) -> Report {
        Driver::new(self, plan, None).report().await
    }

    /// Does the same as [`Test::run`], but also keeps the messages and logs.
    pub async fn record(&self, plan: &Plan) -> Report {
        Driver::new(self, plan, Some(Trace::default())).report().await
    }

    /// Does the same as [`Test::record`], but also reads every node after the last request and after the last fault.
    /// A shrunk plan has hardly any reads, and without them the stage can't show which nodes have a value.
    pub(crate) async fn demonstrate(&self, plan: &Plan) -> Report {
        let last_request = plan.requests.iter().map(|timed| timed.at_us).max().unwrap_or(0);
        let last_fault = plan.faults.iter().map(|fault| fault.until_us).max().unwrap_or(0);
        let mut extra_reads_at = vec![last_request + SPREAD_TIME];
        if last_fault > last_request {
            extra_reads_at.push(last_fault + SPREAD_TIME);
        }
        Driver { extra_reads_at, ..Driver::new(self, plan, Some(Trace::default())) }.report().await
    }
}

struct Driver<'a> {
    plan: &'a Plan,
    simulation: Simulation<'a>,
    /// When all nodes were ready.
    origin: Micros,
    sent: Vec<TimedRequest>,
    /// When every node is read, apart from the plan. No request of the plan is later.
    extra_reads_at: Vec<Micros>,
    /// The number of the first final read.
    first_final: usize,
    /// The real time that was lost while the plan played.
    lag: Micros,
    notes: Vec<String>,
}

enum Action<'a> {
    Request(&'a TimedRequest),
    Fault(Input),
    ReadEveryNode,
}

impl<'a> Driver<'a> {
    fn new(test: &'a Test, plan: &'a Plan, trace: Option<Trace>) -> Self {
        let simulation = Simulation::new(test, plan, trace);
        Driver {
            plan,
            simulation,
            origin: 0,
            sent: Vec::new(),
            extra_reads_at: Vec::new(),
            first_final: usize::MAX,
            lag: 0,
            notes: Vec::new(),
        }
    }

    async fn report(mut self) -> Report {
        let result = self.run().await;
        if result.as_ref().is_ok_and(|judgement| !judgement.holds()) {
            self.mark_end();
        }
        let operations = self.operations();
        let is_sandboxed = self.simulation.real_time().is_none();
        let is_overloaded = self.lag > (self.plan.options.time_limit_us / 10).max(SECOND);
        let Simulation { test, world, trace, inputs } = self.simulation;
        let messages = world.nodes().iter().map(|node| node.disk.messages).sum();
        let statistics = Statistics::of(&operations, messages).await;

        let (mut judgement, error) = match result {
            Ok(judgement) => (judgement, None),
            Err(error) => (Judgement::default(), Some(error)),
        };
        if error.is_none() {
            judgement.checks.extend(checks::targets(&self.plan.options, &statistics));
        }
        if is_sandboxed && error.is_none() && judgement.violations.is_empty() {
            self.notes.extend(advice::narrow_miss(&self.plan.options, &statistics));
        }
        if is_overloaded {
            checks::doubt_timing(&self.plan.options, &mut judgement);
            let note = t!(
                "This machine couldn't keep up, so results that depend on time are unreliable. Close other \
                 programs, or lower --rate."
            );
            self.notes.push(note.to_owned());
        }

        self.notes.extend(advice::duplicate_id(&judgement.violations, &operations, is_sandboxed));
        self.notes.extend(advice::first_error(&operations, world.node_names()));
        self.notes.extend(advice::wrong_workload(&operations, self.plan.options.workload));
        if let Some(message) = world.nodes().iter().find_map(|node| node.disk.stray.as_ref()) {
            let note = t!(
                "A message was ignored, because its dest or in_reply_to matches nothing: {message}",
                message
            );
            self.notes.push(note);
        }

        Report {
            plan: self.plan.with_requests(self.sent),
            origin: self.origin,
            names: world.config().names.clone(),
            is_repeatable: is_sandboxed,
            operations,
            judgement,
            notes: self.notes,
            statistics,
            error,
            digest: world.digest(),
            run_hash: world.run_hash(),
            work: test.work(),
            inputs,
            end: world.when(),
            trace,
        }
    }

    async fn run(&mut self) -> Result<Judgement, ProgramError> {
        let options = &self.plan.options;
        self.await_start().await?;
        self.origin = self.simulation.now();
        let real_time = self.simulation.real_time();
        let lag_before = real_time.map_or(0, RealTime::lag);
        for (at, action) in timeline(self.plan, &self.extra_reads_at) {
            self.simulation.run_until(self.origin + at).await?;
            match action {
                Action::Request(timed) => self.send(timed),
                Action::Fault(input) => self.simulation.apply(&input),
                Action::ReadEveryNode => self.read_every_node(),
            }
        }
        self.lag = real_time.map_or(0, RealTime::lag) - lag_before;
        self.simulation.await_replies().await?;

        if options.workload.has_final_reads() {
            self.recover().await?;
            return self.judge_convergence().await;
        }
        if options.workload == Workload::Kafka {
            self.recover().await?;
            self.poll_to_the_end().await?;
        }
        Ok(self.judge().await)
    }

    async fn await_start(&mut self) -> Result<(), ProgramError> {
        let deadline = self.simulation.now() + START_TIMEOUT;
        loop {
            self.simulation.run_for(100 * MS).await?;
            let Some((name, server)) = self.simulation.servers().find(|(_, server)| !server.is_ready())
            else {
                return Ok(());
            };
            if self.simulation.now() >= deadline {
                let message = t!(
                    "The program didn't answer {request} within a minute. Reply with {request}_ok, end the line, \
                     and flush standard output.",
                    request = server.awaited()
                );
                return Err(server.explain(name, &message.into()));
            }
        }
    }

    fn send(&mut self, timed: &TimedRequest) {
        let mut clients = (timed.client..self.plan.options.concurrency).chain(0..timed.client);
        if let Some(client) = clients.find(|client| self.simulation.can_request(*client))
            && self.simulation.request(client, &timed.request)
        {
            self.sent.push(TimedRequest { client, ..timed.clone() });
        }
    }

    /// These reads are recorded as work, so that they don't hurry the replay of the plan's own requests.
    fn read_every_node(&mut self) {
        for client in 0..self.plan.options.node_count {
            if self.simulation.can_request(client) {
                let node = self.simulation.world.config().client(client);
                self.simulation.apply(&Input::Work { node, command: Request::Read.to_call() });
            }
        }
    }

    /// Waits beyond the time limit however few requests there are, so shrinking takes no time from the nodes.
    async fn recover(&mut self) -> Result<(), ProgramError> {
        self.simulation.run_until(self.origin + self.plan.options.time_limit_us).await?;
        self.await_start().await?;
        self.simulation.run_for(self.plan.options.recovery_us()).await
    }

    /// Slow isn't wrong: with exponential backoff, a retry can take as long again as the partition did. So nodes
    /// get a second chance, unless they were misled by `seq-kv`, which waiting doesn't cure.
    async fn judge_convergence(&mut self) -> Result<Judgement, ProgramError> {
        let stale_before = self.stale_answers();
        let first = self.judge_final_reads().await?;
        if first.holds() {
            return Ok(first);
        }
        if self.stale_answers() > stale_before {
            let note = t!(
                "During the final reads, seq-kv gave a stale answer. To catch up, a node must first write a new \
                 value. A write or compare-and-set that changes nothing isn't enough."
            );
            self.notes.push(note.to_owned());
            return Ok(first);
        }
        let recovery = self.plan.options.recovery_us();
        self.simulation.run_for(self.plan.options.second_chance_us()).await?;
        let second = self.judge_final_reads().await?;
        if second.holds() {
            self.notes.push(t!(
                "The nodes took more than {seconds} seconds to converge, so Maelstrom might fail this program.",
                seconds = recovery / SECOND
            ));
        }
        Ok(second)
    }

    async fn judge_final_reads(&mut self) -> Result<Judgement, ProgramError> {
        self.first_final = self.simulation.operation_count();
        for client in 0..self.plan.options.node_count {
            self.simulation.request(client, &Request::Read);
            // Reads at the very same time would defeat programs that write the time to `seq-kv` to catch up.
            self.simulation.run_for(MS).await?;
        }
        self.simulation.await_replies().await?;
        Ok(self.judge().await)
    }

    /// Polls every log on every node until nothing more comes, or time runs out.
    async fn poll_to_the_end(&mut self) -> Result<(), ProgramError> {
        let key = |timed: &TimedRequest| {
            if let Request::Send { key, .. } = &timed.request { Some(key.clone()) } else { None }
        };
        let keys = Vec::from_iter(self.sent.iter().filter_map(key).collect::<BTreeSet<_>>());
        let deadline = self.simulation.now() + self.plan.options.recovery_us();
        for keys in keys.chunks(KEYS_PER_FINAL_POLL) {
            let mut clients: Vec<u16> = (0..self.plan.options.node_count).collect();
            while !clients.is_empty() && self.simulation.now() < deadline {
                for client in &clients {
                    self.simulation.request(*client, &Request::Poll { keys: keys.to_vec() });
                }
                self.simulation.await_replies().await?;
                let world = &self.simulation.world;
                clients.retain(|client| {
                    let poll = world.nodes()[world.config().client(*client).index()].disk.exchanges.last();
                    poll.and_then(|poll| poll.reply.result()?.as_object())
                        .is_some_and(|logs| !logs.is_empty())
                });
            }
        }
        Ok(())
    }

    /// Makes a replay in a lab judge the same history, with the same final reads.
    fn mark_end(&mut self) {
        let world = &self.simulation.world;
        let since =
            world.client_operations().get(self.first_final).map_or(world.when().at, |read| read.invoked);
        if let Some(service) = world.config().services().next_back() {
            self.simulation
                .apply(&Command::Check(Check { conditions: Conditions::Final, since }).at(service));
        }
    }

    fn stale_answers(&self) -> u64 {
        let count = |node: &Node| if let Node::Service(service) = node { service.stale_answers() } else { 0 };
        self.simulation.states().map(count).sum()
    }

    async fn judge(&self) -> Judgement {
        let is_excused = |operation: &Operation| checks::is_excused(self.plan, operation);
        checks::judge(&self.plan.options, &self.operations(), self.simulation.world.node_names(), &is_excused)
            .await
    }

    fn operations(&self) -> Vec<Operation> {
        Operation::all(&self.simulation.world, self.origin, self.first_final)
    }
}

/// Returns a plan's actions in order of time.
fn timeline<'a>(plan: &'a Plan, extra_reads_at: &[Micros]) -> Vec<(Micros, Action<'a>)> {
    let mut faults: Vec<&Fault> = plan.faults.iter().collect();
    faults.sort_by_key(|fault| fault.from_us);
    let loss = |percent: u8| Input::Set { key: "peer_loss".to_owned(), value: 100 * i64::from(percent) };
    let mut actions = Vec::new();
    let mut cuts = 0;
    for fault in faults {
        let (begin, end) = match &fault.kind {
            FaultKind::Partition { sides, one_way } => {
                cuts += 1;
                (Input::Cut { sides: sides.to_vec(), one_way: *one_way }, Input::Heal(cuts))
            }
            FaultKind::Kill(node) => (Input::Crash(*node), Input::Restart(*node)),
            FaultKind::Pause(node) => (Input::Pause(*node), Input::Resume(*node)),
            FaultKind::Loss { percent } => (loss(*percent), loss(0)),
        };
        actions.extend([(fault.from_us, Action::Fault(begin)), (fault.until_us, Action::Fault(end))]);
    }
    actions.extend(plan.requests.iter().map(|timed| (timed.at_us, Action::Request(timed))));
    actions.extend(extra_reads_at.iter().map(|at| (*at, Action::ReadEveryNode)));
    actions.sort_by_key(|(at, _)| *at);
    actions
}
