use crate::snapshots::Message;
use crate::snapshots::story::euros;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Payment(payment) => request(label!("Payment"), Tone::Client),
        label: euros(payment.amount),
        fields: [msg!("amount") => euros(payment.amount)];
    Message::Marker { snapshot } => request(label!("Marker"), Tone::Candidate),
        fields: [msg!("snapshot") => snapshot];
}
