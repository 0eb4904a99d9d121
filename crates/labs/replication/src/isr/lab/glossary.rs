//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::COMMITTED,
    (
        "fence",
        "To refuse requests from an older leader epoch, so that a former leader can't change the ISR. \
         Until it notices that it has been replaced, it can still acknowledge records sent with acks=1.",
    ),
    ("partition", "One of the logs that make up a topic. Each partition has its own leader and followers."),
    ("record", "An entry in a partition's log, also called a message or an event."),
    glossary::OFFSET,
    ("broker", "One of Kafka's servers. It stores replicas of partitions and leads some of them."),
    glossary::PRODUCER,
    glossary::CONSUMER,
    ("controller", "The node that keeps track of the live brokers and elects the partition's leader."),
    (
        "ISR",
        "The set of in-sync replicas: the leader and the followers that keep up with it. A record is \
         committed once every replica in the ISR has it. The next leader normally comes from the ISR.",
    ),
    ("in-sync replica", "The leader, or a follower that keeps up with it."),
    (
        "eligible leader replica",
        "A replica that left the ISR when it became too small to commit records. The replica still has every \
         committed record, so it can be elected if the ISR is empty (KIP-966).",
    ),
    (
        "ELR",
        "The set of eligible leader replicas. A broker that crashes is removed from it when it restarts.",
    ),
    ("replication factor", "The number of replicas that are kept of each piece of data."),
    ("log end offset", "The offset that the next record in a log will get."),
    (
        "acks",
        "Which replicas a producer waits for: none (0), only the leader (1) or every in-sync replica (all).",
    ),
    (
        "high watermark",
        "The offset up to which the log is committed: all in-sync replicas have every record before it. \
         Consumers can't read any further.",
    ),
    (
        "leader epoch",
        "A number that goes up with each new leader. It's stored with every record, so that replicas can \
         find out where their logs diverge.",
    ),
    (
        "min.insync.replicas",
        "The smallest ISR with which the leader accepts records sent with acks=all. With three replicas, 2 \
         is the usual choice.",
    ),
    ("truncate", "To delete the end of a log."),
    (
        "unclean leader election",
        "Making an out-of-sync replica the leader because no in-sync replica is up. That favours \
         availability over consistency: committed records can be lost.",
    ),
    glossary::ACKNOWLEDGED,
    glossary::LEADER,
    glossary::REPLICA,
    glossary::LATENCY,
    glossary::MESSAGE,
    (
        "Kafka",
        "A system that stores streams of records in replicated logs. Producers append records, and \
         consumers read them at their own pace.",
    ),
    glossary::FOLLOWER,
    ("unavailable", "Unable to serve requests. A Kafka partition is unavailable while it has no leader."),
];
