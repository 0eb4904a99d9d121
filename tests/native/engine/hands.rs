//! Tests the main button, the suggested splits, delivery by hand, and adding nodes.

use netsplit_catalogue::{labs, resolve};
use netsplit_engine::controls::requests::main_work;
use netsplit_engine::controls::resizing::size_changes;
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::controls::{Msg, Notice, Playback, next_by_hand};
use netsplit_engine::player::{Player, Setup, Side, StepSize, queries};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, NodeId};
use netsplit_test_support::runs::lab;

fn open(id: &str, settings: &[(&str, i64)]) -> Playback {
    let settings = settings.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
    let mut player = Player::new(Setup::new(lab(id), settings, 42)).unwrap();
    player.seek_time(500 * MS);
    Playback::from_player(player)
}

fn ask(playback: &mut Playback, msg: Msg) {
    playback.handle_msg(Side::Left, msg);
    playback.refresh_after_change();
    let lab = playback.player().lab().about.id;
    let notice = &playback.notice;
    assert!(!matches!(notice, Some(Notice::Error(_))), "{lab}: {notice:?}");
}

fn held(playback: &Playback) -> usize {
    playback.player().world().held_messages().len()
}

#[test]
fn every_lab_accepts_its_work_its_splits_and_its_size_changes() {
    for lab in labs::all() {
        let mut playback = open(lab.about.id, &[]);
        let work = main_work(&playback.player()).map(|work| Msg::Act(work.input));
        let splits = suggested_splits(&playback.player());
        assert!(!splits.is_empty(), "{}", lab.about.id);
        let sizes = size_changes(&playback.player()).into_iter().flatten().filter_map(|change| change.msg);
        for msg in splits.into_iter().map(|(_, inputs)| Msg::ActAll(inputs)).chain(work).chain(sizes) {
            ask(&mut playback, msg);
            ask(&mut playback, Msg::Undo);
        }
    }
}

#[test]
fn each_press_of_the_main_button_writes_another_value() {
    for id in ["raft", "zab"] {
        let mut playback = open(id, &[]);
        let [first, second] = [(); 2].map(|()| {
            let input = main_work(&playback.player()).unwrap().input;
            ask(&mut playback, Msg::Act(input.clone()));
            input.command().unwrap().1.arg("value").unwrap().to_owned()
        });
        assert_ne!(first, second, "{id}");
    }
}

#[test]
fn a_suggested_split_replaces_the_partition_in_one_action() {
    let mut playback = open("raft", &[]);
    let [first, second] = [2, 1].map(|nth| {
        let (_, inputs) = suggested_splits(&playback.player()).remove(nth);
        ask(&mut playback, Msg::ActAll(inputs));
        playback.player().frame().cuts.clone()
    });
    assert!(second.len() == 1 && second[0].sides != first[0].sides);
    ask(&mut playback, Msg::Undo);
    assert_eq!(playback.player().frame().cuts, first);
}

#[test]
fn by_hand_a_delivery_takes_no_time_and_leaving_can_be_shared_and_undone() {
    let mut playback = open("raft", &[]);
    ask(&mut playback, Msg::ByHand(true));
    for _ in 0..3 {
        ask(&mut playback, Msg::Forward(StepSize::Timeout));
    }
    let before = playback.player().current_instant();
    let (message, _) = next_by_hand(&playback.player(), None).unwrap();
    ask(&mut playback, Msg::Act(Input::Deliver(message)));
    let after = playback.player().current_instant();
    let waiting = held(&playback);
    assert!(after.at == before.at && after.events > before.events && waiting > 0);

    ask(&mut playback, Msg::TogglePlay);
    assert!(playback.is_playing() && held(&playback) == 0);
    assert!(resolve::player(&queries::to_scenario(&playback.player().timeline)).unwrap().1);

    ask(&mut playback, Msg::Undo);
    playback.advance_by_real_seconds(0.1, || 0.0);
    assert_eq!((playback.player().current_instant(), held(&playback)), (after, waiting));
    assert!(!playback.is_playing());
}

#[test]
fn by_hand_and_a_labs_own_setting_are_one_switch() {
    let mut playback = open("clocks", &[]);
    ask(&mut playback, Msg::ByHand(true));
    assert_eq!(playback.player().world().setting("by_hand"), Some(1));
    ask(&mut playback, Msg::Act(run_command(NodeId(0), "send", &[("to", "B")])));
    assert_eq!(held(&playback), 1);
    ask(&mut playback, Msg::Act(Input::Set { key: "by_hand".to_owned(), value: 0 }));
    assert_eq!(held(&playback), 0);
}

#[test]
fn a_node_joins_live_if_it_can_and_sizes_stay_in_range() {
    let offers = |playback: Playback| size_changes(&playback.player()).unwrap().map(|change| change.msg);
    assert!(matches!(offers(open("raft", &[("spares", 1)])), [Some(Msg::Act(_)), Some(Msg::Act(_))]));
    assert_eq!(offers(open("zab", &[("servers", 1)])), [Some(Msg::RestartWithSetting("servers", 2)), None]);
}
