use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::SPLIT,
    glossary::COORDINATOR,
    (
        "bank",
        "In this lab, a participant that holds one account and votes on every transfer to or from that \
         account.",
    ),
    ("participant", "A process that takes part in a transaction and votes on whether to commit it."),
    glossary::TRANSACTION,
    ("transfer", "This lab's kind of transaction: money moves from one bank to one or more others."),
    (
        "vote",
        "A participant's reply to VOTE-REQ, Yes or No. A Yes is a promise to commit if the decision is \
         Commit.",
    ),
    glossary::COMMIT,
    glossary::COMMITTED,
    ("abort", "To cancel a transaction: all its changes are rolled back, as if it had never run."),
    ("aborted", "Ended without any effect."),
    ("decision", "The outcome of a transaction, Commit or Abort. It's final."),
    (
        "in doubt",
        "A participant is in doubt if it has voted Yes but doesn't yet know the decision. This state is also \
         called prepared.",
    ),
    (
        "uncertain",
        "The state of a participant that has voted Yes but doesn't yet know the decision. The wait is called \
         the uncertainty period.",
    ),
    (
        "committable",
        "The state of a participant that has received a PRE-COMMIT. The participant knows that \
        every vote was Yes, so it's no longer uncertain.",
    ),
    (
        "blocked",
        "A participant is blocked if it can't decide until a failure has been repaired. Meanwhile, it has to \
         keep its locks.",
    ),
    glossary::LOCK,
    glossary::LOG,
    ("force", "To write log records to disk and wait until they're safely there."),
    ("forced", "Written to disk, so that it survives a crash."),
    glossary::DEADLOCK,
    ("VOTE-REQ", "The coordinator's request for a vote, also called PREPARE."),
    (
        "PRE-COMMIT",
        "In 3PC, the coordinator's message that every vote was Yes. It's sent before any process commits.",
    ),
    ("DECISION-REQ", "A request for the decision, sent by a process in doubt."),
    ("UR-ELECTED", "“You are elected”: the message that makes a participant the new coordinator."),
    ("STATE-REQ", "The new coordinator's request for a participant's state."),
    (
        "cooperative termination protocol",
        "A participant in doubt asks the other participants for the decision, not just the coordinator.",
    ),
    ("termination protocol", "How participants reach a decision when the coordinator doesn't respond."),
    (
        "presumed abort",
        "A variant of 2PC in which a transaction counts as aborted if the coordinator has no record of it.",
    ),
    ("new coordinator", "In 3PC, the participant elected to replace a silent coordinator."),
    ("total failure", "All processes in a transaction have crashed."),
    (
        "non-blocking",
        "A protocol is non-blocking if a running process never has to wait for a crashed one to \
        recover.",
    ),
    ("TR1", "If any bank has aborted, abort too."),
    ("TR2", "If any bank has committed, commit too."),
    ("TR3", "If every bank that answers is uncertain, abort."),
    (
        "TR4",
        "If any bank is committable, send PRE-COMMIT to the uncertain ones, wait for their ACKs, then \
         commit.",
    ),
    glossary::SPLIT_BRAIN,
    glossary::ATOMIC,
    (
        "voting phase",
        "The first phase of a commit protocol: the coordinator asks every participant whether it can \
         commit, and each votes Yes or No.",
    ),
    (
        "cooperative termination",
        "Instead of waiting for the coordinator, a participant in doubt asks the others for the decision. It \
         stays blocked if every participant that it can reach is also in doubt.",
    ),
    (
        "decision phase",
        "The last phase of a commit protocol: the coordinator logs its decision and sends it to the \
         participants.",
    ),
    (
        "Paxos Commit",
        "2PC with a replicated coordinator: 2F + 1 coordinators use Paxos to agree on each participant's \
         vote. The protocol doesn't block as long as F + 1 coordinators are running and can communicate.",
    ),
    glossary::MAJORITY,
    glossary::LEADER,
    (
        "TAKE-OVER",
        "In Paxos Commit, a bank's request that a coordinator become the leader and finish the transaction.",
    ),
    glossary::QUORUM,
    (
        "quorum-based commit",
        "A variant of 3PC in which a decision needs a quorum of participants. Transactions stay atomic \
         during a network partition, but a side without a quorum is blocked.",
    ),
    (
        "commit quorum",
        "The number of participants that must be committable before any can commit: here, a majority.",
    ),
    (
        "abort quorum",
        "The number of participants that must be abortable before a new coordinator can decide to abort. The \
         commit and abort quorums add up to more than the number of participants, so only one of them can be \
         reached.",
    ),
    (
        "abortable",
        "The state of a participant that has received a PRE-ABORT. The participant counts towards an abort \
         quorum, never towards a commit quorum.",
    ),
    (
        "PRE-ABORT",
        "In quorum-based commit, the new coordinator's request that an uncertain participant become abortable.",
    ),
];
