//! How messages are displayed: their styles, labels and inspector fields, which use the paper's names.

use crate::pbft::signature::digits;
use crate::pbft::{Message, Phase, Request, Signed, Vote};
use netsplit_sim::{Epoch, InspectorField, Label, MessageRole, MessageStyle, Tone, Value};
use netsplit_text::{msg, t};

/// Converts a view number to an `Epoch` for display.
pub fn view_epoch(view: u64) -> Epoch {
    Epoch { word: msg!("view"), mark: "V", number: view }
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
}

impl Message {
    /// Returns whether a Byzantine node falsified this message.
    pub(super) fn is_lie(&self) -> bool {
        match self {
            Message::PrePrepare(vote, _) | Message::Vote(vote) => vote.is_lie(),
            Message::Reply(reply) => reply.is_lie(),
            Message::ViewChange(view_change) => view_change.is_lie(),
            Message::NewView(new_view) => new_view.is_lie(),
            Message::Request(request) => request.is_lie(),
            Message::Checkpoint(_) | Message::Status(_) | Message::State(_) => false,
        }
    }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Request(_) => (Label::untranslated("REQUEST"), MessageRole::Request, Tone::Client),
            Message::PrePrepare(..) => {
                (Label::untranslated(Phase::PrePrepare.name()), MessageRole::Request, Tone::Lead)
            }
            Message::Vote(vote) => {
                let tone = if vote.phase == Phase::Commit { Tone::Good } else { Tone::Follow };
                (Label::untranslated(vote.phase.name()), MessageRole::Reply, tone)
            }
            Message::Reply(_) => (Label::untranslated("REPLY"), MessageRole::Reply, Tone::Client),
            Message::Checkpoint(_) => (Label::untranslated("CHECKPOINT"), MessageRole::Reply, Tone::Follow),
            Message::ViewChange(_) => {
                (Label::untranslated("VIEW-CHANGE"), MessageRole::Rejection, Tone::Candidate)
            }
            Message::NewView(_) => (Label::untranslated("NEW-VIEW"), MessageRole::Request, Tone::Lead),
            Message::Status(_) => (Label::untranslated("STATUS"), MessageRole::Request, Tone::Follow),
            Message::State(_) => (Label::untranslated("STATE"), MessageRole::Reply, Tone::Good),
        };
        let tone = if self.is_lie() { Tone::Byzantine } else { tone };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Status(_)) }
    }

    fn label(&self) -> String {
        match self {
            Message::Request(request) => request.o.to_string(),
            Message::PrePrepare(vote, _) | Message::Vote(vote) => {
                format!("{} {}: {}", vote.phase.name(), vote.n, vote.d)
            }
            Message::Reply(reply) => match &reply.r {
                None => t!("done").to_owned(),
                Some(value) => t!("result: {value}", value),
            },
            Message::Checkpoint(checkpoint) => format!("CHECKPOINT {}", checkpoint.n),
            Message::ViewChange(view_change) => format!("VIEW-CHANGE V{}", view_change.v),
            Message::NewView(new_view) => format!("NEW-VIEW V{}", new_view.v),
            Message::Status(status) => t!("executed up to {n}", n = status.executed),
            Message::State(state) => t!("state up to {n}", n = state.stable.n),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Request(request) => request.fields(),
            Message::PrePrepare(vote, request) => {
                let request = request.as_ref().map(|request| request.o.to_string());
                [vote.fields(), vec![("m", request.into())]].concat()
            }
            Message::Vote(vote) => vote.fields(),
            Message::Reply(reply) => vec![
                ("v", Value::Epoch(view_epoch(reply.v))),
                ("t", u64::from(reply.t.serial).into()),
                ("c", reply.t.client.into()),
                ("i", reply.author().into()),
                ("r", reply.r.as_deref().into()),
            ],
            Message::Checkpoint(checkpoint) => {
                let author = checkpoint.author().into();
                vec![("n", checkpoint.n.into()), ("d", digits(checkpoint.d).into()), ("i", author)]
            }
            Message::ViewChange(view_change) => {
                let prepared =
                    view_change.prepared.iter().map(|certificate| proposal(&certificate.pre_prepare));
                let checkpoints =
                    view_change.stable.proof.iter().map(|checkpoint| checkpoint.author().into());
                vec![
                    ("v", Value::Epoch(view_epoch(view_change.v))),
                    ("n", view_change.stable.n.into()),
                    ("C", Value::List(checkpoints.collect())),
                    ("P", Value::List(prepared.collect())),
                    ("i", view_change.author().into()),
                ]
            }
            Message::NewView(new_view) => {
                let view_changes =
                    new_view.view_changes.iter().map(|view_change| view_change.author().into());
                let pre_prepares = new_view.pre_prepares.iter().map(proposal);
                vec![
                    ("v", Value::Epoch(view_epoch(new_view.v))),
                    ("V", Value::List(view_changes.collect())),
                    ("O", Value::List(pre_prepares.collect())),
                ]
            }
            Message::Status(status) => vec![
                ("v", Value::Epoch(view_epoch(status.v))),
                (msg!("view is active"), Value::Bool(!status.changing)),
                ("h", status.h.into()),
                (msg!("last executed"), status.executed.into()),
            ],
            Message::State(state) => {
                let pairs = state.service.iter().map(|(key, value)| (key.into(), value.into()));
                vec![("n", state.stable.n.into()), (msg!("state"), Value::Map(pairs.collect()))]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

/// Formats a vote's sequence number and request, such as `3: x←1`.
fn proposal(vote: &Signed<Vote>) -> Value {
    let digest = (!vote.d.is_null()).then(|| vote.d.digits());
    Value::from(digest).shown_as(format!("{}: {}", vote.n, vote.d))
}

impl Request {
    fn fields(&self) -> Vec<(&'static str, Value)> {
        vec![
            ("o", self.o.to_string().into()),
            ("t", u64::from(self.t.serial).into()),
            ("c", self.t.client.into()),
        ]
    }
}

impl Signed<Vote> {
    fn fields(&self) -> Vec<(&'static str, Value)> {
        vec![
            ("v", Value::Epoch(view_epoch(self.v))),
            ("n", self.n.into()),
            ("d", format!("{} ({})", self.d.digits(), self.d).into()),
            ("i", self.author().into()),
        ]
    }
}
