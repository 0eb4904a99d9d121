//! Tests that the labels of messages move calmly from one frame to the next.

use crate::stage::{SIZES, layout};
use crate::watching::next_frame;
use netsplit_draw::stage::messages::tokens::LabelHistory;
use netsplit_draw::stage::primitives::geometry::Point;
use netsplit_draw::stage::primitives::shape::Shape;
use netsplit_engine::player::{Player, Setup};
use netsplit_kit::script::run_command;
use netsplit_sim::{MS, NodeId, Settings};
use netsplit_test_support::runs::lab;
use std::collections::BTreeMap;

/// A label jumps if it moves this much further than its message, in px.
const JUMP: f64 = 10.0;

/// The middle of each text of a message.
type Labels = BTreeMap<String, Point>;

#[derive(Debug, Default)]
struct Motion {
    jumps: usize,
    /// How often a label vanishes in mid-flight.
    losses: usize,
    /// The frames with a notable message, and those of them in which none has a label.
    frames: usize,
    nameless: usize,
}

fn collect(shapes: &[Shape], message: u64, out: &mut BTreeMap<u64, Labels>) {
    for shape in shapes {
        match shape {
            Shape::Text(text) => {
                out.entry(message).or_default().insert(text.text.clone(), text.bounds().middle());
            }
            Shape::Group(attributes, inner) => {
                let number =
                    attributes.iter().find(|it| it.0 == "data-message").and_then(|it| it.1.parse().ok());
                collect(inner, number.unwrap_or(message), out);
            }
            _ => {}
        }
    }
}

/// Draws `frames` consecutive frames, `step` µs apart.
fn measure(player: &mut Player, size: (f64, f64), (start, step, frames): (u64, u64, u64)) -> Motion {
    let layout = layout(player, size);
    let mut motion = Motion::default();
    let mut last = BTreeMap::<u64, (Point, Labels)>::new();
    let mut history = LabelHistory::default();
    for frame in 0..frames {
        player.seek_time(start + frame * step);
        let drawing = next_frame(player, &layout, history);
        let mut labels = BTreeMap::new();
        collect(&drawing.messages.0, 0, &mut labels);
        let mut is_busy = false;
        let mut is_named = false;
        for (flight, _) in drawing.flights.iter().filter(|(flight, _)| !flight.message_dot.gone) {
            let at = flight.message_dot.at;
            let now = labels.remove(&flight.number).unwrap_or_default();
            is_busy |= !flight.face.routine;
            is_named |= !flight.face.routine && !now.is_empty();
            let Some((was_at, before)) = last.insert(flight.number, (at, now.clone())) else { continue };
            let jumps = |(text, new): (&String, &Point)| {
                before.get(text).is_some_and(|old| old.distance(*new) > was_at.distance(at) + JUMP)
            };
            motion.losses += usize::from(before.keys().any(|text| !now.contains_key(text)));
            motion.jumps += usize::from(now.iter().any(jumps));
        }
        motion.frames += usize::from(is_busy);
        motion.nameless += usize::from(is_busy && !is_named);
        history = drawing.labels;
    }
    motion
}

#[test]
fn labels_move_calmly_through_an_election_and_three_writes() {
    let setup = Setup::new(lab("raft"), Settings::new(), 42);
    let mut player = Player::new(setup).expect("valid");
    for (ms, client) in [(300, 5), (380, 6), (460, 5)] {
        player.seek_time(ms * MS);
        player.act(&run_command(NodeId(client), "write", &[("key", "x"), ("value", "2")])).expect("a write");
    }
    // A label stays only while a run plays.
    player.pace.set_playing(true);
    for size in [SIZES[0], SIZES[2]] {
        let motion = measure(&mut player, size, (150 * MS, 300, 1_300));
        assert!(motion.jumps <= 10 && motion.losses == 0, "{motion:?} on {size:?}");
        assert!(motion.nameless * 11 < motion.frames, "{motion:?} on {size:?}");
    }
}
