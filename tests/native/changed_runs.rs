//! Tests that a run keeps its actions when `--set`, `--seed` or an address changes its settings.

use crate::command_line::run_cli;
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{file, labs};
use netsplit_engine::controls::{Msg, Playback};
use netsplit_engine::player::{Side, mark_as_example, queries};
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_lessons::example::{link, run_of};
use netsplit_sim::Unit;
use netsplit_test_support::runs::{lab, player_of};

const TWO_CRASHES: &str = "tests/cases/examples/set-drops-the-faults.md";
const TWO_CRASHES_TEXT: &str = include_str!("../cases/examples/set-drops-the-faults.md");

fn report(arguments: &[&str]) -> serde_json::Value {
    let (_, out, errors) = run_cli(&[&["run", "--json"], arguments].concat());
    serde_json::from_str(&out).unwrap_or_else(|_| panic!("{arguments:?}: {errors}"))
}

fn link_to(text: &str) -> String {
    format!("#/lesson?text={}", link::encode(text))
}

fn actions(run: &Scenario) -> Vec<String> {
    let lab = lab(&run.lab);
    let world = lab.build(&run.settings, run.seed).unwrap();
    let format = InputFormat { lab, nodes: world.node_names() };
    run.inputs.iter().map(|timed| format.print(&timed.input)).collect()
}

#[test]
fn an_example_its_link_and_its_scenario_file_keep_their_faults() {
    let run = run_of(TWO_CRASHES_TEXT).unwrap();
    let path = format!("{}/two-crashes.json", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, file::write(&run).unwrap()).unwrap();
    for source in [TWO_CRASHES, &link_to(TWO_CRASHES_TEXT), &route::address(&run), &path] {
        for (option, value, edited) in [
            ("--set", "servers=4", "settings: servers=4"),
            ("--set", "heartbeat=10", "settings: servers=3 heartbeat=10"),
            ("--seed", "9", "settings: servers=3\nseed: 9"),
        ] {
            let changed = report(&[source, option, value]);
            assert_eq!(changed["status"]["state"], "blocked", "{source} {value}");
            let by_editing = report(&[&link_to(&TWO_CRASHES_TEXT.replace("settings: servers=3", edited))]);
            assert_eq!(changed["digest"], by_editing["digest"], "{source} {value}");
        }
    }
}

#[test]
fn an_example_finds_its_leader_again_in_each_run_that_it_begins() {
    let text =
        "---\nlab: raft\n---\n# A crash\n```netsplit\nbegin servers=3\nwait 1 s\ndo kill {leader}\n```\n";
    for seed in ["2", "3", "4"] {
        let changed = report(&[&link_to(text), "--set", "servers=7", "--seed", seed]);
        assert_eq!(
            changed["config"]["servers"],
            report(&["raft", "--set", "servers=7"])["config"]["servers"]
        );
        assert_eq!(changed["status"]["state"], "recovering", "{seed}");
    }
}

#[test]
fn a_setting_can_bring_the_node_that_an_example_needs() {
    let link = link_to("---\nlab: raft\n---\n```netsplit\ngiven n6 site=Dublin\n```\n");
    assert_eq!(run_cli(&["run", &link]).0, Some(2));
    assert_eq!(run_cli(&["run", &link, "--set", "servers=6"]).0, Some(0));
    let (_, _, errors) = run_cli(&["run", &link, "--set", "servers=4"]);
    assert!(errors.contains("no node called `n6`") && !errors.contains("--set"), "{errors}");
}

#[test]
fn settings_alone_make_an_example() {
    for body in ["", "```netsplit\n```\n"] {
        let link = link_to(&format!("---\nlab: raft\nsettings: servers=3\n---\n{body}"));
        assert_eq!(report(&[&link])["config"], report(&["raft", "--set", "servers=3"])["config"]);
    }
}

#[test]
fn on_the_page_an_example_keeps_its_actions_when_a_setting_restarts_it() {
    let run = run_of(&TWO_CRASHES_TEXT.replace("kill n2", "kill n3")).unwrap();
    for (servers, kept) in [(4, &["kill n1", "kill n3"][..]), (2, &["kill n1"])] {
        let mut player = player_of(&run);
        mark_as_example(&mut player);
        let mut playback = Playback::from_player(player);
        playback.handle_msg(Side::Left, Msg::RestartWithSetting("servers", servers));
        assert_eq!(playback.player().world().setting("servers"), Some(servers));
        assert_eq!(actions(&queries::to_scenario(&playback.player().timeline)), kept);
    }
}

#[test]
fn an_action_that_no_longer_fits_is_an_error() {
    let text = TWO_CRASHES_TEXT.replace("kill n2", "kill n3");
    let by_hand = "---\nlab: paxos\nsettings: by_itself=off acceptors=5\n---\n# One round\n```netsplit\n\
        do hold\ndo p1 propose value=X\ndo deliver p1>a1#1\ndo deliver a1>p1#1\n```\n";
    assert_eq!(run_cli(&["run", &link_to(by_hand), "--seed", "2"]).0, Some(0));
    for (source, setting, words) in [
        (link_to(&text), "servers=2", "link:11:"),
        (route::address(&run_of(&text).unwrap()), "servers=2", "`kill n3`"),
        (
            link_to(&by_hand.replace("do hold", "wait 100 ms\ndo hold")),
            "by_itself=on",
            "finds no such message",
        ),
    ] {
        let (code, _, errors) = run_cli(&["run", &source, "--set", setting]);
        assert!(code == Some(2) && errors.contains(words), "{setting}: {errors}");
    }
}

#[test]
fn with_one_more_node_every_scene_acts_on_the_nodes_that_it_names() {
    let mut compared = 0;
    for lab in labs::all() {
        let Some(size) = lab.params().find(|param| param.unit == Unit::Count && !param.live) else {
            continue;
        };
        for scene in lab.about.scenes {
            let own = preset::from_scene(lab, scene.id).unwrap();
            let value = lab.value_of(size, &own.settings) + 1;
            let address = format!("#/{}?scenario={}&{}={value}", lab.about.id, scene.id, size.key);
            if let Ok(Route::Lab(larger)) = route::parse(&address) {
                assert_eq!(actions(&larger), actions(&own), "{address}");
                compared += 1;
            }
        }
    }
    assert!(compared > 100, "{compared}");
}

#[test]
fn a_larger_side_of_a_comparison_gives_its_requests_to_the_same_clients() {
    let scene = lab("raft").about.opening.scene.unwrap();
    let address = format!("#/compare?left=raft&scenario={scene}&right.servers=7");
    let Ok(Route::Compare(sides)) = route::parse(&address) else { panic!("{address}") };
    assert!(actions(&sides[0]).iter().any(|action| action.starts_with("c1 ")));
    assert_eq!(actions(&sides[0]), actions(&sides[1]));
}
