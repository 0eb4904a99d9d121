//! How messages are displayed: their styles, labels and inspector fields.

use crate::paxos::{Message, Proposal};
use netsplit_kit::ballot::number;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Prepare { n } => request("Prepare", Tone::Candidate),
        label: format!("Prepare #{n}"),
        fields: ["n" => number(*n)];
    Message::Promise { n, accepted } => reply("Promise", Tone::Candidate),
        label: match accepted {
            Some(Proposal { v, .. }) => format!("Promise #{n} · {v}"),
            None => format!("Promise #{n}"),
        },
        fields: [
            "n" => number(*n),
            msg!("accepted number") => accepted.as_ref().map(|accepted| number(accepted.n)),
            msg!("accepted value") => accepted.as_ref().map(|accepted| &*accepted.v),
        ];
    Message::Accept(Proposal { n, v }) => request("Accept", Tone::Lead),
        label: format!("Accept #{n} · {v}"),
        fields: ["n" => number(*n), "v" => v];
    Message::Accepted(Proposal { n, v }) => reply("Accepted", Tone::Good),
        label: format!("Accepted #{n} · {v}"),
        fields: ["n" => number(*n), "v" => v];
    Message::Refusal { n, promised } => rejection(label!("Refusal"), Tone::Bad),
        label: t!("No: promised #{promised}", promised),
        fields: ["n" => number(*n), msg!("promised") => number(*promised)];
    Message::Query => request(label!("Which value?"), Tone::Client);
}
