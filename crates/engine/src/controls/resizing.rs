//! Adds or removes a node: in the present run if the protocol has a way to do that, and otherwise in a new run.

use super::Msg;
use super::runs::settings_for_new_run;
use crate::player::Player;
use crate::scenario::preset;
use netsplit_sim::{Input, Resizing, Unit};
use netsplit_text::{t, tn, tr};

/// An offer to make the system larger or smaller.
pub struct SizeChange {
    pub label: String,
    /// What happens to the run, or why the change isn't possible.
    pub note: String,
    /// `None` if the change isn't possible.
    pub msg: Option<Msg>,
}

/// Returns how the number of nodes can change. In a challenge it can't, because a new run would have no goal.
pub fn resizing(player: &Player) -> Option<Resizing> {
    if player.current_branch().setup.goal.is_some() {
        return None;
    }
    player.world().resizing().or_else(|| {
        // A lab's first count is its size if it is named after a kind of node, as `servers` is.
        let key = player.lab().params().find(|param| param.unit == Unit::Count && !param.live)?.key;
        let is_plural_of = |kind: &str| matches!(key.strip_prefix(kind), Some("s" | "es"));
        let counts_nodes = key == "nodes" || player.frame().nodes.iter().any(|node| is_plural_of(node.kind));
        counts_nodes.then(|| Resizing::by_new_run(key))
    })
}

/// Returns the offers to add and to remove a node. This builds the new runs to try them, so don't call it on every frame.
pub fn size_changes(player: &Player) -> Option<[SizeChange; 2]> {
    let Resizing { setting, join, leave } = resizing(player)?;
    Some([size_change(player, setting, 1, join)?, size_change(player, setting, -1, leave)?])
}

fn size_change(player: &Player, key: &'static str, step: i64, live: Option<Input>) -> Option<SizeChange> {
    let offer = |count: usize, note: String, msg| {
        let label = match (step > 0, count as u64) {
            (true, 1) => t!("Add a node").to_owned(),
            (false, 1) => t!("Remove a node").to_owned(),
            (true, count) => tn!(count, "Add {n} node", "Add {n} nodes"),
            (false, count) => tn!(count, "Remove {n} node", "Remove {n} nodes"),
        };
        Some(SizeChange { label, note, msg })
    };
    if let Some(input) = live {
        return offer(1, t!("The run carries on without restarting.").to_owned(), Some(Msg::Act(input)));
    }
    let param = player.lab().param(key).ok()?;
    let value = player.world().setting(key)? + step;
    let setting = tr(param.label);
    if param.check_range(value).is_err() {
        return offer(1, t!("“{setting}” must be {range}.", setting, range = param.describe_range()), None);
    }
    let mut settings = settings_for_new_run(player);
    preset::set(&mut settings, key, value);
    let built = player.lab().build(&settings, player.current_branch().setup.seed);
    match built.map(|world| world.node_names().len().abs_diff(player.node_names().len())) {
        Err(why) => offer(1, t!("That's not possible: {why}.", why = why.to_string()), None),
        Ok(0) => offer(1, t!("With these settings, you can't change the number of nodes.").to_owned(), None),
        Ok(count) => {
            let note = t!("This starts a new run with “{setting}” set to {value}.", setting, value);
            offer(count, note, Some(Msg::RestartWithSetting(key, value)))
        }
    }
}
