//! Keeps a lab busy once its script has ended, and hands the run over to the reader when they act.
//!
//! The head asks the lab for work at fixed times and records it as inputs. A replay therefore needs only the
//! inputs, and a link keeps its meaning if the lab later chooses its work differently.

use super::{Branch, Cues, Player};
use crate::scenario::INPUTS_MAX;
use netsplit_sim::{Input, Micros, TimedInput, When};
use netsplit_text::t;

/// After this much work in a row, no more comes until the reader acts. At the automatic speed, that takes hours.
const UNATTENDED_WORK_MAX: usize = 5_000;
/// A run with this many inputs gets no more work, which leaves room in its link for the reader.
const BUSY_INPUTS_MAX: usize = INPUTS_MAX / 2;

/// What a run in a comparison knows about the other run.
#[derive(Clone, Copy, Default)]
pub(super) struct Partner {
    pub work_interval: Option<Micros>,
}

pub(super) fn is_work(timed: &TimedInput) -> bool {
    matches!(timed.input, Input::Work { .. })
}

/// Where an input came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The script of a scene or a challenge.
    Script,
    /// The lab's ongoing work.
    Work,
    /// The reader, or whoever made the link.
    Reader,
}

/// When a branch asks its lab for work. Both times are in µs.
#[derive(Clone, Copy, Debug)]
pub(super) struct WorkSchedule {
    /// No work is added up to this time, which belongs to the script or to the link.
    after: Micros,
    next: Micros,
}

impl WorkSchedule {
    /// A fork drops the rest of the script or link, so its work has nothing to wait for.
    pub fn forked_at(self, at: Micros) -> Self {
        WorkSchedule { after: self.after.min(at), ..self }
    }
}

/// If a run with these inputs gets no more work, returns the explanation for the reader.
fn work_limit(inputs: &[TimedInput]) -> Option<&'static str> {
    if inputs.len() >= BUSY_INPUTS_MAX {
        return Some(t!(
            "Automatic requests have stopped so that this run still fits in a link. Start a new run."
        ));
    }
    let latest = &inputs[inputs.len().checked_sub(UNATTENDED_WORK_MAX)?..];
    latest
        .iter()
        .all(is_work)
        .then(|| t!("Automatic requests have stopped after a long run. They resume with your next action."))
}

impl Branch {
    pub fn origin_of(&self, timed: &TimedInput) -> Origin {
        let is_same =
            |scripted: &TimedInput| scripted.when.at == timed.when.at && scripted.input == timed.input;
        match timed.input {
            Input::Work { .. } => Origin::Work,
            _ if self.script.iter().any(is_same) => Origin::Script,
            _ => Origin::Reader,
        }
    }

    /// Whether the reader has acted in this run.
    pub fn is_readers_own(&self) -> bool {
        self.inputs.iter().any(|timed| self.origin_of(timed) == Origin::Reader)
    }

    /// Starts the ongoing work, but not until after the time `after`. A challenge gets none, because work could
    /// win or spoil it.
    pub(super) fn start_work(&mut self, after: Micros) {
        if self.setup.goal.is_none() {
            // A link that was made after rewinding has work beyond its moment, which must stay in the link.
            let given = self.inputs.iter().rfind(|timed| is_work(timed));
            let after = after.max(given.map_or(0, |timed| timed.when.at));
            self.work = Some(WorkSchedule { after, next: 0 });
            self.schedule_work();
        }
    }

    /// Finds the first time for work that lies beyond the head and all inputs.
    pub(super) fn schedule_work(&mut self) {
        let Some(work) = &mut self.work else { return };
        let last_input = self.inputs.last().map_or(0, |timed| timed.when.at);
        let after = work.after.max(self.head.when().at).max(last_input);
        let interval = self.head.work_interval().filter(|_| work_limit(&self.inputs).is_none());
        work.next = interval.map_or(Micros::MAX, |every| (after / every + 1).saturating_mul(every));
    }

    pub(super) fn next_work(&self) -> Option<When> {
        self.work.filter(|work| work.next < Micros::MAX).map(|work| When::after_all_events_at(work.next))
    }

    /// Adds the work that is due at the head. While messages wait to be delivered by hand, the reader gives the work.
    pub(super) fn add_work(&mut self) {
        if !self.head.holds_messages() {
            let when = When::after_all_events_at(self.head.when().at);
            self.inputs.extend(self.head.ongoing_work().into_iter().map(|input| TimedInput { when, input }));
        }
        self.schedule_work();
    }

    /// Whether the head has only added this input ahead of what the reader has seen.
    pub(super) fn is_unseen_work(&self, timed: &TimedInput) -> bool {
        is_work(timed)
            && timed.when > self.recording_end
            && self.work.is_some_and(|work| timed.when.at > work.after)
    }
}

impl Player {
    /// Lets the lab's ongoing work follow the scene, or the moment that a link shows.
    pub fn start_work(&mut self) {
        let branch = self.current_branch();
        let scene =
            branch.setup.scene.and_then(|id| self.lab().scene(id)).filter(|_| !branch.is_readers_own());
        let after = scene.map_or(0, |scene| scene.until).max(self.destination().at);
        self.branches[self.active].start_work(after);
        self.keeps_new_runs_busy = true;
    }

    /// Forks a branch on which the reader can experiment. It has ongoing work, but not the rest of the script.
    pub fn fork_for_reader(&mut self) {
        self.apply_change(t!("your turn"), None, true);
        // Undoing the fork would put the reader back on a branch that isn't theirs.
        self.undo.clear();
        let now = self.current_instant().at;
        self.branches[self.active].start_work(now);
    }

    /// Returns the inputs up to the playhead that aren't ongoing work.
    pub fn actions_so_far(&self) -> impl Iterator<Item = &TimedInput> {
        self.current_branch().inputs[..self.inputs_at_playhead].iter().filter(|timed| !is_work(timed))
    }

    /// If the ongoing work has run out by the playhead, returns the explanation for the reader.
    pub fn work_limit(&self) -> Option<&'static str> {
        let branch = self.current_branch();
        branch
            .work
            .filter(|work| work.next == Micros::MAX && self.inputs_at_playhead == branch.inputs.len())?;
        work_limit(&branch.inputs)
    }

    /// Ends the script's faults and repairs, because they would be mistaken for effects of the reader's `input`.
    /// Somebody who changes a setting wants to see what that does to the scene, so the script then continues.
    pub(super) fn hand_over(&mut self, input: &Input) {
        let place = self.inputs_at_playhead;
        let now = self.current_instant().at;
        let branch = &mut self.branches[self.active];
        // The rest of a test would judge the program as if the reader had done nothing.
        if branch.setup.lab.module().is_some() {
            branch.inputs.truncate(place);
            if branch.work.is_some() || self.cues != Cues::None || self.partner.is_some() {
                branch.start_work(now);
            }
            return;
        }
        let is_guided = self.cues == Cues::None && self.partner.is_none();
        if is_guided || branch.setup.goal.is_some() || matches!(input, Input::Set { .. }) {
            return;
        }
        let mut later = branch.inputs.split_off(place);
        // The second run of a comparison can have a copy of the script without having the scene.
        let is_scripted = |timed: &TimedInput| match branch.origin_of(timed) {
            Origin::Script => true,
            Origin::Work => false,
            Origin::Reader => self.partner.is_some(),
        };
        later.retain(|timed| !is_scripted(timed) || outlives_script(&timed.input));
        branch.inputs.append(&mut later);
        // More work on one side would distort the numbers that are compared.
        if self.partner.is_none_or(|partner| partner.work_interval == branch.head.work_interval()) {
            branch.start_work(now);
        }
    }
}

/// Requests, and whatever returns the settings and the delays to normal, still come after the reader has acted.
fn outlives_script(input: &Input) -> bool {
    match input {
        Input::Set { key, value } => !matches!(key.as_str(), "loss" | "duplicate") || *value == 0,
        _ => matches!(
            input,
            Input::Command { .. } | Input::ClearRules | Input::Hold(false) | Input::Deliver(_)
        ),
    }
}
