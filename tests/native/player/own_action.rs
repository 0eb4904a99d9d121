//! Tests that the reader's own actions are followed, and that they survive the script and a change of size.

use super::{opened, with_role};
use netsplit_engine::controls::requests::main_work_refusal;
use netsplit_engine::controls::resizing::size_changes;
use netsplit_engine::controls::{Msg, Playback};
use netsplit_engine::player::{Fate, Player, Side, queries};
use netsplit_engine::scenario::preset;
use netsplit_kit::script::run_command;
use netsplit_sim::{Health, Input, MS, NodeId, NodeSet};
use netsplit_test_support::runs::lab;

fn node(player: &Player, name: &str) -> NodeId {
    NodeId::from(player.node_names().iter().position(|it| it == name).expect("the lab has this node"))
}

fn wait(player: &mut Player, ms: u64) {
    player.seek_time(player.current_instant().at + ms * MS);
}

fn act(player: &mut Player, input: &Input) {
    player.act(input).expect("the input is valid");
}

/// Returns the node that takes the request.
fn press_main_button(player: &mut Player) -> NodeId {
    let input = player.world().work().expect("the lab has a main button").input;
    act(player, &input);
    input.command().expect("the button gives a command").0
}

fn isolate(player: &mut Player, node: NodeId) {
    let others = (0..player.node_names().len()).map(NodeId::from).filter(|other| *other != node);
    let sides = vec![NodeSet::from(vec![node]), others.collect()];
    act(player, &Input::Cut { sides, one_way: false });
}

fn fate(player: &Player) -> Option<Fate> {
    player.own_action().map(|own| own.fate)
}

fn text(player: &Player) -> String {
    player.own_action().map_or_default(|own| own.text(player.node_titles()))
}

fn work_count(player: &Player) -> usize {
    player.timeline.applied_inputs().iter().filter(|timed| matches!(timed.input, Input::Work { .. })).count()
}

#[test]
fn a_request_is_followed_while_work_waits_and_its_outcome_stays_until_the_next_action() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    let label = player.world().work().expect("the lab has a main button").label;
    let client = press_main_button(&mut player);
    assert_eq!(text(&player), format!("Your request “{label}” is under way."));
    let start = player.current_instant();
    let own = player.own_action().expect("the request is the reader's");
    assert_eq!((own.fate, own.requester), (Fate::UnderWay, Some(client)));
    assert!(own.step.is_some() && own.messages.len() == 1, "{own:?}");

    let work = work_count(&player);
    for _ in 0..500 {
        wait(&mut player, 1);
        assert!(fate(&player) != Some(Fate::UnderWay) || work_count(&player) == work);
    }
    let outcome = text(&player);
    assert!(
        outcome.starts_with(&format!("Your request “{label}” succeeded."))
            && outcome.contains("acknowledgement for"),
        "{outcome}"
    );
    wait(&mut player, 3_000);
    assert!(work_count(&player) > work && text(&player) == outcome);

    player.narrator.set_status_hidden(true);
    assert_eq!(fate(&player), None);
    player.narrator.set_status_hidden(false);
    act(&mut player, &Input::Crash(NodeId(3)));
    assert_eq!(fate(&player), None);
    player.seek(start);
    assert_eq!(fate(&player), Some(Fate::UnderWay));
}

#[test]
fn a_stuck_request_outlasts_faults_but_does_not_stop_the_work_for_ever() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    let client = press_main_button(&mut player);
    isolate(&mut player, client);
    let work = work_count(&player);
    wait(&mut player, 5_000);
    assert!(fate(&player) == Some(Fate::UnderWay) && work_count(&player) > work);
    act(&mut player, &Input::HealAll);
    wait(&mut player, 3_000);
    assert!(text(&player).contains("” succeeded."), "{}", text(&player));
}

#[test]
fn an_outcome_that_comes_between_two_kills_stays() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    press_main_button(&mut player);
    act(&mut player, &Input::Crash(NodeId(3)));
    wait(&mut player, 3_000);
    act(&mut player, &Input::Crash(NodeId(4)));
    assert_eq!(fate(&player), Some(Fate::Succeeded));
}

#[test]
fn a_line_about_another_client_or_an_earlier_request_is_told_from_the_readers() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    let input = player.world().work().expect("the lab has a main button").input;
    let client = input.command().expect("the button gives a command").0;
    let other = ["c1", "c2"].map(|name| node(&player, name)).into_iter().find(|it| *it != client).unwrap();
    isolate(&mut player, client);
    act(&mut player, &input);
    wait(&mut player, 5_000);
    let is_another_request = |player: &Player, subject: NodeId| {
        let lines = player.trace().story_lines(0..player.timeline.story_line_count_at_playhead());
        let mut lines = lines.map(|(_, told)| told).filter(|told| told.event.is_some());
        let told = lines.rfind(|told| told.line.named_nodes().any(|it| it == subject)).unwrap();
        player.own_action().unwrap().is_about_another_request(&player.timeline, told)
    };
    assert!(is_another_request(&player, other));
    assert!(!is_another_request(&player, client));

    act(&mut player, &run_command(client, "write", &[("key", "x"), ("value", "99")]));
    wait(&mut player, 1);
    assert!(is_another_request(&player, client));
}

#[test]
fn a_request_that_is_queued_behind_a_stuck_one_is_held_up_too() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    let client = node(&player, "c1");
    isolate(&mut player, client);
    for value in ["71", "72"] {
        act(
            &mut player,
            &netsplit_kit::script::run_command(client, "write", &[("key", "x"), ("value", value)]),
        );
    }
    assert!(text(&player).ends_with("is held up behind an earlier one at Ann."), "{}", text(&player));
}

#[test]
fn a_queued_request_is_told_from_the_one_before_it_and_a_crash_ends_it() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    let client = node(&player, "c1");
    let write = |value| netsplit_kit::script::run_command(client, "write", &[("key", "x"), ("value", value)]);
    for value in ["71", "72", "73"] {
        act(&mut player, &write(value));
    }
    assert_eq!(text(&player), "Your request “Write (x, 73)” is waiting for its turn at Ann.");
    for _ in 0..400 {
        wait(&mut player, 5);
        let step = player.own_action().and_then(|own| own.step);
        assert!(step.is_none_or(|told| !told.line.plain_text(player.node_titles()).contains("x←72")));
    }
    assert!(fate(&player) == Some(Fate::Succeeded) && text(&player).contains("x←73"), "{}", text(&player));

    act(&mut player, &write("74"));
    act(&mut player, &Input::Crash(client));
    wait(&mut player, 1_000);
    assert_eq!(fate(&player), Some(Fate::Unknown));
    act(&mut player, &write("75"));
    assert_eq!(fate(&player), Some(Fate::Failed));
}

#[test]
fn a_request_without_an_operation_is_under_way_until_its_ending_or_a_crash() {
    let playback = opened("mutual-exclusion");
    let mut player = playback.player_mut();
    player.seek_time(5_000 * MS);
    let label = player.world().work().expect("the lab has a main button").label;
    let process = press_main_button(&mut player);
    assert_eq!(fate(&player), Some(Fate::UnderWay));
    act(&mut player, &Input::Crash(process));
    assert!(
        text(&player)
            .ends_with(&format!(" crashed before it learned the outcome of your request “{label}”."))
    );
    act(&mut player, &Input::Restart(process));
    wait(&mut player, 5_000);
    assert!(!text(&player).starts_with("Your request"), "the lab's own work isn't the reader's");
}

#[test]
fn an_election_has_no_outcome_while_its_messages_can_still_start_another() {
    let playback = opened("elections");
    let mut player = playback.player_mut();
    player.seek_time(5_000 * MS);
    press_main_button(&mut player);
    let mut outcome = None;
    for _ in 0..1_000 {
        wait(&mut player, 2);
        if fate(&player) == Some(Fate::Told) {
            let first = outcome.get_or_insert_with(|| text(&player));
            assert_eq!(*first, text(&player));
            assert!(player.frame().nodes.iter().all(|node| node.glyph.role.id() != "candidate"));
        } else {
            assert_eq!(outcome, None, "the outcome was taken back");
        }
    }
    assert!(outcome.is_some());
}

#[test]
fn an_election_on_one_side_of_a_split_brain_is_under_way_until_it_is_over() {
    let playback = opened("elections");
    let mut player = playback.player_mut();
    player.seek_time(5_000 * MS);
    let sides = [0..2, 2..5].map(|side| side.map(NodeId).collect()).into();
    act(&mut player, &Input::Cut { sides, one_way: false });
    wait(&mut player, 3_000);
    press_main_button(&mut player);
    for _ in 0..50 {
        assert!(
            fate(&player) == Some(Fate::Told) || text(&player).ends_with("is under way."),
            "{}",
            text(&player)
        );
        wait(&mut player, 10);
    }
    assert!(text(&player).contains("both"), "{}", text(&player));
}

#[test]
fn a_request_without_a_reply_is_not_said_to_have_had_no_effect() {
    let playback = opened("isr");
    let mut player = playback.player_mut();
    player.seek_time(5_000 * MS);
    while player.world().client_operations().iter().any(|it| it.ended.is_none()) {
        wait(&mut player, 1);
    }
    let producer = press_main_button(&mut player);
    isolate(&mut player, producer);
    wait(&mut player, 200);
    assert!(text(&player).contains("Producer hasn't been told the result"), "{}", text(&player));
}

#[test]
fn a_move_or_a_snapshot_that_is_stuck_is_not_called_under_way() {
    for lab in ["shards", "snapshots"] {
        let playback = opened(lab);
        let mut player = playback.player_mut();
        player.seek_time(5_000 * MS);
        let requester = press_main_button(&mut player);
        isolate(&mut player, requester);
        wait(&mut player, 200);
        assert!(text(&player).ends_with("is unlikely to finish as things stand."), "{}", text(&player));
        act(&mut player, &Input::HealAll);
        assert!(text(&player).ends_with("is under way."), "{}", text(&player));
    }
}

#[test]
fn a_transfer_waits_for_a_busy_client_and_is_told_from_the_transaction_before_it() {
    for lab in ["optimistic", "spanner"] {
        let playback = opened(lab);
        let mut player = playback.player_mut();
        player.seek_time(3_000 * MS);
        let client = node(&player, "c1");
        for command in ["read", "queue-transfer"] {
            act(&mut player, &netsplit_kit::script::run_command(client, command, &[]));
        }
        assert_eq!(fate(&player), Some(Fate::UnderWay));
        wait(&mut player, 5_000);
        let outcome = text(&player);
        assert!(outcome.contains("has committed") || outcome.contains("enough money"), "{outcome}");
    }
}

#[test]
fn the_fate_of_a_blocked_transaction_stays_after_the_coordinator_restarts() {
    for (ms, wanted) in [(0, "abort"), (1, "commit")] {
        let playback = opened("two-phase-commit");
        let mut player = playback.player_mut();
        player.seek_time(5_000 * MS);
        let coordinator = press_main_button(&mut player);
        // The second time, the coordinator has logged its decision, but no bank has heard it.
        while ms > 0 && fate(&player) == Some(Fate::UnderWay) && player.current_instant().at < 9_000 * MS {
            wait(&mut player, ms);
        }
        if ms > 0 {
            isolate(&mut player, coordinator);
        }
        act(&mut player, &Input::Crash(coordinator));
        wait(&mut player, 3_000);
        act(&mut player, &Input::HealAll);
        act(&mut player, &Input::Restart(coordinator));
        wait(&mut player, 3_000);
        let outcome = text(&player);
        assert!(outcome.contains(wanted), "{outcome}");
        wait(&mut player, 3_000);
        assert_eq!(text(&player), outcome);
    }
}

/// Opens a scene whose script pauses the payment service, resumes it, and then changes a setting.
fn with_scripted_stall() -> Playback {
    let scene = preset::from_scene(lab("retries"), "shedding").expect("the lab has this scene");
    Playback::open(lab("retries"), &scene).expect("the scene is valid")
}

#[test]
fn after_an_action_the_script_ends_its_pause_but_changes_no_setting() {
    for is_fork in [false, true] {
        let playback = with_scripted_stall();
        let mut player = playback.player_mut();
        let payment = node(&player, "payment");
        if is_fork {
            player.seek_time(2_500 * MS);
        }
        player.seek_time(1_600 * MS);
        assert_eq!(player.frame().nodes[payment.index()].health, Health::Paused);
        isolate(&mut player, NodeId(0));
        act(&mut player, &Input::HealAll);
        player.seek_time(10_000 * MS);
        assert_eq!(player.frame().nodes[payment.index()].health, Health::Up);
        assert_eq!(player.world().setting("skip"), Some(0));
    }
}

#[test]
fn the_script_does_not_end_the_readers_own_pause() {
    let playback = with_scripted_stall();
    let mut player = playback.player_mut();
    let payment = node(&player, "payment");
    player.seek_time(1_600 * MS);
    act(&mut player, &Input::Resume(payment));
    act(&mut player, &Input::Pause(payment));
    act(&mut player, &Input::HealAll);
    player.seek_time(3_000 * MS);
    assert_eq!(player.frame().nodes[payment.index()].health, Health::Paused);
}

fn add_node(playback: &mut Playback) {
    let [larger, _] = size_changes(&playback.player()).expect("the lab can be resized");
    let msg: Msg = larger.accept(&playback.player()).expect("there is room for a node");
    assert_eq!(playback.handle_msg(Side::Left, msg), None);
}

#[test]
fn a_new_run_with_another_node_keeps_the_faults_that_are_in_force() {
    let mut playback = opened("zab");
    {
        let mut player = playback.player_mut();
        player.seek_time(2_000 * MS);
        let client = node(&player, "c1");
        for input in [Input::Crash(NodeId(0)), Input::Crash(NodeId(1)), Input::Restart(NodeId(1))] {
            act(&mut player, &input);
        }
        isolate(&mut player, client);
    }
    let before = playback.player().node_names().len();
    add_node(&mut playback);
    let player = playback.player();
    let frame = player.frame();
    assert_eq!(frame.nodes.len(), before + 1);
    assert_eq!((frame.nodes[0].health, frame.nodes[1].health), (Health::Crashed, Health::Up));
    assert_eq!(frame.cuts[0].sides[0], NodeSet::from(vec![node(&player, "c1")]));
    assert_eq!(frame.cuts[0].sides[1].len(), before, "the new node doesn't bridge the partition");
}

#[test]
fn a_server_joins_raft_although_the_run_began_without_a_spare() {
    let mut playback = opened("raft");
    playback.player_mut().seek_time(2_000 * MS);
    let follower = with_role(&playback.player(), "follower")[0];
    act(&mut playback.player_mut(), &Input::Crash(follower));
    let requests = playback.player().world().client_operations().len();
    add_node(&mut playback);
    let mut player = playback.player_mut();
    assert_eq!(player.current_instant().at, 2_000 * MS);
    assert_eq!(player.world().client_operations().len(), requests);
    assert_eq!(player.frame().nodes[follower.index()].health, Health::Crashed);
    wait(&mut player, 2_000);
    assert!(with_role(&player, "follower").contains(&node(&player, "n6")), "{}", text(&player));
}

#[test]
fn a_read_that_is_given_up_has_failed() {
    let playback = opened("placement");
    let mut player = playback.player_mut();
    player.seek_time(2_000 * MS);
    let client = press_main_button(&mut player);
    isolate(&mut player, client);
    wait(&mut player, 3_000);
    assert_eq!(fate(&player), Some(Fate::Failed), "{}", text(&player));
}

#[test]
fn a_call_that_can_still_take_effect_is_only_said_to_be_given_up() {
    let playback = opened("rpc");
    let mut player = playback.player_mut();
    player.seek_time(3_000 * MS);
    let customer = press_main_button(&mut player);
    isolate(&mut player, customer);
    let mut last_forecast = String::new();
    for _ in 0..200 {
        if fate(&player) == Some(Fate::UnderWay) {
            last_forecast = text(&player);
        }
        wait(&mut player, 25);
    }
    assert_eq!(fate(&player), Some(Fate::Unknown), "{}", text(&player));
    assert!(last_forecast.ends_with("will probably be given up."), "{last_forecast}");
}

#[test]
fn a_broadcast_names_the_member_that_it_missed() {
    let playback = opened("broadcast");
    let mut player = playback.player_mut();
    let cat = NodeId(2);
    isolate(&mut player, cat);
    assert_ne!(press_main_button(&mut player), cat);
    wait(&mut player, 500);
    assert!(text(&player).contains("its message to Cat was lost."), "{}", text(&player));
}

#[test]
fn a_request_stays_on_the_screen_if_a_later_fault_loses_its_messages() {
    for lab in ["broadcast", "clocks", "crdt"] {
        let playback = opened(lab);
        let mut player = playback.player_mut();
        player.seek_time(3_000 * MS);
        let sender = press_main_button(&mut player);
        wait(&mut player, 1);
        isolate(&mut player, sender);
        wait(&mut player, 1_000);
        assert!(text(&player).contains("was made, but its message"), "{lab}: {}", text(&player));
        act(&mut player, &Input::HealAll);
        assert!(!text(&player).starts_with("Your request"), "{lab}: {}", text(&player));
    }
}

#[test]
fn work_leaves_the_outcome_on_the_stage_and_is_then_told_from_the_readers_request() {
    let playback = opened("two-phase-commit");
    let mut player = playback.player_mut();
    let is_automatic = |player: &Player| {
        let latest = queries::latest_story_line(&player.timeline).expect("the story has begun");
        queries::is_about_automatic_request(&player.timeline, latest)
    };
    player.seek_time(5_000 * MS);
    assert!(!is_automatic(&player), "the reader hasn't acted yet");
    press_main_button(&mut player);
    let work = work_count(&player);
    let mut told_at = 0;
    while work_count(&player) == work {
        assert!(!is_automatic(&player));
        told_at = queries::latest_story_line(&player.timeline).map_or(0, |told| told.when.at);
        wait(&mut player, 1);
    }
    let interval = player.world().work_interval().expect("the lab gives itself work");
    assert!(player.current_instant().at >= told_at + 2 * interval);
    wait(&mut player, 30);
    assert!(is_automatic(&player));
}

#[test]
fn the_main_button_says_so_if_every_client_is_down() {
    let playback = opened("pbft");
    let mut player = playback.player_mut();
    assert_eq!(main_work_refusal(&player), None);
    for client in ["c1", "c2"].map(|name| node(&player, name)) {
        act(&mut player, &Input::Crash(client));
    }
    assert!(main_work_refusal(&player).is_some_and(|it| it.starts_with("No client is running.")));
}

#[test]
fn a_broadcast_has_reached_every_node_although_relayed_copies_are_in_flight() {
    let playback = opened("broadcast");
    let mut player = playback.player_mut();
    player.seek_time(5_000 * MS);
    press_main_button(&mut player);
    while fate(&player) == Some(Fate::UnderWay) {
        wait(&mut player, 1);
    }
    assert!(text(&player).contains("has reached every node"), "{}", text(&player));
    assert!(player.timeline.messages_in_flight(0).iter().any(|(_, message)| !message.style.routine));
}

#[test]
fn an_added_node_joins_without_a_warning_or_else_the_new_run_is_announced() {
    for (id, crashes, joins) in
        [("raft", 0, true), ("multi-paxos", 0, true), ("multi-paxos", 2, false), ("zab", 0, false)]
    {
        let mut playback = opened(id);
        playback.player_mut().seek_time(2_000 * MS);
        for server in 0..crashes {
            act(&mut playback.player_mut(), &Input::Crash(NodeId(server)));
        }
        let warnings = playback.player().world().setting_warnings();
        add_node(&mut playback);
        let is_announced =
            playback.notice.as_ref().is_some_and(|it| it.text().contains("A new run has started"));
        assert_eq!(playback.player().current_instant().at > 0, joins, "{id}, {crashes} crashes");
        assert_eq!(is_announced, !joins, "{id}, {crashes} crashes");
        assert_eq!(playback.player().world().setting_warnings(), warnings, "{id}");
    }
}
