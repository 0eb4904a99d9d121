//! How nodes look on the stage, and which of their fields the inspector shows.

use crate::alternating_bit::{Kind, Station, Timer};
use netsplit_sim::{
    CommandIssuer, CommandParser, CommandSpec, Epoch, Glyph, GlyphShape, Live, NodeContext, NodeView,
    ProtocolView, Tone, Value, label,
};
use netsplit_text::msg;

impl ProtocolView for Station {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = &[(
        CommandSpec {
            name: "send",
            label: msg!("Send now"),
            about: msg!("The sender sends its next message, or repeats the one that is unacknowledged."),
            at: &["sender"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(()),
    )];
    const LIVE: Live<Self> = super::live::LIVE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Next => msg!("next message"),
            Timer::Timeout => msg!("timeout"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match node.kind {
            Kind::Sender => (label!("sender"), GlyphShape::Star, Tone::Lead),
            Kind::Receiver => (label!("receiver"), GlyphShape::Plain, Tone::Follow),
        };
        let epoch = Some(Epoch { word: msg!("bit"), mark: "b", number: node.disk.bit.into() });
        Glyph { role, shape, tone, epoch }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        out.add_disk_field(msg!("bit"), node.disk.bit);
        out.add_disk_field(msg!("message"), node.disk.number);
        if let Some(Station::Sender(sender)) = node.state {
            out.add_memory_field(msg!("waits"), Value::Bool(sender.waits));
        }
    }
}
