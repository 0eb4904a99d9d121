//! Tests the allocator of the stage's space with random claims.

use netsplit_draw::stage::primitives::geometry::{Point, Rect};
use netsplit_draw::stage::primitives::measures::HAIR;
use netsplit_draw::stage::space::{Space, Sweep};
use netsplit_test_kit::status::Dice;
use netsplit_test_support::effort::{effort, first_seed};

const SIZE: (f64, f64) = (390.0, 416.0);
/// The time is a whole number below this, so that every instant can be looked at.
const END: u32 = 24;

fn random_area(dice: &mut Dice) -> Rect {
    let [x, y, width, height] = [420, 440, 90, 40].map(|end| dice.below(end) as f64);
    Rect::new(x - 20.0, y - 20.0, width + 10.0, height + 10.0)
}

/// Returns the path of a label that stands still, or that moves for a while.
fn random_path(dice: &mut Dice) -> Vec<Sweep> {
    let area = random_area(dice);
    let step = Point::new(dice.below(21) as f64 - 10.0, dice.below(21) as f64 - 10.0);
    let start = dice.below(u64::from(END) / 2) as f64;
    let piece =
        |nth: f64| Sweep { area: area.moved(step * nth), from: start + nth, until: start + nth + 1.0 };
    match dice.below(u64::from(END) / 2) {
        0..4 => vec![area.into()],
        pieces => (0..pieces).map(|nth| piece(nth as f64)).collect(),
    }
}

/// Returns the least gap between a path and the others or the stage's edge, at any instant.
fn least_gap(path: &[Sweep], others: &[Sweep]) -> f64 {
    let at = |all: &[Sweep], time: f64| -> Vec<Rect> {
        all.iter().filter(|it| (it.from..=it.until).contains(&time)).map(|it| it.area).collect()
    };
    let to_edge = |it: &Rect| it.at.x.min(it.at.y).min(SIZE.0 - it.right()).min(SIZE.1 - it.bottom());
    let gap = |time: u32| {
        let others = at(others, time.into());
        at(path, time.into())
            .iter()
            .map(|it| it.gap_to_any(&others).min(to_edge(it)))
            .fold(f64::MAX, f64::min)
    };
    (0..=END).map(gap).fold(f64::MAX, f64::min)
}

#[test]
fn a_claim_is_granted_exactly_if_its_whole_path_is_free() {
    let mut outcomes = [0; 2];
    for seed in first_seed()..first_seed() + effort(50, 2_000) {
        let dice = &mut Dice(seed);
        let mut space = Space::new(SIZE);
        let cards: Vec<Rect> = (0..dice.below(8)).map(|_| random_area(dice)).collect();
        space.reserve(cards.iter().copied());
        let mut taken: Vec<Sweep> = cards.into_iter().map(Sweep::from).collect();
        for _ in 0..40 {
            let path = random_path(dice);
            let gap = least_gap(&path, &taken);
            let claim = space.claim_path(&path);
            outcomes[usize::from(claim.is_some())] += 1;
            if let Some(claim) = claim {
                assert!(gap > 0.0 && claim.area() == path[0].area, "seed {seed}: {path:?} is granted");
                taken.extend(path);
            } else {
                assert!(gap < HAIR, "seed {seed}: {path:?} is refused");
            }
        }
    }
    assert!(outcomes.iter().all(|count| *count > 200), "{outcomes:?}");
}
