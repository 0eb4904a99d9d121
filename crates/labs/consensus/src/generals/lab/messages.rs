//! How messages are displayed: their styles, labels and inspector fields.

use crate::generals::{Plan, Report};
use netsplit_sim::prelude::*;

/// Returns the colour of an order. Red is kept for lies.
pub fn plan_tone(plan: Plan) -> Tone {
    match plan {
        Plan::Attack => Tone::Follow,
        Plan::Retreat => Tone::Candidate,
    }
}

impl netsplit_sim::Message for Report {
    fn style(&self) -> MessageStyle {
        if self.path.len() == 1 {
            MessageStyle::request(label!("Order"), plan_tone(self.plan))
        } else {
            MessageStyle::reply(label!("Report"), plan_tone(self.plan))
        }
    }

    fn label(&self) -> String {
        tr(self.plan.word()).to_owned()
    }

    fn fields(&self) -> Vec<InspectorField> {
        fields![msg!("order") => self.plan, msg!("path") => self.path_value()]
    }
}
