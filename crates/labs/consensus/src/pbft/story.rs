//! Story lines that narrate PBFT's events.

netsplit_sim::story! {
    all STORY;
    ASKS_ALL "pbft.asks-all" "{0} times out and sends {2} to all replicas.";
    ACCEPTED "pbft.accepted" "{0} accepts the result of {2}. Matching replies: {1}." => "client answered" => "request completed";
    READ "pbft.read" "{0} reads {2} = {3}. Matching replies: {1}." => "client answered" => "request completed";
    OUTVOTED "pbft.outvoted" "{1}'s reply to {0} is outvoted by {2} matching replies." => "lie outvoted";
    RELAYS "pbft.relays" "{0} forwards {1} to the primary, {2}.";
    ASSIGNS "pbft.assigns" "{0} assigns sequence number {2} to {1}.";
    ASSIGNS_TWICE "pbft.assigns-twice" "{0} assigns sequence number {2} again, this time to {1}." => "number given twice" => "number used twice";
    AGREES "pbft.agrees" "{0} also votes for {2}, but tells only {1}.";
    KEEPS_QUIET "pbft.keeps-quiet" "{0} assigns sequence number {2} to {1}, but sends no PRE-PREPARE.";
    BUFFERS "pbft.buffers" "{0} can't number {1} yet: it has reached the high water mark, {2}." => "high water mark";
    ACCEPTS "pbft.accepts" "{0} accepts {1} as request {2} and sends a PREPARE.";
    ACCEPTS_SILENTLY "pbft.accepts-silently" "{0} accepts {1} as request {2}, but sends no PREPARE.";
    ACCEPTS_FALSELY "pbft.accepts-falsely" "{0} sends a PREPARE with a wrong digest for request {2}.";
    REFUSES_SECOND "pbft.refuses-second" "{0} refuses {1}: {4} has already given number {2} to {3}." => "second request refused";
    NO_SUCH_DIGEST "pbft.no-such-digest" "{0} refuses {1}'s PRE-PREPARE for number {2}: the digest doesn't match the request." => "false digest refused" => "wrong digest refused";
    PREPARED "pbft.prepared" "{0} has enough matching PREPAREs: {1} is prepared as request {2}." => "prepared";
    EXECUTES "pbft.executes" "{0} executes {1} as request {2}." => "executed";
    PREPARED_PRIVATELY "pbft.prepared-privately" "{0} treats request {2} as prepared, counting a vote that it never sent.";
    EXECUTES_PRIVATELY "pbft.executes-privately" "{0} executes request {2}, counting a vote that it never sent.";
    REFUSES_COPY "pbft.refuses-copy" "{0} already has a valid PRE-PREPARE for number {2}, and ignores another from {1} with a wrong digest.";
    STABLE "pbft.stable" "{0} has {2} matching CHECKPOINTs, so checkpoint {1} is stable." => "checkpoint stable" => "stable checkpoint";
    TAKES_OVER "pbft.takes-over" "{0} has fallen behind, so it gets the state at checkpoint {2} from {1}. A quorum has signed the state's digest." => "state taken over" => "state transfer";
    TOLD "pbft.told" "{0} is told to time out, so it starts a view change to view {1}.";
    IMPATIENT "pbft.impatient" "{0} times out waiting for {2} and starts changing to view {3}." => "primary suspected";
    NO_NEW_VIEW "pbft.no-new-view" "{0} times out waiting for view {2} and moves to view {3}." => "primary suspected";
    JOINS "pbft.joins" "{0} moves to view {1}: {2} replicas want a change, so an honest one does.";
    BEGINS_VIEW "pbft.begins-view" "{0} sends a NEW-VIEW for view {1}. Requests to propose again: {3}.";
    BEGINS_SILENTLY "pbft.begins-silently" "{0} has enough VIEW-CHANGEs for view {1}, but sends no NEW-VIEW.";
    VIEW_BEGUN "pbft.view-begun" "View {0} has begun, with {1} as the new primary." => "view changed";
    ENTERS "pbft.enters" "{0} checks the proofs in {2}'s NEW-VIEW and enters view {1}.";
    ENTERS_UNCHECKED "pbft.enters-unchecked" "{0} accepts {2} as the primary of view {1} without checking its NEW-VIEW.";
    REFUSES_NEW_VIEW "pbft.refuses-new-view" "{0} refuses {1}'s NEW-VIEW for view {2}: the enclosed VIEW-CHANGEs don't justify it." => "new view refused";
    SIGNS_TWO "pbft.signs-two" "{0} signs two requests with the same timestamp: {1} for {2}, and {3} for the other replicas.";
    SKIPS "pbft.skips" "{0} skips {1}: it has already executed {3}'s request with that timestamp." => "request skipped";
    IGNORES "pbft.ignores" "{0} ignores {1}: it knows that no backup has started a timer for it yet.";
    STALLS "pbft.stalls" "A backup has started its timer, so {0} stalls for only another {1}, half the view-change timeout.";
    STOPS_STALLING "pbft.stops-stalling" "{0} stops stalling, just in time to avoid a view change." => "just in time";
}

// Story lines for property violations and broken assumptions.
netsplit_sim::story! {
    EXECUTED_OTHER "pbft.executed-other" "Two honest replicas disagree: {0} executed {2} as request {1}, but {3} executed {4}.";
    UNPREPARED "pbft.unprepared" "{0} executed {2} as request {1}, although only {3} of the required {4} honest replicas had prepared it. The request could be lost in a view change.";
    TOO_MANY_FAULTY "pbft.too-many-faulty" "{0} of {1} replicas were Byzantine or wiped, but PBFT tolerates only {2}.";
    TOO_MANY_DOWN "pbft.too-many-down" "PBFT tolerates {2} of {1} replicas failing, not {0}.";
}
