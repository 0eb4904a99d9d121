//! The sentences that narrate leases, deposits and fencing.

use super::message::{Answer, Request};
use netsplit_sim::ArityCheckedTemplate;

netsplit_sim::story! {
    all STORY;
    ASKS "split.asks" "{0} asks the replicas for the lease, with token {1}.";
    HOLDS "split.holds" "{0} already holds the lease, so it doesn't ask again.";
    BUSY "split.busy" "{0} doesn't ask for the lease, because it's still busy with its previous attempt.";
    REFUSED "split.refused" "{0} has granted the lease to {2}, so it refuses {1}.";
    OUTBID "split.outbid" "{0} refuses {2}: it has already granted token {1} or a higher one.";
    NO_MAJORITY "split.no-majority" "{0} gets no lease: only {1} of {2} replicas agreed in time." => "no majority";
    TURNED_DOWN "split.turned-down" "{0} doesn't get the lease: {1} of {2} replicas refused.";
    ACQUIRES "split.acquires" "{0} gets a lease for {4}, with token {1}." => "leader";
    EXPIRES "split.expires" "{0}'s lease with token {1} has expired.";
    EXPIRES_AT_WORK "split.expires-at-work" "{0}'s lease (token {1}) expires during an update, but {0} carries on." => "lease over at work" => "expired mid-update";
    RELEASES "split.releases" "{0} steps down and releases its lease (token {1}) early." => "lease given back" => "lease released";
    WORKS "split.works" "{0} has read {1} and needs {2} to compute the new value.";
    WRITES "split.writes" "Having read {1}, {0} now writes {2} with token {3}.";
    WRITES_LATE "split.writes-late" "{0} writes {2} with token {3}, without noticing that its lease has expired." => "late write";
    GIVES_UP "split.gives-up" "{0} has had no reply, and its lease will expire too soon for another try, so it gives up on this update.";
    DONE "split.done" "The {0} accepts {1}'s write with token {2} and holds {3}. Acknowledged updates total {4}." => "deposit" => "write accepted";
    REJECTS "split.rejects" "The {0} keeps {3} and rejects {1}: it has seen a newer token." => "rejected";
    REJECTS_SECOND "split.rejects-second" "The {0} keeps {3} and rejects {1}: another worker has already used token {2}." => "rejected";
    KEEPS_OUT "split.keeps-out" "The {0} ignores {1}, which is fenced off, and still holds {3}." => "kept out" => "fenced off";
    READS "split.reads" "{1}'s read request with token {2} reaches the {0}, which holds {3}.";
    SHOOTS "split.shoots" "{0} asks to power off {1}, which might still write." => "STONITH";
    CUTS_POWER "split.cuts-power" "At {2}'s request, the {0} switch sends {1} the signal that cuts its power. Unless {1} has rebooted, its requests are already being ignored.";
    IS_SHOT "split.is-shot" "{0} loses power, and its memory is wiped. It will reboot later." => "shot";
    FENCES_ITSELF "split.fences-itself" "{0} learns from a reply that it's fenced off. The power-off signal hasn't reached it, so it reboots itself." => "shot";
    CONFLICT "split.conflict" "The {0} rejects {1}'s conditional write: the value has changed to {3}." => "conflict";
}

// Explanations of violated properties.
netsplit_sim::story! {
    TWO_HOLDERS "split.two-holders" "{0} gets the lease with token {1}, while {2} still holds it with token {3}.";
    RESUMED_HOLDER "split.resumed-holder" "{0} has resumed, and by its own clock its lease with token {1} is still valid. But {2} holds the lease with token {3}.";
    OLD_WRITE "split.old-write" "{0}'s write with token {1} takes effect, although the storage has already executed a request from {2} with token {3}.";
    MONEY_LOST "split.money-lost" "The stored value is {0}, but the acknowledged updates add up to {1}.";
}

/// Returns the story sentence for a request that didn't change the balance.
pub fn served(answer: Answer, request: Request) -> &'static ArityCheckedTemplate<4> {
    match answer {
        Answer::Fenced => &KEEPS_OUT,
        Answer::Reject(newest) if newest == request.token => &REJECTS_SECOND,
        Answer::Reject(_) => &REJECTS,
        Answer::Conflict => &CONFLICT,
        _ => &READS,
    }
}
