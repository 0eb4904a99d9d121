mod challenges;
mod commands;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::messaging::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Messaging>();

pub static ABOUT: About = About {
    id: "messaging",
    standard_name: None,
    title: "Message queues",
    group: "Microservices",
    hook: "The packer crashes. Is your order lost, or packed twice?",
    also: "rabbitmq, amazon sqs, amqp, kafka consumer group, activemq, celery, at-least-once delivery, \
        dead-letter queue, poison message, tcp, sliding window, message broker, idempotent consumer, \
        deduplication",
    about: "A shop (the producer) puts orders into a queue, and packers (the consumers) take them out. The \
        queue redelivers an order until it's acknowledged (at-least-once delivery), so an order might be \
        packed twice.",
    source: "RFC 9293 (TCP); AMQP 0-9-1; Amazon SQS and Apache Kafka, documentation; Richardson, \
        Microservices Patterns, 2018",
    simplifications: &[
        msg!(
            "The lab combines ideas from TCP, RabbitMQ, SQS and Kafka, so it matches none of them \
             exactly."
        ),
        msg!("The queue is a single node with a disk. Real brokers usually replicate their messages."),
        msg!("The window and the retransmission timeout are settings. TCP adapts both to the network."),
        msg!(
            "With a shared database, a shipment is just a record in it. An effect outside the database, such \
             as an email, couldn't be part of the transaction and might still happen twice."
        ),
        msg!("The IDs of handled orders are kept for ever. Real systems delete them after a while."),
        msg!("A packer can't extend the visibility timeout, and dead letters never return to the queue."),
        msg!(
            "The queue notices a crashed packer only when a visibility timeout expires. Kafka uses \
             heartbeats instead."
        ),
    ],
    opening: Opening::scene("burst", "given again"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, netsplit_kit::durability::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("2 orders/s"), &[]),
            (msg!("many orders"), &[param::rate.per_second(20), param::work.ms(50)]),
        ],
        sizes: &[
            (msg!("2 packers"), &[]),
            (msg!("6 packers"), &[param::packers.is(6), param::rate.per_second(6)]),
        ],
    },
};
