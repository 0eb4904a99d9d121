use super::Decision;
use netsplit_sim::{ArityCheckedTemplate, Value};
use netsplit_text::t;

netsplit_sim::story! {
    all STORY;
    BEGINS "commit.begins" "{0} asks for votes on {1}: {3} pays {4} €{2}." => "transfer begins";
    BEGINS_PLAIN "commit.begins-plain" "{0} asks {2} to vote on {1}." => "transaction begins";
    WAITS "commit.waits" "{0} can't vote on {1} yet: {2} holds its lock.";
    VOTES_YES "commit.votes-yes" "{0} votes Yes on {1} and is in doubt.";
    VOTES_NO "commit.votes-no" "{0} votes No on {1} and aborts unilaterally." => "a No" => "votes No";
    LACKS_MONEY "commit.lacks-money" "{0} votes No on {1}: it only has €{2}." => "a No" => "votes No";
    NO_LOCK "commit.no-lock" "{0} votes No on {2} after waiting {1} for the lock." => "a No" => "votes No";
    HEARS_NO "commit.hears-no" "{0} gets a No from {1}, so {2} can't be committed.";
    VOTES_MISSING "commit.votes-missing" "{3} times out: {0} has no vote from {2}." => "votes missing";
    ALL_YES "commit.all-yes" "{0} has received a Yes vote on {1} from every participant.";
    DECIDES_COMMIT "commit.decides-commit" "{0} decides to commit {1}." => "committed";
    DECIDES_ABORT "commit.decides-abort" "{0} decides to abort {1}." => "aborted";
    COMMITTABLE "commit.committable" "{0} becomes committable: every vote on {1} was Yes.";
    ACKS_MISSING "commit.acks-missing" "{0} gets no ACK for {2} from {1} and assumes a crash.";
    COMMITS "commit.commits" "{0} commits {1} (balance €{2}) and unlocks after {3}.";
    COMMITS_PLAIN "commit.commits-plain" "{0} commits {1} and releases its lock after {2}.";
    ABORTS "commit.aborts" "{0} aborts {1} and releases its lock after {2}.";
    TOLD_EARLY "commit.told-early" "{0} is told to {1} {2} before it has voted.";
    NOT_VOTED "commit.not-voted" "{0} hasn't voted on {1}, so it can safely abort.";
    KNOWS_NOTHING "commit.knows-nothing" "Told to commit {1}, {0} finds no Yes record and aborts.";
    REVERSES "commit.reverses" "{0} is told to {2} {1} and reverses its earlier decision.";
    ASKS "commit.asks" "{0} has no decision on {2}, so it asks for one.";
    STILL_WAITS "commit.still-waits" "{0} asks again for the decision on {1}.";
    BLOCKED "commit.blocked" "{0} is blocked: it keeps its lock until it learns {1}'s outcome." => "blocked";
    ABORTS_ALONE "commit.aborts-alone" "{0} stops waiting for a decision and aborts {2} on its own.";
    HELPS "commit.helps" "{0} knows the decision on {2} and tells {3} to {1} it." => "helped" => "decision forwarded";
    IN_DOUBT_AGAIN "commit.in-doubt-again" "{0} recovers in doubt about {1} and takes its lock again." => "recovered in doubt" => "recovers in doubt";
    COORDINATOR_RECOVERS "commit.coordinator-recovers" "{0} finds {1} undecided in its log, so it can safely abort." => "coordinator recovers";
    COORDINATOR_ASKS "commit.coordinator-asks" "{0} asks the participants, which might have decided {1} without it." => "coordinator recovers";
    LEARNS "commit.learns" "{1} tells {0} to {2} {3}.";
    PRESUMES "commit.presumes" "{0} has no record of {1}, so it tells {2} to abort." => "presumed abort";
    FORGETS "commit.forgets" "{0} can forget {1}: every participant has sent an ACK.";
    ELECTS "commit.elects" "{0} suspects {1} and elects {2} to coordinate {3}.";
    IS_ELECTED "commit.is-elected" "{0} is elected to coordinate {2} and collects the participants' states." => "new coordinator";
    LEADS "commit.leads" "{0} suspects {1} and becomes the new coordinator for {2}." => "new coordinator";
    TR1 "commit.tr1" "{1} has aborted {2}, so {0} aborts too (rule TR1)." => "aborted";
    TR2 "commit.tr2" "{1} has committed {2}, so {0} commits too (rule TR2)." => "committed";
    TR3 "commit.tr3" "{0} assumes that silent participants have crashed, concludes that none has committed {1}, and aborts (TR3)." => "aborted";
    TR4 "commit.tr4" "A participant is committable, so {0} moves to commit {1} (rule TR4).";
    TOTAL_FAILURE "commit.total-failure" "Every participant crashed while in doubt, so {0} can safely abort {1}." => "total failure";
    ACCEPTS_VOTES "commit.accepts-votes" "{0} accepts and logs every participant's Yes vote on {1}.";
    TAKES_OVER "commit.takes-over" "{0} takes over: {2} is still in doubt about {1}." => "new leader";
    LEADER_RECOVERS "commit.leader-recovers" "{0} can't just abort {1}: another coordinator might have committed it." => "coordinator recovers";
    STARTS_BALLOT "commit.starts-ballot" "{0} starts ballot {1}, asking which votes on {2} were accepted.";
    FINDS_VOTES "commit.finds-votes" "{0} finds every participant's Yes on {1} and proposes those votes again.";
    FINDS_NO_VOTE "commit.finds-no-vote" "{0} hears from a majority, but finds no Yes on {2} from {1}.";
    VOTES_CHOSEN "commit.votes-chosen" "{0} learns that {1}'s outcome is final: a majority has accepted the votes.";
    TOO_FEW_ACKS "commit.too-few-acks" "{0} has too few ACKs, so it leaves {2} to the participants.";
    ABORTABLE "commit.abortable" "{0} becomes abortable and will ignore any PRE-COMMIT for {1}.";
    SEEKS_COMMIT "commit.seeks-commit" "A participant is committable, so {0} seeks a commit quorum for {1}.";
    SEEKS_ABORT "commit.seeks-abort" "{0} reaches enough participants to seek an abort quorum for {1}.";
    NO_QUORUM "commit.no-quorum" "{0} is blocked: it has no quorum to commit or abort {1}." => "blocked";
    COMMIT_QUORUM "commit.commit-quorum" "{0} has a commit quorum ({2}) and commits {1}." => "committed";
    ABORT_QUORUM "commit.abort-quorum" "{0} has an abort quorum ({2}) and aborts {1}." => "aborted";
}

// Violated properties and broken assumptions.
netsplit_sim::story! {
    DISAGREE "commit.disagree" "{0} decides to {1} {2}, but {3} decided to {4} it.";
    COMMIT_WITHOUT "commit.commit-without" "{0} commits {1}, although {2} hasn't voted Yes.";
    UNJUSTIFIED "commit.unjustified" "{0} is aborted, although nothing failed and every participant voted Yes.";
    CHANGED_MIND "commit.changed-mind" "{0} decides to {1} {2}, although it had decided the opposite.";
    MONEY_WRONG "commit.money-wrong" "{0} has €{1}, but after its committed transfers it should have €{2}.";
    MONEY_LOST "commit.money-lost" "{0} has taken effect at {1} but not at {2}, so money was lost or created.";
    MONEY_MISSING "commit.money-missing" "The banks have €{0} in total, but they started with €{1}.";
    DECISION_LOST "commit.decision-lost" "{0} was committed, but every record of that decision has been lost.";
    VOTE_LOST "commit.vote-lost" "{0} is committed, but {1} has lost its Yes record and its update.";
    UNDECIDED "commit.undecided" "{0} has been waiting for the decision on {1} since {2}.";
    PARTITIONED "commit.partitioned" "A partition made timeouts unreliable.";
    STILL_BLOCKED "commit.still-blocked" "{0} is still blocked on {2} after asking {1} times.";
}

/// Returns the narration template for a decision made by a coordinator or by rule TR4.
pub fn decided(decision: Decision) -> &'static ArityCheckedTemplate<2> {
    match decision {
        Decision::Commit => &DECIDES_COMMIT,
        Decision::Abort => &DECIDES_ABORT,
    }
}

/// Converts a decision to the verb `commit` or `abort`, in the reader's language.
impl From<Decision> for Value {
    fn from(decision: Decision) -> Self {
        Value::from(match decision {
            Decision::Commit => t!(verb: "commit"),
            Decision::Abort => t!(verb: "abort"),
        })
    }
}
