//! Tests of people's own examples: their text, the edits that the page makes to it, and the command line.

use crate::command_line::run_cli;
use netsplit_catalogue::{file, link};
use netsplit_engine::controls::{Msg, Playback, delays_for_new_run};
use netsplit_engine::player::{Player, Side};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_lessons::example::{
    self, Choice, Content, Ends, Example, Playthrough, Start, read_lesson, run_of,
};
use netsplit_sim::MS;
use netsplit_test_support::runs::{lab, player_of};
use proptest::prelude::*;

const THREE_LOGS: &str = "---\nlab: raft\nsettings: servers=3\n---\n```netsplit\n\
    given n1 term=3 log=1,1,2\ngiven n2 term=3 log=1,1,3\ngiven n3 term=3 log=1\n```\n";

fn played(example: &Example) -> Playthrough {
    let text = example.text();
    let lesson = read_lesson(&text).unwrap_or_else(|why| panic!("{why:?} in\n{text}"));
    let mut playthrough = Playthrough::new(lesson).expect("the example starts");
    while !playthrough.advance().unwrap_or_else(|why| panic!("{why:?} in\n{text}")) {}
    playthrough
}

fn caption(example: &mut Example, player: &Player, text: &str) -> usize {
    let playthrough = played(example);
    let place = example.add_step(playthrough.ends(), player, Content::caption(text));
    // The page keeps only the text.
    *example = Example::read(&example.text()).expect("the text can be read");
    place
}

fn act(player: &mut Player, action: &str) {
    let input = InputFormat { lab: player.lab(), nodes: player.node_names() }.parse(action).unwrap();
    player.act(&input).unwrap();
}

fn three_logs() -> (Example, Player) {
    (Example::read(THREE_LOGS).unwrap(), player_of(&run_of(THREE_LOGS).unwrap()))
}

fn labels(example: &Example) -> Vec<String> {
    example.steps.iter().map(example::Step::label).collect()
}

fn end_digests(example: &Example) -> Vec<u64> {
    played(example).ends().runs().map(|end| player_of(&end).world().digest()).collect()
}

#[test]
fn each_step_replays_the_instant_that_it_captions_in_whatever_order_the_steps_are_added() {
    let (mut example, mut player) = three_logs();
    let start = player.world().digest();
    caption(&mut example, &player, "Start");
    player.seek_time(100 * MS);
    let middle = player.world().digest();
    player.seek_time(120 * MS);
    act(&mut player, "cut n1 | n2 n3");
    player.seek_time(700 * MS);
    let end = player.world().digest();
    caption(&mut example, &player, "End");
    player.seek_time(100 * MS);
    assert_eq!(caption(&mut example, &player, "Middle"), 1);
    act(&mut player, "kill n2");
    player.seek_time(400 * MS);
    assert_eq!(caption(&mut example, &player, "Or else"), 3);

    assert_eq!(labels(&example), ["Start", "Middle", "End", "Or else"]);
    assert_eq!(end_digests(&example), [start, middle, end, player.world().digest()]);
    example.remove(1);
    assert_eq!(end_digests(&example), [start, end, player.world().digest()]);
}

#[test]
fn only_steps_about_the_same_instant_can_change_places() {
    let (mut example, mut player) = three_logs();
    player.seek_time(50 * MS);
    caption(&mut example, &player, "A");
    caption(&mut example, &player, "B");
    player.seek_time(90 * MS);
    caption(&mut example, &player, "C");
    let before = end_digests(&example);
    example.swap(0);
    example.swap(1);
    assert_eq!(labels(&example), ["B", "A", "C"]);
    assert_eq!(end_digests(&example), before);
}

#[test]
fn a_new_start_leaves_handwritten_steps_and_comments_as_they_are() {
    let step = "```netsplit\n// The usual way.\nwait for leader elected within 5 s\n```\n\n{leader} *leads*.";
    let text = format!("{THREE_LOGS}\n## Election\n\n{step}\n");
    let mut example = Example::read(&text).unwrap();
    let mut start = Start::of(lab("raft"), &run_of(&text).unwrap());
    start.set_field("n3", "name", "Sankt Gallen").unwrap();
    example.set_start(&start);
    let text = example.text();
    assert!(text.ends_with(&format!("## Election\n\n{step}\n")), "{text}");
    assert_eq!(player_of(&run_of(&text).unwrap()).node_titles()[2], "Sankt Gallen");
}

proptest! {
    #[test]
    fn typed_text_comes_back_exactly_and_never_becomes_markup(typed in "[ -~ä→]{0,12}[!-~]") {
        let text = typed.split_whitespace().collect::<Vec<_>>().join(" ");
        let choice = |is_right| Choice { text: text.clone(), is_right, feedback: text.clone() };
        let question = Content { text: text.clone(), choices: vec![choice(true), choice(false)] };
        for content in [Content::caption(&*text), question] {
            let (mut example, player) = three_logs();
            example.add_step(&Ends::default(), &player, content.clone());
            let written = example.text();
            let read = Example::read(&example::link::decode(&example::link::encode(&written)).unwrap());
            prop_assert_eq!(read.map(|it| it.steps[0].content().cloned()), Ok(Some(content)), "{}", written);
        }
    }
}

#[test]
fn a_wrong_given_line_is_reported_with_its_line_and_a_remedy() {
    for (line, remedy) in [
        ("given n9 term=1", "This run has n1, n2, n3"),
        ("given n1 trem=1", "term=…"),
        ("given n2 log=1,x", "separated by commas"),
        ("given n2 term=99999999999999999999", "a number from 0"),
        ("given n1 voted=c1", "n1 | n2 | n3"),
        ("given n2 name=n3", "already called n3"),
    ] {
        let findings = run_of(&THREE_LOGS.replace("given n2 term=3 log=1,1,3", line)).unwrap_err();
        assert_eq!(findings[0].place.line, 7, "{findings:?}");
        assert!(findings[0].why.contains(remedy), "{findings:?}");
    }
    let late = run_of(&THREE_LOGS.replace("given n3", "wait 1 s\ngiven n3")).unwrap_err();
    assert_eq!(late[0].place.line, 9);
    assert!(late[0].why.contains("Move it to the top"));
}

#[test]
fn clients_stay_quiet_in_a_written_example_even_after_a_byte_order_mark() {
    let text = "\u{feff}---\nlab: quorum\n---\n```netsplit\ngiven n1 x=2:B\nwait 20 s\n```\n";
    let requests = |text: &str| player_of(&run_of(text).unwrap()).world().client_operations().len();
    assert_eq!(requests(text), 0);
    assert!(requests(&text.replace("quorum", "quorum\nsettings: rate=1")) > 0);
}

#[test]
fn clients_stay_quiet_in_a_scenario_file_unless_it_has_a_rate() {
    let text =
        r#"{"version": 1, "lab": "quorum", "seed": 1, "inputs": [{"at_ms": 0, "do": "given n1 x=2:B"}]}"#;
    let mut run = file::read(text).unwrap();
    let rate = |run: &Scenario| player_of(run).world().setting("rate");
    assert_eq!(rate(&run), Some(0));
    run.settings.retain_values(|(key, _)| key != "rate");
    assert_eq!(rate(&file::read(&file::write(&run).unwrap()).unwrap()), rate(&run));
}

#[test]
fn a_field_that_follows_from_others_goes_on_following_them_in_set_up() {
    for (id, node, key, text) in [
        ("paxos", "a1", "accepted", "4:X"),
        ("multi-paxos", "n1", "accepted", "1:4:X"),
        ("raft", "n1", "log", "1,4"),
        ("zab", "n1", "history", "4:1"),
        ("isr", "b1", "log", "1,4"),
        ("mutual-exclusion", "P1", "state", "held"),
    ] {
        let mut start = Start::from_screen(&player_of(&Start::blank(lab(id)).scenario()));
        start.set_field(node, key, text).unwrap();
        assert_eq!(start.objections(), [""; 0], "{:?}", start.given_lines());
    }
}

#[test]
fn a_senseless_value_is_refused_with_a_remedy() {
    for (id, node, key, text, remedy) in [
        ("crdt", "laptop", "counter", "1,1,1,1", "at most 3"),
        ("crdt", "laptop", "register", "0:red", "start at 1"),
        ("snapshots", "b1", "sent", "b1:50", "another node"),
        ("snapshots", "b1", "sent", "b2:0", "at least 1"),
        ("clocks", "A", "vector", "1,1,1,1", "at most 3"),
        ("clocks", "A", "events", "a,a", "its own name"),
        ("shards", "ctl", "values", "seats:3", "one letter"),
    ] {
        let why = Start::blank(lab(id)).set_field(node, key, text).unwrap_err();
        assert!(why.contains(remedy), "{why}");
    }
}

#[test]
fn given_lines_survive_links_and_scenario_files() {
    let run = run_of(THREE_LOGS).unwrap();
    assert_eq!(run.settings.given().count(), 3);
    assert_eq!(link::decode(&link::encode(&run)).unwrap(), run);
    assert_eq!(file::read(&file::write(&run).unwrap()).unwrap().settings, run.settings);
}

#[test]
fn the_command_line_gives_each_possible_answer_a_run_and_each_impossible_one_a_reason() {
    let path = format!("{}/three-logs.md", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, THREE_LOGS).unwrap();
    let (code, out, errors) = run_cli(&["explore", &path, "--outcomes", "--json"]);
    assert_eq!(code, Some(0), "{errors}");
    let report: serde_json::Value = serde_json::from_str(&out).unwrap();
    let answers = |kind: &str| report[kind]["first leader"].as_array().unwrap().clone();
    let names = |kind: &str| answers(kind).iter().map(|it| it["answer"].clone()).collect::<Vec<_>>();
    assert_eq!(names("outcomes"), ["n1", "n2"]);
    assert_eq!(names("impossible"), ["n3"]);
    for outcome in answers("outcomes") {
        let (_, story, _) = run_cli(&["run", outcome["link"].as_str().unwrap(), "--transcript"]);
        let elected =
            story.lines().rfind(|line| line.contains("leader elected")).expect("a leader is elected");
        assert!(elected.contains(outcome["answer"].as_str().unwrap()), "{story}");
    }
}

fn two_sites() -> Start {
    let mut start = Start::blank(lab("raft"));
    start.set_setting("servers", 5).unwrap();
    start.spread_over(&["Frankfurt".to_owned(), "New York".to_owned()]).unwrap();
    start.set_delay_between("Frankfurt", "New York", "12").unwrap();
    start
}

#[test]
fn sites_and_their_delays_are_part_of_an_examples_start() {
    let mut start = two_sites();
    assert_eq!(start.sites().iter().map(|site| site.nodes.len()).collect::<Vec<_>>(), [3, 2]);
    assert!(start.rename_site("Frankfurt", "n1").is_err_and(|why| why.contains("already called n1")));
    assert!(start.set_delay_between("Frankfurt", "New York", "soon").is_err());
    start.rename_site("Frankfurt", "Bonn").unwrap();
    start.set_field("n3", "site", "New York").unwrap();

    let mut example = Example::new(&start);
    assert!(
        example.text().contains("do slow from=\"New York\" to=Bonn min=11 max=13\n"),
        "{}",
        example.text()
    );
    assert_eq!(Example::read(&example.text()).unwrap().text(), example.text());
    let run = run_of(&example.text()).unwrap();
    assert_eq!(Start::of(start.lab, &run).delay_between("Bonn", "New York"), Some(12 * MS));

    let mut player = player_of(&run);
    player.seek_time(50 * MS);
    caption(&mut example, &player, "Later.");
    assert_eq!((example.steps.len(), example.text().matches("slow").count()), (1, 2), "{}", example.text());
}

#[test]
fn a_new_run_keeps_the_sites_and_their_delays() {
    let mut playback = Playback::from_player(player_of(&two_sites().scenario()));
    for msg in [Msg::NewRun, Msg::StartOver, Msg::RestartWithSetting("servers", 4), Msg::RestartWithSeed(9)] {
        playback.handle_msg(Side::Left, msg.clone());
        let player = playback.player();
        assert_eq!((player.world().sites().len(), delays_for_new_run(&player).len()), (2, 2), "{msg:?}");
    }
}

fn story(text: &str) -> Vec<String> {
    let player = player_of(&run_of(text).unwrap());
    player.trace().story.iter().map(|told| told.line.plain_text(player.node_names())).collect()
}

#[test]
fn a_given_leader_changes_the_members() {
    let player =
        player_of(&run_of(include_str!("../cases/examples/etcd-given-leader-membership.md")).unwrap());
    let latest =
        player.trace().story.iter().rev().find(|told| told.line.id == "raft.members-changed").unwrap();
    let text = latest.line.plain_text(player.node_names());
    assert!(text.contains("n1, n2 and n4"), "{text}");
}

#[test]
fn a_given_leader_starts_with_the_given_log_and_then_appends_a_missing_noop() {
    for (settings, log, later) in [("", "1,2", "1,2,3"), ("", "1,3", "1,3"), ("noop=off", "1,2", "1,2")] {
        let text = format!(
            "---\nlab: raft\nsettings: {settings}\n---\n```netsplit\ngiven n1 role=leader term=3 log={log}\n```\n"
        );
        let mut player = player_of(&run_of(&text).unwrap());
        for (time, log) in [(0, log), (1_000 * MS, later)] {
            player.seek_time(time);
            let given = Start::from_screen(&player).given_lines();
            assert!(given[0].split(' ').any(|field| field == format!("log={log}")), "{given:?}");
        }
    }
}

#[test]
fn a_given_leader_that_is_alone_in_the_isr_commits_its_records() {
    let text = "---\nlab: isr\nsettings: min_insync_replicas=1\n---\n```netsplit\ngiven b1 log=1,1,1 hw=1\n\
        given b2 log=1 health=crashed\ngiven b3 log=1 health=crashed\ngiven ctrl isr=b1\nwait 1 s\n```\n";
    assert!(story(text).iter().any(|line| line.contains("high watermark")), "{:?}", story(text));
}

#[test]
fn an_idle_cluster_stays_available_when_a_link_fails() {
    let mut player = player_of(&run_of(include_str!("../cases/examples/etcd-one-link-idle.md")).unwrap());
    for ms in (1_000..=8_000).step_by(25) {
        player.seek_time(ms * MS);
        assert_eq!(player.status().headline, "Available.", "at {ms} ms");
    }
}

#[test]
fn a_cluster_without_clients_is_unavailable_once_its_site_is_down() {
    let sites: String =
        (1..=5).map(|node| format!("given n{node} site=Frankfurt\n")).collect::<Vec<_>>().concat();
    let text =
        format!("---\nlab: raft\nsettings: clients=0\n---\n```netsplit\n{sites}do kill Frankfurt\n```\n");
    assert_eq!(player_of(&run_of(&text).unwrap()).status().headline, "Unavailable.");
}
