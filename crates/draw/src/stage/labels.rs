//! Chooses and places message labels so that they don't cover nodes, cells or each other.

use super::geometry::{Point, Rect};
use netsplit_sim::sorted_indices;

/// The maximum number of labels shown at a time.
pub const LABELS_MAX: usize = 6;

/// A request to place a label.
#[derive(Clone, Debug, PartialEq)]
pub struct WantedLabel {
    pub text: String,
    /// The point that the label refers to.
    pub at: Point,
    /// The distance from `at` to the near edge of the label.
    pub gap: f64,
    /// The priority: labels with a lower rank are placed first.
    pub rank: u8,
    /// Whether the label describes a lost or rejected message.
    pub bad: bool,
}

/// A label with its position on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub text: String,
    pub rect: Rect,
    /// Whether the label describes a lost or rejected message.
    pub bad: bool,
}

/// Estimates the width of small text.
pub fn text_width(text: &str, unit: f64) -> f64 {
    // These circle symbols are wider than letters.
    let wide = text.chars().filter(|letter| matches!(letter, '●' | '○')).count();
    (text.chars().count() as f64 * 6.5 + wide as f64 * 4.0) * unit + 2.0
}

/// The height of a line of small text.
pub const TEXT_HEIGHT: f64 = 15.0;

/// Places up to `LABELS_MAX` labels in rank order, skipping any that don't fit. Only the label of a selected
/// or hovered message can cover one of the areas in `shy`, and only as a last resort.
pub fn place(
    wanted: &[WantedLabel],
    obstacles: &[Rect],
    shy: &[Rect],
    size: (f64, f64),
    unit: f64,
) -> Vec<Label> {
    let mut placed: Vec<Label> = Vec::new();
    for want in sorted_indices(wanted.iter().map(|want| u64::from(want.rank))).into_iter().map(|i| &wanted[i])
    {
        if placed.len() == LABELS_MAX {
            break;
        }
        let free = |rect: &Rect| {
            rect.inside(size)
                && !obstacles.iter().any(|other| rect.overlaps(other))
                && !placed.iter().any(|label| rect.overlaps(&label.rect))
        };
        let around = around(want, unit);
        let good = |rect: &&Rect| free(rect) && !shy.iter().any(|other| rect.overlaps(other));
        if let Some(rect) =
            around.iter().find(good).or(around.iter().find(|rect| want.rank < 2 && free(rect))).copied()
        {
            placed.push(Label { text: want.text.clone(), rect, bad: want.bad });
        }
    }
    placed
}

/// Returns the candidate positions for a label: beside its anchor first, then above and below.
fn around(want: &WantedLabel, unit: f64) -> [Rect; 10] {
    let (width, height) = (text_width(&want.text, unit), TEXT_HEIGHT * unit);
    let (x, y, gap) = (want.at.x, want.at.y, want.gap);
    let place = |dx: f64, dy: f64| Rect::new(x + dx, y + dy - height / 2.0, width, height);
    let (right, left, middle) = (gap, -gap - width, -width / 2.0);
    [
        place(right, -4.0),
        place(left, -4.0),
        place(right, height * 0.7),
        place(left, height * 0.7),
        place(middle, -gap - height / 2.0),
        place(middle, gap + height / 2.0),
        place(right, -height),
        place(left, -height),
        place(right, height * 1.5),
        place(left, height * 1.5),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: (f64, f64) = (800.0, 600.0);

    fn want(text: &str, x: f64, y: f64, rank: u8) -> WantedLabel {
        WantedLabel { text: text.to_owned(), at: Point::new(x, y), gap: 10.0, rank, bad: false }
    }

    #[test]
    fn at_most_six_labels_are_placed_in_order_of_priority() {
        let wanted: Vec<WantedLabel> =
            (0..9).map(|i| want("label", 40.0 + 80.0 * f64::from(i), 300.0, 9 - i as u8)).collect();
        let labels = place(&wanted, &[], &[], SIZE, 1.0);
        assert_eq!(labels.len(), 6);
        assert!(labels[0].rect.at.x > labels[5].rect.at.x);
    }

    #[test]
    fn labels_overlap_neither_obstacles_nor_each_other() {
        let obstacles = [Rect::new(300.0, 200.0, 60.0, 60.0), Rect::new(100.0, 200.0, 120.0, 20.0)];
        let points = (0..40).map(|i| (200.0 + f64::from(i % 8) * 20.0, 200.0 + f64::from(i / 8) * 16.0));
        let wanted: Vec<WantedLabel> = points.map(|(x, y)| want("AppendEntries", x, y, 1)).collect();
        let labels = place(&wanted, &obstacles, &[], SIZE, 1.0);
        assert!(!labels.is_empty());
        for (i, label) in labels.iter().enumerate() {
            assert!(label.rect.inside(SIZE));
            assert!(obstacles.iter().all(|other| !label.rect.overlaps(other)), "{label:?}");
            assert!(labels[..i].iter().all(|other| !label.rect.overlaps(&other.rect)), "{label:?}");
        }
    }

    #[test]
    fn a_label_is_left_out_if_there_is_no_room() {
        assert!(
            place(&[want("label", 400.0, 300.0, 0)], &[Rect::new(0.0, 0.0, 800.0, 600.0)], &[], SIZE, 1.0)
                .is_empty()
        );
        let at_the_edge = place(&[want("label", 795.0, 5.0, 0)], &[], &[], SIZE, 1.0);
        assert!(at_the_edge.iter().all(|label| label.rect.inside(SIZE)));
    }
}
