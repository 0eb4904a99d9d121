use super::picture::stamp;
use crate::optimistic::story::euros;
use crate::optimistic::{Conflict, Lock, Message, Reply, Request, account};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, tone) = match self {
            Message::Request(_, request) | Message::Notice(request) => request_style(request),
            Message::Reply(_, reply) => reply_style(reply),
        };
        let form = match self {
            Message::Reply(..) if tone == Tone::Bad => MessageRole::Rejection,
            Message::Reply(..) => MessageRole::Reply,
            _ => MessageRole::Request,
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        match *self {
            Message::Request(_, request) | Message::Notice(request) => match request {
                Request::Get { start: at } | Request::Commit { commit: at, .. } => {
                    format!("{kind} @ {}", stamp(at))
                }
                Request::Prewrite { euros: amount, .. } => {
                    t!("Prewrite balance {amount}", amount = euros(amount))
                }
                _ => kind.to_owned(),
            },
            Message::Reply(_, Reply::Timestamp(at)) => stamp(at),
            Message::Reply(_, Reply::Value(version)) => euros(version.euros),
            Message::Reply(..) => kind.to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let fields = match *self {
            Message::Request(_, request) | Message::Notice(request) => match request {
                Request::Get { start } => vec![(START, start.into())],
                Request::Prewrite { lock, euros } => lock_fields(lock, Some(balance(euros))),
                Request::Validate { start, commit } => vec![(START, start.into()), (COMMIT, commit.into())],
                Request::Commit { lock, commit } => lock_fields(lock, Some((COMMIT, commit.into()))),
                Request::CleanUp { lock } => lock_fields(lock, None),
                Request::Timestamp | Request::Acquire | Request::Release => Vec::new(),
            },
            Message::Reply(_, reply) => match reply {
                Reply::Timestamp(at) => vec![(msg!("timestamp"), at.into())],
                Reply::Value(version) => vec![balance(version.euros), (COMMIT, version.commit.into())],
                Reply::Locked { lock, is_expired } => {
                    lock_fields(lock, Some((msg!("expired"), Value::Bool(is_expired))))
                }
                Reply::Conflict(Conflict::NewerWrite(commit)) | Reply::Outcome(Some(commit)) => {
                    vec![(COMMIT, commit.into())]
                }
                Reply::Ok | Reply::Conflict(_) | Reply::Outcome(None) => Vec::new(),
            },
        };
        fields.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

pub const START: &str = msg!("start timestamp");
pub const COMMIT: &str = msg!("commit timestamp");

type Field = (&'static str, Value);

fn balance(amount: i64) -> Field {
    (msg!("balance"), euros(amount).into())
}

fn lock_fields(lock: Lock, more: Option<Field>) -> Vec<Field> {
    [(START, lock.start.into()), (msg!("primary row"), account(lock.primary).into())]
        .into_iter()
        .chain(more)
        .collect()
}

fn request_style(request: &Request) -> (Label, Tone) {
    match request {
        Request::Timestamp => (label!("Get timestamp"), Tone::Lead),
        Request::Get { .. } => (Label::untranslated("Get"), Tone::Client),
        Request::Prewrite { .. } => (Label::untranslated("Prewrite"), Tone::Candidate),
        Request::Validate { .. } => (label!("Validate"), Tone::Client),
        Request::Commit { .. } => (Label::untranslated("Commit"), Tone::Good),
        Request::CleanUp { .. } => (label!("Clean up"), Tone::Bad),
        Request::Acquire => (label!("Acquire"), Tone::Client),
        Request::Release => (label!("Release"), Tone::Client),
    }
}

fn reply_style(reply: &Reply) -> (Label, Tone) {
    match reply {
        Reply::Timestamp(_) => (label!("Timestamp"), Tone::Lead),
        Reply::Value(_) => (label!("Value"), Tone::Follow),
        Reply::Locked { .. } => (label!("Locked"), Tone::Bad),
        Reply::Ok => (Label::untranslated("OK"), Tone::Good),
        Reply::Conflict(_) => (label!("Conflict"), Tone::Bad),
        Reply::Outcome(Some(_)) => (label!("Committed"), Tone::Good),
        Reply::Outcome(None) => (label!("Rolled back"), Tone::Bad),
    }
}
