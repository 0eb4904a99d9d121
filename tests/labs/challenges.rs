//! Tests that every challenge can be solved exactly at par, and that no step of a solution can be left out.

use netsplit_catalogue::{file, link, resolve, route};
use netsplit_engine::controls::Msg;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Side, StopReason, queries};
use netsplit_engine::scenario::{Goal, Scenario, preset};
use netsplit_engine::search::{Failure, SearchQuestion, Shrinker};
use netsplit_kit::lab::{Aim, Challenge, GOAL_TIMEOUT};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, Micros, NodeId};
use netsplit_test_support::runs::{lab, player_of};
use std::collections::BTreeSet;

const N2: NodeId = NodeId(1);
const N4: NodeId = NodeId(3);
const N5: NodeId = NodeId(4);

fn raft() -> &'static Lab {
    lab("raft")
}

fn time_out(server: NodeId) -> Input {
    run_command(server, "timeout-now", &[])
}

/// Plays a challenge with the given actions. Returns the number of actions used if the goal was reached.
pub fn play(lab: &'static Lab, challenge: &Challenge, actions: &[(Micros, Input)]) -> Option<usize> {
    let scenario = preset::from_challenge(lab, challenge.id).expect("the challenge exists");
    let mut player = player_of(&scenario);
    assert_eq!(
        queries::goal_progress(&player.timeline).map(|now| (now.actions, now.reached)),
        Some((0, None)),
        "{}",
        challenge.id
    );
    for (at, input) in actions {
        player.seek_time(*at);
        player.act(input).expect("a solution's actions are valid");
    }
    let end = actions.last().map_or(10_000 * MS, |(at, _)| at + GOAL_TIMEOUT);
    player.seek_time(end);
    queries::goal_progress(&player.timeline)?.reached.map(|(_, actions)| actions)
}

pub fn the_lab_has_challenges_sorted_by_par(lab: &'static Lab) {
    let challenges = lab.about.challenges;
    assert!(!challenges.is_empty(), "{} has none", lab.about.id);
    assert!(challenges.is_sorted_by_key(|challenge| challenge.par), "{}", lab.about.id);
    let scenes = lab.about.scenes.iter().map(|scene| scene.id);
    let ids: Vec<&str> = scenes.chain(challenges.iter().map(|challenge| challenge.id)).collect();
    assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "ids are unique: {ids:?}");
    for challenge in challenges {
        assert!(challenge.caption.chars().count() <= 280, "{}", challenge.id);
    }
}

pub fn each_solution_reaches_the_goal_and_needs_all_its_actions(lab: &'static Lab) {
    for challenge in lab.about.challenges {
        let solution = preset::inputs(lab, challenge.solution);
        for left_out in 0..1_u32 << solution.len() {
            let kept = solution.iter().enumerate().filter(|(i, _)| left_out >> i & 1 == 0);
            let some: Vec<_> = kept.map(|(_, action)| action.clone()).collect();
            let wanted = (left_out == 0).then_some(solution.len());
            assert_eq!(
                play(lab, challenge, &some),
                wanted,
                "{}: {} with {some:?}",
                lab.about.id,
                challenge.id
            );
        }
    }
}

/// The search only finds property violations, so this test covers only challenges whose goal is a violation.
/// Each listed run is the first blind schedule that shrinks to par.
#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn the_shrinker_matches_but_does_not_beat_par_in_three_raft_challenges() {
    for (id, run) in [("same-term", 4_844), ("lost-write", 1_840), ("commit-rule", 72_822)] {
        let challenge = raft().challenge(id).expect("the challenge exists");
        let scenario = preset::from_challenge(raft(), id).expect("the challenge exists");
        let begun = Scenario {
            shown: scenario.goal.as_ref().expect("it has one").begins(&scenario.inputs),
            ..scenario
        };
        let question =
            SearchQuestion { run: link::encode(&begun), from_shown: true, any_fault: false, seed: 1 };
        let search = resolve::search(&question).expect("a challenge can be searched");
        let shortest = |found: Failure| {
            let mut shrinker = Shrinker::new(&search, &found);
            while shrinker.step() {}
            shrinker.best().inputs
        };
        let aimed = |found: &Failure| found.property == *challenge.aim.name();
        let par = u32::from(challenge.par);
        let found = search.attempt(run).failure.filter(aimed).expect("it is found");
        assert_eq!(shortest(found), par, "{id}");
        let others = (0..netsplit_test_support::effort::effort(300, 3_000))
            .filter_map(|run| search.attempt(run).failure)
            .filter(aimed);
        let others = others.take(netsplit_test_support::effort::effort(2, 8));
        assert!(others.map(shortest).all(|inputs| inputs >= par), "{id} can be done with less");
    }
}

#[test]
fn playing_stops_where_the_goal_is_reached() {
    assert_eq!(raft().about.challenges.len(), 5);
    for challenge in raft().about.challenges {
        let scenario = preset::from_challenge(raft(), challenge.id).expect("the challenge exists");
        let mut player = player_of(&scenario);
        for (at, input) in preset::inputs(raft(), challenge.solution) {
            player.seek_time(at);
            player.act(&input).expect("a solution's actions are valid");
        }
        player.pace.set_playing(true);
        let met = (0..10_000)
            .map(|_| player.advance_by_real_seconds(0.05))
            .find(|met| *met != StopReason::NotStopped);
        let wanted =
            if matches!(challenge.aim, Aim::Violate(_)) { StopReason::Violation } else { StopReason::Goal };
        assert_eq!(met, Some(wanted), "{}", challenge.id);
        assert!(!player.pace.is_playing());
        let reached =
            queries::goal_progress(&player.timeline).and_then(|now| now.reached).expect("it is reached");
        assert_eq!(reached.0, player.current_instant(), "{}", challenge.id);
    }
}

#[test]
fn the_action_count_follows_undo_seeking_and_branches() {
    let challenge = raft().challenge("same-term").expect("the challenge exists");
    let scenario = preset::from_challenge(raft(), challenge.id).expect("the challenge exists");
    let mut player = player_of(&scenario);
    let actions = |player: &Player| queries::goal_progress(&player.timeline).expect("it has a goal").actions;
    player.seek_time(500 * MS);
    player.act(&time_out(N2)).expect("it can be done");
    player.act(&time_out(N4)).expect("it can be done");
    assert_eq!(actions(&player), 2);
    player.undo();
    assert_eq!(actions(&player), 1);
    player.seek_time(400 * MS);
    assert_eq!(actions(&player), 0);
    player.act(&time_out(N5)).expect("it can be done");
    assert_eq!((actions(&player), player.timeline.branches.all().len()), (1, 2));
    player.switch_branch(0);
    player.seek_time(600 * MS);
    assert_eq!(actions(&player), 1);
}

#[test]
fn a_broken_limit_is_named_immediately_and_the_goal_counts_again_after_undo() {
    let scenario = preset::from_challenge(lab("kubernetes"), "make-it-matter").expect("the challenge exists");
    let mut playback = resolve::playback(&scenario).expect("a challenge can be opened");
    let mut after = |msg: Msg| {
        playback.handle_msg(Side::Left, msg);
        playback.refresh_after_change();
        playback.notice.as_ref().map_or_default(|notice| notice.text().to_owned())
    };
    let refusal = "This run interferes with Service, which the task doesn't allow. Undo or start over.";
    after(Msg::SeekTime(500 * MS));
    assert_eq!(after(Msg::Act(Input::Crash(NodeId(1)))), refusal);
    assert_eq!(after(Msg::SeekTime(3_000 * MS)), refusal);
    after(Msg::Undo);
    after(Msg::Act(Input::Crash(NodeId(5))));
    assert_eq!(after(Msg::SeekTime(3_000 * MS)), "Done in 1 action (par 1).");
}

#[test]
fn acting_before_the_given_inputs_are_done_drops_the_goal() {
    let scenario = preset::from_challenge(raft(), "lost-write").expect("the challenge exists");
    assert_eq!(scenario.goal.as_ref().map(|goal| goal.given), Some(1));
    let mut player = player_of(&scenario);
    assert_eq!(player.current_instant().at, 100 * MS, "it begins when all that is given is done");
    player.seek_time(50 * MS);
    player.act(&time_out(N5)).expect("it can be done");
    assert_eq!(queries::goal_progress(&player.timeline), None);
    player.undo();
    assert!(queries::goal_progress(&player.timeline).is_some());
}

#[test]
fn a_goal_is_preserved_in_links_and_files() {
    let challenge = raft().challenge("lost-write").expect("the challenge exists");
    let scenario = preset::from_challenge(raft(), challenge.id).expect("the challenge exists");
    let mut player = player_of(&scenario);
    for (at, input) in preset::inputs(raft(), challenge.solution) {
        player.seek_time(at);
        player.act(&input).expect("a solution's actions are valid");
    }
    player.seek_time(1_000 * MS);
    let shared = Scenario { caption: "<b>Mine</b>".to_owned(), ..queries::to_scenario(&player.timeline) };
    let opened = link::decode(&link::encode(&shared)).expect("our own link");
    assert_eq!(opened, shared);
    let (theirs, faithful) = resolve::player(&opened).expect("it fits");
    assert!(faithful);
    assert_eq!(queries::goal_progress(&theirs.timeline), queries::goal_progress(&player.timeline));
    let text = file::write(&shared).expect("it fits its lab");
    assert!(text.contains("\"violate\": \"Leader Completeness\""), "{text}");
    assert_eq!(file::read(&text).expect("our own file").goal, shared.goal);
}

#[test]
fn an_invalid_goal_is_rejected_with_the_valid_options() {
    let with = |goal: &str, rest: &str| {
        let text = format!(r#"{{ "version": 1, "lab": "raft", "goal": {goal}{rest} }}"#);
        file::read(&text).map(|scenario| scenario.goal).map_err(|why| why.to_string())
    };
    let whole = with(
        r#"{ "reach": "leader elected", "par": 2 }"#,
        r#", "inputs": [ { "at_ms": 5, "do": "kill n1" } ]"#,
    );
    assert_eq!(whole, Ok(Some(Goal { aim: Aim::Reach("leader elected".to_owned()), par: 2, given: 1 })));
    for (goal, found, remedy) in [
        (
            r#"{ "violate": "Fairness", "par": 2 }"#,
            "no property `Fairness`",
            "Election Safety, Leader Append-Only",
        ),
        (r#"{ "reach": "peace", "par": 2 }"#, "no milestone `peace`", "split vote, leader elected"),
        (r#"{ "par": 2 }"#, "`goal`", "either `violate` with a property's name or `reach`"),
        (r#"{ "reach": "committed", "par": 0 }"#, "par is 0", "1 to 999"),
        (r#"{ "reach": "committed", "par": 1, "given": 2 }"#, "`given` is 2", "(0)"),
    ] {
        let said = with(goal, "").expect_err(goal);
        assert!(said.contains(found) && said.contains(remedy), "{said}");
    }
    let long = Scenario { lab: "raft".to_owned(), caption: "é".repeat(281), ..Scenario::default() };
    let said = resolve::check(&long).err().map(|why| why.to_string()).expect("it is too long");
    assert!(said.contains("caption has 281 ") && said.contains("280"), "{said}");
    let refused = route::parse("#/raft?challenge=nope").expect_err("there is none").to_string();
    assert!(
        refused.contains("no challenge `nope`") && refused.contains("two-leaders, same-term"),
        "{refused}"
    );
    assert!(route::parse("#/raft?challenge=vanish&scenario=figure-8").is_err());
}

/// Checks the last lines of `tests/golden/links.txt`. They hold two goals: violating a property (with both
/// scripted and user actions) and reaching a milestone.
#[test]
fn published_goals_stay_readable() {
    let links = include_str!("../golden/links.txt").lines().filter(|line| line.starts_with("Ag"));
    let goals: Vec<_> = links
        .map(|line| link::decode(line).expect("it was published"))
        .map(|scenario| {
            (scenario.goal.expect("version 2 has a goal"), scenario.caption, scenario.inputs.len())
        })
        .collect();
    let violate = Goal { aim: Aim::Violate("Leader Completeness".to_owned()), par: 2, given: 1 };
    let reach = Goal { aim: Aim::Reach("two leaders at once".to_owned()), par: 1, given: 0 };
    assert_eq!(goals, [(violate, "Two did it.".to_owned(), 3), (reach, String::new(), 0)]);
}

pub fn every_listed_par_is_the_length_of_the_solution(lab: &'static Lab) {
    let cards = netsplit_catalogue::labs::challenges().into_iter().filter(|card| card.lab.id == lab.about.id);
    let listed: Vec<_> = cards.map(|card| (card.id, usize::from(card.par))).collect();
    let solved: Vec<_> =
        lab.about.challenges.iter().map(|it| (it.id, preset::inputs(lab, it.solution).len())).collect();
    assert_eq!(listed, solved);
}
