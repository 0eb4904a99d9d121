use crate::snapshots::Message;
use crate::snapshots::story::euros;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, tone) = match self {
            Message::Payment(_) => (label!("Payment"), Tone::Client),
            Message::Marker { .. } => (label!("Marker"), Tone::Candidate),
        };
        MessageStyle { kind, form: MessageRole::Request, tone, routine: false }
    }

    fn label(&self) -> String {
        match self {
            Message::Payment(payment) => euros(payment.amount),
            Message::Marker { .. } => t!("Marker").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let (name, value) = match *self {
            Message::Payment(payment) => (msg!("amount"), euros(payment.amount).into()),
            Message::Marker { snapshot } => (msg!("snapshot"), snapshot.into()),
        };
        vec![InspectorField { name, value, disk: false }]
    }
}
