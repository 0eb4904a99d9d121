//! Measures and places a [`Grid`]. A column or a row is as large as what it holds. One that nothing has to itself is a
//! *way* for messages, and the ways share the spare room.

use super::FigureRole;
use super::flow::Flow;
use super::tree::{Grid, Span, Tree};
use crate::stage::layout::{Extent, Layout};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SPACE};
use netsplit_sim::{Axis, CardId, Spacing};
use std::ops::Range;

/// The least size of a way, as a share of the stage and at most in px.
const WAY_SHARE: f64 = 0.04;
const WAY_LEAST_MAX: f64 = 40.0;
/// How much a way can grow, as a share of the stage.
const WAY_GROWTH: f64 = 0.26;
/// How much larger than its cards a column or a row can grow, in px.
const AIR: f64 = 1.5 * SPACE;
/// The largest factor on a card's preferred width, and the steps in which it gets there.
const WIDEN_MAX: f64 = 1.2;
const WIDEN_STEP: f64 = 0.02;
/// The share of the spare room that stays free on each side, up to [`PADDING`].
const MARGIN_SHARE: f64 = 0.06;

/// The columns or the rows of a grid.
struct Tracks {
    /// The least and the greatest size of each.
    sizes: [Vec<f64>; 2],
    /// The distance before each, and after the last.
    gutters: Vec<f64>,
}

impl Tracks {
    fn total(&self, bound: usize) -> f64 {
        self.sizes[bound].iter().chain(&self.gutters).sum()
    }

    /// Returns where each track starts and ends, in the middle of the room that has this start and this length.
    fn spread(&self, mut start: f64, length: f64) -> Vec<(f64, f64)> {
        let spare = length - self.total(0);
        let margin = (spare * MARGIN_SHARE).min(PADDING);
        let given = (spare - 2.0 * margin).min(self.total(1) - self.total(0));
        let share = given / (self.total(1) - self.total(0)).max(f64::EPSILON);
        start += (spare - given) / 2.0;
        let track = |(nth, least): (usize, &f64)| {
            let from = start + self.gutters[nth];
            start = from + least + (self.sizes[1][nth] - least) * share;
            (from, start)
        };
        self.sizes[0].iter().enumerate().map(track).collect()
    }

    /// Enlarges the tracks until each span has the length that it needs. A span's ways grow, if it has any.
    fn grow(&mut self, bound: usize, needs: &[(&Range<usize>, [f64; 2])], is_way: &[bool]) {
        // Spans of one length don't see each other's growth, so that a symmetrical grid stays so.
        for count in 1..=is_way.len() {
            let before = self.sizes[bound].clone();
            for &(span, need) in needs.iter().filter(|(span, _)| span.len() == count) {
                let gutters = &self.gutters[span.start + 1..span.end];
                let missing = need[bound] - before[span.clone()].iter().chain(gutters).sum::<f64>();
                let has_way = is_way[span.clone()].contains(&true);
                let growing = span.clone().filter(|track| is_way[*track] == has_way);
                let each = missing / growing.clone().count() as f64;
                for track in growing {
                    self.sizes[bound][track] = self.sizes[bound][track].max(before[track] + each);
                }
            }
        }
    }
}

fn on(axis: usize, point: Point) -> f64 {
    [point.x, point.y][axis]
}

impl Flow<'_> {
    pub fn grid_extent(&self, grid: &Grid) -> Extent {
        let [columns, rows] = self.tracks(grid);
        let [min, max] = [0, 1].map(|bound| Point::new(columns.total(bound), rows.total(bound)));
        Extent { min, max }
    }

    /// Returns the height that the cards in these rows need above and below the line through their middles. A speech
    /// bubble or a footer lies to one side of that line, so that links along a row are level.
    fn reach(&self, grid: &Grid, rows: &Range<usize>) -> (f64, f64) {
        let spots = grid.items.iter().filter_map(|(tree, span)| match tree {
            Tree::Card(card) if span[1] == *rows => {
                Some(self.spot(*card, Point::default(), self.widen(*card)))
            }
            _ => None,
        });
        spots.fold((0.0, 0.0), |(above, below), spot| {
            let line = spot.body.middle().y;
            ((line - spot.room.at.y).max(above), (spot.room.bottom() - line).max(below))
        })
    }

    fn card_width(&self, card: CardId, widen: f64) -> f64 {
        self.spot(card, Point::default(), widen).room.width
    }

    fn tracks(&self, grid: &Grid) -> [Tracks; 2] {
        let extent = |(tree, span): &(Tree, Span)| {
            let Tree::Card(card) = *tree else { return self.extent(tree) };
            let (above, below) = self.reach(grid, &span[1]);
            let size = |widen| Point::new(self.card_width(card, widen), above + below);
            Extent { min: size(self.widen(card)), max: size(WIDEN_MAX) + Point::new(PADDING, AIR) }
        };
        let extents: Vec<Extent> = grid.items.iter().map(extent).collect();
        let stage = Point::new(self.request.viewport.size.0, self.request.viewport.size.1);
        [0, 1].map(|axis| {
            let spans = || grid.items.iter().map(|(_, span)| &span[axis]);
            let lengths = extents.iter().map(|it| [on(axis, it.min), on(axis, it.max)]);
            let headings = grid.groups.iter().filter(|_| axis == 0).map(|(group, _, span)| {
                (&span[0], [self.least_group_width(*group) - self.group_border().x; 2])
            });
            let needs: Vec<_> = spans().zip(lengths).chain(headings).collect();
            let is_way = |track: usize| spans().all(|span| span.start != track || span.len() > 1);
            let used = &grid.tracks[axis];
            let is_way: Vec<bool> = (0..used.end).map(is_way).collect();
            let ways = |size: f64| {
                (0..is_way.len())
                    .map(|it| if is_way[it] && used.contains(&it) { size } else { 0.0 })
                    .collect()
            };
            let least = (on(axis, stage) * WAY_SHARE).min(WAY_LEAST_MAX);
            let sizes = [ways(least), ways(on(axis, stage) * WAY_GROWTH)];
            let mut tracks = Tracks { sizes, gutters: self.gutters(grid, axis) };
            tracks.grow(0, &needs, &is_way);
            let [least, most] = &mut tracks.sizes;
            most.iter_mut().zip(least).for_each(|(most, least)| *most += *least);
            tracks.grow(1, &needs, &is_way);
            tracks
        })
    }

    /// Returns the distances between the tracks, which include the borders of the groups that end or start there.
    fn gutters(&self, grid: &Grid, axis: usize) -> Vec<f64> {
        let used = &grid.tracks[axis];
        let gap = self.usual_gap([Axis::Row, Axis::Column][axis], Spacing::Tight).0;
        let (side, top) = self.group_padding();
        let gutter = |line: usize| {
            let depth = |edge: fn(&Range<usize>) -> usize| {
                let groups = || grid.groups.iter().filter(|(.., span)| edge(&span[axis]) == line);
                let around = |item| groups().filter(|(_, members, _)| members.contains(&item)).count();
                (0..grid.items.len()).map(around).max().unwrap_or(0) as f64
            };
            let is_inner = used.start < line && line < used.end;
            depth(|it| it.end) * side + gap * f64::from(is_inner) + depth(|it| it.start) * [side, top][axis]
        };
        (0..=used.end).map(gutter).collect()
    }

    pub fn place_grid(&self, grid: &Grid, rect: Rect, out: &mut Layout) {
        let [columns, rows] = self.tracks(grid);
        let columns = columns.spread(rect.at.x, rect.width);
        let rows = rows.spread(rect.at.y, rect.height);
        let area = |[x, y]: &Span| {
            let corner = Point::new(columns[x.start].0, rows[y.start].0);
            Rect::new(corner.x, corner.y, columns[x.end - 1].1 - corner.x, rows[y.end - 1].1 - corner.y)
        };
        let mut taken = Vec::new();
        for (tree, span) in &grid.items {
            let mut room = area(span);
            match tree {
                Tree::Card(card) => {
                    // Equals get the same width, even if one of them has more room.
                    let own = self.card_width(*card, 1.0);
                    let is_equal = |it: &Tree| matches!(it, Tree::Card(it) if (self.card_width(*it, 1.0) - own).abs() < 0.5);
                    let equals = grid.items.iter().filter(|(other, _)| is_equal(other));
                    let width = equals.fold(room.width, |width, (_, span)| width.min(area(span).width));
                    let mut widen = self.widen(*card);
                    while widen < WIDEN_MAX && self.card_width(*card, widen + WIDEN_STEP) <= width - PADDING {
                        widen += WIDEN_STEP;
                    }
                    let (above, below) = self.reach(grid, &span[1]);
                    let lower =
                        (above - below) / 2.0 - self.spot(*card, Point::default(), widen).body.middle().y;
                    let spot = self.spot(*card, room.middle() + Point::new(0.0, lower), widen);
                    out.spots[card.index()] = spot;
                    room = spot.room;
                }
                Tree::Figure(figure) => {
                    // A chart has no outline, so its title needs more distance from the cards above it.
                    let is_chart = self.request.figures[usize::from(*figure)].role == FigureRole::Chart;
                    let top = if is_chart && span[1].start > 0 { GAP + HAIR } else { 0.0 };
                    let below = Rect { height: room.height - top, ..room.moved(Point::new(0.0, top)) };
                    out.figures.push((*figure, below));
                }
                _ => self.place(tree, room, out),
            }
            taken.push(room);
        }
        if !grid.followers.is_empty() {
            let middles = out.shown().map(|(_, spot)| Rect::around(spot.room.middle(), 0.0, 0.0));
            let middle = middles.reduce(Rect::union).unwrap_or(rect).middle();
            out.ellipse = Rect::around(middle, 0.0, 0.0);
            out.figures.extend(grid.followers.iter().map(|figure| (*figure, out.ellipse)));
        }
        self.place_groups(grid, taken, out);
        out.flow = grid.flow;
        out.composition = Some(grid.index);
    }

    /// Draws each group around the room that its items have `taken`. Groups in the same rows or columns are alike.
    fn place_groups(&self, grid: &Grid, mut taken: Vec<Rect>, out: &mut Layout) {
        let (side, top) = self.group_padding();
        let items = taken.clone();
        let hull = |rects: &[Rect]| rects.iter().copied().reduce(Rect::union).unwrap_or_default();
        let first = out.groups.len();
        for (nth, (group, members, span)) in grid.groups.iter().enumerate() {
            let [across, down] = [0, 1].map(|axis| {
                let peers = grid.groups.iter().filter(|(.., other)| other[axis] == span[axis]);
                peers.fold(hull(&taken[members.clone()]), |all, (_, it, _)| {
                    all.union(hull(&items[it.clone()]))
                })
            });
            let rect =
                Rect::new(across.at.x, down.at.y - top, across.width, down.height + top + side).widened(side);
            let rect = rect.widened((self.least_group_width(*group) - rect.width).max(0.0) / 2.0);
            taken[members.clone()].fill(rect);
            // An outer group is drawn before those inside it, and a screen reader gets the headings in the lab's order.
            let earlier = grid.groups[..nth].iter().filter(|(_, other, _)| other.start < members.start);
            out.groups.insert(first + earlier.count(), (*group, rect));
        }
    }
}
