use crate::placement::Message;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Newer { .. } => (label!("Newer map?"), MessageRole::Request, Tone::Follow),
            Message::Map(_) => (label!("Map"), MessageRole::Reply, Tone::Candidate),
            Message::Transfer { .. } => (label!("Give" => "Transfer keys"), MessageRole::Request, Tone::Lead),
            Message::TransferDone { .. } => (label!("Got" => "Ack"), MessageRole::Reply, Tone::Follow),
            Message::Get { .. } => (label!("Get"), MessageRole::Request, Tone::Client),
            Message::Value { found: true, .. } => (label!("Value"), MessageRole::Reply, Tone::Good),
            Message::Value { .. } => (label!("Value"), MessageRole::Rejection, Tone::Bad),
        };
        MessageStyle {
            kind,
            form,
            tone,
            routine: matches!(self, Message::Newer { .. } | Message::TransferDone { .. }),
        }
    }

    fn label(&self) -> String {
        match self {
            Message::Newer { epoch, .. } => t!("newer than epoch {epoch}?", epoch),
            Message::Map(map) => t!("epoch {epoch}", epoch = map.epoch),
            Message::Transfer { key, .. } => format!("k{key}"),
            Message::TransferDone { key, .. } => t!("got k{key}", key),
            Message::Get { key, .. } => t!("read k{key}", key),
            Message::Value { key, found: true } => format!("k{key} = v{key}"),
            Message::Value { key, .. } => t!("k{key} not found", key),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let key = |key: &u16| (msg!("key"), Value::Text(format!("k{key}")));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Newer { epoch, .. } => vec![(msg!("epoch"), (*epoch).into())],
            Message::Map(map) => {
                let members =
                    map.members.iter().map(|member| (member.node.into(), member.weight.into())).collect();
                vec![(msg!("epoch"), map.epoch.into()), (msg!("weights"), Value::Map(members))]
            }
            Message::Transfer { key: it, epoch }
            | Message::TransferDone { key: it, epoch }
            | Message::Get { key: it, epoch } => vec![key(it), (msg!("epoch"), (*epoch).into())],
            Message::Value { key: it, found } => vec![key(it), (msg!("found"), Value::Bool(*found))],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
