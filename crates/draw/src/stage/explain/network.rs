//! Explains links and cuts, and the rings that a lesson draws around nodes.

use super::marks::Mark;
use super::words::{Context, Words};
use crate::stage::primitives::kind::{Kind, LinkState, Stub};
use netsplit_sim::{CutId, NodeId, NodeSet, names_in_words};
use netsplit_text::t;

/// A sentence names at most this many nodes of a side, and counts any more.
const NAMES_MAX: usize = 5;

pub fn link(mark: &Mark, cx: &Context) -> Option<Words> {
    if matches!(mark.kind, Kind::NodeRing | Kind::Text) {
        let title = if mark.kind == Kind::Text { mark.label() } else { t!("Group of nodes").to_owned() };
        return Some(Words::quoting(
            &title,
            t!("The coloured band joins the nodes that belong together here."),
            cx,
        ));
    }
    let Kind::Link { state, is_busy } = mark.kind else { return None };
    let [start, end] = mark.ends();
    let from = cx.name(cx.card_near(start)?);
    let to = cx.name(cx.card_near(end)?);
    let sentence = match state {
        LinkState::Arrow => {
            t!("A bold arrow shows the usual direction, which is from {from} to {to}.", from, to)
        }
        LinkState::Dashed => {
            t!("This link is dashed because the data itself doesn't flow along it now.").to_owned()
        }
        LinkState::Idle | LinkState::HuedIdle => {
            t!("This link is faint because it isn't in use, or because one of its ends is down.").to_owned()
        }
        _ if is_busy => {
            t!("The thicker this link, the more messages cross it too quickly to be drawn.").to_owned()
        }
        LinkState::Active => {
            t!("A message is on this link, and the arrowhead points to its receiver.").to_owned()
        }
        _ => t!("Whatever {from} and {to} send each other travels along this line.", from, to),
    };
    Some(Words::new(t!("Link between {from} and {to}", from, to), sentence))
}

pub fn cut(mark: &Mark, cx: &Context) -> Option<Words> {
    Some(match mark.kind {
        Kind::OneWaySign => Words::new(
            t!("One-way cut"),
            t!("Messages are blocked in the direction of the arrow, but still get \
                through the other way."),
        ),
        Kind::Link { state: LinkState::Cut, .. } | Kind::Stub(Stub::Stopped) => {
            Words::new(t!("Blocked link"), t!("A cut blocks messages here, and their senders aren't told."))
        }
        Kind::Seam => tear(mark, cx),
        Kind::Stub(Stub::Beyond) => Words::new(
            t!("Blocked link"),
            t!("The blocked messages were meant for {node}.", node = cx.name(cx.card_near(mark.ends()[1])?)),
        ),
        Kind::Stub(Stub::Start) => Words::new(
            t!("Blocked link"),
            t!(
                "{node} sends messages to the other side, but the partition stops them.",
                node = cx.name(cx.card_near(mark.ends()[0])?)
            ),
        ),
        Kind::StubEnd => Words::new(
            t!("Blocked messages"),
            t!("Messages to the other side of the partition end at this cross."),
        ),
        Kind::Island { .. } | Kind::SideMark | Kind::Text if mark.attribute("data-side").is_some() => {
            side(mark, cx)
        }
        Kind::SideMark | Kind::LaneTint => Words::new(
            t!("One side of the partition"),
            t!("Nodes with the same colour and symbol are on the same side."),
        ),
        _ => return None,
    })
}

pub fn names(nodes: &NodeSet, cx: &Context) -> String {
    if nodes.len() > NAMES_MAX {
        return t!("{count} nodes", count = nodes.len());
    }
    names_in_words(&nodes.iter().map(|node| cx.name(node)).collect::<Vec<_>>())
}

fn tear(mark: &Mark, cx: &Context) -> Words {
    let id: Option<CutId> = mark.attribute("data-cut").and_then(|id| id.parse().ok());
    let Some(cut) = cx.stage.moment.frame.cuts.iter().find(|cut| Some(cut.id) == id) else {
        return Words::new(
            t!("Network partition"),
            t!("For as long as this line runs, a partition separated the lanes on its two sides."),
        );
    };
    let is_shown = |node: &NodeId| cx.stage.picture.cards.is_empty() || cx.stage.layout.spot(*node).is_some();
    let sides = cut.sides.iter().map(|side| side.iter().filter(is_shown).collect::<NodeSet>());
    let sides: Vec<String> = sides.filter(|side| !side.is_empty()).map(|side| names(&side, cx)).collect();
    match &sides[..] {
        [from, to] if cut.one_way => Words::new(
            t!("One-way cut"),
            t!("Messages from {from} can't reach {to}, but the other direction still works.", from, to),
        ),
        _ => Words::new(
            t!("Network partition"),
            t!("No message gets from one of these sides to another: {sides}.", sides = sides.join("; ")),
        ),
    }
}

fn side(mark: &Mark, cx: &Context) -> Words {
    let short = cx.stage.moment.names.short;
    let node = |name: &str| short.iter().position(|known| known == name).map(NodeId::from);
    let members: NodeSet =
        mark.attribute("data-side").unwrap_or_default().split(' ').filter_map(node).collect();
    let title = t!("One side of the partition");
    if members.is_empty() {
        return Words::new(title, t!("The heading says what the nodes on this side can still do."));
    }
    Words::new(
        title,
        t!(
            "This side contains {nodes}, and the heading says what still works here.",
            nodes = names(&members, cx)
        ),
    )
}
