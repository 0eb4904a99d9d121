//! Tests what *Start from blank* gives in every lab.

use netsplit_catalogue::examples;
use netsplit_engine::controls::requests::{command_input, natural_target};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::status::service_status_without_remedy;
use netsplit_lessons::example::{Example, Start};
use netsplit_sim::{Input, MS, ServiceState, Settings, Sim, SortedMap};
use netsplit_test_kit::live::wait;
use netsplit_test_kit::status::{apply, run_for};
use netsplit_test_support::runs::lab;
use std::collections::BTreeSet;

/// How the ids of the sentences begin that tell a protocol's own doings. All other labs must stay silent.
const OWN_DOINGS: &[(&str, &str)] = &[
    // They elect leaders, make blocks or set their clocks.
    ("raft", ""),
    ("multi-paxos", ""),
    ("zab", ""),
    ("isr", ""),
    ("proof-of-work", ""),
    ("proof-of-stake", ""),
    ("clock-sync", ""),
    // They run once, on the input in their settings or fields.
    ("flp", ""),
    ("generals", ""),
    ("swarm", ""),
    // Their timers make them ask each other for news.
    ("paxos", "paxos.queries"),
    ("crdt", "crdt.no-news"),
    // Its sources say that their input is empty.
    ("streams", "streams.announces"),
    ("streams", "streams.waits"),
];

/// The labs that are about a shop, which a blank example can't take away.
const SHOPS: &[&str] = &["rpc", "saga"];
/// Payments are what a blockchain records.
const BLOCKCHAINS: &[&str] = &["proof-of-work", "proof-of-stake"];

const STORY_WORDS: &[&str] = &["bank", "account", "price", "euro", "money", "payment"];
/// These belong to our story only in a lab that has amounts. Elsewhere, Bob is a node, and load is balanced.
const WORDS_ABOUT_AMOUNTS: &[&str] = &["alice", "bob", "joe", "balance", "deposit", "withdraw", "pay"];

/// Opens the text that *Set up* writes, and hands the controls to the audience.
pub fn opened(start: &Start) -> Player {
    let (lesson, _) = netsplit_lesson_format::read(&Example::new(start).text());
    let mut player = netsplit_lessons::player(&lesson).expect("a start is valid");
    player.timeline.fork_for_reader();
    player
}

pub fn a_blank_example_does_nothing_unasked(lab: &'static Lab) {
    let mut player = opened(&Start::blank(lab));
    wait(&mut player, 3_000 * MS);
    let world = player.world();
    assert!(player.timeline.applied_inputs().is_empty(), "the lab has given itself work");
    assert!(world.client_operations().is_empty(), "a client has sent a request");
    assert!(player.frame().nodes.iter().all(|node| node.fault.is_none()), "a node is Byzantine");
    assert_eq!(world.violation_count(), 0);

    let is_own =
        |line: &str| OWN_DOINGS.iter().any(|(id, start)| *id == lab.about.id && line.starts_with(start));
    let told: BTreeSet<_> =
        player.trace().story.iter().map(|told| told.line.id).filter(|id| !is_own(id)).collect();
    assert!(told.is_empty(), "{told:?}");

    let shown = format!("{:?} {:?} {}", world.picture(), world.work(), player.status().text());
    assert!(!["€", "debit", "credit", "humpty"].iter().any(|word| shown.contains(word)), "{shown}");
}

pub fn a_blank_example_has_none_of_our_story(lab: &'static Lab) {
    if SHOPS.contains(&lab.about.id) {
        return;
    }
    let mut player = opened(&Start::blank(lab));
    wait(&mut player, 1_000 * MS);
    let mut texts = vec![visible_text(&player)];
    texts.extend(form_texts(&player));

    let work = player.world().work().map(|work| work.input);
    let commands = player.world().commands().into_iter().filter_map(|spec| {
        command_input(&player, spec, natural_target(&player.frame(), spec), &SortedMap::default()).ok()
    });
    let inputs: Vec<_> = work.into_iter().chain(commands).collect();
    texts.extend(answers(&player));
    for input in inputs {
        texts.extend(player.act(&input).err().map(|why| why.to_string()));
        wait(&mut player, 500 * MS);
        texts.push(visible_text(&player));
    }
    for told in player.trace().story.iter() {
        texts.push(told.line.plain_text(player.node_titles()));
        texts.extend(told.line.milestone.map(|milestone| milestone.text().to_owned()));
    }

    let found: BTreeSet<_> = texts.iter().filter(|text| has_our_story(&player, text)).collect();
    assert!(found.is_empty(), "{found:#?}");
}

pub fn a_blank_example_survives_the_crashes_that_the_lab_does(lab: &'static Lab) {
    let usual = lab.build(&Settings::new(), 1).expect("the defaults are valid");
    let blank = lab.build(&Start::blank(lab).scenario().settings, 1).expect("a start is valid");
    for name in blank.node_names().iter().take(3) {
        if let [Some(ServiceState::Working), Some(state)] =
            [&usual, &blank].map(|it| state_without(&**it, name))
        {
            assert!(!state.is_outage(), "{name}");
        }
    }
}

/// Returns the state a while after the node's crash, unless there is no such node or no user is left.
fn state_without(world: &dyn Sim, name: &str) -> Option<ServiceState> {
    let node = world.node_names().iter().position(|other| other == name)?;
    let mut world = world.fork();
    run_for(&mut *world, 1_000 * MS);
    apply(&mut *world, &Input::Crash(node.into()));
    run_for(&mut *world, 3_000 * MS);
    Some(service_status_without_remedy(&*world))
        .filter(|status| !status.lacks_users)
        .map(|status| status.state)
}

fn act(player: &mut Player, line: &str) {
    let input = InputFormat { lab: player.lab(), nodes: player.node_names() }.parse(line).unwrap();
    player.act(&input).unwrap();
}

#[test]
fn a_blank_ring_routes_by_its_fingers_and_closes_around_a_crash() {
    let mut start = Start::blank(lab("chord"));
    start.set_setting("nodes", 6).unwrap();
    for (node, id) in (1..).zip(["4", "9", "17", "30", "45", "58"]) {
        start.set_field(&format!("n{node}"), "id", id).unwrap();
    }
    // N9 is in N45's successor list, but isn't one of its fingers.
    start.set_field("n5", "lookup", "12").unwrap();
    let mut player = opened(&start);
    assert!(answers(&player).contains(&"N45 → N4 → N9 → N17".to_owned()), "{:?}", answers(&player));

    act(&mut player, "kill n5");
    wait(&mut player, 800 * MS);
    let state = (examples::of(player.lab()).state)(player.world(), 3.into());
    let (_, successors) = state.iter().find(|(key, _)| *key == "successors").unwrap();
    assert_eq!(successors.items()[0].as_number(), Some(58));
}

#[test]
fn a_blank_commit_asks_all_participants_together_and_its_status_tells_of_a_no() {
    for id in ["two-phase-commit", "three-phase-commit"] {
        let mut start = Start::blank(lab(id));
        start.set_setting("participants", 3).unwrap();
        let mut player = opened(&start);
        act(&mut player, "p2 vote-no");
        act(&mut player, "tm begin");
        assert_eq!(player.timeline.messages_in_flight(0).len(), 3, "{id}");
        wait(&mut player, 500 * MS);
        assert_eq!(
            player.status().text(),
            "From now on: New transactions can commit. T1 is aborted, because Participant 2 voted No."
        );
    }
}

#[test]
fn set_up_shows_how_a_blank_start_changes_the_protocol() {
    for (id, key) in
        [("crdt", "sends"), ("elections", "automatic"), ("streams", "every"), ("chord", "fingers_only")]
    {
        assert!(
            Start::blank(lab(id)).structural_settings().iter().any(|(param, _)| param.key == key),
            "{id}"
        );
    }
}

#[test]
fn a_blank_election_is_not_promised_while_no_process_starts_one() {
    let mut player = opened(&Start::blank(lab("elections")));
    act(&mut player, "kill P5");
    wait(&mut player, 3_000 * MS);
    assert_eq!(player.status().text(), "No leader. P4 will win once a process starts an election.");
}

fn has_our_story(player: &Player, text: &str) -> bool {
    let lab = player.lab();
    let is_ours = |word: &str| {
        STORY_WORDS.contains(&word) || (lab.param("euros").is_ok() && WORDS_ABOUT_AMOUNTS.contains(&word))
    };
    // An author can rename any node.
    let is_name = |word: &str| player.node_titles().iter().any(|title| title.eq_ignore_ascii_case(word));
    let is_subject = |word: &str| word == "payment" && BLOCKCHAINS.contains(&lab.about.id);
    // Between backticks are the names of commands and arguments, which links rely on.
    let prose = text.split('`').step_by(2).collect::<Vec<_>>().join(" ").to_lowercase();
    let words = prose.split(|letter: char| !letter.is_alphabetic()).filter(|word| !is_name(word));
    prose.contains('€')
        || words.map(|word| word.trim_end_matches('s')).any(|word| is_ours(word) && !is_subject(word))
}

/// Returns what the commands' forms show, and what they say about a wrong value in each text field.
fn form_texts(player: &Player) -> Vec<String> {
    let mut texts = Vec::new();
    for spec in player.world().commands() {
        texts.extend([spec.label, spec.about].map(str::to_owned));
        for argument in spec.arguments {
            texts.extend([argument.label, argument.default].map(str::to_owned));
            let mut typed = SortedMap::default();
            typed.insert(argument.name, "?".to_owned());
            let input = command_input(player, spec, natural_target(&player.frame(), spec), &typed).ok();
            let refusal = input.and_then(|input| player.world().check_input(&input).err());
            texts.extend(refusal.map(|why| why.to_string()));
        }
    }
    texts
}

/// Returns the questions of *What can happen?*, with the answers and reasons that are known before any search.
fn answers(player: &Player) -> Vec<String> {
    let mut texts = Vec::new();
    for question in (examples::of(player.lab()).questions)(player.world()) {
        texts.push(question.text);
        for candidate in question.candidates {
            texts.extend([candidate.answer.display_text(player.node_titles()), candidate.reason]);
        }
    }
    texts
}

/// Returns the strings of the picture, the main button and the status.
fn visible_text(player: &Player) -> String {
    let picture = format!("{:?}", player.world().picture()).replace("\\\"", "");
    let strings: Vec<_> = picture.split('"').skip(1).step_by(2).collect();
    let button = player.world().work().map_or_default(|work| work.label);
    format!("{} {button} {}", strings.join(" "), player.status().text())
}

#[test]
fn a_named_item_is_shown_and_accepted_in_commands() {
    for (id, role, command) in [
        ("acid", "database", "c1 read row=stock"),
        ("spanner", "shard", "c1 deposit account=stock amount=1"),
        ("optimistic", "shard", "c1 deposit account=stock amount=1"),
        ("caches", "database", "W1 read"),
    ] {
        let lab = self::lab(id);
        let mut start = Start::blank(lab);
        let node = start.nodes().into_iter().find(|node| node.role == role).unwrap();
        start.set_field(&node.name, "items", "stock").unwrap();
        let mut player = opened(&start);
        assert!(visible_text(&player).contains("stock"), "{id}");
        assert!(!player.world().is_state_given(), "{id}");

        let input = InputFormat { lab, nodes: player.node_names() }.parse(command).unwrap();
        assert!(player.world().check_input(&input).is_ok(), "{id}");
        player.act(&input).unwrap();
        if id != "caches" {
            assert!(form_texts(&player).iter().any(|text| text.contains("stock or ")), "{id}");
        }
    }
}
