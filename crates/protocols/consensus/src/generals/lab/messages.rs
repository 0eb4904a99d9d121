//! How messages are displayed: their styles, labels and inspector fields.

use crate::generals::{Plan, Report};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, NodeId, Tone, Value, label};
use netsplit_text::{msg, tr};

impl netsplit_sim::Message for Report {
    fn style(&self) -> MessageStyle {
        let (kind, form) = if self.path.len() == 1 {
            (label!("Order"), MessageRole::Request)
        } else {
            (label!("Report"), MessageRole::Reply)
        };
        let tone = match self.plan {
            Plan::Attack => Tone::Bad,
            Plan::Retreat => Tone::Client,
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        tr(self.plan.word()).to_owned()
    }

    fn fields(&self) -> Vec<InspectorField> {
        let through = Value::List(self.path.iter().copied().map(NodeId::into).collect());
        let fields = [(msg!("order"), tr(self.plan.word()).into()), (msg!("path"), through)];
        fields.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
