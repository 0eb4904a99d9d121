//! The sentences that narrate znodes, watches and sessions.

netsplit_sim::story! {
    all STORY;
    CREATES_EPHEMERAL "coordination.creates-ephemeral" "{0} creates the ephemeral znode {1}, which can't outlive its session.";
    CREATES "coordination.creates" "{0} creates a regular znode named {1}.";
    DELETES "coordination.deletes" "{0} deletes the znode named {1}.";
    SETS "coordination.sets" "{0} writes {2} to the znode named {1}.";
    FIRES "coordination.fires" "The znode named {0} has changed, so {2} notifies {1}." => "watch fired";
    FIRES_ON_DELETE "coordination.fires-on-delete" "The znode named {0} has been deleted, so {2} notifies {1}." => "watch fired";
    FIRES_ON_EXPIRY "coordination.fires-on-expiry" "{2} notifies {1} that {0} is gone: its owner's session has expired." => "watch fired";
    EXPIRES "coordination.expires" "{0}'s session {1} has been silent for too long, so {2} ends it." => "session expired";
    EXPIRES_WITH_ZNODE "coordination.expires-with-znode" "{0}'s session has timed out, so {3} deletes the ephemeral znode {1}." => "session expired";
    LEAVES_ZNODE "coordination.leaves-znode" "{0}'s session {2} has timed out, but {1} stays: it isn't ephemeral." => "znode left behind";
    LEARNS_OF_EXPIRY "coordination.learns-of-expiry" "{0} learns that its session has expired, and opens a new one.";
    LEARNS_OF_LOST_LOCK "coordination.learns-of-lost-lock" "{0} finally learns that it has lost its session and the lock." => "loss noticed";
    BUSY "coordination.busy" "{0} hasn't finished its previous job yet.";
    ALREADY_WAITING "coordination.already-waiting" "{0} has already requested the lock, and is still waiting for it.";
    HAS_NO_LOCK "coordination.has-no-lock" "{0} doesn't hold the lock, so it has nothing to release.";
    WANTS_LOCK "coordination.wants-lock" "{0} wants the lock, so it asks {1} to create a znode.";
    IS_LOWEST "coordination.is-lowest" "{0}'s znode, {1}, has the lowest number, so {0} holds the lock." => "lock acquired";
    TAKES_SIMPLE_LOCK "coordination.takes-simple-lock" "{0} has succeeded in creating the znode, so it holds the lock." => "lock acquired";
    ASSUMES "coordination.assumes" "{0} gets a notification and assumes, without checking, that it holds the lock." => "lock acquired";
    WAITS "coordination.waits" "{0} has set a watch on {1} and waits for a notification." => "watch set";
    WAKES "coordination.wakes" "{0} is notified and checks whether it can take the lock.";
    RELEASES "coordination.releases" "{0} has finished its work and asks {1} to delete its znode.";
    PUBLISHES "coordination.publishes" "{0} wants to change the address to {1}, so it first deletes the znode named “ready”.";
    NOT_READY "coordination.not-ready" "{0} finds no znode named “ready”, so it waits until the new configuration is complete.";
    STARTS_OVER "coordination.starts-over" "{0} learns that the znode named “ready” has changed, so it sets a new watch and rereads the configuration.";
    ADOPTS "coordination.adopts" "{0} has read the host and port, and now uses {1}." => "configuration read";
    // The monitors report these events, because no node can observe them.
    LATE_GRANT "coordination.late-grant"
        "{0} reads a reply that grants it the lock, and starts working. But the reply is out of date: {0}'s session has expired." => "late grant";
    LATE_GRANT_TAKEN "coordination.late-grant-taken"
        "{0} reads a reply that grants it the lock, and starts working. But {0}'s session has expired, and the lock has gone to {1}." => "two clients believe they hold the lock";
    TWO_BELIEVE "coordination.two-believe" "{0} holds the lock, but {1}, unaware that its session expired, claims it too." => "two clients believe they hold the lock";
}

// Violations of properties.
netsplit_sim::story! {
    TWO_HOLD "coordination.two-hold" "{0} takes the lock while {1} still holds it, and both sessions are alive.";
    OVERTAKES "coordination.overtakes" "{0} takes the lock ahead of {1}, even though {1} has a lower sequence number.";
    HERD "coordination.herd" "Deleting the znode named {0} wakes {1}, although only one client can get the lock.";
    MIXED "coordination.mixed" "{0} uses {1}, an address that was never published.";
    STILL_WAITING "coordination.still-waiting" "{0} is waiting, but no running client holds the lock.";
}
