//! Story lines that narrate changes of leader and the progress of each command.

netsplit_sim::story! {
    all STORY;
    HEARS_NOBODY "multi-paxos.hears-nobody" "{0} hasn't heard from a leader for {1}.";
    PREPARES "multi-paxos.prepares" "{0} tries to become leader: it sends prepare request #{1} for slot {2} and all later slots." => "prepare";
    PROMISES "multi-paxos.promises" "{0} promises to accept no proposal below #{1} for slot {2} or later.";
    REFUSES "multi-paxos.refuses" "{0} refuses {2}'s request #{1}: it has already promised #{3}." => "refused";
    LEADS "multi-paxos.leads" "{0} has promises for #{1} from {2} of {3} servers, so it becomes leader. From now on, each command only needs phase 2." => "leader elected";
    TAKES_OVER "multi-paxos.takes-over" "{0} finds that {1} was accepted for slot {2}. That command might already be chosen, so {0} adopts it." => "taken over" => "adopted";
    FILLS "multi-paxos.fills" "{0} knows of no command for slot {1}. It fills the slot with a no-op, so that later commands can be executed." => "gap filled";
    PROPOSES "multi-paxos.proposes" "{0} proposes {1} for slot {2}." => "proposed";
    CHOSEN "multi-paxos.chosen" "At least {2} of {3} servers have accepted {1}, so it's chosen for slot {0}." => "committed";
    HAS_TO_WAIT "multi-paxos.has-to-wait" "{0} learns that {1} is chosen for slot {2}. Slot {3} has to be executed first, but the server doesn't know yet what is chosen there." => "out of order";
    LACKS "multi-paxos.lacks" "{0} doesn't know what was chosen from slot {1} onwards, so it asks {2}.";
    GIVES_UP "multi-paxos.gives-up" "{0} gives up #{1}: it has heard of a higher number, #{2}.";
    STEPS_DOWN "multi-paxos.steps-down" "{0} steps down as leader: another server has #{2}, which is higher than {0}'s #{1}." => "leader steps down";
    FORGETS "multi-paxos.forgets" "{0} has restarted and forgotten what it promised and accepted." => "forgotten" => "amnesia";
    CANNOT_CHANGE "multi-paxos.cannot-change" "{0} isn't the leader, so it can't change the membership.";
    MEMBERS "multi-paxos.members" "{0} changes the membership to {1}, starting with slot {2}." => "members changed";
    LEAVES "multi-paxos.leaves" "{0} is no longer a member, so it steps down." => "leader leaves";
    TWO_COMMANDS "multi-paxos.two-commands" "Slot {2} has two different commands: {1} on {0}, but {4} on {3}.";
    STATES_DIFFER "multi-paxos.states-differ" "{0} and {1} have both executed the log up to slot {2}, but their data differs.";
    STATE_CHANGED "multi-paxos.state-changed" "{0} has executed the log up to slot {1} again, but its data differs from the first time.";
}
