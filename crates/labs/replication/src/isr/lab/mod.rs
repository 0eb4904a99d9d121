//! The in-sync replicas lab: its description, scenarios and views.

mod bubbles;
mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod replicas;
mod scenes;
mod status;
mod variants;
mod view;
mod warnings;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::isr::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Isr>();

/// The lab's description.
pub static ABOUT: About = About {
    id: "isr",
    standard_name: Some("kafka"),
    title: "In-sync replicas",
    group: "Replication",
    hook: "Kafka says your record is stored. Stored where?",
    also: "kafka isr in-sync replicas acks high watermark leader epoch unclean leader election log \
        replication broker redpanda elr eligible leader replicas kip-966",
    about: "A partition's leader takes all writes, and its followers copy its log. A record is committed \
        once all in-sync replicas have it: the leader and the followers that keep up. But what if only the leader is left?",
    source: "Apache Kafka's documentation, Design, §4.8; KIP-101, 2016; KIP-320, 2018; KIP-966, 2023; Gustafson, kafka-specification (TLA+), 2018",
    simplifications: &[
        msg!(
            "Eligible leader replicas work as in Kafka 4.1 (KIP-966, part 1). The KIP's unclean recovery, \
             which compares the brokers' logs, is left out. There is no clean shutdown: every restart counts \
             as a crash."
        ),
        msg!(
            "By default, brokers flush every record to disk immediately, so a crash loses nothing. Kafka \
             leaves flushing to the operating system."
        ),
        msg!(
            "The leader always recognises a retried or duplicated record and stores it only once. Kafka \
             does that only for idempotent producers, which need acks=all. With acks=1, a retry can store \
             the record twice."
        ),
        msg!(
            "A broker that restarts leaves the ISR immediately. In the first scenario of KIP-101, it stays in \
             the ISR and is elected, so that scenario can't happen here. The fix from KIP-279 is always on."
        ),
        msg!(
            "The controller is a single node. Kafka replicates it with KRaft, and used to rely on \
             ZooKeeper."
        ),
        msg!(
            "There is only one partition, and producers send one record at a time. Consumer groups and \
             transactions are left out."
        ),
    ],
    opening: Opening::scene("follower-restarts", "in-sync set shrinks"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("2 records/s per producer"), &[]),
            (msg!("10 records/s per producer"), &[param::rate.per_second(10)]),
        ],
        sizes: &[
            (msg!("3 brokers"), &[]),
            (msg!("5 brokers"), &[param::brokers.is(5), param::consumers.is(3)]),
        ],
    },
};
