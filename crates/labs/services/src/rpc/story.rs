netsplit_sim::story! {
    all STORY;
    PAYS "rpc.pays" "For order {2}, {0} calls pay(40) as if it were a local procedure.";
    WAITS "rpc.waits" "{0} makes one call at a time, so order {1} has to wait until the call for order {2} ends." => "call waits";
    ASKS "rpc.asks" "{0} asks the {1} server how much has been paid so far.";
    TAKES_MONEY "rpc.takes-money" "The {0} server takes {1} for order {4}: {3} in total." => "money taken" => "payment made";
    LOOKS_UP "rpc.looks-up" "The {0} server looks up how much {1} has paid: {2}.";
    RETURNS "rpc.returns" "{0}'s call returns: {1} paid so far." => "call returns";
    ASKS_AGAIN "rpc.asks-again" "{0} retries order {3}: the call or the reply might have been lost." => "sent again" => "retransmitted";
    KNOWS_THE_CALL "rpc.knows-the-call"
        "The {0} server has already executed a call from {1} with this identifier, so it just resends the \
         reply." => "known call" => "duplicate";
    KNOWS_THE_KEY "rpc.knows-the-key"
        "The {0} server already has the idempotency key of {1}'s order {2}, so it just sends the \
         reply." => "known order" => "duplicate";
    UNKNOWN_EXPORT "rpc.unknown-export" "The restarted {0} server refuses {1}'s call, which it might already have executed." => "refused";
    NOBODY_KNOWS "rpc.nobody-knows" "{0}'s call fails. The caller can't tell whether it was executed." => "nobody knows" => "outcome unknown";
    TRIES_AGAIN "rpc.tries-again" "{0} tries again, with a new call for the same order.";
    QUEUES "rpc.queues" "The {0} server is busy, so {1}'s call has to wait in its queue.";
    DEADLINE_EXCEEDED "rpc.deadline-exceeded" "{0} gives up: the call's deadline of {1} has passed." => "deadline exceeded";
    DROPS_EXPIRED "rpc.drops-expired" "The {0} server drops {1}'s call: its deadline passed while it queued for {3}." => "expired call dropped";
    // Narrated by the monitors, because only an observer of all nodes can detect this.
    PAID_TWICE "rpc.paid-twice" "{0} has now paid {2} times for order {1}." => "paid twice" => "paid again";
}

// Explanations of violated properties.
netsplit_sim::story! {
    OLD_TOTAL "rpc.old-total" "{0}'s call to pay() returns a total of {1}, which doesn't include this payment.";
    EXECUTED_TWICE "rpc.carried-out-twice" "{0}'s payment for order {1} was executed more than once.";
    NEVER_PAID "rpc.never-paid" "{0}'s call returned, but the payment for order {1} was never made.";
    RAN_EXPIRED "rpc.ran-expired" "{0}'s call for order {1} was executed after {2} in the queue, although it had only {3} left when it was sent.";
}
