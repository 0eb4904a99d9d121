//! Gossip's status: how far the newest update gets. Counts appear only once they have stopped changing.

use super::live::{World, needs_new_update, new_update};
use super::reach::{Reach, has_expired, has_update, is_spreader};
use crate::gossip::{Gossip, param};
use netsplit_kit::reach::loses_everything;
use netsplit_kit::script::set;
use netsplit_sim::ServiceState::{self, Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, MS, Micros, Need, NodeId, NodeSet, Observation, Progress, Repair,
    Request, SWARM_THRESHOLD, Service, SideNote, Status, Timing, sentences,
};
use netsplit_text::{t, tn};

/// However slow the network is, an update counts as late if the delays add more than this, in µs.
const DELAYS_MAX: Micros = 20_000 * MS;
/// An update takes about this many message delays to spread.
const HOPS: u64 = 6;
/// From this share of lost messages on, in hundredths of a per cent, a residue is blamed on the loss.
const HEAVY_LOSS: u64 = 5_000;

pub const SERVICE: Service<Gossip> = Service {
    progress,
    condition,
    repairs,
    describe,
    ..Service::new(needs, |_, _| Request::default(), timing)
};

/// A rumour misses some nodes by chance, so they count as unserved only if a fault keeps it from them.
fn needs(world: &World) -> Vec<Need> {
    let reach = Reach::of(world);
    let missing = if is_finished(world, &reach) && !reach.informed.is_empty() {
        Vec::new()
    } else if world.config.anti_entropy() || is_hindered(world) || reach.informed.is_empty() {
        reach.missing
    } else {
        reach.cut_off(world).iter().collect()
    };
    reach.informed.into_iter().chain(missing).map(Need::of).collect()
}

/// Whether something other than chance or a partition can keep a rumour from a node.
fn is_hindered(world: &World) -> bool {
    let network = &world.network.config;
    network.loss >= HEAVY_LOSS || HOPS * network.delay_max > DELAYS_MAX || !world.config.choose_all
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let has_news = world.monitors.epidemic.update.is_some() && !has_expired(world);
    Progress::served_if(!has_news || has_update(world, attempt.need.user))
}

/// An epidemic takes about log₂ n + ln n cycles. Anti-entropy needs a few rounds for what a rumour has missed.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let backup = if config.rumours() && config.anti_entropy() { 3 * config.compare_every } else { 0 };
    let cycles = 2 * u64::from(config.nodes.ilog2()) + 6 + backup;
    let delays = HOPS * world.slowest_delay();
    Timing {
        hops: 0,
        work: cycles * config.period + delays.min(DELAYS_MAX),
        timeout: delays.saturating_sub(DELAYS_MAX),
    }
}

/// A residue that chance has left is the normal end of a rumour. Any other no longer matters if a new update is about
/// to follow.
fn is_finished(world: &World, reach: &Reach) -> bool {
    let has_ended = !world.config.anti_entropy() && !reach.informed.is_empty() && reach.is_rumour_over(world);
    let is_residue_fine = || is_residue_by_chance(world, reach) || needs_new_update(world, reach);
    reach.running() > 0 && (has_expired(world) || reach.missing.is_empty() || has_ended && is_residue_fine())
}

fn is_residue_by_chance(world: &World, reach: &Reach) -> bool {
    let epidemic = &world.monitors.epidemic;
    let has_paused_spreader = epidemic.counts.infective > 0;
    !has_paused_spreader
        && !epidemic.was_cut_short
        && !is_hindered(world)
        && reach.left_behind(world).is_empty()
}

fn condition(world: &World) -> Condition {
    let reach = Reach::of(world);
    if is_finished(world, &reach) {
        Condition::Finished
    } else if world.monitors.epidemic.update.is_some() && reach.is_rumour_over(world) {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// The next rumour can leave a residue too, unless the nodes are slow to lose interest.
fn repairs(world: &World) -> Vec<Repair> {
    let Some(update) = new_update(world) else { return Vec::new() };
    vec![
        Repair { text: t!("Make a new update.").to_owned(), inputs: vec![update.clone()] },
        Repair {
            text: t!(
                "Make a new update that spreads for longer (k = 8), since a rumour can die out too soon."
            )
            .to_owned(),
            inputs: vec![set(param::k.is(8)), update],
        },
    ]
}

fn describe(world: &World, observation: &Observation) -> Description {
    if observation.state == Partial && observation.unmet.is_empty() && !observation.poorly_served.is_empty() {
        return Description::default();
    }
    words(world, &Reach::of(world), observation.state, &observation.unserved())
}

/// A swarm sends too many messages for a forecast, so this goes by where the update is now.
pub fn status_of_swarm(world: &World) -> Option<Status> {
    if world.nodes.len() <= SWARM_THRESHOLD {
        return None;
    }
    let reach = Reach::of(world);
    let condition = condition(world);
    let is_stranded = condition == Condition::Impaired && !world.config.anti_entropy()
        || reach.informed.is_empty()
        || loses_everything(world.network);
    let unserved = if is_stranded { reach.missing.clone().into() } else { reach.cut_off(world) };
    let state = match condition {
        Condition::Finished => Finished,
        _ if reach.running() > 0 && world.monitors.epidemic.update.is_none() => Working,
        _ if reach.informed.is_empty() => Blocked,
        _ if !unserved.is_empty() => Partial,
        Condition::Impaired => Recovering,
        Condition::Normal | Condition::Unpredictable => Working,
    };
    let Description { headline, reason, evidence, sides, .. } = words(world, &reach, state, &unserved);
    // A swarm is drawn from glyphs, which can't tell an older update from the newest one.
    let looks_informed = unserved.iter().any(|node| world.node(node).disk.held.is_some());
    let caveat =
        if looks_informed { t!("Nodes with only an earlier update are still coloured.") } else { "" };
    let unserved = if matches!(state, Partial | Blocked) { unserved } else { NodeSet::default() };
    let evidence = sentences(&[&evidence, caveat]);
    Some(Status { evidence, unserved, sides, ..Status::new(state, headline, reason) })
}

fn words(world: &World, reach: &Reach, state: ServiceState, unserved: &NodeSet) -> Description {
    if reach.running() == 0 {
        return Description::new(t!("No node is running."), "");
    }
    if world.monitors.epidemic.update.is_none() {
        return Description::new(t!("No news yet."), t!("The nodes are waiting for the first update."));
    }
    if has_expired(world) {
        return expired(world);
    }
    let has_stopped = !world.config.anti_entropy() && reach.is_rumour_over(world);
    let Description { headline, reason, .. } = match state {
        Finished if reach.missing.is_empty() => complete(world),
        Finished | Blocked => stopped(world, reach),
        Partial if has_stopped => stopped(world, reach),
        Partial => confined(world, reach),
        _ => spreading(world, reach),
    };
    let number = number(world);
    let next =
        needs_new_update(world, reach).then(|| t!("Next, the lab makes update #{next}.", next = number + 1));
    let missed = if has_stopped { reach.missing.clone().into() } else { unserved.clone() };
    // Once every node has the update, the cards say all that there is to say.
    let sides = world.sides().into_iter().filter(|_| !reach.missing.is_empty());
    Description {
        evidence: evidence(world, reach),
        sides: sides.map(|side| side_note(reach, &missed, side, number)).collect(),
        ..Description::new(headline, next.unwrap_or(reason))
    }
}

fn evidence(world: &World, reach: &Reach) -> String {
    let number = number(world);
    if is_on_both_sides(world, reach) {
        return t!(
            "Update #{number} had already reached both sides of the partition. A new update would stay on one side.",
            number
        );
    }
    let count = reach.informed.len();
    t!(
        "Update #{number} has reached {count} of the {all} running nodes.",
        number,
        count,
        all = reach.running()
    )
}

/// Whether the network is split in two, and each side has the update.
fn is_on_both_sides(world: &World, reach: &Reach) -> bool {
    let sides = world.sides();
    let [one, other] = &sides[..] else { return false };
    let holder = |side: &NodeSet| reach.informed.iter().copied().find(|node| side.contains(*node));
    holder(one)
        .zip(holder(other))
        .is_some_and(|(a, b)| world.network.blocks(a, b) && world.network.blocks(b, a))
}

/// Returns the number of the newest update.
fn number(world: &World) -> usize {
    world.monitors.updates.len()
}

fn expired(world: &World) -> Description {
    let has_copy = world.nodes.iter().any(|slot| slot.disk.update().is_some_and(|it| !it.is_certificate));
    let detail = if has_copy {
        t!("A stale copy of the deleted item survives.")
    } else {
        t!("Every copy of the item is gone.")
    };
    Description::new(t!("The death certificate has expired."), detail)
}

fn complete(world: &World) -> Description {
    let is_deletion = world.monitors.epidemic.update.is_some_and(|update| update.is_certificate);
    let headline = if is_deletion {
        t!("Every running node has the death certificate.").to_owned()
    } else {
        t!("Every running node has update #{number}.", number = number(world))
    };
    let detail = match world.ids().any(|node| !has_update(world, node)) {
        true if !world.config.anti_entropy() => t!("Once the rumour dies out, no node can catch up."),
        true if world.network.cuts.is_empty() => t!("Nodes that return catch up by anti-entropy."),
        false if !world.network.cuts.is_empty() => t!("The cut affects only later updates."),
        _ => "",
    };
    Description::new(headline, detail)
}

fn spreading(world: &World, reach: &Reach) -> Description {
    let number = number(world);
    let detail = if !world.config.anti_entropy() {
        t!("The rumour might die out before it reaches every node.")
    } else if reach.is_rumour_over(world) {
        return Description::new(
            t!("The rumour of update #{number} has died out.", number),
            t!("Anti-entropy will reach the other running nodes."),
        );
    } else if world.config.newest_wins {
        t!("Anti-entropy guarantees that every running node eventually gets the update.")
    } else {
        t!("An earlier update might overwrite it.")
    };
    let headline = t!("Update #{number} is spreading.", number);
    Description::new(headline, detail)
}

/// The update is being passed on, but isn't going to reach every node.
fn confined(world: &World, reach: &Reach) -> Description {
    let count = reach.cut_off(world).len();
    let why = t!("The partition cuts off {count} of the {all} running nodes.", count, all = reach.running());
    let headline = t!("Update #{number} won't reach every node.", number = number(world));
    Description::new(headline, if count > 0 { why } else { String::new() })
}

/// Some nodes lack the update, and no running node passes it on.
fn stopped(world: &World, reach: &Reach) -> Description {
    let number = number(world);
    if world.ids().any(|node| is_spreader(world, node) && !world.is_up(node)) {
        let why = t!("None of the nodes that would spread it are running.");
        return Description::new(t!("Update #{number} is stuck.", number), why);
    }
    if reach.informed.is_empty() {
        return Description::new(
            t!("Update #{number} has stopped spreading.", number),
            t!("No running node has it."),
        );
    }
    if !reach.is_rumour_over(world) {
        return Description::default();
    }
    let left_behind = reach.left_behind(world).len() as u64;
    let residue = if left_behind > 0 {
        tn!(left_behind, "A partition kept it from {n} node.", "A partition kept it from {n} nodes.")
    } else {
        t!(
            "It missed {count} of the {all} running nodes.",
            count = reach.missing.len(),
            all = reach.running()
        )
    };
    Description::new(t!("The rumour of update #{number} has died out.", number), residue)
}

fn side_note(reach: &Reach, missed: &NodeSet, side: NodeSet, number: usize) -> SideNote {
    let has = |group: &[NodeId]| group.iter().any(|node| side.contains(*node));
    let is_waiting = reach.missing.iter().any(|node| side.contains(*node) && !missed.contains(*node));
    let (text, is_working) = match (has(&reach.informed), has(&reach.missing)) {
        _ if is_waiting => (t!("update #{number} is spreading", number), true),
        (true, false) => (t!("has update #{number}", number), true),
        (true, true) => (t!("only some have #{number}", number), false),
        (false, true) => (t!("this side can't get #{number}", number), false),
        (false, false) => (t!("no running node").to_owned(), false),
    };
    SideNote::new(side, is_working, text)
}
