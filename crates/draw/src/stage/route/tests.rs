use super::*;
use crate::stage::layout::Spot;
use crate::stage::primitives::geometry::Rect;
use netsplit_sim::Axis;

fn layout(rooms: &[Rect], flow: Option<Axis>) -> Layout {
    let spot = |room: &Rect| {
        let core = Rect::around(room.middle(), room.width / 2.0, room.height / 3.0);
        Spot { room: *room, body: *room, core, is_shown: true }
    };
    Layout { size: (600.0, 400.0), spots: rooms.iter().map(spot).collect(), flow, ..Layout::default() }
}

/// Returns twelve rooms of different sizes on a grid, at least 8 px apart.
fn scattered(seed: u32) -> Vec<Rect> {
    let mut state = seed;
    let mut share = || {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        f64::from(state) / f64::from(u32::MAX)
    };
    let room = |nth: u32| {
        let width = 40.0 + 100.0 * share();
        let height = 26.0 + 96.0 * share();
        let x = 5.0 + 150.0 * f64::from(nth % 4) + (140.0 - width) * share();
        let y = 5.0 + 132.0 * f64::from(nth / 4) + (122.0 - height) * share();
        Rect::new(x, y, width, height)
    };
    (0..12).map(room).collect()
}

#[test]
fn among_scattered_rooms_every_route_touches_its_ends_and_crosses_nothing() {
    let mut missing = 0;
    for seed in 0..30 {
        let rooms = scattered(seed);
        let layout = layout(&rooms, [None, Some(Axis::Row), Some(Axis::Column)][seed as usize % 3]);
        for (from, to) in (0..12).flat_map(|from| (0..12).map(move |to| (from, to))) {
            let Some(route) = Route::clear(&layout, CardId(from), CardId(to)) else {
                missing += usize::from(from != to);
                continue;
            };
            for (card, share) in [(from, 0.0), (to, 1.0)] {
                assert!(rooms[usize::from(card)].distance_to(route.at(share)) < 0.5, "{seed}: {route:?}");
            }
            let points = route.points();
            assert!(
                !rooms.iter().any(|room| room.inflated(-0.5).is_crossed_by(&points)),
                "{seed}: {route:?}"
            );
            assert!(points.iter().all(|point| layout.bounds().distance_to(*point) == 0.0));
        }
    }
    assert!(missing < 40, "of 3,960 ways, {missing} would need too many bends");
}

#[test]
fn a_route_is_straight_if_it_can_be_and_symmetric_around_a_card_in_the_way() {
    let layout = layout(&[50.0, 250.0, 450.0].map(|x| Rect::new(x, 150.0, 100.0, 60.0)), None);
    assert!(matches!(Route::clear(&layout, CardId(0), CardId(1)), Some(Route::Straight(..))));
    let around = Route::clear(&layout, CardId(0), CardId(2)).expect("there is room");
    for share in Route::shares() {
        let mirrored = around.at(1.0 - share);
        assert!(around.at(share).distance(Point::new(600.0 - mirrored.x, mirrored.y)) < 0.5, "{around:?}");
    }
}

#[test]
fn a_wall_leaves_no_clear_way_but_messages_still_travel() {
    let [first, second] = [50.0, 450.0].map(|x| Rect::new(x, 150.0, 100.0, 60.0));
    let mut layout = layout(&[first, second], None);
    assert!(has_clear_way(&layout, CardId(0), CardId(1)));
    layout.obstacles.push(Rect::new(280.0, 0.0, 40.0, 400.0));
    assert!(!has_clear_way(&layout, CardId(0), CardId(1)));
    assert!(Route::between(&layout, CardId(0), CardId(1)).is_some());
}
