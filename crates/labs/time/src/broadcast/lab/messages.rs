use crate::broadcast::message::Purpose;
use crate::broadcast::story::{priority, quotation, quoted};
use crate::broadcast::{Message, Packet, PostId};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Packet {
    fn style(&self) -> MessageStyle {
        let Packet::Data { message, purpose, .. } = self else {
            return MessageStyle {
                kind: label!("Ack"),
                form: MessageRole::Reply,
                tone: Tone::Good,
                routine: true,
            };
        };
        let (kind, form, tone) = match message {
            Message::Post(_) if *purpose == Purpose::Relay => {
                (label!("Relay"), MessageRole::Request, Tone::Follow)
            }
            Message::Post(_) => (label!("Broadcast"), MessageRole::Request, Tone::Client),
            Message::Order { .. } => (label!("Order"), MessageRole::Request, Tone::Lead),
            Message::Propose { .. } => (label!("Propose"), MessageRole::Reply, Tone::Candidate),
            Message::Agreed { .. } => (label!("Agreed"), MessageRole::Request, Tone::Lead),
        };
        MessageStyle { kind, form, tone, routine: *purpose == Purpose::Retransmission }
    }

    fn label(&self) -> String {
        let Packet::Data { message, purpose, .. } = self else { return t!("Ack").to_owned() };
        match message {
            Message::Post(post) if *purpose == Purpose::Relay => t!("relay {text}", text = quoted(post)),
            Message::Post(post) => quoted(post),
            Message::Order { place, .. } => format!("#{}", place.number),
            Message::Propose { place, .. } => t!("propose {priority}", priority = priority(*place)),
            Message::Agreed { place, .. } => t!("agreed {priority}", priority = priority(*place)),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let field = |name, value: Value| InspectorField { name, value, disk: false };
        let (Packet::Data { serial, .. } | Packet::Ack { serial }) = self;
        let mut fields = Vec::new();
        if let Packet::Data { message, .. } = self {
            let (PostId { sender, number }, content) = match message {
                Message::Post(post) => (post.id, field(msg!("text"), quotation(post))),
                Message::Order { id, place } => (*id, field(msg!("position"), place.number.into())),
                Message::Propose { id, place } | Message::Agreed { id, place } => {
                    (*id, field(msg!("priority"), priority(*place).into()))
                }
            };
            fields = vec![
                field(msg!("sender"), sender.into()),
                field(msg!("sequence number"), number.into()),
                content,
            ];
            if let Message::Post(post) = message
                && !post.vector.is_empty()
            {
                fields.push(field("VT(m)", Value::Clock(post.vector.clone())));
            }
        }
        fields.push(field(msg!("number on this link"), (*serial).into()));
        fields
    }
}
