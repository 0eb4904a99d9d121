//! Remembers the ways between the cards of a layout, so that each is sought only once.

use super::Route;
use super::obstacle::{HEADING_BERTH, Obstacle, WIDE_BERTH};
use super::search::{End, Search};
use crate::stage::layout::Layout;
use crate::stage::layout::footprint::Solid;
use crate::stage::layout::tear::Border;
use crate::stage::primitives::geometry::{Point, Rect};
use netsplit_sim::{Axis, CardId, SortedMap};
use std::borrow::Cow;
use std::cell::RefCell;

/// A page can show several stages at the same time.
const REMEMBERED_MAX: usize = 8;

thread_local! {
    /// The latest maps, newest first. They are looked up by all that they depend on, so none can be out of date.
    static MAPS: RefCell<Vec<Map>> = const { RefCell::new(Vec::new()) };
}

/// Everything that the ways depend on. What the cards show at the moment isn't part of it.
#[derive(PartialEq)]
struct Ground {
    /// Indexed like the cards.
    ends: Vec<Option<End>>,
    obstacles: Vec<Rect>,
    bounds: Rect,
    /// The part of each island below its heading.
    islands: Vec<Rect>,
    tear: Option<Border>,
    flow: Option<Axis>,
    /// On a crowded stage, detours would only add to the tangle.
    has_detours: bool,
}

impl Ground {
    fn of(layout: &Layout) -> Self {
        let ends = layout.spots.iter().map(|it| it.is_shown.then_some(End { room: it.room, core: it.core }));
        let below = |area: Rect, top: f64| Rect::new(area.at.x, top, area.width, area.bottom() - top);
        let tear_headings = layout.tear.iter().flat_map(|tear| tear.headings);
        Ground {
            ends: ends.collect(),
            obstacles: layout.obstacles.iter().copied().chain(tear_headings).collect(),
            bounds: layout.strip.map_or(layout.bounds(), |strip| below(layout.bounds(), strip.bottom())),
            islands: layout.islands.iter().map(|it| below(it.area, it.heading.bottom())).collect(),
            tear: layout.tear.map(|tear| tear.border),
            flow: layout.flow,
            has_detours: !layout.is_crowded(),
        }
    }

    /// Returns the island on which something stands, or else the stage.
    fn area_of(&self, area: &Rect) -> Rect {
        self.islands.iter().copied().find(|it| it.distance_to(area.middle()) == 0.0).unwrap_or(self.bounds)
    }
}

struct Map {
    ground: Ground,
    /// Each with the card whose room it is.
    obstacles: Vec<(Option<usize>, Obstacle)>,
    ways: SortedMap<(CardId, CardId), Way>,
}

#[derive(Default)]
struct Way {
    /// From the core of one card to that of the other.
    whole: Option<Route>,
    /// The part between the cards' footprints, as they were when it was last asked for.
    route: Option<Route>,
    footprints: [Vec<Solid>; 2],
}

impl Map {
    fn new(ground: Ground) -> Self {
        let rooms = ground.ends.iter().enumerate().filter_map(|(card, end)| Some((Some(card), (*end)?.room)));
        let all: Vec<_> = rooms.chain(ground.obstacles.iter().map(|area| (None, *area))).collect();
        let obstacle = |(nth, (card, area)): (usize, &(Option<usize>, Rect))| {
            let others = all.iter().enumerate().filter(|(other, _)| *other != nth).map(|(_, it)| it.1);
            let berth = if card.is_some() { WIDE_BERTH } else { HEADING_BERTH };
            (*card, Obstacle::new(*area, berth, others, ground.area_of(area)))
        };
        let obstacles = all.iter().enumerate().map(obstacle).collect();
        Map { ground, obstacles, ways: SortedMap::default() }
    }

    fn search(&self, cards: [usize; 2]) -> Option<Route> {
        let ground = &self.ground;
        let from = (*ground.ends.get(cards[0])?)?;
        let to = (*ground.ends.get(cards[1])?)?;
        // A detour stays on the sides of its ends, or it would cross a partition that it needn't.
        let area = ground.area_of(&from.room).union(ground.area_of(&to.room));
        let half = |at: Point| ground.tear.map(|tear| tear.side_of(at));
        let halves = [from, to].map(|end| half(end.room.middle()));
        let others = self.obstacles.iter().filter(|(card, _)| card.is_none_or(|card| !cards.contains(&card)));
        let search = Search {
            from,
            to,
            obstacles: others.map(|(_, obstacle)| obstacle).collect(),
            is_allowed: &|at| area.distance_to(at) == 0.0 && halves.contains(&half(at)),
        };
        if cards[0] == cards[1] {
            return search.round_trip();
        }
        search.direct(ground.flow).or_else(|| ground.has_detours.then(|| search.detour())?)
    }
}

/// Returns the clear route between two cards, if there is one. Both directions share it.
pub fn route(layout: &Layout, from: CardId, to: CardId) -> Option<Route> {
    if from > to {
        return route(layout, to, from).map(Route::reversed);
    }
    layout.spot(from).and(layout.spot(to))?;
    let ground = Ground::of(layout);
    MAPS.with_borrow_mut(|maps| {
        if let Some(nth) = maps.iter().position(|map| map.ground == ground) {
            maps[..=nth].rotate_right(1);
        } else {
            maps.truncate(REMEMBERED_MAX - 1);
            maps.insert(0, Map::new(ground));
        }
        let map = &mut maps[0];
        if map.ways.get(&(from, to)).is_none() {
            map.ways
                .insert((from, to), Way { whole: map.search([from.index(), to.index()]), ..Way::default() });
        }
        let way = map.ways.get_or_insert_default((from, to));
        let footprints = [from, to].map(|card| layout.footprint(card));
        if footprints != way.footprints {
            way.route = way.whole.map(|whole| whole.touching(layout, from, to));
            way.footprints = footprints.map(Cow::into_owned);
        }
        way.route
    })
}
