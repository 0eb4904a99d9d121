//! The lab's challenges and side-by-side comparisons.

use super::scenes::{C1, C2, N1, N2, N3, N4, N5, client_write_input, election_timeout_input};
use crate::raft::param;
use crate::raft::parameters::{CheckQuorum, InitialLogsPreset};
use crate::raft::reads::ReadMode;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, lose};
use netsplit_sim::{Input, MS, Micros, Setting};

/// Election timeouts long enough not to expire while the user is thinking.
const PATIENT: [Setting; 2] = [param::timeout_min.ms(30_000), param::timeout_max.ms(60_000)];

/// The five challenges, from easiest to hardest.
pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "two-leaders",
        title: "Two leaders",
        caption: "n1 wins the first election. Get a second leader elected while n1 still believes that \
            it's the leader. That isn't a bug: only one of the two can commit anything.",
        settings: &[],
        seed: 14,
        script: Vec::new,
        aim: Aim::Reach("two leaders at once"),
        par: 1,
        solution: || vec![(400 * MS, cut(&[&[N1], &[N2, N3, N4, N5, C1, C2]]))],
    },
    Challenge {
        id: "same-term",
        title: "Two leaders in one term",
        caption: "Here, a server can vote for more than one candidate in a term, and timeouts are so long \
            that elections start only when you say so. Get two leaders elected in the same term.",
        settings: &[param::vote_once.off(), PATIENT[0], PATIENT[1]],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Election Safety"),
        par: 2,
        solution: || vec![(500 * MS, election_timeout_input(N2)), (500 * MS, election_timeout_input(N4))],
    },
    Challenge {
        id: "vanish",
        title: "A vanishing log entry",
        caption: "n1 is the leader. Get an entry deleted from a server's log. Raft allows that as long as \
            the entry hasn't been committed.",
        settings: &[param::noop.off()],
        seed: 14,
        script: Vec::new,
        aim: Aim::Reach("log repaired"),
        par: 2,
        // n2 starts an election while n1's entry is in flight, so the servers that have voted for n2 reject
        // the entry.
        solution: || {
            vec![(400 * MS, client_write_input(C1, "n1", "1")), (408 * MS, election_timeout_input(N2))]
        },
    },
    Challenge {
        id: "lost-write",
        title: "A committed write is lost",
        caption: "n1 is the leader. Here, servers also vote for candidates whose logs are out of date. Make \
            the cluster lose a write that it has committed.",
        settings: &[param::vote_log_check.off(), param::noop.off(), PATIENT[0], PATIENT[1]],
        seed: 5,
        script: n1_leads,
        aim: Aim::Violate("Leader Completeness"),
        par: 2,
        // n2 starts an election after the entry is committed but before it reaches n2.
        solution: || {
            vec![(300 * MS, client_write_input(C1, "n1", "1")), (332 * MS, election_timeout_input(N2))]
        },
    },
    Challenge {
        id: "commit-rule",
        title: "Figure 8 by hand",
        caption: "The servers start with the logs from Figure 8 in the Raft paper. Here, a leader commits \
            any entry that a majority has stored, even one from an earlier term. Make the cluster lose a \
            committed entry.",
        settings: &[
            param::commit_own_term.off(),
            param::noop.off(),
            param::preset.is(InitialLogsPreset::Figure8),
            PATIENT[0],
            PATIENT[1],
        ],
        seed: 3,
        script: Vec::new,
        aim: Aim::Violate("Leader Completeness"),
        par: 3,
        // Drop the message with which n1 would repair n5's log.
        solution: || {
            vec![
                (300 * MS, election_timeout_input(N1)),
                (336 * MS, lose(N1, N5, 2)),
                (386 * MS, election_timeout_input(N5)),
            ]
        },
    },
];

/// A script that makes n1 start an election early and win it.
fn n1_leads() -> Vec<(Micros, Input)> {
    vec![(100 * MS, election_timeout_input(N1))]
}

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "pbft",
        title: "The leader crashes: Raft and PBFT",
        about: "In both runs, the leader crashes. Raft's followers elect a new one. In PBFT, a view change \
            makes the next replica in line the primary. PBFT sends more messages, because it also tolerates \
            Byzantine replicas.",
        scene: "leader-dies",
        with: Some("pbft"),
        right: &[],
    },
    Comparison {
        id: "prevote",
        title: "The difference pre-vote makes",
        about: "n5 is cut off for a while. On the left, it starts one election after another, and when it \
            returns, its higher term makes the leader step down. On the right, pre-vote keeps n5's term \
            unchanged, so the leader carries on.",
        scene: "rejoin",
        with: None,
        right: &[param::prevote.on()],
    },
    Comparison {
        id: "read-costs",
        title: "The cost of a read: ReadIndex or log?",
        about: "Both kinds of read are linearizable. On the left, the leader sends a round of heartbeats to \
            confirm that it's still the leader. On the right, every read becomes a log entry that a majority \
            has to store.",
        scene: "read-index",
        with: None,
        right: &[param::reads.is(ReadMode::Log)],
    },
    Comparison {
        id: "figure-8",
        title: "Figure 8: commit the old entry, or wait?",
        about: "In both runs, n5 overwrites an entry that a majority has stored. On the left, n1 has already \
            committed that entry, so a committed write is lost. On the right, n1 hasn't committed it, \
            because it's from an earlier term.",
        scene: "figure-8-bug",
        with: None,
        right: &[param::commit_own_term.on()],
    },
    Comparison {
        id: "check-quorum",
        title: "Pre-vote with and without CheckQuorum",
        about: "n1, the leader, can only reach n3. On the left, n1 steps down, and n3 takes over. On the right, \
            CheckQuorum is off: n1 remains leader, and no write is acknowledged any more.",
        scene: "quorum-loss",
        with: None,
        right: &[param::check_quorum.is(CheckQuorum::Off)],
    },
    Comparison {
        id: "one-link",
        title: "One failed link, without and with pre-vote",
        about: "n2 can't reach n1, the leader. On the left, n2 forces an election. On the right, the others \
            still hear from n1 and refuse n2 their pre-votes, so n1 carries on.",
        scene: "one-link",
        with: None,
        right: &[param::prevote.on()],
    },
];
