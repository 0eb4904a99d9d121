//! Checks that the status is one short sentence, whatever is crashed or cut off. With `--nocapture`, this prints each
//! status with its frequency and its length. `NETSPLIT_CASES` sets the number of runs.

use netsplit_draw::status_line::{fits, phone_room, split_detail};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::given_names::parse_input;
use netsplit_engine::scenario::silence::workload_setting;
use netsplit_engine::status::retell::looking_ahead;
use netsplit_engine::status::{
    VIOLATION_WORDS_MAX, service_status_from, service_status_without_remedy, status_of,
};
use netsplit_kit::script::cut;
use netsplit_sim::{
    Condition, Health, Input, MS, Micros, NodeFrame, NodeId, NodeSet, Outlook, ServiceState, Sim, Status,
    Unit,
};
use netsplit_test_kit::inspect::has_succeeded;
use netsplit_test_kit::live::{a_while, after_opening};
use netsplit_test_kit::runs;
use netsplit_test_kit::status::{Dice, all_running, apply, run_for, running, work_for};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::lab;
use std::collections::{BTreeMap, BTreeSet};

/// One status in 20 can be longer than [`Status::WORDS_MAX`], but none can be longer than this.
const WORDS_LIMIT: usize = 24;

pub fn under_random_faults_the_status_is_short_and_names_only_faults_that_matter(lab: &'static Lab) {
    let cases = std::env::var("NETSPLIT_CASES")
        .map_or(effort(20, 200), |text| text.parse().expect("NETSPLIT_CASES is a number"));
    let opening = after_opening(lab);
    let time = a_while(&opening);
    let mut dice = Dice(first_seed());
    let mut counts = BTreeMap::<_, u64>::new();
    let mut wrong = BTreeSet::new();
    let mut long = 0;
    let mut without_cause = Vec::new();
    for _ in 0..cases {
        let mut world = opening.world().fork();
        for _ in 0..=dice.below(3) {
            work_for(&mut *world, dice.below(time / 4));
            let fault = crash_or_partition(&*world, &mut dice);
            apply(&mut *world, &fault);
        }
        // Half of the readers look before anything else has happened.
        work_for(&mut *world, dice.below(2) * dice.below(time));

        let status = status_of(&*world);
        let text = status.text();
        let words = text.split_whitespace().count();
        let most =
            if status.state == ServiceState::Violated { VIOLATION_WORDS_MAX } else { Status::WORDS_MAX };
        long += u64::from(words > most);
        if words > WORDS_LIMIT {
            wrong.insert(format!("{words} words: {text}"));
        }
        let room = phone_room(&status.remedy, !world.broken_assumptions().is_empty());
        let longest = if status.state.is_green() { looking_ahead(&status) } else { status.clone() };
        if !fits(&longest.headline, split_detail(&longest, room).0, room) {
            wrong.insert(format!("too long for a phone: {}", longest.text()));
        }
        without_cause.extend(loses_its_cause(&status, room).then(|| text.clone()));
        if !status.instruction.is_empty() && text.contains(&status.instruction) {
            wrong.insert(format!("repeats its button: {text}"));
        }
        if let Some(harmless) = harmless_fault(&*world, &status) {
            wrong.insert(format!("{harmless} doesn't matter: {text} [{}]", status.instruction));
        }
        *counts.entry((words, status.state.as_str(), text, status.instruction)).or_default() += 1;
    }
    for ((words, state, text, instruction), count) in counts.iter().rev() {
        println!("{}: {count:3} × {words:2} words, {state}: {text} [{instruction}]", lab.about.id);
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(20 * long <= cases, "{long} of {cases} statuses have more than {} words", Status::WORDS_MAX);
    assert!(
        20 * without_cause.len() as u64 <= cases,
        "a phone has no room for the cause: {without_cause:#?}"
    );
}

/// Whether a phone shows only the headline of an outage. The stage shows the sides of a partition anyway.
fn loses_its_cause(status: &Status, room: f64) -> bool {
    let (shown, rest) = split_detail(status, room);
    status.state.is_outage()
        && shown.is_empty()
        && !rest.is_empty()
        && !rest.starts_with("A partition separates")
}

/// Returns a running node for each role, such as a leader, a follower and a client.
pub fn one_of_each_role(world: &dyn Sim) -> Vec<NodeId> {
    let mut seen = BTreeSet::new();
    let nodes = world.frame().nodes.into_iter().filter(|node| node.health == Health::Up);
    nodes.filter(|node| seen.insert((node.kind, node.glyph.role.id()))).map(|node| node.id).take(4).collect()
}

pub fn all_but(world: &dyn Sim, node: NodeId) -> Vec<NodeId> {
    (0..world.node_names().len()).map(NodeId::from).filter(|other| *other != node).collect()
}

/// Returns the crash and the isolation of a node in each role, and the failure of the link between the first two.
fn single_faults(world: &dyn Sim) -> Vec<Input> {
    let nodes = one_of_each_role(world);
    let mut faults: Vec<Input> = nodes.iter().copied().map(Input::Crash).collect();
    faults.extend(nodes.iter().map(|node| cut(&[&[*node], &all_but(world, *node)])));
    faults.extend(nodes.get(..2).map(|ends| cut(&[&ends[..1], &ends[1..]])));
    faults
}

/// What one look at a world has shown.
struct Look {
    status: Status,
    /// Whether the nodes' state shows no trouble, and no client is waiting.
    is_calm: bool,
    roles: Vec<&'static str>,
}

/// Looks at a world until it has had ample time to recover, or has an outage.
fn looks_at(world: &mut dyn Sim, wait: fn(&mut dyn Sim, Micros)) -> Vec<Look> {
    const LOOKS: u64 = 40;
    let mut looks = Vec::new();
    for number in 0..LOOKS {
        let mut outlook = Outlook::default();
        let status = service_status_from(world, &mut outlook, false);
        let Some(reach) = outlook.reach().filter(|_| !status.state.is_outage()) else { break };
        let is_calm = world.premises().is_none_or(|(condition, _)| condition != Condition::Impaired)
            && world.client_operations().iter().all(|operation| operation.ended.is_some());
        let roles = world.frame().nodes.iter().map(|node| node.glyph.role.id()).collect();
        looks.push(Look { status, is_calm, roles });
        // Most happens soon after the fault.
        wait(world, reach.longest / if number < LOOKS / 2 { 4 * LOOKS } else { LOOKS / 2 });
    }
    looks
}

pub fn the_status_falls_back_to_recovering_only_if_something_is_wrong(lab: &'static Lab) {
    let silence = Vec::from_iter(workload_setting(lab).map(|param| (param.key, 0)));
    let idle: fn(&mut dyn Sim, Micros) = run_for;
    for (settings, wait) in [(&silence[..], idle), (&[], work_for)] {
        let mut start = runs::world(lab, settings, 1);
        wait(&mut *start, 1_500 * MS);
        for fault in single_faults(&*start) {
            let mut world = start.fork();
            apply(&mut *world, &fault);
            for [before, now, after] in looks_at(&mut *world, wait).array_windows() {
                let falls_back = before.status.state == ServiceState::Working
                    && now.status.state == ServiceState::Recovering;
                // An election holds requests up just before it and just after it.
                let keeps_roles = before.roles == now.roles && now.roles == after.roles;
                assert!(
                    !(falls_back && now.is_calm && keeps_roles),
                    "{settings:?}, {fault:?}: {}",
                    now.status.text()
                );
            }
        }
    }
}

/// Returns the states that the status takes back after a repair, while no request is waiting.
fn relapses_after_repairs(lab: &'static Lab) -> Vec<String> {
    const LOOKS: u64 = 30;
    let opening = after_opening(lab);
    let time = a_while(&opening);
    let mut dice = Dice(1);
    let mut relapses = Vec::new();
    for fault in single_faults(opening.world()).into_iter().step_by(2) {
        let mut world = opening.world().fork();
        apply(&mut *world, &fault);
        work_for(&mut *world, time / 4 + dice.below(time));
        apply(
            &mut *world,
            &if let Input::Crash(node) = fault { Input::Restart(node) } else { Input::HealAll },
        );
        let mut was_green = false;
        for number in 0..LOOKS {
            let status = service_status_without_remedy(&*world);
            let is_waiting = world.client_operations().iter().rev().take(2).any(|it| it.ended.is_none());
            let has_cause = is_waiting && status.state == ServiceState::Recovering;
            if was_green && !status.state.is_green() && !has_cause {
                relapses.push(format!("{fault:?}, at {}: {}", world.when(), status.text()));
            }
            was_green = status.state.is_green();
            // Most happens soon after the repair.
            work_for(&mut *world, time * (number + 1) / (10 * LOOKS));
        }
    }
    relapses
}

pub fn after_a_repair_the_status_stays_green_once_it_is(lab: &'static Lab) {
    // Here it depends on chance, or on work that is yet to come, whether a repair holds anything up.
    let is_exception = ["caches", "flp"].contains(&lab.about.id);
    let relapses = relapses_after_repairs(lab);
    assert_eq!(!relapses.is_empty(), is_exception, "{relapses:#?}");
}

#[test]
fn a_healed_consumer_is_recovering_until_its_rebalance_is_over() {
    let groups = lab("consumer-groups");
    let mut world = after_opening(groups).world().fork();
    let consumer = world.splits()[0].side.iter().next().expect("the split isolates a consumer");
    let isolation = cut(&[&[consumer], &all_but(&*world, consumer)]);
    apply(&mut *world, &isolation);
    work_for(&mut *world, 3_000 * MS);
    apply(&mut *world, &Input::HealAll);
    let mut states = Vec::new();
    for _ in 0..40 {
        states.push(status_of(&*world).state);
        work_for(&mut *world, 20 * MS);
    }
    states.dedup();
    assert_eq!(states, [ServiceState::Recovering, ServiceState::Working]);
}

/// Makes each time and each rate of the lab many times as large, without any fault.
pub fn a_slow_system_that_serves_requests_is_not_called_blocked_or_recovering(lab: &'static Lab) {
    let time = a_while(&after_opening(lab)).min(5_000 * MS);
    for param in lab.params().filter(|param| matches!(param.unit, Unit::Ms | Unit::PerSecond)) {
        for factor in effort(&[30][..], &[5, 30]) {
            let value = (param.default * factor).min(param.max);
            let Ok(mut world) = lab.build(&[(param.key.to_owned(), value)].into_iter().collect(), 1) else {
                continue;
            };
            work_for(&mut *world, time);
            let first = service_status_without_remedy(&*world);
            let earlier = world.client_operations().len();
            work_for(&mut *world, 2 * time);
            let later = service_status_without_remedy(&*world);
            let serves = world.client_operations().iter_from(earlier).any(has_succeeded);
            let is_misjudged = matches!(first.state, ServiceState::Blocked | ServiceState::Recovering);
            assert!(
                !(serves && is_misjudged && later.state == first.state),
                "{}={value}: {first:?}",
                param.key
            );
        }
    }
}

#[test]
fn a_service_that_is_only_slow_is_said_to_fall_behind() {
    let world = &mut *runs::world(lab("chain"), &[("query_time", 1_000_000)], 1);
    work_for(world, 5_000 * MS);
    let status = status_of(world);
    assert_eq!((status.state, &*status.headline), (ServiceState::Partial, "Falling behind."));
}

pub fn a_one_way_cut_is_told_the_right_way_round(lab: &'static Lab) {
    let opening = after_opening(lab);
    for node in one_of_each_role(opening.world()) {
        let title = &opening.node_titles()[node.index()];
        let others: NodeSet = all_but(opening.world(), node).into();
        for is_deaf in [false, true] {
            let mut sides = vec![vec![node].into(), others.clone()];
            sides.rotate_left(is_deaf.into());
            let mut world = opening.world().fork();
            apply(&mut *world, &Input::HealAll);
            apply(&mut *world, &Input::Cut { sides, one_way: true });
            // A connection needs both directions, so some labs cut both.
            if world.frame().cuts.iter().any(|cut| !cut.one_way) {
                return;
            }
            work_for(&mut *world, 1_000 * MS);
            let text = status_of(&*world).text();
            let wrong = if is_deaf {
                vec![format!("{title} can't reach"), format!("{title} can reach only")]
            } else {
                vec![format!("can't reach {title}"), format!("({title})")]
            };
            assert!(!wrong.iter().any(|words| text.contains(words)), "{title}, deaf: {is_deaf}: {text}");
        }
    }
}

pub fn after_a_crash_the_margin_counts_further_crashes(lab: &'static Lab) {
    // With the default settings, one crash often leaves no margin.
    let larger = [("servers", 5), ("acceptors", 5), ("replicas", 5), ("coordinators", 3), ("f", 2), ("n", 5)];
    let fits =
        |(key, value): &(&str, i64)| lab.param(key).is_ok_and(|param| param.check_range(*value).is_ok());
    let settings = larger.into_iter().filter(fits).map(|(key, value)| (key.to_owned(), value)).collect();
    let Ok(mut world) = lab.build(&settings, 1) else { return };
    work_for(&mut *world, 1_500 * MS);
    let Some(margin) = status_of(&*world).margin else { return };
    apply(&mut *world, &Input::Crash(margin.among.iter().last().expect("a margin is among some nodes")));
    work_for(&mut *world, 3_000 * MS);
    let status = status_of(&*world);
    let text = status.text();
    assert!(status.margin.is_none_or(|left| left.crashes == 0) || text.contains(" more "), "{text}");
}

pub fn dead_users_do_not_hide_dead_servers(lab: &'static Lab) {
    let mut world = after_opening(lab).world().fork();
    for node in all_running(&*world) {
        apply(&mut *world, &Input::Crash(node));
    }
    let text = status_of(&*world).text();
    let excuses = ["No requests", "No orders arrive", "No new orders", "No customer", "No client is running"];
    assert!(!excuses.iter().any(|excuse| text.contains(excuse)), "{text}");
}

#[test]
fn dead_clients_are_blamed_only_while_the_servers_could_serve() {
    let clients = ["kill c1", "kill c2"];
    assert!(status_after("raft", &clients).starts_with("No requests."));
    let text = status_after("raft", &[&clients[..], &["kill n1", "kill n2", "kill n3"]].concat());
    assert_eq!(text, "Unavailable. Only 2 of the 5 servers are working, and a majority needs 3.");
}

#[test]
fn a_caller_whose_replies_are_lost_is_not_said_to_be_cut_off() {
    assert_eq!(
        status_after("tracing", &["cut-one-way shipping | orders"]),
        "Every new order fails. Shipping's replies are lost on the way to Orders."
    );
    assert!(
        status_after("tracing", &["cut-one-way orders | shipping"]).ends_with("Orders can't reach Shipping.")
    );
}

#[test]
fn of_two_workers_that_are_cut_off_the_leader_is_named() {
    let split_brain = lab("split-brain");
    let world = &mut *runs::world(split_brain, &[], 1);
    for (line, time) in [("kill w1", 3_000), ("restart w1", 100), ("cut w1 w2 | r1 r2 r3", 0)] {
        let fault = parse_input(split_brain, world, line).expect("the fault is valid");
        apply(world, &fault);
        work_for(world, time * MS);
    }
    let status = status_of(world);
    assert!(status.detail.starts_with("Worker 2 ") && status.evidence.starts_with("Worker 2 "), "{status:?}");
}

#[test]
fn while_servers_return_the_balancers_status_says_whether_requests_succeed() {
    let balancing = lab("load-balancing");
    let world = &mut *runs::world(balancing, &[], 1);
    let servers = running(world, "server");
    for step in [Input::Crash, Input::Restart] {
        work_for(world, 1_000 * MS);
        for server in &servers[1..] {
            apply(world, &step(*server));
        }
    }
    let mut headlines = BTreeSet::new();
    for _ in 0..40 {
        let status = status_of(world);
        if status.headline == "New requests succeed." {
            let mut future = world.fork();
            work_for(&mut *future, 1_000 * MS);
            let mut new = future.client_operations().iter_from(world.client_operations().len());
            assert!(new.all(|it| it.ended.is_none() || has_succeeded(it)), "at {:?}", world.when());
        }
        headlines.insert(status.headline);
        work_for(world, 20 * MS);
    }
    assert!(headlines.remove("Available.") && !headlines.is_empty());
    assert!(headlines.iter().all(|it| it.to_lowercase().contains("requests")), "{headlines:?}");
}

#[test]
fn a_status_that_blames_a_harmless_fault_is_caught() {
    let raft = lab("raft");
    let caught = |world: &dyn Sim, detail: &str| {
        harmless_fault(world, &Status { detail: detail.to_owned(), ..status_of(world) })
    };
    let world = &mut *runs::world(raft, &[], 1);
    work_for(world, 600 * MS);
    let servers = running(world, "server");
    let clients = running(world, "client");

    apply(world, &Input::Crash(servers[0]));
    work_for(world, 2_000 * MS);
    assert_eq!(caught(world, "n1 is down.").as_deref(), Some("n1"));

    // Now there is an outage, but the crash isn't its cause.
    apply(world, &cut(&[&clients, &servers]));
    assert_eq!(caught(world, "n1 is down.").as_deref(), Some("n1"));
    assert_eq!(caught(world, "A partition cuts off Ann and Ben."), None);

    // Now the partition isn't the cause either.
    apply(world, &Input::HealAll);
    apply(world, &cut(&[&servers[..1], &servers[1..]]));
    for client in clients {
        apply(world, &Input::Crash(client));
    }
    assert_eq!(caught(world, "A partition cuts off n1.").as_deref(), Some("the partition"));
    assert_eq!(caught(world, "Ann and Ben are down."), None);
}

/// Returns the status of a lab's default run, a while after these faults.
fn status_after(id: &str, faults: &[&str]) -> String {
    let world = &mut *runs::world(lab(id), &[], 1);
    work_for(world, 600 * MS);
    for line in faults {
        let fault = parse_input(lab(id), world, line).expect("the fault is valid");
        apply(world, &fault);
    }
    work_for(world, 2_000 * MS);
    status_of(world).text()
}

#[test]
fn an_outage_says_why_the_missing_node_matters() {
    assert_eq!(
        status_after("rpc", &["kill payment"]),
        "No call returns. Payment is down. Callers can't tell whether a call ran."
    );
    assert_eq!(
        status_after("rpc", &["cut ann | ben payment"]),
        "Only some calls return. Ann can't reach Payment. Callers can't tell whether a call ran."
    );
}

#[test]
fn the_network_is_not_blamed_for_a_node_that_has_crashed() {
    let text = status_after("chain", &["kill n3", "cut n1 c1 | n2 n3 c2 m"]);
    assert!(text.contains("Ann can't reach Server 2."), "{text}");
    let text = status_after("mapreduce", &["kill w1", "kill w2", "kill w3", "kill w4"]);
    assert!(text.contains("No worker is running."), "{text}");
}

#[test]
fn a_working_service_acknowledges_faults_unless_the_lab_has() {
    assert!(status_after("rpc", &[]).starts_with("Calls return. "));
    assert!(status_after("rpc", &["kill ben"]).starts_with("Calls return despite the crash."));
    assert!(!status_after("detectors", &["kill n3"]).contains("despite"));
}

fn crash_or_partition(world: &dyn Sim, dice: &mut Dice) -> Input {
    let nodes = world.frame().nodes;
    let chosen = &nodes[dice.below(nodes.len() as u64) as usize];
    if chosen.health != Health::Crashed && dice.below(5) < 3 {
        return Input::Crash(chosen.id);
    }
    let next = NodeId::from((chosen.id.index() + 1) % nodes.len());
    let is_inside = |node: &NodeId| *node == chosen.id || *node != next && dice.below(3) == 0;
    let (inside, outside): (Vec<_>, Vec<_>) = nodes.iter().map(|node| node.id).partition(is_inside);
    Input::Cut { sides: vec![inside.into(), outside.into()], one_way: false }
}

/// Returns a fault that a sentence states as a bare fact, although its repair doesn't help. Only a person can judge
/// a sentence that says more, or one about a recovery.
fn harmless_fault(world: &dyn Sim, status: &Status) -> Option<String> {
    let is_well = matches!(status.state, ServiceState::Working | ServiceState::Finished);
    if !is_well && status.remedy.is_empty() {
        return None;
    }
    let titles = world.node_titles();
    let nodes = world.frame().nodes;
    for sentence in status.text().split_terminator('.').map(str::trim) {
        let is_about_partition =
            ["A partition cuts off ", "A partition separates ", "The network is partitioned"]
                .iter()
                .any(|start| sentence.starts_with(start));
        if is_about_partition && (is_well || !helps(world, status, &Input::HealAll)) {
            return Some("the partition".to_owned());
        }
        let Some(names) = sentence.strip_suffix(" is down").or(sentence.strip_suffix(" are down")) else {
            continue;
        };
        for name in names.split(", ").flat_map(|part| part.split(" and ")) {
            let Some(node) = nodes.iter().find(|node| titles[node.id.index()] == name) else { continue };
            let has_stand_in = |other: &NodeFrame| other.kind == node.kind && other.health != Health::Crashed;
            if is_well || nodes.iter().any(has_stand_in) && !helps(world, status, &Input::Restart(node.id)) {
                return Some(name.to_owned());
            }
        }
    }
    None
}

/// Whether `repair` improves the service: by itself, as a step of the remedy, or in place of one of its steps.
fn helps(world: &dyn Sim, status: &Status, repair: &Input) -> bool {
    let improves = |inputs: &[Input]| {
        let mut repaired = world.fork();
        let is_valid = inputs.iter().all(|input| repaired.apply_input(input, None).is_ok());
        let after = service_status_without_remedy(&*repaired);
        let serves_more = after.unserved.len() < status.unserved.len();
        is_valid && (!after.state.is_outage() || serves_more || status.lacks_users && !after.lacks_users)
    };
    let in_place_of = |step: usize| {
        let mut inputs = status.remedy.clone();
        inputs[step] = repair.clone();
        improves(&inputs)
    };
    status.remedy.contains(repair)
        || improves(std::slice::from_ref(repair))
        || (0..status.remedy.len()).any(in_place_of)
}
