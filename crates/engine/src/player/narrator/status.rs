//! The status at the playhead. It rests on a forecast, which is too slow to make for every frame of playback.
//!
//! So each frame with new events gets its own words for the latest forecast, and that forecast is void as soon as
//! its [premises](netsplit_sim::Sim::premises) change. Time renews only what no frame shows. While the run is paused
//! and after an action, the forecast is exact.

use crate::player::input_kinds::is_work;
use crate::player::pace::Pace;
use crate::player::slices::timed;
use crate::player::timeline::Timeline;
use crate::status::failure::shows_failure;
use crate::status::retell::{CanSay, looking_ahead, mentions, restricted, restricted_violation};
use crate::status::{ViolationSummary, is_on_failing_side, service_status_from};
use netsplit_sim::{
    Condition, Frame, Micros, Need, NodeId, Outlook, Picture, Reach, ServiceState, Status, TimedInput, When,
};
use std::cell::RefCell;
use std::rc::Rc;

/// The shortest real time between two routine forecasts during playback, in seconds.
const UPDATE_SECONDS: f64 = 0.1;
/// The same for a large cluster, a program, or a speed above real time.
const COSTLY_UPDATE_SECONDS: f64 = 0.4;
const SMALL_CLUSTER_MAX: usize = 12;
/// If neither the story nor a node's role has changed, a forecast waits this many times as long.
const UNEVENTFUL_FACTOR: f64 = 4.0;
/// Each forecast that changes nothing doubles the waits, up to this factor. A milestone or a new role ends them.
const BACKOFF_MAX: f64 = 4.0;
/// After a slow forecast, the next one waits this many times as long as it took, which keeps the picture moving.
const REST_FACTOR: f64 = 10.0;
/// A void forecast is replaced without a rest, unless earlier ones have left more than this many seconds of it owing.
const OWED_SECONDS_MAX: f64 = 2.0;
/// If the words take longer than this many seconds, some frames keep the previous ones.
const WORDS_SECONDS: f64 = 0.002;
/// A remedy can stop working, as when a message is lost for good, so it's only kept for this many seconds.
const REMEDY_SECONDS: f64 = 2.0;
/// If the search was slow, its remedy is kept for this many times as long as it took.
const REMEDY_REST_FACTOR: f64 = 100.0;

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

impl StatusReport {
    fn new(timeline: &Timeline, titles: &[String], service: Rc<Status>) -> Self {
        let world = timeline.world();
        let violation = ViolationSummary::of(world);
        let is_news = violation.as_ref().is_some_and(|it| is_violation_news(timeline, it.when));
        let broken = world.broken_assumptions().iter().map(|line| line.plain_text(titles)).collect();
        StatusReport::from_parts(service, violation, is_news, broken)
    }

    fn from_parts(
        service: Rc<Status>,
        violation: Option<ViolationSummary>,
        is_violation_news: bool,
        broken_assumptions: Vec<String>,
    ) -> Self {
        let status =
            violation.as_ref().map_or_else(|| service.clone(), |it| Rc::new(it.in_place_of(&service)));
        StatusReport { status, service, violation, is_violation_news, broken_assumptions }
    }

    /// Returns the report without the words that can't be said to its reader.
    #[must_use]
    pub fn restricted(&self, can_say: CanSay) -> Self {
        StatusReport::from_parts(
            Rc::new(restricted(&self.service, can_say)),
            self.violation.as_ref().map(|own| restricted_violation(own, can_say)),
            self.is_violation_news,
            self.broken_assumptions.iter().filter(|line| can_say(line)).cloned().collect(),
        )
    }

    fn looking_ahead(&self) -> Self {
        StatusReport::from_parts(
            Rc::new(looking_ahead(&self.service)),
            self.violation.clone(),
            self.is_violation_news,
            self.broken_assumptions.clone(),
        )
    }
}

/// Fits a report to the stage. It names no `hidden` node, and isn't green in the present tense beside a failure.
pub(super) fn beside_stage(
    mut report: Rc<StatusReport>,
    timeline: &Timeline,
    titles: &[String],
    hidden: &[NodeId],
) -> Rc<StatusReport> {
    if !hidden.is_empty() {
        let hidden_titles = || hidden.iter().filter_map(|node| titles.get(node.index()));
        report = Rc::new(report.restricted(&|text| !hidden_titles().any(|title| mentions(text, title))));
    }
    let playhead = &timeline.playhead;
    let has_failure =
        |picture: Rc<Picture>| shows_failure(&picture, timeline.world(), playhead.time_us(), hidden);
    if report.service.state.is_green() && playhead.picture().is_some_and(has_failure) {
        report = Rc::new(report.looking_ahead());
    }
    report
}

fn is_violation_news(timeline: &Timeline, violation: When) -> bool {
    let branch = timeline.current_branch();
    // Playback pauses at a violation, so the reader's next action has the very same instant.
    let is_later = |(place, timed): (usize, &TimedInput)| {
        timed.when.at > violation.at
            || timed.when >= violation
                && timeline.is_by_reader(timed)
                && !branch.violating_inputs.contains(&place)
    };
    let mut inputs = timeline.applied_inputs().iter().enumerate();
    branch.violations.contains(&violation)
        && !inputs.rfind(|(_, timed)| !is_work(timed)).is_some_and(is_later)
}

#[derive(Default)]
pub(super) struct StatusCache {
    entry: RefCell<Option<Entry>>,
    pub omits_remedy: bool,
}

impl StatusCache {
    pub fn report(&self, timeline: &Timeline, pace: &Pace, titles: &[String]) -> Rc<StatusReport> {
        let mut entry = self.entry.borrow_mut();
        let outdated = entry.take_if(|entry| !entry.keep_up(timeline, pace, titles));
        let previous = outdated.filter(|entry| entry.has_only_played_on(timeline, pace));
        let forecast = || Entry::new(timeline, pace, titles, previous, !self.omits_remedy);
        entry.get_or_insert_with(forecast).report.clone()
    }

    pub fn reach(&self) -> Option<Reach> {
        self.entry.borrow().as_ref()?.outlook.reach()
    }

    /// Returns the time of the latest forecast, if all forecasts since the time `at` have found the same state.
    pub fn steady_after(&self, at: Micros) -> Option<Micros> {
        self.entry.borrow().as_ref().filter(|entry| entry.steady_since <= at).map(|entry| entry.when.at)
    }

    pub fn age(&mut self, seconds: f64) {
        if let Some(entry) = self.entry.get_mut() {
            entry.age_seconds += seconds;
        }
    }
}

/// A forecast, the moment at which it was made, and its latest report.
struct Entry {
    report: Rc<StatusReport>,
    outlook: Outlook,
    premises: Option<(Condition, Vec<Need>)>,
    standing: Standing,
    /// The numbers of events and inputs that the report's words are about.
    worded_at: (u64, usize),
    /// By how much the latest words overran [`WORDS_SECONDS`], less the frames that have gone without since.
    words_overrun: f64,
    wants_remedy: bool,
    without_remedy: Rc<Status>,
    jumps: u64,
    when: When,
    /// The time of the first forecast that found this state, while the run has only played on.
    steady_since: Micros,
    inputs: usize,
    violations: usize,
    story_lines: usize,
    frame: Rc<Frame>,
    age_seconds: f64,
    cost_seconds: f64,
    /// The rest that earlier forecasts were still owed when this one was made.
    owed_seconds: f64,
    /// The age at which the remedy has to be found again.
    remedy_seconds: f64,
    /// See [`BACKOFF_MAX`].
    backoff: f64,
}

/// What the frames since a forecast have shown of it.
#[derive(Clone, Copy, PartialEq)]
enum Standing {
    Unchanged,
    Reworded,
    Void,
}

impl Entry {
    /// The search for a remedy is the slowest part, so an outage keeps that of the `previous` entry for a while.
    fn new(
        timeline: &Timeline,
        pace: &Pace,
        titles: &[String],
        mut previous: Option<Entry>,
        wants_remedy: bool,
    ) -> Self {
        let world = timeline.world();
        let premises = world.premises();
        let mut outlook = Outlook::default();
        let (without_remedy, mut cost_seconds) =
            timed(|| Rc::new(service_status_from(world, &mut outlook, false)));
        let mut kept = previous.as_mut().filter(|it| {
            it.age_seconds < it.remedy_seconds
                && it.without_remedy == without_remedy
                && it.premises == premises
        });
        let mut service = without_remedy.clone();
        if wants_remedy && service.state.is_outage() {
            if let Some(kept) = &mut kept {
                outlook = std::mem::take(&mut kept.outlook);
            }
            let (status, seconds) = timed(|| service_status_from(world, &mut outlook, true));
            service = Rc::new(status);
            cost_seconds += seconds;
        }
        let full_time = REMEDY_SECONDS.max(REMEDY_REST_FACTOR * cost_seconds);
        let remedy_seconds = kept.map_or(full_time, |kept| kept.remedy_seconds - kept.age_seconds);
        let when = timeline.current_instant();
        let same_state = previous.as_ref().filter(|previous| previous.report.service.state == service.state);
        let steady_since = same_state.map_or(when.at, |previous| previous.steady_since);
        let owed_seconds =
            previous.as_ref().map_or(0.0, |it| (it.rest_seconds() - it.age(timeline, pace)).max(0.0));
        let unchanged = previous.filter(|previous| previous.without_remedy == without_remedy);
        let is_about_to_change = matches!(service.state, ServiceState::Recovering | ServiceState::Unknown);
        let steady = unchanged.filter(|_| !is_about_to_change);
        Entry {
            report: Rc::new(StatusReport::new(timeline, titles, service)),
            outlook,
            premises,
            standing: Standing::Unchanged,
            worded_at: (when.events, timeline.applied_inputs().len()),
            words_overrun: 0.0,
            wants_remedy,
            without_remedy,
            jumps: timeline.playhead.jump_count(),
            when,
            steady_since,
            inputs: timeline.applied_inputs().len(),
            violations: world.violation_count(),
            story_lines: timeline.story_line_count_at_playhead(),
            frame: timeline.frame().clone(),
            age_seconds: 0.0,
            cost_seconds,
            owed_seconds,
            remedy_seconds,
            backoff: steady.map_or(1.0, |previous| BACKOFF_MAX.min(2.0 * previous.backoff)),
        }
    }

    /// Whether the run is playing, and nothing but its ongoing work has come since this entry.
    fn has_only_played_on(&self, timeline: &Timeline, pace: &Pace) -> bool {
        self.jumps == timeline.playhead.jump_count()
            && timeline.applied_inputs().get(self.inputs..).is_some_and(|new| new.iter().all(is_work))
            && self.violations == timeline.world().violation_count()
            && (pace.is_playing() || timeline.is_catching_up())
    }

    /// Not every owner of a player reports real time, but the speed gives an estimate.
    fn age(&self, timeline: &Timeline, pace: &Pace) -> f64 {
        let played = timeline.current_instant().at.abs_diff(self.when.at) as f64 / 1e6;
        self.age_seconds.max(if pace.usual_speed() > 0.0 { played / pace.usual_speed() } else { 0.0 })
    }

    fn rest_seconds(&self) -> f64 {
        self.owed_seconds + REST_FACTOR * self.cost_seconds
    }

    /// Brings the report up to the playhead, and returns `false` if that takes a new forecast.
    fn keep_up(&mut self, timeline: &Timeline, pace: &Pace, titles: &[String]) -> bool {
        let now = timeline.current_instant();
        let inputs = timeline.applied_inputs().len();
        if self.jumps == timeline.playhead.jump_count() && self.when == now && self.inputs == inputs {
            return true;
        }
        if !self.has_only_played_on(timeline, pace) {
            return false;
        }
        if self.worded_at != (now.events, inputs) {
            self.worded_at = (now.events, inputs);
            if self.words_overrun <= 0.0 {
                let ((), overrun) = timed(|| self.reword(timeline, titles));
                self.words_overrun = overrun;
            }
            self.words_overrun -= WORDS_SECONDS;
        }
        !self.is_forecast_due(timeline, pace)
    }

    fn reword(&mut self, timeline: &Timeline, titles: &[String]) {
        let world = timeline.world();
        let service = (world.premises() == self.premises)
            .then(|| service_status_from(world, &mut self.outlook, self.wants_remedy));
        match service.filter(|service| service.state == self.report.service.state) {
            None => self.standing = Standing::Void,
            Some(service) if service == *self.report.service => {}
            Some(service) => {
                self.report = Rc::new(StatusReport::new(timeline, titles, Rc::new(service)));
                self.standing = Standing::Reworded;
            }
        }
    }

    fn is_forecast_due(&self, timeline: &Timeline, pace: &Pace) -> bool {
        let is_costly = timeline.world().node_names().len() > SMALL_CLUSTER_MAX
            || timeline.current_branch().has_slow_events()
            || pace.speed() > 1.0;
        let interval = if is_costly { COSTLY_UPDATE_SECONDS } else { UPDATE_SECONDS };
        let age = self.age(timeline, pace);
        if self.standing == Standing::Void {
            return self.owed_seconds - age <= OWED_SECONDS_MAX;
        }
        let wait = self.backoff * interval;
        let has_new_lines = self.story_lines != timeline.story_line_count_at_playhead();
        let is_due = age >= UNEVENTFUL_FACTOR * wait
            || age >= wait && has_new_lines
            || self.standing == Standing::Reworded && (!is_costly || age >= interval)
            || age >= interval && self.has_missed_news(timeline);
        is_due && age >= self.rest_seconds()
    }

    /// A side that can't work keeps trying in vain, so what happens there isn't news.
    fn has_missed_news(&self, timeline: &Timeline) -> bool {
        let matters = |node: NodeId| !is_on_failing_side(&self.report.service, node);
        let mut nodes = self.frame.nodes.iter().zip(&timeline.frame().nodes);
        let mut lines =
            timeline.trace().story_lines(self.story_lines..timeline.story_line_count_at_playhead());
        lines.any(|(_, told)| told.line.milestone.is_some() && told.node.is_none_or(matters))
            || nodes.any(|(old, new)| old.glyph != new.glyph && matters(new.id))
    }
}
