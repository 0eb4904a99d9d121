//! Explains a card, and the marks around its parts: the icon, the timer, the speech bubble and the queue.

use super::marks::Mark;
use super::parts;
use super::words::{Context, Words, titled};
use crate::describe;
use crate::stage::card::{duration, part_of};
use crate::stage::primitives::kind::Kind;
use netsplit_sim::{Card, CardForm, CardId, Health, Icon, NodeFrame, Part};
use netsplit_text::{capital, t, tn, tr};

pub fn explain(id: CardId, mark: &Mark, cx: &Context) -> Option<Words> {
    let node = cx.name(id);
    let state = cx.stage.moment.frame.nodes.get(id.index());
    let Some(card) = cx.stage.picture.cards.get(id.index()) else { return Some(in_swarm(state?, &node, cx)) };
    let part = mark.part.and_then(|nth| part_of(card, nth));
    let counts_entries = mark.kind == Kind::Text && matches!(part, Some(Part::Log(_)));
    if let Some(words) = added_by_stage(&node, mark).filter(|_| !counts_entries) {
        return Some(words);
    }
    if let Some(part) = part {
        return parts::explain(part, &node, mark, cx);
    }
    // A log's mark reaches below its part, and an outline shows a log without a part.
    let log = card.parts.iter().chain(&card.footer).find(|part| matches!(part, Part::Log(_)));
    Some(match mark.kind {
        Kind::LogMark | Kind::LogMarkLabel => return parts::explain(log?, &node, mark, cx),
        Kind::Cell(_) if mark.attribute("data-cell").is_some() => {
            return parts::explain(log?, &node, mark, cx);
        }
        Kind::Swatch => Words::new(
            t!("The colour of {node}", node),
            t!("Elsewhere on the stage, this colour stands for {node}.", node),
        ),
        Kind::Timer => timer(card, &node, cx)?,
        Kind::Bubble { is_bad } => bubble(&node, is_bad, mark, cx),
        Kind::Queue | Kind::QueuedRequest => queue(card, &node)?,
        Kind::Text if card.queue.is_some() && mark.area.right() <= cx.stage.layout.spot(id)?.body.at.x => {
            queue(card, &node)?
        }
        Kind::Card | Kind::Text | Kind::Sign(_) => whole(card, state, cx),
        _ => return None,
    })
}

/// Explains the marks that no lab asks for, and that can lie on any part.
fn added_by_stage(node: &str, mark: &Mark) -> Option<Words> {
    let is_count = || {
        mark.label().strip_prefix('+').is_some_and(|rest| rest.starts_with(|it: char| it.is_ascii_digit()))
    };
    Some(match mark.kind {
        Kind::Unserved => Words::new(
            t!("Not served"),
            t!("Because of a fault, the service can't meet all of {node}'s needs at the moment.", node),
        ),
        Kind::Stranded => Words::new(
            t!("Entry out of reach"),
            t!("{node} is down or cut off, and no replica within reach holds this entry.", node),
        ),
        Kind::Text | Kind::Tag if is_count() => {
            Words::new(mark.label(), t!("{node} has more items than fit on its card.", node))
        }
        _ => return None,
    })
}

fn whole(card: &Card, state: Option<&NodeFrame>, cx: &Context) -> Words {
    let node = &card.title;
    if let Some(words) = state.and_then(|state| fault(state, node)) {
        return words;
    }
    let sentence = match (card.form, card.icon) {
        _ if state.is_none() => String::new(),
        (CardForm::Person, _) => {
            t!("{node} is a client: it uses the service, but doesn't provide it.", node)
        }
        (CardForm::Crowd, _) => {
            t!("This figure stands for many clients, which all send requests.").to_owned()
        }
        (_, Icon::Crown) => t!("The crown means that {node} has the leading role, as far as it knows.", node),
        (_, Icon::Hand) => t!("The raised hand means that {node} wants something from the others.", node),
        (_, Icon::Star) => t!("The star means that {node} has news or instructions for the others.", node),
        (_, Icon::Tick) => {
            t!("The tick means that {node} has what counts here, such as the data or a lock.", node)
        }
        _ => String::new(),
    };
    let status = if card.form == CardForm::Disc { card.status.rsplit(" · ").next() } else { None };
    let status = status.unwrap_or(&card.status);
    let title = titled(node, if status.eq_ignore_ascii_case(node) { "" } else { status });
    let title = if title.is_empty() { t!("Data").to_owned() } else { title };
    let words = card
        .status
        .split(" · ")
        .take(2)
        .fold(Words::new(title, sentence), |words, piece| words.defining(piece, cx));
    if words.definitions.is_empty() { words.defining(node, cx) } else { words }
}

fn in_swarm(state: &NodeFrame, node: &str, cx: &Context) -> Words {
    let role = state.glyph.role.text();
    let sentence = t!("Each dot is one node, and its colour and shape show its role.");
    fault(state, node).unwrap_or_else(|| Words::new(titled(node, role), sentence).defining(role, cx))
}

/// Explains what has happened to a node, if anything.
fn fault(state: &NodeFrame, node: &str) -> Option<Words> {
    let sentence = match state.health {
        Health::Crashed => {
            t!("{node} has lost its memory, and only what is on its disk will survive a restart.", node)
        }
        _ if state.is_disk_stalled => {
            t!("The disk of {node} doesn't respond, so the node has to wait as soon as it writes.", node)
        }
        Health::Paused => t!("{node} keeps its state, but handles nothing until it resumes.", node),
        Health::Up => {
            let fault = state.fault?;
            let title = t!("{node} is Byzantine: {fault}", node, fault = tr(fault.label));
            return Some(Words::new(title, tr(fault.about)));
        }
    };
    Some(Words::new(titled(node, describe::condition(state)), sentence))
}

fn timer(card: &Card, node: &str, cx: &Context) -> Option<Words> {
    let timer = card.timeout?;
    let name = tr(timer.name);
    let left = duration(timer.due as f64 - cx.stage.moment.time_us);
    let whole = duration(timer.whole as f64);
    let sentence = t!(
        "The ring shrinks as the timer of {node} runs out. It has {left} of {whole} left.",
        node,
        left,
        whole
    );
    Some(Words::new(capital(name), sentence).defining(name, cx))
}

fn bubble(node: &str, is_bad: bool, mark: &Mark, cx: &Context) -> Words {
    let sentence = if is_bad {
        t!(
            "The bubble is red because {node} got a wrong result, or hasn't got what \
             it asked for.",
            node
        )
    } else {
        t!("The bubble shows what {node} is waiting for, or was last told.", node)
    };
    Words::new(titled(node, &mark.label()), sentence).defining(&mark.label(), cx)
}

fn queue(card: &Card, node: &str) -> Option<Words> {
    let queue = card.queue.as_ref()?;
    let count = queue.arrivals.len() as u64;
    let title = tn!(count, "{n} request waits at {node}", "{n} requests wait at {node}", node);
    let limit = duration(queue.too_long as f64);
    let sentence =
        t!("Each dot in this queue is a request, which turns amber and then, after {limit}, red.", limit);
    Some(Words::new(title, sentence))
}
