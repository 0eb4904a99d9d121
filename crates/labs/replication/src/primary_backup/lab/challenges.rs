//! Challenges and side-by-side comparisons.

use super::scenes::{C1, C2, N1, N2, N3, QUIET, write};
use crate::primary_backup::param;
use crate::primary_backup::parameters::Synchrony;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, kill};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "next-in-line",
        title: "The next in line",
        caption: "n1 is the primary. Get another server to take over.",
        settings: &[QUIET],
        seed: 1,
        script: || vec![(30 * MS, write(C1, "n1", "1"))],
        aim: Aim::Reach("taken over"),
        par: 1,
        solution: || vec![(200 * MS, kill(N1))],
    },
    Challenge {
        id: "saved-and-gone",
        title: "Saved, then lost",
        caption: "Replication is asynchronous here: the primary doesn't wait for its backups. Make it lose a \
            write that it has acknowledged.",
        settings: &[QUIET, param::copies_first.off()],
        seed: 1,
        script: || vec![(30 * MS, write(C1, "n1", "1"))],
        aim: Aim::Violate("No Acknowledged Write Lost"),
        par: 2,
        solution: || vec![(200 * MS, cut(&[&[N1, C1], &[N2, N3, C2]])), (250 * MS, write(C1, "n1", "2"))],
    },
];

/// The side-by-side comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "answer",
        title: "Reply first or replicate first?",
        about: "n1 crashes with the only copy of c1's write. On the left (asynchronous), n1 has already \
            acknowledged the write, so it's lost. On the right (semi-synchronous), it hasn't, so c1 \
            retries.",
        scene: "lost-bug",
        with: None,
        right: &[param::copies_first.on()],
    },
    Comparison {
        id: "one-or-all",
        title: "Wait for one backup or for all?",
        about: "n3 is down. On the left, c1's write has to wait until n3 is back. On the right, a reply from \
            n2 is enough.",
        scene: "all-wait",
        with: None,
        right: &[param::copies.is(Synchrony::OneBackup)],
    },
    Comparison {
        id: "raft",
        title: "When the primary crashes: primary-backup or Raft?",
        about: "With primary-backup, the next in line takes over and adopts the newest log that it receives. \
            In Raft, only a server whose log is up to date can win the election.",
        scene: "primary-dies",
        with: Some("raft"),
        right: &[],
    },
    Comparison {
        id: "visibility",
        title: "When can a write be read?",
        about: "c1's write of 5 never reaches a backup. On the left, c2 reads 5, and after the failover it \
            reads 1. On the right, n1 hides the write while it's waiting, so c2 reads 1 both times.",
        scene: "dirty-read-bug",
        with: None,
        right: &[param::committed_reads.on()],
    },
    Comparison {
        id: "timeout",
        title: "Stop waiting for the backups, or not?",
        about: "n1 can't reach its backups. On the left, it times out and acknowledges c1's write, which is \
            then lost. On the right, n1 keeps waiting, so c1 sends the write again, to the new primary.",
        scene: "fallback",
        with: None,
        right: &[param::fallback.ms(0)],
    },
];
