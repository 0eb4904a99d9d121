//! Compares what running a protocol shows with the quorum arithmetic of its paper, for random placements.

use super::{setup, survey_until};
use netsplit_catalogue::link;
use netsplit_engine::scenario::Scenario;
use netsplit_engine::status::service_status_without_remedy;
use netsplit_sim::{NodeSet, ServiceState};
use netsplit_survival::{Finding, Kind};
use netsplit_test_kit::status::Dice;
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::{lab, on_all_cores};

/// One thing that a client wants, which takes `needed` of the `replicas`.
struct Quorum {
    replicas: Vec<usize>,
    needed: usize,
}

impl Quorum {
    fn of_all(servers: usize, needed: usize) -> Self {
        Quorum { replicas: (0..servers).collect(), needed }
    }
}

struct System {
    lab: &'static str,
    settings: Vec<(&'static str, String)>,
    servers: usize,
    quorums: Vec<Quorum>,
}

impl System {
    /// Returns what a client gets who can reach only the servers for which `is_reached` holds.
    fn service(&self, is_reached: impl Fn(usize) -> bool) -> ServiceState {
        let is_met = |it: &&Quorum| it.replicas.iter().filter(|node| is_reached(**node)).count() >= it.needed;
        match self.quorums.iter().filter(is_met).count() {
            0 => ServiceState::Blocked,
            met if met == self.quorums.len() => ServiceState::Working,
            _ => ServiceState::Partial,
        }
    }
}

pub fn between(dice: &mut Dice, least: usize, most: usize) -> usize {
    least + dice.below((most - least + 1) as u64) as usize
}

/// Raft (§2), Multi-Paxos (§2.2) and Zab (§III) all need a majority.
fn with_majority(lab: &'static str, dice: &mut Dice) -> System {
    let servers = between(dice, 2, 6);
    let quorums = vec![Quorum::of_all(servers, servers / 2 + 1)];
    System { lab, settings: vec![("servers", servers.to_string())], servers, quorums }
}

/// PBFT needs 2f + 1 of its 3f + 1 replicas (§4.2). Seven replicas take long, so they are rare.
fn pbft(dice: &mut Dice) -> System {
    let faulty = if dice.below(10) == 0 { 2 } else { 1 };
    let servers = 3 * faulty + 1;
    let quorums = vec![Quorum::of_all(servers, 2 * faulty + 1)];
    System { lab: "pbft", settings: vec![("f", faulty.to_string())], servers, quorums }
}

/// Dynamo keeps a key on N neighbouring nodes (§4.3). A read needs R of them, and a write, which reads first, also
/// needs W (§4.5).
fn strict_quorums(dice: &mut Dice) -> System {
    let servers = between(dice, 3, 5);
    let replicas = between(dice, 1, servers);
    let writes = between(dice, 1, replicas);
    let reads = between(dice, replicas + 1 - writes, replicas);
    let mut quorums = Vec::new();
    // A one-letter key hashes to its character code.
    for hash in b"xy".map(usize::from) {
        for needed in [reads, reads.max(writes)] {
            quorums
                .push(Quorum { replicas: (hash..hash + replicas).map(|it| it % servers).collect(), needed });
        }
    }
    let settings = [("nodes", servers), ("n", replicas), ("r", reads), ("w", writes)];
    let settings = settings.map(|(key, value)| (key, value.to_string())).to_vec();
    System { lab: "quorum", settings, servers, quorums }
}

fn placed_at_random(system: &System, dice: &mut Dice) -> Scenario {
    let bare = setup(system.lab, &system.settings, &[]);
    let world = lab(system.lab).build(&bare.settings, 1).expect("the settings are valid");
    let sites = between(dice, 2, 4);
    let place = |name: &String| format!("given {name} site=Zone{}", between(dice, 1, sites));
    let lines: Vec<_> = world.node_names()[..system.servers].iter().map(place).collect();
    Scenario { seed: dice.below(1 << 32), ..setup(system.lab, &system.settings, &lines) }
}

fn has(nodes: &NodeSet, server: usize) -> bool {
    nodes.iter().any(|node| node.index() == server)
}

fn check(system: &System, Finding { failure, outcome, .. }: &Finding) {
    let context = format!("{:?} in {}", failure.actions, link::encode(&outcome.scenario));
    let expected = if let [victims] = &failure.sides[..] {
        system.service(|server| !has(victims, server))
    } else {
        let sides = failure.sides.iter().map(|side| Some(system.service(|server| has(side, server))));
        let sides: Vec<_> = sides.collect();
        assert_eq!(outcome.sides, sides, "{context}");
        if sides[0] == sides[1] { sides[0].expect("it has a client") } else { ServiceState::Partial }
    };
    assert_eq!(outcome.state, expected, "{context}");
    assert!(!outcome.is_data_lost(), "{context}");

    let run = link::decode(&link::encode(&outcome.scenario)).expect("the link opens");
    let mut world = lab(system.lab).build(&run.settings, run.seed).expect("the settings are valid");
    run.play(&mut *world, None);
    if outcome.violations.is_empty() {
        assert_eq!(service_status_without_remedy(&*world).state, expected, "the run of {context}");
    } else {
        assert!(world.violation_count() > 0, "the run of {context}");
    }
}

fn check_placements(random_system: fn(&mut Dice) -> System) {
    on_all_cores(effort(2, 100), |number| {
        let dice = &mut Dice(first_seed() * 1_000 + number);
        let system = random_system(dice);
        let survey = survey_until(&placed_at_random(&system, dice), |kind, _| kind == Kind::Link);
        // The papers promise nothing about a single link.
        let findings: Vec<_> = survey.findings().iter().filter(|it| it.failure.kind != Kind::Link).collect();
        assert!(findings.iter().any(|it| it.failure.kind == Kind::SiteLoss));
        for finding in findings {
            check(&system, finding);
        }
    });
}

#[test]
fn raft_serves_where_a_majority_is() {
    check_placements(|dice| with_majority("raft", dice));
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn multi_paxos_serves_where_a_majority_is() {
    check_placements(|dice| with_majority("multi-paxos", dice));
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn zab_serves_where_a_majority_is() {
    check_placements(|dice| with_majority("zab", dice));
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn pbft_serves_where_two_thirds_are() {
    check_placements(pbft);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn strict_quorums_serve_each_key_where_enough_of_its_replicas_are() {
    check_placements(strict_quorums);
}
