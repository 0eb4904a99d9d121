//! Shows the event whose handler is highlighted, with the node's state before and after the event.

use netsplit_draw::describe;
use netsplit_draw::numbers::thousands;
use netsplit_engine::controls::Selection;
use netsplit_engine::player::{Player, queries};
use netsplit_sim::{DeliveryStatus, EventKind, NodeId, Value};
use netsplit_text::t;
use yew::prelude::*;

/// Returns the selected event or, if a message is selected, the event in which it was received. Falls back to
/// the latest event while the run is paused.
pub fn shown_event(player: &Player, selection: Option<Selection>) -> Option<u64> {
    let selected = match selection {
        Some(Selection::Event(event)) => Some(event),
        Some(Selection::Message(number)) => match player.trace().message(number)?.fate {
            DeliveryStatus::Arrived(event) => Some(event),
            DeliveryStatus::Flying | DeliveryStatus::Lost(_) => None,
        },
        _ => None,
    };
    let latest = (!player.pace.is_playing() && !player.timeline.is_catching_up())
        .then(|| player.current_instant().events);
    selected.filter(|event| *event <= player.timeline.recording_end().events).or(latest)
}

/// Returns a node's own fields after an event, excluding the clocks that the simulator adds.
fn fields_after(player: &Player, event: u64, node: NodeId) -> Vec<(&'static str, String)> {
    let fields =
        queries::world_after_event(&player.timeline, event).map(|world| world.inspect_node(node).fields);
    let own = fields.into_iter().flatten().filter_map(|field| match field.value {
        Value::Text(text) => Some((field.name, text)),
        _ => None,
    });
    own.collect()
}

pub fn event_view(player: &Player, number: u64) -> Html {
    let trace = player.trace();
    let names = player.world().short_titles();
    let Some(event) = trace.event(number) else { return Html::default() };
    let earlier = (1..number).rev().map_while(|number| Some((number, trace.event(number)?)));
    let previous = { earlier }.find(|(_, earlier)| earlier.node == event.node);
    let mut before = previous.map_or_default(|(number, _)| fields_after(player, number, event.node));
    if event.kind == EventKind::Start {
        before.retain(|(name, _)| name.starts_with("disk."));
    }
    let after = fields_after(player, number, event.node);
    let value = |fields: &[(&str, String)], name: &str| {
        fields.iter().find(|(known, _)| *known == name).map_or("–".to_owned(), |(_, value)| value.clone())
    };
    let deleted = before.iter().filter(|(name, _)| after.iter().all(|(kept, _)| kept != name));
    let rows: Vec<_> = after
        .iter()
        .chain(deleted)
        .map(|(name, _)| (*name, value(&before, name), value(&after, name)))
        .collect();
    let changed_first = [true, false]
        .into_iter()
        .flat_map(|changed| rows.iter().filter(move |(_, old, new)| (old != new) == changed));
    let row = |(name, old, new): &(&str, String, String)| {
        html! { <tr class={if old == new { "" } else { "changed" }}><th scope="row">{ *name }</th><td>{ old }</td><td>{ new }</td></tr> }
    };
    let title =
        t!("Event {number} at {who}", number = thousands(number), who = describe::name(names, event.node));
    html! {
        <section class="ran-event" aria-label={t!("The code that ran")} tabindex="0">
            <h3>{ format!("{title}: {}", describe::happened(trace, number, names)) }</h3>
            if !rows.is_empty() {
                <table class="ledger">
                    <thead><tr><th scope="col">{ t!("Field") }</th><th scope="col">{ t!("Before") }</th><th scope="col">{ t!("After") }</th></tr></thead>
                    <tbody>{ for changed_first.map(row) }</tbody>
                </table>
            }
        </section>
    }
}
