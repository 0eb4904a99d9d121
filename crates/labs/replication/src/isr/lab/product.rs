//! What the table of failures says in Kafka's own words.

use super::live::World;
use super::replicas::Leadership;
use crate::isr::Acks;
use netsplit_sim::{Micros, Operation, sentences};
use netsplit_text::t;

pub fn cluster(world: &World) -> String {
    let config = world.config;
    t!(
        "This Kafka partition has replication.factor={brokers}, min.insync.replicas={least} and acks={acks}.",
        brokers = config.brokers,
        least = config.min_insync_replicas,
        acks = config.acks.label().id()
    )
}

pub fn risks(world: &World) -> String {
    let config = world.config;
    let acks = match config.acks {
        Acks::Zero => t!("With acks=0, records can be lost, and the producer never finds out."),
        Acks::One => t!("With acks=1, the leader acknowledges a record before any follower has it."),
        Acks::All => "",
    };
    let election = if config.can_elect_stale_leader() {
        t!(
            "With unclean.leader.election.enable=true, a broker that lacks committed records can become the leader."
        )
    } else {
        ""
    };
    let flush = if config.flush_interval > 0 {
        t!("A crash loses the records that a broker hasn't flushed yet.")
    } else {
        ""
    };
    sentences(&[acks, election, flush])
}

/// With `acks=0` nothing is acknowledged, so no property notices a record that the leader should long have had.
pub fn discarded(world: &World) -> Option<String> {
    let leader = Leadership::newest(world).filter(|_| world.config.acks == Acks::Zero)?.leader;
    let log = &world.node(leader).disk.log;
    let delay = world.slowest_delay();
    let records = || world.operations().iter().filter(|it| it.f == "produce");
    let sent_at = |record: &Operation| record.ended.as_ref().map(|(at, _)| *at);
    let is_stored =
        |record: &Operation| log.from(1).any(|entry| record.value.as_deref() == Some(&*entry.command.value));
    // A broker drops a record that the next one has overtaken. That needs no failure, and TCP would prevent it.
    let is_overtaken = |record: &Operation, at: Micros| {
        let is_next = |other: &&Operation| {
            other.client == record.client
                && other.began_in() >= record.ended_in()
                && sent_at(other).is_some_and(|later| later <= at + delay)
        };
        records().filter(is_next).any(is_stored)
    };
    let lost = records().find(|record| {
        let due = sent_at(record).filter(|at| at + 2 * delay < world.now);
        due.is_some_and(|at| !is_stored(record) && !is_overtaken(record, at))
    })?;
    Some(t!(
        "{producer} has sent {record}, but the leader doesn't have it.",
        producer = world.title(lost.client),
        record = lost.value.as_deref()?
    ))
}
