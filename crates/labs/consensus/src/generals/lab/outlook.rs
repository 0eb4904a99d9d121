//! Which loyal lieutenants will do the right thing today, and on the next day.

use super::live::{World, regrouping};
use crate::generals::{COMMANDER, param};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::remedy::after;
use netsplit_kit::script::set;
use netsplit_sim::{Input, NodeId};

pub fn is_traitor(world: &World, general: NodeId) -> bool {
    world.node(general).fault.is_some()
}

pub fn outlook(world: &World) -> Outlook {
    outlook_after(world, regrouping(world))
}

/// Whether a fault that has ended still spoils the current day.
pub fn is_today_spoilt(world: &World) -> bool {
    let has_begun = world.node(COMMANDER).state.is_some_and(|general| general.day > 0);
    let is_between_days = world.node(COMMANDER).state.is_some_and(|general| general.round == 0);
    let today = if is_between_days { outlook_at(world) } else { outlook_after(world, Vec::new()) };
    has_begun && !today.unserved.is_empty()
}

fn outlook_after(world: &World, mut inputs: Vec<Input>) -> Outlook {
    // Another day would erase the decisions.
    inputs.push(set(param::pause.ms(60_000)));
    let mut future = after(world, &inputs);
    eventually(&mut future, (world.config.traitors + 3) * world.config.round, |_| false);
    outlook_at(&future.live_context())
}

/// A lieutenant is served if it obeys a loyal commander (IC2), or agrees with the others under a traitor (IC1).
fn outlook_at(world: &World) -> Outlook {
    let loyal = || world.config.lieutenants().filter(|node| world.is_up(*node) && !is_traitor(world, *node));
    let plan = |node| world.node(node).state.and_then(|general| general.obeys);
    let differ = |a, b| plan(a).zip(plan(b)).is_some_and(|(a, b)| a != b);
    let dissents = |node| {
        if is_traitor(world, COMMANDER) {
            loyal().any(|other| differ(node, other))
        } else {
            differ(node, COMMANDER)
        }
    };
    Outlook::new(loyal(), |node| world.is_up(COMMANDER) && !dissents(node))
}
