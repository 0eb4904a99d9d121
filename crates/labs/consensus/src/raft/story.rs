//! The sentences that narrate Raft's events.

netsplit_sim::story! {
    all STORY;
    STANDS "raft.stands" "{0} times out and starts an election.";
    ASKS_FIRST "raft.asks-first" "{0} times out and asks for pre-votes for term {2}.";
    SPLIT "raft.split" "{0}'s election in term {3} fails with only {1} of {2} votes." => "split vote";
    UNREACHED "raft.unreached" "Too few servers have answered {0} in term {3}: it has {1} of {2} votes.";
    STANDS_AGAIN "raft.stands-again" "{0} starts a new election, for term {1}.";
    ASKS_AGAIN_FIRST "raft.asks-again-first" "{0} asks for pre-votes for term {1}.";
    TOLD "raft.told" "{0} is told to time out, and seeks election for term {1}.";
    VOTES "raft.votes" "{0} votes for {1} in term {2}.";
    REFUSES_TERM "raft.refuses-term" "{0} doesn't vote for {1}: {1} is a candidate for term {2}, but {0} is already in term {3}.";
    REFUSES_VOTED "raft.refuses-voted" "{0} refuses {1}: it has already voted for {3} in this term.";
    REFUSES_LOG "raft.refuses-log" "{0} doesn't vote for {1}, whose log (term {4}, index {5}) is less up to date.";
    WOULD_VOTE "raft.would-vote" "{0} would vote for {1} in term {2}.";
    WOULD_NOT "raft.would-not" "{0} wouldn't vote for {1}: a leader was active less than {2} ago.";
    WOULD_NOT_LOG "raft.would-not-log" "{0} wouldn't vote for {1} in term {2}: {1}'s term or log is behind.";
    ELECTED "raft.elected" "{0} is elected leader of term {1} with {2} of {3} votes." => "leader elected";
    FOLLOWS "raft.follows" "{0} follows {1}, the leader of term {2}.";
    STEPS_DOWN "raft.steps-down" "{0}, the leader of term {3}, learns of term {1} and steps down." => "leader steps down";
    GIVES_UP "raft.gives-up" "{0} learns of term {1} from {2} and becomes a follower.";
    CUT_OFF "raft.cut-off" "{0} can't commit anything: no majority has answered for {1}.";
    LOST_QUORUM "raft.lost-quorum" "{0}, the leader of term {2}, can't reach a majority and steps down." => "leader steps down";
    APPENDS "raft.appends" "{0} appends {1} at index {2} in term {3}.";
    REFUSES_STALE "raft.refuses-stale" "{0} is already in term {3}, so it rejects {1}'s stale request.";
    REFUSES_GAP "raft.refuses-gap" "{0} rejects {1}'s request: it lacks entry {2} from term {3}.";
    STEPS_BACK "raft.steps-back" "{0} decrements {1}'s nextIndex to {2} and tries again.";
    SKIPS_BACK "raft.skips-back" "{0} moves {1}'s nextIndex back by several entries, to {2}, and tries again.";
    REPAIRED "raft.repaired" "{0}'s log conflicts with {1}'s, so {0} deletes {2}." => "log repaired";
    STORES "raft.stores" "{0} stores {1} at index {2}.";
    STORES_SEVERAL "raft.stores" "{0} stores {1} entries, up to index {2}.";
    COMMITS "raft.commits" "{0} commits up to entry {1} after {2} of {3} confirmations." => "committed";
    NOT_OWN_TERM "raft.not-own-term" "{0} can't commit entry {3} by majority alone: it's from an earlier term, {4}.";
    LEARNS "raft.learns" "{0} learns that all entries up to index {1} are committed.";
    REFUSES_WRITE "raft.refuses-write" "{0} isn't the leader, so it refuses {1}.";
    NO_MEMBER "raft.no-member" "{0} isn't a member, so it can't start an election.";
    BUSY_CHANGING "raft.busy-changing" "{0} can't change the membership: another change or a leadership transfer is in progress.";
    NO_CHANGE "raft.no-change" "{0} has nothing to change: the members would still be {1}.";
    CHANGES_MEMBERS "raft.changes-members" "{0} is preparing to change the membership to {1}.";
    CAUGHT_UP "raft.caught-up" "{0} has brought {1} up to date for the membership change.";
    CHANGE_ABORTED "raft.change-aborted" "{0} aborts the membership change: {1} didn't catch up in time." => "change aborted";
    CHANGE_DROPPED "raft.change-dropped" "{0} is no longer the leader, so it aborts the change of members to {1}." => "change aborted";
    CHANGE_IN_DOUBT "raft.change-in-doubt" "{0} hasn't committed the change of members to {1}. Whether it takes effect depends on the next leader.";
    MEMBERS_CHANGED "raft.members-changed" "{0} has committed the new configuration: the members are now {1}." => "members changed";
    LEAVES "raft.leaves" "{0}, the leader of term {1}, commits its own removal and steps down." => "leader leaves";
    TOO_RISKY "raft.too-risky" "{0} refuses the membership change: it can reach only {1} of the {2} members, so the change would put the quorum at risk.";
    LEARNER_BEHIND "raft.learner-behind" "{0} refuses to promote {1}, because that learner hasn't caught up yet.";
    FORWARDS "raft.forwards" "{0} forwards {1} to {2}, the leader.";
    LEARNER_REFUSES "raft.learner-refuses" "{0} is a learner, so it refuses {1}'s request.";
    EXITS "raft.exits" "{0} has lost its data, but {1} still counts it as a member, so {0} exits. To bring it back, remove it and add it again.";
    SNAPSHOT "raft.snapshot" "{0} takes a snapshot, which replaces its log up to index {1}." => "snapshot taken";
    SENDS_SNAPSHOT "raft.sends-snapshot" "{0} has discarded entry {2}, which {1} needs next, so it sends {1} a snapshot.";
    INSTALLS "raft.installs" "{0} installs {1}'s snapshot, which covers the log up to index {2}." => "snapshot installed";
    CANNOT_CHANGE "raft.cannot-change" "{0} isn't the leader, so it can't change the membership.";
    CANNOT_HAND_OVER "raft.cannot-hand-over" "{0} isn't the leader, so it can't hand over.";
    NO_TRANSFER "raft.no-transfer" "{0} can't hand over to {1}: the successor must be another member, and no membership change or other transfer can be in progress.";
    TRANSFERS "raft.transfers" "{0} will hand over to {1}. It first stops accepting requests and brings {1}'s log up to date.";
    SENDS_TIMEOUT_NOW "raft.sends-timeout-now" "{1} has all of {0}'s entries, so {0} tells {1} to start an election.";
    TAKES_OVER "raft.takes-over" "{0} starts an election for term {2} because {1} told it to.";
    TRANSFER_ABORTED "raft.transfer-aborted" "{1} hasn't taken over in time, so {0} remains leader." => "transfer aborted";
    HANDS_OVER "raft.hands-over" "{0} is handing over to {1}, so it refuses {2}'s request.";
    DISREGARDS "raft.disregards" "{0} ignores {1}'s vote request: a leader was active less than {2} ago.";
    KEEPS_PROMISE "raft.keeps-promise" "{0} ignores {1}'s vote request: a leader was active less than {2} ago, and its lease might still be valid.";
    PROMISED "raft.promised" "{0} can't start an election yet: the last leader's lease might still be valid.";
    READ_WAITS "raft.read-waits" "{0} hasn't committed an entry in term {1} yet, so {2}'s read has to wait.";
    READ_INDEX "raft.read-index" "{0} notes readIndex {1} for {2} and checks that it's still leader.";
    STILL_LEADS "raft.still-leads" "A majority has answered {0}'s heartbeats, so {0} was still the leader when {1} arrived. Now it can reply.";
    READS_UNDER_LEASE "raft.reads-under-lease" "{0} answers {1} immediately: its lease is valid for another {2}.";
    READS_LOCALLY "raft.reads-locally" "{0} answers {1} from its own data, without checking that it's still the leader.";
    READS_SERIALIZABLY "raft.reads-serializably" "{0} answers {1} from its own data, without asking the leader. This is a serializable read, so it can be stale.";
    BOTH_LEAD "raft.both-lead" "{0} (term {1}) and {2} (term {3}) both believe they are the leader." => "two leaders at once" => "two leaders";
}

// Descriptions of property violations and broken assumptions.
netsplit_sim::story! {
    TWO_LEADERS "raft.two-leaders" "{0} becomes leader of term {1}, but {2} has already been elected for that term.";
    LEADER_REWROTE "raft.leader-rewrote" "{0}, the leader of term {1}, has rewritten its own log. The log used to end at index {2}, and now it ends at index {3}.";
    LOGS_DIFFER "raft.logs-differ" "{0} and {1} both have an entry from term {2} at index {3}, but at index {4}, {0} has {5} and {1} has {6}.";
    LEADER_LACKS "raft.leader-lacks" "{0} is the leader of term {1} but lacks entry {2} ({4}), which was committed in term {3}.";
    APPLIED_OTHER "raft.applied-other" "{0} applies {2} at index {1}, but {3} has applied {4} there.";
    CLOCKS_APART "raft.clocks-apart" "{0}'s clock has run {1}% faster than {2}'s, but leases allow for at most {3}%.";
}
