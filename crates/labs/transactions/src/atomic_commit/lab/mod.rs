mod challenges;
mod commands;
mod fault_model;
mod forecast;
mod glossary;
mod live;
mod messages;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::{THREE_PHASE_VARIANTS, TWO_PHASE_VARIANTS};

use self::fault_model::{THREE_PHASE_FAULT_MODEL, TWO_PHASE_FAULT_MODEL};
use crate::atomic_commit::param;
use crate::atomic_commit::parameters::Phases;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::{Factory, Setting};
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Commit>();

/// Settings that only matter for three-phase commit keep their defaults.
pub const TWO_PHASE_FIXED: &[Setting] = &[
    param::phases.is(Phases::Two),
    param::ack_timeout.ms(100),
    param::precommit.on(),
    param::elect.on(),
    param::recovered_silent.on(),
    param::quorum.off(),
];

/// Settings that only matter for two-phase commit keep their defaults.
pub const THREE_PHASE_FIXED: &[Setting] = &[
    param::phases.is(Phases::Three),
    param::cooperative.on(),
    param::presumed_abort.off(),
    param::decide_once.on(),
    param::replicated.off(),
];

const MEASURED: Measured = Measured {
    loads: &[(msg!("a transfer every 2 s"), &[]), (msg!("10 transfers/s"), &[param::rate.per_second(10)])],
    sizes: &[
        (msg!("2 banks"), &[param::rate.per_second(10)]),
        (msg!("7 banks"), &[param::participants.is(7), param::rate.per_second(10)]),
    ],
};

pub static TWO_PHASE: About = About {
    id: "two-phase-commit",
    standard_name: Some("2pc"),
    title: "Two-phase commit",
    group: "Transactions",
    hook: "Both banks voted Yes. Then silence.",
    also: "2pc, xa, distributed transaction, prepare, in-doubt, atomicity, paxos commit",
    about: "Two-phase commit (2PC) solves atomic commitment: either every bank commits a transfer or every \
        bank aborts it. The coordinator collects their votes, then announces the decision. If it crashes in \
        between, the banks can be blocked.",
    source: "Gray, Notes on Data Base Operating Systems, 1978; Bernstein, Hadzilacos and Goodman, Concurrency Control and \
        Recovery in Database Systems, 1987, chapter 7; Gray and Lamport, Consensus on Transaction Commit, 2006",
    simplifications: &[
        msg!(
            "Each bank has one account and one lock, and the transfer arrives with the vote request. Real \
             transactions do their work before the commit protocol begins."
        ),
        msg!(
            "The coordinator doesn't resend its decision, even after a restart, so a bank that misses it \
             has to ask. Real coordinators resend it until every participant has acknowledged it. Here, \
             that happens only with presumed abort, and only for commits."
        ),
        msg!(
            "The lab includes presumed abort, but not presumed commit or read-only votes. A bank that aborts \
             before voting Yes still forces the abort to disk, so that it can refuse a late vote request."
        ),
        msg!(
            "The replicated coordinator uses Paxos Commit, but without a leader election: a bank in doubt \
             asks each coordinator in turn to take over. The banks aren't replicated, whereas in Spanner \
             every participant is also a Paxos group."
        ),
    ],
    opening: Opening::scene("in-doubt", "blocked"),
    scenes: scenes::TWO_PHASE,
    family: Some("commit"),
    comparisons: challenges::TWO_PHASE_COMPARISONS,
    challenges: challenges::TWO_PHASE,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: TWO_PHASE_FAULT_MODEL,
    judged: None,
    measured: MEASURED,
};

pub static THREE_PHASE: About = About {
    id: "three-phase-commit",
    standard_name: Some("3pc"),
    title: "Three-phase commit",
    group: "Transactions",
    hook: "The coordinator dies. Life goes on.",
    also: "3pc, skeen, non-blocking commit, quorum-based commit",
    about: "Two-phase commit can block if the coordinator crashes. Three-phase commit (3PC) is non-blocking: \
        thanks to an extra phase, PRE-COMMIT, the banks can decide without the coordinator. But 3PC assumes \
        that a silent process has crashed, so a network partition can break atomicity.",
    source: "Skeen, Nonblocking Commit Protocols, 1981; Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery \
        in Database Systems, 1987, chapter 7; Skeen, A Quorum-Based Commit Protocol, 1982",
    simplifications: &[
        msg!(
            "The termination protocol follows Bernstein, Hadzilacos and Goodman: the new coordinator \
             collects the banks' states. In Skeen's original, the decision depends only on the new \
             coordinator's own state."
        ),
        msg!(
            "In this lab's quorum-based commit, a commit quorum is a majority of the banks; the coordinator \
             doesn't count. After repeated failures, even a majority that can communicate might be blocked. \
             The lab leaves out E3PC, an extension that fixes this."
        ),
        msg!(
            "If quorums are off and all processes crash before deciding, the lab waits until they have all \
             restarted. The textbook protocol only waits for the process that failed last."
        ),
    ],
    opening: Opening::scene("takes-over", "new coordinator"),
    scenes: scenes::THREE_PHASE,
    family: Some("commit"),
    comparisons: challenges::THREE_PHASE_COMPARISONS,
    challenges: challenges::THREE_PHASE,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: THREE_PHASE_FAULT_MODEL,
    judged: None,
    measured: MEASURED,
};
