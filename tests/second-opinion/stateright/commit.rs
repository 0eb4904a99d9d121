//! Explores the lab's own two-phase commit: one transfer between two banks, with crashes and recovery.

use crate::model::{Key, Model, Whole};
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use netsplit_transactions::atomic_commit::{Body, Command, Commit, Config, Decision, Event, Transfer};
use stateright::{Checker, HasDiscoveries, Model as _, Property};

const COORDINATOR: NodeId = NodeId(0);
const BANKS: [NodeId; 2] = [NodeId(1), NodeId(2)];
/// Each bank's balance once the transfer has committed. Both start with €100.
const AFTER: [i64; 2] = [70, 130];

fn model(settings: &[(&str, i64)], crashes: u8) -> Model<Commit> {
    // The network can lose any message, which covers a crash between two sends.
    let mut config = Config { rate: 0, send_gap: 0, ..Config::default() };
    for (key, value) in settings {
        assert!(netsplit_sim::Config::set(&mut config, key, *value), "{key} is a setting");
    }
    let offers = |_: &Config| {
        let transfer = Transfer { from: BANKS[0], to: Tally::default().with(BANKS[1]), amount: 30 };
        vec![(COORDINATOR, Command::Transfer(transfer)), (BANKS[1], Command::VoteNo)]
    };
    Model { config, crashes, commands: 1, offers, within, promises, counted: false }
}

/// A bank asks for the decision only once between crashes, because the network can repeat the request anyway.
fn within(whole: &Whole<Commit>) -> bool {
    whole.nodes.iter().all(|node| match &node.slot.state {
        Some(Commit::Participant(bank)) => bank.parts.iter().all(|part| part.rounds <= 1),
        _ => node.slot.disk.begun <= 1,
    })
}

fn has_decided(whole: &Whole<Commit>, node: NodeId, decision: Decision) -> bool {
    whole.nodes[node.index()].slot.disk.log.iter().any(|record| record.event == Event::Decided(decision))
}

fn deciders(whole: &Whole<Commit>, decision: Decision) -> usize {
    (0..whole.nodes.len()).filter(|node| has_decided(whole, NodeId::from(*node), decision)).count()
}

fn promises() -> Vec<Property<Model<Commit>>> {
    vec![
        // This reads whole logs, so it also catches a process that reverses its decision.
        Property::always("Agreement", |model: &Model<Commit>, key: &Key| {
            let whole = model.whole(*key);
            deciders(&whole, Decision::Commit) == 0 || deciders(&whole, Decision::Abort) == 0
        }),
        Property::always("Commit Needs All Yes", |model: &Model<Commit>, key: &Key| {
            let whole = model.whole(*key);
            let yes = whole.messages.iter().filter(|sent| sent.message.body == Body::Vote(true));
            deciders(&whole, Decision::Commit) == 0 || yes.count() == BANKS.len()
        }),
        Property::always("Balances Follow Decisions", |model: &Model<Commit>, key: &Key| {
            let whole = model.whole(*key);
            BANKS.into_iter().zip(AFTER).all(|(bank, after)| {
                let due = if has_decided(&whole, bank, Decision::Commit) { after } else { 100 };
                whole.nodes[bank.index()].slot.disk.balance == due
            })
        }),
        Property::sometimes("all commit", |model: &Model<Commit>, key: &Key| {
            deciders(&model.whole(*key), Decision::Commit) == 3
        }),
        Property::sometimes("all abort", |model: &Model<Commit>, key: &Key| {
            deciders(&model.whole(*key), Decision::Abort) == 3
        }),
        Property::sometimes("a bank recovers in doubt", |model: &Model<Commit>, key: &Key| {
            model.whole(*key).nodes.iter().any(|node| match &node.slot.state {
                Some(Commit::Participant(bank)) => bank.parts.iter().any(|part| !part.operational),
                _ => false,
            })
        }),
    ]
}

#[test]
fn our_two_phase_commit_is_safe_with_crashes_and_recovery() {
    for presumed in [0, 1] {
        model(&[("presumed_abort", presumed)], 2).checker().spawn_dfs().join().assert_properties();
    }
}

#[test]
fn the_model_checker_finds_a_violation_when_a_commit_rule_is_off() {
    for (settings, property) in [
        (&[("all_yes", 0)][..], "Commit Needs All Yes"),
        (&[("wait_in_doubt", 0)], "Agreement"),
        (&[("force_vote", 0)], "Agreement"),
        (&[("force_decision", 0)], "Agreement"),
        (&[("decide_once", 0), ("presumed_abort", 1)], "Agreement"),
    ] {
        let wanted = HasDiscoveries::AnyOf([property].into());
        let checker = model(settings, 1).checker().finish_when(wanted).spawn_bfs().join();
        assert!(checker.discovery(property).is_some(), "{settings:?}: {property} holds");
    }
}
