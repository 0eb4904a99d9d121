//! The action bars that appear beside the selected node or message.

use super::props::StageProps;
use crate::page::run::keys::refocus_after_click;
use crate::platform;
use netsplit_draw::numbers::fixed;
use netsplit_draw::stage::drawing::{Drawing, Stage};
use netsplit_draw::stage::layout::action_bar::Anchor;
use netsplit_draw::stage::messages::in_flight::Flight;
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_engine::controls::{Dialog, Msg, PlayerHandle, Question, Selection, disk_actions};
use netsplit_engine::player::network_links::isolate_node_input;
use netsplit_engine::player::queries;
use netsplit_sim::{
    CommandCall, CommandIssuer, CommandSpec, Figure, Health, Input, MessageId, Micros, NodeId,
};
use netsplit_text::{msg, t, tr};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The maximum combined length of the command labels in a bar. A longer bar would cover too much of the
/// stage.
const LETTERS_MAX: usize = 44;
/// The attribute of a bar that has found no free place on the stage.
const DOCKED: &str = "data-docked";

/// Returns the anchor of a bar that stands beside this area of the picture. The bar is HTML, so it is in CSS pixels.
pub fn anchor_at(around: Rect, props: &StageProps, drawing: &Drawing, stage: &Stage) -> Anchor {
    let layout = stage.layout;
    let solids = drawing.space.solids().iter().copied().chain(tables_and_charts(stage));
    let waiting = drawing.flights.iter().filter(|(flight, _)| flight.held).map(|(_, bounds)| *bounds);
    let walls = solids.chain(waiting).map(|solid| layout.on_screen(&solid)).collect();
    Anchor {
        around: layout.on_screen(&around),
        room: Rect::new(0.0, 0.0, props.size.0, props.size.1),
        walls: Rc::new(walls),
    }
}

/// Renders the action bar beside the selected node or message.
pub fn action_bar_view(props: &StageProps, drawing: &Drawing, stage: &Stage, placed: Callback<Rect>) -> Html {
    let layout = stage.layout;
    let anchor = |around: Rect| anchor_at(around, props, drawing, stage);
    match props.selection {
        Some(Selection::Node(node)) => {
            let Some(spot) = layout.spot(node) else { return Html::default() };
            let anchor = anchor(drawing.close_up.as_ref().map_or(spot.room, |card| card.body));
            html! { <NodeActionBar player={props.player.clone()} {node} {anchor} {placed} dispatch={props.dispatch.clone()} /> }
        }
        Some(Selection::Message(number)) => {
            let Some((flight, bounds)) = drawing.flights.iter().find(|(flight, _)| flight.number == number)
            else {
                return Html::default();
            };
            message_action_bar_view(flight, anchor(*bounds), props)
        }
        _ => Html::default(),
    }
}

/// Returns the areas of the figures that people read, as opposed to those that only lie between the cards.
fn tables_and_charts(stage: &Stage) -> Vec<Rect> {
    let is_read = |index: u16| {
        matches!(
            stage.picture.figures.get(usize::from(index)),
            Some(
                Figure::FingerTable(_)
                    | Figure::Chain { .. }
                    | Figure::Plot(_)
                    | Figure::Intervals(_)
                    | Figure::Waterfall(_)
            )
        )
    };
    stage.layout.figures.iter().filter(|(index, _)| is_read(*index)).map(|(_, area)| *area).collect()
}

pub fn message_action_bar_view(flight: &Flight, anchor: Anchor, props: &StageProps) -> Html {
    let delay: Micros = props.player.get().world().network_config().delay_max.max(1_000);
    let label = AttrValue::from(flight.label.to_string());
    let flying = !flight.message_dot.gone && !flight.is_lost();
    html! {
        <MessageActionBar name={flight.name} {label} {flying} held={flight.held} {delay} {anchor} dispatch={props.dispatch.clone()} />
    }
}

/// Returns the place of a bar that lies over the sentence below the stage, if the page has one.
fn docked_place(bar: &HtmlElement, room: &Rect) -> Option<Rect> {
    let lab = bar.closest(".lab").ok()??;
    let sentence = lab.query_selector(".narration, .embed-bar .latest").ok()??;
    // This widens the bar, so it comes before the measuring.
    bar.set_attribute(DOCKED, "").ok()?;
    let width = f64::from(bar.offset_width());
    let height = f64::from(bar.offset_height());
    let stage = bar.parent_element()?.get_bounding_client_rect();
    let sentence = sentence.get_bounding_client_rect();
    let scale = platform::scale_of(&lab);
    let top = (sentence.top() - stage.top()) / scale;
    let bottom = (lab.get_bounding_client_rect().bottom() - stage.top()) / scale;
    // On a phone held sideways, the sentence is beside the stage.
    let is_beside = sentence.left() >= stage.right();
    let middle = if is_beside { room.width + sentence.width() / scale / 2.0 } else { room.middle().x };
    Some(Rect::new(middle - width / 2.0, top.min(bottom - height), width, height))
}

/// In a page that scrolls, a docked bar can be below the edge of the window. A host's page isn't ours to scroll.
fn scroll_into_window(bar: &HtmlElement) {
    let height = web_sys::window().and_then(|window| window.inner_height().ok()?.as_f64());
    let is_below = height.is_some_and(|height| bar.get_bounding_client_rect().bottom() > height);
    if is_below && bar.closest(".lab:not(.embed)").is_ok_and(|lab| lab.is_some()) {
        bar.scroll_into_view_with_bool(false);
    }
}

/// Positions a bar beside its anchor, or below the stage if it would cover a card, and reports its bounds to `placed`.
#[hook]
pub fn use_anchored(bar: NodeRef, anchor: Anchor, contents: String, placed: Callback<Rect>) {
    use_effect_with((anchor, contents), move |(anchor, _)| {
        let Some(element) = bar.cast::<HtmlElement>() else { return };
        let beside = anchor.place(f64::from(element.offset_width()), f64::from(element.offset_height()));
        // A docked bar stays docked, or it would jump about whenever a card grows or shrinks.
        let was_docked = element.has_attribute(DOCKED);
        let docks = was_docked || anchor.walls.iter().any(|wall| beside.shared(wall) > 0.0);
        let place = if docks { docked_place(&element, &anchor.room).unwrap_or(beside) } else { beside };
        let style = element.style();
        let set = |name: &str, px: f64| {
            let _ = style.set_property(name, &format!("{}px", fixed(px, 0)));
        };
        set("left", place.at.x);
        set("top", place.at.y);
        if docks && !was_docked {
            scroll_into_window(&element);
        }

        let (from, to) = anchor.tether(&place);
        set("--tether-length", from.distance(to));
        let along = (to - from).unit();
        let start = from - place.at;
        let matrix = [along.x, along.y, -along.y, along.x, start.x, start.y].map(|entry| fixed(entry, 3));
        let _ = style.set_property("--tether", &format!("matrix({})", matrix.join(",")));
        placed.emit(place);
    });
}

#[derive(Properties, PartialEq)]
pub struct NodeActionBarProps {
    pub player: PlayerHandle,
    pub node: NodeId,
    pub anchor: Anchor,
    /// Called with the bar's bounds once it has been positioned.
    #[prop_or_default]
    pub placed: Callback<Rect>,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn NodeActionBar(props: &NodeActionBarProps) -> Html {
    let bar = use_node_ref();
    let node = props.node;
    let (kind, health, fault, title, count, commands, faults, (disk, is_stalled)) = {
        let player = props.player.get();
        let frame = player.frame();
        let Some(shown) = frame.nodes.get(node.index()) else { return Html::default() };
        let title = player.node_titles()[node.index()].clone();
        let world = player.world();
        (
            shown.kind,
            shown.health,
            shown.fault,
            title,
            frame.nodes.len(),
            world.commands(),
            world.byzantine_faults(),
            (disk_actions(&player, shown), shown.is_disk_stalled),
        )
    };
    let is_waiting = health == Health::Up
        && !props.player.get().narrator.is_status_hidden()
        && queries::waiting_since(&props.player.get().timeline, node).is_some();
    let shows_all = use_state(|| false);
    let shows_faults = use_state(|| false);
    let is_disk_open = use_state(|| false);
    let shows_disk = *is_disk_open || is_stalled;
    use_anchored(
        bar.clone(),
        props.anchor.clone(),
        format!(
            "{node:?} {health:?} {} {} {fault:?} {shows_disk} {is_stalled} {is_waiting}",
            *shows_all, *shows_faults
        ),
        props.placed.clone(),
    );
    let offered: Vec<_> = commands
        .into_iter()
        .filter(|command| health != Health::Crashed && command.at.contains(&kind))
        .collect();
    let shown = if *shows_all {
        offered.len()
    } else {
        count_fitting(offered.iter().map(|command| command_label(command)))
    };
    let command = |command: &&CommandSpec| {
        button(command.label, &command_label(command), &props.dispatch, command_msg(command, node))
    };
    let act = |label: &str, input: Input| button(label, tr(label), &props.dispatch, Msg::Act(input));
    let down = health == Health::Crashed;
    let (pause_label, pause) = if health == Health::Paused {
        (msg!("Resume node"), Input::Resume(node))
    } else {
        (msg!("Pause node"), Input::Pause(node))
    };
    let clock = Msg::Dialog(Some(Dialog::Skew(node)));
    html! {
        <div class="bar" ref={bar} onclick={refocus_after_click()} role="toolbar" aria-label={title.clone()}>
            <b>{ &title }</b>
            // These two keep their keys when their labels change, so that they keep the keyboard's focus.
            { kill_or_restart_button(node, down, &props.dispatch) }
            if !down { { button("pause", tr(pause_label), &props.dispatch, Msg::Act(pause)) } }
            // The number of the other buttons varies, and the fragment keeps that from shifting these two.
            <>
                { for (1_u8..).zip(faults).filter(|(_, lie)| *shows_faults && lie.at.contains(&kind)).map(|(place, lie)| html! {
                    <span key={lie.id} title={tr(lie.about)}>{ act(lie.label, Input::Byzantine(node, place)) }</span>
                }) }
                if fault.is_some() { { act(msg!("Make it honest"), Input::Byzantine(node, 0)) } }
                if !*shows_faults && faults.iter().any(|lie| lie.at.contains(&kind)) {
                    <button key="lie" class="btn" type="button" aria-expanded="false"
                        onclick={Callback::from(move |_: MouseEvent| shows_faults.set(true))}>{ t!("Make it lie…") }</button>
                }
                { for isolate_node_input(node, count).map(|cut| act(msg!("Isolate"), cut)) }
                { button("clock", t!("Set clock…"), &props.dispatch, clock) }
                // The first button takes the place of "Disk…", and with it the keyboard's focus.
                if shows_disk {
                    <>{ for ["disk", "wipe"].into_iter().zip(disk).map(|(key, (label, input))| button(key, tr(label), &props.dispatch, Msg::Act(input))) }</>
                } else if !disk.is_empty() {
                    <><button key="disk" class="btn" type="button" aria-expanded="false"
                        onclick={Callback::from(move |_: MouseEvent| is_disk_open.set(true))}>{ t!("Disk…") }</button></>
                }
                { for offered[..shown].iter().map(command) }
                if shown < offered.len() {
                    <button key="more" class="btn" type="button" aria-expanded="false"
                        onclick={Callback::from(move |_: MouseEvent| shows_all.set(true))}>{ t!("More…") }</button>
                }
            </>
            if is_waiting { { button("why", t!("Why no answer?"), &props.dispatch, Msg::Why(Question::Waiting(node))) } }
            { close(&props.dispatch) }
        </div>
    }
}

fn kill_or_restart_button(node: NodeId, is_down: bool, dispatch: &Callback<Msg>) -> Html {
    if !is_down {
        return button("kill", t!("Kill"), dispatch, Msg::Act(Input::Crash(node)));
    }
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // The bar would hide the node's recovery. A click without a count comes from the keyboard, which
        // would lose its focus.
        if event.detail() > 0 {
            dispatch.emit(Msg::CloseActionBar);
        }
        dispatch.emit(Msg::Act(Input::Restart(node)));
    });
    html! { <button key="kill" class="btn" type="button" {onclick}>{ t!("Restart") }</button> }
}

/// Returns how many of `labels` fit in the bar, counting from the first.
fn count_fitting(labels: impl Iterator<Item = String>) -> usize {
    let mut letters = 0;
    let fits = |label: &String| {
        letters += label.chars().count();
        letters <= LETTERS_MAX
    };
    labels.take_while(fits).count()
}

fn needs_dialog(command: &CommandSpec) -> bool {
    command.issuer == CommandIssuer::Client || !command.arguments.is_empty()
}

fn command_label(command: &CommandSpec) -> String {
    let label = tr(command.label);
    if needs_dialog(command) { t!("{label}…", label) } else { label.to_owned() }
}

fn command_msg(command: &CommandSpec, node: NodeId) -> Msg {
    if needs_dialog(command) {
        return Msg::Dialog(Some(Dialog::Command(command.name, Some(node))));
    }
    Msg::Act(Input::Command { node, command: CommandCall::new(command.name, &[]) })
}

#[derive(Properties, PartialEq)]
pub struct MessageActionBarProps {
    pub name: MessageId,
    /// The message's label, shown as the bar's title.
    pub label: AttrValue,
    /// Whether the message is still in flight and can be acted on.
    pub flying: bool,
    /// Whether the message is held until the reader delivers it manually.
    pub held: bool,
    /// How long *Delay* postpones the message, in µs.
    pub delay: Micros,
    pub anchor: Anchor,
    /// Called with the bar's bounds once it has been positioned.
    #[prop_or_default]
    pub placed: Callback<Rect>,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn MessageActionBar(props: &MessageActionBarProps) -> Html {
    let bar = use_node_ref();
    use_anchored(
        bar.clone(),
        props.anchor.clone(),
        format!("{:?} {}", props.name, props.flying),
        props.placed.clone(),
    );
    let act = |label: &str, input: Input| button(label, tr(label), &props.dispatch, Msg::Act(input));
    let delay_hint = t!("Arrives {time} later", time = netsplit_sim::FormattedMs(props.delay));
    html! {
        <div class="bar" ref={bar} onclick={refocus_after_click()} role="toolbar" aria-label={props.label.clone()}>
            <b>{ props.label.clone() }</b>
            if props.flying {
                if props.held { { act(msg!("Deliver"), Input::Deliver(props.name)) } }
                { act(msg!("Drop"), Input::Drop(props.name)) }
                { act(msg!("Duplicate"), Input::Duplicate(props.name)) }
                if !props.held {
                    <span title={delay_hint}>{ act(msg!("Delay"), Input::Postpone(props.name, props.delay)) }</span>
                }
            }
            { close(&props.dispatch) }
        </div>
    }
}

pub fn button(key: &str, label: &str, dispatch: &Callback<Msg>, msg: Msg) -> Html {
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| dispatch.emit(msg.clone()));
    html! { <button key={key.to_owned()} class="btn" type="button" {onclick}>{ label }</button> }
}

pub fn close(dispatch: &Callback<Msg>) -> Html {
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| dispatch.emit(Msg::Select(None)));
    html! { <button key="close" class="btn close" type="button" aria-label={t!("Close")} {onclick}>{ "×" }</button> }
}
