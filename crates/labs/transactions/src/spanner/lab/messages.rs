use crate::spanner::story::{euros, ms};
use crate::spanner::{Message, Txn};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Poll { .. } => (label!("Poll"), MessageRole::Request, Tone::Follow),
            Message::Time { .. } => (label!("Time"), MessageRole::Reply, Tone::Follow),
            Message::Read { .. } => (label!("Read"), MessageRole::Request, Tone::Client),
            Message::ReadAt { .. } => (label!("Snapshot read"), MessageRole::Request, Tone::Client),
            Message::Value { .. } => (label!("Value"), MessageRole::Reply, Tone::Follow),
            Message::Commit { .. } => (label!("Commit"), MessageRole::Request, Tone::Client),
            Message::Prepared { .. } => (label!("Prepared"), MessageRole::Reply, Tone::Candidate),
            Message::Wound { .. } => (label!("Wound"), MessageRole::Request, Tone::Bad),
            Message::Outcome { committed: Some(_), .. } => {
                (label!("Committed"), MessageRole::Reply, Tone::Good)
            }
            Message::Outcome { committed: None, .. } => {
                (label!("Aborted"), MessageRole::Rejection, Tone::Bad)
            }
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        match *self {
            Message::ReadAt { at, .. } => t!("Read @ {timestamp}", timestamp = ms(at)),
            Message::Value { version, .. } => euros(version.euros),
            Message::Commit { write, .. } => format!("{kind} {}", euros(write.euros)),
            Message::Outcome { committed: Some(s), .. } => format!("Commit @ {}", ms(s)),
            _ => kind.to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let of = |txn: Txn, more: Vec<(&'static str, Value)>| {
            [vec![(msg!("client"), txn.client.into()), (msg!("attempt"), txn.number.into())], more].concat()
        };
        let stamp = |at| (msg!("timestamp"), ms(at).into());
        let balance = |amount| (msg!("balance"), euros(amount).into());
        let fields = match *self {
            Message::Poll { sent } => vec![stamp(sent as i64)],
            Message::Time { time, .. } => vec![stamp(time)],
            Message::Read { txn } | Message::Wound { txn } => of(txn, Vec::new()),
            Message::ReadAt { txn, at } | Message::Prepared { txn, at } => of(txn, vec![stamp(at)]),
            Message::Value { txn, version } => of(txn, vec![balance(version.euros), stamp(version.at)]),
            Message::Commit { txn, write } => {
                of(txn, vec![balance(write.euros), (msg!("coordinator"), write.coordinator.into())])
            }
            Message::Outcome { txn, committed } => of(txn, Vec::from_iter(committed.map(stamp))),
        };
        fields.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
