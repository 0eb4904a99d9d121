use crate::rpc::{Call, Message, Procedure, Reply};
use netsplit_sim::{FormattedMs, InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Import => (label!("Import"), MessageRole::Request, Tone::Follow),
            Message::Export { .. } => (label!("Export"), MessageRole::Reply, Tone::Follow),
            Message::Call(..) => (label!("Call"), MessageRole::Request, Tone::Client),
            Message::Reply(_) => (label!("Result"), MessageRole::Reply, Tone::Good),
            Message::Unknown { .. } => (label!("Unknown export"), MessageRole::Rejection, Tone::Bad),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        match self {
            Message::Import => t!("Who exports pay()?").to_owned(),
            Message::Export { export } => t!("I do (export {export})", export),
            Message::Call(packet, _) => {
                let call = Call::unpack(packet);
                let procedure = match call {
                    Some(Call { procedure: Procedure::Pay, order, .. }) => {
                        format!("pay(40) #{order}")
                    }
                    _ => "paid()".to_owned(),
                };
                match call.and_then(|call| call.time_left) {
                    Some(left) => t!("{procedure}, {left} left", procedure, left = FormattedMs(left.into())),
                    None => procedure,
                }
            }
            Message::Reply(packet) => {
                let result = Reply::unpack(packet).map_or(0, |reply| reply.result);
                t!("€{result} in total", result)
            }
            Message::Unknown { .. } => t!("I've since restarted").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Import => Vec::new(),
            Message::Export { export } => vec![(msg!("export"), (*export).into())],
            Message::Call(packet, _) => {
                let call = Call::unpack(packet);
                let number = |read: fn(Call) -> u32| call.map(read).into();
                vec![
                    (msg!("export"), number(|call| call.export)),
                    (msg!("conversation"), number(|call| call.id.conversation)),
                    (msg!("sequence number"), number(|call| call.id.sequence)),
                    (msg!("order number"), number(|call| call.order)),
                    (msg!("attempt"), number(|call| call.attempt)),
                    (
                        msg!("time left"),
                        call.and_then(|call| call.time_left)
                            .map_or(Value::None, |left| Value::Time(left.into())),
                    ),
                    (msg!("bytes"), packet.hex().into()),
                ]
            }
            Message::Reply(packet) => {
                let reply = Reply::unpack(packet);
                let number = |read: fn(Reply) -> u32| reply.map(read).into();
                vec![
                    (msg!("conversation"), number(|reply| reply.id.conversation)),
                    (msg!("sequence number"), number(|reply| reply.id.sequence)),
                    (msg!("result"), number(|reply| reply.result)),
                    (msg!("bytes"), packet.hex().into()),
                ]
            }
            Message::Unknown { id } => {
                vec![
                    (msg!("conversation"), id.conversation.into()),
                    (msg!("sequence number"), id.sequence.into()),
                ]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
