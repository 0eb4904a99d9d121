netsplit_sim::story! {
    all STORY;
    GIVES "balancing.gives" "The {0} sends {1}'s request to {2}, bringing that server's open requests to {3}.";
    LONG_QUEUE "balancing.long-queue" "The {0} now has {2} open requests at {1}." => "long queue";
    UNEVEN "balancing.uneven" "The {0} picks {1} and now awaits {2} replies from it, but none from {3}." => "one waits, one rests" => "uneven load";
    SERVES "balancing.serves" "{0} finishes a request from {1}.";
    REFUSES "balancing.refuses" "The {0} refuses a request from {1}: no server is in rotation." => "refused";
    TAKES_OUT "balancing.takes-out" "{1} is too slow, or an outage broke its connection, so the {0} marks it as unhealthy." => "taken out" => "marked unhealthy";
    TAKES_BACK "balancing.takes-back" "{1} answers a health check, so the {0} marks it as healthy again." => "back in use";
    ALL_STAY "balancing.all-stay" "With only {1} of {2} servers healthy, the {0} enters panic mode: it ignores its health checks and uses all of them." => "all stay" => "panic mode";
    GIVES_AGAIN "balancing.gives-again" "The {0} learns that an outage broke its connection to {2}, so it reassigns that server's open requests ({1})." => "given to others" => "requests reassigned";
    CALLS_RESERVE "balancing.calls-reserve" "With {1} requests open, the {0} starts {2}, a standby server." => "reserve called" => "scaling out";
    HELPS "balancing.helps" "{1} has started, so the {0} now sends it requests too." => "reserve helps" => "server added";
    FAILS_FAST "balancing.fails-fast" "{0} immediately answers a request from {1} with an error.";
    EJECTS "balancing.ejects" "The count of consecutive errors from {1} has reached {2}, so the {0} ejects it from rotation for {3}." => "outlier ejected";
    CUT_OFF "balancing.cut-off" "{0} learns that an outage broke its connection. It can't know what became of its open requests ({1})." => "connection lost";
    OUT_OF_TRIES "balancing.out-of-tries" "The {0} refuses a request from {1}: all {2} tries ended in a broken connection." => "refused";
    EXTRA "balancing.extra" "{0} sends an extra request, number {1}." => "extra request";
    EXTRA_SUCCEEDS "balancing.extra-succeeds" "{0}'s extra request, number {1}, has succeeded." => "extra request done";
    EXTRA_FAILS "balancing.extra-fails" "{0}'s extra request, number {1}, has failed." => "extra request done";
    // Narrated by the monitors, because only an observer of all clients can detect this.
    BLACK_HOLE "balancing.black-hole" "{0} fails so quickly that it looks like the least busy server. It has attracted {1} of the last {2} requests: a black hole." => "black hole";
}

// Explanations of violated properties.
netsplit_sim::story! {
    TWICE "balancing.twice" "{0} has been sent {1} replies to the same request.";
    TOO_FEW "balancing.too-few" "The balancer has only {0} of {1} servers in rotation.";
}
