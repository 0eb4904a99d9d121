//! Tests that the stage marks what a fault has cost, and nothing else.

use crate::stage::{SIZES, draw, layout};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::drawing::Drawing;
use netsplit_draw::stage::primitives::shape::{Shape, Shapes};
use netsplit_engine::scenario::Scenario;
use netsplit_sim::{MS, When};
use netsplit_test_kit::replay::typed_scenario;
use netsplit_test_support::runs::{lab, player_of};

pub fn count_of_class(shapes: &Shapes, class: &str) -> usize {
    let count = |shape: &Shape| match shape {
        Shape::Rect(.., style) | Shape::Circle(.., style) | Shape::Path(_, style) => {
            usize::from(style.0.class() == class)
        }
        Shape::Group(_, inner) => count_of_class(&Shapes(inner.clone()), class),
        _ => 0,
    };
    shapes.0.iter().map(count).sum()
}

fn drawn(id: &str, settings: &str, inputs: &str, until_ms: u64) -> Drawing {
    let shown = When::after_all_events_at(until_ms * MS);
    let mut player = player_of(&Scenario { shown, ..typed_scenario(lab(id), settings, inputs) });
    player.seek_time(until_ms * MS);
    draw(&player, &layout(&player, SIZES[0]), &Highlights::default()).0
}

fn count_on_each_card(drawing: &Drawing, class: &str) -> Vec<usize> {
    drawing.cards.iter().flatten().map(|card| count_of_class(&card.contents, class)).collect()
}

#[test]
fn only_the_client_that_is_refused_gets_a_sign() {
    // By the later time, the refusal has violated Availability.
    for until_ms in [100, 600] {
        let drawing =
            drawn("partitions", "rate=0", "10 cut n1 c1 | n2 n3 c2; 20 c1 read to=n1 key=x", until_ms);
        assert_eq!(count_on_each_card(&drawing, "unserved")[..5], [0, 0, 0, 1, 0], "at {until_ms} ms");
    }
}

#[test]
fn the_clients_of_an_available_store_get_no_sign() {
    let drawing = drawn("partitions", "rate=0 strategy=the-latest-wins", "10 cut n1 c1 | n2 n3 c2", 100);
    assert_eq!(count_on_each_card(&drawing, "unserved")[..5], [0; 5]);
}

#[test]
fn an_entry_stands_out_once_no_running_replica_holds_it() {
    let stranded = |kills: &str| {
        let drawing =
            drawn("raft", "servers=3 rate=0", &format!("1000 c1 write to=n1 key=x value=1; {kills}"), 2_100);
        count_on_each_card(&drawing, "stranded").iter().sum::<usize>()
    };
    assert_eq!(stranded("2000 kill n1; 2000 kill n2"), 0);
    assert!(stranded("2000 kill n1; 2000 kill n2; 2000 kill n3") >= 3);
}

#[test]
fn keys_on_a_ring_stand_out_only_if_they_have_no_replica_left() {
    let unreachable = |settings| {
        count_of_class(&drawn("placement", settings, "10 kill n2", 20).backdrop, "stored unreachable")
    };
    assert!(unreachable("replicas=1") > 0);
    assert_eq!(unreachable("replicas=2"), 0);
}
