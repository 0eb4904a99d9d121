//! Drops, duplicates, delays or delivers one message in flight.

use super::inputs::templates;
use super::{Engine, OptionalTrace};
use crate::display::value::Value;
use crate::ids::Micros;
use crate::input::{Input, MessageId};
use crate::network::LinkKind;
use crate::trace::{DeliveryStatus, LossReason};

templates! {
    DROPPED "world.dropped" "A message from {0} to {1} is dropped.";
    DOUBLED "world.doubled" "A message from {0} to {1} is duplicated.";
    POSTPONED "world.postponed" "A message from {0} to {1} is delayed by {2}.";
}

impl Engine {
    pub(super) fn interfere(&mut self, name: MessageId, input: &Input, trace: &mut OptionalTrace) -> bool {
        let Some(slot) = self.find_in_flight_slot(name) else { return false };
        let mut args = vec![name.from.into(), name.to.into()];
        match input {
            Input::Drop(_) => {
                self.faults.was_message_lost = true;
                self.lose_message(slot, LossReason::Dropped, trace);
                // A stream only loses messages by breaking, so the receiver sees a disconnect too.
                if self.protocol.link_kind() == LinkKind::Stream {
                    self.schedule_disconnect(name.to, name.from);
                }
                self.narrate_if_changed(true, &DROPPED, args, trace)
            }
            Input::Duplicate(_) => {
                self.duplicate_message(slot, trace);
                self.narrate_if_changed(true, &DOUBLED, args, trace)
            }
            Input::Postpone(_, by) => {
                args.push(Value::Time(*by));
                self.narrate_if_changed(true, &POSTPONED, args, trace);
                let due = self.flights[slot as usize].as_ref().and_then(|flight| flight.due.checked_add(*by));
                self.faults.postponed_until = self.faults.postponed_until.max(due.unwrap_or(0));
                // A message that waits at a paused node was due in the past, and time must not go back there.
                self.move_arrival(slot, due.unwrap_or(Micros::MAX).max(self.now), trace)
            }
            _ => {
                // The adversary can't hold back a message that is delivered by hand.
                if let Some(flight) = &mut self.flights[slot as usize] {
                    flight.holds_left = 0;
                }
                self.move_arrival(slot, self.now, trace)
            }
        }
    }

    fn move_arrival(&mut self, slot: u32, due: Micros, trace: &mut OptionalTrace) -> bool {
        let Some(flight) = &self.flights[slot as usize] else { return false };
        let number = flight.number;
        let changed = due != flight.due;
        if changed && due != Micros::MAX {
            self.schedule_delivery(slot, due);
            if let Some(trace) = trace {
                trace.update_delivery(number, due, due, DeliveryStatus::Flying);
            }
        }
        changed
    }
}
