//! An invariant: there are never more guests than seats.
//!
//! Checking the local replica isn't enough, because two valid replicas can merge into an invalid one (Peter
//! Bailis et al., *Coordination Avoidance in Database Systems*, 2014, §4). Escrow divides the seats in advance
//! (Valter Balegas et al., *Extending Eventually Consistent Cloud Databases for Enforcing Numeric Invariants*,
//! 2015). That keeps the invariant, but a device might have to reject a guest while seats are free.

use super::{Config, Context, Update, story};
use netsplit_sim::{NodeId, Value, narrate, ran};

/// Decides whether this device can add `guests`, and narrates any rejection. A device can't remove more
/// guests than its own counter shows, and the seats that it frees are added to its share. Concurrent removals
/// can still take the count below zero.
pub fn admit(guests: i64, cx: &mut Context) -> bool {
    let seats = cx.config.seats;
    let share = share(cx.me, cx.config);
    let count = cx.disk.note.guests.value();
    let own = cx.disk.note.guests.contribution(cx.me);
    if guests < 0 && count + guests < 0 {
        ran!(cx, "too-few", Value::Int(count) => story::TOO_FEW, Update::Increment(guests).to_string());
        return false;
    }
    if seats == 0 || guests < 0 {
        return true;
    }
    if count + guests > seats as i64 {
        ran!(cx, "full", Value::Int(count), seats);
        narrate!(cx, story::FULL, Update::Increment(guests).to_string(), seats);
        return false;
    }
    if cx.config.escrow && own + guests > share as i64 {
        ran!(cx, "share-used", Value::Int(own), share);
        narrate!(cx, story::SHARE_USED, Update::Increment(guests).to_string(), share, seats);
        return false;
    }
    true
}

/// The seats reserved for a device. The first devices get any remainder.
fn share(device: NodeId, config: &Config) -> u64 {
    config.seats / config.devices + u64::from(u64::from(device.0) < config.seats % config.devices)
}
