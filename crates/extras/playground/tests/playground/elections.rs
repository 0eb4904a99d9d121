//! Tests that the search finds common student mistakes in leader election, and that the page explains them.

use super::{first_failure, search};
use netsplit_catalogue::link;
use netsplit_draw::causes::describe_causes;
use netsplit_engine::moment::NodeNames;
use netsplit_engine::player::{describe_input, queries};
use netsplit_engine::scenario::Scenario;
use netsplit_playground::samples::exercise;
use netsplit_sim::{EventKind, Input, NodeId, TimedInput};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::player_of;

const ELECTION: &str = include_str!("election.js");

type Edit = (&'static str, &'static str);
const FIVE_NODES: Edit = ("nodes = 3", "nodes = 5");
const LONG_TIMEOUTS: Edit = ("150, 300", "300, 600");
const IN_MEMORY: Edit = ("=> node.disk", "=> node");
const COUNTS_DUPLICATES: Edit = ("= node.voters.add(from).size", "+= 1");
const COUNTS_STALE_VOTES: Edit = (" || term !== saved(node).term", "");

fn election(edits: &[Edit]) -> String {
    edits.iter().fold(ELECTION.to_owned(), |source, (from, to)| {
        assert_eq!(source.matches(from).count(), 1, "{from}");
        source.replace(from, to)
    })
}

#[test]
fn the_search_finds_each_election_bug_within_200_runs() {
    for edits in [
        &[IN_MEMORY][..],
        &[IN_MEMORY, COUNTS_DUPLICATES, LONG_TIMEOUTS],
        &[FIVE_NODES, IN_MEMORY],
        &[FIVE_NODES, IN_MEMORY, COUNTS_DUPLICATES],
        &[FIVE_NODES, COUNTS_DUPLICATES],
        &[COUNTS_STALE_VOTES],
    ] {
        let failure = first_failure(&search(&election(edits), None), 200);
        assert_eq!(
            failure.map(|failure| failure.property).as_deref(),
            Some("One leader per term"),
            "{edits:?}"
        );
    }
    assert_eq!(first_failure(&search(ELECTION, None), effort(20, 1_000)), None);
}

#[test]
fn the_causes_of_a_violation_include_both_elections() {
    let failure = first_failure(&search(&election(&[IN_MEMORY]), None), 200).expect("it forgets its term");
    let run = link::decode(&failure.link).expect("the search wrote it");
    let player = player_of(&run);
    let violation = player.world().verdicts().remove(0).violation.expect("the link shows it");
    let frame = player.frame();
    let leaders: Vec<_> =
        frame.nodes.iter().filter(|node| node.glyph.role.id() == "leader").map(|node| node.id).collect();
    assert_eq!((violation.nodes.len(), &violation.nodes), (2, &leaders));
    let causes = queries::causes_to_replay(&player.timeline, violation.when.events, 7);
    let events = causes.iter().filter_map(|event| player.trace().event(*event));
    let winners: Vec<_> =
        events.filter(|event| event.glyph.role.id() == "leader").map(|event| event.node).collect();
    assert!(causes.is_sorted() && leaders.iter().all(|leader| winners.contains(leader)), "{winners:?}");
}

#[test]
fn a_change_of_the_maximum_delay_is_described_in_words() {
    let slower = Input::Set { key: "delay_max".to_owned(), value: 357_000 };
    assert_eq!(describe_input(&slower, NodeNames::default()), "Maximum delay set to 357 ms");
}

#[test]
fn the_causes_of_a_violation_list_the_faults_before_it_but_not_one_after_it() {
    let failure = first_failure(&search(&election(&[IN_MEMORY]), None), 200).expect("it forgets its term");
    let mut run = link::decode(&failure.link).expect("the search wrote it");
    let faults = |run: &Scenario| {
        let player = player_of(run);
        let causes = describe_causes(&player, &[run.shown.events]);
        causes.into_iter().filter(|cause| cause.event.is_none()).collect::<Vec<_>>()
    };
    let before = faults(&run);
    assert_ne!(before, []);
    run.run_check = None;
    run.inputs.push(TimedInput { when: run.shown, input: Input::Pause(NodeId(0)) });
    assert_eq!(faults(&run), before);
}

#[test]
fn the_causes_of_a_violation_show_the_vote_that_was_counted_twice() {
    let source = election(&[FIVE_NODES, COUNTS_DUPLICATES]);
    let failure = first_failure(&search(&source, None), 200).expect("it counts duplicates");
    let run = link::decode(&failure.link).expect("the search wrote it");
    let player = player_of(&run);
    let trace = player.trace();
    let causes = queries::causes_to_replay(&player.timeline, run.shown.events, 7);
    let receipt = |event: &u64| {
        let record = trace.event(*event)?;
        let EventKind::Deliver(message) = record.kind else { return None };
        trace.message(message).map(|message| (record.node, message.name.from, message.label.to_string()))
    };
    let receipts: Vec<_> = causes.iter().filter_map(receipt).collect();
    let is_repeated = |(index, one)| receipts[..index].contains(one);
    assert!(receipts.iter().enumerate().any(is_repeated), "{receipts:?}");
}

#[test]
fn the_causes_name_both_acknowledgements_and_the_request_behind_each() {
    let start = exercise("count-acks").expect("it exists").start;
    let failure = first_failure(&search(start, None), 200).expect("it counts one replica twice");
    let run = link::decode(&failure.link).expect("the search wrote it");
    let player = player_of(&run);
    let events = queries::causes_to_replay(&player.timeline, run.shown.events, 7);
    let causes = describe_causes(&player, &events);
    let (last_receipt, _) =
        causes.last().and_then(|last| last.text.split_once(". ")).expect("it says what follows");
    assert!(last_receipt.starts_with("c1 receives Ack"), "{causes:?}");
    let acks = causes.iter().filter(|cause| cause.text.starts_with(last_receipt));
    let senders: Vec<u64> =
        acks.filter_map(|ack| Some(player.trace().message_received_by(ack.event?)?.sent_by)).collect();
    assert!(senders.len() == 2 && senders.iter().all(|sender| events.contains(sender)), "{causes:?}");
}
