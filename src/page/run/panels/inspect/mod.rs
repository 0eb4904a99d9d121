//! The inspector: details of the current selection, followed by tables that make every node, message and link
//! reachable by keyboard.

mod event;
mod event_comparison;
mod message;
mod node;
mod tables;

use super::PanelProps;
use super::checks::{broken_assumptions_view, verdict_symbol_and_css_class};
use super::story::story_line_views;
use netsplit_draw::numbers::thousands;
use netsplit_engine::controls::{Msg, Selection};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::verdict::{describe_given_up, describe_status};
use netsplit_sim::{CutId, Input, InspectorField, NodeId, Value};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// The number of lines of the story shown under *What just happened*.
const LATEST: usize = 6;

pub fn inspector_view(props: &PanelProps) -> Html {
    let player = props.player.get();
    let dispatch = &props.dispatch;
    let selected = match props.selection {
        Some(Selection::Node(id)) => node::node_details_view(&player, id, dispatch),
        Some(Selection::Message(number)) => message::message_details_view(&props.player, number, dispatch),
        Some(Selection::Event(n)) => event::event_details_view(&player, n, dispatch),
        Some(Selection::Cut(id)) => cut(&player, id, dispatch),
        Some(Selection::Pair(a, b)) => event_comparison::event_comparison_view(&player, a, b, dispatch),
        Some(Selection::Site(_)) | None => Html::default(),
    };
    html! {
        <>
            <div>{ selected }</div>
            <div>
                if !props.selection.is_some_and(Selection::has_details) {
                    { latest(&player, dispatch) }
                    { event_comparison::comparison_hint_view(&player, dispatch) }
                    { summary(&player) }
                }
            </div>
            { tables::node_message_link_tables_view(&props.player, dispatch) }
        </>
    }
}

/// Renders the most recent lines of the story.
fn latest(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let here = player.trace().story_index_after(player.current_instant());
    let start = here.saturating_sub(LATEST);
    html! {
        <section class="sect" aria-label={t!("What just happened")}>
            <h3>{ t!("What just happened") }</h3>
            if here == 0 {
                <p class="empty">{ quiet(player) }</p>
            }
            <ol class="say" reversed=true>{ for story_line_views(player, start, here, usize::MAX, dispatch) }</ol>
        </section>
    }
}

/// Returns the hint to show while the story is still empty.
fn quiet(player: &Player) -> &'static str {
    if player.timeline.playhead.time_us() > 0.0 {
        t!("Nothing notable has happened yet. Let the run continue, or kill a node.")
    } else {
        t!("Press Play to start the run. You can follow the story here.")
    }
}

/// Lists the status of each property, one per line.
fn summary(player: &Player) -> Html {
    let verdicts = player.lab().verdicts(player.world());
    if verdicts.is_empty() {
        return Html::default();
    }
    let head = t!(
        "Checked after every event ({events} so far)",
        events = thousands(player.current_instant().events)
    );
    html! {
        <section class="sect" aria-label={t!("Checks")}>
            <h3>{ head }</h3>
            { broken_assumptions_view(player) }
            <ul class="sum">{ for verdicts.iter().map(|verdict| {
                let (mark, class) = verdict_symbol_and_css_class(verdict);
                html! {
                    <li key={verdict.property.label.id()} class="inv" title={describe_given_up(verdict)}><span class={class} aria-hidden="true">{ mark }</span>
                        { verdict.property.label.text() }<span class="unseen">{ format!(": {}", describe_status(verdict)) }</span></li>
                }
            }) }</ul>
        </section>
    }
}

/// Renders the sides of the selected partition, and a button that heals the partition.
fn cut(player: &Player, id: CutId, dispatch: &Callback<Msg>) -> Html {
    let frame = player.frame();
    let Some(cut) = frame.cuts.iter().find(|cut| cut.id == id) else {
        return missing_selection_view(t!("At the time shown, this partition doesn't exist."));
    };
    let sides: Vec<String> = cut.sides.iter().map(|side| side.names_or_count(player.node_titles())).collect();
    let heal = dispatch.reform(move |_: MouseEvent| Msg::Act(Input::Heal(id)));
    let join = if cut.one_way { " ⊣ " } else { " | " };
    html! {
        <section class="sect" aria-label={t!("Selected partition")}>
            <h3>{ t!("Partition {number}", number = id) }</h3>
            <dl class="kv"><dt>{ t!("sides") }</dt><dd>{ sides.join(join) }</dd>
                <dt>{ t!("blocks") }</dt><dd>{ if cut.one_way { t!("messages from left to right") } else { t!("messages both ways") } }</dd></dl>
            <div class="row"><button type="button" class="btn" onclick={heal}>{ t!("Heal partition") }</button></div>
        </section>
    }
}

/// Renders a notice that the selected item doesn't exist at the instant shown.
fn missing_selection_view(text: &'static str) -> Html {
    html! { <section class="sect"><p class="empty">{ text }</p></section> }
}

/// Renders a button that dispatches `msg` and has `label` as its accessible name.
fn action_button(text: &'static str, label: String, msg: Msg, dispatch: &Callback<Msg>) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
    html! { <button type="button" class="btn" aria-label={label} {onclick}>{ text }</button> }
}

/// Lists fields under the names used in the paper. In vector clocks, the entry for `me` is highlighted.
fn fields(fields: &[InspectorField], names: &[String], me: Option<NodeId>) -> Html {
    let field = |field: &InspectorField| {
        html! {
            <div key={field.name}>
                <dt>{ tr(field.name) }{ " " }<span>if field.disk { <small class="tag">{ t!("disk") }</small> }</span></dt>
                <dd>{ value(&field.value, names, me) }</dd>
            </div>
        }
    };
    html! { <dl class="kv">{ for fields.iter().map(field) }</dl> }
}

/// Renders a value as text, or as a row of chips if it is a vector clock.
fn value(value: &Value, names: &[String], me: Option<NodeId>) -> Html {
    let Value::Clock(entries) = value else { return html! { { value.display_text(names) } } };
    let chip = |(i, entry): (usize, &u32)| {
        let own = me.is_some_and(|me| me.index() == i);
        let title = names.get(i).cloned().unwrap_or_default();
        html! { <span key={i} class={if own { "me" } else { "" }} title={title}>{ entry }</span> }
    };
    html! { <span class="vc">{ for entries.iter().enumerate().map(chip) }</span> }
}
