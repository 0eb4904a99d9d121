netsplit_sim::story! {
    all STORY;
    ASKS "dns.asks" "{0} asks for the address of {1}.";
    HIT "dns.hit" "{0} answers from its cache." => "cache hit";
    MISS "dns.miss" "{0} has no valid cached answer, so it asks {1}.";
    REFERS "dns.refers" "{0} refers the resolver to the servers for {1}.";
    LACKS_ZONE "dns.lacks-zone" "{0} has lost its zone, so it replies with an error (SERVFAIL).";
    CACHES "dns.caches" "{0} caches {1} for {2}." => "address cached";
    CACHES_NOTHING "dns.caches-nothing" "{0} caches the answer that {1} doesn't exist." => "negative answer cached";
    EXPIRES "dns.expires" "The TTL of {0}'s record for {1} ends." => "record expired";
    RETRIES "dns.retries" "{0} gets no reply from {1}, so it tries {2}." => "next server tried";
    REPEATS "dns.repeats" "{0} gets no reply from {1}, so it asks again.";
    SERVES_STALE "dns.serves-stale" "{0} gives up on the name servers, and answers with its expired record."
        => "stale answer served";
    FAILS "dns.fails" "{0} gives up on the name servers, and reports an error (SERVFAIL)." => "lookup failed";
    FLUSHES "dns.flushes" "{0} empties its cache.";
    MOVES "dns.moves" "{0} changes the site's address to {1}. No resolver is told." => "address changed";
    ADDS "dns.adds" "{0} adds {1} to the zone." => "name added";
    REMOVES "dns.removes" "{0} removes {1} from the zone.";
    INSTALLS "dns.installs" "{0} copies version {1} of the zone from the primary.";
    LOADS "dns.loads" "{0} loads the page from {1}." => "page loaded";
    NOT_FOUND "dns.not-found" "{0} is told that {1} doesn't exist (NXDOMAIN)." => "name not found";
    NO_ADDRESS "dns.no-address" "{0} gets no address, so the page can't load." => "no address";
    NO_PAGE "dns.no-page" "{0} has an address, but {1} doesn't reply." => "no page";
    // Only the monitors can know this.
    OLD_ANSWER "dns.old-answer" "{0} gets an answer that the primary has since changed." => "old answer";
}

// Property violations.
netsplit_sim::story! {
    TOO_STALE "dns.too-stale" "{0} gets an answer that every authoritative server dropped more than one TTL ago.";
    SERIAL_FALLS "dns.serial-falls" "{0} has gone back from version {1} of the zone to version {2}.";
}
