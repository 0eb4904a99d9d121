//! Compares what the sink has published with the events in the sources' logs.

use super::input::{END, LENGTH, Minute, Sum, Window, span};
use super::{Config, OPERATOR, Role, SINK, SOURCES, Task, saved, story};
use netsplit_sim::prelude::*;

netsplit_sim::properties! {
    NO_EXCESS "No Sum Is Too Large":
        "No event is counted twice or in the wrong window. A published sum never exceeds the total of the \
         events that happened in its window.";
    NO_REPEAT "No Output Twice":
        "No result is published twice. Each sum that is published for a window is larger than the previous \
         one, even if the job recomputes the window after a crash.";
    COMPLETE "Every Event Counts":
        "Every event is eventually counted. The last sum published for each window includes all of that \
         window's events, regardless of the order in which they arrived.", eventually 2_000 * MS;
    DURABILITY "Durability":
        "The latest complete checkpoint is never lost, so the job can always roll back to it.", durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The number of published results that have been checked.
    checked: usize,
    /// The number of events in the operator's windows.
    counted: usize,
    /// Each source's offset.
    offsets: [u32; 2],
    /// When the wait for the missing sum began. It begins again while a source works through its log.
    since: Micros,
    /// Whether the effect of the current crash has been narrated.
    is_stall_told: bool,
    /// A window whose published sum is too small, with the sum that it should have.
    missing: Option<Sum>,
    /// The latest checkpoint that the sink has completed.
    completed: u32,
}

impl Properties for Task {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.check_checkpoint(seen, report);
        match seen.nodes[seen.node.index()].state.as_ref().map(|task| &task.role) {
            Some(Role::Source(source)) if source.offset != monitors.offsets[seen.node.index()] => {
                monitors.offsets[seen.node.index()] = source.offset;
                let disk = &seen.nodes[seen.node.index()].disk;
                if disk.appended == 0 || (source.offset as usize) < disk.log.len() {
                    monitors.since = seen.when.at;
                }
                monitors.narrate_stall(seen, report);
            }
            Some(Role::Operator(operator)) => {
                let events = &operator.windows.events;
                let before = std::mem::replace(&mut monitors.counted, events.len());
                if let Some((last, earlier)) = events.split_last()
                    && earlier.len() == before
                    && earlier.iter().any(|event| event.id == last.id)
                {
                    report.add_story_line(sentence!(story::COUNTED_TWICE, last.value));
                }
                return;
            }
            _ => {}
        }
        monitors.check_output(seen, report);
    }

    /// A result can just miss one checkpoint, and then has to wait for the next. A clock can run at half speed.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        config.every > 0 && 2 * (config.pace + config.every) + 10 * network.delay_max < 1_900 * MS
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.missing.map(|_| monitors.since)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let Sum { window, value } = monitors.missing.filter(|_| property == COMPLETE)?;
        Some(sentence!(story::MISSING, span(window), value))
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(ALL_ROLES);
        run.assume_no_message_loss();
        run.assume_no_duplicates();
    }
}

impl Monitors {
    fn check_checkpoint(&mut self, seen: &MonitorContext<Task>, report: &mut PropertyReport) {
        let at_sink = seen.nodes[SINK.index()].disk.completed;
        if at_sink <= self.completed && !seen.is_wipe {
            return;
        }
        self.completed = self.completed.max(at_sink);
        for task in [SOURCES[0], SOURCES[1], OPERATOR, SINK] {
            let disk = &seen.nodes[task.index()].disk;
            let has_part = match task {
                SINK => at_sink == self.completed,
                OPERATOR => saved(&disk.states, self.completed).is_some(),
                _ => saved(&disk.offsets, self.completed).is_some(),
            };
            if !has_part {
                let line = sentence!(story::CHECKPOINT_LOST, task, self.completed);
                report.add_violation(DURABILITY, &[task], line);
            }
        }
    }

    fn narrate_stall(&mut self, seen: &MonitorContext<Task>, report: &mut PropertyReport) {
        let mut tasks = [OPERATOR, SINK, SOURCES[0], SOURCES[1]].into_iter();
        let crashed = tasks.find(|task| seen.nodes[task.index()].state.is_none());
        if !self.is_stall_told
            && let Some(task) = crashed
        {
            let line = if SOURCES.contains(&task) { &story::WATERMARK_STUCK } else { &story::OUTPUT_STUCK };
            report.add_story_line(sentence!(line, seen.node, task));
        }
        self.is_stall_told = crashed.is_some();
    }

    fn check_output(&mut self, seen: &MonitorContext<Task>, report: &mut PropertyReport) {
        let nodes = seen.nodes;
        let appended = nodes.iter().map(|node| node.disk.appended).fold(0, u32::max);
        let mut totals = vec![0; ((END + appended) / LENGTH + 1) as usize];
        for event in SOURCES.iter().flat_map(|source| &nodes[source.index()].disk.log) {
            totals[event.window() as usize] += event.value;
        }

        let published = &nodes[SINK.index()].disk.published;
        let mut latest = vec![0; totals.len()];
        for (nth, Sum { window, value }) in published.iter().copied().enumerate() {
            let before = std::mem::replace(&mut latest[window as usize], value);
            let total = totals[window as usize];
            let facts = |other: u32| [value.into(), span(window).into(), other.into()];
            if nth >= self.checked && value > total {
                report.add_violation(NO_EXCESS, &[SINK], story::TOO_LARGE.fill_placeholders(facts(total)));
            }
            if nth >= self.checked && value <= before {
                report.add_violation(NO_REPEAT, &[SINK], story::REPEATED.fill_placeholders(facts(before)));
            }
        }
        self.checked = published.len();

        let short = (0..windows_due(seen) as usize).find(|window| latest[*window] < totals[*window]);
        let missing = short.map(|window| Sum { window: window as Window, value: totals[window] });
        if appended > 0 && missing != self.missing {
            self.since = seen.when.at;
        }
        self.missing = missing;
    }
}

/// Returns how many windows the events in the logs are enough to close. The later ones rightly stay open.
fn windows_due(seen: &MonitorContext<Task>) -> Window {
    let [a, b] = SOURCES.map(|source| {
        seen.nodes[source.index()].disk.log.iter().map(|event| event.time).fold(0, Minute::max)
    });
    a.min(b).saturating_sub(seen.config.lag as Minute).max(END) / LENGTH
}
