use crate::messaging::Message;
use netsplit_kit::shop::customer;
use netsplit_sim::prelude::*;
use netsplit_text::capital;

messages! {
    for Message;
    Message::Segment { order, .. } => request(label!("Order"), Tone::Client),
        label: {
            let name = capital(customer(order.customer.into()));
            t!("order {serial} for {name}", serial = order.serial, name)
        },
        fields: [msg!("order number") => order.serial, msg!("customer") => customer(order.customer.into())];
    Message::Acknowledge { next } => reply(label!("Acknowledgement"), Tone::Good),
        label: t!("ack: next is {next}", next),
        fields: [msg!("next order") => next];
    Message::Reset => rejection(label!("Connection reset"), Tone::Bad);
    Message::Ready => request(label!("Ready"), Tone::Follow).routine(),
        label: t!("ready for an order");
    Message::Job { order, .. } => request(label!("Job" => "Delivery"), Tone::Lead),
        label: t!("pack order {serial}", serial = order.serial),
        fields: [msg!("order number") => order.serial, msg!("customer") => customer(order.customer.into())];
    Message::Done { serial, .. } => reply(label!("Done"), Tone::Good),
        label: t!("ack for order {serial}", serial),
        fields: [msg!("order number") => serial];
    Message::Failed { serial } => rejection(label!("Not done" => "Rejected"), Tone::Bad),
        label: t!("order {serial} can't be packed", serial),
        fields: [msg!("order number") => serial];
    Message::Ship { serial } => request(label!("Transaction"), Tone::Candidate),
        label: t!("ship order {serial}", serial),
        fields: [msg!("order number") => serial];
    Message::Shipped { serial } => reply(label!("Shipped"), Tone::Good),
        label: t!("order {serial} is shipped", serial),
        fields: [msg!("order number") => serial];
}
