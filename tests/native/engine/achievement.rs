//! Tests the sentences that describe what a reader has achieved.

use netsplit_catalogue::labs;
use netsplit_engine::controls::achievement::{
    describe_achievement, describe_action_count, describe_challenge_result,
};
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::preset;
use netsplit_kit::script::run_command;
use netsplit_sim::{MS, NodeId};
use netsplit_test_support::runs::player_of;

fn at_the_same_time(mut player: Player) -> Player {
    player.seek_time(500 * MS);
    for server in [1, 3] {
        player.act(&run_command(NodeId(server), "timeout-now", &[])).expect("it can be done");
    }
    player.seek_time(700 * MS);
    player
}

#[test]
fn a_violation_is_described_with_the_rules_that_are_off() {
    let lab = labs::all()[0];
    let scenario = preset::from_challenge(lab, "same-term").expect("the challenge exists");
    let player = player_of(&scenario);
    assert_eq!(describe_achievement(&player), None);
    let told = Some(format!("Broke {} in 2 actions, without “One vote per term”", lab.about.title));
    assert_eq!(describe_achievement(&at_the_same_time(player)), told);
    let player = Player::new(Setup::new(lab, scenario.settings, scenario.seed)).expect("valid settings");
    assert_eq!(describe_achievement(&at_the_same_time(player)), told, "a violation needs no goal to be told");
}

#[test]
fn a_reached_milestone_is_described_with_its_action_count() {
    let lab = labs::all()[0];
    let scenario = preset::from_challenge(lab, "two-leaders").expect("the challenge exists");
    let mut player = player_of(&scenario);
    player.seek_time(400 * MS);
    player
        .act(
            &netsplit_engine::player::network_links::isolate_node_input(NodeId(0), 7)
                .expect("there are others"),
        )
        .expect("it can be done");
    player.seek_time(2_000 * MS);
    assert_eq!(
        describe_achievement(&player),
        Some(format!("Reached “two leaders” in 1 action ({})", lab.about.title))
    );
    assert_eq!(
        (describe_action_count(1), describe_challenge_result(6, 5)),
        ("1 action so far".to_owned(), "Done in 6 actions (par 5).".to_owned())
    );
}
