//! The packers' shared database, which makes them idempotent consumers: it records a shipment only if the
//! order's ID is new (Richardson, *Microservices Patterns*, 2018, §3.3.6).
//!
//! The database has no volatile state.

use super::{Context, Message, Timer, story};
use netsplit_sim::{MS, Micros, NodeId, narrate, ran};

/// How long after a shipment the order's ID is stored, if the two aren't written in the same transaction, in
/// µs.
const SECOND_WRITE: Micros = 50 * MS;

/// Executes a packer's transaction to ship an order. A duplicate gets the same reply, because the packer can
/// acknowledge the order either way.
pub fn on_ship(packer: NodeId, serial: u32, cx: &mut Context) {
    ran!(cx, "on-ship", serial);
    if cx.disk.processed.contains(&serial) {
        narrate!(cx, story::SHIPPED_BEFORE, serial, packer);
    } else {
        ran!(cx, "ship");
        cx.disk.parcels.append(serial);
        cx.disk.parcels.force();
        if cx.config.atomic {
            store_id(serial, cx);
            narrate!(cx, story::SHIPS, serial);
        } else {
            cx.set_timer(Timer::StoreId(serial), SECOND_WRITE);
            narrate!(cx, story::SHIPS_WITHOUT_ID, serial);
        }
    }
    ran!(cx, "shipped");
    cx.send(packer, Message::Shipped { serial });
}

pub fn store_id(serial: u32, cx: &mut Context) {
    ran!(cx, "store-id");
    cx.disk.processed.insert(serial, ());
}
