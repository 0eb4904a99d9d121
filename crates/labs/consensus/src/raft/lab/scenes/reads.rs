//! Scenes about leadership transfer and reads that bypass the log.

use super::{C1, C2, N1, N2, N3, N4, N5, client_write_input, election_timeout_input, read};
use crate::raft::param;
use crate::raft::reads::ReadMode;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, drift, heal, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, Setting};

/// Lease settings with long timeouts, so that clock drift can stretch a lease by more than the time that a
/// write takes.
const LEASES: [Setting; 4] = [
    param::reads.is(ReadMode::Lease),
    param::timeout_min.ms(1_000),
    param::timeout_max.ms(8_000),
    param::drift_bound.percent(50),
];

pub(super) const TRANSFER: Scene = Scene {
    id: "transfer",
    title: "Leadership transfer",
    about: "n1 hands over to n3. It first sends n3 the entry that n3 has missed, then tells n3 to start an \
        election. Meanwhile, n1 accepts no requests. Later, n3 tries to hand over to n4, which is down. \
        After an election timeout, n3 aborts the transfer and carries on as leader.",
    settings: &[param::heed_leader.on()],
    seed: 14,
    script: transfer,
    until: 1_500 * MS,
    point: Aim::Reach("leader elected"),
    opens: 505 * MS,
};

pub(super) const READ_INDEX: Scene = Scene {
    id: "read-index",
    title: "Reads with ReadIndex",
    about: "Before n1 answers a read, it confirms with a round of heartbeats that it's still the leader. \
        Once n1 is cut off from the majority, it can't confirm that, so c2's read has to wait. This prevents \
        a stale read: for all n1 knows, a new leader has already changed x.",
    settings: &[param::reads.is(ReadMode::ReadIndex), param::client_timeout.ms(900)],
    seed: 14,
    script: read_index,
    until: 1_900 * MS,
    point: Aim::Reach("raft.still-leads"),
    opens: 430 * MS,
};

pub(super) const LEASE: Scene = Scene {
    id: "lease",
    title: "Reads under a lease",
    about: "While its lease lasts, n1 answers reads immediately, without asking the others. That's safe even \
        when n1 has just been cut off, because no other server can be elected yet. Once the lease has \
        expired, c2's read has to wait: there might be a new leader.",
    settings: &[param::reads.is(ReadMode::Lease), param::client_timeout.ms(900)],
    seed: 14,
    script: lease,
    until: 1_900 * MS,
    point: Aim::Reach("raft.reads-under-lease"),
    opens: 430 * MS,
};

pub(super) const LEASE_DRIFT: Scene = Scene {
    id: "lease-drift",
    title: "A lease with drifting clocks",
    about: "n1's clock runs 20% slow, and the other servers' clocks run 20% fast. n1's lease allows for \
        that, so it expires before n2 can become leader. When c2 then reads from n1, the read has to wait, \
        so c2 doesn't get stale data.",
    settings: &LEASES,
    seed: 1,
    script: lease_drift,
    until: 2_200 * MS,
    point: Aim::Reach("two leaders at once"),
    opens: 390 * MS,
};

pub(super) const LEASE_BUG: Scene = Scene {
    id: "lease-bug",
    title: "A lease that ignores clock drift",
    about: "n1's clock is slow and the others' clocks are fast, but n1's lease doesn't allow for clock \
        drift. n2 becomes leader and changes x while n1 still trusts its lease. n1 answers c2 with the old \
        value: a stale read.",
    settings: &[LEASES[0], LEASES[1], LEASES[2], LEASES[3], param::lease_drift.off()],
    seed: 1,
    script: lease_drift,
    until: 2_200 * MS,
    point: Aim::Violate("Linearizability"),
    opens: 1_380 * MS,
};

pub(super) const LOCAL_READ_BUG: Scene = Scene {
    id: "local-read-bug",
    title: "A stale read from the old leader",
    about: "Here, the leader answers reads from its own data, as early versions of etcd and Consul did. n1 is \
        cut off and doesn't know that a new leader has changed x, so c2 gets a stale read.",
    settings: &[param::reads.is(ReadMode::Local)],
    seed: 14,
    script: local_read,
    until: 1_400 * MS,
    point: Aim::Violate("Linearizability"),
    opens: 990 * MS,
};

fn local_read() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (550 * MS, cut(&[&[N1, C2], &[N2, N3, N4, N5, C1]])),
        (950 * MS, client_write_input(C1, "n2", "2")),
        (1_100 * MS, read(C2, "n1")),
    ]
}

fn transfer() -> Vec<(Micros, Input)> {
    let to = |server| run_command(N1, "transfer", &[("to", server)]);
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (445 * MS, cut(&[&[N3], &[N1, N2, N4, N5, C1, C2]])),
        (450 * MS, client_write_input(C1, "n1", "2")),
        (515 * MS, heal()),
        (516 * MS, to("n3")),
        (520 * MS, client_write_input(C2, "n1", "3")),
        (900 * MS, kill(N4)),
        (910 * MS, run_command(N3, "transfer", &[("to", "n4")])),
        (1_000 * MS, client_write_input(C1, "n3", "4")),
        (1_300 * MS, restart(N4)),
    ]
}

fn read_index() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (450 * MS, read(C2, "n1")),
        (550 * MS, cut(&[&[N1, C2], &[N2, N3, N4, N5, C1]])),
        (600 * MS, read(C2, "n1")),
        (950 * MS, client_write_input(C1, "n2", "2")),
        (1_300 * MS, heal()),
    ]
}

fn lease() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (450 * MS, read(C2, "n1")),
        (550 * MS, cut(&[&[N1, C2], &[N2, N3, N4, N5, C1]])),
        (570 * MS, read(C2, "n1")),
        (700 * MS, read(C2, "n1")),
        (950 * MS, client_write_input(C1, "n2", "2")),
        (1_300 * MS, heal()),
    ]
}

fn lease_drift() -> Vec<(Micros, Input)> {
    let fast = [N2, N3, N4, N5].map(|server| (0, drift(server, 200_000)));
    let story = vec![
        (100 * MS, election_timeout_input(N1)),
        (200 * MS, client_write_input(C1, "n1", "1")),
        (300 * MS, read(C2, "n1")),
        (400 * MS, cut(&[&[N1, C2], &[N2, N3, N4, N5, C1]])),
        (1_270 * MS, election_timeout_input(N2)),
        (1_340 * MS, client_write_input(C1, "n2", "2")),
        (1_450 * MS, read(C2, "n1")),
        (1_700 * MS, heal()),
    ];
    [vec![(0, drift(N1, -200_000))], fast.to_vec(), story].concat()
}
