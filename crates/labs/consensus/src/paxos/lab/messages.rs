//! How messages are displayed: their styles, labels and inspector fields.

use crate::paxos::{Message, Proposal};
use netsplit_kit::ballot::number;
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Prepare { .. } => {
                (Label::untranslated("Prepare"), MessageRole::Request, Tone::Candidate)
            }
            Message::Promise { .. } => (Label::untranslated("Promise"), MessageRole::Reply, Tone::Candidate),
            Message::Accept(_) => (Label::untranslated("Accept"), MessageRole::Request, Tone::Lead),
            Message::Accepted(_) => (Label::untranslated("Accepted"), MessageRole::Reply, Tone::Good),
            Message::Refusal { .. } => (label!("Refusal"), MessageRole::Rejection, Tone::Bad),
            Message::Query => (label!("Which value?"), MessageRole::Request, Tone::Client),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        match self {
            Message::Prepare { n } => format!("Prepare #{n}"),
            Message::Promise { n, accepted: None } => format!("Promise #{n}"),
            Message::Promise { n, accepted: Some(Proposal { v, .. }) } => format!("Promise #{n} · {v}"),
            Message::Accept(Proposal { n, v }) => format!("Accept #{n} · {v}"),
            Message::Accepted(Proposal { n, v }) => format!("Accepted #{n} · {v}"),
            Message::Refusal { promised, .. } => t!("No: promised #{promised}", promised),
            Message::Query => t!("Which value?").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let n = |n: u64| ("n", Value::Epoch(number(n)));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Prepare { n: asked } => vec![n(*asked)],
            Message::Promise { n: promised, accepted } => vec![
                n(*promised),
                (
                    msg!("accepted number"),
                    accepted.as_ref().map(|accepted| Value::Epoch(number(accepted.n))).into(),
                ),
                (msg!("accepted value"), accepted.as_ref().map(|accepted| &*accepted.v).into()),
            ],
            Message::Accept(proposal) | Message::Accepted(proposal) => {
                vec![n(proposal.n), ("v", (&*proposal.v).into())]
            }
            Message::Refusal { n: refused, promised } => {
                vec![n(*refused), (msg!("promised"), Value::Epoch(number(*promised)))]
            }
            Message::Query => Vec::new(),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
