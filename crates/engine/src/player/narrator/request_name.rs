//! Names the reader's request as the reader knows it: by the words that were on the main button, or else by its
//! command and values.

use crate::moment::NodeNames;
use crate::player::timeline::Timeline;
use netsplit_sim::{CommandCall, TimedInput};
use netsplit_text::tr;
use std::cell::RefCell;

/// Finding a name takes a short replay, so the latest one is kept.
#[derive(Default)]
pub struct RequestNames(RefCell<Option<(TimedInput, Option<String>)>>);

impl RequestNames {
    /// Names the run's input number `place`. Only the main button's settings have a name.
    pub fn of(&self, timeline: &Timeline, place: usize, timed: &TimedInput) -> Option<String> {
        let mut latest = self.0.borrow_mut();
        latest.take_if(|(known, _)| *known != *timed);
        latest.get_or_insert_with(|| (timed.clone(), name(timeline, place, timed))).1.clone()
    }
}

fn name(timeline: &Timeline, place: usize, timed: &TimedInput) -> Option<String> {
    let by_command = || command_in_words(timeline, timed.input.command()?.1);
    let mut name = button_label(timeline, place, timed).or_else(by_command)?;
    // The name is going to be quoted itself.
    name.retain(|letter| !matches!(letter, '“' | '”' | '„'));
    Some(name)
}

/// A link records only the input, so the lab is asked again what its button offered at that moment.
fn button_label(timeline: &Timeline, place: usize, timed: &TimedInput) -> Option<String> {
    let branch = timeline.current_branch();
    if branch.has_slow_events() || branch.has_slow_replays() || branch.has_sparse_snapshots() {
        return None;
    }
    let mut replay = branch.snapshots.last(|snapshot| snapshot.inputs <= place).replay();
    replay.run_until(timed.when, &branch.inputs[..place], None);
    replay.world.work().filter(|work| work.input == timed.input).map(|work| work.label)
}

/// Returns a name such as `Write (x, 4)`.
fn command_in_words(timeline: &Timeline, command: &CommandCall) -> Option<String> {
    let world = timeline.world();
    let spec = world.commands().into_iter().find(|spec| spec.name == command.name)?;
    let mut values = Vec::new();
    let names = NodeNames {
        short: world.node_names(),
        titles: &timeline.current_branch().titles,
        given: &[],
        sites: world.sites(),
    };
    for argument in spec.arguments {
        let Some(value) = command.arg(argument.name).filter(|it| !it.is_empty()) else { continue };
        values.push(if argument.kind.names_nodes() {
            names.list_with_titles(value)
        } else {
            value.to_owned()
        });
    }
    let label = tr(spec.label);
    Some(if values.is_empty() { label.to_owned() } else { format!("{label} ({})", values.join(", ")) })
}
