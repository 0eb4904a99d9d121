//! The sentences that narrate reads, writes and repairs.

use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::kv::Op;
use netsplit_text::t;

netsplit_sim::story! {
    all STORY;
    LOOKS_FIRST "quorum.looks-first" "Before writing {2}, {0} reads to learn which version to replace.";
    TRIES_ANOTHER "quorum.tries-another" "{0} got no reply in time, so it sends {2} to another coordinator, {1}.";
    READS "quorum.reads" "{0} asks the replicas of {1} and waits for {3} to reply.";
    WRITES "quorum.writes" "{0} sends {1} to the replicas; {3} must store it.";
    STORES "quorum.stores" "{0} stores {1}.";
    ENOUGH_ACKS "quorum.enough-acks" "{0} acknowledges {2} to {3}: enough nodes have stored it.";
    ENOUGH_ANSWERS "quorum.enough-answers" "{0} has enough replies ({1}), so it answers {2}'s read: {3}.";
    TURNS_TO "quorum.turns-to" "{0} tries {2} as a stand-in: {1} didn't answer in time.";
    WALKS_ON "quorum.walks-on" "{0} got no answer from {3} either, so it tries to reach {2} as a stand-in for {1}.";
    KEEPS_HINT "quorum.keeps-hint" "{0} keeps {1} as a hint for {2}." => "hint kept";
    TAKES_OVER "quorum.takes-over" "{0} receives {2}, which {1} has kept for it." => "hint handed over";
    HAD_ALREADY "quorum.had-already" "{1} hands over {2}, but {0} already has it.";
    TOO_FEW "quorum.too-few" "{0} gives up on {2}'s request: too few replicas answered in time." => "no quorum" => "too few replicas";
    UNAVAILABLE "quorum.unavailable" "{0} refuses {2}'s request as unavailable, because too few replicas of {1} are up." => "no quorum" => "too few replicas";
    REPAIRS "quorum.repairs" "{1} lacks {2}, so {0} brings it up to date." => "read repair";
    REPAIRS_ITSELF "quorum.repairs-itself" "{0}'s own replica lacks {1}, so {0} updates it." => "read repair";
    REPAIRED "quorum.repaired" "{0} gets {1} from {2} (read repair).";
    DESCENDS "quorum.descends" "{0} disagrees with {2} of {1}'s hashes, so it descends the Merkle tree.";
    MENDED "quorum.mended" "{0} catches up with {2} and now has {1} (anti-entropy)." => "mended by anti-entropy" => "repaired by anti-entropy";
    STORED "quorum.stored" "{1} tells {0} that {2} is stored." => "client answered" => "request completed";
    FOUND "quorum.found" "{0} reads {2} = {3} from {1}'s reply." => "client answered" => "request completed";
    SIBLINGS "quorum.siblings" "{0} reads {2} and gets the concurrently written siblings {3}." => "siblings";
    FAILED "quorum.failed" "{0}'s request ({1}) has failed.";
    UNSURE "quorum.unsure" "{0} can't tell whether {1} will take effect: some servers might have stored it." => "write in doubt" => "outcome unknown";
    STALE "quorum.stale" "{0}'s read is stale: {1} = {2} was acknowledged before it began." => "stale read";
    FORGOT_OWN "quorum.forgot-own" "{0} reads {1} but doesn't see its own earlier write.";
    LOST "quorum.lost" "{0} = {1} is lost: it was acknowledged, but no node stores it or a version that has replaced it.";
    QUORUMS_CHANGED "quorum.quorums-changed" "N, R, W or the nodes that count towards them changed between a write and a read.";
    DELETES "quorum.deletes" "{0} deletes {2} by asking {1} to write a tombstone (†)." => "delete requested";
    FOUND_TOMBSTONE "quorum.found-tombstone" "{0} gets no value for {2}: the newest version found is a tombstone." => "client answered" => "request completed";
    PURGES "quorum.purges" "After the grace period, {0} purges {1}'s tombstone and forgets the delete." => "tombstone purged";
    STALE_CONFLICT "quorum.stale-conflict" "{0} reads only one side of a conflict: the concurrent write {1} = {2} was acknowledged too, but is missing." => "stale read";
    STALE_DELETE "quorum.stale-delete" "{0} reads stale data: {1} was deleted before the read began." => "stale read";
    RESURRECTED "quorum.resurrected" "{1} = {2} was deleted, but {0} now stores it again: the value has been resurrected.";
}

/// Formats the versions of a key for the story, such as `x = 2`.
pub fn named(key: &str, versions: &Siblings) -> String {
    if versions.is_empty() { t!("no value for {key}", key) } else { format!("{key} = {}", values(versions)) }
}

/// Lists the values of siblings, such as `6 and 7`.
pub fn values(versions: &Siblings) -> String {
    listed(&versions.iter().map(|version| &*version.value).collect::<Vec<_>>())
}

pub fn listed(values: &[&str]) -> String {
    match values {
        [others @ .., last] if !others.is_empty() => {
            t!("{one} and {other}", one = others.join(", "), other = *last)
        }
        _ => values.concat(),
    }
}

/// Formats a request as the picture does, such as `x = 2`.
pub fn request(op: &Op) -> String {
    let key = &*op.key;
    op.value.as_ref().map_or_else(|| t!("a read of {key}", key), |value| format!("{key} = {value}"))
}
