netsplit_sim::story! {
    all STORY;
    TAKES "messaging.takes" "The {0} writes order {1} to disk: a lamp for {2}.";
    SENDS_AGAIN "messaging.sends-again" "Order {1} wasn't acknowledged within {2}, so the {0} sends it again." => "sent again" => "retransmitted";
    TOO_EARLY "messaging.too-early" "The {0} holds back order {1}, because order {2} hasn't arrived yet." => "too early" => "held back";
    KNOWN "messaging.known"
        "The {0} already has order {1}, so it just repeats its \
         acknowledgement." => "known order" => "duplicate";
    RECONNECTS "messaging.reconnects" "The shop has opened a new connection, so the {0} continues with order {1}.";
    GIVES "messaging.gives" "The {0} delivers order {1} to {2}.";
    GIVES_AGAIN "messaging.gives-again" "The {0} requeues order {1}, although {2} might have packed it." => "given again" => "redelivered";
    PACKS "messaging.packs" "{0} has packed order {1}." => "packed";
    CANNOT "messaging.cannot" "{0} can't pack order {1} and returns it to the queue.";
    SETS_ASIDE "messaging.sets-aside" "After failed attempt {2}, order {1} goes to the dead-letter queue." => "set aside" => "dead-lettered";
    SHARES_ANEW "messaging.shares-anew" "The {0} has a new packer, so it rebalances the customers." => "shared anew" => "rebalanced";
    DROPS_PACKER "messaging.drops-packer"
        "{1} hasn't asked for more work in time, so the {0} rebalances the customers among the other \
         packers." => "shared anew" => "rebalanced";
    LONG "messaging.long" "The {0} has grown to {1} orders." => "long queue";
    CANNOT_RETURN "messaging.cannot-return" "{0} can't pack order {1}. The order was acknowledged \
        automatically, so it can't be returned to the queue.";
    IGNORES "messaging.ignores"
        "{0} has already received order {1}, so it ignores this duplicate.";
    REMEMBERS "messaging.remembers"
        "{0} finds order {1} in its own list of handled orders, so it just sends another \
         acknowledgement." => "deduplicated";
    ASKS_TO_SHIP "messaging.asks-to-ship" "{0} has a parcel ready for order {1}. It is only shipped if the database records it.";
    SHIPS "messaging.ships" "The {0} records order {1}'s shipment and ID in one transaction." => "shipped";
    SHIPS_WITHOUT_ID "messaging.ships-without-id" "The {0} records order {1}'s shipment, leaving its ID for a second write." => "shipped";
    SHIPPED_BEFORE "messaging.shipped-before" "The {0} already has order {1}'s ID, so {2} ships no second lamp." => "deduplicated";
    // Narrated by the monitors, because only an observer of all nodes can detect these events.
    PACKED_TWICE "messaging.packed-twice" "Order {0} has been packed again, so the customer gets another lamp." => "packed twice";
    LOST "messaging.lost" "Order {0} is lost: it was never packed, and no node has it any more." => "lost";
}

// Explanations of violated properties.
netsplit_sim::story! {
    AFTER "messaging.after" "The queue accepted order {0} when order {1} should have been next.";
    NOWHERE "messaging.nowhere" "The queue had acknowledged order {0}, but no node has it any more.";
    WRONG_ORDER "messaging.wrong-order" "{2}'s order {0} was packed after order {1}.";
    SHIPPED_TWICE "messaging.shipped-twice" "Order {0} has been shipped a second time.";
    SHOP_FORGETS "messaging.shop-forgets" "The shop had taken order {0}, but has lost it before the queue stored it.";
    UNFINISHED "messaging.unfinished" "Order {0} hasn't been packed or dead-lettered.";
}
