netsplit_sim::story! {
    all STORY;
    GIVES "balancing.gives" "The {0} sends {1}'s request to {2}, which now has {3} open.";
    LONG_QUEUE "balancing.long-queue" "The {0} now has {2} open requests at {1}." => "long queue";
    UNEVEN "balancing.uneven" "The {0} gives {1} another request, although {3} is idle." => "one waits, one rests" => "uneven load";
    SERVES "balancing.serves" "{0} finishes a request from {1}.";
    REFUSES "balancing.refuses" "The {0} refuses a request from {1}: no server is in rotation." => "refused";
    TAKES_OUT "balancing.takes-out" "The {0} marks {1} as unhealthy after a timeout or a broken connection." => "taken out" => "marked unhealthy";
    TAKES_BACK "balancing.takes-back" "The {0} marks {1} as healthy again: it answered a health check." => "back in use";
    ALL_STAY "balancing.all-stay" "With only {1} of {2} servers healthy, the {0} uses them all: panic mode." => "all stay" => "panic mode";
    GIVES_AGAIN "balancing.gives-again" "The {0} reassigns {2}'s open requests ({1}), because the connection broke." => "given to others" => "requests reassigned";
    CALLS_RESERVE "balancing.calls-reserve" "With {1} requests open, the {0} starts {2}, a standby server." => "reserve called" => "scaling out";
    HELPS "balancing.helps" "{1} has started, so the {0} now sends it requests too." => "reserve helps" => "server added";
    FAILS_FAST "balancing.fails-fast" "{0} immediately answers a request from {1} with an error.";
    EJECTS "balancing.ejects" "The {0} ejects {1} for {3}: its run of errors has reached {2}." => "outlier ejected";
    CUT_OFF "balancing.cut-off" "{0} is disconnected and can't know how its open requests ({1}) ended." => "connection lost";
    OUT_OF_TRIES "balancing.out-of-tries" "The {0} refuses a request from {1}: all {2} tries ended in a broken connection." => "refused";
    EXTRA "balancing.extra" "{0} sends an extra request, number {1}." => "extra request";
    EXTRA_SUCCEEDS "balancing.extra-succeeds" "{0}'s extra request, number {1}, has succeeded." => "extra request done";
    EXTRA_FAILS "balancing.extra-fails" "{0}'s extra request, number {1}, has failed." => "extra request done";
    // Narrated by the monitors, because only an observer of all clients can detect this.
    BLACK_HOLE "balancing.black-hole" "{0} is a black hole: by failing fast, it attracted {1} of {2} requests." => "black hole";
}

// Explanations of violated properties.
netsplit_sim::story! {
    TWICE "balancing.twice" "{0} has been sent {1} replies to the same request.";
    TOO_FEW "balancing.too-few" "The balancer has only {0} of {1} servers in rotation.";
}
