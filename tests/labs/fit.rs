//! Checks that pictures and forms follow the names, keys and values of somebody's own example.

use crate::stage::{PHONE, SIZES, draw, layout, misplaced_texts, texts};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::layout::branches::rows;
use netsplit_engine::controls::requests::{fresh_arguments, natural_target};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::given_names::parse_input;
use netsplit_engine::scenario::{preset, transcript};
use netsplit_sim::{BlockBranchStatus, Figure, GivenLine, MS};
use netsplit_test_kit::live::wait;
use netsplit_test_support::runs::{lab, player_of};
use std::collections::BTreeSet;

/// The stage on which an example is arranged.
const CANVAS: (f64, f64) = (880.0, 440.0);

const NAMES: &str = "Warehouse checkout-eu-1 Frankfurt Singapore Payments Margarethe Alexander Stockholm \
                     Melbourne Analytics Rotterdam Barcelona";

/// Returns a lab's `given` lines, and commands that use them.
fn recipe(id: &str) -> (&'static [&'static str], &'static [&'static str]) {
    const REQUESTS: &[&str] = &["c1 write key=seats value=1249", "c2 read key=status"];
    match id {
        "chain" | "consistency" | "multi-leader" | "partitions" | "primary-backup" | "raft"
        | "replica-sets" | "zab" => (&["n1 values=seats:1250,status:shipped"], REQUESTS),
        "multi-paxos" | "pbft" => (&[], REQUESTS),
        "paxos" => (&["p1 wants=Edinburgh"], &[]),
        "acid" => (&["db items=checking,reservations alice=1250"], &["c1 transfer row=checking amount=150"]),
        "spanner" | "optimistic" => (
            &["s1 items=seats balance=1250", "s2 items=bookings balance=4800"],
            &["c1 transfer account=seats amount=1200", "c2 read"],
        ),
        "caches" => (&["DB items=headphones price=1250"], &["W1 read"]),
        "isr" => (&["b1 values=order-17,order-18"], &["p1 produce value=order-19"]),
        "mapreduce" => {
            (&["master text=\"helmet saddle e-bike helmet pedals e-bike saddle derailleur helmet\""], &[])
        }
        "clocks" => {
            (&["A events=\"order placed\"", "C events=restock,reservation"], &["A send to=C", "C local"])
        }
        "placement" => {
            (&["keeper keys=25,95,170,195,240,330 items=cart-17,cart-18"], &["c1 read key=cart-18"])
        }
        _ => (&[], &[]),
    }
}

fn example(lab: &'static Lab, settings: &[(&str, i64)], given: &[&str], is_named: bool) -> Player {
    let mut run = preset::fresh(lab);
    for (key, value) in settings {
        run.settings.set(key, *value);
    }
    let world = lab.build(&run.settings, run.seed).expect("the settings are valid");
    for (node, name) in world.node_names().iter().zip(NAMES.split(' ')).filter(|_| is_named) {
        run.settings.give([GivenLine::new(&format!("{node} name={name}"))]);
    }
    run.settings.give(given.iter().map(|line| GivenLine::new(line)));
    player_of(&run)
}

fn act(player: &mut Player, line: &str) {
    let input = parse_input(player.lab(), player.world(), line).expect("the line is valid");
    player.act(&input).expect("the command is valid");
}

fn words(player: &Player, size: (f64, f64)) -> Vec<String> {
    let drawn = draw(player, &layout(player, size), &Highlights::default());
    texts(&drawn).into_iter().map(|(text, _)| text.replace('\u{a0}', " ")).collect()
}

/// Whether `text` breaks off inside one of the `own` words, or has lost its middle.
fn is_shortened(text: &str, own: &[&str]) -> bool {
    let Some((before, after)) = text.split_once('…') else { return false };
    let stump = before.rsplit(|letter: char| !letter.is_alphanumeric() && letter != '-').next().unwrap_or("");
    let is_stump = stump.contains(char::is_alphabetic)
        && !own.contains(&stump)
        && own.iter().any(|word| word.starts_with(stump));
    is_stump || !after.is_empty() || before.ends_with([',', '='])
}

pub fn an_authors_own_words_are_shown_whole(lab: &'static Lab) {
    let (given, commands) = recipe(lab.about.id);
    let all = [&[NAMES][..], given, commands].concat();
    let own: Vec<&str> = all.iter().flat_map(|line| line.split([' ', '=', ',', ':', '"'])).collect();
    let usual = example(lab, &[], &[], false);
    // Only a diagram that is drawn by hand names its events.
    let settings: &[_] = if lab.about.id == "clocks" { &[("by_hand", 1), ("rate", 0)] } else { &[] };
    let mut player = example(lab, settings, given, true);
    let is_crowd = player.node_names().len() > NAMES.split(' ').count();
    let mut wrong = BTreeSet::new();
    for size in [CANVAS, PHONE] {
        if !is_crowd
            && layout(&usual, size).detail.shows_subject()
            && !layout(&player, size).detail.shows_subject()
        {
            wrong.insert(format!("{size:?}: the cards have lost their subject"));
        }
    }
    wait(&mut player, 600 * MS);
    for step in 0..4 {
        if let Some(line) = commands.get(step / 2).filter(|_| step % 2 == 0) {
            act(&mut player, line);
        }
        wait(&mut player, [15, 400][step % 2] * MS);
        for size in [CANVAS, PHONE] {
            let shortened = words(&player, size).into_iter().filter(|text| is_shortened(text, &own));
            let misplaced = misplaced_texts(&player, &layout(&player, size), &Highlights::default());
            wrong.extend(shortened.chain(misplaced).map(|what| format!("{size:?}: {what}")));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn what_a_phone_hides_is_counted() {
    let values = "n1 values=seats:1250,status:shipped,carrier:Hapag-Lloyd,harbour:Rotterdam,pallets:48";
    for (id, given) in [("mapreduce", recipe("mapreduce").0), ("partitions", &[values][..])] {
        let mut player = example(lab(id), &[], given, true);
        wait(&mut player, 1_000 * MS);
        let shown = words(&player, PHONE);
        assert!(shown.iter().any(|text| text.contains('+') && text.ends_with(" more")), "{id}: {shown:?}");
    }
}

#[test]
fn every_key_on_a_ring_has_its_label() {
    let player = example(lab("placement"), &[("nodes", 3), ("points", 1)], recipe("placement").0, true);
    for size in [CANVAS, PHONE] {
        let shown = words(&player, size);
        for label in ["cart-17 (25)", "cart-18 (95)", "k3 (170)", "k4 (195)", "k5 (240)", "k6 (330)"] {
            assert!(shown.iter().any(|text| text == label), "{label} on {size:?}: {shown:?}");
        }
    }
}

#[test]
fn given_words_are_not_split() {
    for (id, word) in [("mapreduce", "e-bike"), ("clocks", "order placed")] {
        let mut player = example(lab(id), &[], recipe(id).0, false);
        for line in recipe(id).1 {
            act(&mut player, line);
        }
        wait(&mut player, 50 * MS);
        let shown = words(&player, CANVAS);
        assert!(shown.iter().any(|text| text.contains(word)), "{id}: {shown:?}");
    }
}

#[test]
fn a_form_starts_with_the_examples_own_row_or_key() {
    for (id, command, argument, expected) in [
        ("acid", "read", "row", "checking"),
        ("spanner", "transfer", "account", "seats"),
        ("optimistic", "deposit", "account", "seats"),
        ("placement", "read", "key", "cart-17"),
        ("chain", "read", "key", "seats"),
        ("pbft", "read", "key", "seats"),
    ] {
        let mut player = example(lab(id), &[], recipe(id).0, false);
        if id == "pbft" {
            act(&mut player, recipe(id).1[0]);
        }
        let spec = player.world().commands().into_iter().find(|spec| spec.name == command).unwrap();
        let target = natural_target(&player.frame(), spec);
        let fresh = fresh_arguments(&player, spec, target);
        assert_eq!(fresh.get(argument).map(String::as_str), Some(expected), "{id}");
    }
}

#[test]
fn the_main_button_transfers_no_more_than_a_row_holds() {
    for (id, given) in
        [("spanner", &["s1 balance=12", "s2 balance=3"][..]), ("acid", &["db alice=12 bob=3"][..])]
    {
        let label = example(lab(id), &[], given, false).world().work().unwrap().label;
        assert_eq!(label, "Transfer €6", "{id}");
    }
}

#[test]
fn a_given_name_takes_no_article() {
    for (given, sentence) in [(&[][..], "The keeper adds"), (&["keeper name=etcd"][..], "etcd adds")] {
        let mut player = example(lab("placement"), &[], given, false);
        act(&mut player, "keeper take-in node=n6");
        wait(&mut player, MS);
        let story = transcript::print(player.lab(), player.trace(), player.world());
        assert!(story.contains(sentence) && !story.contains("The etcd"), "{story}");
    }
}

#[test]
fn the_status_calls_a_renamed_master_by_its_name() {
    let mut player = example(lab("mapreduce"), &[], &["master name=scheduler"], false);
    act(&mut player, "kill master");
    let status = player.world().status().unwrap().text();
    assert!(status.contains("scheduler") && !status.contains("master"), "{status}");
}

#[test]
fn three_miners_can_have_their_own_hash_rates() {
    let settings = [("miners", 4), ("share", 4_000), ("second_share", 3_000), ("third_share", 2_000)];
    let shown = words(&example(lab("proof-of-work"), &settings, &[], false), SIZES[0]);
    let shares: Vec<_> = shown.iter().filter(|text| text.ends_with('%')).collect();
    assert_eq!(shares, ["40%", "30%", "20%", "10%"]);
}

#[test]
fn a_chain_without_a_fork_is_straight() {
    let mut player = example(lab("proof-of-stake"), &[], &[], false);
    let mut has_new_block = false;
    for _ in 0..200 {
        wait(&mut player, 5 * MS);
        for figure in player.world().picture().unwrap().figures {
            let Figure::BlockTree { tree, .. } = figure else { continue };
            has_new_block |= tree.nodes.iter().any(|block| block.status == BlockBranchStatus::Side);
            assert!(rows(&tree.nodes).iter().all(|row| *row == 0));
        }
    }
    assert!(has_new_block, "every block reached a majority immediately");
}
