netsplit_sim::story! {
    all STORY;
    ORDERS "retries.orders" "An order for a lamp goes from {0} to {1}.";
    SERVES "retries.serves" "{0} finishes handling a call from {1}.";
    TRIES_AGAIN "retries.tries-again" "No reply came in time, so {0} calls {1} again (attempt {2})." => "retry";
    GIVES_UP "retries.gives-up" "{0} gives up on a request, because attempt {1} has timed out." => "given up" => "abandoned";
    BUDGET_EMPTY "retries.budget-empty" "{0} gives up after a timeout: its retry budget is used up." => "budget used up";
    SHEDS "retries.sheds" "To stay fast, {0} drops calls that have waited too long ({1})." => "load shed";
    LONG_QUEUE "retries.long-queue" "The queue at {0} has reached {1} calls." => "long queue";
    OPENS "retries.opens" "{0}'s circuit breaker opens: its run of failures has reached {1}." => "breaker opens";
    FAILS_FAST "retries.fails-fast" "The circuit breaker at {0} blocks a call, which fails immediately.";
    REOPENS "retries.reopens" "{0}'s circuit breaker opens again: the probe has timed out." => "probe failed";
    HALF_OPEN "retries.half-open" "{0}'s circuit breaker goes half-open and lets a probe through." => "breaker half-open";
    CLOSES "retries.closes" "The probe has succeeded, so the circuit breaker at {0} closes." => "breaker closes";
    CHANGES "retries.changes" "{0} updates the row on attempt {1}." => "changed" => "row updated";
    TOO_LATE "retries.too-late" "The row has changed since {0} read it, so {0} is too late. It tries again in {1}.";
    UPDATES_AGAIN "retries.updates-again" "{0} starts a new update of the row." => "new update";
    EXTRA "retries.extra" "{0} places an extra order for a lamp." => "extra order";
    EXTRA_SUCCEEDS "retries.extra-succeeds" "{0}'s extra order has succeeded." => "extra order done";
    EXTRA_FAILS "retries.extra-fails" "{0}'s extra order has failed." => "extra order done";
    // Narrated by the monitors, because only an observer of all nodes can detect these events.
    WASTED_WORK "retries.for-nobody" "{0}'s last {1} replies were wasted: their callers had already given up." => "works for nobody" => "wasted work";
    IN_TIME_AGAIN "retries.in-time-again" "{0}'s work is useful again: its last {1} replies arrived in time." => "in time again";
    TEN_FOR_ONE "retries.ten-for-one" "Retries multiply: {1} calls were sent to {0} instead of {2}." => "ten for one" => "tenfold load";
    EVERYBODY "retries.everybody" "All {0} clients have updated the row, with {1} attempts so far." => "everybody done" => "all clients done";
}

// Explanations of violated properties.
netsplit_sim::story! {
    PROBES "retries.probes" "The half-open breaker at {0} has let {1} calls through.";
    STILL_BEHIND "retries.still-behind" "The service has been busy since {0}, but none of its replies has arrived in time.";
}
