//! The legend, which explains only the symbols that are currently on the stage.

use super::geometry::Point;
use super::look::tone_class;
use super::shapes;
use crate::class::class;
use netsplit_core::player::Player;
use netsplit_sim::{DeliveryStatus, GlyphShape, Health, Label, MessageRole, SortedSet, Tone};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// An entry in the legend.
#[derive(Clone, Debug, PartialEq)]
pub enum LegendItem {
    /// A node's role.
    Role(Label, GlyphShape, Tone),
    /// A health state other than up.
    State(Health),
    /// A node with a Byzantine fault.
    Byzantine,
    /// The countdown arc around a node.
    Countdown,
    /// A committed (`true`) or uncommitted (`false`) cell.
    Cell(bool),
    /// A message, with its role, colour and kind.
    Message(MessageRole, Tone, Label),
    /// A lost message.
    Lost,
    Cut,
    /// The arrow from a node to its successor on a hash ring.
    Successor,
    /// A line to a node further round a hash ring.
    Shortcut,
    /// An arc of a hash ring.
    OwnedArc,
    /// A key on a hash ring.
    StoredKey,
}

/// Returns the legend entries for the symbols that are currently on the stage.
pub fn legend_items(player: &Player) -> Vec<LegendItem> {
    let frame = player.frame();
    let mut items = Vec::new();
    let mut add = |item: LegendItem| {
        if !items.contains(&item) {
            items.push(item);
        }
    };
    for node in frame.nodes.iter().filter(|node| node.health != Health::Crashed) {
        add(LegendItem::Role(node.glyph.role, node.glyph.shape, node.glyph.tone));
    }
    for node in &frame.nodes {
        if node.health != Health::Up {
            add(LegendItem::State(node.health));
        }
        if node.fault.is_some() {
            add(LegendItem::Byzantine);
        }
    }
    if frame.nodes.iter().any(|node| node.countdown.is_some() && node.health == Health::Up) {
        add(LegendItem::Countdown);
    }
    let cells: SortedSet<bool> =
        frame.nodes.iter().flat_map(|node| &node.view.cells).map(|cell| cell.committed).collect();
    cells.into_iter().rev().for_each(|(committed, ())| add(LegendItem::Cell(committed)));
    for ring in frame.nodes.iter().filter_map(|node| node.view.hash_ring.as_ref()) {
        let parts = [
            (ring.successor.is_some(), LegendItem::Successor),
            (!ring.shortcuts.is_empty(), LegendItem::Shortcut),
            (!ring.points.is_empty(), LegendItem::OwnedArc),
            (!ring.stored_keys.is_empty(), LegendItem::StoredKey),
        ];
        parts.into_iter().filter(|(is_there, _)| *is_there).for_each(|(_, item)| add(item));
    }
    for (_, message) in player.messages_in_flight(0) {
        add(LegendItem::Message(message.style.form, message.style.tone, message.style.kind));
        if matches!(message.fate, DeliveryStatus::Lost(_)) {
            add(LegendItem::Lost);
        }
    }
    if !frame.cuts.is_empty() {
        add(LegendItem::Cut);
    }
    items
}

/// Renders the legend.
pub fn legend(player: &Player) -> Html {
    let items = legend_items(player);
    html! {
        <details class="key">
            <summary>{ t!(legend: "Legend") }</summary>
            <ul>{ for items.iter().map(|item| html! {
                <li key={format!("{item:?}")}>
                    <svg class="drawing stage-key" width="34" height="28" viewBox="-17 -14 34 28" aria-hidden="true">{ picture(item) }</svg>
                    <span>{ words(item) }</span>
                </li>
            }) }</ul>
        </details>
    }
}

fn picture(item: &LegendItem) -> Html {
    match item {
        LegendItem::Role(_, shape, tone) => html! {
            <g class={class!("node", tone_class(*tone))}>{ shapes::body(*shape, 11.0, false) }{ shapes::role_sign(*shape, 1.0, 0.75) }</g>
        },
        LegendItem::State(Health::Paused) => html! { <g>{ shapes::pause_mark(0.0, 0.95) }</g> },
        LegendItem::State(_) => {
            html! { <g class="node crashed">{ shapes::body(GlyphShape::Plain, 10.0, true) }{ shapes::crash_mark(6.0, 0.6) }</g> }
        }
        LegendItem::Byzantine => html! { <g>{ shapes::byzantine_mark(0.0, 0.9) }</g> },
        LegendItem::Countdown => html! { <path class="arc tone-follow" d="M0 -10A10 10 0 0 1 0 10" /> },
        LegendItem::Cell(committed) => html! {
            <g class={class!("cell", "hue1", (!committed).then_some("open"))}>
                <rect x="-11" y="-10" width="22" height="20" rx="4" /><text y="4.5">{ "1" }</text>
            </g>
        },
        LegendItem::Message(form, tone, _) => {
            html! { <g class={class!("mote", tone_class(*tone))}>{ shapes::dot(*form, 6.5) }</g> }
        }
        LegendItem::Lost => html! { <g class="mote gone">{ shapes::lost_mark(6.5) }</g> },
        LegendItem::Cut => html! { <g class="seam"><path d="M-15 6L-8 -5L0 6L8 -5L15 6" /></g> },
        LegendItem::Successor => {
            let line = [Point::new(-15.0, 0.0), Point::new(15.0, 0.0)];
            html! { <g class="hash-ring">{ shapes::arrow(&line, class!("successor", "side-0")) }</g> }
        }
        LegendItem::Shortcut => html! { <g class="hash-ring"><path class="shortcut" d="M-15 0H15" /></g> },
        LegendItem::OwnedArc => html! {
            <g class="hash-ring">
                <g class="owner hue2"><path d="M-15 0H13" stroke-width="14" /></g>
                <path class="points" d="M13 -11V7" />
            </g>
        },
        LegendItem::StoredKey => html! { <g class="hash-ring"><circle class="stored hue2" r="4.5" /></g> },
    }
}

fn words(item: &LegendItem) -> String {
    match item {
        LegendItem::Role(role, ..) => role.text().to_owned(),
        LegendItem::State(Health::Paused) => t!("paused: runs nothing, keeps its memory").to_owned(),
        LegendItem::State(health) => t!("{status}: memory lost, disk kept", status = tr(health.as_str())),
        LegendItem::Byzantine => t!("Byzantine: breaks the protocol").to_owned(),
        LegendItem::Countdown => t!("arc: time until the node's next timer fires").to_owned(),
        LegendItem::Cell(true) => t!("committed entry; point at it to see its value").to_owned(),
        LegendItem::Cell(false) => t!("entry that isn't committed yet").to_owned(),
        LegendItem::Message(MessageRole::Request, _, kind) => t!("{kind} (request)", kind = kind.text()),
        LegendItem::Message(MessageRole::Reply, _, kind) => t!("{kind} (reply)", kind = kind.text()),
        LegendItem::Message(MessageRole::Rejection, _, kind) => t!("{kind} (refusal)", kind = kind.text()),
        LegendItem::Lost => t!("lost message").to_owned(),
        LegendItem::Cut => t!("partition: messages can't pass").to_owned(),
        LegendItem::Successor => {
            t!("successor: one colour per ring, dashed or grey outside a ring").to_owned()
        }
        LegendItem::Shortcut => t!("finger: a shortcut across the ring").to_owned(),
        LegendItem::OwnedArc => t!("part of the hash ring, owned by the node whose point ends it").to_owned(),
        LegendItem::StoredKey => t!("key, in the colour of the node that stores it").to_owned(),
    }
}
