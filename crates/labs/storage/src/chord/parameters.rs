use super::ring::{BITS, SMALL_BITS};
use netsplit_sim::{NetworkConfig, Unit};

netsplit_sim::config! {
    pub struct Config {
        nodes: u64 = 8, 2..=60, Unit::Count, restart, "Nodes on the ring",
            "Number of nodes that are on the ring at the start.";
        outside: u64 = 0, 0..=4, Unit::Count, restart, "Spare nodes",
            "Number of nodes that can join later.";
        small_ring: u64 = 0, 0..=5_000, Unit::Count, restart, "Small ring",
            "At 0, identifiers have 32 bits. Any other number picks a ring whose identifiers are the whole \
             numbers from 0 to 63, as in an exam.";
        successors: u64 = 3, 1..=8, Unit::Count, restart, "Successor list",
            "How many successors each node keeps track of. If its successor stops replying, a node moves \
             on to the next one in the list.";
        rate: u64 = 20, 0..=10_000, Unit::PerSecond, live, "Lookups per node",
            "How many random lookups each node starts per second.";
        period: u64 = 200_000, 10_000..=1_000_000_000, Unit::Ms, live, "Stabilize interval",
            "Time between rounds of stabilization. In each round, a node checks its successor and updates \
             one entry in its finger table.";
        patience: u64 = 100_000, 10_000..=10_000_000, Unit::Ms, live, "Timeout",
            "How long a node waits for a reply to a lookup before it asks another node.";
        between: bool = true, rule, "Adopt nodes in between",
            "When a node learns that another node has joined between it and its successor, it makes the \
             newcomer its successor. With this rule off, lookups can miss a new node for ever.";
        merge: bool = true, rule, "Merge separate rings",
            "Now and then, each node looks up its own successor through a former contact, in case that \
             contact is now on another ring. With this rule off, the rings created by a network partition \
             can stay separate for ever.";
        verify: bool = true, rule, "Check a new successor first",
            "A node switches to a closer successor only after that successor has replied (Zave's \
             correction). With this rule off, it switches immediately, as in the original paper, so it might \
             replace its last live successor with a crashed node.";
        join_with_list: bool = true, rule, "Join with a successor list",
            "A new node joins only after it has contacted its successor and copied that node's successor \
             list (Zave's correction). With this rule off, it joins knowing just one successor, as in the \
             original paper, and is cut off if that successor has crashed.";
        paper_ring: bool = false, restart, "The paper's ring",
            "Identifiers run from 0 to 63, and the first nodes are placed as in the Chord paper's figures.";
        bits: u64 = 0, 0..=16, Unit::Count, restart, "Identifier bits (m)",
            "At 0, the other settings decide. Otherwise identifiers have m bits, or more if the nodes wouldn't \
             fit, and a key that is a number is its own identifier.";
        fingers_only: bool = false, restart, "Route by fingers alone",
            "As in most textbooks, a lookup takes no shortcut through the successor list. Nodes still use \
             that list to replace a successor that has failed.";
    }
    pub mod param;
}

impl Config {
    /// Whether identifiers have no more bits than are shown.
    pub fn is_small(&self) -> bool {
        self.small_ring > 0 || self.paper_ring || self.bits > 0
    }

    /// Returns how many bits of an identifier are shown.
    pub fn shown_bits(&self) -> u32 {
        match self.nodes + self.outside {
            count if self.bits > 0 => count.next_power_of_two().ilog2().max(self.bits as u32),
            _ if self.is_small() => SMALL_BITS,
            ..=12 => 6,
            13..=27 => 9,
            _ => 15,
        }
    }

    /// Returns the identifier that is shown as `number`.
    pub fn id_of(&self, number: u32) -> u32 {
        number << (BITS - self.shown_bits())
    }

    /// Returns whether the timeouts are long enough for the slowest round trip.
    pub fn waits_long_enough(&self, network: &NetworkConfig) -> bool {
        2 * network.delay_max < self.patience.min(2 * self.period)
    }
}
