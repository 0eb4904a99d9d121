//! The rows that go across all lanes: changes to the network or the settings, violations, folds, and what has been left out.

use super::{Step, Timed, Writer};
use crate::diagram::rows::{Arrow, Band, End, time};
use netsplit_engine::controls::describe_violation;
use netsplit_engine::player::describe_input;
use netsplit_sim::{Cut, DeliveryStatus, Input, MS, MessageRecord, MessageRole, Micros, Tone, Verdict, When};
use netsplit_text::{t, thousands, tn, tr};

/// A wait is long if it lasts this many message delays, and at least this long, in µs.
const LONG_DELAYS: u64 = 5;
const LONG_MIN: Micros = 20 * MS;
/// The most kinds of message that a fold names.
const KINDS_MAX: usize = 2;

/// Returns the bands of the inputs, after one for whatever came before the excerpt.
pub fn of_inputs(writer: &Writer) -> Vec<Timed> {
    let excerpt = writer.excerpt;
    let mut all = Vec::new();
    let mut cuts: Vec<Cut> = Vec::new();
    let mut earlier_cuts = Vec::new();
    let mut id = 0;
    let records = excerpt.trace.inputs.iter().take_while(|it| it.when <= excerpt.request.edge);
    for record in records.filter(|it| it.applied) {
        let count = cuts.len();
        match &record.input {
            Input::Cut { sides, one_way } => {
                id += 1;
                cuts.push(Cut { id, sides: sides.clone(), one_way: *one_way });
            }
            Input::Heal(id) => cuts.retain(|cut| cut.id != *id),
            Input::HealAll => cuts.clear(),
            Input::Set { .. } if record.when.at > 0 => {}
            _ => continue,
        }
        if !writer.covers(record.when) {
            earlier_cuts.clone_from(&cuts);
            continue;
        }
        let (text, tone) = match &record.input {
            Input::Set { key, value } => (setting(writer, key, *value), Tone::Follow),
            Input::Cut { sides, one_way } => {
                (partition(writer, &Cut { id, sides: sides.clone(), one_way: *one_way }), Tone::Bad)
            }
            _ if cuts.len() == count => continue,
            healing => (describe_input(healing, writer.player.names()), Tone::Good),
        };
        let tears = (cuts.len() != count).then(|| tears(writer, &cuts));
        let band = Band { tone: Some(tone), tears, ..Band::new(Some(record.when), text) };
        all.push(Timed { when: record.when, is_event: false, step: Step::Band(band) });
    }
    all.splice(0..0, earlier(writer, &earlier_cuts));
    all
}

/// Returns a band for the first violation of each property.
pub fn of_violations(writer: &Writer) -> Vec<Timed> {
    let player = writer.player;
    let band = |verdict: Verdict| {
        let how = verdict.violation.filter(|it| writer.covers(it.when))?;
        let property = verdict.property.label.text();
        let text = if how.nodes.iter().any(|node| writer.excerpt.request.light.hides(*node)) {
            t!("The property “{property}” was violated.", property)
        } else {
            describe_violation(property, &how, player)
        };
        let band = Band { tone: Some(Tone::Bad), ..Band::new(Some(how.when), text) };
        Some(Timed { when: how.when, is_event: false, step: Step::Band(band) })
    };
    let verdicts = (player.world().violation_count() > 0).then(|| player.world().verdicts());
    verdicts.into_iter().flatten().filter_map(band).collect()
}

fn setting(writer: &Writer, key: &str, value: i64) -> String {
    let Ok(param) = writer.player.lab().param(key) else { return t!("{key} changed", key) };
    t!("{setting} set to {value}", setting = tr(param.label), value = param.format_with_unit(value))
}

/// Names the sides of a cut, as far as they have lanes.
fn partition(writer: &Writer, cut: &Cut) -> String {
    let side = |side: &netsplit_sim::NodeSet| {
        let lanes = writer.lanes.iter().filter(|lane| side.contains(lane.node));
        let titles: Vec<&str> = lanes.map(|lane| lane.title.as_str()).collect();
        if titles.is_empty() { t!("other nodes").to_owned() } else { titles.join(", ") }
    };
    let sides: Vec<String> = cut.sides.iter().map(side).collect();
    if cut.one_way {
        t!("one-way cut: nothing gets from {from} to {to}", from = sides[0], to = sides[1..].join(", "))
    } else {
        t!("partition: {sides}", sides = sides.join(" | "))
    }
}

/// Returns the lanes on whose right no message can pass, in either direction.
fn tears(writer: &Writer, cuts: &[Cut]) -> Vec<usize> {
    let blocks = |from, to| cuts.iter().any(|cut| cut.blocks(from, to));
    let is_torn = |lane: &usize| {
        let (left, right) = writer.lanes.split_at(lane + 1);
        left.iter().all(|a| right.iter().all(|b| blocks(a.node, b.node) && blocks(b.node, a.node)))
    };
    (0..writer.lanes.len().saturating_sub(1)).filter(is_torn).collect()
}

/// Says that the start of the run is left out, if it is, and which `cuts` it has left behind.
fn earlier(writer: &Writer, cuts: &[Cut]) -> Option<Timed> {
    let excerpt = writer.excerpt;
    let events = Some(excerpt.first - 1).filter(|events| *events > 0)?;
    let at = excerpt.trace.event(events).or(excerpt.trace.event(events + 1))?.at;
    let messages = excerpt.first_message();
    let left_out = tn!(
        messages,
        "The run up to {time} is left out, with {count} message",
        "The run up to {time} is left out, with {count} messages",
        time = time(at.max(excerpt.request.from)),
        count = thousands(messages)
    );
    let text = cuts.iter().fold(left_out, |text, cut| format!("{text} · {}", partition(writer, cut)));
    let when = When { at, events };
    let band = Band { messages, tears: Some(tears(writer, cuts)), ..Band::new(Some(when), text) };
    Some(Timed { when, is_event: false, step: Step::Band(band) })
}

/// Adds a fold for each long wait, and counts the other messages that have no arrow at the end.
pub fn with_folds(writer: &Writer, arrows: &[Arrow], all: Vec<Timed>) -> Vec<Step> {
    let excerpt = writer.excerpt;
    let long = (LONG_DELAYS * writer.player.world().network_config().delay_max).max(LONG_MIN);
    let has_arrow = |number: &u64| arrows.binary_search_by_key(number, |arrow| arrow.number).is_ok();
    let undrawn = excerpt.messages().filter(|(number, _)| !has_arrow(number)).map(|(_, message)| message);
    let visible = undrawn.filter(|it| !excerpt.request.light.hides_link((it.name.from, it.name.to)));
    let (elsewhere, routine): (Vec<_>, Vec<_>) = visible.partition(|it| excerpt.is_drawn(it));
    let mut unfolded = routine.len() as u64;
    let mut fold = |after: When, until: When| {
        let [first, end] = [after, until].map(|when| routine.partition_point(|it| it.sent_by <= when.events));
        let held = &routine[first..end.max(first)];
        unfolded -= held.len() as u64;
        // The row stands for the middle of the wait, so that choosing it doesn't choose a neighbour.
        let when = When { at: after.at + long / 2, ..after };
        let text = waiting(until.at - after.at, held, excerpt.request.edge);
        let folded = held.first().zip(held.last()).map_or(0..0, |(a, b)| a.sent_by..b.sent_by + 1);
        Step::Band(Band { messages: held.len() as u64, folded, ..Band::new(Some(when), text) })
    };

    let mut steps = Vec::new();
    let mut latest: Option<When> = None;
    for Timed { when, is_event, step } in all {
        // The time that a message takes is no wait.
        let wait = latest.filter(|it| when.at >= it.at + long && !matches!(step, Step::Receive(_)));
        steps.extend(
            wait.map(|since| fold(since, When { events: when.events - u64::from(is_event), ..when })),
        );
        steps.push(step);
        latest = Some(when);
    }
    let end = When { events: excerpt.last, ..excerpt.request.edge };
    let since = latest.unwrap_or(When { at: excerpt.request.from, events: 0 });
    let has_traffic = routine.last().is_some_and(|it| it.sent_by > since.events);
    steps.extend((has_traffic && end.at >= since.at + long).then(|| fold(since, end)));
    let is_open = |nth: &usize| arrows[*nth].end == End::Open && arrows[*nth].is_slanted;
    steps.extend((0..arrows.len()).filter(is_open).map(Step::Receive));

    if unfolded > 0 {
        let text = tn!(unfolded, "{n} routine message isn't drawn", "{n} routine messages aren't drawn");
        steps.push(Step::Band(Band { messages: unfolded, folded: 0..u64::MAX, ..Band::new(None, text) }));
    }
    steps.extend(without_lanes(writer, &elsewhere).map(Step::Band));
    steps
}

/// Describes a wait of `length` µs, and the routine messages that it holds.
fn waiting(length: Micros, held: &[&MessageRecord], edge: When) -> String {
    let mut pieces = vec![t!("{time} later", time = time(length))];
    if !held.is_empty() {
        let has_request = held.iter().any(|it| it.style.form == MessageRole::Request);
        let mut kinds: Vec<&str> = Vec::new();
        for message in held.iter().filter(|it| !has_request || it.style.form == MessageRole::Request) {
            let kind = message.style.kind.text();
            kinds.extend((!kinds.contains(&kind)).then_some(kind));
        }
        kinds.splice(kinds.len().min(KINDS_MAX).., (kinds.len() > KINDS_MAX).then_some("…"));
        let count = held.len() as u64;
        let kinds = kinds.join(", ");
        pieces.push(tn!(count, "{n} routine message ({kinds})", "{n} routine messages ({kinds})", kinds));
    }
    let lost =
        held.iter().filter(|it| matches!(it.fate, DeliveryStatus::Lost(_)) && it.ends <= edge.at).count();
    pieces.extend((lost > 0).then(|| t!("{count} lost", count = lost)));
    pieces.join(" · ")
}

/// Counts the messages of the nodes that there is no room for.
fn without_lanes(writer: &Writer, messages: &[&MessageRecord]) -> Option<Band> {
    let mut is_left_out = vec![false; writer.player.node_names().len()];
    let count = messages.len() as u64;
    for message in messages {
        for node in [message.name.from, message.name.to] {
            is_left_out[node.index()] = writer.lane_of(node).is_none();
        }
    }
    let nodes = is_left_out.iter().filter(|it| **it).count() as u64;
    let nodes = tn!(nodes, "{count} other node", "{count} other nodes", count = thousands(nodes));
    let text = tn!(
        count,
        "{count} message to or from {nodes} isn't drawn",
        "{count} messages to or from {nodes} aren't drawn",
        count = thousands(count),
        nodes
    );
    (count > 0).then(|| Band { messages: count, ..Band::new(None, text) })
}
