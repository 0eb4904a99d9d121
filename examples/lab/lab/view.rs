//! How nodes look on the stage, and which of their fields the inspector shows.

use crate::alternating_bit::{Kind, Station, Timer};
use netsplit_sim::prelude::*;

impl ProtocolView for Station {
    const COMMANDS: Commands<Self> = commands! {
        "send" at "sender": "Send now",
            "The sender sends its next message, or repeats the one that is unacknowledged."
            => |_, _| Ok(());
    };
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
            out.add_memory_field(msg!("waits"), sender.waits);
        }
    }
}
