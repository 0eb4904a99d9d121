//! Draws the stage as a static figure, which looks the same as on the page but isn't interactive.

use super::badges::{badges, plates, rects};
use super::cut_line::{CutLine, beside_pills, cut_lines};
use super::dials::dials;
use super::hash_ring::{HashRingProps, hash_ring};
use super::in_flight::{self, Flight};
use super::layout::Layout;
use super::links::{CutsProps, LinksProps, cuts, face, lines, links, way_words};
use super::look::{Caption, Emphasis, Highlights, NodeLook, captions, obstacles, plan, tone_class};
use super::rings::rings;
use super::swarm;
use super::{messages, seat, shapes};
use crate::class::class;
use crate::describe;
use crate::numbers::translate;
use netsplit_core::player::Player;
use netsplit_sim::{Cut, NodeFrame, NodeSet};
use netsplit_text::{t, tn};
use std::rc::Rc;
use yew::prelude::*;

/// The top and bottom margins of a figure. They are small because no controls overlay the figure.
pub const INSETS: (f64, f64) = (8.0, 8.0);

/// Describes the stage in words, leaving out anything that the lesson hides.
pub fn about(player: &Player, light: &Highlights) -> String {
    let (frame, names) = (player.frame(), player.node_names());
    if frame.is_swarm() {
        return format!("{}.", swarm::marks::census(&frame));
    }
    let nodes = frame.nodes.iter().filter(|node| !light.hides(node.id));
    let nodes = nodes.map(|node| NodeLook::of(node, names).spoken);
    let mut out = format!("{}.", nodes.collect::<Vec<_>>().join("; "));
    let mut flights = player.messages_in_flight(0);
    flights.retain(|(_, message)| !light.hides_link((message.name.from, message.name.to)));
    let (routine, others): (Vec<_>, Vec<_>) =
        flights.into_iter().map(|(_, message)| message).partition(|message| message.style.routine);
    for message in others {
        out += &format!(" {}.", describe::message_caption(message, names)[0]);
    }
    if !routine.is_empty() {
        let count = routine.len() as u64;
        out += " ";
        out += &tn!(count, "{n} routine message in flight.", "{n} routine messages in flight.");
    }
    for cut in &frame.cuts {
        out += " ";
        out += &cut_words(cut, names);
    }
    out
}

/// Describes a cut in one sentence.
fn cut_words(cut: &Cut, names: &[String]) -> String {
    let side =
        |side: &NodeSet| side.iter().map(|node| describe::name(names, node)).collect::<Vec<_>>().join(" ");
    let sides = cut.sides.iter().map(side);
    if cut.one_way {
        return t!("One-way cut: {sides}.", sides = way_words(sides));
    }
    t!("Partition: {sides}.", sides = sides.collect::<Vec<_>>().join(" | "))
}

/// Draws the stage at the current instant. `size` is in pixels, `insets` are the top and bottom margins,
/// `big` enlarges the drawing for a slide, and `light` holds the lesson's highlights.
pub fn drawing(player: &Player, size: (f64, f64), insets: (f64, f64), big: bool, light: &Highlights) -> Html {
    let frame = player.frame();
    if frame.is_swarm() {
        return swarm::figure::figure(player, size, insets, big);
    }
    let layout = Rc::new(plan(&frame, size, big, insets, light.words).arrange_without(&light.hidden));
    let look = |node: &NodeFrame| NodeLook::on_stage(node, player, light);
    let looks: Vec<NodeLook> = frame.nodes.iter().map(look).collect();
    let plates = plates(&layout, &looks);
    let captions = captions(&layout, &looks, &rects(&plates), None);
    let walls = obstacles(&layout, &looks, &rects(&plates), &captions);
    let cut_lines = Rc::new(cut_lines(&frame.cuts, &layout, &walls));
    let mut flights = in_flight::flights(player, &layout, &frame.cuts, &cut_lines, false);
    flights.retain(|flight| !light.hides_link(flight.link()));
    let labels = in_flight::labels(&flights, &layout, &beside_pills(&walls, &cut_lines), None, None);
    html! {
        <>
            { shapes::hatch() }
            { rings(&light.rings, &layout) }
            { hash_ring(&HashRingProps::of(&frame, player.node_names(), &layout)) }
            { cuts(&CutsProps { cut_lines: cut_lines.clone(), layout: layout.clone(), selected: None }) }
            { wires(player, &layout, &flights, light) }
            { messages::message_dots(&flights, player.node_names(), &layout, None) }
            { messages::labels(&labels, layout.unit) }
            { for looks.iter().zip(&captions).map(|(look, caption)| node(look, caption.as_ref(), &layout)) }
            { messages::arcs(&frame, &looks, &layout, player.playhead_time_us()) }
            { dials(&looks, &layout, player.playhead_time_us()) }
            { badges(&plates, layout.unit, player.playhead_time_us()) }
            { for cut_lines.iter().filter(|cut_line| !cut_line.single).map(|cut_line| sign(cut_line, layout.unit)) }
        </>
    }
}

fn wires(player: &Player, layout: &Rc<Layout>, flights: &[Flight], light: &Highlights) -> Html {
    let mut links = links(player, &in_flight::LinkTraffic::default(), flights.iter().map(Flight::link));
    links.retain(|link| !light.hides_link((link.a, link.b)));
    lines(&LinksProps { links: Rc::new(links), layout: layout.clone(), aimed: None })
}

/// Draws a node at its position, together with its cells and caption.
pub fn node(look: &NodeLook, caption: Option<&Caption>, layout: &Layout) -> Html {
    let Some(spot) = layout.spots.get(look.node.index()).filter(|_| look.lit != Emphasis::Hidden) else {
        return Html::default();
    };
    html! {
        <g>
            <g class={class!("node", tone_class(look.glyph.tone), look.health.as_str())} transform={translate(spot.at.x, spot.at.y)}>
                { seat::disc(look, spot, false, layout.unit) }
            </g>
            { seat::beside(look, spot, layout, false, caption) }
        </g>
    }
}

fn sign_words(one_way: bool) -> &'static str {
    if one_way { t!("one-way cut") } else { t!("split") }
}

/// Draws the sign that labels a cut. On the interactive page, this is the cut's button.
fn sign(cut_line: &CutLine, unit: f64) -> Html {
    html! { <g class="pill">{ face(cut_line, unit, sign_words(cut_line.one_way)) }</g> }
}
