//! Tests the work that keeps coming after a scene, and how the reader takes a run over from its script.

use netsplit_catalogue::{link, resolve};
use netsplit_engine::controls::Playback;
use netsplit_engine::player::{Player, queries};
use netsplit_engine::scenario::Origin;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_sim::{Input, MS, NodeId};
use netsplit_test_support::runs::{lab, player_of, set};

fn open(scenario: &Scenario) -> Playback {
    resolve::playback(scenario).expect("the scenario is valid")
}

fn scene(id: &str) -> Scenario {
    preset::from_scene(lab("raft"), id).expect("Raft has this scene")
}

fn inputs_from(origin: Origin, player: &Player) -> Vec<Input> {
    let inputs = queries::to_scenario(&player.timeline).inputs.into_iter();
    inputs
        .filter(|timed| player.current_branch().origin_of(timed) == origin)
        .map(|timed| timed.input)
        .collect()
}

#[test]
fn work_follows_the_scene_and_a_link_replays_it() {
    let playback = open(&scene("replication"));
    let mut player = playback.player_mut();
    player.seek_time(600 * MS);
    assert_eq!(inputs_from(Origin::Work, &player), []);
    player.seek_time(3_000 * MS);
    let work = inputs_from(Origin::Work, &player);
    assert!(work.len() > 5 && work.windows(2).all(|pair| pair[0] != pair[1]), "{work:?}");
    assert!(!player.current_branch().is_readers_own());

    let shared = open(
        &link::decode(&link::encode(&queries::to_scenario(&player.timeline))).expect("the link can be read"),
    );
    assert_eq!(shared.player().timeline.playhead.digest(), player.timeline.playhead.digest());
    shared.player_mut().seek_time(5_000 * MS);
    player.seek_time(5_000 * MS);
    assert_eq!(
        shared.player().timeline.playhead.digest(),
        player.timeline.playhead.digest(),
        "both runs go on in the same way"
    );
}

#[test]
fn a_link_without_work_gets_none_before_its_moment() {
    let mut old = player_of(&scene("replication"));
    old.seek_time(3_000 * MS);
    let playback = open(&queries::to_scenario(&old.timeline));
    let mut player = playback.player_mut();
    player.seek_time(4_000 * MS);
    assert_ne!(inputs_from(Origin::Work, &player), []);
    player.seek_time(3_000 * MS);
    assert_eq!(player.timeline.playhead.digest(), old.timeline.playhead.digest());
}

#[test]
fn an_action_ends_the_scripts_faults_until_it_is_undone_but_a_setting_does_not() {
    let playback = open(&scene("leader-dies"));
    let mut player = playback.player_mut();
    let script = inputs_from(Origin::Script, &player);
    assert!(script.contains(&Input::Crash(NodeId(0))));
    player.act(&Input::Crash(NodeId(3))).expect("there is such a node");
    assert!(inputs_from(Origin::Script, &player).iter().all(|input| input.command().is_some()));
    assert_eq!(inputs_from(Origin::Reader, &player), [Input::Crash(NodeId(3))]);
    player.undo();
    player.act(&set("vote_once", 0)).expect("there is such a rule");
    assert_eq!(inputs_from(Origin::Script, &player), script);
}

#[test]
fn a_challenge_gets_no_work() {
    let raft = lab("raft");
    let playback = open(&preset::from_challenge(raft, raft.about.challenges[0].id).expect("it is listed"));
    let mut player = playback.player_mut();
    player.act(&Input::Crash(NodeId(0))).expect("there is such a node");
    player.seek_time(10_000 * MS);
    assert_eq!(inputs_from(Origin::Work, &player), []);
}

#[test]
fn work_continues_after_rewinding_and_changing_a_setting() {
    let playback = open(&scene("replication"));
    let mut player = playback.player_mut();
    player.seek_time(9_000 * MS);
    player.act(&Input::Crash(NodeId(3))).expect("there is such a node");
    player.seek_time(2_000 * MS);
    player.act(&set("vote_once", 0)).expect("there is such a rule");
    let before = inputs_from(Origin::Work, &player).len();
    player.seek_time(4_000 * MS);
    assert!(inputs_from(Origin::Work, &player).len() > before);
}

#[test]
#[ignore = "simulates 10,000 requests"]
fn work_that_has_run_out_resumes_after_an_action_and_still_fits_in_a_link() {
    let playback = open(&scene("replication"));
    let mut player = playback.player_mut();
    for advice in ["your next action", "Start a new run"] {
        player.act(&Input::HealAll).expect("healing is always possible");
        let limit = (0..500).find_map(|_| {
            let later = player.current_instant().at + 10_000 * MS;
            player.seek_time(later);
            queries::work_limit(&player.timeline)
        });
        assert!(limit.is_some_and(|text| text.contains(advice)), "{limit:?}");
    }
    assert!(link::decode(&link::encode(&queries::to_scenario(&player.timeline))).is_ok());
}

#[test]
fn work_adds_little_to_a_link() {
    for id in ["raft", "pbft", "two-phase-commit", "quorum", "clocks"] {
        let opening = preset::from_opening(lab(id)).expect("the lab has its opening scene");
        let playback = Playback::open(lab(id), &opening).expect("the opening is valid");
        let mut player = playback.player_mut();
        let interval = player.world().work_interval().expect("the lab has work");
        player.seek_time(200 * interval);
        let scenario = queries::to_scenario(&player.timeline);
        let payload = link::encode(&scenario);
        let count = scenario.inputs.len();
        assert_eq!(link::decode(&payload).expect("the link is valid"), scenario);
        // At this rate, a run's 10,000 requests fit into a link.
        assert!(
            count > 50 && payload.len() < 16 * count,
            "{id}: {} characters for {count} inputs",
            payload.len()
        );
    }
}

#[test]
fn the_format_of_a_link_with_work_stays_readable() {
    let payload = "BARyYWZ0AAEAAICfSeMBAZaZ-6UJAAAEABuAtRgAFgUFd3JpdGUCA2tleQF4BXZhbHVlATEBAAUAwAGaAgwFBhoyAQACBQUaMwEBARo0NHM";
    let scenario = link::decode(payload).expect("the link is valid");
    let (player, is_faithful) = Player::from_scenario(lab("raft"), &scenario).expect("the scenario is valid");
    assert!(is_faithful && player.world().client_operations().len() == 4);
}
