use super::super::story::entries;
use crate::clocks::{Message, ShownClock};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let tone = if self.cart.0.is_empty() { Tone::Lead } else { Tone::Client };
        MessageStyle { kind: label!("Message"), form: MessageRole::Request, tone, routine: false }
    }

    fn label(&self) -> String {
        if self.shown == ShownClock::None {
            return t!("message").to_owned();
        }
        let timestamp = self.shown.text(&self.timestamp, self.hybrid);
        if self.cart.0.is_empty() { timestamp } else { t!("{timestamp} + cart", timestamp) }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let field = |name, value| InspectorField { name, value, disk: false };
        let processes = self.timestamp.vector.len() as u64;
        let mut fields = vec![
            field("Tm (Lamport)", self.timestamp.lamport.into()),
            field(msg!("Tm (vector)"), Value::Clock(self.timestamp.vector.to_vec())),
            field(msg!("Tm (hybrid)"), Value::Text(self.hybrid.to_string())),
        ];
        for version in &self.cart.0 {
            fields.push(field(msg!("cart"), Value::Text(version.items.join(" "))));
            fields.push(field(msg!("version vector"), entries(&version.vector, processes)));
        }
        fields
    }
}
