//! Tests the status against the snapshots that the stage goes on to show.

use netsplit_kit::script::run_command;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, Micros, NodeId, Part, RunOutcome, Sim, Trace, When};
use netsplit_test_kit::inspect::verdict;
use netsplit_test_kit::status::{Experience, StatusTrial, all_running, apply, run_for};
use netsplit_time::snapshots::param;

/// Returns the number on the snapshot's card, and whether the card has a verdict.
fn shown(world: &dyn Sim) -> (String, bool) {
    let card = world.picture().and_then(|mut picture| picture.cards.pop()).expect("the sum has a card");
    let has_total = card.parts.iter().any(|part| matches!(part, Part::Row(row) if row.name == "total"));
    (card.status, has_total)
}

fn record(world: &mut dyn Sim, bank: NodeId) {
    apply(world, &run_command(bank, "record", &[]));
}

/// Tells the banks to record, one after another, until the story has told of `count` complete snapshots.
fn completes(world: &mut dyn Sim, banks: &[NodeId], count: usize, time: Micros) -> bool {
    let end = world.when().at + time;
    let mut trace = Trace::milestones_only();
    for bank in banks.iter().cycle() {
        if world.when().at >= end || world.is_stuck() {
            break;
        }
        record(world, *bank);
        // Two banks that start together would each have sent a marker, even if neither passes one on.
        let next_turn = world.when().at + 3 * world.network_config().delay_max;
        let until = When::after_all_events_at(next_turn.min(end));
        while world.run(until, Some(&mut trace)) == RunOutcome::Violated {}
        if trace.story.iter().filter(|told| told.line.id == "snapshots.complete").count() >= count {
            return true;
        }
    }
    false
}

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let running = all_running(world);
    let (old, was_finished) = shown(world);
    let is_by_hand = param::by_hand.on().holds_in(world);
    let is_served = if is_by_hand {
        for bank in &running {
            record(world, *bank);
        }
        run_for(world, 10 * MS);
        // The first cut has no number on its card.
        matches!(shown(world), (number, true) if number != old || !was_finished)
    } else {
        // A snapshot that is already under way doesn't count.
        completes(world, &running, if was_finished { 1 } else { 2 }, time)
    };
    let rules = [param::channels.on(), param::markers_first.on(), param::fifo.on()];
    let is_total_wrong = !rules.into_iter().all(|rule| rule.holds_in(world))
        || verdict(world, "Durability").violation.is_some();
    let was_impaired = is_total_wrong && !is_by_hand;
    Experience { was_finished, was_impaired, ..Experience::of(running.iter().copied(), |_| is_served) }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::banks.is(2), param::every.ms(0), param::rate.per_second(0)],
        &[param::banks.is(4), param::rate.per_second(0)],
        &[param::banks.is(2), param::fifo.off()],
        &[param::channels.off(), param::markers_first.off()],
        &[param::pass_on.off()],
        &[param::by_hand.on()],
    ],
    gap: 400 * MS,
    judge,
    prompt: 70 * MS,
    patience: 2_000 * MS,
    states: &[Working, Partial, Blocked],
};
