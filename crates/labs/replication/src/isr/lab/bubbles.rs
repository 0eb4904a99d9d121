//! What the producers and the consumers say in the picture.

use super::picture::{World, partition};
use crate::isr::{Acks, Isr, Timer};
use netsplit_sim::{Bubble, NodeId};
use netsplit_text::t;

pub fn producer_bubble(world: &World, node: NodeId) -> Option<Bubble> {
    let Some(Isr::Producer(producer)) = world.node(node).state else { return None };
    if let Some(request) = producer.requests.outstanding() {
        let value = &request.what;
        let count = producer.requests.queued();
        return Some(match (producer.metadata.leader, is_backing_off(world, node), count) {
            (None, _, 0) => Bubble::new(t!("Who is the leader?")),
            (None, ..) => Bubble::new(t!("{count} records are waiting", count = count + 1)),
            (Some(_), true, 0) => Bubble::new(t!("Will retry {value}", value)),
            (Some(_), true, _) => Bubble::new(t!("Will retry {value}, {count} queued", value, count)),
            (Some(_), false, 0) => Bubble::new(t!("Sent {value}, waiting…", value)),
            (Some(_), false, _) => Bubble::new(t!("Sent {value}, {count} queued", value, count)),
        });
    }
    if world.config.acks == Acks::Zero {
        let value = world.latest_operation(node)?.value.as_ref()?;
        return Some(Bubble::new(t!("Sent {value}", value)));
    }
    let last = producer.acknowledged.as_ref()?;
    let value = &last.record;
    Some(if world.monitors.is_lost(last) {
        Bubble::bad(t!("{value} acked, but lost", value))
    } else {
        Bubble::new(t!("{value} is stored", value))
    })
}

/// Whether a producer's timer runs for the backoff after a refusal, rather than for a response. That is the
/// only trace that a refusal leaves.
fn is_backing_off(world: &World, node: NodeId) -> bool {
    world.countdown(node, Timer::Request).is_some_and(|timer| {
        timer.whole.abs_diff(world.config.retry_backoff) < timer.whole.abs_diff(world.config.request_timeout)
    })
}

pub fn consumer_bubble(world: &World, node: NodeId) -> Option<Bubble> {
    let me = world.node(node);
    let Some(Isr::Consumer(consumer)) = me.state else { return None };
    let end = me.disk.log_end_offset();
    let Some(value) = me.disk.log.get(end).map(|entry| &entry.command) else {
        return Some(Bubble::new(t!("Nothing to read yet")));
    };
    let lacks_it = |leader| world.node(leader).disk.log.get(end).is_none_or(|entry| entry.command != *value);
    Some(if partition(world).leader.is_some_and(lacks_it) {
        Bubble::bad(t!("{value} read, but lost", value))
    } else if consumer.fetcher.is_none() {
        Bubble::new(t!("Who is the leader?"))
    } else {
        Bubble::new(t!("Read up to {value}", value))
    })
}
