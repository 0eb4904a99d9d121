//! Two-phase and three-phase commit.

mod example;
mod judge;
mod settings;
mod status;

use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::preset;
use netsplit_kit::script::{delay, kill, restart, run_command};
use netsplit_sim::{
    CommandCall, Input, MS, Micros, NodeId, Operation, Outcome, Part, PropertyStatus, Sim, Trace, When,
};
use netsplit_test_kit::inspect::standing;
use netsplit_test_kit::replay::{all_causes, broken, scripted, typed};
use netsplit_test_kit::runs::{
    Played, assert_says, log_cells, plan, play_on, played, scene_pairs, scene_world, schedule,
    schedules_hold, world,
};
use netsplit_test_kit::{LazyLab, read_lab};
use netsplit_transactions::atomic_commit::lab as code;

static TWO_PHASE: LazyLab = LazyLab::new(|| read_lab("two-phase-commit", &code::TWO_PHASE, &code::FACTORY));
static THREE_PHASE: LazyLab =
    LazyLab::new(|| read_lab("three-phase-commit", &code::THREE_PHASE, &code::FACTORY));

mod two_phase_commit {
    use super::{TWO_PHASE, judge, status};

    netsplit_test_kit::standard_tests!(TWO_PHASE, judge::TWO_PHASE_COMMIT_JUDGE, status::TRIAL);
}

mod three_phase_commit {
    use super::{THREE_PHASE, judge, status};

    netsplit_test_kit::standard_tests!(
        THREE_PHASE,
        judge::THREE_PHASE_COMMIT_JUDGE,
        status::THREE_PHASE_TRIAL
    );
}

const SECOND: Micros = 1_000 * MS;

/// Returns the two banks' balances as the inspector shows them. The banks' node IDs follow those of the
/// coordinators.
fn balances(played: &Played, coordinators: u16) -> [String; 2] {
    [0, 1].map(|bank| played.field(coordinators + bank, "balance"))
}

/// Returns the times of the story lines that match `id`, in ms.
fn told_at(played: &Played, id: &str) -> Vec<u64> {
    played.told(id).into_iter().map(|(at, _)| at).collect()
}

#[test]
fn a_transfer_commits_in_both_protocols() {
    for lab in [&TWO_PHASE, &THREE_PHASE] {
        let played = played(lab, "transfer");
        assert_eq!(balances(&played, 1), ["€70", "€130"]);
        assert_eq!((played.milestones("committed"), played.violated()), (1, vec![]));
    }
}

#[test]
fn a_single_no_vote_aborts_the_transaction() {
    for lab in [&TWO_PHASE, &THREE_PHASE] {
        let played = played(lab, "one-no");
        assert_eq!(balances(&played, 1), ["€100", "€100"]);
        assert_eq!((played.milestones("a No"), played.milestones("aborted")), (1, 1));
        played.assert_nothing_violated();
    }
}

/// Counts the messages of a fault-free transfer in which all `banks` banks take part.
fn messages(lab: &'static Lab, banks: i64, presumed: bool) -> usize {
    let mut settings = vec![("participants", banks), ("rate", 0)];
    settings.extend(presumed.then_some(("presumed_abort", 1)));
    let mut world = world(lab, &settings, 1);
    let to = (2..=banks).map(|bank| format!("p{bank}")).collect::<Vec<_>>().join(",");
    let command = CommandCall::new("transfer", &[("from", "p1"), ("to", &to), ("amount", "10")]);
    let mut trace = Trace::default();
    world.run(When::after_all_events_at(10 * MS), Some(&mut trace));
    world.apply_input(&Input::Command { node: NodeId(0), command }, Some(&mut trace)).expect("a transfer");
    world.run(When::after_all_events_at(SECOND), Some(&mut trace));
    assert_eq!(world.inspect_node(NodeId(2)).fields[0].value.display_text(world.node_names()), "€110");
    trace.messages.len()
}

#[test]
fn two_phases_cost_3n_messages_and_three_cost_5n() {
    for banks in 2..=7 {
        let n = banks as usize;
        assert_eq!(
            (messages(&TWO_PHASE, banks, false), messages(&THREE_PHASE, banks, false)),
            (3 * n, 5 * n)
        );
        assert_eq!(messages(&TWO_PHASE, banks, true), 4 * n, "acknowledged");
    }
}

/// The coordinator crashes while the votes are in flight. Both banks block until it restarts at 2.2 s, and so
/// does the other coordinator's transfer, which needs a locked account.
#[test]
fn two_phase_commit_blocks_when_the_coordinator_crashes() {
    let played = played(&TWO_PHASE, "coordinator-crash");
    assert_eq!(played.milestones("blocked"), 2);
    assert_eq!(played.told("commit.waits").len(), 2, "{:?}", played.told("commit.waits"));
    let aborts = told_at(&played, "commit.aborts");
    assert!(aborts.len() >= 2 && aborts.iter().all(|at| *at >= 2_200), "{aborts:?}");
    assert_eq!(balances(&played, 2), ["€100", "€100"]);
    played.assert_nothing_violated();
}

/// While the coordinator is down, Termination is pending rather than violated, and the picture shows how long
/// the lock has been held.
#[test]
fn while_banks_are_blocked_termination_is_pending_and_the_lock_is_shown() {
    let lab = &TWO_PHASE;
    let scene = lab.scene("coordinator-crash").expect("the scene exists");
    let mut world = scene_world(lab, scene);
    for (at, input) in preset::inputs(lab, scene.script).into_iter().filter(|(at, _)| *at < 2_000 * MS) {
        world.run(When::after_all_events_at(at), None);
        world.apply_input(&input, None).expect("a scene's inputs can be");
    }
    world.run(When::after_all_events_at(2_000 * MS), None);
    assert_eq!(standing(&*world, "Termination"), PropertyStatus::Pending);
    let picture = world.picture().expect("the lab has a picture");
    let bank = &picture.cards[2];
    let [Part::Row(account), Part::Note(note)] = &bank.parts[..] else { panic!("{bank:?}") };
    assert_eq!((&*bank.title, &*bank.status), ("Bank A", "in doubt · blocked"));
    assert_eq!((&*account.value, &*account.suffix, account.is_locked), ("€100", "−€30", true));
    assert_eq!(note.since, Some(120 * MS));
    assert_eq!(coordinator_card(&*world), (vec![(0, 0)], "T1: no decision".to_owned()));
}

/// Returns the first coordinator's tallies, as pairs of Yes and No, and what the picture says is on its disk.
fn coordinator_card(world: &dyn Sim) -> (Vec<(u64, u64)>, String) {
    let picture = world.picture().expect("the lab has a picture");
    let mut tallies = Vec::new();
    let mut on_disk = String::new();
    for part in &picture.cards[0].parts {
        match part {
            Part::Tally(votes) => tallies.push((votes.yes, votes.no)),
            Part::Row(row) => on_disk.clone_from(&row.value),
            _ => {}
        }
    }
    (tallies, on_disk)
}

#[test]
fn the_picture_shows_the_replies_that_led_to_the_decision() {
    let card = |lab, scene| coordinator_card(&*played(lab, scene).world);
    assert_eq!(card(&TWO_PHASE, "transfer"), (vec![(2, 0)], "commit T1".to_owned()));
    assert_eq!(card(&TWO_PHASE, "one-no"), (vec![(1, 1)], "abort T1".to_owned()));
    assert_eq!(card(&TWO_PHASE, "cooperative"), (vec![(2, 0)], "commit T1".to_owned()), "after a crash");
    assert_eq!(card(&THREE_PHASE, "transfer"), (vec![(2, 0), (2, 0)], "commit T1".to_owned()));
    assert_eq!(card(&THREE_PHASE, "split"), (vec![(2, 0), (1, 0)], "commit T1".to_owned()));
}

#[test]
fn a_restarted_coordinator_shows_that_it_has_forgotten_the_replies() {
    let texts = |lab, settings: &str, crash_ms| -> Vec<String> {
        let transfer = (100, "tm transfer from=p1 to=p2 amount=30");
        let inputs = [transfer, (crash_ms, "kill tm"), (2_000, "restart tm")];
        let settings = format!("rate=0 delay_min=20 delay_max=20 {settings}");
        let text = |part: &Part| match part {
            Part::Row(row) => Some(row.value.clone()),
            Part::Tally(votes) => Some(votes.label.clone()),
            _ => None,
        };
        scripted(lab, &settings, 1, &inputs, 3_000).picture().cards[0].parts.iter().filter_map(text).collect()
    };
    // The first crash comes before the decision, which the coordinator then learns from the banks.
    for crash_ms in [170, 500] {
        assert_eq!(
            texts(&THREE_PHASE, "", crash_ms),
            ["1. vote on T1: forgotten", "2. pre-commit: forgotten", "commit T1"]
        );
    }
    assert_eq!(texts(&TWO_PHASE, "", 500), ["votes forgotten", "commit T1"]);
    let presumed_abort = texts(&TWO_PHASE, "presumed_abort=on", 150);
    assert_eq!(presumed_abort, ["votes forgotten", "2 ACKs", "commit T1"]);
}

/// Returns each transfer's request time (ms), reply time (ms) and outcome.
fn answers(played: &Played) -> Vec<(u64, u64, String)> {
    let answer = |operation: &Operation| {
        let (at, outcome) = operation.ended.clone().expect("it was answered");
        let (Outcome::Ok(Some(word)) | Outcome::Fail(word)) = outcome else { panic!("{outcome:?}") };
        (operation.invoked / MS, at / MS, word)
    };
    played.world.client_operations().iter().map(answer).collect()
}

#[test]
fn clients_are_answered_when_the_coordinator_has_decided() {
    let answer = |from, to, word: &str| (from, to, word.to_owned());
    assert_eq!(answers(&played(&TWO_PHASE, "bank-recovers")), [answer(100, 142, "committed")]);
    assert_eq!(answers(&played(&THREE_PHASE, "bank-recovers")), [answer(100, 244, "committed")]);
    let waited = answers(&played(&TWO_PHASE, "coordinator-crash"));
    assert_eq!(waited[0], answer(100, 2_200, "aborted"), "its client asks again when it is back");
    let asked_again = answers(&played(&TWO_PHASE, "presumed-abort"));
    assert_eq!(asked_again, [answer(100, 300, "aborted"), answer(900, 942, "committed")]);
}

#[test]
fn cooperative_termination_commits_without_the_coordinator() {
    let played = played(&TWO_PHASE, "cooperative");
    assert_eq!(balances(&played, 1), ["€70", "€130"]);
    assert_eq!(played.milestones("helped"), 1);
    assert!(played.world.frame().nodes[0].health.as_str() == "crashed", "without the coordinator");
}

#[test]
fn with_presumed_abort_a_bank_forces_commits_but_not_aborts() {
    let scene = TWO_PHASE.scene("presumed-abort").expect("the scene exists");
    let mut world = scene_world(&TWO_PHASE, scene);
    play_on(&mut *world, &preset::inputs(&TWO_PHASE, scene.script));
    let last_record = |world: &dyn Sim| {
        let cell = log_cells(world, NodeId(1)).pop().expect("p1 has a log");
        (cell.mark, cell.committed)
    };
    assert_eq!(last_record(&*world), ("A", false));
    world.run(When::after_all_events_at(scene.until), None);
    assert_eq!(last_record(&*world), ("C", true));
}

/// Before receiving its own VOTE-REQ, p2 tells p1 to abort and then crashes. p2 must not vote Yes afterwards.
#[test]
fn with_presumed_abort_a_bank_remembers_its_unilateral_abort() {
    let tm = NodeId(0);
    let p2 = NodeId(2);
    let even = [("rate", 0), ("delay_min", 20_000), ("delay_max", 20_000)];
    let mut world =
        world(&TWO_PHASE, &[&even[..], &[("presumed_abort", 1), ("vote_timeout", 2_000_000)]].concat(), 1);
    let pays = run_command(tm, "transfer", &[("from", "p1"), ("to", "p2"), ("amount", "30")]);
    let late = delay(tm, p2, 1, 900 * MS);
    play_on(
        &mut *world,
        &[(100 * MS, pays), (110 * MS, late), (700 * MS, kill(p2)), (800 * MS, restart(p2))],
    );
    world.run(When::after_all_events_at(1_500 * MS), None);
    let transfer = world.client_operations().iter().next().expect("it was requested");
    assert!(matches!(transfer.ended, Some((_, Outcome::Fail(_)))));
    assert_eq!(world.violation_count(), 0);
}

/// Uses the same crash that blocks plain two-phase commit until 2.2 s.
#[test]
fn a_replicated_coordinator_commits_without_its_leader() {
    let played = played(&TWO_PHASE, "replicated");
    let commits = told_at(&played, "commit.commits");
    assert!(commits.len() == 2 && commits.iter().all(|at| *at < 1_000), "{commits:?}");
    assert_eq!((played.milestones("new leader"), played.milestones("blocked")), (1, 0));
    assert_eq!(answers(&played)[0].2, "committed", "the old leader must not abort when it recovers");
    played.assert_nothing_violated();
}

#[test]
fn a_replicated_coordinator_needs_a_majority() {
    let played = played(&TWO_PHASE, "no-majority");
    let commits = told_at(&played, "commit.commits");
    assert!(commits.len() == 2 && commits.iter().all(|at| *at > 2_500), "{commits:?}");
    assert_eq!((played.milestones("blocked"), played.violated()), (2, vec![]));
}

#[test]
fn with_quorums_the_majority_decides_and_the_minority_waits() {
    for (scene, decides) in [("quorum", "commit.commits"), ("abort-quorum", "commit.aborts")] {
        let played = played(&THREE_PHASE, scene);
        let healed: Vec<bool> = told_at(&played, decides).iter().map(|at| *at > 2_200).collect();
        assert_eq!(healed, [false, false, true], "{scene}");
        assert_eq!((played.milestones("blocked"), played.violated()), (1, vec![]), "{scene}");
    }
}

#[test]
fn quorums_survive_the_four_scenes_that_break_three_phase_commit() {
    for id in ["split", "pause", "late", "late-pre-commit"] {
        let scene = THREE_PHASE.scene(id).expect("the scene exists");
        let mut world = world(
            &THREE_PHASE,
            &[&scene_pairs(&THREE_PHASE, scene)[..], &[("quorum", 1)]].concat(),
            scene.seed,
        );
        play_on(&mut *world, &preset::inputs(&THREE_PHASE, scene.script));
        world.run(When::after_all_events_at(scene.until + SECOND), None);
        assert_eq!(world.violation_count(), 0, "{id}");
    }
}

/// Uses the same crash, at the same time, as the two-phase commit scene.
#[test]
fn three_phase_commit_does_not_block_when_the_coordinator_crashes() {
    let played = played(&THREE_PHASE, "coordinator-crash");
    let aborts = told_at(&played, "commit.aborts");
    assert!(aborts.len() == 2 && aborts.iter().all(|at| *at < 1_000), "{aborts:?}");
    assert_eq!(played.milestones("new coordinator"), 1);
    played.assert_nothing_violated();
}

#[test]
fn after_a_total_failure_the_decision_waits_for_recovery() {
    let played = played(&THREE_PHASE, "total-failure");
    let decided = told_at(&played, "commit.total-failure");
    assert!(decided.len() == 1 && decided[0] > 1_400, "{decided:?}");
    played.assert_nothing_violated();
}

/// The late message is what causes the violation: without it, the scene's crashes are harmless.
#[test]
fn without_the_late_message_the_same_crashes_violate_nothing() {
    for scene in ["late", "late-pre-commit"] {
        let scene = THREE_PHASE.scene(scene).expect("the scene exists");
        let script = preset::inputs(&THREE_PHASE, scene.script);
        let late = |(_, input): &(Micros, Input)| matches!(input, Input::Postpone(..));
        assert_eq!(script.iter().filter(|step| late(step)).count(), 1, "{}", scene.id);
        let mut world = scene_world(&THREE_PHASE, scene);
        let crashes: Vec<_> = script.into_iter().filter(|step| !late(step)).collect();
        assert!(play_on(&mut *world, &crashes).is_empty());
        world.run(When::after_all_events_at(scene.until), None);
        assert_eq!(world.violation_count(), 0, "{}", scene.id);
    }
}

/// Derives settings from `seed`: two to five banks and one or two coordinators, each starting one transfer
/// per second. In three-phase commit, the coordinator's vote timeout can be longer than the banks' timeout.
/// Every third run uses Paxos Commit or quorums; runs with quorums face every kind of fault.
fn settings(lab: &Lab, seed: u64) -> Vec<(&'static str, i64)> {
    let bit = |place: u32| i64::from(seed >> place & 1 == 1);
    let mut settings =
        vec![("participants", 2 + (seed % 4) as i64), ("coordinators", 1 + bit(2)), ("rate", 100)];
    if lab.about.id == TWO_PHASE.about.id {
        settings.push(("cooperative", bit(3)));
        if seed % 3 == 2 {
            settings[1].1 = 3;
            settings.push(("replicated", 1));
        } else {
            settings.push(("presumed_abort", bit(4)));
        }
    } else {
        settings.extend([("vote_timeout", 300_000 + 700_000 * bit(3)), ("quorum", i64::from(seed % 3 == 2))]);
    }
    settings
}

fn random_schedules_hold(lab: &'static Lab) {
    let setup = |seed| {
        let world = world(lab, &settings(lab, seed), seed);
        let inputs = schedule(&plan(lab, &*world, 20 * SECOND, 300 * MS), seed);
        (world, inputs)
    };
    schedules_hold(30 * SECOND, setup, |_| None);
}

#[test]
fn two_phase_commit_violates_nothing_under_random_faults() {
    random_schedules_hold(&TWO_PHASE);
}

#[test]
fn three_phase_commit_violates_nothing_within_its_fault_model() {
    random_schedules_hold(&THREE_PHASE);
}

#[test]
fn an_invalid_transfer_is_rejected_with_an_explanation() {
    let mut world = world(&TWO_PHASE, &[], 1);
    for (args, wanted) in [
        ([("from", "p9"), ("to", "p2"), ("amount", "1")], ["`transfer`", "`from`", "participant"]),
        ([("from", "p1"), ("to", "p1"), ("amount", "1")], ["`transfer`", "`to`", "other banks"]),
        ([("from", "p1"), ("to", "p2"), ("amount", "0")], ["`transfer`", "`amount`", "1 to 999999"]),
        ([("from", "p1"), ("to", "p2"), ("amount", "1000000")], ["`transfer`", "`amount`", "1 to 999999"]),
    ] {
        let command = CommandCall::new("transfer", &args);
        let refused = world.apply_input(&Input::Command { node: NodeId(0), command }, None);
        assert_says(&refused.expect_err("it can't be").to_string(), &wanted);
    }
}

/// Short timeouts make the banks ask for the decision often, but that must not count as blocking or as a long
/// wait.
#[test]
fn short_decision_timeouts_are_not_mistaken_for_blocking() {
    for (lab, timeout, property) in
        [(&TWO_PHASE, 10_000, "Termination"), (&THREE_PHASE, 5_000, "Non-blocking")]
    {
        let mut world = world(lab, &[("decision_timeout", timeout), ("rate", 200)], 1);
        for at in (5_000..6_000).step_by(10) {
            world.run(When::after_all_events_at(at * MS), None);
            assert_eq!(standing(&*world, property), PropertyStatus::Holds, "{property} at {at} ms");
        }
    }
}

/// A bank that misses the decision stays in doubt until its one-minute timeout expires.
#[test]
fn termination_is_unknown_during_a_long_timeout() {
    let settings =
        [("rate", 0), ("delay_min", 20_000), ("delay_max", 20_000), ("decision_timeout", 60_000_000)];
    let mut world = world(&TWO_PHASE, &settings, 1);
    let tm = NodeId(0);
    let transfer = run_command(tm, "transfer", &[("from", "p1"), ("to", "p2"), ("amount", "30")]);
    for (at, input) in [(50, transfer), (93, kill(tm)), (200, restart(tm))] {
        world.run(When::after_all_events_at(at * MS), None);
        world.apply_input(&input, None).expect("the input is valid");
    }
    for (at, expected) in [(30, PropertyStatus::Unknown), (61, PropertyStatus::Holds)] {
        world.run(When::after_all_events_at(at * SECOND), None);
        assert_eq!(standing(&*world, "Termination"), expected);
    }
}

#[test]
fn a_bank_is_not_called_blocked_while_a_reply_can_still_be_on_its_way() {
    let settings = "rate=0 delay_min=300 delay_max=300 vote_timeout=1000 decision_timeout=200";
    let transfer = (100, "tm transfer from=p1 to=p2 amount=10");
    let slow = scripted(&TWO_PHASE, settings, 1, &[transfer], 3_000);
    assert_eq!((slow.milestones("blocked"), slow.milestones("committed")), (0, 1));
    assert_eq!(told_at(&slow, "commit.still-waits")[0], 800);
    assert!(slow.world.setting_warnings().iter().any(|warning| warning.contains("already on its way")));
    let crashed = scripted(&TWO_PHASE, settings, 1, &[transfer, (500, "kill tm")], 3_000);
    assert_eq!(told_at(&crashed, "commit.blocked"), [1_400, 1_402]);
}

const STEADY: &str = "rate=0 delay_min=20 delay_max=20";
const PAY: &str = "tm transfer from=p1 to=p2 amount=30";

#[test]
fn only_three_phase_commit_without_quorums_assumes_that_silence_means_a_crash() {
    let split = played(&THREE_PHASE, "split");
    assert_eq!((broken(&split), all_causes(&split)), (vec!["commit.partitioned"], vec!["assumption"]));
    assert!(broken(&played(&THREE_PHASE, "pause")).contains(&"assumption.pause"));
    for (lab, scene) in [(&THREE_PHASE, "quorum"), (&THREE_PHASE, "total-failure"), (&TWO_PHASE, "in-doubt")]
    {
        assert_eq!(broken(&played(lab, scene)), [""; 0], "{scene}");
    }
    let after = |lab, fault| broken(&scripted(lab, STEADY, 1, &[(100, PAY), (101, fault)], 1_000));
    assert_eq!(after(&THREE_PHASE, "delay tm>p1#1 28"), [""; 0]);
    assert_eq!(after(&THREE_PHASE, "delay tm>p1#1 29"), ["assumption.delay"]);
    assert_eq!(after(&TWO_PHASE, "delay tm>p1#1 500"), [""; 0]);
}

#[test]
fn a_wiped_coordinator_does_not_reuse_a_transaction_id() {
    let inputs = [(100, PAY), (400, "wipe tm"), (410, "restart tm"), (500, PAY)];
    for lab in [&TWO_PHASE, &THREE_PHASE] {
        let played = scripted(lab, STEADY, 1, &inputs, 2_000);
        assert_eq!(balances(&played, 1), ["€40", "€160"]);
        assert_eq!((played.violated(), broken(&played)), (vec![], vec!["assumption.disk"]));
    }
}

/// The bank's balance is €0 with or without its disk, so only its Yes record shows the loss.
#[test]
fn losing_a_banks_part_of_a_committed_transfer_is_reported_immediately() {
    for (lab, at) in [(&TWO_PHASE, 550), (&THREE_PHASE, 590)] {
        let inputs = [(100, "tm transfer from=p2 to=p1 amount=100"), (500, PAY), (at, "wipe p2")];
        assert_eq!(
            scripted(lab, STEADY, 1, &inputs, at).violated(),
            ["Money Conserved", "Durability"],
            "{}",
            lab.about.id
        );
    }
}

#[test]
fn slow_sending_is_named_if_it_makes_timeouts_expire() {
    let verdicts = typed(&THREE_PHASE, "send_gap=400 participants=5", "", 25_000).world.verdicts();
    assert!(verdicts.iter().any(|verdict| format!("{:?}", verdict.causes).contains("send_gap")));
}
