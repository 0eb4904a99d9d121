//! Tests that the stage follows each lab's `composition.txt`.

use crate::stage::{PHONE, SIDEWAYS, SIZES, drawn_scenes, layout, opening, raft, request};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::layout::Layout;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_sim::NodeId;
use netsplit_test_support::runs::lab;
use std::iter::once;

/// The stage's size on a large desktop, and on a phone of 390 × 844.
const DESKTOP: (f64, f64) = (1580.0, 860.0);
const LONG_PHONE: (f64, f64) = (390.0, 596.0);

pub fn the_lab_opens_as_composed_and_every_grid_is_used(lab: &'static Lab) {
    let shapes: Vec<&str> =
        lab.composition.lines().filter_map(|line| Some(line.split_once(':')?.0)).collect();
    let player = opening(lab);
    for (shape, sizes) in [("wide", &[DESKTOP, SIZES[0], SIZES[1]][..]), ("tall", &[PHONE, LONG_PHONE])] {
        for size in sizes {
            let layout = layout(&player, *size);
            let why = "a name is wrong or missing, or the grid is too large";
            assert_eq!(layout.composition.map(|nth| shapes[nth]), Some(shape), "on {size:?}: {why}");
            let rooms: Vec<_> = layout.shown().map(|(_, spot)| spot.room.inflated(-0.1)).collect();
            for (nth, room) in rooms.iter().enumerate() {
                assert!(room.inside(layout.size), "on {size:?}: {room:?}");
                assert!(
                    !layout.ring.is_empty() || !room.overlaps_any(&rooms[..nth]),
                    "on {size:?}: {room:?}"
                );
            }
        }
    }
    for (nth, shape) in shapes.iter().enumerate() {
        let size = match *shape {
            "tall" => PHONE,
            "low" => SIDEWAYS,
            _ => SIZES[1],
        };
        let mut runs = once(opening(lab)).chain(drawn_scenes(lab).map(|(_, player)| player));
        assert!(runs.any(|it| layout(&it, size).composition == Some(nth)), "no scene uses grid {}", nth + 1);
    }
}

#[test]
fn a_symmetrical_grid_gives_a_symmetrical_picture_with_equal_cards() {
    for size in SIZES {
        let layout = layout(&raft(&[]), size);
        let rooms: Vec<_> = layout.spots.iter().map(|spot| spot.room).collect();
        for (left, right) in [(0, 0), (4, 1), (3, 2), (5, 6)].map(|(left, right)| (rooms[left], rooms[right]))
        {
            assert!((left.at.x + right.right() - layout.size.0).abs() < 0.01, "on {size:?}: {left:?}");
            assert!((left.at.y - right.at.y).abs() < 0.01, "on {size:?}: {left:?}");
        }
        assert!(rooms[..5].iter().all(|room| room.size().distance(rooms[0].size()) < 0.01), "on {size:?}");
    }
}

#[test]
fn a_person_stands_level_with_the_card_beside_them() {
    let layout = layout(&raft(&[]), SIZES[0]);
    assert!((layout.spots[5].middle().y - layout.spots[0].middle().y).abs() < 0.01);
}

#[test]
fn only_an_optional_node_can_be_missing_from_a_composition() {
    let is_composed = |player: &Player, hidden: &[NodeId]| {
        let light = Highlights { hidden: hidden.to_vec(), ..Highlights::default() };
        request(player, SIZES[0], &light).arrange().composition.is_some()
    };
    assert!(is_composed(&raft(&[("clients", 0)]), &[]));
    assert!(is_composed(&raft(&[]), &[NodeId(6)]));
    assert!(!is_composed(&raft(&[]), &[NodeId(2)]));
    for settings in [("servers", 4), ("servers", 6), ("clients", 3)] {
        assert!(!is_composed(&raft(&[settings]), &[]), "{settings:?}");
    }
}

#[test]
fn a_group_surrounds_its_cards_and_is_as_high_as_its_neighbours() {
    let Layout { groups, spots, .. } = layout(&opening(lab("paxos")), SIZES[0]);
    assert_eq!(groups.len(), 3);
    for (group, area) in &groups {
        let members = [0..2, 2..5, 5..7][usize::from(*group)].clone();
        for (nth, spot) in spots.iter().enumerate() {
            let is_inside = spot.room.corners().iter().all(|corner| area.distance_to(*corner) == 0.0);
            assert_eq!(is_inside, members.contains(&nth), "card {nth} and group {group}");
        }
        assert!((area.height - groups[0].1.height).abs() < 0.01);
    }
}
