//! Takes inputs from one run into another with a different number of nodes. A node is known by its name.

use crate::lab::{Lab, Settings};
use crate::player::Player;
use crate::scenario::text::InputFormat;
use crate::scenario::{Scenario, ScenarioError};
use netsplit_sim::{DelayRule, Health, Input, MessageId, NodeId, NodeSet, TimedInput, When};

/// The nodes' names in the old run and in the new one, indexed by id.
#[derive(Clone, Copy)]
pub struct Renumbering<'a> {
    pub old: &'a [String],
    pub new: &'a [String],
}

impl Renumbering<'_> {
    /// Returns the same input for the new run, unless it needs a node that has gone.
    pub fn input(self, input: &Input) -> Option<Input> {
        let mut input = input.clone();
        match &mut input {
            Input::Crash(node)
            | Input::Restart(node)
            | Input::Pause(node)
            | Input::Resume(node)
            | Input::Wipe(node)
            | Input::Stall(node)
            | Input::Unstall(node)
            | Input::Timeout(node)
            | Input::Byzantine(node, _)
            | Input::Skew { node, .. }
            | Input::Command { node, .. }
            | Input::Work { node, .. } => *node = self.node(*node)?,
            Input::Drop(MessageId { from, to, .. })
            | Input::Duplicate(MessageId { from, to, .. })
            | Input::Postpone(MessageId { from, to, .. }, _)
            | Input::Deliver(MessageId { from, to, .. }) => {
                *from = self.node(*from)?;
                *to = self.node(*to)?;
            }
            Input::Rule(DelayRule { from, to, .. }) => {
                *from = self.nodes(from)?;
                *to = self.nodes(to)?;
            }
            Input::Cut { sides, .. } => *sides = self.sides(sides)?,
            Input::Heal(_)
            | Input::HealAll
            | Input::Set { .. }
            | Input::ClearRules
            | Input::Hold(_)
            | Input::Reseed(_) => {}
        }
        Some(input)
    }

    fn node(self, node: NodeId) -> Option<NodeId> {
        let name = self.old.get(node.index())?;
        self.new.iter().position(|other| other == name).map(NodeId::from)
    }

    /// Returns `None` if all of `nodes` have gone, because an empty set means every node.
    fn nodes(self, nodes: &NodeSet) -> Option<NodeSet> {
        let left: NodeSet = nodes.iter().filter_map(|node| self.node(node)).collect();
        (left.is_empty() == nodes.is_empty()).then_some(left)
    }

    /// A new node joins the largest side of a complete partition, which it would otherwise bridge.
    fn sides(self, old: &[NodeSet]) -> Option<Vec<NodeSet>> {
        let mut sides: Vec<NodeSet> = old.iter().filter_map(|side| self.nodes(side)).collect();
        if old.iter().map(NodeSet::len).sum::<usize>() == self.old.len() {
            let largest = sides.iter_mut().max_by_key(|side| side.len())?;
            for (index, _) in self.new.iter().enumerate().filter(|(_, name)| !self.old.contains(name)) {
                largest.insert(NodeId::from(index));
            }
        }
        (sides.len() >= 2).then_some(sides)
    }
}

/// Returns the inputs of `run` for a run with other settings or another seed. They keep their times, but not their
/// counts of events, which the new run would reach too soon or too late.
///
/// # Errors
/// Fails if the settings are invalid, or lack a node that an input needs.
pub fn carry_over_inputs(
    lab: &Lab,
    run: &Scenario,
    settings: &Settings,
) -> Result<Vec<TimedInput>, ScenarioError> {
    let old = lab.build(&run.settings, run.seed)?;
    let new = lab.build(settings, run.seed)?;
    let renumbering = Renumbering { old: old.node_names(), new: new.node_names() };
    let mut inputs = Vec::new();
    for timed in &run.inputs {
        let Some(input) = renumbering.input(&timed.input) else {
            return Err(ScenarioError::MissingNode(
                InputFormat { lab, nodes: renumbering.old }.print(&timed.input),
            ));
        };
        inputs.push(TimedInput { when: by_time(timed.when), input });
    }
    Ok(inputs)
}

/// Like [`carry_over_inputs`], for the player's run. Inputs for nodes that have gone are left out.
pub fn inputs_that_fit(player: &Player, settings: &Settings) -> Vec<TimedInput> {
    let branch = player.current_branch();
    let Ok(new) = player.lab().build(settings, branch.setup.seed) else { return Vec::new() };
    let renumbering = Renumbering { old: player.node_names(), new: new.node_names() };
    let mut inputs = Vec::new();
    for timed in &branch.inputs {
        let input = renumbering.input(&timed.input).filter(|input| player.lab().check(&*new, input).is_ok());
        inputs.extend(input.map(|input| TimedInput { when: by_time(timed.when), input }));
    }
    inputs
}

fn by_time(when: When) -> When {
    // Every run has an instant before its first event.
    if when == When::default() { when } else { When::after_all_events_at(when.at) }
}

/// Returns the reader's faults that are in force at the playhead, oldest first.
pub fn readers_faults(player: &Player) -> Vec<Input> {
    let frame = player.frame();
    let health = |node: &NodeId| frame.nodes[node.index()].health;
    let mut faults: Vec<Input> = Vec::new();
    let mut cuts_made = 0;
    for timed in player.timeline.applied_inputs() {
        let input = &timed.input;
        cuts_made += u64::from(matches!(input, Input::Cut { .. }));
        faults.retain(|fault| !replaces(input, fault));
        let is_in_force = match input {
            Input::Crash(node) | Input::Wipe(node) => health(node) == Health::Crashed,
            Input::Pause(node) => health(node) == Health::Paused,
            Input::Stall(node) => frame.nodes[node.index()].is_disk_stalled,
            Input::Byzantine(_, fault) => *fault != 0,
            Input::Cut { .. } => frame.cuts.iter().any(|cut| u64::from(cut.id) == cuts_made),
            Input::Skew { .. } | Input::Rule(_) => true,
            _ => false,
        };
        if is_in_force && player.timeline.is_by_reader(timed) {
            faults.push(input.clone());
        }
    }
    faults
}

/// Whether `input` ends an earlier `fault`, or takes its place.
fn replaces(input: &Input, fault: &Input) -> bool {
    match (input, fault) {
        (Input::Restart(one), Input::Crash(other) | Input::Wipe(other))
        | (Input::Resume(one), Input::Pause(other))
        | (Input::Unstall(one), Input::Stall(other))
        | (Input::Byzantine(one, _), Input::Byzantine(other, _))
        | (Input::Skew { node: one, .. }, Input::Skew { node: other, .. }) => one == other,
        (Input::ClearRules, Input::Rule(_)) => true,
        _ => false,
    }
}
