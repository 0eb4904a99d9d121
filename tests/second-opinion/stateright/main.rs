//! Model-checks our protocols with stateright, exhaustively within fixed bounds.
//!
//! The state counts are exact. If one changes, a protocol or the adapter has changed, so find out why before you
//! update the count here and in `docs/published-figures.md`.

mod commit;
mod model;

use model::generals::War;
use model::two_phase::{Act, Parties, State, TwoPhase};
use model::{Key, Model, Whole, paxos};
use netsplit_consensus::paxos::{self as paxos_lab, Paxos};
use netsplit_consensus::raft::{Config, Log, Message, Raft, Role, Server, UserCommand};
use netsplit_kit::kv::Op;
use netsplit_sim::NodeId;
use stateright::{Checker, HasDiscoveries, Model as _, Property};
use std::collections::BTreeSet;
use std::sync::Mutex;

/// With RM = {r1, r2, r3}, TLC finds 288 distinct states of `TwoPhase` and confirms that `TCConsistent`
/// holds.
#[test]
fn the_two_phase_model_has_as_many_states_as_tlc_finds() {
    for (managers, states) in [(3, 288), (5, 8_832)] {
        let checker = two_phase(managers).checker().spawn_bfs().join();
        checker.assert_properties();
        assert_eq!(checker.unique_state_count(), states, "{managers} resource managers");
    }
}

fn two_phase(managers: u64) -> Model<TwoPhase> {
    let offers = |config: &Parties| {
        let manager = |id| [Act::RmPrepare, Act::RmChooseToAbort].map(|act| (NodeId(id as u16), act));
        let of_tm = [Act::TmCommit, Act::TmAbort].map(|act| (NodeId(0), act));
        of_tm.into_iter().chain((1..=config.managers).flat_map(manager)).collect()
    };
    let promises = || {
        vec![Property::always("TCConsistent", |model: &Model<TwoPhase>, key: &Key| {
            consistent(&model.whole(*key))
        })]
    };
    // Commands model internal actions, so they are unlimited and aren't counted in the state.
    Model {
        config: Parties { managers },
        crashes: 0,
        commands: u8::MAX,
        offers,
        within: |_| true,
        promises,
        counted: false,
    }
}

/// No resource manager has committed while another has aborted.
fn consistent(whole: &Whole<TwoPhase>) -> bool {
    let any = |wanted| {
        whole
            .nodes
            .iter()
            .any(|node| matches!(node.slot.state, Some(TwoPhase::Resource { state }) if state == wanted))
    };
    !(any(State::Committed) && any(State::Aborted))
}

/// TLC finds 25 distinct states of `MCPaxos` (one ballot, two values and three symmetric acceptors).
#[test]
fn the_paxos_specification_has_as_many_states_as_tlc_finds() {
    let states = paxos::reachable(&[(1, &["v1", "v2"])]);
    assert_eq!(states.iter().map(paxos::State::unnamed).collect::<BTreeSet<_>>().len(), 25);
}

/// The states of the specification that our implementation has reached.
static SEEN: Mutex<BTreeSet<paxos::State>> = Mutex::new(BTreeSet::new());

/// With two proposers, each with one ballot and its own value, our Paxos reaches exactly the states of
/// Lamport's specification.
#[test]
fn our_paxos_has_the_states_of_lamports_specification() {
    let within = |whole: &Whole<Paxos>| {
        let is_within = paxos::is_worth_a_look(whole);
        if is_within {
            SEEN.lock().expect("no thread panics").insert(paxos::seen(whole, 2));
        }
        is_within
    };
    let config =
        paxos_lab::Config { proposers: 2, acceptors: 3, learners: 0, ..paxos_lab::Config::default() };
    let offers = |_: &paxos_lab::Config| Vec::new();
    let promises = agreement as fn() -> _;
    let model = Model { config, crashes: 0, commands: 0, offers, within, promises, counted: true };
    let checker = model.checker().spawn_dfs().join();
    checker.assert_properties();
    let specified = paxos::reachable(&[(1, &["debit 500"]), (2, &["credit 80"])]);
    let mut seen = SEEN.lock().expect("no thread panics").clone();
    // The initial state isn't the successor of any state, so it hasn't been recorded.
    seen.insert(paxos::State::default());
    assert!(seen == specified, "{} states seen, {} specified", seen.len(), specified.len());
    assert_eq!((checker.unique_state_count(), seen.len()), (2_905, 1_777));
}

/// Returns the agreement property: no two proposals with different values each have a majority of the votes.
fn agreement() -> Vec<Property<Model<Paxos>>> {
    vec![Property::always("Agreement", |model: &Model<Paxos>, key: &Key| {
        paxos::seen(&model.whole(*key), 2).chosen().len() <= 1
    })]
}

/// Three generals can't tolerate a traitor, but four can, no matter who the traitor is or what lies it tells
/// (Lamport, Shostak and Pease 1982).
#[test]
fn four_generals_tolerate_any_one_traitor_but_three_do_not() {
    let war = |generals, traitor| War { generals, traitor: NodeId(traitor) }.checker().spawn_bfs().join();
    for traitor in 0..4 {
        let four = war(4, traitor);
        four.assert_properties();
        assert_eq!(four.unique_state_count(), 15);
    }
    assert!(war(3, 1).discovery("IC1 and IC2").is_some());
}

/// The limits within which Raft is explored.
#[derive(Clone, Copy)]
struct Bounds {
    servers: u64,
    crashes: u8,
    writes: u8,
    within: fn(&Whole<Raft>) -> bool,
}

/// Returns whether no term exceeds `TERM` and no log is longer than `LENGTH`.
fn small<const TERM: u64, const LENGTH: u64>(whole: &Whole<Raft>) -> bool {
    whole
        .nodes
        .iter()
        .all(|node| node.slot.disk.current_term <= TERM && node.slot.disk.log.last_index() <= LENGTH)
}

fn raft(bounds: Bounds, rules: &Config) -> Model<Raft> {
    let config = Config { servers: bounds.servers, clients: 0, ..rules.clone() };
    let offers = |config: &Config| {
        let order = || UserCommand::Request { to: None, op: Op::write("x", "1") };
        (0..config.servers).map(|id| (NodeId(id as u16), order())).collect()
    };
    let crashes = bounds.crashes;
    let commands = bounds.writes;
    Model { config, crashes, commands, offers, within: bounds.within, promises: figure_3, counted: true }
}

/// Returns the properties of Figure 3 as predicates on a single state. Past leaders are identified by their
/// messages, which the network keeps for ever.
fn figure_3() -> Vec<Property<Model<Raft>>> {
    vec![
        Property::always("Election Safety", |model: &Model<Raft>, key: &Key| {
            election_safety(&model.whole(*key))
        }),
        Property::always("Log Matching", |model: &Model<Raft>, key: &Key| log_matching(&model.whole(*key))),
        Property::always("Leader Completeness", |model: &Model<Raft>, key: &Key| {
            leader_completeness(&model.whole(*key))
        }),
        Property::always("State Machine Safety", |model: &Model<Raft>, key: &Key| {
            state_machine_safety(&model.whole(*key))
        }),
        Property::sometimes("a write is committed everywhere", |model: &Model<Raft>, key: &Key| {
            servers(&model.whole(*key)).all(|(_, _, server, log)| {
                server.is_some_and(|server| server.commit_index == log.last_index() && log.last_index() > 0)
            })
        }),
    ]
}

/// Returns the id, term, volatile state and log of each server.
fn servers(whole: &Whole<Raft>) -> impl Iterator<Item = (NodeId, u64, Option<&Server>, &Log)> + Clone {
    whole.nodes.iter().enumerate().map(|(id, node)| {
        let slot = &node.slot;
        let server = match &slot.state {
            Some(Raft::Server(server)) => Some(server),
            _ => None,
        };
        (NodeId::from(id), slot.disk.current_term, server, &slot.disk.log)
    })
}

/// Returns the id, term and log of each current leader.
fn leaders(whole: &Whole<Raft>) -> impl Iterator<Item = (NodeId, u64, &Log)> + Clone {
    let leads = |server: &Server| matches!(server.role, Role::Leader(_));
    servers(whole)
        .filter(move |(_, _, server, _)| server.is_some_and(leads))
        .map(|(id, term, _, log)| (id, term, log))
}

/// No term has two leaders.
fn election_safety(whole: &Whole<Raft>) -> bool {
    let spoke = whole.messages.iter().filter_map(|sent| match &sent.message {
        Message::AppendEntries(append) => Some((append.leader_id, append.term)),
        _ => None,
    });
    let all: Vec<(NodeId, u64)> = spoke.chain(leaders(whole).map(|(id, term, _)| (id, term))).collect();
    all.iter().all(|(id, term)| all.iter().all(|(other, same)| term != same || id == other))
}

/// If two logs have the same term at an index, they are identical up to that index.
fn log_matching(whole: &Whole<Raft>) -> bool {
    let logs: Vec<&Log> = servers(whole).map(|(_, _, _, log)| log).collect();
    let pairs = logs.iter().flat_map(|one| logs.iter().map(move |other| (*one, *other)));
    pairs.into_iter().all(|(one, other)| {
        let common = (1..=one.last_index()).rev().find(|index| one.term(*index) == other.term(*index));
        common.is_none_or(|index| same(one, other, index))
    })
}

fn same(one: &Log, other: &Log, up_to: u64) -> bool {
    (1..=up_to).all(|index| one.get(index) == other.get(index))
}

/// If a server knows that an entry is committed, then every leader whose term is at least that server's term
/// has the entry in its log.
fn leader_completeness(whole: &Whole<Raft>) -> bool {
    leaders(whole).all(|(_, led, leader)| {
        servers(whole).all(|(_, term, server, log)| {
            term > led || server.is_none_or(|server| same(log, leader, server.commit_index))
        })
    })
}

/// No two servers have applied different entries at the same index.
fn state_machine_safety(whole: &Whole<Raft>) -> bool {
    let applied = || servers(whole).filter_map(|(_, _, server, log)| Some((server?.last_applied, log)));
    applied().all(|(one, log)| applied().all(|(other, theirs)| same(log, theirs, one.min(other))))
}

/// Explores the whole state space, asserts that no property is violated, and returns the number of states.
fn exhaust(bounds: Bounds, rules: &Config) -> usize {
    let checker = raft(bounds, rules).checker().spawn_dfs().join();
    for property in checker.model().properties() {
        if property.expectation.discovery_is_failure() {
            checker.assert_no_discovery(property.name);
        }
    }
    checker.unique_state_count()
}

/// Returns the first property that the search finds violated, with the steps that violate it.
fn violated(bounds: Bounds, rules: &Config) -> Option<(&'static str, String)> {
    let checker = raft(bounds, rules).checker().finish_when(HasDiscoveries::AnyFailures).spawn_bfs().join();
    let properties = checker.model().properties();
    properties.iter().filter(|property| property.expectation.discovery_is_failure()).find_map(|property| {
        let path = checker.discovery(property.name)?;
        Some((property.name, checker.model().story(&path.into_actions())))
    })
}

/// Elections, replication and commitment with two servers over two terms. One server may crash.
const TWO: Bounds = Bounds { servers: 2, crashes: 1, writes: 0, within: small::<2, 2> };
/// Three servers and one write in the first term, with competing candidates.
const THREE: Bounds = Bounds { servers: 3, crashes: 0, writes: 1, within: small::<1, 1> };
/// Three servers and one crash in the first term.
const CRASH: Bounds = Bounds { servers: 3, crashes: 1, writes: 0, within: small::<1, 1> };

#[test]
fn raft_with_two_servers_is_safe_within_small_bounds() {
    assert_eq!(exhaust(TWO, &Config::default()), 12_642);
}

#[test]
fn raft_with_three_servers_is_safe_within_small_bounds() {
    // Disable the new leader's no-op entry to leave room in the log for the write.
    assert_eq!(exhaust(THREE, &Config { noop: false, ..Config::default() }), 25_754);
    assert_eq!(exhaust(CRASH, &Config::default()), 48_020);
}

/// Takes several minutes and uses gigabytes of memory. Run it with
/// `cargo test --features second-opinion --test stateright -- --ignored`.
#[test]
#[ignore = "takes minutes"]
fn raft_with_two_servers_is_safe_within_wider_bounds() {
    let two = Bounds { writes: 1, within: small::<2, 3>, ..TWO };
    assert_eq!(exhaust(two, &Config::default()), 269_470);
}

/// Switching off a rule makes the search find the violation that the rule prevents. The search is
/// breadth-first, so the counterexample is a shortest one.
#[test]
fn the_model_checker_finds_a_violation_when_a_raft_rule_is_off() {
    let three = Bounds { servers: 3, crashes: 1, writes: 0, within: small::<1, 1> };
    let two_terms = Bounds { crashes: 0, within: small::<2, 2>, ..three };
    for (rule, bounds, property, steps) in [
        ("vote_once", three, "Election Safety", 6),
        ("persist", three, "Election Safety", 8),
        ("vote_log_check", two_terms, "Leader Completeness", 8),
    ] {
        let mut rules = Config::default();
        assert!(netsplit_sim::Config::set(&mut rules, rule, 0), "{rule} is a rule");
        let (found, story) = violated(bounds, &rules).unwrap_or_else(|| panic!("{rule}: nothing found"));
        assert_eq!((found, story.lines().count()), (property, steps), "{rule}:\n{story}");
    }
}
