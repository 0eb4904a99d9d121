//! The instants at which an example's steps end.

use super::run_so_far;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::Scenario;
use netsplit_sim::When;

/// The run at the end of each step. Steps that continue a run share its inputs, so memory grows only with the text.
#[derive(Default)]
pub struct Ends {
    /// Each run, up to its last end, and the player's branch that it comes from.
    runs: Vec<(Scenario, usize)>,
    ends: Vec<End>,
}

struct End {
    /// An index into `runs`.
    run: usize,
    /// How many of the run's inputs have been applied.
    inputs: usize,
    shown: When,
}

impl Ends {
    /// Adds the player's instant. All ends must come from one player, which only moves forwards within a branch.
    pub fn push(&mut self, player: &Player) {
        let branch = player.timeline.branches.current_index();
        let inputs = player.timeline.applied_inputs();
        match self.runs.last_mut() {
            Some((run, of)) if *of == branch => run.inputs.extend_from_slice(&inputs[run.inputs.len()..]),
            _ => self.runs.push((Scenario { run_check: None, ..run_so_far(player) }, branch)),
        }
        self.ends.push(End {
            run: self.runs.len() - 1,
            inputs: inputs.len(),
            shown: player.timeline.destination(),
        });
    }

    /// Returns the run at the end of a step. It has no check, so it is no recording.
    pub fn get(&self, step: usize) -> Option<Scenario> {
        let end = self.ends.get(step)?;
        let mut run = self.runs[end.run].0.clone();
        run.inputs.truncate(end.inputs);
        run.shown = end.shown;
        Some(run)
    }

    pub fn runs(&self) -> impl Iterator<Item = Scenario> {
        (0..self.ends.len()).filter_map(|step| self.get(step))
    }

    pub fn instants(&self) -> impl DoubleEndedIterator<Item = When> + ExactSizeIterator {
        self.ends.iter().map(|end| end.shown)
    }
}
