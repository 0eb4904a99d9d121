//! Tests *Why?* on runs whose causes are known.

use netsplit_catalogue::file;
use netsplit_catalogue::labs::find_lab;
use netsplit_engine::controls::Question;
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_engine::why::{Answer, Inquiry, StepKind, explain};
use netsplit_kit::script::{cut, drift, kill, restart, run_command};
use netsplit_sim::{Input, MS, NodeId, ServiceState, Settings, When, scramble_bits};

const ELECTED: &str = "leader elected";
const ANN: NodeId = NodeId(5);

struct Cluster {
    player: Player,
}

impl Cluster {
    /// Starts five servers, and gives them two seconds to elect a leader.
    fn new(lab: &str, seed: u64) -> Self {
        let lab = find_lab(lab).unwrap();
        let mut player = Player::new(Setup::new(lab, Settings::from([("servers", 5)]), seed)).unwrap();
        player.timeline.start_work();
        player.seek_time(2_000 * MS);
        Cluster { player }
    }

    /// Starts a lab with its default settings, and without ongoing work.
    fn plain(lab: &str) -> Self {
        Cluster::with_settings(lab, &[])
    }

    /// Opens a scenario file as the page does, where work goes on.
    fn open(text: &str) -> Self {
        let scenario = file::read(text).unwrap();
        let (mut player, _) = Player::from_scenario(find_lab(&scenario.lab).unwrap(), &scenario).unwrap();
        player.timeline.start_work();
        Cluster { player }
    }

    fn with_settings(lab: &str, settings: &[(&str, i64)]) -> Self {
        let settings = settings.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
        Cluster { player: Player::new(Setup::new(find_lab(lab).unwrap(), settings, 14)).unwrap() }
    }

    fn state(&self) -> ServiceState {
        self.player.status().state
    }

    fn wait(&mut self, ms: u64) {
        self.player.seek_time(self.player.current_instant().at + ms * MS);
    }

    fn nodes<const N: usize>(&self, names: [&str; N]) -> [NodeId; N] {
        names.map(|name| NodeId::from(self.player.node_names().iter().position(|it| it == name).unwrap()))
    }

    /// Runs until the story has a line with this id or milestone.
    fn wait_for(&mut self, id: &str) {
        self.player.seek_time(10_000 * MS);
        let when = self.player.trace().story.iter().find(|it| it.line.has_id_or_milestone(id)).unwrap().when;
        self.player.seek(when);
    }

    fn act(&mut self, input: &Input, then_wait_ms: u64) {
        self.player.act(input).unwrap();
        self.wait(then_wait_ms);
    }

    /// Returns the latest line with this milestone, and the node that it is about.
    fn latest(&self, milestone: &str) -> (Question, NodeId) {
        let mut story =
            self.player.trace().story_lines(0..self.player.timeline.story_line_count_at_playhead());
        let (index, record) = story.rfind(|(_, record)| record.line.has_id_or_milestone(milestone)).unwrap();
        (Question::Sentence(index), record.node.unwrap())
    }

    /// Returns the servers, starting with the leader.
    fn servers(&self) -> [NodeId; 5] {
        let (_, leader) = self.latest(ELECTED);
        [0, 1, 2, 3, 4].map(|offset| NodeId((leader.0 + offset) % 5))
    }

    fn cut_off(&self, side: &[NodeId]) -> Input {
        let all = (0..self.player.node_names().len()).map(NodeId::from);
        cut(&[side, &all.filter(|node| !side.contains(node)).collect::<Vec<_>>()])
    }

    fn disturb_a_follower(&mut self, dice: u64) {
        let [_, one, other, ..] = self.servers();
        match dice % 3 {
            0 => self.act(&drift(one, 1_000 + (dice % 9_000) as i32), 40),
            1 => self.act(&cut(&[&[one], &[other]]), 40),
            _ => {
                self.act(&kill(one), 20);
                self.act(&restart(one), 20);
            }
        }
    }

    fn why(&self, question: Question) -> Answer {
        let answer = explain(&self.player, question).unwrap();
        assert!((3..=6).contains(&answer.steps.len()), "{:#?}", answer.steps);
        answer
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_planted_cause_is_found_among_harmless_actions() {
    for lab in ["raft", "multi-paxos", "zab"] {
        let is_missed = |seed: &u64| {
            let mut run = Cluster::new(lab, *seed);
            let dice = scramble_bits(*seed);
            run.disturb_a_follower(dice);
            run.disturb_a_follower(dice >> 8);
            let [leader, ..] = run.servers();
            let cause =
                [kill(leader), Input::Pause(leader), run.cut_off(&[leader])][*seed as usize % 3].clone();
            run.act(&cause, 10);
            run.disturb_a_follower(dice >> 16);
            run.act(&drift(ANN, 100), 2_000);
            explain(&run.player, run.latest(ELECTED).0).unwrap().causes != [[cause]]
        };
        let missed: Vec<_> = (0..100).filter(is_missed).collect();
        assert!(missed.len() <= 5, "{lab}: {missed:?}");
    }
}

#[test]
fn a_crash_that_stops_one_side_of_a_partition_is_named_beside_it() {
    let mut run = Cluster::with_settings("multi-leader", &[("servers", 2)]);
    let [n1, n2, c1] = run.nodes(["n1", "n2", "c1"]);
    run.wait(200);
    run.act(&run.cut_off(&[n1, c1]), 200);
    run.act(&kill(n2), 1_000);
    let answer = run.why(Question::Service).text();
    assert!(answer.starts_with("Because you split the network."), "{answer}");
    assert!(answer.contains("The disruption is worse because you killed America."), "{answer}");
}

#[test]
fn a_partition_explains_the_status_and_the_waiting_client() {
    for seed in 0..20 {
        let mut run = Cluster::new("raft", seed);
        run.disturb_a_follower(seed);
        let [leader, follower, ..] = run.servers();
        let split = run.cut_off(&[leader, follower, ANN]);
        run.act(&split, 30);
        run.act(&drift(follower, 500), 1_000);
        for question in [Question::Status, Question::Waiting(ANN)] {
            let answer = run.why(question);
            assert_eq!(answer.causes, [[split.clone()]], "seed {seed}");
            assert_eq!(answer.headline, "Because you split the network.");
            assert!(
                answer
                    .steps
                    .iter()
                    .any(|it| it.kind == StepKind::Loss && it.text.contains("Your partition drops"))
            );
            assert!(answer.steps.last().unwrap().text.contains(&run.player.status().evidence));
        }
    }
}

#[test]
fn three_crashes_act_together_and_one_restart_repairs_them() {
    let mut run = Cluster::new("raft", 1);
    let [_, a, b, c, d] = run.servers();
    for input in [kill(d), restart(d), kill(a), kill(b), drift(d, 100), kill(c)] {
        run.act(&input, 500);
    }
    assert_eq!(run.why(Question::Status).causes, [[kill(a), kill(b), kill(c)]]);
    run.act(&restart(b), 2_000);
    assert_eq!(run.why(Question::Status).causes, [[restart(b)]]);
}

#[test]
fn either_of_two_causes_can_be_enough() {
    let mut run = Cluster::new("raft", 2);
    let [leader, ..] = run.servers();
    let split = run.cut_off(&[leader]);
    run.act(&split, 10);
    run.act(&kill(leader), 1_500);
    let answer = run.why(run.latest(ELECTED).0);
    assert_eq!(answer.causes, [[split], [kill(leader)]]);
    assert!(answer.detail.starts_with("Either"));
}

/// Kills and restarts banks, in order, and asks why the snapshot that Bank 1 then starts never ends.
fn why_no_snapshot(outages: [(u16, u16); 2]) -> Answer {
    let mut run = Cluster::with_settings("snapshots", &[("rate", 0), ("every", 0)]);
    for (bank, initiator) in outages.map(|(bank, initiator)| (NodeId(bank), NodeId(initiator))) {
        run.wait(500);
        run.act(&kill(bank), 0);
        run.act(&run_command(initiator, "record", &[]), 500);
        run.act(&restart(bank), 0);
    }
    run.wait(10_000);
    explain(&run.player, Question::Property("Termination")).unwrap()
}

#[test]
fn a_cause_is_called_enough_only_if_a_replay_has_shown_that() {
    let answer = why_no_snapshot([(1, 0), (2, 0)]);
    assert_eq!(answer.causes.len(), 2, "{}", answer.text());
    assert!(!answer.detail.contains("enough"), "without its restart, no deadline starts: {}", answer.text());
}

#[test]
fn repeated_kills_of_one_node_are_told_apart() {
    let headline = why_no_snapshot([(1, 0), (1, 0)]).headline;
    assert!(
        headline.contains("(at 500 ms) and you killed") && headline.ends_with("(at 1500 ms)."),
        "{headline}"
    );
}

#[test]
fn the_crash_of_an_earlier_leader_is_not_blamed_for_a_later_election() {
    let mut run = Cluster::new("raft", 3);
    run.act(&kill(run.servers()[0]), 1_500);
    let second = kill(run.servers()[0]);
    run.act(&second, 50);
    assert_eq!(run.why(Question::Status).causes, [[second.clone()]]);
    run.act(&drift(ANN, 100), 1_500);
    assert_eq!(run.why(run.latest(ELECTED).0).causes, [[second]]);
}

#[test]
fn requests_and_harmless_faults_are_not_blamed() {
    let mut run = Cluster::new("raft", 4);
    run.act(&kill(run.servers()[1]), 300);
    run.act(&run_command(ANN, "write", &[("key", "y"), ("value", "1")]), 300);
    for question in [run.latest("committed").0, Question::Status] {
        let answer = run.why(question);
        assert!(answer.causes.is_empty() && answer.both_runs.is_none());
    }
    assert!(run.why(Question::Status).detail.starts_with("Although you killed"));
    assert!(run.why(run.latest("committed").0).headline.contains("anyway"));
}

#[test]
fn the_run_without_a_cut_still_heals_the_later_cut() {
    let mut run = Cluster::new("raft", 5);
    let [first, second] = [ANN, NodeId(6)].map(|client| run.cut_off(&[client]));
    for input in [&first, &second, &Input::Heal(2)] {
        run.act(input, 300);
    }
    let answer = run.why(Question::Status);
    assert_eq!(answer.causes, [[first]]);
    let shown = When::after_all_events_at(run.player.current_instant().at);
    let [with, without] = answer
        .both_runs
        .unwrap()
        .each_ref()
        .map(|it| Player::from_scenario(run.player.lab(), &Scenario { shown, ..it.clone() }).unwrap().0);
    assert_eq!(with.timeline.playhead.digest(), run.player.timeline.playhead.digest());
    assert!(without.frame().cuts.is_empty() && without.status().unserved.is_empty());
}

#[test]
fn only_the_rule_that_matters_is_blamed_and_a_script_is_not_the_reader() {
    let lab = find_lab("raft").unwrap();
    let is_rule_off = |key: &str, value| value == 0 && lab.param(key).is_ok_and(|param| param.rule);
    let mut checked = 0;
    for scene in lab.about.scenes {
        let mut scenario = preset::from_scene(lab, scene.id).unwrap();
        let Some((key, _)) =
            scenario.settings.values().find(|(key, value)| is_rule_off(key, *value)).cloned()
        else {
            continue;
        };
        let irrelevant = if key == "lease_drift" { "joint_consensus" } else { "lease_drift" };
        scenario.settings.set(irrelevant, 0);
        scenario.shown = When::after_all_events_at(scene.until);
        let (player, _) = Player::from_scenario(lab, &scenario).unwrap();
        if player.status().state == ServiceState::Violated {
            let answer = explain(&player, Question::Status).unwrap();
            let mut rules = answer.causes.concat();
            rules.retain(|input| matches!(input, Input::Set { key, value } if is_rule_off(key, *value)));
            assert_eq!(rules, [Input::Set { key, value: 0 }], "{}", scene.id);
            assert!(!answer.headline.contains("you "), "{}", answer.headline);
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn the_crashes_that_stop_paxos_and_pbft_are_found_among_harmless_actions() {
    for (id, victims) in [("paxos", ["a1", "a2"]), ("pbft", ["r1", "r2"])] {
        for seed in 0..10 {
            let mut player = Player::new(Setup::new(find_lab(id).unwrap(), Settings::new(), seed)).unwrap();
            player.timeline.start_work();
            let [a, b] = victims
                .map(|name| NodeId::from(player.node_names().iter().position(|it| it == name).unwrap()));
            let mut run = Cluster { player };
            for input in [drift(b, 100), kill(a), drift(NodeId(0), 100), kill(b)] {
                run.act(&input, 2_000);
            }
            assert_eq!(run.why(Question::Status).causes, [[kill(a), kill(b)]], "{id}, seed {seed}");
        }
    }
}

#[test]
fn pauses_do_not_change_the_answer() {
    let mut run = Cluster::new("raft", 6);
    run.act(&run.cut_off(&[ANN]), 3_000);
    let mut inquiry = Inquiry::new(&run.player, Question::Status).unwrap();
    assert_eq!(inquiry.advance(&|| true), None);
    assert_eq!((0..10_000).find_map(|_| inquiry.advance(&|| true)), Some(run.why(Question::Status)));
}

#[test]
fn a_working_system_is_explained_by_its_quorum_and_not_by_an_earlier_repair() {
    let mut run = Cluster::new("raft", 4);
    run.act(&run.cut_off(&[ANN]), 500);
    run.act(&Input::HealAll, 1_000);
    run.act(&run.cut_off(&[run.servers()[1]]), 500);
    let answer = run.why(Question::Status);
    assert_eq!(answer.headline, run.player.status().evidence);
    assert!(answer.causes.is_empty() && answer.detail.contains("you split the network"), "{answer:?}");
}

#[test]
fn small_quorums_are_blamed_for_a_stale_read() {
    let lab = find_lab("quorum").unwrap();
    let (mut player, _) =
        Player::from_scenario(lab, &preset::from_scene(lab, "stale-read").unwrap()).unwrap();
    player.seek_time(1_400 * MS);
    let run = Cluster { player };
    let mut story = run.player.trace().story_lines(0..usize::MAX);
    let (index, _) = story.find(|(_, told)| told.line.has_id_or_milestone("stale read")).unwrap();
    let causes = run.why(Question::Sentence(index)).causes.concat();
    for key in ["r", "w"] {
        assert!(causes.contains(&Input::Set { key: key.to_owned(), value: 1 }), "{causes:?}");
    }
}

#[test]
fn a_crash_that_only_kept_a_proposal_going_is_not_blamed_with_the_partition() {
    let mut run = Cluster::plain("paxos");
    let [p1, p2, a1, a2] = run.nodes(["p1", "p2", "a1", "a2"]);
    run.player.seek_time(3_000 * MS);
    for input in [kill(a1), kill(a2), run_command(p1, "propose", &[("value", "x")])] {
        run.act(&input, 500);
    }
    run.act(&restart(a1), 1);
    let split = run.cut_off(&[p1, p2]);
    run.act(&split, 1_000);
    assert_eq!(run.why(Question::Status).causes, [[split]]);
}

#[test]
fn an_election_needs_the_restart_that_restored_the_majority() {
    let mut run = Cluster::new("raft", 14);
    let [leader, a, b, ..] = run.servers();
    run.act(&kill(a), 100);
    run.act(&kill(b), 100);
    run.act(&kill(leader), 3_000);
    run.act(&restart(a), 1);
    assert_eq!(run.why(Question::Status).causes, [[kill(a), kill(b), kill(leader), restart(a)]]);
    run.player.seek_time(8_000 * MS);
    assert_eq!(run.why(run.latest(ELECTED).0).causes, [[kill(leader), restart(a)]]);
}

#[test]
fn a_working_system_is_not_explained_by_a_node_that_nobody_hears() {
    let mut run = Cluster::plain("pbft");
    let [primary] = run.nodes(["r0"]);
    run.wait_for("prepared");
    run.act(&run.cut_off(&[primary]), 5_000);
    for event in run.why(Question::Status).steps.iter().filter_map(|step| step.event) {
        assert_ne!(run.player.trace().event(event).unwrap().node, primary);
    }
}

#[test]
fn a_deposit_that_happens_anyway_is_no_step_towards_an_outage() {
    let mut run = Cluster::plain("split-brain");
    run.wait_for("leader");
    run.act(&run.cut_off(&run.nodes(["r1", "r2", "r3"])), 2_000);
    let steps = run.why(Question::Status).steps;
    assert!(steps.iter().all(|step| !step.text.contains("accepts")), "{steps:#?}");
}

#[test]
fn the_steps_of_one_event_keep_their_order() {
    let mut run = Cluster::new("raft", 1);
    run.act(&run.cut_off(&[run.servers()[1], run.servers()[2], ANN]), 2_000);
    let steps = run.why(Question::Status).steps;
    let names = run.player.node_titles();
    let places = steps.iter().filter(|step| step.event.is_some()).map(|step| {
        run.player
            .trace()
            .story
            .iter()
            .position(|it| it.event == step.event && it.line.plain_text(names) == step.text)
    });
    assert!(places.is_sorted(), "{steps:#?}");
}

#[test]
fn a_fourth_crash_only_makes_the_outage_worse_and_a_dead_client_does_not() {
    let mut run = Cluster::new("raft", 1);
    let [_, a, b, c, d] = run.servers();
    for node in [a, b, c, d, ANN] {
        run.act(&kill(node), 500);
    }
    let answer = run.why(Question::Status);
    let name = |node: NodeId| run.player.node_titles()[node.index()].as_str();
    assert_eq!(answer.causes, [[kill(a), kill(b), kill(c)]]);
    assert!(!answer.headline.contains(name(d)), "{}", answer.headline);
    assert!(
        answer.detail.ends_with(&format!("is worse because you killed {}.", name(d))),
        "{}",
        answer.detail
    );
}

#[test]
fn actions_at_different_times_do_not_share_a_time() {
    let mut run = Cluster::new("raft", 1);
    for (node, then_wait_ms) in (0..).zip([500, 0, 0, 0, 500]) {
        run.act(&kill(NodeId(node)), then_wait_ms);
    }
    let steps = run.why(Question::Status).steps;
    let kills = [0, 1].map(|nth| (steps[nth].when.at / MS, steps[nth].text.matches("You kill").count()));
    assert_eq!(kills, [(2_000, 1), (2_500, 4)]);
}

#[test]
fn many_kills_share_a_step_without_a_second_time() {
    let mut run = Cluster::new("raft", 1);
    for node in 0..5 {
        run.act(&kill(NodeId(node)), 100);
    }
    let steps = run.why(Question::Status).steps;
    assert!(steps[0].text.contains(", and later "), "{steps:#?}");
}

#[test]
fn one_of_two_causes_is_not_said_to_give_the_same_headline() {
    let mut run = Cluster::plain("three-phase-commit");
    run.player.seek_time(1_000 * MS);
    for node in run.nodes(["tm", "p1"]) {
        run.act(&kill(node), 500);
    }
    let answer = run.why(Question::Status);
    assert_eq!(answer.headline, "Because you killed Coordinator.");
    assert_eq!(answer.detail, "The disruption is worse because you killed Bank A.");
}

#[test]
fn an_earlier_outage_is_not_blamed_for_what_a_crash_does_alone() {
    let mut run = Cluster::with_settings("retries", &[("budget", 0)]);
    let [payment] = run.nodes(["payment"]);
    run.wait(500);
    for input in [Input::Pause(payment), Input::Resume(payment)] {
        run.act(&input, 1_500);
    }
    assert_eq!(run.player.status().headline, "Retry storm.");
    run.act(&kill(payment), 500);
    assert_eq!(run.why(Question::Service).text(), "Because you killed Payment.");
}

#[test]
fn a_crash_that_could_stand_in_for_an_older_partition_is_named() {
    let mut run = Cluster::plain("partitions");
    let [n1, n2, ann] = run.nodes(["n1", "n2", "c1"]);
    for input in [run.cut_off(&[n1, ann]), kill(n2), kill(n1)] {
        run.act(&input, 500);
    }
    let detail = run.why(Question::Service).detail;
    assert!(detail.contains("is worse because you killed Server 1."), "{detail}");
}

#[test]
fn a_liar_is_not_blamed_for_what_crashes_do_alone() {
    let mut run = Cluster::plain("proof-of-stake");
    let [v1, v2, v3, v4] = run.nodes(["v1", "v2", "v3", "v4"]);
    run.act(&Input::Byzantine(v1, 1), 1_200);
    for node in [v4, v2, v3] {
        run.act(&kill(node), 400);
    }
    let headline = run.why(Question::Status).headline;
    assert!(!headline.contains("Byzantine"), "{headline}");
}

#[test]
fn killing_a_slashed_validator_makes_nothing_worse() {
    let mut run = Cluster::plain("proof-of-stake");
    let [v1, v3, v4] = run.nodes(["v1", "v3", "v4"]);
    run.act(&Input::Byzantine(v1, 1), 1_200);
    for node in [v1, v3, v4] {
        run.act(&kill(node), 200);
    }
    let detail = run.why(Question::Status).detail;
    assert!(!detail.contains("worse"), "{detail}");
}

#[test]
fn a_run_without_faults_is_not_said_to_have_any() {
    let mut run = Cluster::new("raft", 1);
    run.act(&drift(ANN, 100), 500);
    assert_eq!(explain(&run.player, Question::Status).unwrap().detail, "");
}

#[test]
fn a_finished_join_is_not_blamed_for_a_later_partition() {
    let lab = find_lab("chord").unwrap();
    let mut run =
        Cluster { player: Player::from_scenario(lab, &preset::from_opening(lab).unwrap()).unwrap().0 };
    run.player.seek_time(2_000 * MS);
    run.act(&run.player.world().resizing().unwrap().join.unwrap(), 5_000);
    let (_, halving) = suggested_splits(&run.player).swap_remove(0);
    run.act(&halving[0], 500);
    assert_eq!(run.why(Question::Status).causes, [halving]);
}

fn changed_settings(answer: &Answer) -> Vec<String> {
    let key = |input| if let Input::Set { key, .. } = input { Some(key) } else { None };
    let mut keys: Vec<_> = answer.causes.concat().into_iter().filter_map(key).collect();
    keys.sort();
    keys
}

/// Kills three servers and restarts them. Returns the run while writes are resuming, if it has such a moment.
fn resuming_after_three_crashes(seed: u64) -> Option<(Cluster, Vec<Input>)> {
    let mut run = Cluster::new("raft", seed);
    let [leader, a, b, ..] = run.servers();
    let mut inputs = Vec::new();
    for (node, then_wait_ms) in [(leader, 1_000), (a, 1_000), (b, 3_000)] {
        run.act(&kill(node), then_wait_ms);
        inputs.push(kill(node));
    }
    for node in [leader, a, b] {
        run.act(&restart(node), 0);
    }
    inputs.push(restart(leader));
    while !run.player.status().headline.starts_with("Writes are resuming") {
        if run.state() != ServiceState::Recovering {
            return None;
        }
        run.wait(10);
    }
    Some((run, inputs))
}

/// In most runs, a leader has survived the outage, and the clients' next attempts succeed without delay.
fn runs_with_writes_resuming() -> Vec<(Cluster, Vec<Input>)> {
    let runs: Vec<_> = (0..100).filter_map(resuming_after_three_crashes).take(10).collect();
    assert_eq!(runs.len(), 10);
    runs
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_cut_while_writes_are_resuming_is_blamed_instead_of_the_repaired_crashes() {
    for (mut run, _) in runs_with_writes_resuming() {
        let split = run.cut_off(&[run.servers()[0]]);
        run.act(&split, 0);
        while run.state() == ServiceState::Recovering {
            let answer = explain(&run.player, Question::Status).unwrap();
            assert_eq!(answer.causes, [[split.clone()]], "{}", answer.text());
            assert!(!answer.detail.contains(run.player.status().text().trim_end_matches('.')));
            run.wait(100);
        }
    }
}

#[test]
fn a_recovery_is_explained_by_the_whole_outage_and_not_by_a_harmless_cut() {
    for (mut run, inputs) in runs_with_writes_resuming() {
        run.act(&run.cut_off(&[run.servers()[1]]), 0);
        let answer = run.why(Question::Status);
        assert_eq!(answer.causes, [inputs], "{}", answer.text());
        assert!(!answer.text().contains("split"), "{}", answer.text());
    }
}

#[test]
fn crashes_are_blamed_although_the_lab_was_already_blocked_for_another_reason() {
    let mut run = Cluster::plain("flp");
    run.wait(1_000);
    assert_eq!(run.state(), ServiceState::Blocked);
    let crashes = run.nodes(["p1", "p2", "p3"]).map(kill);
    for crash in &crashes {
        run.act(crash, 100);
    }
    let answer = explain(&run.player, Question::Status).unwrap();
    assert_eq!(answer.causes, [crashes], "{}", answer.text());
}

#[test]
fn killing_the_next_leader_only_makes_an_election_worse() {
    let mut run = Cluster::new("raft", 3);
    let [leader, ..] = run.servers();
    run.act(&kill(leader), 0);
    let mut future = Cluster { player: run.player.clone_with_current_branch_only() };
    future.wait(2_000);
    let [next, ..] = future.servers();
    run.act(&kill(next), 10);
    let answer = run.why(Question::Status);
    assert_eq!(answer.causes, [[kill(leader)]]);
    let worse = format!("is worse because you killed {}.", run.player.node_titles()[next.index()]);
    assert!(answer.detail.ends_with(&worse), "{}", answer.detail);
}

#[test]
fn a_crash_is_not_blamed_for_what_heavy_loss_does_anyway() {
    for seed in 1..=5 {
        let case = include_str!("../../cases/why-raft-blames-harmless-crash.json");
        let mut run = Cluster::open(&case.replace("\"seed\": 1", &format!("\"seed\": {seed}")));
        for _ in 0..4 {
            let answer = explain(&run.player, Question::Status).unwrap();
            if run.state() == ServiceState::Blocked {
                assert_eq!(changed_settings(&answer), ["loss"]);
                assert!(!answer.text().contains("killed"), "seed {seed}: {}", answer.text());
            }
            run.wait(1_500);
        }
    }
}

#[test]
fn the_changed_delays_are_blamed_instead_of_a_default_timeout() {
    let mut run = Cluster::open(include_str!("../../cases/why-2pc-blames-default.json"));
    for _ in 0..3 {
        assert_eq!(changed_settings(&run.why(Question::Status)), ["delay_max", "delay_min"]);
        run.wait(2_000);
    }
}

#[test]
fn an_ordinary_setting_is_blamed_if_no_fault_is() {
    let settings = [("heartbeat", 40 * 1_000), ("delay_min", 2_000 * 1_000), ("delay_max", 3_000 * 1_000)];
    let mut run = Cluster::with_settings("raft", &settings);
    run.act(&kill(NodeId(0)), 5_000);
    let answer = explain(&run.player, Question::Status).unwrap();
    assert_eq!(changed_settings(&answer), ["delay_max", "delay_min"]);
    assert!(!answer.text().contains("killed"), "{}", answer.text());
}

#[test]
fn a_finished_rumour_is_not_said_to_work_across_a_cut() {
    let mut run = Cluster::with_settings("gossip", &[("nodes", 10), ("spread", 2)]);
    run.wait(20_000);
    run.act(&run.cut_off(&[NodeId(0), NodeId(1), NodeId(2)]), 1);
    let answer = explain(&run.player, Question::Status).unwrap();
    assert!(answer.headline.contains("stay on one side"), "{}", answer.headline);
    assert_eq!(answer.detail, "Although you split the network, the protocol has finished its job.");
}

#[test]
fn a_cut_that_widens_an_outage_is_not_its_cause() {
    let mut run = Cluster::with_settings("raft", &[("clients", 3)]);
    run.wait(2_000);
    let [leader, ..] = run.servers();
    let [ben] = run.nodes(["c2"]);
    let split = run.cut_off(&[leader, ANN]);
    run.act(&split, 1_000);
    // Without the first partition, this server wouldn't lead, and Ben wouldn't need it.
    run.act(&cut(&[&[ben], &[run.servers()[0]]]), 500);
    let answer = run.why(Question::Status);
    assert_eq!(answer.causes, [[split]], "{}", answer.text());
    assert!(answer.detail.ends_with("is worse because you split the network."), "{}", answer.detail);
}

#[test]
fn a_weak_default_is_mentioned_but_not_blamed() {
    let mut run = Cluster::plain("partitions");
    run.player.timeline.start_work();
    let [a, b] = run.nodes(["n2", "n3"]);
    run.wait(1_000);
    run.act(&kill(a), 0);
    run.act(&kill(b), 20_000);
    let answer = explain(&run.player, Question::Status).unwrap();
    assert_eq!(answer.causes, [[kill(a), kill(b)]]);
    assert!(answer.detail.ends_with("this property isn't guaranteed."), "{}", answer.text());
}

#[test]
fn a_replay_without_the_coin_does_not_excuse_one_of_two_crashes() {
    let run = Cluster::open(
        r#"{"version": 1, "lab": "flp", "config": {}, "seed": 22, "show": {"at_ms": 2900}, "inputs": [
            {"at_ms": 250, "do": "cut p1 p3 | p2"}, {"at_ms": 620, "do": "set coin on"}, {"at_ms": 770, "do": "heal"},
            {"at_ms": 1050, "do": "p1 start-again"}, {"at_ms": 1060, "do": "kill p2"},
            {"at_ms": 1150, "do": "p1 start-again"}, {"at_ms": 1250, "do": "restart p2"},
            {"at_ms": 2094, "do": "kill p1"}, {"at_ms": 2124, "do": "kill p3"}]}"#,
    );
    assert_eq!(run.why(Question::Status).causes, [run.nodes(["p1", "p3"]).map(kill)]);
}

#[test]
fn the_loss_of_all_users_does_not_hide_the_cause_that_the_status_names() {
    let mut cluster = Cluster::plain("split-brain");
    cluster.player.timeline.start_work();
    cluster.wait(2_000);
    for node in cluster.nodes(["w2", "r1", "w1", "r3"]) {
        cluster.act(&kill(node), 100);
    }
    cluster.wait(1_000);
    assert!(cluster.player.status().text().contains("a lease needs 2"));
    let answer = format!("{:?}", cluster.why(Question::Status).steps);
    assert!(answer.contains("You kill Replica 3"), "{answer}");
}

#[test]
fn the_run_without_a_cut_and_its_heal_keeps_the_other_cut() {
    let cluster = Cluster::open(
        r#"{"version": 1, "lab": "raft", "seed": 1, "show": {"at_ms": 4030}, "inputs": [
            {"at_ms": 1000, "do": "cut n4 n5 c1 | n1 n2 n3 c2"},
            {"at_ms": 2500, "do": "cut n4 | n1 n2 n3 n5 c1 c2"},
            {"at_ms": 4000, "do": "heal"}]}"#,
    );
    let answer = cluster.why(Question::Service);
    assert!(matches!(answer.causes.concat()[..], [Input::Cut { .. }, Input::HealAll]), "{}", answer.text());
    assert!(answer.detail.contains("a partition would remain"), "{}", answer.detail);
    // A node that is added later joins the larger side, so that side isn't listed.
    assert!(answer.steps[0].text.ends_with("off from the rest."), "{:#?}", answer.steps);
    let runs = answer.both_runs.unwrap();
    assert!(runs[1].inputs.iter().all(|timed| timed.input != Input::HealAll));
}

#[test]
fn a_partition_drops_its_messages_before_it_heals() {
    let mut checked = 0;
    // An election begins within this period, so some heals come while its messages are on their way.
    for length_ms in (170..200).step_by(3) {
        let mut cluster = Cluster::open(
            r#"{"version": 1, "lab": "raft", "seed": 1, "inputs": [], "show": {"at_ms": 2000}}"#,
        );
        cluster.act(&cluster.cut_off(&cluster.nodes(["n4", "n5", "c1"])), length_ms);
        cluster.act(&Input::HealAll, 30);
        let steps = explain(&cluster.player, Question::Service).unwrap().steps;
        let place = |words| steps.iter().position(|step| step.text.contains(words));
        if let Some((drops, heal)) = place("drops").zip(place("You heal")) {
            assert!(drops < heal, "{steps:#?}");
            checked += 1;
        }
    }
    assert!(checked > 0);
}
