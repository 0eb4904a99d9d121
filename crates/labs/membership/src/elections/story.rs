//! The sentences that narrate an election.

netsplit_sim::story! {
    all STORY;
    SUSPECTS "elections.suspects" "{0} suspects that its leader, {1}, has crashed.";
    ALREADY_ELECTING "elections.already-electing" "{0} is already taking part in an election.";
    CHALLENGES "elections.challenges" "{0} sends an ELECTION message to every higher-numbered process: {1} and {2}." => "election started";
    CHALLENGES_ONE "elections.challenges-one" "{0} sends an ELECTION message to {1}, the only higher-numbered process." => "election started";
    ANSWERS "elections.answers" "{0} answers with an OK, because its number is higher than {1}'s.";
    STANDS_BACK "elections.stands-back" "{0} gets an OK from {1}, so it gives up and waits." => "outranked";
    LATE_OK "elections.late-ok" "The OK from {1} comes too late: {0} has already declared itself the leader.";
    WINS_UNANSWERED "elections.wins-unanswered" "{0} declares itself the leader: no higher process has answered." => "leader elected";
    WINS_AS_HIGHEST "elections.wins-as-highest" "{0} declares itself the leader: it knows of no higher running process." => "leader elected";
    TRIES_AGAIN "elections.tries-again" "{0} starts a new election, because no winner has been announced." => "election repeated";
    FOLLOWS "elections.follows" "{0} accepts {1} as the leader.";
    STEPS_DOWN "elections.steps-down" "{0} hears that {1} is the leader, and steps down." => "leader replaced";
    STARTS_RING "elections.starts-ring" "{0} starts an election by sending its own number to {1}." => "election started";
    FORWARDS "elections.forwards" "{0} forwards the number {1}, which is higher than its own.";
    FORWARDS_LOWER "elections.forwards-lower" "{0} forwards the number {1}, although its own number is higher.";
    REPLACES "elections.replaces" "{0} replaces the number {1} with its own, higher number." => "number replaced";
    DISCARDS "elections.discards" "{0} discards {1}, because it has already sent a higher number." => "number discarded";
    WINS_RING "elections.wins-ring" "{0} gets its own number back, so it becomes the leader." => "leader elected";
    // The monitors report these events, because no process can observe them.
    TWO_LEADERS "elections.two-leaders" "{0} and {1} are both acting as the leader." => "two leaders";
    STILL_DIVIDED "elections.still-divided" "The election is over, but {0} and {1} both still lead.";
    AGREED "elections.agreed" "All running processes have accepted {0} as the leader." => "all agree";
    WAITS_IN_VAIN "elections.waits-in-vain" "{0} is now the highest-numbered running process, but it's waiting for {1}, which has crashed." => "winner crashed";
}

// Violations of properties, and broken assumptions.
netsplit_sim::story! {
    USURPS "elections.usurps" "{0} took over while {1} was alive.";
    NOT_FOLLOWING "elections.not-following" "{0} hasn't accepted {1}, the highest-numbered running process, as the leader.";
    NOT_LEADING "elections.not-leading" "{0} is the highest-numbered running process, but it hasn't become the leader.";
    UNNOTICED_RESTART "elections.unnoticed-restart" "{1} restarted during {0}'s election, which the algorithm assumes can't happen.";
    FALSE_SUSPICION "elections.false-suspicion" "{0} wrongly suspected {1}, which the algorithm assumes can't happen.";
}

/// Lists processes with commas, such as `P3, P4`.
pub fn names(processes: &[netsplit_sim::NodeId], disk: &super::Disk) -> String {
    let name =
        |process: &netsplit_sim::NodeId| process.given_name_or(format!("P{}", disk.rank(*process).number));
    processes.iter().map(name).collect::<Vec<_>>().join(", ")
}
