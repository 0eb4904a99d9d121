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
        let is_input = |n| {
            player.trace().event(n).is_some_and(|it| matches!(it.kind, EventKind::Command | EventKind::Start))
        };
        let is_reached =
            |aim: &When| aim.at == here.at && *aim <= here && (aim.events + 1..=here.events).all(is_input);
        let aim = self.aim.take_if(|aim| is_reached(aim));
        self.reached = aim.map(|aim| (here, aim.events)).or(self.reached).filter(|(when, _)| *when == here);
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
        let is_same_run =
            std::mem::replace(&mut self.branch, player.timeline.branches.current_index()) == self.branch;
        self.execution.take_if(|it| !(is_same_run && valid.contains(&it.when.events)));
        let narrated = player.sentence().and_then(|line| line.event).filter(|_| player.pace.is_playing());
        let news = narrated.filter(|event| self.narrated.replace(*event) != narrated);
        if player.pace.is_playing() && news.is_none() && now < self.stays_until {
            return;
        }
        self.stays_until = now + READING_SECONDS * if news.is_some() { 2.0 } else { 1.0 };
        let is_followed = |node| !matches!(selection, Some(Selection::Node(chosen)) if chosen != node);
        let is_step = !player.pace.is_playing()
            && player.trace().event(here.events).is_some_and(|it| it.at == here.at && is_followed(it.node));
        let step = self.step(player);
        self.execution = match selection {
            Some(Selection::Event(event)) if valid.contains(&event) => {
                queries::execution_of(&player.timeline, event)
            }
            _ if is_step && !valid.is_empty() => queries::execution_of(&player.timeline, step),
            _ => {
                let first = here.events.saturating_sub(EVENTS_CONSIDERED).max(*valid.start());
                let mut recent = queries::executions(&player.timeline, first, here);
                recent.retain(|it| is_followed(it.node));
                recent.iter().find(|it| Some(it.when.events) == news).or(recent.last()).cloned()
            }
        };
    }
}

/// Earlier events ran under other rules or in another variant, so their marks would be wrong in the present listing.
fn first_event_of_this_listing(algorithm: &Algorithm, player: &Player) -> u64 {
    let changes = queries::actions_so_far(&player.timeline).filter(|timed| {
        let Input::Set { key, .. } = &timed.input else { return false };
        let depends = |line: &Line| line.rule == Some(key) || line.conditions.iter().any(|it| it.key == key);
        algorithm.lines.iter().any(depends)
    });
    changes.last().map_or(1, |timed| timed.when.events.saturating_add(1))
}
