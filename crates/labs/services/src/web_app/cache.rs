//! A cache, which keeps each customer's list of orders in memory until its time to live has passed.

use super::parameters::CUSTOMERS;
use super::{Context, Message, story};
use netsplit_sim::{Micros, NodeId, narrate, ran};
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Cache {
    entries: BTreeMap<u16, Entry>,
    /// For each of the latest lookups, whether it was a hit. The newest is the lowest bit.
    hits: u32,
    lookups: u32,
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Entry {
    orders: u16,
    expires: Micros,
}

impl Cache {
    /// The shop was open before the run began, so only a restart finds the cache empty.
    pub fn start(cx: &mut Context) -> Self {
        let mut cache = Cache::default();
        if cx.now > 0 {
            narrate!(cx, story::COLD);
            return cache;
        }
        for customer in 0..CUSTOMERS {
            // Ann's list is the newest, so that the reader has time to see it go stale.
            let expires = if customer == 0 { cx.config.ttl } else { cx.random(0, cx.config.ttl) };
            cache.entries.insert(customer, Entry { orders: 0, expires });
        }
        cache
    }

    /// Returns the share of hits among the latest lookups, in thousandths.
    pub fn hit_ratio(&self) -> Option<u32> {
        (1_000 * self.hits.count_ones()).checked_div(self.lookups)
    }

    /// Returns when the last list expires, on this node's clock.
    pub fn last_expiry(&self) -> Option<Micros> {
        self.entries.values().map(|entry| entry.expires).max()
    }

    fn lookup(&self, customer: u16, now: Micros) -> Option<u16> {
        self.entries.get(&customer).filter(|entry| now < entry.expires).map(|entry| entry.orders)
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Get(job) => {
                let found = self.lookup(job.customer, cx.now);
                self.hits = self.hits << 1 | u32::from(found.is_some());
                self.lookups = (self.lookups + 1).min(u32::BITS);
                ran!(cx, if found.is_some() { "hit" } else { "miss" });
                match found {
                    Some(_) if job.is_told() => narrate!(cx, story::HIT, job.client),
                    None if job.is_told() => narrate!(cx, story::MISS, job.client),
                    _ => {}
                }
                cx.send(from, found.map_or(Message::Miss(job), |orders| Message::Hit(job, orders)));
            }
            // A slow read must not replace the result of a later write.
            Message::Set(job, orders) if self.lookup(job.customer, cx.now) <= Some(orders) => {
                ran!(cx, "set");
                self.entries.insert(job.customer, Entry { orders, expires: cx.now + cx.config.ttl });
            }
            _ => {}
        }
    }
}
