//! Story lines that narrate the progress of each proposal.

netsplit_sim::story! {
    all STORY;
    PREPARES "paxos.prepares" "{0} sends prepare request #{1} to the acceptors." => "prepare";
    PROMISES "paxos.promises" "{0} promises to accept no proposal below #{1}.";
    PROMISES_AND_TELLS "paxos.promises-and-tells" "{0} promises #{1} and reports that it accepted {2} with #{3}.";
    REFUSES "paxos.refuses" "{0} refuses request #{1}: it has already promised #{2}." => "refused";
    IS_FREE "paxos.is-free" "No promise reported a value, so {0} proposes {1}." => "proposed";
    TAKES_OVER "paxos.takes-over" "{0} drops {3} and adopts {1}: #{2} might already be chosen." => "taken over" => "adopted";
    INSISTS "paxos.insists" "{0} proposes its own value, {1}, although {2} has already been accepted.";
    ACCEPTS "paxos.accepts" "{0} accepts {1} with #{2}.";
    IS_CHOSEN "paxos.is-chosen" "{0} sees a majority accept #{2}: {1} is chosen." => "chosen";
    SEEMS_CHOSEN "paxos.seems-chosen" "{0} treats {1} as chosen, although only {2} of {3} acceptors have accepted it." => "chosen";
    LEARNS "paxos.learns" "{0} learns the chosen value: {1}." => "learned";
    IS_OUTBID "paxos.is-outbid" "{0} gives up #{1}: it has heard of a higher number, #{2}." => "outbid";
    HEARS_TOO_FEW "paxos.hears-too-few" "{0} got too few replies to #{1} and tries a higher number." => "no majority";
    GIVES_WAY "paxos.gives-way" "{0} stops proposing." => "gives way";
    FORGETS "paxos.forgets" "{0} has restarted and forgotten what it promised and accepted." => "forgotten" => "amnesia";
    QUERIES "paxos.queries" "{0} has learned nothing, so it asks {2} for a new proposal." => "learner asks";
    PROPOSES_AGAIN "paxos.proposes-again" "{0} starts a new proposal so that {1} can learn the chosen value.";
    TWO_VALUES "paxos.two-values" "{0} accepted {1} with #{2}, but {3} accepted {4} with the same number.";
    UNSAFE "paxos.unsafe" "{0} accepted {1} with #{2}, although a different value might be chosen with #{3}.";
    TWO_CHOSEN "paxos.two-chosen" "Two values have been chosen: {0} with #{1}, and {2} with #{3}.";
    UNHEARD_OF "paxos.unheard-of" "The chosen value, {0}, wasn't put forward by any proposer.";
    NOT_CHOSEN "paxos.not-chosen" "{0} learned {1}, but that value hasn't been chosen.";
    ACCEPTS_BOTH "paxos.accepts-both" "{0} accepted {1} with #{2}, although it had already accepted {3} with the same number.";
    LOST "paxos.lost" "The chosen value, {0}, has been lost: no acceptor stores it any more.";
    UNAWARE "paxos.unaware" "{0} still hasn't learned the chosen value.";
}
