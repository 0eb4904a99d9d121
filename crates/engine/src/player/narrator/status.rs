//! The status at the playhead. Working it out can take a forecast, so it is cached: it is exact while the run is
//! paused and after an action, and follows within a fraction of a second while the run plays.

use super::Player;
use super::work::is_work;
use crate::status::{ViolationSummary, service_status};
use netsplit_sim::{Frame, ServiceState, Status, TimedInput, When};
use std::cell::RefCell;
use std::rc::Rc;

/// The shortest real time between two updates during playback, in seconds.
const UPDATE_SECONDS: f64 = 0.1;
/// The same for a large cluster, a program, or a speed above real time.
const COSTLY_UPDATE_SECONDS: f64 = 0.4;
const SMALL_CLUSTER_MAX: usize = 12;
/// If neither the story nor a node's role has changed, an update waits this many times as long.
const UNEVENTFUL_FACTOR: f64 = 4.0;

/// The status, and the parts in which the page shows it.
#[derive(Debug, PartialEq)]
pub struct StatusReport {
    pub status: Rc<Status>,
    /// What the system can do now, whether or not a property has been violated.
    pub service: Rc<Status>,
    pub violation: Option<ViolationSummary>,
    /// Whether the violation is unexpected, and nothing has been done to the run since.
    pub is_violation_news: bool,
    pub broken_assumptions: Vec<String>,
}

#[derive(Default)]
pub(super) struct StatusCache {
    entry: RefCell<Option<Entry>>,
    is_hidden: bool,
}

/// A report, and the moment that it describes.
struct Entry {
    report: Rc<StatusReport>,
    when: When,
    inputs: usize,
    violations: usize,
    story_lines: usize,
    frame: Rc<Frame>,
    age_seconds: f64,
}

impl StatusCache {
    /// Must be called when the playhead jumps, because it might land in a different run.
    pub fn forget(&mut self) {
        self.entry.take();
    }
}

impl Player {
    /// Returns the status at the playhead, which is blank while it is hidden. This is cheap enough for every frame.
    pub fn status(&self) -> Rc<Status> {
        let blank = || Rc::new(Status::new(ServiceState::Unknown, "", ""));
        self.status_report().map_or_else(blank, |report| report.status.clone())
    }

    /// Like [`Player::status`], but in parts. Returns `None` while the status is hidden.
    pub fn status_report(&self) -> Option<Rc<StatusReport>> {
        if self.is_status_hidden() {
            return None;
        }
        let mut entry = self.status.entry.borrow_mut();
        entry.take_if(|entry| self.is_outdated(entry));
        let entry = entry.get_or_insert_with(|| Entry {
            report: Rc::new(self.new_status_report()),
            when: self.current_instant(),
            inputs: self.inputs_at_playhead,
            violations: self.world().violation_count(),
            story_lines: self.story_line_count_at_playhead(),
            frame: self.frame(),
            age_seconds: 0.0,
        });
        Some(entry.report.clone())
    }

    pub fn is_status_hidden(&self) -> bool {
        self.status.is_hidden
    }

    /// Hides the status, the notes on the sides of a partition and the timeline's colours. They all tell the
    /// future, so they would give away the answer to a question.
    pub fn set_status_hidden(&mut self, is_hidden: bool) {
        self.revision += u64::from(is_hidden != self.status.is_hidden);
        self.status.is_hidden = is_hidden;
    }

    /// Notes that real time has passed, so that the status also catches up while the picture stands still.
    pub fn age_status(&mut self, seconds: f64) {
        if let Some(entry) = self.status.entry.get_mut() {
            entry.age_seconds += seconds;
        }
    }

    fn is_outdated(&self, entry: &Entry) -> bool {
        let now = self.current_instant();
        let branch = self.current_branch();
        if (entry.when, entry.inputs) == (now, self.inputs_at_playhead) {
            return false;
        }
        let new_inputs = branch.inputs.get(entry.inputs..self.inputs_at_playhead);
        let is_undisturbed = new_inputs.is_some_and(|inputs| inputs.iter().all(is_work))
            && entry.violations == self.world().violation_count();
        if !is_undisturbed || !(self.is_playing() || self.is_catching_up()) {
            return true;
        }
        let is_costly =
            self.node_names().len() > SMALL_CLUSTER_MAX || branch.has_slow_events() || self.speed() > 1.0;
        let interval = if is_costly { COSTLY_UPDATE_SECONDS } else { UPDATE_SECONDS };
        let has_news = || {
            entry.story_lines != self.story_line_count_at_playhead()
                || entry.frame.nodes.iter().zip(&self.frame.nodes).any(|(old, new)| old.glyph != new.glyph)
        };
        // Not every owner of a player reports real time, but the speed gives an estimate.
        let played =
            if self.speed() > 0.0 { now.at.abs_diff(entry.when.at) as f64 / 1e6 / self.speed() } else { 0.0 };
        let age = entry.age_seconds.max(played);
        age >= UNEVENTFUL_FACTOR * interval || age >= interval && has_news()
    }

    fn new_status_report(&self) -> StatusReport {
        let world = self.world();
        let branch = self.current_branch();
        let service = Rc::new(service_status(world));
        let violation = ViolationSummary::of(self.lab(), world);
        let is_news = |violation: &ViolationSummary| {
            // Playback pauses at a violation, so the reader's next action has the very same instant.
            let is_later = |(place, timed): (usize, &TimedInput)| {
                timed.when.at > violation.when.at
                    || timed.when >= violation.when
                        && self.is_by_reader(timed)
                        && !branch.violating_inputs.contains(&place)
            };
            let mut inputs = branch.inputs[..self.inputs_at_playhead].iter().enumerate();
            branch.violations.contains(&violation.when)
                && !inputs.rfind(|(_, timed)| !is_work(timed)).is_some_and(is_later)
        };
        let assumptions = world.broken_assumptions();
        StatusReport {
            status: violation
                .as_ref()
                .map_or_else(|| service.clone(), |it| Rc::new(it.followed_by(&service))),
            is_violation_news: violation.as_ref().is_some_and(is_news),
            broken_assumptions: assumptions.iter().map(|line| line.plain_text(self.node_titles())).collect(),
            service,
            violation,
        }
    }
}
