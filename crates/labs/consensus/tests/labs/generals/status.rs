//! Tests the generals' status, and how they regroup.

use super::LAB;
use netsplit_consensus::generals::parameters::Order;
use netsplit_consensus::generals::{Traitor, param};
use netsplit_kit::script::{kill, restart, run_command, set};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, MS, Micros, NodeId, NodeSet, Part, Sim};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, all_running, apply, assert_status, work_for,
};

/// Returns what the card of each running general says.
fn cards(world: &dyn Sim) -> Vec<(NodeId, String)> {
    let picture = world.picture().expect("the generals have a picture");
    let text = |node: NodeId| match &picture.cards[node.index()].parts[0] {
        Part::Value(text, ..) => (node, text.clone()),
        _ => panic!("a card begins with the general's plan"),
    };
    all_running(world).into_iter().map(text).collect()
}

const LOOK_INTERVAL: Micros = 50 * MS;
/// The rounds are timed, so slow links are no reason to wait for longer than this.
const WAIT_MAX: Micros = 10_000 * MS;

fn has_decided(text: &str) -> bool {
    matches!(text, "attacks" | "retreats")
}

/// Whether the paper's theorems don't apply: too many generals are faulty, or a cut separates two loyal ones.
fn is_beyond_the_theorems(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let loyal =
        || frame.nodes.iter().filter(|it| it.health == Health::Up && it.fault.is_none()).map(|it| it.id);
    let all = frame.nodes.len();
    let faulty = all - loyal().count();
    let m = world.setting("traitors").expect("the lab has this setting") as usize;
    let is_outnumbered = faulty > 0 && world.setting("signed") == Some(0) && all <= 2 * faulty + m;
    let is_cut = |from, to| frame.cuts.iter().any(|cut| cut.blocks(from, to));
    faulty > m || is_outnumbered || loyal().any(|from| loyal().any(|to| is_cut(from, to)))
}

/// Watches the cards for a new decision that follows the order, or that all share under a traitor.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let order = if param::order.is(Order::Attack).holds_in(world) { "attacks" } else { "retreats" };
    let was_impaired = is_beyond_the_theorems(world);
    let mut have_begun = NodeSet::default();
    let mut served = NodeSet::default();
    let mut loyal = Vec::new();
    for _ in 0..=time.min(WAIT_MAX) / LOOK_INTERVAL {
        let commander;
        (commander, loyal) = cards(world).into_iter().partition::<Vec<_>, _>(|(node, _)| node.0 == 0);
        loyal.retain(|(_, text)| text != "traitor");
        for (node, plan) in &loyal {
            let is_right = commander.first().is_some_and(|(_, role)| match &**role {
                "traitor" => loyal.iter().all(|(_, other)| other == plan),
                _ => plan == order,
            });
            if !has_decided(plan) {
                have_begun.insert(*node);
            } else if is_right && have_begun.contains(*node) {
                served.insert(*node);
            }
        }
        if served.len() == loyal.len() {
            break;
        }
        work_for(world, LOOK_INTERVAL);
    }
    let lieutenants = loyal.into_iter().map(|(node, _)| node);
    Experience { was_impaired, ..Experience::of(lieutenants, |node| served.contains(*node)) }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[param::liar.is(Traitor::Nobody)],
        &[],
        &[param::liar.is(Traitor::Commander), param::compare.off()],
        &[param::generals.is(3), param::order.is(Order::Retreat)],
        &[param::signed.on(), param::traitors.is(2), param::liar.is(Traitor::Commander)],
        &[param::signed.on(), param::signatures.off()],
        &[param::generals.is(7), param::traitors.is(2)],
    ],
    gap: 500 * MS,
    judge,
    prompt: 900 * MS,
    patience: 10_000 * MS,
    states: &[Working, Partial, Blocked],
};

#[test]
fn a_crash_counts_as_a_fault_until_the_general_has_regrouped() {
    let world = &mut *after_scene(&LAB, "traitor-lieutenant");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Blocked, "2 generals are faulty");
    apply(world, &restart(NodeId(1)));
    assert_eq!((judge(world, 1_600 * MS).served.len(), world.violation_count()), (2, 0));
    assert_status(world, Working, "1 general is faulty");
}

#[test]
fn a_commander_that_regroups_is_not_undecided() {
    let world = &mut *after_scene(&LAB, "traitor-lieutenant");
    apply(world, &run_command(NodeId(0), "regroup", &[]));
    work_for(world, MS);
    assert_eq!(cards(world)[0].1, "starts over");
}

#[test]
fn a_new_order_is_shown_to_wait_for_the_next_day() {
    let world = &mut *after_scene(&LAB, "traitor-lieutenant");
    let note =
        |world: &dyn Sim| match &world.picture().expect("the generals have a picture").cards[0].parts[1] {
            Part::Note(note) => note.text.clone(),
            _ => panic!("the commander's card ends with a note"),
        };
    apply(world, &set(param::order.is(Order::Retreat)));
    assert_eq!(note(world), "tomorrow: retreat");
    work_for(world, 2_000 * MS);
    assert_eq!(note(world), "");
}
