//! Explains the figures in which time runs along lanes: histories, sequence diagrams and space-time diagrams.

use super::marks::Mark;
use super::messages::lost_cross;
use super::words::{Context, Words, titled};
use crate::describe;
use crate::stage::figures::causal_order::Plan;
use crate::stage::layout::lifelines::lane_at;
use crate::stage::primitives::geometry::{Point, cheapest};
use crate::stage::primitives::kind::{Arrow, Kind, Lifeline};
use crate::stage::primitives::measures::{GAP, SPACE};
use netsplit_sim::NodeId;
use netsplit_text::t;

/// Returns the name of the node whose lane is within `reach` px of a point.
fn lane(at: Point, reach: f64, cx: &Context) -> Option<String> {
    let (node, _) = lane_at(cx.stage.layout, cx.stage.moment.frame.nodes.len(), at, reach)?;
    Some(cx.name(NodeId::from(node)))
}

fn lifeline(mark: &Mark, cx: &Context) -> Words {
    let title = lane(mark.ends()[1], GAP, cx)
        .map_or_else(|| t!("Time line").to_owned(), |node| t!("The time line of {node}", node));
    if mark.kind == Kind::Lifeline(Lifeline::Down) {
        Words::new(title, t!("The line is dashed for the time during which the node is down."))
    } else {
        Words::new(title, t!("Time runs along this line, so what is nearer to the arrowhead happened later."))
    }
}

fn message_title(mark: &Mark, cx: &Context) -> String {
    match mark.ends().map(|end| lane(end, SPACE, cx)) {
        [Some(from), Some(to)] if from != to => t!("Message from {from} to {to}", from, to),
        _ => t!("Message").to_owned(),
    }
}

pub fn history(mark: &Mark, cx: &Context) -> Option<Words> {
    let title = if mark.texts.is_empty() { t!("Operation").to_owned() } else { mark.label() };
    Some(match mark.kind {
        Kind::Lifeline(_) | Kind::Text => lifeline(mark, cx),
        Kind::Operation { is_open: true } => {
            Words::new(title, t!("This bar keeps growing until the client gets its reply."))
        }
        Kind::Operation { is_open: false } => Words::quoting(
            &title,
            t!("A bar lasts from a request to its reply, so bars that overlap in time \
                are concurrent."),
            cx,
        ),
        _ => return None,
    })
}

pub fn sequence(mark: &Mark, cx: &Context) -> Option<Words> {
    let arrow = |sentence: &str| Words::new(message_title(mark, cx), sentence);
    Some(match mark.kind {
        _ if mark.attribute("data-tally").is_some() => Words::new(
            t!("Votes"),
            t!("This node counts the matching votes that it has, and moves on once it has enough."),
        ),
        Kind::Lifeline(_) => lifeline(mark, cx),
        Kind::Arrow(Arrow::Ignored) => arrow(t!("This message arrived, but its receiver ignores it.")),
        Kind::Arrow(_) => arrow(t!("This arrow shows how far a message has travelled.")),
        Kind::Cross if lane(mark.area.middle(), 1.0, cx).is_some() => {
            Words::new(t!("Cross on a time line"), t!("The node crashed here, or a message to it was lost."))
        }
        Kind::Cross => lost_cross(),
        Kind::Region { .. } => Words::new(
            t!("Phase"),
            t!("This band gathers the messages of one kind, which its heading names."),
        ),
        Kind::CutThroughRun => Words::new(
            t!("Cut through the run"),
            t!("This curve joins one moment on each time line, and divides the events \
                into before and after."),
        ),
        Kind::EventDot => {
            let node = lane(mark.area.middle(), SPACE, cx).unwrap_or_default();
            Words::new(
                titled(&node, t!("event")),
                t!("At this dot, the node did something other than sending a message."),
            )
        }
        Kind::ArrowLabel { .. } => Words::quoting(
            &mark.label(),
            t!("This label names or counts the messages on the arrows here."),
            cx,
        ),
        Kind::Text => remark(mark, cx),
        _ => return None,
    })
}

fn remark(mark: &Mark, cx: &Context) -> Words {
    Words::quoting(
        &mark.label(),
        t!("This diagram has a time line for each node, and an arrow for each message."),
        cx,
    )
}

pub fn causal_order(mark: &Mark, cx: &Context) -> Option<Words> {
    if let Some(stamp) = mark.attribute("data-timestamp") {
        let sentence = if matches!(mark.kind, Kind::ClockEntry(_)) {
            t!("This vector counts, for each node, the events that are known here, and \
                outlines what has changed.")
        } else {
            t!("This is what the node's Lamport clock read at this event.")
        };
        return Some(Words::new(t!("Timestamp {stamp}", stamp), sentence));
    }
    let past = t!("The colour marks the latest event and everything that happened before it.");
    Some(match mark.kind {
        Kind::Lifeline(Lifeline::Highlighted) => Words::new(lifeline(mark, cx).title, past),
        Kind::Lifeline(_) => lifeline(mark, cx),
        Kind::Arrow(Arrow::Past) => Words::new(message_title(mark, cx), past),
        Kind::Arrow(Arrow::Pending) => {
            Words::new(message_title(mark, cx), t!("The line is dashed because this message hasn't arrived."))
        }
        Kind::Arrow(_) => {
            Words::new(message_title(mark, cx), t!("The sending of a message happens before its receipt."))
        }
        Kind::Event { is_past: true } => Words::new(event_title(mark, cx)?, past),
        Kind::Event { is_past: false } => Words::new(
            event_title(mark, cx)?,
            t!("A hollow mark is an event that the latest event knows nothing of, or a restart."),
        ),
        Kind::ComparedEvent => Words::new(
            t!("Two events compared"),
            t!("The remark nearby is about the two events that have a ring."),
        ),
        Kind::Cross => lost_cross(),
        Kind::Text => remark(mark, cx),
        _ => return None,
    })
}

fn event_title(mark: &Mark, cx: &Context) -> Option<String> {
    let stage = cx.stage;
    let plan = Plan::new(stage.moment, stage.picture, stage.layout, stage.cuts, stage.light.vector_clocks)?;
    let placed = cheapest(&plan.events, |placed| Some(plan.position(placed).distance(mark.area.middle())))?;
    Some(describe::cause(stage.moment.trace, placed.number, stage.moment.names.titles))
}
