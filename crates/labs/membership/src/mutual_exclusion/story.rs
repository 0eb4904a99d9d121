//! The sentences that narrate who asks, who waits and who prints.

netsplit_sim::story! {
    all STORY;
    ASKS_COORDINATOR "mutex.asks-coordinator" "{0} wants to print, so it asks the coordinator.";
    AWAITS_TOKEN "mutex.awaits-token" "{0} wants to print, so it waits for the token.";
    ASKS_ALL "mutex.asks-all" "{0} asks all the others for the printer, with timestamp {1}.";
    ASKS_VOTERS "mutex.asks-voters" "{0} wants to print, so it needs the votes of {1}.";
    BUSY "mutex.busy" "{0} is still waiting for the printer, so it doesn't make a second request.";
    BUSY_PRINTING "mutex.busy-printing" "{0} is already printing, so it doesn't make a new request.";
    DELEGATES "mutex.delegates" "{0} sends {1} a document to print.";
    GRANTS "mutex.grants" "As far as {0} knows, the printer is free, so it grants {1}'s request.";
    QUEUES_BEHIND "mutex.queues-behind" "{0} queues {1}'s request: {2}'s release of the printer hasn't arrived." => "request queued";
    ACKNOWLEDGES "mutex.acknowledges" "{0} puts {1}'s request in its queue and acknowledges it.";
    REPLIES "mutex.replies" "{0} doesn't need the printer, so it replies to {1} immediately.";
    GIVES_WAY "mutex.gives-way" "{0} replies to {1}: its own request {2} doesn't precede {3}.";
    DEFERS "mutex.defers" "{0} defers its reply to {1}: its own request {2} precedes {3}." => "reply deferred";
    DEFERS_WHILE_PRINTING "mutex.defers-while-printing" "{0} is printing, so it defers its reply to {1}." => "reply deferred";
    REPLIES_AT_LAST "mutex.replies-at-last" "{0} has finished printing and sends a deferred reply to {1}.";
    VOTES "mutex.votes" "{0} gives its vote to {1}.";
    HAS_VOTED "mutex.has-voted" "{0} has already voted for {2}, so {1} has to wait its turn.";
    TURNS_DOWN "mutex.turns-down" "{0} can't vote for {1} yet, because an earlier request comes first.";
    INQUIRES "mutex.inquires" "{0} has voted for {2}, but now asks for its vote back, because {1}'s request is earlier.";
    RELINQUISHES "mutex.relinquishes" "{0} can't get all the votes it needs yet, so it returns {1}'s vote." => "vote returned";
    ENTERS_WITH_GRANT "mutex.enters-with-grant" "{0} gets permission from the coordinator and enters the critical section." => "entered";
    ENTERS_WITH_TOKEN "mutex.enters-with-token" "{0} keeps the token and enters the critical section." => "entered";
    ENTERS_AS_FIRST "mutex.enters-as-first"
        "{0} is first in its own queue and has a message with a later timestamp from every other process, so \
         it enters the critical section." => "entered";
    ENTERS_WITH_REPLIES "mutex.enters-with-replies" "{0} has all the replies and enters the critical section." => "entered";
    ENTERS_WITH_VOTES "mutex.enters-with-votes" "With votes from its whole voting set, {0} enters the critical section." => "entered";
    LEAVES "mutex.leaves" "{0} has finished printing and leaves the critical section.";
    FORGETS "mutex.forgets" "{0} restarts with its Lamport clock at 0 and has forgotten every request." => "requests forgotten";
    // The monitors report these events, because no process can observe them.
    BLOCKED "mutex.blocked" "{0} is now waiting only for {1}, which has crashed." => "waits for a crashed node";
    TOKEN_LOST "mutex.token-lost" "The token is lost, so no process can enter the critical section again." => "token lost";
    DEADLOCK "mutex.deadlock" "{0} are deadlocked: each needs a vote that another holds." => "deadlock";
}

// Violations of properties.
netsplit_sim::story! {
    BOTH_INSIDE "mutex.both-inside" "{0} enters the critical section while {1} is still inside.";
    OVERTAKES "mutex.overtakes" "{0} gets the printer before {1}, although {1}'s request happened before {0}'s.";
    OVERTAKES_AFTER_RESTART "mutex.overtakes-after-restart"
        "{0} gets the printer before {1}, although {1}'s request happened before {0}'s. A restart had reset \
         {0}'s Lamport clock.";
    STILL_WAITING "mutex.still-waiting" "{0} is still waiting for the printer.";
}
