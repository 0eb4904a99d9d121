use super::QUEUE;
use netsplit_sim::{FormattedMs, NodeId, Unit};
use netsplit_text::t;

netsplit_sim::choices! {
    /// Where the IDs of handled orders are stored.
    pub enum Deduplication {
        Nowhere "nowhere",
        PerPacker "at each packer",
        Shared "in a shared database",
    }
}

netsplit_sim::config! {
    pub struct Config {
        packers: u64 = 2, 1..=6, Unit::Count, restart, "Packers",
            "Number of consumers that take orders from the queue.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Orders",
            "Average rate of random orders.";
        work: u64 = 400_000, 0..=10_000_000, Unit::Ms, live, "Packing time",
            "How long a packer takes to pack an order.";
        window: u64 = 4, 1..=32, Unit::Count, live, "Window",
            "Maximum number of orders in flight: sent by the shop, but not yet acknowledged (sliding \
             window).";
        resend: u64 = 100_000, 10_000..=10_000_000, Unit::Ms, live, "Retransmit after",
            "How long the shop waits for an acknowledgement before it sends an order again. Packers wait \
             just as long for the database.";
        patience: u64 = 1_000_000, 50_000..=60_000_000, Unit::Ms, live, "Visibility timeout",
            "How long the queue waits for a packer's acknowledgement before it delivers the order again. In \
             SQS, the default is 30 s.";
        tries: u64 = 5, 1..=100, Unit::Count, live, "Delivery attempts",
            "How many times an order is delivered before it goes to the dead-letter queue.";
        before: bool = false, live, "Acknowledge before packing",
            "An order counts as acknowledged as soon as the queue has sent it (auto-ack in RabbitMQ). That \
             gives you at-most-once instead of at-least-once delivery: a crash or a lost message can lose \
             the order.";
        by_customer: bool = false, live, "Partitioned by customer",
            "All of a customer's orders go to the same packer, one at a time, so they are packed in order, \
             unless they are acknowledged before packing. In Kafka, each partition belongs to one consumer \
             of a group.";
        broken: u64 = 0, 0..=100, Unit::Count, live, "Poison messages",
            "At 3, every third order is one that no packer can pack. At 0, all orders can be packed.";
        long: u64 = 8, 2..=1_000, Unit::Count, live, "Long queue",
            "The story reports a long queue once it holds this many orders.";
        in_order: bool = true, rule, "Hold back early orders",
            "The queue accepts an order only after all earlier ones. With this rule off, it accepts orders \
             as they arrive, even out of order.";
        once: bool = true, rule, "Discard the shop's duplicates",
            "The queue discards an order whose sequence number it already has. With this rule off, it \
             accepts the order again, so it can be packed twice.";
        stable: bool = true, rule, "Write before acknowledging",
            "The queue writes an order to disk before it acknowledges it. With this rule off, a crash can \
             lose an acknowledged order. The shop doesn't send it again, so all later orders are stuck \
             behind it.";
        again: bool = true, rule, "Redeliver unacknowledged orders",
            "When the visibility timeout expires, the queue delivers the order again. With this rule off, an \
             order is stuck for ever if its packer crashes.";
        owner: bool = true, rule, "Only one packer per customer",
            "When orders are partitioned by customer, only one packer at a time works on a customer's \
             orders. With this rule off, a later order can be packed first.";
        deduplication: Deduplication = Deduplication::Nowhere, restart, "Remember handled orders",
            "Where the IDs of handled orders are stored, so that a redelivery has no effect. A packer's own \
             list doesn't help if another packer gets the order; a shared database does.";
        atomic: bool = true, rule, "Store ID and shipment together",
            "The shared database stores an order's ID and its shipment in one transaction. With this rule \
             off, it stores the ID a moment later, so a crash or a duplicate in between can ship a second \
             lamp.";
    }
    pub mod param;
}

impl Config {
    /// Returns the node ID of the shared database, which comes after the packers.
    pub fn database(&self) -> NodeId {
        NodeId(QUEUE.0 + self.packers as u16 + 1)
    }

    /// Returns whether the packers can keep up with the orders and catch up quickly after a pause.
    pub fn has_spare_capacity(&self) -> bool {
        2 * self.rate * self.work < self.packers * 100 * 1_000_000 && self.patience > self.work
    }

    pub fn warnings(&self) -> Vec<String> {
        let twice = (self.patience <= self.work).then(|| {
            t!(
                "Packing takes {work}, but the visibility timeout is {patience}: orders are redelivered \
                 while they're still being packed.",
                work = FormattedMs(self.work),
                patience = FormattedMs(self.patience),
            )
        });
        let too_much = (self.rate * self.work >= self.packers * 100 * 1_000_000).then(|| {
            t!("The packers can't keep up with this many orders, so the queue keeps growing.").to_owned()
        });
        twice.into_iter().chain(too_much).collect()
    }
}
