//! Tests for the scenes of the remote procedure call lab.

mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay::{broken, causes, replay, replay_file, typed};
use netsplit_test_support::runs::{Played, lab, played, told_in_file};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("rpc"), id)
}

/// Returns how many times the server took money in a scene.
fn taken(id: &str) -> usize {
    scene(id).milestones("money taken")
}

/// Birrell and Nelson 1984, §3.1: a call that returns was executed exactly once, and a call that fails was
/// executed at most once.
#[test]
fn a_retransmitted_call_is_charged_once_if_the_server_detects_duplicates() {
    assert_eq!(["question-lost", "answer-lost", "pays-twice"].map(taken), [1, 1, 2]);
    let crashed = scene("crash-before-answer");
    assert_eq!((crashed.milestones("money taken"), crashed.milestones("nobody knows")), (1, 1));
    assert_eq!(crashed.milestones("call returns"), 0);
}

/// Only an idempotency key protects a customer who makes a new call for the same order.
#[test]
fn a_repeated_order_is_charged_twice_unless_its_idempotency_key_is_known() {
    assert_eq!(["presses-again", "known-order", "late-key-bug"].map(taken), [2, 1, 2]);
    scene("presses-again").assert_nothing_violated();
}

/// Birrell and Nelson, §3: a retransmission doesn't delay the result of a procedure that is already running.
#[test]
fn a_server_slower_than_the_timeout_still_replies() {
    let file = include_str!("cases/rpc-money-taken-for-ever.json");
    let times = |id| told_in_file(file, 60_000, id).1.into_iter().map(|(at, _)| at).collect::<Vec<_>>();
    assert_eq!(times("rpc.returns"), [250]);
    assert_eq!(times("rpc.takes-money"), [80, 180]);
}

#[test]
fn the_story_numbers_each_repeated_payment() {
    let file = include_str!("cases/rpc-money-taken-for-ever.json").replace("\"150\"", "\"250\"");
    let (_, told) = told_in_file(&file, 1_000, "rpc.paid-twice");
    assert_eq!(told.iter().map(|(_, facts)| &*facts[2]).collect::<Vec<_>>(), ["2", "3"]);
}

#[test]
fn a_server_drops_an_expired_call_only_if_the_deadline_is_propagated() {
    let known = scene("deadline");
    let unknown = scene("orphan-bug");
    assert_eq!([&known, &unknown].map(|run| run.told("rpc.deadline-exceeded")[0].0), [210, 210]);
    assert_eq!((known.milestones("money taken"), known.violated()), (0, vec![]));
    assert_eq!(unknown.told("rpc.takes-money")[0].0, 280);
    assert_eq!(unknown.violated(), ["No Expired Call Runs"]);
}

/// The first copy of the call is lost. The second is sent 100 ms later, so it is 100 ms closer to the
/// deadline.
#[test]
fn a_retransmission_carries_only_the_time_that_is_left() {
    let file = r#"{ "version": 1, "lab": "rpc", "seed": 1,
        "config": { "rate": "0", "delay_min": "20", "delay_max": "20", "deadline": "150", "queueing": "80" },
        "inputs": [ { "at_ms": 55, "do": "cut ann | payment" }, { "at_ms": 60, "do": "ann pay" },
                    { "at_ms": 100, "do": "heal" } ] }"#;
    let (_, dropped) = told_in_file(file, 400, "rpc.drops-expired");
    assert_eq!(dropped.iter().map(|(at, facts)| (*at, &*facts[2])).collect::<Vec<_>>(), [(260, "50 ms")]);
}

/// The queueing delay is shorter than the deadline, but longer than the time that the retransmission has
/// left.
#[test]
fn a_retransmission_expires_sooner_than_the_first_copy() {
    let violations = |propagate: &str| {
        let settings = format!("rate=0 deadline=250 queueing=200 propagate={propagate}");
        let played = replay("rpc", &settings, "50 cut ann | payment; 50 ann pay; 200 heal", 1_000);
        (played.told("rpc.takes-money").len(), played.world.violation_count())
    };
    assert_eq!(["on", "off"].map(violations), [(0, 0), (1, 1)]);
}

mod stubs {
    use netsplit_services::rpc::stubs::*;

    #[test]
    fn calls_and_replies_survive_marshalling_and_unmarshalling() {
        let id = CallId { conversation: 2, sequence: 0x0102_0304 };
        for (procedure, time_left) in [(Procedure::Pay, None), (Procedure::Paid, Some(150_000))] {
            let call = Call { export: 1, id, procedure, order: 7, attempt: 1, time_left };
            assert_eq!(Call::unpack(&call.pack()), Some(call));
        }
        let reply = Reply { id, result: 80 };
        assert_eq!(Reply::unpack(&reply.pack()), Some(reply));
        assert_eq!(reply.pack().hex(), "00000002 01020304 00000050");
        assert_eq!(Call::unpack(&reply.pack()), None);
    }
}

#[test]
fn a_confirmed_payment_is_reported_lost_at_the_wipe() {
    let played = replay_file(include_str!("cases/wipe-rpc.json"));
    assert_eq!(played.facts("kit.data-lost"), [["ann", "a total payment of €40"]]);
    assert_eq!(played.told("kit.data-lost")[0].0, 3_000);
    assert_eq!((played.violated(), broken(&played)), (vec!["Durability"], vec!["assumption.disk"]));
}

#[test]
fn a_payment_whose_caller_died_counts_once_a_lookup_has_shown_it() {
    let died = "100 ann pay; 101 kill ann; 200 restart ann";
    typed("rpc rate=0", &format!("{died}; 500 wipe payment"), 501).assert_nothing_violated();
    assert_eq!(
        typed("rpc rate=0", &format!("{died}; 300 ann paid; 500 wipe payment"), 501).violated(),
        ["Durability"]
    );
}

#[test]
fn a_wiped_server_refuses_a_call_that_it_might_already_have_executed() {
    let played = typed("rpc rate=0 work=50", "100 ann pay; 140 wipe payment; 150 restart payment", 500);
    assert_eq!((played.milestones("money taken"), played.milestones("refused")), (1, 1));
}

#[test]
fn the_new_order_of_a_wiped_customer_is_not_taken_for_an_old_one() {
    for setup in ["rpc rate=0", "rpc rate=0 semantics=by-idempotency-key"] {
        let played =
            typed(setup, "100 ann pay; 300 wipe ann; 310 restart ann; 400 ann pay; 600 kill payment", 700);
        assert_eq!(
            (played.milestones("money taken"), played.violated(), broken(&played)),
            (2, vec![], vec![])
        );
    }
}

/// Without unique call identifiers, a restarted customer takes the reply to an earlier call for its own.
#[test]
fn a_returned_total_must_include_the_payment() {
    let link = include_str!("cases/rpc-reply-to-an-earlier-call.txt").trim();
    let scenario = netsplit_catalogue::link::decode(link).expect("the link can be read");
    let mut world = lab("rpc").build(&scenario.settings, scenario.seed).expect("the settings are valid");
    scenario.play(&mut *world, None);
    assert!(
        world.verdicts().into_iter().filter_map(|it| it.violation).any(|it| it.line.id == "rpc.old-total")
    );
}

#[test]
fn maybe_semantics_are_blamed_when_a_duplicate_charges_twice() {
    let inputs = "100 ann pay";
    let played = typed("rpc rate=0 duplicate=100 semantics=maybe", inputs, 500);
    assert!(causes(&played, "At Most Once").contains(&"setting"));
}

#[test]
fn at_least_once_semantics_give_up_at_most_once_before_any_call() {
    let given_up = |setup| -> Vec<_> {
        let verdicts = typed(setup, "", 0).world.verdicts();
        verdicts.iter().filter(|it| !it.given_up_by.is_empty()).map(|it| it.property.label.id()).collect()
    };
    assert_eq!(given_up("rpc rate=0 semantics=at-least-once"), ["At Most Once"]);
    assert_eq!(given_up("rpc rate=0 semantics=at-most-once"), [""; 0]);
}
