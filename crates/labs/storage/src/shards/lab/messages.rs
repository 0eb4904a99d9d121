use crate::shards::{Action, Message, Request};
use netsplit_kit::store_picture::pair;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, NodeId, SortedMap, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        use MessageRole::{Rejection, Reply, Request};
        let (kind, form, tone) = match self {
            Message::Request(_) => (label!("Request"), Request, Tone::Client),
            Message::Reply { .. } => (label!("Reply"), Reply, Tone::Good),
            Message::WrongGroup { .. } => (label!("Wrong group"), Rejection, Tone::Bad),
            Message::NotReady { .. } => (label!("Not ready"), Rejection, Tone::Bad),
            Message::Query => (label!("Map request"), Request, Tone::Client),
            Message::Map(_) => (label!("Shard map"), Reply, Tone::Lead),
            Message::Configure(_) => (label!("New configuration"), Request, Tone::Lead),
            Message::Done { .. } => (label!("Configuration finished"), Reply, Tone::Follow),
            Message::Hot { .. } => (label!("Hot shard"), Request, Tone::Candidate),
            Message::Handover(_) => (label!("Hand-over"), Request, Tone::Candidate),
            Message::Installed { .. } => (label!("Shard installed"), Reply, Tone::Good),
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Done { .. }) }
    }

    fn label(&self) -> String {
        match self {
            Message::Request(Request { key, action, .. }) => match action {
                Action::Read => t!("read {key}", key),
                Action::Write(value) => t!("write {key} = {value}", key, value),
                Action::Append(value) => t!("append {value} to {key}", key, value),
            },
            Message::Reply { read: None, .. } => t!("OK").to_owned(),
            Message::Reply { value: None, .. } => t!("no value").to_owned(),
            Message::Reply { read: Some(key), value: Some(value), .. } => pair(&key.to_string(), value),
            Message::Map(map) | Message::Configure(map) => t!("config {number}", number = map.number),
            Message::Hot { at } => t!("split at {key}", key = at),
            Message::Handover(shard) => t!("Shard {range}", range = shard.range),
            Message::Installed { range, .. } => t!("{range} installed", range),
            _ => self.style().kind.text().to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let serial = |serial: &u32| (msg!("serial number"), Value::from(*serial));
        let number = |number: &u32| (msg!("configuration"), Value::from(*number));
        let fields = match self {
            Message::Request(request) => vec![serial(&request.serial), number(&request.number)],
            Message::Reply { serial: of, .. }
            | Message::WrongGroup { serial: of }
            | Message::NotReady { serial: of } => vec![serial(of)],
            Message::Query | Message::Hot { .. } => Vec::new(),
            Message::Map(map) | Message::Configure(map) => {
                vec![number(&map.number), (msg!("shard map"), super::view::owners(map))]
            }
            Message::Done { number: of } | Message::Installed { number: of, .. } => vec![number(of)],
            Message::Handover(shard) => vec![
                number(&shard.number),
                (msg!("data"), super::view::values(shard.data.iter())),
                (msg!("duplicate table"), table(&shard.executed)),
            ],
        };
        fields.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

pub fn table(executed: &SortedMap<NodeId, u32>) -> Value {
    Value::Map(executed.iter().map(|(client, serial)| ((*client).into(), (*serial).into())).collect())
}
