netsplit_sim::story! {
    all STORY;
    SERVED "kubernetes.served" "{0} get a response from pod {1}." => "request served";
    FAILED "kubernetes.failed" "{0} get no response to a request." => "request failed";
    REFUSED "kubernetes.refused" "{0} get an error, because no ready pod took the request." => "request refused";
    DELETES "kubernetes.deletes" "{0} is told to delete pod {1}." => "pod deleted";
    FORCE_DELETES "kubernetes.force-deletes" "{0} forgets pod {1}, without knowing whether it has stopped.";
    SCALES "kubernetes.scales" "{0} is told how many pods are wanted: {1}.";
    CREATES "kubernetes.creates" "{0} has too few pods, so it creates {1}." => "pod created";
    REMOVES "kubernetes.removes" "{0} has too many pods, so it deletes {1}.";
    SCHEDULES "kubernetes.schedules" "{0} assigns pod {1} to {2}.";
    READY "kubernetes.ready" "Pod {1} is ready on {0}." => "pod ready";
    STOPS "kubernetes.stops" "{0} stops pod {1}, which is no longer wanted there." => "pod stopped";
    RESTARTS "kubernetes.restarts" "Pod {1} crashes, and {0} restarts its container without being told."
        => "container restarted";
    NOT_READY "kubernetes.not-ready" "{0} hears no heartbeats from {1}, and marks it NotReady." => "node not ready";
    READY_AGAIN "kubernetes.ready-again" "{0} hears from {1} again.";
    EVICTS "kubernetes.evicts" "{0} has waited long enough, and evicts {1} from {2}." => "pod evicted";
    WAITS "kubernetes.waits" "{0} can't replace {1}, because the old pod might still be running." => "replacement held back";
    SPARES "kubernetes.spares" "{0} hears from no node at all, so it evicts nothing." => "eviction suspended";
    SPARES_MOST "kubernetes.spares-most" "{0} hears from too few nodes, so it begins no more evictions."
        => "eviction suspended";
    ROUTES "kubernetes.routes" "{0} now sends requests to {1} of the pods.";
}

// Property violations.
netsplit_sim::story! {
    TWICE "kubernetes.twice" "Pod {2} is running on both {0} and {1}.";
}
