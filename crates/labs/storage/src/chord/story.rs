netsplit_sim::story! {
    all STORY;
    LOOKS_UP "chord.looks-up" "{0} looks up the key “{1}”.";
    HEARS_OF_CLOSER "chord.closer" "{1} refers {0} to {2}, which is closer to the key.";
    GOES_ROUND "chord.goes-round" "{1} doesn't answer, so {0} asks {2} instead." => "went round" => "detour taken";
    FOUND "chord.found" "{0} concludes that “{3}” belongs to {1} (requests sent: {2})." => "found";
    FOUND_EARLIER "chord.found-earlier" "An earlier lookup by {0} ends at {1}." => "found";
    NOT_FOUND "chord.not-found" "{0} can't find a route to the key and gives up." => "not found" => "lookup failed";
    JOINS "chord.joins" "To join, {0} looks for its successor, starting at {1}." => "joins" => "node joins";
    NEW_SUCCESSOR "chord.new-successor" "{1} is now {0}'s successor." => "new successor";
    SUCCESSOR_GONE "chord.successor-gone"
        "{0} gets no reply from its successor, {1}, so it switches to the next node in its successor list, \
         {2}." => "successor gone" => "successor replaced";
    ALONE "chord.alone"
        "{0} gets no reply from {1}, the last node in its successor list. {0} is now alone on a ring of its \
         own." => "alone";
    ADOPTS_UNCHECKED "chord.adopts-unchecked"
        "{0} hears from {1} that {2} lies between them. {0} makes {2} its successor without checking that \
         {2} is alive." => "new successor";
    JOINS_UNCHECKED "chord.joins-unchecked"
        "{0} joins the ring with {1} as its only successor, without checking that {1} is \
         alive." => "new successor";
    // Reported by the monitors, since no single node can detect this.
    RING_WHOLE "chord.ring-whole" "{0} closes the ring: every running member points to the next." => "ring closed";
}

// Property violations and broken assumptions.
netsplit_sim::story! {
    WRONG "chord.wrong" "{0}'s lookup of “{1}” ended at the wrong node: the key's successor is {2}.";
    NO_LIVE_SUCCESSOR "chord.no-live-successor" "{0} has made {1} its successor, which leaves only crashed nodes in its successor list.";
    GAP "chord.gap" "{0}'s successor still isn't {1}, the next node clockwise.";
    FORGOTTEN "chord.forgotten" "All of the ring's original nodes lost their disks.";
}
