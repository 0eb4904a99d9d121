//! The sender: sends one message at a time, and repeats it until it is acknowledged.

use super::{Context, Message, RECEIVER, Timer, story};
use netsplit_sim::{narrate, ran};
use serde::Serialize;

/// The sender's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Sender {
    /// Whether the current message is still unacknowledged.
    pub waits: bool,
}

impl Sender {
    /// Starts the sender. After a crash, it can't tell whether its last message was acknowledged, so it sends
    /// the message again, which is harmless.
    pub fn start(cx: &mut Context) -> Self {
        let waits = cx.disk.number > 0;
        if waits {
            send(cx);
        } else {
            pause(cx);
        }
        Sender { waits }
    }

    /// Flips the bit and sends the next message.
    pub fn on_next(&mut self, cx: &mut Context) {
        cx.disk.bit = 1 - cx.disk.bit;
        ran!(cx, "flip", cx.disk.bit);
        cx.disk.number += 1;
        self.waits = true;
        ran!(cx, "send");
        send(cx);
        narrate!(cx, story::SENDS, cx.disk.number, cx.disk.bit);
    }

    /// Does what the running timer would have done later.
    pub fn send_now(&mut self, cx: &mut Context) {
        if self.waits {
            on_timeout(cx);
        } else {
            cx.cancel_timer(Timer::Next);
            self.on_next(cx);
        }
    }

    /// Handles an acknowledgement, which only counts if its bit matches that of the current message.
    pub fn on_ack(&mut self, bit: u32, cx: &mut Context) {
        if !self.waits {
            return;
        }
        ran!(cx, "on-ack", bit);
        ran!(cx, "check-ack", cx.disk.bit);
        if bit == cx.disk.bit || !cx.config.check_ack {
            ran!(cx, "acknowledged");
            self.waits = false;
            cx.cancel_timer(Timer::Timeout);
            pause(cx);
        }
    }
}

/// Retransmits the unacknowledged message with the same bit.
pub fn on_timeout(cx: &mut Context) {
    ran!(cx, "resend", cx.disk.bit);
    send(cx);
    narrate!(cx, story::SENDS_AGAIN, cx.disk.number, cx.disk.bit);
}

fn send(cx: &mut Context) {
    let message = Message::Data { bit: cx.disk.bit, number: cx.disk.number };
    cx.send(RECEIVER, message);
    cx.set_timer(Timer::Timeout, cx.config.timeout);
}

/// Schedules the next message after a random pause. Without a minimum, that message could overtake a
/// retransmission of this one even on a healthy network.
fn pause(cx: &mut Context) {
    let pause = cx.random(cx.config.pause / 2, 3 * cx.config.pause / 2);
    cx.set_timer(Timer::Next, pause);
}
