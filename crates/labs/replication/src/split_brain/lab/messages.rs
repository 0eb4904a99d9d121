//! How messages are drawn and inspected.

use crate::split_brain::message::{Answer, Message, Request, StorageOperation, WorkerLife};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value};
use netsplit_text::{msg, t};

/// Returns the workers that `lives` belong to, as a list for display.
pub fn workers<'a>(lives: impl IntoIterator<Item = &'a WorkerLife>) -> Value {
    Value::List(lives.into_iter().map(|life| life.worker.into()).collect())
}

pub fn euros(amount: u64) -> String {
    t!("€{amount}", amount)
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Acquire { .. } => {
                (Label::untranslated("ACQUIRE"), MessageRole::Request, Tone::Candidate)
            }
            Message::Grant { .. } => (Label::untranslated("GRANT"), MessageRole::Reply, Tone::Good),
            Message::Refuse { .. } => (Label::untranslated("REFUSE"), MessageRole::Rejection, Tone::Follow),
            Message::Release { .. } => (Label::untranslated("RELEASE"), MessageRole::Request, Tone::Follow),
            Message::Request(Request { ask: StorageOperation::Read, .. }) => {
                (Label::untranslated("READ"), MessageRole::Request, Tone::Client)
            }
            Message::Request(_) => (Label::untranslated("WRITE"), MessageRole::Request, Tone::Lead),
            Message::Reply { answer: Answer::Balance(_), .. } => {
                (Label::untranslated("BALANCE"), MessageRole::Reply, Tone::Client)
            }
            Message::Reply { answer: Answer::Ok, .. } => {
                (Label::untranslated("OK"), MessageRole::Reply, Tone::Good)
            }
            Message::Reply { answer: Answer::Conflict, .. } => {
                (Label::untranslated("CONFLICT"), MessageRole::Rejection, Tone::Bad)
            }
            Message::Reply { answer: Answer::Fenced, .. } => {
                (Label::untranslated("FENCED"), MessageRole::Rejection, Tone::Bad)
            }
            Message::Reply { .. } => (Label::untranslated("REJECT"), MessageRole::Rejection, Tone::Bad),
            Message::Shoot(_) => (Label::untranslated("SHOOT"), MessageRole::Request, Tone::Bad),
            Message::KeepOut { .. } => (Label::untranslated("KEEP-OUT"), MessageRole::Request, Tone::Bad),
            Message::KeptOut { .. } => (Label::untranslated("KEPT-OUT"), MessageRole::Reply, Tone::Good),
            Message::PowerOff { .. } => (Label::untranslated("POWER-OFF"), MessageRole::Request, Tone::Bad),
            Message::Booted { .. } => (Label::untranslated("BOOTED"), MessageRole::Reply, Tone::Good),
            Message::Shot(_) => (Label::untranslated("SHOT"), MessageRole::Reply, Tone::Good),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        match self {
            Message::Request(Request {
                ask: StorageOperation::Write { balance, expected: Some(read), .. },
                ..
            }) => {
                t!("{kind} €{balance} if €{read}", kind, balance, read)
            }
            Message::Request(Request { ask: StorageOperation::Write { balance, .. }, token, .. }) => {
                format!("{kind} {} T{token}", euros(*balance))
            }
            Message::Acquire { token, .. }
            | Message::Grant { token, .. }
            | Message::Request(Request { token, .. }) => format!("{kind} T{token}"),
            Message::Reply { answer: Answer::Balance(balance), .. } => format!("{kind} {}", euros(*balance)),
            Message::Reply { answer: Answer::Reject(newest), .. } => {
                t!("{kind}: T{newest} already seen", kind, newest)
            }
            _ => kind.to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let mut fields = Vec::new();
        let mut field = |name, value: Value| fields.push(InspectorField { name, value, disk: false });
        match self {
            Message::Acquire { token, boot, .. } => {
                field(msg!("token"), (*token).into());
                field(msg!("boot"), (*boot).into());
            }
            Message::Grant { token, doubtful, .. } => {
                field(msg!("token"), (*token).into());
                field(msg!("might still write"), workers(doubtful));
            }
            Message::Refuse { token, highest, holder, .. } => {
                field(msg!("token"), (*token).into());
                field(msg!("highest"), (*highest).into());
                field(msg!("holder"), (*holder).into());
            }
            Message::Release { token, clean, .. } => {
                field(msg!("token"), (*token).into());
                field(msg!("clean"), Value::Bool(*clean));
            }
            Message::Request(request) => {
                field(msg!("token"), request.token.into());
                field(msg!("boot"), request.boot.into());
                field(msg!("request"), request.nth.into());
                if let StorageOperation::Write { balance, amount, expected } = request.ask {
                    field(msg!("balance"), Value::Text(euros(balance)));
                    field(msg!("deposit"), Value::Text(euros(amount)));
                    if let Some(read) = expected {
                        field(msg!("expected balance"), Value::Text(euros(read)));
                    }
                }
            }
            Message::Reply { boot, nth, .. } => {
                field(msg!("boot"), (*boot).into());
                field(msg!("request"), (*nth).into());
            }
            Message::Shoot(life)
            | Message::Shot(life)
            | Message::KeepOut { life, .. }
            | Message::KeptOut { life, .. } => {
                field(msg!("worker"), life.worker.into());
                field(msg!("boot"), life.boot.into());
            }
            Message::PowerOff { boot } | Message::Booted { boot } => field(msg!("boot"), (*boot).into()),
        }
        fields
    }
}
