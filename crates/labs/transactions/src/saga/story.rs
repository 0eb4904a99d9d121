netsplit_sim::story! {
    all STORY;
    ORDERS_A_LAMP "saga.orders-a-lamp" "{0} sends an order for a lamp to the {1} service.";
    GETS_A_LAMP "saga.gets-a-lamp" "{0} hears that the lamp is on its way.";
    GETS_NO_LAMP "saga.gets-no-lamp" "{0} hears that the order has been cancelled.";
    BEGINS "saga.begins" "The {0} service starts saga {1}: a lamp for {2}." => "saga begins";
    BEGINS_ONE "saga.begins-one" "The {0} service starts atomic transaction {1}: a lamp for {2}." => "transaction begins";
    RESTOCKS "saga.restocks" "The {0} service starts saga {1} to restock a lamp." => "saga begins";
    NOT_EARNED "saga.not-earned" "The {0} service doesn't restock: the shop hasn't earned enough from completed orders yet.";
    PAID "saga.paid" "The {0} service takes {2} from {3}. The till now holds {4}." => "paid";
    SUPPLIER_PAID "saga.supplier-paid" "The {0} service pays the supplier {2}, leaving {3} in the till." => "paid";
    TAKEN "saga.taken" "The {0} service reserves a lamp for {1}: {2} left in stock.";
    STORED "saga.stored" "The {0} service stores the new lamp for {1}: {2} now in stock.";
    SHIPPED "saga.shipped" "The {0} service ships the lamp for {1}.";
    REFUNDED "saga.refunded" "The {0} service refunds {2} to {3}, leaving {4} in the till." => "money back";
    SUPPLIER_PAYS_BACK "saga.supplier-pays-back" "The {0} service gets {2} back from the supplier for {1}. The till now holds {3}.";
    PUT_BACK "saga.put-back" "The {0} service releases {1}'s lamp: {2} now in stock." => "lamp released";
    RETURNED "saga.returned" "The {0} service returns the new lamp for {1} to the supplier: {2} left in stock.";
    CALLED_BACK "saga.called-back" "The {0} service recalls the parcel for {1}.";
    NO_MONEY "saga.no-money" "The {0} service refuses {1}: {2} has only {3}." => "refused";
    EMPTY_TILL "saga.empty-till" "The {0} service refuses {1}: the till holds only {2}." => "refused";
    SOLD_OUT "saga.sold-out" "The {0} service refuses {1}: no lamps are left." => "refused";
    REFUSES "saga.refuses" "The {0} service refuses to execute its step for {1}." => "refused";
    REPEATED "saga.repeated" "The {0} service has already executed {1}'s step and just replies again." => "asked twice";
    CANCELS "saga.cancels" "The {0} service cancels {1}'s step in case the request arrives later." => "cancelled";
    TOO_LATE "saga.too-late" "The {0} service gets {1}'s request too late: the step was cancelled." => "too late";
    STUCK "saga.stuck" "The {0} service can't undo {1}'s step yet: the money or lamp is gone." => "can't be undone" => "compensation fails";
    IRREVERSIBLE "saga.irreversible" "The {0} service can't recall {1}'s parcel: this step has no compensating transaction." => "can't be undone" => "compensation fails";
    PAST_PIVOT "saga.past-pivot" "The {0} service can't abort {1}: the silent {2} service might have sent the parcel." => "point of no return";
    ABORTS "saga.aborts" "The {0} service aborts {1}, compensating any earlier steps: the {2} service refused." => "saga aborts" => "saga aborted";
    GIVES_UP "saga.gives-up" "The {2} service hasn't replied, so the {0} service aborts {1}." => "saga aborts" => "saga aborted";
    GOES_ON "saga.goes-on" "The {0} service finds {1} unfinished in its log and resumes it." => "went on" => "resumed";
    GOES_BACK "saga.goes-back" "The {0} service finds {1} unfinished in its log and aborts it: backward recovery." => "saga aborts" => "saga aborted";
    COMPLETE "saga.complete" "The {0} service records that {1} is complete." => "saga complete";
    UNDONE "saga.undone" "The {0} service records that {1} has been undone." => "saga undone";
    ABORTS_ALL "saga.aborts-all" "The {2} service votes No, so the {0} service aborts {1}." => "aborted";
    VOTES_YES "saga.votes-yes" "The {0} service locks its data, executes its step for {1} and votes Yes. It's now in doubt and has to wait for the decision.";
    WAITS "saga.waits" "Transaction {1} waits at the {0} service: {2} holds the lock." => "waits for a lock";
    UNLOCKS "saga.unlocks" "The {0} service learns the decision on {1} and releases its lock, which it has held for {2}.";
    ORDERS_AGAIN "saga.orders-again" "{0} has had no reply from the {1} service and repeats the order." => "no reply";
    TOPPED_UP "saga.topped-up" "New deposits refill the customers' accounts at the {0} service.";
    DELIVERY "saga.delivery" "A delivery restocks the {0} service.";
    // No single node can detect this, so the monitor reports it.
    IN_VAIN "saga.in-vain" "Saga {0} was refused needlessly: saga {1}'s lamp is back in stock." => "refused in vain" => "needless refusal";
}

// Violated properties.
netsplit_sim::story! {
    TWICE "saga.twice" "The {0} service executed its step for {1} twice.";
    TOO_EARLY "saga.too-early" "The {0} service undid its step in saga {1} too early: the {2} service hadn't undone a later step yet.";
    LEFT_OVER "saga.left-over" "Saga {0} was aborted, but the {1} service's step is still in effect.";
    MISSING "saga.missing" "Saga {0} is complete, but the {1} service's step isn't in effect.";
    ORDER_TWICE "saga.order-twice" "The {0} service executed its step twice for the same order, the second time in saga {1}.";
    NOT_CANCELLED "saga.not-cancelled" "{0} was told that the order is cancelled, but saga {1} has completed it.";
    OPENING_LOST "saga.opening-lost" "The {0} service has lost the only copy of its books, and with it the money or stock that it started with.";
    LOST "saga.lost" "The {0} service had committed its step for {1}, but the only copy of its books has been lost.";
    LOG_LOST "saga.log-lost" "The only copy of the log for {0} was lost while the order service was still working on that saga.";
    UNFINISHED "saga.unfinished" "Saga {0} still hasn't ended.";
    NOT_UNDONE "saga.not-undone" "The {0} service can't undo its step in saga {1}.";
}
