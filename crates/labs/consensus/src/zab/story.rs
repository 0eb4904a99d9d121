//! The sentences that narrate elections and the fate of transactions.

netsplit_sim::story! {
    all STORY;
    LOOKS "zab.looks" "{0} looks for a leader. Its last transaction is {1}." => "looks for a leader" => "looking for a leader";
    LOOKS_FIRST "zab.looks-first" "{0} is looking for a leader. Its history is still empty." => "looks for a leader" => "looking for a leader";
    PREFERS "zab.prefers" "{0} now votes for {1}, whose history is newer: its last transaction is {2}.";
    PREFERS_EPOCH "zab.prefers-epoch" "{0} now votes for {1}, whose history is newer: it comes from epoch {2}, not from epoch {3}.";
    IS_ELECTED "zab.is-elected" "{0} has votes from a majority, so it becomes the prospective leader.";
    FOLLOWS "zab.follows" "{0} follows {1}.";
    PROPOSES_EPOCH "zab.proposes-epoch" "{0} proposes epoch {1}, later than any that its followers have accepted.";
    BEGINS_WITH "zab.begins-with" "{0} will start epoch {1} from {2}'s history, which contains {3}.";
    TAKES_OVER "zab.takes-over" "{0} catches up: it copies {2} from {1}'s history.";
    GIVES_UP "zab.gives-up" "To match {1}'s history, {0} discards {2} from its own." => "given up" => "abandoned";
    LEADS "zab.leads" "{0} leads epoch {1}: {2} of {3} servers have acknowledged its history." => "leader elected";
    IS_ALONE "zab.is-alone" "{0} steps down: it reaches only {1} of {2} servers, counting itself." => "leader steps down";
    FORWARDS "zab.forwards" "{0} forwards {1} to {2}, the leader.";
    NOT_READY "zab.not-ready" "{0} turns {1} away, because the request arrived while it was still joining the new epoch.";
    READS "zab.reads" "{0} answers {1} from its own data, which might be stale.";
    IS_BEHIND "zab.is-behind" "{1} has already seen transaction {2}, so {0} has to catch up before it answers.";
    CONFIRMS "zab.confirms" "{0} has to make sure that it's still the leader, so {1}'s sync waits until a no-op is committed.";
    SYNCED "zab.synced" "{0} has delivered everything proposed before the sync, so it answers {1}." => "in sync";
    PROPOSES "zab.proposes" "{0} proposes {1} to its followers as transaction {2}." => "proposed";
    COMMITS "zab.commits" "{0} commits {1}: enough servers have accepted it." => "committed";
    PAST "zab.past" "{0} read {1} and got a stale reply: {2}." => "read the past" => "stale read";
    LEADS_WITHOUT "zab.leads-without" "{0} is now the established leader, but its history lacks the committed write {1}.";
}

// Descriptions of property violations.
netsplit_sim::story! {
    UNHEARD_OF "zab.unheard-of" "{0} delivers {1}, which no primary has broadcast.";
    OUT_OF_ORDER "zab.out-of-order" "{0} delivers {1} out of order, right after {2}.";
    LACKED "zab.lacked" "{0} broadcasts in epoch {1}, although it hasn't delivered {2} from an earlier epoch.";
    WENT_BACK "zab.went-back" "{0} reads {1} and gets {2}, although it has already seen the later transaction {3}.";
    DIFFER "zab.differ" "{2} delivered {3}, but {0} delivered {1} in its place.";
}
