//! A program's properties, and the limits on its whole run.

use crate::config::ProgramConfig;
use crate::history::HistoryMonitor;
use crate::interner::shortened;
use crate::manifest::{Handler, Manifest};
use crate::meter;
use crate::mistake::Mistake;
use crate::node::{Node, STATE_BYTES_MAX, check_size, replace};
use crate::sandbox::{self, Environment, Reply, Request};
use netsplit_kit::lab::SLIGHT_DRIFT;
use netsplit_kit::linearizability_monitor;
use netsplit_sim::{
    ALL_ROLES, Assumptions, ClockDial, Health, Label, LinkKind, MS, Micros, MonitorContext, NetworkConfig,
    NodeId, NodeState, OperationStats, Properties, PropertyDescription, PropertyKind, PropertyReport,
    StoryLine, label, story,
};
use netsplit_text::msg;
use serde_json::value::RawValue;
use std::rc::Rc;

story! {
    all STORY;
    EXPLAINED "playground.violated" "{0}";
    UNEXPLAINED "playground.false" "The property returned false.";
}

/// How long an entry of `eventually` can stay false once the faults have ended.
const DEADLINE: Micros = 2_000 * MS;
/// The step budget for a whole run. It bounds the work that opening a link can cause before the page shows
/// anything.
const RUN_STEPS_MAX: u64 = 600_000_000;
/// Running out of steps before this time counts as a mistake. Running out later just means that the run was
/// long.
const EARLY: Micros = 5_000 * MS;
/// If the properties take more steps than this, they aren't rerun to find out which nodes they depend on.
const CHEAP_STEPS: u32 = 200_000;
/// The largest reply that is kept for reuse. The limit is low because every snapshot retains the last reply.
const KEPT_REPLY_BYTES_MAX: usize = 1_000;
/// The highest average message rate per simulated second. Anything above it is treated as a message storm.
const MESSAGES_PER_SECOND_MAX: u64 = 10_000;

/// Describes a program's properties: the entries of `properties` and `eventually`, then linearizability if
/// there are clients, then the absence of errors.
pub fn descriptions(manifest: &Manifest, has_clients: bool) -> Vec<PropertyDescription> {
    let own = |kind: PropertyKind| {
        move |property: &Handler| PropertyDescription::new(Label::untranslated(property.name), "", kind)
    };
    let built_in = |label, about| PropertyDescription::new(label, about, PropertyKind::Safety);
    let safety = manifest.safety.iter().map(own(PropertyKind::Safety));
    let liveness = manifest.liveness.iter().map(own(PropertyKind::Eventually(DEADLINE)));
    let linearizability =
        has_clients.then(|| built_in(label!("Linearizability"), linearizability_monitor::ABOUT));
    let no_errors = built_in(label!("No errors"), msg!("The code doesn't throw an error or exceed a limit."));
    safety.chain(liveness).chain(linearizability).chain([no_errors]).collect()
}

#[derive(Clone, Default)]
pub struct Monitors {
    /// The second argument passed to the properties, as JSON, or `None` if they haven't run yet.
    notes: Option<Rc<str>>,
    /// For each property that is currently false, the time at which it became false and the message that it
    /// returned (possibly empty).
    false_since: Vec<Option<(Micros, Rc<str>)>>,
    /// The reply that `notes` and `false_since` were parsed from. Most events produce the same reply again.
    last_reply: Option<Rc<str>>,
    history: HistoryMonitor,
    has_been_violated: bool,
    /// The steps that the properties have used.
    steps: u64,
    /// The true time of the latest event.
    pub now: Micros,
    skewed_clocks: Vec<(NodeId, ClockDial)>,
    /// Whether the properties have ever read the time. Until they do, their requests leave out the clocks, so
    /// that runs with different clocks can share replies.
    reads_time: bool,
    /// The number of operations that clients have invoked.
    pub invoked: u64,
    /// The latencies of the operations that have ended.
    pub ended: OperationStats,
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = &[];

    fn properties(config: &ProgramConfig) -> &'static [PropertyDescription] {
        &config.program.properties
    }

    fn is_crash_stop(config: &ProgramConfig) -> bool {
        config.program.faults.crash && !config.program.faults.restart
    }

    fn steps_taken(monitors: &Monitors, nodes: &[NodeState<Self>]) -> Option<u64> {
        Some(monitors.steps_with(nodes))
    }

    fn check_after_event(monitors: &mut Monitors, cx: &MonitorContext<Self>, report: &mut PropertyReport) {
        let program = cx.config.program;
        let no_errors = program.properties.len() - 1;
        monitors.record(cx);
        if let Err(mistake) = monitors.check_event(cx, report) {
            report.add_violation(no_errors, &[cx.node], mistake.story_line());
            return report.halt(mistake.story_line());
        }

        let used = monitors.steps_with(cx.nodes);
        let mut cost = 0;
        if program.about.judged.is_some() {
            let steps_left = RUN_STEPS_MAX.saturating_sub(used);
            cost = monitors.history.observe(&cx.operations, steps_left, no_errors - 1, report);
            monitors.steps += cost;
            meter::count(cost);
        }
        if used + cost > RUN_STEPS_MAX {
            let reason = Mistake::new("run-steps", &[]).story_line();
            if cx.when.at < EARLY {
                report.add_violation(no_errors, &[cx.node], reason.clone());
            }
            report.halt(reason);
        }
    }

    /// A program assumes that only the faults in its `faults` happen.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &ProgramConfig) {
        let faults = config.program.faults;
        let servers = config.program.about.fault_model.targets;
        if !faults.wipe {
            run.assume_disks_survive(ALL_ROLES);
        }
        if !faults.crash {
            run.assume_no_crashes(servers);
        } else if !faults.restart {
            run.assume_no_restarts(servers);
        }
        if !faults.pause && !faults.stall {
            run.assume_no_pauses(servers);
        }
        if !faults.cut {
            run.assume_no_partitions();
        }
        if !faults.network {
            run.assume_no_message_loss();
            run.assume_no_duplicates();
        }
        if faults.offset == 0 {
            run.assume_no_clock_jumps(ALL_ROLES);
        }
        run.assume_drift_within(ALL_ROLES, faults.drift.max(SLIGHT_DRIFT as u32));
    }

    fn do_liveness_assumptions_hold(
        nodes: &[NodeState<Self>],
        config: &ProgramConfig,
        network: &NetworkConfig,
    ) -> bool {
        (network.loss == 0 || config.program.manifest.channels == LinkKind::Fifo)
            && 2 * nodes.iter().filter(|node| node.health == Health::Crashed).count() < nodes.len()
    }

    fn waiting_since(property: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.false_since.get(property)?.as_ref().map(|(since, _)| *since)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (_, sentence) = monitors.false_since.get(property)?.as_ref()?;
        Some(EXPLAINED.fill_placeholders([(&**sentence).into()]))
    }
}

fn explained(sentence: &str) -> StoryLine {
    if sentence.is_empty() {
        UNEXPLAINED.fill_placeholders([])
    } else {
        EXPLAINED.fill_placeholders([sentence.into()])
    }
}

fn check_message_rate(cx: &MonitorContext<Node>) -> Result<(), Mistake> {
    let sent: u64 = cx.nodes.iter().map(|node| node.disk.messages_sent).sum();
    if sent > MESSAGES_PER_SECOND_MAX * (1_000 + cx.when.at / MS) / 1_000 {
        return Err(Mistake::new("storm", &[&MESSAGES_PER_SECOND_MAX.to_string()]));
    }
    Ok(())
}

/// The reply of `check` in `runtime.js`: a message for each property that is false, the notes, and any
/// missing field.
type Checked<'a> = (Vec<Option<String>>, &'a RawValue, Option<String>);

/// Adds the nodes that are up, except `left_out`, as `readStates` in `runtime.js` expects them.
fn add_states<'a>(
    request: &'a mut Request,
    nodes: &[NodeState<Node>],
    left_out: Option<NodeId>,
) -> &'a mut Request {
    request.list(|states| {
        for (index, node) in nodes.iter().enumerate() {
            if left_out != Some(NodeId::from(index))
                && let Some(state) = node.state.as_ref()
            {
                states.number(index as i64).json(&state.memory).json(&node.disk.json);
            }
        }
    })
}

/// Adds a list in which each skewed clock is at its node's index, as `readClock` in `runtime.js` expects it.
fn add_clocks(request: &mut Request, skewed: &[(NodeId, ClockDial)]) {
    request.list(|clocks| {
        let mut next = 0;
        for (node, dial) in skewed {
            (next..node.0).for_each(|_| _ = clocks.json("null"));
            clocks.list(|clock| _ = clock.number(dial.at as i64).number(dial.shows).number(dial.rate));
            next = node.0 + 1;
        }
    });
}

/// Returns whether `name` occurs as a whole word in `sentence`.
fn mentions(sentence: &str, name: &str) -> bool {
    let is_gap = |byte: &u8| !byte.is_ascii_alphanumeric() && !b"_-".contains(byte);
    sentence.as_bytes().split(is_gap).any(|word| word == name.as_bytes())
}

impl Monitors {
    /// Keeps what `figure` and the measurements need to know about the run.
    fn record(&mut self, cx: &MonitorContext<Node>) {
        self.now = cx.when.at;
        self.skewed_clocks.clear();
        self.skewed_clocks.extend(cx.skewed_clocks());
        let operations = &cx.operations;
        self.invoked = operations.history.len() as u64;
        for ended in operations.ended.iter().filter_map(|number| operations.operation_by_number(*number)) {
            self.ended.add_if_ended(ended);
        }
    }

    /// Starts a request for code that sees what a property sees: all the nodes, the notes and the clocks.
    pub fn request(&self, config: &ProgramConfig, entry_point: &str, nodes: &[NodeState<Node>]) -> Request {
        let mut request = config.request(entry_point);
        add_states(&mut request, nodes, None).json(self.notes.as_deref().unwrap_or("{}"));
        add_clocks(&mut request, &self.skewed_clocks);
        request
    }

    /// Runs the properties on the nodes that are up, except `left_out`.
    fn run_properties(
        &self,
        judge: &ProgramConfig,
        cx: &MonitorContext<Node>,
        notes: &str,
        left_out: Option<NodeId>,
    ) -> Rc<Reply> {
        let mut request = judge.request("check");
        add_states(&mut request, cx.nodes, left_out).json(notes);
        add_clocks(&mut request, if self.reads_time { &self.skewed_clocks } else { &[] });
        sandbox::call(judge.program.source, request, Environment { now: self.now, seed: 0 })
    }

    /// Returns the total steps used by the properties and all handlers.
    fn steps_with(&self, nodes: &[NodeState<Node>]) -> u64 {
        self.steps + nodes.iter().map(|node| node.disk.steps).sum::<u64>()
    }

    fn check_event(&mut self, cx: &MonitorContext<Node>, report: &mut PropertyReport) -> Result<(), Mistake> {
        let state = cx.nodes[cx.node.index()].state.as_ref();
        if let Some(mistake) = state.and_then(|node| node.mistake.as_deref()) {
            return Err(mistake.clone());
        }
        self.check_own(cx, report)?;
        check_message_rate(cx)
    }

    /// Runs the properties that the program, or its examiner, exports.
    fn check_own(&mut self, cx: &MonitorContext<Node>, report: &mut PropertyReport) -> Result<(), Mistake> {
        let examiner = cx.config.program.examiner.map(ProgramConfig::new);
        let judge = examiner.as_ref().unwrap_or(cx.config);
        let Manifest { safety, liveness, .. } = &judge.program.manifest;
        let is_booting = cx.nodes.iter().any(|node| node.health == Health::Up && node.state.is_none());
        if is_booting || safety.len() + liveness.len() == 0 {
            return Ok(());
        }

        let old_notes = self.notes.get_or_insert_with(|| "{}".into()).clone();
        let mut reply = self.run_properties(judge, cx, &old_notes, None);
        if reply.read_now && !self.reads_time {
            self.reads_time = true;
            reply = self.run_properties(judge, cx, &old_notes, None);
        }
        self.steps += u64::from(reply.steps);

        // The examiner's line numbers don't refer to the code in the editor.
        let blame = |mistake: &Mistake| Mistake {
            line: if examiner.is_some() { 0 } else { mistake.line },
            ..mistake.clone()
        };
        let json = reply.result.as_ref().map_err(blame)?;
        if self.last_reply.as_deref() == Some(json) {
            return Ok(());
        }
        let (verdicts, new_notes, missing): Checked =
            serde_json::from_str(json).map_err(|_| Mistake::new("tampered", &[]))?;
        judge.program.note_missing_field(missing.as_deref());
        check_size(new_notes.get().len(), STATE_BYTES_MAX, "state-size")?;
        replace(self.notes.insert(old_notes.clone()), new_notes.get());
        self.last_reply = (json.len() <= KEPT_REPLY_BYTES_MAX).then(|| json.as_str().into());

        self.false_since.resize(safety.len() + liveness.len(), None);
        for (index, verdict) in verdicts.into_iter().enumerate().take(self.false_since.len()) {
            let Some(sentence) = verdict else {
                self.false_since[index] = None;
                continue;
            };
            let sentence: Rc<str> = shortened(&sentence, 300).into();
            let since = self.false_since[index].as_ref().map(|(since, _)| *since);
            self.false_since[index] = Some((since.unwrap_or(cx.when.at), sentence.clone()));
            if index >= safety.len() || since.is_some() {
                continue;
            }

            // Rerunning isn't charged to the run's step budget, so it's only done for the first violation.
            let may_rerun = reply.steps < CHEAP_STEPS && !self.has_been_violated;
            self.has_been_violated |= may_rerun;
            let is_involved = |node: &NodeId| {
                *node == cx.node
                    || mentions(&sentence, &judge.program.manifest.nodes[node.index()].0)
                    || (may_rerun && holds(index, &self.run_properties(judge, cx, &old_notes, Some(*node))))
            };
            let nodes: Vec<NodeId> = (0..cx.nodes.len()).map(NodeId::from).filter(is_involved).collect();
            report.add_violation(index, &nodes, explained(&sentence));
        }
        Ok(())
    }
}

fn holds(property: usize, reply: &Reply) -> bool {
    let Ok(json) = &reply.result else { return false };
    serde_json::from_str::<Checked>(json).is_ok_and(|(verdicts, ..)| verdicts.get(property) == Some(&None))
}
