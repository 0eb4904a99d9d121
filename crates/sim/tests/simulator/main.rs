//! Tests for the simulator's `World`, using a minimal toy protocol.

mod toy_protocol;

use crate::toy_protocol::{Letters, QuietWires, ToyConfig, Wires};
use netsplit_sim::*;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

fn fixed(delay: Micros) -> NetworkConfig {
    NetworkConfig { delay_min: delay, delay_max: delay, ..NetworkConfig::default() }
}

fn letters(network: NetworkConfig) -> World<Letters> {
    World::new(ToyConfig::default(), network, 7)
}

fn run<P: ProtocolView>(world: &mut World<P>, ms: u64) {
    world.run(When::after_all_events_at(ms * MS), None);
}

#[expect(clippy::needless_pass_by_value, reason = "reads better where it is called")]
fn act<P: ProtocolView>(world: &mut World<P>, input: Input) {
    world.apply_input(&input, None).expect("a sensible input");
}

fn seen(world: &World<Letters>, node: NodeId) -> Vec<(u64, &str)> {
    let state = world.nodes()[node.index()].state.as_ref().expect("up");
    state.0.seen.iter().map(|(at, what)| (at / MS, what.as_str())).collect()
}

fn side(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

#[test]
fn messages_take_their_delay_and_are_answered() {
    let mut world = letters(fixed(10 * MS));
    run(&mut world, 125);
    assert_eq!(seen(&world, N2), [(110, "Ping 1")]);
    assert_eq!(seen(&world, N1), [(120, "Pong 1"), (120, "Pong 1")]);
    // Three starts, one timer, two pings, two pongs.
    assert_eq!(world.when(), When { at: 125 * MS, events: 8 });
}

#[test]
fn a_crash_clears_memory_and_keeps_the_disk() {
    let mut world = letters(fixed(10 * MS));
    run(&mut world, 150);
    act(&mut world, Input::Crash(N2));
    run(&mut world, 250);
    act(&mut world, Input::Restart(N2));
    run(&mut world, 290);
    assert_eq!(
        (seen(&world, N2), world.nodes()[1].disk.pings),
        (vec![], 1),
        "the second ping met a dead node"
    );
    run(&mut world, 320);
    assert_eq!((seen(&world, N2), world.nodes()[1].disk.pings), (vec![(310, "Ping 3")], 2));
}

#[test]
fn a_resumed_node_immediately_handles_overdue_messages_and_timers() {
    let mut world = letters(fixed(10 * MS));
    run(&mut world, 105);
    act(&mut world, Input::Pause(N2));
    run(&mut world, 240);
    assert_eq!(seen(&world, N2), []);
    act(&mut world, Input::Resume(N2));
    run(&mut world, 241);
    assert_eq!(seen(&world, N2), [(240, "Ping 1"), (240, "Ping 2")]);
    // A timer that expired during the pause fires once on resume, and restarts from that point.
    act(&mut world, Input::Pause(N1));
    run(&mut world, 345);
    act(&mut world, Input::Resume(N1));
    run(&mut world, 360);
    assert_eq!(seen(&world, N2).last(), Some(&(355, "Ping 3")));
    run(&mut world, 456);
    assert_eq!(seen(&world, N2).last(), Some(&(455, "Ping 4")));
}

#[test]
fn a_partition_drops_in_flight_and_new_messages_and_can_be_one_way() {
    let mut world = letters(fixed(10 * MS));
    run(&mut world, 105);
    act(&mut world, Input::Cut { sides: vec![side(&[N1]), side(&[N2])], one_way: false });
    run(&mut world, 150);
    assert_eq!((seen(&world, N2), seen(&world, N3)), (vec![], vec![(110, "Ping 1")]));
    act(&mut world, Input::HealAll);
    act(&mut world, Input::Cut { sides: vec![side(&[N2, N3]), side(&[N1])], one_way: true });
    run(&mut world, 250);
    assert_eq!(seen(&world, N2), [(210, "Ping 2")], "pings pass");
    assert_eq!(seen(&world, N1).len(), 1, "answers don't");
    act(&mut world, Input::Heal(2));
    run(&mut world, 330);
    assert_eq!(seen(&world, N1).len(), 3);
}

#[test]
fn a_three_way_partition_cuts_the_sender_off_from_both_other_nodes() {
    let mut world = letters(fixed(10 * MS));
    act(&mut world, Input::Cut { sides: vec![side(&[N1]), side(&[N2]), side(&[N3])], one_way: false });
    run(&mut world, 300);
    assert!(seen(&world, N2).is_empty() && seen(&world, N3).is_empty());
}

#[test]
fn a_fast_clock_lets_its_timers_fire_early() {
    let mut world = letters(fixed(10 * MS));
    act(&mut world, Input::Skew { node: N1, offset: 0, drift: 250_000 });
    run(&mut world, 91);
    assert_eq!(seen(&world, N2), [(90, "Ping 1")], "100 ms of a clock that runs a quarter fast are 80");
    act(&mut world, Input::Skew { node: N2, offset: 5_000 * MS as i64, drift: 0 });
    run(&mut world, 171);
    assert_eq!(seen(&world, N2).last(), Some(&(5_170, "Ping 2")), "its own clock is what a node reads");
}

#[test]
fn held_messages_arrive_only_when_delivered_manually() {
    let mut world = letters(fixed(10 * MS));
    act(&mut world, Input::Hold(true));
    run(&mut world, 250);
    assert!(seen(&world, N2).is_empty());
    act(&mut world, Input::Deliver(MessageId { from: N1, to: N2, nth: 2, copy: 0 }));
    run(&mut world, 260);
    assert_eq!(seen(&world, N2), [(250, "Ping 2")], "the second may well overtake the first");
}

#[test]
fn a_single_message_can_be_dropped_duplicated_or_delayed() {
    let mut world = letters(fixed(10 * MS));
    run(&mut world, 105);
    let name = |to| MessageId { from: N1, to, nth: 1, copy: 0 };
    act(&mut world, Input::Drop(name(N2)));
    act(&mut world, Input::Duplicate(name(N3)));
    act(&mut world, Input::Postpone(name(N3), 30 * MS));
    run(&mut world, 150);
    assert_eq!((seen(&world, N2), seen(&world, N3)), (vec![], vec![(110, "Ping 1"), (140, "Ping 1")]));
    act(&mut world, Input::Drop(name(N2)));
    assert_eq!(world.when().events, 8, "an input that does not apply is no event");
}

#[test]
fn dropping_one_message_does_not_change_the_others() {
    let network = NetworkConfig { delay_max: 60 * MS, ..NetworkConfig::default() };
    let mut plain = letters(network.clone());
    let mut dropped = letters(network);
    run(&mut plain, 101);
    run(&mut dropped, 101);
    act(&mut dropped, Input::Drop(MessageId { from: N1, to: N2, nth: 1, copy: 0 }));
    run(&mut plain, 3_000);
    run(&mut dropped, 3_000);
    assert_eq!(seen(&plain, N3), seen(&dropped, N3));
    assert_eq!(seen(&plain, N2)[1..], seen(&dropped, N2)[..]);
}

#[test]
fn loss_and_duplication_occur_at_the_configured_rates() {
    let config = ToyConfig { period: 1_000, ..ToyConfig::default() };
    let pings = |network: NetworkConfig| {
        let mut world: World<Letters> = World::new(config.clone(), network, 3);
        run(&mut world, 10_000);
        world.nodes()[1].disk.pings
    };
    let lost = 10_000 - pings(NetworkConfig { loss: 1_000, ..fixed(1) });
    assert!((900..1_100).contains(&lost), "{lost} of 10,000 at 10%");
    let doubled = pings(NetworkConfig { duplicate: 500, ..fixed(1) }) - 10_000;
    assert!((430..570).contains(&doubled), "{doubled} of 10,000 at 5%");
}

#[test]
fn a_stream_delivers_in_order_and_reports_a_broken_connection() {
    let network =
        NetworkConfig { delay_min: MS, delay_max: 90 * MS, loss: 5_000, ..NetworkConfig::default() };
    let config = ToyConfig { period: 10 * MS, ..ToyConfig::default() };
    let mut world: World<Wires> = World::new(config, network, 5);
    run(&mut world, 2_000);
    let state = |world: &World<Wires>, i: usize| world.nodes()[i].state.clone().expect("up").0;
    let order: Vec<_> = state(&world, 1).seen.iter().map(|(_, what)| what.clone()).collect();
    let expected: Vec<_> = (1..=order.len()).map(|n| format!("Ping {n}")).collect();
    assert_eq!(order, expected, "nothing lost, nothing overtaken");
    act(&mut world, Input::Crash(N2));
    run(&mut world, 2_000);
    assert_eq!(state(&world, 0).broken, [N2]);
    assert_eq!(state(&world, 2).broken, [N2]);
    act(&mut world, Input::Cut { sides: vec![side(&[N1]), side(&[N3])], one_way: false });
    run(&mut world, 2_000);
    assert!(state(&world, 0).broken.contains(&N3) && state(&world, 2).broken.contains(&N1));
}

#[test]
fn a_stream_breaks_for_both_ends() {
    let state = |world: &World<Wires>, i: usize| world.nodes()[i].state.clone().expect("up").0;
    let mut world: World<Wires> = World::new(ToyConfig::default(), fixed(10 * MS), 5);
    run(&mut world, 105);
    act(&mut world, Input::Drop(MessageId { from: N1, to: N3, nth: 1, copy: 0 }));
    run(&mut world, 105);
    assert_eq!((state(&world, 0).broken, state(&world, 2).broken), (vec![N3], vec![N1]));
    // The first ping to n2 is still in flight, in the direction that isn't cut.
    act(&mut world, Input::Cut { sides: vec![side(&[N2]), side(&[N1])], one_way: true });
    run(&mut world, 1_000);
    assert!(state(&world, 1).seen.is_empty() && state(&world, 1).broken.contains(&N1));
}

#[test]
fn a_quiet_stream_reports_only_a_crash_within_reach() {
    let broken = |world: &World<QuietWires>, i: usize| world.nodes()[i].state.clone().expect("up").0.broken;
    let mut world: World<QuietWires> = World::new(ToyConfig::default(), fixed(10 * MS), 5);
    act(&mut world, Input::Cut { sides: vec![side(&[N1]), side(&[N2])], one_way: false });
    run(&mut world, 500);
    act(&mut world, Input::Crash(N2));
    run(&mut world, 1_000);
    assert_eq!((broken(&world, 0), broken(&world, 2)), (vec![], vec![N2]));
}

#[test]
fn vector_clocks_tick_once_per_event_and_survive_a_crash() {
    let mut world = letters(fixed(10 * MS));
    let mut trace = Trace::default();
    world.run(When::after_all_events_at(111 * MS), Some(&mut trace));
    let clock = |n| trace.event(n).map(|event| event.clock.vector.to_vec());
    // Events 1–3 are the starts, 4 is the beacon's timer, and 5 and 6 are the ping deliveries.
    assert_eq!((clock(4), clock(5)), (Some(vec![2, 0, 0]), Some(vec![2, 2, 0])));
    assert_eq!(trace.event(5).map(|event| (event.cause, event.clock.lamport)), Some((Some(4), 3)));
    world.apply_input(&Input::Crash(N2), Some(&mut trace)).expect("n2 is there");
    world.apply_input(&Input::Restart(N2), Some(&mut trace)).expect("n2 is there");
    assert_eq!(clock_of(&trace, 7), [2, 3, 0], "restarting is an event of a lane that goes on");
}

fn clock_of(trace: &Trace, n: u64) -> Vec<u32> {
    trace.event(n).expect("an event").clock.vector.to_vec()
}

#[test]
fn bad_inputs_are_refused_and_change_nothing() {
    let mut world = letters(fixed(10 * MS));
    let before = world.digest();
    let cut = |sides: Vec<NodeSet>| Input::Cut { sides, one_way: false };
    let set = |key: &str, value| Input::Set { key: key.into(), value };
    let known = "period, count, chat, delay_min, delay_max, loss, duplicate".to_owned();
    for (input, why) in [
        (Input::Crash(NodeId(9)), InputError::NoNode(9, 3)),
        (cut(vec![side(&[N1])]), InputError::EmptySide),
        (cut(vec![side(&[N1]), side(&[])]), InputError::EmptySide),
        (cut(vec![side(&[N1]), side(&[N1, N2])]), InputError::NodeOnTwoSides),
        (set("knots", 3), SettingError::Unknown { key: "knots".into(), known }.into()),
        (set("nodes", 3), SettingError::NotLive { key: "nodes" }.into()),
        (
            set("loss", -1),
            SettingError::OutOfRange { key: "loss", found: "-0.01%".into(), wanted: "0 to 100%".into() }
                .into(),
        ),
        (
            set("delay_min", 11_000),
            SettingError::Conflict("the minimum delay must not be greater than the maximum delay".into())
                .into(),
        ),
        (
            Input::Command { node: N1, command: CommandCall::new("dance", &[]) },
            CommandError::Unknown("dance".into()).into(),
        ),
        (Input::Skew { node: N1, offset: 0, drift: -1_000_000 }, InputError::Skew),
    ] {
        assert_eq!(world.apply_input(&input, None), Err(why));
    }
    assert_eq!(world.digest(), before);
}

#[test]
fn a_violated_property_stops_the_run_and_is_reported_once() {
    let config = ToyConfig { count: false, ..ToyConfig::default() };
    let mut world: World<Letters> = World::new(config, fixed(10 * MS), 1);
    assert_eq!(world.run(When::after_all_events_at(1_000 * MS), None), RunOutcome::Violated);
    assert_eq!(world.when(), When { at: 110 * MS, events: 5 });
    let sim: &dyn Sim = &world;
    let violation = sim.verdicts()[0].violation.clone().expect("violated");
    assert_eq!(
        (violation.when.events, violation.line.plain_text(sim.node_names())),
        (5, "n2 counted twice.".to_owned())
    );
    assert_eq!(world.run(When::after_all_events_at(1_000 * MS), None), RunOutcome::ReachedTarget);
}

#[test]
fn a_liveness_property_is_judged_a_fixed_time_after_the_last_fault() {
    let mut world = letters(fixed(10 * MS));
    let standing = |world: &World<Letters>| {
        let sim: &dyn Sim = world;
        sim.verdicts()[1].standing
    };
    act(&mut world, Input::Crash(N3));
    run(&mut world, 2_000);
    assert_eq!(standing(&world), PropertyStatus::Pending);
    act(&mut world, Input::Restart(N3));
    run(&mut world, 2_400);
    assert_eq!(standing(&world), PropertyStatus::Pending);
    run(&mut world, 2_600);
    assert_eq!(standing(&world), PropertyStatus::Holds);
    act(&mut world, Input::Set { key: "period".into(), value: 1_000_000 });
    let mut silent: World<Letters> =
        World::new(ToyConfig { period: 1_000_000, ..ToyConfig::default() }, fixed(1), 1);
    run(&mut silent, 900);
    assert_eq!(standing(&silent), PropertyStatus::Violated);
}

#[test]
fn a_fork_with_a_truncated_trace_matches_an_uninterrupted_run() {
    let network =
        NetworkConfig { delay_max: 200 * MS, loss: 500, duplicate: 500, ..NetworkConfig::default() };
    let mut world = letters(network);
    let mut trace = Trace::default();
    world.run(When::after_all_events_at(1_000 * MS), Some(&mut trace));
    let fork = world.clone();
    let kept = (trace.events.len(), trace.messages.len(), trace.story.len());
    world
        .apply_input(&Input::Cut { sides: vec![side(&[N1]), side(&[N2])], one_way: false }, Some(&mut trace))
        .expect("a cut");
    world.run(When::after_all_events_at(2_000 * MS), Some(&mut trace));
    assert!(trace.events.len() > kept.0);

    let sim: &dyn Sim = &fork;
    sim.truncate_trace(&mut trace);
    assert_eq!((trace.events.len(), trace.messages.len(), trace.story.len()), kept);
    let mut again = fork.clone();
    again.run(When::after_all_events_at(2_000 * MS), Some(&mut trace));
    let mut straight =
        letters(NetworkConfig { delay_max: 200 * MS, loss: 500, duplicate: 500, ..NetworkConfig::default() });
    let mut written = Trace::default();
    straight.run(When::after_all_events_at(2_000 * MS), Some(&mut written));
    assert_eq!(again.digest(), straight.digest());
    let messages = |trace: &Trace| trace.messages.iter().map(|m| format!("{m:?}")).collect::<Vec<_>>();
    assert_eq!(messages(&trace), messages(&written), "journeys that were changed later are as they were");
}

/// With zero delay and a new ping for every reply, time never advances.
#[test]
fn a_run_in_which_time_no_longer_passes_is_stopped() {
    let config = ToyConfig { chat: true, ..ToyConfig::default() };
    let new = || World::<Letters>::new(config.clone(), fixed(0), 7);
    let mut world = new();
    assert_eq!(world.run(When::after_all_events_at(1_000 * MS), None), RunOutcome::Stuck);
    let stuck = world.when();
    assert_eq!(
        (stuck.at, world.run(When::after_all_events_at(2_000 * MS), None), world.when()),
        (100 * MS, RunOutcome::Stuck, stuck)
    );
    assert_eq!((Sim::next_event_time(&mut world), Sim::is_stuck(&world)), (None, true));
    let words = (&world as &dyn Sim).stuck_explanation().expect("it says so");
    assert!(words.contains("100 ms"), "{words}");

    // The run stops at the same point even when it is traced and advanced in small steps.
    let mut pieces = new();
    let mut trace = Trace::default();
    while pieces.run(When { at: 1_000 * MS, events: pieces.when().events + 777 }, Some(&mut trace))
        != RunOutcome::Stuck
    {}
    assert_eq!((pieces.when(), pieces.digest()), (stuck, world.digest()));

    // With a non-zero delay, time advances again.
    for key in ["delay_max", "delay_min"] {
        act(&mut world, Input::Set { key: key.into(), value: 1_000 });
    }
    assert_eq!(
        (world.run(When::after_all_events_at(300 * MS), None), world.when().at),
        (RunOutcome::ReachedTarget, 300 * MS)
    );
}

/// A resumed node handles its whole backlog in one instant, which must not be mistaken for a stuck run.
#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_long_backlog_after_a_pause_does_not_count_as_a_stuck_run() {
    let config = ToyConfig { period: 1_000, nodes: 2, ..ToyConfig::default() };
    let mut world = World::<Letters>::new(config, fixed(0), 7);
    act(&mut world, Input::Pause(N2));
    run(&mut world, 400_000);
    act(&mut world, Input::Resume(N2));
    assert_eq!(world.run(When::after_all_events_at(400_000 * MS), None), RunOutcome::ReachedTarget);
    assert_eq!(seen(&world, N2).len(), 400_000);
}

/// A partition loses a message from the backlog, and another message then takes its slot.
#[test]
fn crashing_a_paused_node_loses_no_message_between_other_nodes() {
    let mut world = letters(fixed(10 * MS));
    run(&mut world, 105);
    act(&mut world, Input::Pause(N2));
    run(&mut world, 150);
    act(&mut world, Input::Cut { sides: vec![side(&[N2]), side(&[N1, N3])], one_way: false });
    run(&mut world, 205);
    act(&mut world, Input::Crash(N2));
    run(&mut world, 250);
    assert_eq!(seen(&world, N3), [(110, "Ping 1"), (210, "Ping 2")]);
}
