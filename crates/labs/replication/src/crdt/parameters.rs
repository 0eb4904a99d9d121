//! The settings, and the rules that can be switched off.

use netsplit_sim::Unit;

netsplit_sim::choices! {
    /// How devices replicate their edits.
    pub enum ReplicationMethod {
        /// Devices send each operation.
        Operations "each change" => "operation-based",
        /// Devices send their whole state.
        State "the whole copy" => "state-based",
    }
}

netsplit_sim::config! {
    pub struct Config {
        devices: u64 = 3, 2..=4, Unit::Count, restart, "Devices",
            "Number of devices that share the note.";
        sends: ReplicationMethod = ReplicationMethod::Operations, restart, "Replication",
            "Operation-based (CmRDT): devices send each operation. State-based (CvRDT): they send their \
             whole state, and the others merge it.";
        catch_up: u64 = 150_000, 10_000..=4_000_000, Unit::Ms, live, "Catch-up interval",
            "Time between two rounds of anti-entropy, in which a device asks for operations it has missed \
             or, with state-based replication, sends its own state.";
        rate: u64 = 300, 0..=10_000, Unit::PerSecond, live, "Automatic changes",
            "Average edits per second on each device. At 0, devices make no random edits.";
        by_stamp: bool = true, rule, "Order by timestamp",
            "Lamport timestamps decide the order of concurrent insertions and which title wins. With this \
             rule off, the order of arrival decides, and replicas can diverge.";
        marked: bool = true, rule, "Keep tombstones",
            "A deleted letter stays in the text as a hidden tombstone. With this rule off, text that \
             another device types next to it at the same time can end up in the wrong place.";
        by_tag: bool = true, rule, "Observed-remove set (OR-set)",
            "A removal cancels only the additions that the removing device has seen. With this rule off, it \
             can cancel too many or too few, and replicas can diverge.";
        once: bool = true, rule, "Count each guest once",
            "Each device has its own entry in the counter, and duplicates are ignored. With this rule off, \
             all devices share one total, and guests can be lost or counted twice.";
        causal: bool = true, rule, "Causal order",
            "An operation is applied only after all operations that its author had already seen. With this \
             rule off, a reply can appear before the text that it answers.";
        repair: bool = true, rule, "Recover missed updates",
            "Devices regularly exchange any updates that they have missed (anti-entropy). With this rule \
             off, an update might never arrive if its message is lost.";
        seats: u64 = 0, 0..=100, Unit::Count, restart, "Seats",
            "Maximum number of guests. A device rejects any guests that would exceed it. At 0, there's no \
             limit.";
        escrow: bool = true, rule, "Divide the seats (escrow)",
            "If the seats are limited, each device can give away only its own share of them. With this rule \
             off, a device checks only the total on its own replica, so two devices can both give away the \
             last seat.";
    }
    pub mod param;
}

impl Config {
    /// Whether replication is state-based.
    pub fn sends_state(&self) -> bool {
        self.sends == ReplicationMethod::State
    }
}
