//! Explains a message in flight. Whether it will arrive is left for the run to show.

use super::marks::Mark;
use super::parts::cell_title;
use super::words::{Context, Words};
use crate::stage::card::duration;
use crate::stage::messages::in_flight::{is_delayed, usual_delay_max};
use crate::stage::primitives::kind::Kind;
use netsplit_sim::{DeliveryStatus, LossReason, MessageRecord, PayloadContent};
use netsplit_text::t;

pub fn explain(number: u64, mark: &Mark, cx: &Context) -> Option<Words> {
    let moment = cx.stage.moment;
    let message = moment.trace.message(number)?;
    let from = cx.name(message.name.from);
    let to = cx.name(message.name.to);
    let time = duration(moment.time_us - message.sent as f64);
    let payload = cx.stage.picture.payloads.iter().find(|(known, _)| *known == number);
    let sentence = match payload.map(|(_, payload)| &payload.content) {
        _ if mark.kind == Kind::Cross => loss(message, &from, &to),
        _ if moment.world.holds_messages() => {
            t!("This message from {from} to {to} waits until you deliver it.", from, to)
        }
        _ if message.is_held() => {
            t!("This message from {from} is held up, and hasn't reached {to} yet.", from, to)
        }
        _ if is_delayed(message, usual_delay_max(moment)) => {
            t!("Dashes mark a delayed message, and {from} sent this one to {to} {time} ago.", from, to, time)
        }
        Some(PayloadContent::Cells(cells)) if let Some(first) = cells.first() => {
            let cargo = if first.text.is_empty() { cell_title(first) } else { first.text.clone() };
            let cargo = if cells.len() > 1 { format!("{cargo}, …") } else { cargo };
            t!(
                "This message carries {cargo} from {from} to {to}, and left {time} ago.",
                cargo,
                from,
                to,
                time
            )
        }
        _ if mark.kind == Kind::Rejection => {
            t!("A hollow diamond is a refusal, and {from} sent this one to {to} {time} ago.", from, to, time)
        }
        _ if mark.kind == Kind::Reply => {
            t!("A diamond is a reply, and {from} sent this one to {to} {time} ago.", from, to, time)
        }
        _ => t!("A dot is a message, and {from} sent this one to {to} {time} ago.", from, to, time),
    };
    let term = match payload.map(|(_, payload)| &payload.content) {
        Some(PayloadContent::Text(text)) => text.as_str(),
        _ => "",
    };
    let words = Words::new(moment.names.with_titles(&message.label), sentence)
        .defining(message.style.kind.text(), cx);
    Some(if words.definitions.is_empty() { words.defining(term, cx) } else { words })
}

fn loss(message: &MessageRecord, from: &str, to: &str) -> String {
    match message.fate {
        DeliveryStatus::Lost(LossReason::Cut) => {
            t!("A cut has blocked this message from {from} to {to}.", from, to)
        }
        DeliveryStatus::Lost(LossReason::Dead) => {
            t!("This message from {from} is lost, because {to} was down.", from, to)
        }
        _ => t!("This message from {from} was lost on its way to {to}.", from, to),
    }
}

pub fn in_swarm(mark: &Mark) -> Words {
    match mark.kind {
        Kind::Cross => lost_cross(),
        Kind::Reply | Kind::Rejection => {
            Words::new(t!("Reply"), t!("A diamond is a reply on its way, and a hollow one is a refusal."))
        }
        _ => Words::new(t!("Message"), t!("A small dot is a message on its way from one node to another.")),
    }
}

pub fn lost_cross() -> Words {
    Words::new(t!("Lost message"), t!("A message got this far, and never reached its receiver."))
}
