//! Checks the status against the stage below it: that the two speak of the same time, and of the same nodes.

use crate::stage::{SIZES, draw, drawn_scenes, layout};
use crate::status::{all_but, one_of_each_role};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::kind::Kind;
use netsplit_draw::stage::primitives::shape::Shape;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_kit::script::cut;
use netsplit_lessons::figure::Figure;
use netsplit_sim::{Health, Input, MS, NodeId};
use netsplit_test_kit::live::{a_while, after_opening, wait};
use netsplit_test_kit::status::{Dice, random_fault};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::lab;

pub const LOOKING_AHEAD: &str = "From now on: ";

/// Returns the words on the first card that has a red bubble, or that is a client's and has red words.
fn drawn_failure(player: &Player, layout: &Layout) -> Option<String> {
    let (drawing, _) = draw(player, layout, &Highlights::default());
    let operations = player.world().client_operations();
    drawing.cards.iter().enumerate().find_map(|(nth, card)| {
        let card = card.as_ref()?;
        let is_red_bubble =
            |shape: &Shape| matches!(shape, Shape::Rect(.., (Kind::Bubble { is_bad: true }, _)));
        let is_client = card.is_person || operations.iter().any(|it| it.client.index() == nth);
        let texts = card.contents.texts();
        let has_red_words = texts.iter().any(|text| text.style.1 == "tone-bad");
        (card.contents.0.iter().any(is_red_bubble) || is_client && has_red_words)
            .then(|| texts.iter().map(|text| text.text.as_str()).collect::<Vec<_>>().join(" "))
    })
}

#[track_caller]
fn assert_same_time(player: &Player, layout: &Layout) {
    let status = player.status_report().expect("it isn't hidden").service.clone();
    if status.state.is_green() && !status.headline.starts_with(LOOKING_AHEAD) {
        let at = player.current_instant();
        assert_eq!(drawn_failure(player, layout), None, "at {at}, beside “{}”", status.text());
    }
}

fn repair_all(player: &mut Player) {
    for node in player.world().frame().nodes {
        let revival = match node.health {
            Health::Up => continue,
            Health::Crashed => Input::Restart(node.id),
            Health::Paused => Input::Resume(node.id),
        };
        player.act(&revival).expect("a repair is valid");
    }
    player.act(&Input::HealAll).expect("a repair is valid");
}

pub fn beside_a_failed_request_a_green_status_looks_ahead(lab: &'static Lab) {
    let looks = effort(3, 20);
    for (scene, mut player) in drawn_scenes(lab).step_by(effort(3, 1)) {
        player.narrator.omit_remedy();
        let layout = layout(&player, SIZES[0]);
        for look in 1..=looks {
            player.seek_time(scene.until * look / looks);
            assert_same_time(&player, &layout);
        }
    }

    let mut dice = Dice(first_seed());
    let layout = layout(&after_opening(lab), SIZES[0]);
    for _ in 0..effort(3, 30) {
        let mut player = after_opening(lab);
        player.narrator.omit_remedy();
        let time = a_while(&player);
        for _ in 0..3 {
            player.act(&random_fault(player.world(), &mut dice)).expect("the lab accepts any fault");
        }
        wait(&mut player, time);
        assert_same_time(&player, &layout);
        repair_all(&mut player);
        for pause in [0, time / 32, time / 8, time / 2] {
            wait(&mut player, pause);
            assert_same_time(&player, &layout);
        }
    }
}

#[test]
fn the_status_looks_ahead_from_a_repair_until_the_next_visit() {
    let mut player = after_opening(lab("dns"));
    let layout = layout(&player, SIZES[0]);
    let resolver = player.node_names().iter().position(|name| name == "resolver").expect("it has one");
    player.act(&Input::Crash(resolver.into())).expect("the node exists");
    let has_failed = (0..200).any(|_| {
        wait(&mut player, 50 * MS);
        drawn_failure(&player, &layout).is_some()
    });
    assert!(has_failed);
    repair_all(&mut player);
    assert_eq!(player.status().text(), "From now on: The site loads.");
    wait(&mut player, 2_000 * MS);
    assert_eq!(player.status().text(), "The site loads.");
}

/// Returns all the words of the status line and of the sides' headings, a while after a fault.
fn words_after(lab: &'static Lab, fault: &Input, attributes: &str) -> String {
    let mut player = after_opening(lab);
    let figure = Figure::read_look(attributes, &mut player.current_branch().setup.clone());
    figure.expect("the node can be hidden").apply_to_player(&mut player);
    player.act(fault).expect("the lab accepts any fault");
    let time = a_while(&player);
    wait(&mut player, time / 2);
    let report = player.status_report().expect("it isn't hidden");
    let mut words = vec![report.status.text(), report.service.text(), report.service.instruction.clone()];
    words.extend(report.service.sides.iter().map(|side| side.text.clone()));
    words.extend(report.broken_assumptions.iter().cloned());
    words.join(" ")
}

pub fn the_status_names_no_hidden_node(lab: &'static Lab) {
    let spaced = |text: &str| format!(" {} ", text.replace(|letter: char| !letter.is_alphanumeric(), " "));
    let opening = after_opening(lab);
    for (nth, node) in one_of_each_role(opening.world()).into_iter().enumerate() {
        let faults = [Input::Crash(node), cut(&[&[node], &all_but(opening.world(), node)])];
        for fault in faults.iter().skip(effort(nth % 2, 0)).take(effort(1, 2)) {
            let words = words_after(lab, fault, &format!("hide={}", opening.node_names()[node.index()]));
            assert!(!spaced(&words).contains(&spaced(&opening.node_titles()[node.index()])), "{words}");
        }
    }
}

#[test]
fn a_hidden_node_takes_only_its_own_sentences_out_of_the_status() {
    let crash = Input::Crash(NodeId(0));
    assert!(words_after(lab("rpc"), &crash, "").starts_with("No call returns. Payment is down."));
    assert_eq!(words_after(lab("rpc"), &crash, "hide=payment").trim(), "No call returns. No call returns.");
}
