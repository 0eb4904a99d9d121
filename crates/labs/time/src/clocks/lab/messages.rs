use super::super::story::entries;
use crate::clocks::{Message, ShownClock};
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let tone = if self.cart.0.is_empty() { Tone::Lead } else { Tone::Client };
        MessageStyle::request(label!("Message"), tone)
    }

    fn label(&self) -> String {
        if self.shown == ShownClock::None {
            return t!("message").to_owned();
        }
        let timestamp = self.shown.text(&self.timestamp, self.hybrid);
        if self.cart.0.is_empty() { timestamp } else { t!("{timestamp} + cart", timestamp) }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let processes = self.timestamp.vector.len() as u64;
        let mut fields = fields![
            "Tm (Lamport)" => self.timestamp.lamport,
            msg!("Tm (vector)") => Value::Clock(self.timestamp.vector.to_vec()),
            msg!("Tm (hybrid)") => self.hybrid.to_string(),
        ];
        for version in &self.cart.0 {
            fields.push(InspectorField::new(msg!("cart"), version.items.join(" ")));
            fields.push(InspectorField::new(msg!("version vector"), entries(&version.vector, processes)));
        }
        fields
    }
}
