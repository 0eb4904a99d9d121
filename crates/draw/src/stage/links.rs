//! Draws the links between nodes, and the cuts across them.

use super::cut_line::{CutLine, PILL};
use super::geometry::{Point, distance_to_segment, path};
use super::in_flight::LinkTraffic;
use super::layout::Layout;
use crate::class::class;
use crate::numbers::{px, translate};
use netsplit_core::player::Player;
use netsplit_core::player::network_links::is_link_cut;
use netsplit_sim::{Cut, CutId, Frame, NodeId, SortedSet, StagePosition};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

/// With more than this many nodes on the ring, links are drawn faintly.
const FAINT: usize = 12;
/// With more than this many nodes on the ring, only links that carry a message are drawn. See also [`FAINT`].
const HIDDEN: usize = 20;

/// The appearance of a link.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkLook {
    /// One endpoint of the link.
    pub a: NodeId,
    /// The other endpoint of the link.
    pub b: NodeId,
    /// Whether a cut blocks messages on this link in either direction.
    pub cut: bool,
    /// Whether the link is dimmed because a spotlight is on something else.
    pub dim: bool,
    /// Whether the link is drawn faintly to reduce clutter.
    pub faint: bool,
    /// The traffic level, from 0 to 4.
    pub busy: u8,
}

/// Returns the links to draw: those between connected nodes on the ring (unless there are too many nodes),
/// those between neighbours in a row, and any that carry a message.
pub fn links(
    player: &Player,
    busy: &LinkTraffic,
    used: impl Iterator<Item = (NodeId, NodeId)>,
) -> Vec<LinkLook> {
    let frame = player.frame();
    let ring: Vec<NodeId> =
        frame.nodes.iter().filter(|node| node.place == StagePosition::Ring).map(|node| node.id).collect();
    let mut pairs: SortedSet<(NodeId, NodeId)> = SortedSet::default();
    let mut link = |a: NodeId, b: NodeId| {
        if player.world().are_linked(a, b) {
            pairs.insert((a, b), ());
        }
    };
    if ring.len() <= HIDDEN {
        for (i, a) in ring.iter().enumerate() {
            ring[i + 1..].iter().for_each(|b| link(*a, *b));
        }
    }
    row(&frame).windows(2).for_each(|pair| link(pair[0], pair[1]));
    // In a partition found by the search, two cut lines can lie between a client and the nodes on its side,
    // so explicitly draw the links between the client and those nodes.
    if player.lab().program().is_some() && !frame.cuts.is_empty() {
        for client in frame.nodes.iter().filter(|node| node.place == StagePosition::Side) {
            let reachable = ring.iter().filter(|node| !is_link_cut(&frame.cuts, client.id, **node));
            reachable.for_each(|node| link(client.id.min(*node), client.id.max(*node)));
        }
    }
    let crowded = busy.iter().map(|(pair, _)| *pair);
    crowded.chain(used).for_each(|pair| pairs.insert(pair, ()));
    // A hash ring draws its own lines, which routine traffic must not drown out.
    let has_hash_ring = frame.nodes.iter().any(|node| node.view.hash_ring.is_some());
    let notable = has_hash_ring.then(|| notable_links(player));
    let is_background = |a, b| notable.as_ref().is_some_and(|notable| !notable.contains(&(a, b)));
    let look = |(a, b)| LinkLook {
        a,
        b,
        cut: is_link_cut(&frame.cuts, a, b),
        dim: false,
        faint: ring.len() > FAINT || is_background(a, b),
        busy: busy.get(&(a, b)).copied().filter(|_| !is_background(a, b)).unwrap_or(0),
    };
    pairs.into_iter().map(|(pair, ())| look(pair)).collect()
}

/// Returns the links that carry a non-routine message. Each link is a pair of endpoints, with the lower ID
/// first.
fn notable_links(player: &Player) -> Vec<(NodeId, NodeId)> {
    let notable = player.messages_in_flight(0).into_iter().filter(|(_, message)| !message.style.routine);
    notable
        .map(|(_, message)| message.name)
        .map(|name| (name.from.min(name.to), name.from.max(name.to)))
        .collect()
}

/// Returns the nodes in order if they form a row, with one node per column. If any column has several nodes,
/// the result is empty, because a node in a tiered layout has no single neighbour on each side.
fn row(frame: &Frame) -> Vec<NodeId> {
    let column =
        |place: StagePosition| if let StagePosition::Column(column) = place { Some(column) } else { None };
    let nodes: Vec<(u8, NodeId)> =
        frame.nodes.iter().filter_map(|node| Some((column(node.place)?, node.id))).collect();
    let single = nodes.windows(2).all(|pair| pair[0].0 < pair[1].0);
    if single { nodes.into_iter().map(|(_, node)| node).collect() } else { Vec::new() }
}

/// Returns the link nearest to `at`, if any is within `radius`.
pub fn nearest_link(layout: &Layout, at: Point, radius: f64) -> Option<(NodeId, NodeId)> {
    let count = layout.spots.len();
    let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
    let far = |(a, b): (usize, usize)| distance_to_segment(at, layout.spots[a].at, layout.spots[b].at);
    let near = pairs.map(|pair| (far(pair), pair)).filter(|(far, _)| *far <= radius);
    near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, (a, b))| (NodeId::from(a), NodeId::from(b)))
}

/// The input to [`lines`].
#[derive(PartialEq)]
pub struct LinksProps {
    pub links: Rc<Vec<LinkLook>>,
    pub layout: Rc<Layout>,
    /// The link that a click would cut or restore.
    pub aimed: Option<(NodeId, NodeId)>,
}

/// Draws the links.
pub fn lines(props: &LinksProps) -> Html {
    let draw = |link: &LinkLook| {
        let (Some(a), Some(b)) =
            (props.layout.spots.get(link.a.index()), props.layout.spots.get(link.b.index()))
        else {
            return Html::default();
        };
        let way = (b.at - a.at).unit();
        let (from, to) = (a.at + way * a.radius, b.at - way * b.radius);
        let busy = (link.busy > 0).then(|| format!("busy{}", link.busy));
        let class = class!(
            "link",
            link.cut.then_some("is-cut"),
            link.faint.then_some("faint"),
            busy,
            link.dim.then_some("dimmed")
        );
        html! { <path key={format!("{}-{}", link.a.0, link.b.0)} {class} d={path(&[from, to], false)} /> }
    };
    let aimed = props.aimed.and_then(|(a, b)| {
        let (a, b) = (props.layout.spots.get(a.index())?, props.layout.spots.get(b.index())?);
        Some(html! { <path key="aimed" class="link aimed" d={path(&[a.at, b.at], false)} /> })
    });
    html! { <g class="links">{ for props.links.iter().map(draw) }{ aimed }</g> }
}

/// The input to [`cuts`].
#[derive(PartialEq)]
pub struct CutsProps {
    pub cut_lines: Rc<Vec<CutLine>>,
    pub layout: Rc<Layout>,
    pub selected: Option<CutId>,
}

/// Draws the cut lines and tints the sides.
pub fn cuts(props: &CutsProps) -> Html {
    // Only the latest partition is tinted, because overlapping tints would be unreadable.
    let tinted = props.cut_lines.iter().rev().find(|cut_line| !cut_line.single);
    let pad = props.layout.spots.first().map_or(40.0, |spot| spot.rim() + 16.0);
    let patch = |(i, points): (usize, &Vec<Point>)| match points[..] {
        [] => Html::default(),
        [at] => {
            html! { <circle key={i} cx={px(at.x)} cy={px(at.y)} r={px(pad)} stroke-width="0" /> }
        }
        _ => html! { <path key={i} d={path(points, true)} stroke-width={px(2.0 * pad)} /> },
    };
    // If a side consists of several patches, only the tint shows that they belong together.
    let is_scattered = tinted.is_some_and(|cut_line| cut_line.tints.iter().any(|patches| patches.len() > 1));
    let scattered = if is_scattered { " scattered" } else { "" };
    let side = |(i, patches): (usize, &Vec<Vec<Point>>)| {
        html! { <g key={i} class={format!("hull side-{}{scattered}", i % 4)}>{ for patches.iter().enumerate().map(patch) }</g> }
    };
    let line = |cut_line: &CutLine| {
        let class = class!("seam", (props.selected == Some(cut_line.id)).then_some("chosen"));
        html! {
            <g key={cut_line.id.to_string()} {class} data-cut={cut_line.id.to_string()}>
                { for cut_line.lines.iter().enumerate().map(|(i, line)| html! { <path key={i} d={path(line, false)} /> }) }
                { cut_line.arrow.map(one_way) }
            </g>
        }
    };
    html! {
        <g class="cuts">
            <g class="hulls">{ for tinted.iter().flat_map(|cut_line| cut_line.tints.iter().enumerate().map(side)) }</g>
            { for props.cut_lines.iter().map(line) }
        </g>
    }
}

/// Draws the symbol of a one-way cut: an arrow that ends at a bar.
fn one_way((at, way): (Point, Point)) -> Html {
    let angle = libm::atan2(way.y, way.x).to_degrees();
    html! {
        <g class="one-way" transform={format!("{} rotate({})", translate(at.x, at.y), px(angle))}>
            <circle r="15" /><path d="M-9 0H6M1 -5L6 0L1 5M9.5 -6V6" />
        </g>
    }
}

/// The input to [`pills`].
#[derive(PartialEq)]
pub struct PillsProps {
    /// The active cuts.
    pub cuts: Vec<Cut>,
    /// The geometry of each cut, in the same order as `cuts`.
    pub cut_lines: Rc<Vec<CutLine>>,
    /// The nodes' names.
    pub names: Vec<String>,
    /// The text scale.
    pub unit: f64,
    /// Called when the reader heals a cut.
    pub on_heal: Callback<CutId>,
}

/// Draws the buttons that heal cuts. They must be layered on top of everything else.
pub fn pills(props: &PillsProps) -> Html {
    let pill = |(cut, cut_line): (&Cut, &CutLine)| {
        let id = cut.id;
        let on_heal = props.on_heal.clone();
        let heal = Callback::from(move |_: MouseEvent| on_heal.emit(id));
        let on_heal = props.on_heal.clone();
        let key = Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                on_heal.emit(id);
            }
        });
        let (words, spoken) = (face_words(cut.one_way), pill_words(cut, &props.names));
        html! {
            <g key={id.to_string()} class={if cut_line.single { "pill tick" } else { "pill" }} role="button" tabindex="0"
                aria-label={spoken} onclick={heal} onkeydown={key}>{ face(cut_line, props.unit, words) }</g>
        }
    };
    html! { <g class="pills">{ for props.cuts.iter().zip(props.cut_lines.iter()).map(pill) }</g> }
}

/// Returns the visible text of a cut's button. The button's accessible name contains the same words.
pub fn face_words(one_way: bool) -> &'static str {
    if one_way { t!("Heal cut") } else { t!("Heal partition") }
}

/// Returns the accessible name of a cut's button. The visible text is inserted through a placeholder, which
/// ensures that it is part of the name in every language.
pub fn pill_words(cut: &Cut, names: &[String]) -> String {
    let face = face_words(cut.one_way);
    let sides = cut.sides.iter().map(|side| side.names_or_count(names));
    if cut.one_way {
        return t!("{face} from {way}", face, way = way_words(sides));
    }
    let sides = sides.reduce(|one, other| t!("{one} and {other}", one, other)).unwrap_or_default();
    t!("{face} between {sides}", face, sides)
}

/// Describes the direction that a one-way cut blocks, as in `n1 to n2 n3`.
pub fn way_words(sides: impl Iterator<Item = String>) -> String {
    sides.reduce(|from, to| t!("{from} to {to}", from, to)).unwrap_or_default()
}

/// Draws a cut's button, or only a click target if the cut affects a single link.
pub fn face(cut_line: &CutLine, unit: f64, words: &'static str) -> Html {
    if cut_line.single {
        let at = cut_line
            .lines
            .first()
            .map_or(Point::default(), |line| line[0].towards(line[line.len() - 1], 0.5));
        return html! { <circle cx={px(at.x)} cy={px(at.y)} r="14" /> };
    }
    let (rect, middle) = (cut_line.pill, cut_line.pill.middle());
    html! {
        <>
            <rect x={px(rect.at.x)} y={px(rect.at.y)} width={px(rect.width)}
                height={px(rect.height)} rx={px(PILL.1 * unit / 2.0)} />
            <text x={px(middle.x)} y={px(middle.y + 4.5 * unit)}>{ words }</text>
        </>
    }
}
