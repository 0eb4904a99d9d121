//! Draws the lines between cards: those that the picture asks for, and those that carry a message.

use super::cuts::Cuts;
use super::gaps::interrupted;
use super::geometry::{Point, Rect};
use super::in_flight::{Flight, LinkTraffic};
use super::layout::Layout;
use super::look::Highlights;
use super::route::Route;
use super::shape::{Shapes, hue};
use netsplit_sim::{CardId, Figure, Frame, Health, Link, NodeId, Picture};

/// With more lines than this, they are all drawn faintly.
const FAINT: usize = 24;
/// If a picture has more lines of its own than this, those that carry nothing recede.
const STANDING_MAX: usize = 6;

/// Returns the cards between which a message travels.
fn ends(picture: &Picture, flight: &Flight) -> (CardId, CardId) {
    let payload = picture.payloads.iter().find(|(number, _)| *number == flight.number);
    payload.and_then(|(_, payload)| payload.route).unwrap_or((flight.name.from.into(), flight.name.to.into()))
}

/// Returns the lines to draw, each with the lower card first.
fn all(picture: &Picture, flights: &[Flight], traffic: &LinkTraffic) -> Vec<Link> {
    let mut links = picture.links.clone();
    let notable = flights
        .iter()
        .filter(|flight| !flight.face.routine && flight.is_between_cards())
        .map(|flight| ends(picture, flight));
    // If the picture has lines of its own, those already show where the traffic goes.
    // Across a hash ring, most traffic is upkeep that the picture hides.
    let has_ring = picture.figures.iter().any(|figure| matches!(figure, Figure::HashRing(_)));
    let busy = traffic
        .iter()
        .filter(|_| picture.links.is_empty() && !has_ring)
        .map(|((a, b), _)| ((*a).into(), (*b).into()));
    for (a, b) in notable.chain(busy) {
        if !links.iter().any(|link| link.ends == (a, b) || link.ends == (b, a)) {
            links.push(Link::new(a, b));
        }
    }
    links
}

pub fn draw(
    (picture, layout): (&Picture, &Layout),
    (frame, cuts): (&Frame, &Cuts),
    (flights, traffic): (&[Flight], &LinkTraffic),
    light: &Highlights,
    words: &[Rect],
) -> Shapes {
    if super::figures::bus_level(picture, layout).is_some() {
        return Shapes::default();
    }
    let links = all(picture, flights, traffic);
    let mut out = Shapes::default();
    // Lines would distract from a hash ring or a block tree.
    let has_figure =
        picture.figures.iter().any(|figure| matches!(figure, Figure::BlockTree { .. } | Figure::HashRing(_)));
    let is_faint = links.len() > FAINT || has_figure;
    let moving =
        flights.iter().filter(|flight| !is_faint && !flight.message_dot.gone && flight.is_between_cards());
    let moving: Vec<_> = moving.map(|flight| (ends(picture, flight), flight.face.routine)).collect();
    // A message can travel between other cards than those of its nodes.
    let blocked = flights.iter().filter(|flight| cuts.blocks(flight.name.from.into(), flight.name.to.into()));
    let blocked: Vec<_> = blocked.map(|flight| ends(picture, flight)).collect();
    let is_cut = |(from, to)| cuts.blocks(from, to) || blocked.contains(&(from, to));
    let is_down =
        |card: NodeId| frame.nodes.get(card.index()).is_some_and(|node| node.health == Health::Crashed);
    let plain = picture.links.iter().filter(|link| !link.is_arrow).count();
    for (nth, link) in links.iter().enumerate() {
        let Some(route) = Route::between(layout, link.ends.0, link.ends.1) else { continue };
        let a = NodeId(link.ends.0.min(link.ends.1).0);
        let b = NodeId(link.ends.0.max(link.ends.1).0);
        let back = (link.ends.1, link.ends.0);
        let is_used = moving.iter().any(|(ends, _)| *ends == link.ends || *ends == back);
        let [goes, returns] = [link.ends, back].map(|ends| moving.contains(&(ends, false)));
        let is_spare = plain > STANDING_MAX && !is_used && traffic.get(&(a, b)).is_none();
        // A passing line that has to run beneath other cards would seem to join them.
        if nth >= picture.links.len() && !is_faint && !route.is_clear(layout, link.ends) {
            continue;
        }
        let is_blocked = is_cut(link.ends) || is_cut(back);
        // A working line that runs through another side would seem to breach the wall.
        let meets_wall = || cuts.lines.iter().any(|line| !line.single && line.crossing(&route).is_some());
        if !(is_blocked || is_faint || link.is_arrow || goes || returns) && meets_wall() {
            continue;
        }
        let is_idle = is_spare || is_down(a) || is_down(b);
        let is_dimmed = light.dims_link((a, b));
        let is_open = !is_dimmed && !is_blocked;
        if is_open && link.is_arrow && !is_down(a) && !is_down(b) {
            bold_arrow(&mut out, &route);
            continue;
        }
        let kind = match () {
            () if is_dimmed => "link dimmed",
            () if is_blocked => "link is-cut",
            () if is_faint => "link faint",
            () if is_idle && link.hue.is_some() => "link hued idle",
            () if is_idle => "link idle",
            () if link.is_dashed => "link dashed",
            () if link.hue.is_some() => "link hued",
            () if goes || returns => "link active",
            () => "link",
        };
        let busy =
            traffic.get(&(a, b)).map(|level| ["busy1", "busy2", "busy3", "busy4"][usize::from(level - 1)]);
        // Faint lines are too many to check, and leave words legible.
        let data = if is_faint || words.is_empty() { route.path() } else { path_around(&route, words) };
        out.path(data, (kind, link.hue.map(hue).or(busy).unwrap_or_default()));
        if is_open && !is_idle {
            for (route, _) in [(route, goes), (route.reversed(), returns)].iter().filter(|(_, is_on)| *is_on)
            {
                out.arrowhead(route.at(0.94), route.at(1.0), (9.0, 4.0), ("link-head", ""));
            }
        }
    }
    out
}

fn path_around(route: &Route, words: &[Rect]) -> String {
    let points: Vec<Point> = Route::shares().map(|share| route.at(share)).collect();
    interrupted(&points, words).unwrap_or_else(|| route.path())
}

fn bold_arrow(out: &mut Shapes, route: &Route) {
    let way = (route.at(1.0) - route.at(0.94)).unit();
    let base = route.at(1.0) - way * 12.0;
    // The line ends inside the head, or it would blunt the tip.
    let line = match *route {
        Route::Straight(start, _) => Route::Straight(start, base),
        Route::Curve([start, first, second, _]) => Route::Curve([start, first, second, base]),
        Route::Corners(_) => *route,
    };
    out.path(line.path(), ("link arrow", ""));
    out.arrowhead(route.at(0.94), route.at(1.0), (12.0, 7.0), ("link-head", ""));
}

/// Returns the pair of nodes whose route is nearest to `at`, if any is within `radius`.
pub fn nearest_link(layout: &Layout, nodes: usize, at: Point, radius: f64) -> Option<(NodeId, NodeId)> {
    let pairs = (0..nodes).flat_map(|a| (a + 1..nodes).map(move |b| (NodeId::from(a), NodeId::from(b))));
    let distance = |(a, b): (NodeId, NodeId)| {
        let route = Route::between(layout, CardId::from(a), CardId::from(b))?;
        let pieces = Route::shares().zip(Route::shares().skip(1));
        let distances =
            pieces.map(|(from, to)| super::geometry::distance_to_segment(at, route.at(from), route.at(to)));
        Some((distances.fold(f64::MAX, f64::min), (a, b)))
    };
    let near = pairs.filter_map(distance).filter(|(distance, _)| *distance <= radius);
    near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, pair)| pair)
}
