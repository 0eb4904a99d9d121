use super::schemes::{FailureDomain, Scheme};
use netsplit_sim::Unit;

netsplit_sim::config! {
    pub struct Config {
        way: Scheme = Scheme::Ring, restart, "Placement scheme",
            "Modulo: the key's hash modulo the number of nodes. Hash ring: the next node clockwise. \
             Rendezvous: the node with the highest score for the key. CRUSH: first a rack, then a node in \
             it, each by score.";
        nodes: u64 = 5, 2..=12, Unit::Count, restart, "Nodes",
            "Number of nodes in the initial cluster map.";
        outside: u64 = 1, 0..=4, Unit::Count, restart, "Spare nodes",
            "Number of nodes that you can add to the cluster map later.";
        points: u64 = 10, 1..=200, Unit::Count, restart, "Points per node",
            "Number of virtual nodes that each node has on the hash ring. With more of them, keys are spread \
             more evenly.";
        racks: u64 = 2, 1..=4, Unit::Count, restart, "Racks",
            "Number of racks that the nodes are in. Only CRUSH takes racks into account.";
        clients: u64 = 2, 1..=4, Unit::Count, restart, "Clients",
            "Number of clients that read keys.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Reads per client",
            "Average number of reads that each client starts per second. At 0, clients only read when you \
             tell them to.";
        look: u64 = 200_000, 10_000..=10_000_000, Unit::Ms, live, "Refresh interval",
            "Time between a node's requests for a newer map, and how long a client waits for a reply.";
        hand_over: bool = true, rule, "Keep keys until acknowledged",
            "A node keeps a key until the key's new node has acknowledged it. With this rule off, the key is \
             deleted as soon as it has been sent, and a lost message means a lost key.";
        same_map: bool = true, rule, "Compare map epochs",
            "A node accepts a key only if its map is at least as new as the sender's. With this rule off, a \
             node with an old map might send the key back, and both nodes could delete it.";
        wait: bool = true, rule, "Wait for keys on their way",
            "If a key hasn't reached its new node yet, that node waits for it before replying to a client. \
             With this rule off, the client is told that the key doesn't exist.";
        replicas: u64 = 1, 1..=3, Unit::Count, restart, "Replicas",
            "Number of nodes that store each key, if the cluster map has enough nodes or failure domains. \
             If one of them doesn't reply, a client asks the next.";
        domain: FailureDomain = FailureDomain::Rack, restart, "Failure domain",
            "How far apart CRUSH keeps the replicas of a key. Rack: each replica is in a different rack. \
             Node: each is on a different node, but they can share a rack.";
    }
    pub mod param;
}
