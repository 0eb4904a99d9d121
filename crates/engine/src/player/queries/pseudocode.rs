//! Finds out which lines of pseudocode a run executes. Recording them all the time would slow down every run, so
//! the events in question are replayed on demand.

use super::retention::replay_inputs_until;
use super::{Player, Setup};
use crate::scenario::Scenario;
use netsplit_sim::{Execution, MS, Micros, SettingError, Sim, Trace, When};

/// How far a search for a line looks ahead, in µs and in events.
const SEARCH_TIME: Micros = 30_000 * MS;
const SEARCH_EVENTS: u64 = 20_000;
/// The search stops to look at what it has recorded after this many events.
const EVENTS_PER_LOOK: u64 = 250;

impl Player {
    /// Returns what the events from number `first` up to `until` ran, which must not lie after the playhead.
    /// Events that ran no line are left out.
    pub fn executions(&self, first: u64, until: When) -> Vec<Execution> {
        let branch = self.current_branch();
        let snapshot = branch.last_snapshot(|snapshot| snapshot.world.when().events < first.max(1));
        let mut world = snapshot.world.fork();
        let mut seen = snapshot.inputs;
        let inputs = &branch.inputs[..self.inputs_at_playhead];
        let mut trace = Trace::of_pseudocode(first);
        replay_inputs_until(&mut *world, &mut seen, inputs, until, Some(&mut trace));
        trace.executions
    }

    /// Returns what one event ran, even if that is no line at all.
    pub fn execution_of(&self, event: u64) -> Option<Execution> {
        let when = self.instant_after_event(event)?;
        let node = self.trace().event(event)?.node;
        let found = self.executions(event, when).into_iter().find(|it| it.when == when);
        found.or(Some(Execution { when, node, lines: Vec::new() }))
    }

    /// Whether the reader is in a lesson or a challenge, which an example would spoil.
    pub fn is_guided(&self) -> bool {
        self.protected.is_some() || self.current_branch().setup.goal.is_some()
    }

    /// Whether [`Player::executions`] can take longer than a frame.
    pub fn is_slow_to_replay(&self) -> bool {
        self.frame.is_swarm() || self.current_branch().has_sparse_snapshots()
    }

    /// Switches to a new run of `example`, which gets no ongoing work before the instant that it shows.
    ///
    /// # Errors
    /// Fails if the settings are invalid. The player is then left unchanged.
    pub fn add_example(&mut self, example: &Scenario) -> Result<(), SettingError> {
        let origin = self.current_branch().returns_to.unwrap_or(self.active);
        self.add_run(Setup::from_scenario(self.lab(), example), example.inputs.clone())?;
        self.branches[self.active].returns_to = Some(origin);
        // A scene's work already waits for its end.
        if example.scene.is_none() {
            self.branches[self.active].start_work(example.shown.at);
        }
        // A scene can open after that instant, and the reader hasn't seen what lies between.
        if example.shown < self.current_instant() {
            self.replay_to(example.shown);
            self.branches[self.active].recording_end = self.current_instant();
        }
        Ok(())
    }

    /// Returns the instant after the next event whose execution `is_wanted`, if one comes soon. `is_wanted` also gets
    /// the world as it is shortly afterwards.
    pub fn next_execution(&mut self, is_wanted: &dyn Fn(&Execution, &dyn Sim) -> bool) -> Option<When> {
        let here = self.current_instant();
        let mut world = self.world().fork();
        let mut seen = self.inputs_at_playhead;
        let branch = &mut self.branches[self.active];
        while world.when().events < here.events + SEARCH_EVENTS {
            let until = When { at: here.at + SEARCH_TIME, events: world.when().events + EVENTS_PER_LOOK };
            // Only the head adds the ongoing work.
            branch.record_until(until);
            let inputs = &branch.inputs[..branch.head_inputs];
            let mut trace = Trace::of_pseudocode(0);
            replay_inputs_until(&mut *world, &mut seen, inputs, until, Some(&mut trace));
            let found = trace.executions.iter().find(|execution| is_wanted(execution, &*world));
            if found.is_some() || world.when().events < until.events {
                return found.map(|execution| execution.when);
            }
        }
        None
    }
}
