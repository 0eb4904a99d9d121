use crate::streams::input::{clock, span};
use crate::streams::{Body, Message};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, tone) = match self.body {
            Body::Event(_) => (label!("Event"), Tone::Client),
            Body::Watermark(_) => (label!("Watermark"), Tone::Good),
            Body::Sum(_) => (label!("Window sum"), Tone::Follow),
            Body::Trigger(_) => (label!("Start checkpoint"), Tone::Candidate),
            Body::Barrier(_) => (label!("Barrier"), Tone::Candidate),
            Body::Restarted => (label!("Task restarted"), Tone::Bad),
            Body::Restore { .. } => (label!("Back to checkpoint"), Tone::Lead),
        };
        MessageStyle {
            kind,
            form: MessageRole::Request,
            tone,
            routine: matches!(self.body, Body::Trigger(_)),
        }
    }

    fn label(&self) -> String {
        match self.body {
            Body::Event(event) => format!("{} @ {}", event.value, clock(event.time)),
            Body::Watermark(time) => t!("watermark {time}", time = clock(time)),
            Body::Sum(sum) => t!("sum {sum}", sum = sum.value),
            Body::Barrier(barrier) => t!("barrier {number}", number = barrier.number),
            Body::Restore { .. } => t!("roll back").to_owned(),
            Body::Trigger(_) | Body::Restarted => self.style().kind.text().to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let mut fields = match self.body {
            Body::Event(event) => {
                vec![(msg!("value"), event.value.into()), (msg!("timestamp"), clock(event.time).into())]
            }
            Body::Watermark(time) => vec![(msg!("watermark"), clock(time).into())],
            Body::Sum(sum) => {
                vec![(msg!("time window"), span(sum.window).into()), (msg!("value"), sum.value.into())]
            }
            Body::Trigger(barrier) | Body::Barrier(barrier) => {
                vec![(msg!("checkpoint"), barrier.number.into())]
            }
            Body::Restore { checkpoint } => vec![(msg!("checkpoint"), checkpoint.into())],
            Body::Restarted => Vec::new(),
        };
        fields.push((msg!("attempt"), self.attempt.into()));
        fields.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
