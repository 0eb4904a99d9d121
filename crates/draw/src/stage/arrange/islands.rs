//! Divides an arrangement into islands, one for each side of a partition. An island is the lab's own arrangement
//! without the other sides' cards, so no lab needs a second layout. What is on no side stands beside the islands.

use super::flow::{Flow, along, gutter, island_size};
use super::tree::{Selection, Tree, Variant};
use super::{FigureRole, LayoutRequest};
use crate::stage::layout::{Detail, Layout};
use crate::stage::primitives::geometry::{Point, Rect};
use netsplit_sim::{Axis, Block, CardId, Spacing, float_sort_key, sorted_indices};

/// How much a direction is liked if cards have to pass each other to get to their islands.
const MIXED_LIKING: f64 = 0.5;
/// How much it is liked to divide along the flow, which puts the cards of one role far apart.
const ALONG_FLOW_LIKING: f64 = 0.85;
/// How much an island is liked if it keeps room for the columns or rows that only other islands have.
const ALIGNED_LIKING: f64 = 1.1;
/// How much it is liked if what is on no side has to change its place, or its links have to pass an island.
const DISPLACED_LIKING: f64 = 0.7;
/// More cards than this give up their secondary rows before they give up their arrangement.
const FULL_GRID_MAX: usize = 4;

/// A variant, and the least room that it needs.
struct Measured {
    variant: Variant,
    size: Point,
}

pub struct Splitter<'a> {
    pub flow: Flow<'a>,
    /// The layout without the partition, from which the cards should move as little as possible.
    pub home: &'a Layout,
    /// The arrangement that `home` was made from.
    pub arrangement: &'a Block,
}

impl Splitter<'_> {
    /// Returns the best ways to fill each of the `rooms`. If nothing fits, those that come closest are among them.
    pub fn variants(&self, rooms: &[Point]) -> Vec<Variant> {
        let caption = self.caption();
        let border = caption.map_or(Point::default(), |_| self.flow.group_border());
        let rests = self.rests();
        let mut all = Vec::new();
        for axis in [Axis::Row, Axis::Column] {
            let order = self.order(axis);
            let choices: Vec<_> = order.iter().map(|side| self.island_variants(*side, axis)).collect();
            let islands = |room: Point| {
                let chosen = choose(&choices, axis, room - border);
                let liking = chosen.iter().map(|it| it.variant.liking).product::<f64>();
                let trees = order.iter().copied().zip(chosen.iter().map(|it| it.variant.tree.clone()));
                let tree = Tree::Islands(axis, trees.collect());
                let tree = caption.into_iter().fold(tree, |tree, group| Tree::Group(group, Box::new(tree)));
                Variant { tree, liking: liking * self.axis_liking(axis, &order) }
            };
            for room in rooms {
                if rests.is_empty() {
                    all.push(islands(*room));
                }
                all.extend([Axis::Row, Axis::Column].into_iter().filter_map(|outer| {
                    let rest = least_along(&rests, outer, *room)?;
                    let gap = self.flow.usual_gap(outer, beside_spacing(outer)).0;
                    let taken = Point::new(along(outer, rest.size).x + gap, 0.0);
                    Some(self.beside(islands(*room - along(outer, taken)), rest, axis, outer))
                }));
            }
        }
        all
    }

    fn request(&self) -> &LayoutRequest {
        self.flow.request
    }

    fn side_of(&self, card: CardId) -> Option<usize> {
        self.request().islands.iter().position(|cards| cards.contains(&card))
    }

    fn role(&self, figure: u16) -> FigureRole {
        self.request().figures[usize::from(figure)].role
    }

    fn everything(&self) -> Selection<'_> {
        Selection::everything(self.request(), self.flow.options)
    }

    fn cards_in(&self, block: &Block) -> Vec<CardId> {
        self.everything().tree(block, usize::MAX).map_or_default(|tree| tree.cards())
    }

    fn has_chart(&self, block: &Block) -> bool {
        let charts = Selection {
            keeps_card: &|_| false,
            keeps_figure: &|figure| self.role(figure) == FigureRole::Chart,
            ..self.everything()
        };
        charts.tree(block, usize::MAX).is_some()
    }

    /// Returns the group that goes around all islands: one that holds all their cards, or a heading that several share.
    fn caption(&self) -> Option<u16> {
        let request = self.request();
        let is_caption = |(group, area): &&(u16, Rect)| {
            let is_inside = |card: &CardId| self.home.spot(*card).map(|spot| area.overlaps(&spot.body));
            let is_heading =
                request.keeps_groups && request.headings.contains(group) && !request.is_site(*group);
            let sides =
                request.islands.iter().filter(|cards| cards.iter().any(|it| is_inside(it) == Some(true)));
            is_heading && sides.count() > 1
                || request.islands.iter().flatten().all(|it| is_inside(it) != Some(false))
        };
        self.home.groups.iter().find(is_caption).map(|(group, _)| *group)
    }

    fn measured(&self, variants: Vec<Variant>) -> Vec<Measured> {
        variants
            .into_iter()
            .map(|variant| Measured { size: self.flow.extent(&variant.tree).min, variant })
            .collect()
    }

    /// Returns the ways to arrange the charts and cards that are on no side.
    fn rests(&self) -> Vec<Measured> {
        let is_neutral = |card: CardId| self.side_of(card).is_none();
        let rest = Selection {
            keeps_card: &is_neutral,
            keeps_figure: &|figure| self.role(figure) == FigureRole::Chart,
            keeps_group: &|group, inner| {
                self.request().is_site(group)
                    || self.has_chart(inner)
                    || self.cards_in(inner).into_iter().all(is_neutral)
            },
            ..self.everything()
        };
        let mut variants = rest.variants_of(self.arrangement);
        if !self.has_chart(self.arrangement) {
            variants.extend(variants.first().map_or_default(|first| self.request().grids(&first.tree)));
        }
        self.measured(variants)
    }

    fn island_variants(&self, side: usize, axis: Axis) -> Vec<Measured> {
        let caption = self.caption();
        let is_own = |card: CardId| self.side_of(card) == Some(side);
        let request = self.request();
        let keeps_group = |group: u16, inner: &Block| {
            let is_whole = !self.has_chart(inner) && self.cards_in(inner).into_iter().all(is_own);
            let is_divisible = request.keeps_groups && !self.has_chart(inner)
                || request.changing_groups.contains(&group)
                || request.is_site(group);
            Some(group) != caption && (is_whole || is_divisible)
        };
        let space_for = |line: Axis, block: &Block| {
            let elsewhere = Selection { keeps_figure: &|_| false, ..self.everything() };
            let elsewhere = Selection { keeps_card: &|card| self.side_of(card).is_some(), ..elsewhere };
            let tree = elsewhere.tree(block, usize::MAX).filter(|_| line != axis)?;
            Some(along(line, Point::new(along(line, self.flow.extent(&tree).min).x, 0.0)))
        };
        let own = Selection {
            keeps_card: &is_own,
            keeps_figure: &|figure| match self.role(figure) {
                FigureRole::Ring => request.keeps_groups,
                role => role == FigureRole::Repeated,
            },
            keeps_group: &keeps_group,
            ..self.everything()
        };

        let aligned = Selection { space_for: &space_for, ..own }.tree(self.arrangement, usize::MAX);
        let mut all = Vec::from_iter(aligned.map(|tree| Variant { tree, liking: ALIGNED_LIKING }));
        all.extend(own.variants().into_iter().map(|(_, variant)| variant));
        let wanted = all.first().map_or_default(|first| first.tree.cards());
        if wanted.len() <= FULL_GRID_MAX || self.flow.options.detail != Detail::Full {
            all.extend(all.first().map_or_default(|first| self.request().grids(&first.tree)));
        }
        // Another arrangement can show other cards, as one for a phone might.
        all.retain(|it| {
            let own = it.tree.cards();
            own.len() == wanted.len() && own.iter().all(|card| wanted.contains(card))
        });
        let with_panel = |it: Measured| Measured { size: island_size(it.size, axis), ..it };
        self.measured(all).into_iter().map(with_panel).collect()
    }

    /// Returns the middles of a side's cards before the partition, as distances along `axis`.
    fn home_places(&self, side: usize, axis: Axis) -> impl Iterator<Item = f64> {
        let spots = self.request().islands[side].iter().filter_map(|card| self.home.spot(*card));
        spots.map(move |spot| along(axis, spot.room.middle()).x)
    }

    /// Returns the sides that have cards on the stage. Unless their order is given, left stays left and top stays top.
    fn order(&self, axis: Axis) -> Vec<usize> {
        let count = |side: usize| self.home_places(side, axis).count();
        let mean = |side: usize| self.home_places(side, axis).sum::<f64>() / count(side).max(1) as f64;
        let sides = 0..self.request().islands.len();
        let nearest = sorted_indices(sides.map(|side| float_sort_key(libm::round(mean(side)))));
        let mut order = self.request().side_order.clone().unwrap_or(nearest);
        order.retain(|side| count(*side) > 0);
        order
    }

    /// Favours the direction in which a line would already run between the sides, as one that was drawn does.
    fn axis_liking(&self, axis: Axis, order: &[usize]) -> f64 {
        let is_apart = |pair: &[usize]| {
            let end = self.home_places(pair[0], axis).fold(f64::MIN, f64::max);
            self.home_places(pair[1], axis).all(|place| place > end + 1.0)
        };
        match (order.windows(2).all(is_apart), self.home.flow == Some(axis)) {
            (true, _) => 1.0,
            (false, false) => MIXED_LIKING,
            (false, true) => MIXED_LIKING * ALONG_FLOW_LIKING,
        }
    }

    /// Puts what is on no side before or after the islands, whichever it was nearer to.
    fn beside(&self, islands: Variant, rest: &Measured, axis: Axis, outer: Axis) -> Variant {
        let cards = rest.variant.tree.cards();
        let charts = self.home.figures.iter().filter(|(figure, _)| self.role(*figure) == FigureRole::Chart);
        let areas = cards.iter().filter_map(|card| self.home.spot(*card)).map(|spot| spot.room);
        let area = areas.chain(charts.map(|(_, area)| *area)).reduce(Rect::union).unwrap_or_default();
        let way = along(outer, area.middle() - self.home.bounds().middle());

        let has_nodes = cards.iter().any(|card| card.index() < self.request().names.len());
        let is_across_phone = outer == Axis::Row && self.home.size.0 < self.home.size.1;
        let is_displaced =
            is_across_phone || if has_nodes { outer == axis } else { way.y.abs() > way.x.abs() };
        let liking = islands.liking * rest.variant.liking * if is_displaced { DISPLACED_LIKING } else { 1.0 };
        let mut trees = vec![islands.tree, rest.variant.tree.clone()];
        if way.x < 1.0 {
            trees.reverse();
        }
        Variant { tree: Tree::Line(outer, beside_spacing(outer), trees), liking }
    }
}

/// A stage has more width than height to spare between the islands and what stands beside them.
fn beside_spacing(axis: Axis) -> Spacing {
    if axis == Axis::Row { Spacing::Open } else { Spacing::Tight }
}

/// Returns the variant that takes the least of `room` along `axis`, among those that fit across it if any do.
fn least_along(variants: &[Measured], axis: Axis, room: Point) -> Option<&Measured> {
    /// Whatever sticks out across the axis counts this many times.
    const OVERFLOW: f64 = 1_000.0;
    let cost = |it: &Measured| {
        let size = along(axis, it.size);
        // Of two variants of the same size, the better liked is taken.
        size.x + OVERFLOW * (size.y - along(axis, room).y).max(0.0) - it.variant.liking
    };
    variants.iter().min_by(|a, b| cost(a).total_cmp(&cost(b)))
}

/// Chooses a variant for each island: at first the shortest, and then, in turn, the best liked that still fits.
fn choose(choices: &[Vec<Measured>], axis: Axis, room: Point) -> Vec<&Measured> {
    let mut chosen: Vec<&Measured> = choices.iter().filter_map(|it| least_along(it, axis, room)).collect();
    let room = along(axis, room);
    let length = |it: &Measured| along(axis, it.size).x;
    let gutters = gutter(axis).0 * chosen.len().saturating_sub(1) as f64;
    let mut spare = room.x - gutters - chosen.iter().map(|it| length(it)).sum::<f64>();
    for (current, variants) in chosen.iter_mut().zip(choices) {
        for other in variants {
            let growth = length(other) - length(current);
            let fits = growth <= spare && along(axis, other.size).y <= room.y;
            if fits && other.variant.liking > current.variant.liking {
                spare -= growth;
                *current = other;
            }
        }
    }
    chosen
}
