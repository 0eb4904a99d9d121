//! How messages are displayed: their styles, labels and inspector fields, which use the paper's names.

use crate::pbft::signature::digits;
use crate::pbft::{Message, Phase, Signed, Vote};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Request(request) => request("REQUEST", unless_lie(request, Tone::Client)),
        label: request.o.to_string(),
        fields: ["o" => request.o.to_string(), "t" => request.t.serial, "c" => request.t.client];
    Message::PrePrepare(vote, request) => request(Phase::PrePrepare.name(), unless_lie(vote, Tone::Lead)),
        label: vote.label(),
        fields: [vote.fields(), "m" => request.as_ref().map(|request| request.o.to_string())];
    Message::Vote(vote) => reply(vote.phase.name(), unless_lie(vote, vote.phase.tone())),
        label: vote.label(),
        fields: [vote.fields()];
    Message::Reply(reply) => reply("REPLY", unless_lie(reply, Tone::Client)),
        label: match &reply.r {
            None => t!("done").to_owned(),
            Some(value) => t!("result: {value}", value),
        },
        fields: [
            "v" => view_epoch(reply.v),
            "t" => reply.t.serial,
            "c" => reply.t.client,
            "i" => reply.author(),
            "r" => reply.r.as_deref(),
        ];
    Message::Checkpoint(checkpoint) => reply("CHECKPOINT", Tone::Follow),
        label: format!("CHECKPOINT {}", checkpoint.n),
        fields: ["n" => checkpoint.n, "d" => digits(checkpoint.d), "i" => checkpoint.author()];
    Message::ViewChange(change) => rejection("VIEW-CHANGE", unless_lie(change, Tone::Candidate)),
        label: format!("VIEW-CHANGE V{}", change.v),
        fields: [
            "v" => view_epoch(change.v),
            "n" => change.stable.n,
            "C" => Value::list(change.stable.proof.iter().map(Signed::author)),
            "P" => Value::list(change.prepared.iter().map(|certificate| proposal(&certificate.pre_prepare))),
            "i" => change.author(),
        ];
    Message::NewView(new_view) => request("NEW-VIEW", unless_lie(new_view, Tone::Lead)),
        label: format!("NEW-VIEW V{}", new_view.v),
        fields: [
            "v" => view_epoch(new_view.v),
            "V" => Value::list(new_view.view_changes.iter().map(Signed::author)),
            "O" => Value::list(new_view.pre_prepares.iter().map(proposal)),
        ];
    Message::Status(status) => request("STATUS", Tone::Follow).routine(),
        label: t!("executed up to {n}", n = status.executed),
        fields: [
            "v" => view_epoch(status.v),
            msg!("view is active") => !status.changing,
            "h" => status.h,
            msg!("last executed") => status.executed,
        ];
    Message::State(state) => reply("STATE", Tone::Good),
        label: t!("state up to {n}", n = state.stable.n),
        fields: ["n" => state.stable.n, msg!("state") => Value::map(state.service.iter())];
}

/// Converts a view number to an `Epoch` for display.
pub fn view_epoch(view: u64) -> Epoch {
    Epoch { word: msg!("view"), mark: "V", number: view }
}

fn unless_lie<T>(statement: &Signed<T>, tone: Tone) -> Tone {
    if statement.is_lie() { Tone::Byzantine } else { tone }
}

impl Phase {
    /// Returns the name of this phase's message.
    pub fn name(self) -> &'static str {
        match self {
            Phase::PrePrepare => "PRE-PREPARE",
            Phase::Prepare => "PREPARE",
            Phase::Commit => "COMMIT",
        }
    }

    fn tone(self) -> Tone {
        if self == Phase::Commit { Tone::Good } else { Tone::Follow }
    }
}

impl Message {
    /// Returns whether a Byzantine node falsified this message.
    pub(super) fn is_lie(&self) -> bool {
        netsplit_sim::Message::style(self).tone == Tone::Byzantine
    }
}

/// Formats a vote's sequence number and request, such as `3: x←1`.
fn proposal(vote: &Signed<Vote>) -> Value {
    let digest = (!vote.d.is_null()).then(|| vote.d.digits());
    Value::from(digest).shown_as(format!("{}: {}", vote.n, vote.d))
}

impl Signed<Vote> {
    fn label(&self) -> String {
        format!("{} {}: {}", self.phase.name(), self.n, self.d)
    }

    fn fields(&self) -> Vec<InspectorField> {
        let digest = format!("{} ({})", self.d.digits(), self.d);
        fields!["v" => view_epoch(self.v), "n" => self.n, "d" => digest, "i" => self.author()]
    }
}
