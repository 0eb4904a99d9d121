//! Story lines that narrate changes of leader and the progress of each command.

netsplit_sim::story! {
    all STORY;
    HEARS_NOBODY "multi-paxos.hears-nobody" "{0} hasn't heard from a leader for {1}.";
    PREPARES "multi-paxos.prepares" "{0} tries to lead: one prepare #{1} covers all open slots." => "prepare";
    PROMISES "multi-paxos.promises" "{0} promises to accept nothing below #{1}, in any slot.";
    REFUSES "multi-paxos.refuses" "{0} refuses {2}'s request #{1}: it has already promised #{3}." => "refused";
    LEADS "multi-paxos.leads" "{0} leads with {2} of {3} promises: commands now skip phase 1." => "leader elected";
    TAKES_OVER "multi-paxos.takes-over" "{0} adopts {1} for slot {2}: that command might already be chosen." => "taken over" => "adopted";
    FILLS "multi-paxos.fills" "{0} fills slot {1} with a no-op, so later commands can run." => "gap filled";
    PROPOSES "multi-paxos.proposes" "{0} proposes {1} for slot {2}." => "proposed";
    CHOSEN "multi-paxos.chosen" "{1} is chosen for slot {0}: at least {2} of {3} servers accepted it." => "committed";
    HAS_TO_WAIT "multi-paxos.has-to-wait" "{0} can't execute slot {2} yet: it's still missing slot {3}." => "out of order";
    LACKS "multi-paxos.lacks" "{0} asks {2} what was chosen from slot {1} onwards.";
    GIVES_UP "multi-paxos.gives-up" "{0} gives up #{1}: it has heard of a higher number, #{2}.";
    STEPS_DOWN "multi-paxos.steps-down" "{0} steps down as leader: #{2} is higher than its own #{1}." => "leader steps down";
    FORGETS "multi-paxos.forgets" "{0} has restarted and forgotten what it promised and accepted." => "forgotten" => "amnesia";
    CANNOT_CHANGE "multi-paxos.cannot-change" "{0} isn't the leader, so it can't change the membership.";
    MEMBERS "multi-paxos.members" "{0} changes the membership to {1}, starting with slot {2}." => "members changed";
    LEAVES "multi-paxos.leaves" "{0} is no longer a member, so it steps down." => "leader leaves";
    TWO_COMMANDS "multi-paxos.two-commands" "Slot {2} has two different commands: {1} on {0}, but {4} on {3}.";
    STATES_DIFFER "multi-paxos.states-differ" "{0} and {1} have both executed the log up to slot {2}, but their data differs.";
    STATE_CHANGED "multi-paxos.state-changed" "{0} has executed the log up to slot {1} again, but its data differs from the first time.";
}
