use crate::messaging::Message;
use netsplit_kit::shop::customer;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{capital, msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Segment { .. } => (label!("Order"), MessageRole::Request, Tone::Client),
            Message::Acknowledge { .. } => (label!("Acknowledgement"), MessageRole::Reply, Tone::Good),
            Message::Reset => (label!("Connection reset"), MessageRole::Rejection, Tone::Bad),
            Message::Ready => (label!("Ready"), MessageRole::Request, Tone::Follow),
            Message::Job { .. } => (label!("Job" => "Delivery"), MessageRole::Request, Tone::Lead),
            Message::Done { .. } => (label!("Done"), MessageRole::Reply, Tone::Good),
            Message::Failed { .. } => (label!("Not done" => "Rejected"), MessageRole::Rejection, Tone::Bad),
            Message::Ship { .. } => (label!("Transaction"), MessageRole::Request, Tone::Candidate),
            Message::Shipped { .. } => (label!("Shipped"), MessageRole::Reply, Tone::Good),
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Ready) }
    }

    fn label(&self) -> String {
        match self {
            Message::Segment { order, .. } => {
                t!(
                    "order {serial} for {name}",
                    serial = order.serial,
                    name = capital(customer(order.customer.into()))
                )
            }
            Message::Acknowledge { next } => t!("ack: next is {next}", next),
            Message::Reset => t!("Connection reset").to_owned(),
            Message::Ready => t!("ready for an order").to_owned(),
            Message::Job { order, .. } => t!("pack order {serial}", serial = order.serial),
            Message::Done { serial, .. } => t!("ack for order {serial}", serial),
            Message::Failed { serial } => t!("order {serial} can't be packed", serial),
            Message::Ship { serial } => t!("ship order {serial}", serial),
            Message::Shipped { serial } => t!("order {serial} is shipped", serial),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Segment { order, .. } | Message::Job { order, .. } => {
                vec![
                    (msg!("order number"), order.serial.into()),
                    (msg!("customer"), customer(order.customer.into()).into()),
                ]
            }
            Message::Acknowledge { next } => vec![(msg!("next order"), (*next).into())],
            Message::Ready | Message::Reset => Vec::new(),
            Message::Done { serial, .. }
            | Message::Failed { serial }
            | Message::Ship { serial }
            | Message::Shipped { serial } => {
                vec![(msg!("order number"), (*serial).into())]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
