use crate::streams::input::{clock, span};
use crate::streams::{Body, Message};
use netsplit_sim::prelude::*;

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
        MessageStyle::request(kind, tone).routine_if(matches!(self.body, Body::Trigger(_)))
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
        let body = match self.body {
            Body::Event(event) => {
                fields![msg!("value") => event.value, msg!("timestamp") => clock(event.time)]
            }
            Body::Watermark(time) => fields![msg!("watermark") => clock(time)],
            Body::Sum(sum) => fields![msg!("time window") => span(sum.window), msg!("value") => sum.value],
            Body::Trigger(barrier) | Body::Barrier(barrier) => fields![msg!("checkpoint") => barrier.number],
            Body::Restore { checkpoint } => fields![msg!("checkpoint") => checkpoint],
            Body::Restarted => Vec::new(),
        };
        fields![body, msg!("attempt") => self.attempt]
    }
}
