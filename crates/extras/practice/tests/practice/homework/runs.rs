//! Runs that are handed in for challenges.

use super::class::shared_run;
use super::homework;
use netsplit_catalogue::link;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::scenario::{Scenario, payload, preset};
use netsplit_kit::lab::Aim;
use netsplit_practice::RunError;
use netsplit_practice::homework::ChallengeItem;
use netsplit_sim::{Input, MS, NodeId, TimedInput, When};
use netsplit_test_support::runs::{chosen_labs, set};

/// Returns the verdict on a challenge's solution after `forge` has tampered with its link.
fn forged(challenge: &str, forge: impl FnOnce(&mut Scenario)) -> Result<usize, RunError> {
    let item = homework(&format!("challenges={challenge}")).challenges[0];
    let shared = shared_run(&item, &preset::inputs(item.lab, item.challenge.solution));
    let mut run = link::decode(shared.rsplit('/').next().unwrap()).unwrap();
    forge(&mut run);
    item.check(&payload::moment_address(&link::encode(&run)))
}

fn append(run: &mut Scenario, at: u64, input: Input) {
    run.inputs.push(TimedInput { when: When::after_all_events_at(at), input });
}

#[test]
fn every_challenge_accepts_its_solution_but_not_without_the_last_action() {
    for lab in chosen_labs() {
        for challenge in lab.about.challenges {
            let item = ChallengeItem { lab, challenge, points: None };
            let solution = preset::inputs(lab, challenge.solution);
            assert_eq!(item.check(&shared_run(&item, &solution)), Ok(solution.len()), "{item}");
            let unfinished = shared_run(&item, &solution[..solution.len() - 1]);
            assert_eq!(item.check(&unfinished), Err(RunError::Missed), "{item}");
        }
    }
}

#[test]
fn a_run_must_start_from_the_challenge_and_leave_its_settings_alone() {
    let changes: [fn(&mut Scenario); 6] = [
        |run| run.seed += 1,
        |run| run.lab = "zab".to_owned(),
        |run| run.settings.set("vote_once", 0),
        |run| run.inputs[0].input = Input::Crash(NodeId(4)),
        |run| run.inputs.clear(),
        |run| append(run, 400 * MS, Input::Reseed(3)),
    ];
    for change in changes {
        assert_eq!(forged("raft/lost-write", change), Err(RunError::OtherStart));
    }
    let lossy = forged("raft/lost-write", |run| append(run, 333 * MS, set("loss", 1)));
    assert!(matches!(lossy, Err(RunError::Limit(_))), "{lossy:?}");
    let invalid = forged("raft/lost-write", |run| append(run, 400 * MS, Input::Crash(NodeId(900))));
    assert!(matches!(invalid, Err(RunError::Scenario(_))), "{invalid:?}");
}

/// Returns the verdict on a run that takes these actions, 1 ms apart, where the challenge's solution begins.
fn attempted(challenge: &str, actions: &[&str]) -> Result<usize, String> {
    let item = homework(&format!("challenges={challenge}")).challenges[0];
    let (turn, _) = item.challenge.solution.actions().next().unwrap();
    let start = preset::from_challenge(item.lab, item.challenge.id).unwrap();
    let world = item.lab.build(&start.settings, start.seed).unwrap();
    let format = InputFormat { lab: item.lab, nodes: world.node_names() };
    let inputs = (0..).zip(actions).map(|(place, action)| (turn + place * MS, format.parse(action).unwrap()));
    let shared = shared_run(&item, &inputs.collect::<Vec<_>>());
    let verdict = item.check(&shared);

    // The limits are the challenge's own, so a link can't shed them by leaving out where it came from.
    let run = link::decode(shared.rsplit('/').next().unwrap()).unwrap();
    let bare = Scenario { scene: None, goal: None, ..run };
    assert_eq!(item.check(&payload::moment_address(&link::encode(&bare))), verdict);
    verdict.map_err(|why| why.to_string())
}

#[test]
fn a_run_that_does_what_the_text_forbids_is_refused_with_the_limit() {
    let cases: [(&str, &[&str], &str); 7] = [
        ("kubernetes/make-it-matter", &["kill service"], "interferes with Service"),
        ("kubernetes/make-it-matter", &["cut users | control service n1 n2 n3"], "interferes with Users"),
        ("dns/old-address", &["cut ns1 | ns2", "ns1 move", "ann visit"], "splits the network"),
        ("web-search/one-in-twelve", &["s1a hiccup", "s2a hiccup"], "interferes with more than 1 node"),
        ("dfs/one-line-gone", &["kill server"], "interferes with "),
        ("split-brain/lost-deposit", &["wipe bank"], "wipes or stalls a disk"),
        ("generals/disobedience", &["kill L2"], "kills a node"),
    ];
    for (challenge, actions, limit) in cases {
        let why = attempted(challenge, actions).expect_err(challenge);
        assert!(why.starts_with(&format!("This run {limit}")), "{challenge}: {why}");
    }
    assert_eq!(attempted("kubernetes/make-it-matter", &["cut n1 | control service users n2 n3"]), Ok(1));
    assert_eq!(attempted("web-search/one-in-twelve", &["s3a hiccup"]), Ok(1));
}

#[test]
fn what_a_student_does_after_reaching_the_goal_breaks_no_limit() {
    assert_eq!(forged("raft/two-leaders", |run| append(run, 5_000 * MS, set("loss", 1))), Ok(1));
}

#[test]
fn the_goal_in_a_link_and_the_moment_that_it_shows_are_ignored() {
    let easier = forged("raft/two-leaders", |run| {
        run.inputs.clear();
        run.goal.as_mut().unwrap().aim = Aim::Reach("leader elected".to_owned());
    });
    assert_eq!(easier, Err(RunError::Missed));
    for shown in [When::default(), When::after_all_events_at(u64::MAX)] {
        assert_eq!(forged("raft/two-leaders", |run| run.shown = shown), Ok(1));
    }
}

#[test]
fn an_endless_run_is_cut_off() {
    let endless = forged("raft/two-leaders", |run| run.inputs[0].when = When::after_all_events_at(u64::MAX));
    assert_eq!(endless, Err(RunError::TooLong));
}

#[test]
fn an_older_hand_in_does_not_replace_a_solved_run() {
    let it = super::homework("challenges=raft/same-term");
    let [mut unsolved, mut solved] =
        [false, true].map(|is_right| super::class::hand_in(&it, "ann", |_, _| is_right));
    assert!(!solved.keep_solved_runs(&it, &unsolved));
    assert!(unsolved.keep_solved_runs(&it, &solved));
    assert_eq!(unsolved, solved);
}
