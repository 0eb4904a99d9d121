//! Chooses the event whose lines are marked.

use netsplit_engine::controls::Selection;
use netsplit_engine::player::{Player, queries};
use netsplit_lesson_format::algorithm::{Algorithm, Line};
use netsplit_sim::{EventKind, Execution, Input, When};

/// How many of the latest events are considered.
const EVENTS_CONSIDERED: u64 = 300;
/// During playback, marks stay for at least this many seconds, or twice as long if the page narrates their event.
const READING_SECONDS: f64 = 0.7;

/// Follows a run. After a step it marks exactly that step's lines, and during playback as many as a reader can take in.
#[derive(Default)]
pub struct Follower {
    execution: Option<Execution>,
    branch: usize,
    aim: Option<When>,
    /// Where the playhead stopped on its way to the last aim, and the event that was meant.
    reached: Option<(When, u64)>,
    /// The event that the page was narrating at the last update.
    narrated: Option<u64>,
    /// The real time until which the marks stay, in seconds.
    stays_until: f64,
}

impl Follower {
    /// Returns the marked event. It has no lines if the reader has stepped to an event that ran none.
    pub fn execution(&self) -> Option<&Execution> {
        self.execution.as_ref()
    }

    /// Marks the event at `when` once the player has sought it. The playhead can't stop between inputs that are given
    /// at the same instant, so it might end up a little further on.
    pub fn aim_at(&mut self, when: When) {
        self.aim = Some(when);
    }

    /// Returns the event that the reader has stepped to.
    fn step(&mut self, player: &Player) -> u64 {
        let here = player.current_instant();
        let is_input = |number| {
            let event = player.trace().event(number);
            event.is_some_and(|event| matches!(event.kind, EventKind::Command | EventKind::Start))
        };
        if let Some(aim) = self.aim
            && aim.at == here.at
            && aim <= here
            && (aim.events + 1..=here.events).all(is_input)
        {
            self.aim = None;
            self.reached = Some((here, aim.events));
        }
        self.reached.take_if(|(when, _)| *when != here);
        self.reached.map_or(here.events, |(_, event)| event)
    }

    /// Catches up with the player. A selected node or event takes precedence. `now` is the real time in seconds.
    pub fn update(&mut self, algorithm: &Algorithm, player: &Player, selection: Option<Selection>, now: f64) {
        if player.timeline.is_catching_up()
            || (player.pace.is_playing() && queries::is_slow_to_replay(&player.timeline))
        {
            self.execution = None;
            return;
        }
        let here = player.current_instant();
        let valid = first_event_of_this_listing(algorithm, player)..=here.events;
        let is_same_run = self.branch == player.timeline.branches.current_index();
        self.branch = player.timeline.branches.current_index();
        self.execution.take_if(|marked| !(is_same_run && valid.contains(&marked.when.events)));

        let narrated = player.sentence().and_then(|line| line.event);
        let mut news = None;
        if player.pace.is_playing() && narrated.is_some() && narrated != self.narrated {
            self.narrated = narrated;
            news = narrated;
        }
        if player.pace.is_playing() && news.is_none() && now < self.stays_until {
            return;
        }
        self.stays_until = now + READING_SECONDS * if news.is_some() { 2.0 } else { 1.0 };

        let is_followed = |node| !matches!(selection, Some(Selection::Node(chosen)) if chosen != node);
        let latest = player.trace().event(here.events);
        let is_step = !player.pace.is_playing()
            && latest.is_some_and(|event| event.at == here.at && is_followed(event.node));
        let step = self.step(player);
        self.execution = match selection {
            Some(Selection::Event(event)) if valid.contains(&event) => {
                queries::execution_of(&player.timeline, event)
            }
            _ if is_step && !valid.is_empty() => queries::execution_of(&player.timeline, step),
            _ => {
                let first = here.events.saturating_sub(EVENTS_CONSIDERED).max(*valid.start());
                let mut recent = queries::executions(&player.timeline, first, here);
                recent.retain(|execution| is_followed(execution.node));
                recent.iter().find(|execution| Some(execution.when.events) == news).or(recent.last()).cloned()
            }
        };
    }
}

/// Earlier events ran under other rules or in another variant, so their marks would be wrong in the present listing.
fn first_event_of_this_listing(algorithm: &Algorithm, player: &Player) -> u64 {
    let changes = queries::actions_so_far(&player.timeline).filter(|timed| {
        let Input::Set { key, .. } = &timed.input else { return false };
        let depends = |line: &Line| {
            line.rule == Some(key) || line.conditions.iter().any(|condition| condition.key == key)
        };
        algorithm.lines.iter().any(depends)
    });
    changes.last().map_or(1, |timed| timed.when.events.saturating_add(1))
}
