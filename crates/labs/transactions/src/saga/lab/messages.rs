use crate::saga::{Message, Purpose, Saga, Signal, Step};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Order { .. } => (label!("Buy" => "Order"), MessageRole::Request, Tone::Client),
            Message::Answer { done: true, .. } => {
                (label!("Answer" => "Reply"), MessageRole::Reply, Tone::Good)
            }
            Message::Answer { .. } => (label!("Answer" => "Reply"), MessageRole::Rejection, Tone::Bad),
            Message::Step { signal, .. } => match signal {
                Signal::Do => (label!("Do"), MessageRole::Request, Tone::Lead),
                Signal::Undo => (label!("Undo"), MessageRole::Request, Tone::Candidate),
                Signal::Done => (label!("Done"), MessageRole::Reply, Tone::Good),
                Signal::Refused => (label!("Refused"), MessageRole::Rejection, Tone::Bad),
                Signal::Undone => (label!("Undone"), MessageRole::Reply, Tone::Candidate),
                Signal::Ordered => (label!("Ordered"), MessageRole::Request, Tone::Lead),
                Signal::Heard => (label!("Heard" => "Ack"), MessageRole::Reply, Tone::Follow),
                Signal::VoteReq => (Label::untranslated("VOTE-REQ"), MessageRole::Request, Tone::Lead),
                Signal::Yes => (Label::untranslated("YES"), MessageRole::Reply, Tone::Good),
                Signal::No => (Label::untranslated("NO"), MessageRole::Rejection, Tone::Bad),
                Signal::Commit => (Label::untranslated("COMMIT"), MessageRole::Request, Tone::Good),
                Signal::Abort => (Label::untranslated("ABORT"), MessageRole::Request, Tone::Bad),
                Signal::Ack => (Label::untranslated("ACK"), MessageRole::Reply, Tone::Follow),
            },
        };
        MessageStyle {
            kind,
            form,
            tone,
            routine: matches!(self, Message::Step { signal: Signal::Heard, .. }),
        }
    }

    fn label(&self) -> String {
        match self {
            Message::Order { .. } => t!("A lamp, please").to_owned(),
            Message::Answer { done: true, .. } => t!("Lamp on its way").to_owned(),
            Message::Answer { .. } => t!("No lamp").to_owned(),
            Message::Step { saga, step, signal } => about(*saga, *step, *signal, self.style().kind.text()),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Order { serial } => vec![(msg!("order number"), u64::from(*serial).into())],
            Message::Answer { serial, done } => {
                vec![(msg!("order number"), u64::from(*serial).into()), (msg!("done"), Value::Bool(*done))]
            }
            Message::Step { saga, step, .. } => {
                vec![(msg!("saga"), (*saga).into()), (msg!("step"), step.service().into())]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

/// Describes a message in terms of what its step does, as in `pay #1`, so that a saga can be followed from
/// service to service.
fn about(saga: Saga, step: Step, signal: Signal, kind: &str) -> String {
    let buys = saga.purpose != Purpose::Restock;
    match (signal, step) {
        (Signal::Do, Step::Payment) => t!("pay {saga}", saga),
        (Signal::Do, Step::Inventory) if buys => t!("reserve {saga}", saga),
        (Signal::Do, Step::Inventory) => t!("store {saga}", saga),
        (Signal::Do, Step::Shipping) => t!("ship {saga}", saga),
        (Signal::Undo, Step::Payment) => t!("refund {saga}", saga),
        (Signal::Undo, Step::Inventory) if buys => t!("release {saga}", saga),
        (Signal::Undo, Step::Inventory) => t!("return {saga}", saga),
        (Signal::Undo, Step::Shipping) => t!("recall {saga}", saga),
        (Signal::Done, Step::Payment) => t!("paid {saga}", saga),
        (Signal::Done, Step::Inventory) if buys => t!("reserved {saga}", saga),
        (Signal::Done, Step::Inventory) => t!("stored {saga}", saga),
        (Signal::Done, Step::Shipping) => t!("shipped {saga}", saga),
        (Signal::Undone, Step::Payment) => t!("refunded {saga}", saga),
        (Signal::Undone, _) => t!("undone {saga}", saga),
        (Signal::Refused, _) => t!("refused {saga}", saga),
        (Signal::Ordered, _) => t!("ordered {saga}", saga),
        (Signal::Heard, _) => t!("ack {saga}", saga),
        _ => format!("{kind} {saga}"),
    }
}
