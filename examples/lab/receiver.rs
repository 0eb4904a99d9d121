//! The receiver: delivers new messages and acknowledges every message, even a repeated one.

use super::{Context, Message, story};
use netsplit_sim::{NodeId, narrate, ran};

/// Delivers a message unless it has the same bit as the last one, which makes it a duplicate. Duplicates are
/// still acknowledged, or the sender would retransmit for ever.
pub fn on_data(from: NodeId, bit: u32, number: u32, cx: &mut Context) {
    ran!(cx, "on-data", bit);
    ran!(cx, "check-bit", cx.disk.bit);
    if bit != cx.disk.bit || !cx.config.alternate {
        cx.disk.bit = bit;
        cx.disk.number = number;
        cx.disk.delivered += 1;
        ran!(cx, "deliver" => story::DELIVERS, number);
    } else {
        narrate!(cx, story::KNOWS, bit);
    }
    ran!(cx, "acknowledge");
    cx.send(from, Message::Ack { bit });
}
