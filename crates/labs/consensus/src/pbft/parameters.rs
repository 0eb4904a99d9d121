//! The parameters, and the rules that can be switched off.

use netsplit_sim::Unit;

netsplit_sim::config! {
    pub struct Config {
        f: u64 = 1, 1..=3, Unit::Count, restart, "Tolerated faults (f)",
            "Number of Byzantine replicas that PBFT tolerates. It needs 3f + 1 replicas.";
        clients: u64 = 2, 1..=8, Unit::Count, restart, "Clients",
            "Number of clients that send requests.";
        rate: u64 = 100, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        client_timeout: u64 = 200_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it sends its request to all replicas.";
        view_timeout: u64 = 250_000, 10_000..=60_000_000, Unit::Ms, live, "View-change timeout",
            "How long a backup waits for a request to be executed before it starts a view change. If the \
             next view fails too, the timeout doubles.";
        resend: u64 = 150_000, 10_000..=60_000_000, Unit::Ms, live, "Retransmission delay",
            "How long a replica waits for missing messages before it sends a STATUS, which makes the others \
             resend them.";
        checkpoint: u64 = 5, 1..=100, Unit::Count, restart, "Requests between checkpoints",
            "Replicas take a checkpoint each time they have executed this many requests. The high water mark \
             is two such intervals above the last stable checkpoint.";
        commit_phase: bool = true, rule, "Wait for COMMITs",
            "A replica executes a request only after 2f + 1 COMMITs. With this rule off, it does so as soon \
             as the request is prepared, and the request can be lost in a view change.";
        quorums: bool = true, rule, "Quorums of 2f + 1",
            "Any two quorums of 2f + 1 replicas share an honest one. With this rule off, f + 1 replicas are \
             enough for a quorum, and honest replicas can execute different requests.";
        new_primary: bool = true, rule, "Replace a primary that makes no progress",
            "Backups start a view change when a request takes too long. With this rule off, a silent primary \
             stops the service for ever.";
        proofs: bool = true, rule, "Check the proofs in view changes",
            "Replicas check the certificates in a VIEW-CHANGE or NEW-VIEW. With this rule off, a new primary \
             can hide executed requests.";
        one_pre_prepare: bool = true, rule, "One request per sequence number",
            "In each view, a backup accepts only one request per number. With this rule off, a two-faced \
             primary can make it vote for two requests with the same number.";
        equal_replies: bool = true, rule, "f + 1 matching replies",
            "A client waits for f + 1 matching replies. With this rule off, it accepts the first reply, even \
             if it's wrong.";
    }
    pub mod param;
}
