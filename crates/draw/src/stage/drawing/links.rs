//! Draws the lines between cards: those that the picture asks for, and those that carry a message.

use crate::stage::content::look::Highlights;
use crate::stage::cuts::Cuts;
use crate::stage::layout::Layout;
use crate::stage::messages::in_flight::{Emphasis, Flight, LinkTraffic};
use crate::stage::primitives::geometry::{Point, distance_to_segment, length};
use crate::stage::primitives::kind::{Kind, LinkState};
use crate::stage::primitives::shape::{Shapes, hue};
use crate::stage::route::Route;
use netsplit_sim::{CardId, Figure, Frame, Health, Link, MessageId, NodeId, Payload, Picture};

/// With more lines than this, they are all drawn faintly.
const FAINT: usize = 24;
/// If a picture has more lines of its own than this, those that carry nothing recede.
const STANDING_MAX: usize = 6;
/// The length of an arrowhead and half its width, on a plain line and on a bold one, in px.
const HEAD_LENGTH: f64 = 9.0;
const HEAD_WING: f64 = 4.0;
const BOLD_HEAD_LENGTH: f64 = 12.0;
const BOLD_HEAD_WING: f64 = 7.0;

type Ends = (CardId, CardId);

/// Returns the cards between which a message travels. It uses a node's own card if the one that its payload names
/// isn't on the stage, or is on another island.
pub fn ends(layout: &Layout, cuts: &Cuts, payload: Option<&Payload>, message: MessageId) -> Ends {
    let nodes: Ends = (message.from.into(), message.to.into());
    let wanted = payload.and_then(|payload| payload.route).unwrap_or(nodes);
    let end =
        |card, node| if layout.spot(card).is_some() && !cuts.are_apart(card, node) { card } else { node };
    (end(wanted.0, nodes.0), end(wanted.1, nodes.1))
}

/// A message on its way between two cards.
struct Load {
    ends: Ends,
    is_blocked: bool,
    /// Whether its line points the way.
    has_arrow: bool,
    is_subject: bool,
}

fn loads(picture: &Picture, layout: &Layout, cuts: &Cuts, flights: &[Flight]) -> Vec<Load> {
    let load = |flight: &Flight| {
        let payload = picture.payloads.iter().find(|(number, _)| *number == flight.number);
        Load {
            ends: ends(layout, cuts, payload.map(|(_, payload)| payload), flight.name),
            is_blocked: cuts.blocks(flight.name.from.into(), flight.name.to.into()),
            has_arrow: !flight.face.routine
                && !flight.message_dot.gone
                && flight.emphasis != Emphasis::Receding,
            is_subject: flight.emphasis == Emphasis::Subject && !flight.message_dot.gone,
        }
    };
    flights.iter().filter(|flight| !flight.ends_in_gutter(cuts)).map(load).collect()
}

/// Returns the lines to draw. Only a message that a one-way cut lets through has a line across a gutter.
fn all(picture: &Picture, cuts: &Cuts, loads: &[Load], traffic: &LinkTraffic) -> Vec<Link> {
    let mut links = picture.links.clone();
    links.retain(|link| !cuts.are_apart(link.ends.0, link.ends.1));
    // If the picture has lines of its own, those already show where the traffic goes.
    // Across a hash ring, most traffic is upkeep that the picture hides.
    let has_ring = picture.figures.iter().any(|figure| matches!(figure, Figure::HashRing(_)));
    let busy = traffic.iter().filter(|_| picture.links.is_empty() && !has_ring);
    let busy = busy.map(|((a, b), _)| ((*a).into(), (*b).into())).filter(|(a, b)| !cuts.are_apart(*a, *b));
    for (a, b) in loads.iter().map(|load| load.ends).chain(busy) {
        if !links.iter().any(|link| link.ends == (a, b) || link.ends == (b, a)) {
            links.push(Link::new(a, b));
        }
    }
    links
}

pub fn draw(
    picture: &Picture,
    layout: &Layout,
    frame: &Frame,
    cuts: &Cuts,
    flights: &[Flight],
    traffic: &LinkTraffic,
    light: &Highlights,
) -> Shapes {
    if crate::stage::figures::bus_level(picture, layout).is_some() {
        return Shapes::default();
    }
    let loads = loads(picture, layout, cuts, flights);
    let links = all(picture, cuts, &loads, traffic);
    // Lines would distract from a hash ring or a block tree.
    let has_figure =
        picture.figures.iter().any(|figure| matches!(figure, Figure::BlockTree { .. } | Figure::HashRing(_)));
    let is_faint = links.len() > FAINT || has_figure;
    let is_down =
        |card: NodeId| frame.nodes.get(card.index()).is_some_and(|node| node.health == Health::Crashed);
    let plain = picture.links.iter().filter(|link| !link.is_arrow).count();

    let mut out = Shapes::default();
    for link in &links {
        let Some(route) = Route::clear(layout, link.ends.0, link.ends.1) else { continue };
        let a = NodeId(link.ends.0.min(link.ends.1).0);
        let b = NodeId(link.ends.0.max(link.ends.1).0);
        let back = (link.ends.1, link.ends.0);
        let own = || loads.iter().filter(|load| load.ends == link.ends || load.ends == back);
        let is_subject = own().any(|load| load.is_subject);
        let points = |load: &&Load| if is_subject { load.is_subject } else { load.has_arrow && !is_faint };
        let [goes, returns] =
            [link.ends, back].map(|ends| own().filter(points).any(|load| load.ends == ends));
        let is_used = own().next().is_some();
        let is_spare = plain > STANDING_MAX && !is_used && traffic.get(&(a, b)).is_none();
        let is_cut = cuts.blocks(a.into(), b.into()) || cuts.blocks(b.into(), a.into());
        let is_blocked = if is_used { own().any(|load| load.is_blocked) } else { is_cut };
        let is_idle = is_spare || is_down(a) || is_down(b);
        let is_dimmed = light.dims_link((a, b));
        let is_open = !is_dimmed && !is_blocked;
        if is_open && link.is_arrow && !is_down(a) && !is_down(b) {
            bold_arrow(&mut out, &route);
            continue;
        }
        let state = match () {
            () if is_dimmed => LinkState::Dimmed,
            () if is_blocked => LinkState::Cut,
            () if is_subject && !is_idle => LinkState::Subject,
            () if is_faint => LinkState::Faint,
            () if is_idle && link.hue.is_some() => LinkState::HuedIdle,
            () if is_idle => LinkState::Idle,
            () if link.is_dashed => LinkState::Dashed,
            () if link.hue.is_some() => LinkState::Hued,
            () if goes || returns => LinkState::Active,
            () => LinkState::Plain,
        };
        let busy =
            traffic.get(&(a, b)).map(|level| ["busy1", "busy2", "busy3", "busy4"][usize::from(level - 1)]);
        let kind = Kind::Link { state, is_busy: link.hue.is_none() && busy.is_some() };
        out.path(route.path(), (kind, link.hue.map(hue).or(busy).unwrap_or_default()));
        for (route, has_arrow) in [(route, goes), (route.reversed(), returns)] {
            if has_arrow && is_open && !is_idle {
                arrowhead(&mut out, &route, is_subject);
            }
        }
    }
    out
}

fn arrowhead(out: &mut Shapes, route: &Route, is_subject: bool) {
    let style = (Kind::Ornament("link-head"), if is_subject { "subject" } else { "" });
    let tip = route.at(1.0);
    out.arrowhead(tip - route.direction_at(1.0), tip, HEAD_LENGTH, HEAD_WING, style);
}

fn bold_arrow(out: &mut Shapes, route: &Route) {
    // The line ends inside the head, or it would blunt the tip.
    let line = route.part(0.0, (1.0 - BOLD_HEAD_LENGTH / length(&route.points())).max(0.0));
    out.path(line.path(), (Kind::Link { state: LinkState::Arrow, is_busy: false }, ""));
    let style = (Kind::Ornament("link-head"), "");
    out.arrowhead(line.at(1.0), route.at(1.0), BOLD_HEAD_LENGTH, BOLD_HEAD_WING, style);
}

/// Returns the pair of nodes whose route is nearest to `at`, if any is within `radius`.
pub fn nearest_link(layout: &Layout, nodes: usize, at: Point, radius: f64) -> Option<(NodeId, NodeId)> {
    let pairs = (0..nodes).flat_map(|a| (a + 1..nodes).map(move |b| (NodeId::from(a), NodeId::from(b))));
    let distance = |(a, b): (NodeId, NodeId)| {
        let points = Route::between(layout, CardId::from(a), CardId::from(b))?.points();
        let distances = points.windows(2).map(|piece| distance_to_segment(at, piece[0], piece[1]));
        Some((distances.fold(f64::MAX, f64::min), (a, b)))
    };
    let near = pairs.filter_map(distance).filter(|(distance, _)| *distance <= radius);
    near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, pair)| pair)
}
