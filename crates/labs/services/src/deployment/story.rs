netsplit_sim::story! {
    all STORY;
    ROLLS_OUT "deployment.rolls-out" "The {0} starts rolling out version 2." => "rolls out" => "rolling out";
    BUSY "deployment.busy" "The {0} can't start another rollout: the current one isn't finished.";
    GOES_BACK "deployment.goes-back" "The {0} rolls back to version 1." => "goes back" => "rolling back";
    REPLACES "deployment.replaces" "The {0} tells {1} to restart with version {2}.";
    STOPS_ALL "deployment.stops-all" "The {0} tells all servers to stop.";
    STARTS_ALL "deployment.starts-all" "All servers have stopped, so the {0} starts them with version {1}.";
    IS_READY "deployment.is-ready" "{0} has reported that it's ready and running version {1}.";
    WATCHES "deployment.watches" "The {0} will watch the new version for at least {1}." => "watched" => "watching";
    DOES_WELL "deployment.does-well" "The new version passes with {1} of {2} requests failing (old version: {3} of {4})." => "does well" => "promoted";
    WITHIN_TOLERANCE "deployment.within-tolerance" "With the new version, {1} of {2} requests have failed. There is no control group, but that's within the error tolerance, so the {0} promotes the new version." => "does well" => "promoted";
    TOO_FEW_FAILURES "deployment.too-few-failures" "With the new version, {1} of {2} requests have failed. That's above the error tolerance, but too few failures to be sure, so the {0} keeps watching." => "inconclusive";
    INCONCLUSIVE "deployment.inconclusive" "With the new version, {1} of {2} requests have failed; with the old one, {3} of {4}. That's inconclusive, so the {0} keeps watching." => "inconclusive";
    TOO_FEW "deployment.too-few" "The {0} keeps watching: a verdict needs {2} requests, not just {1}." => "inconclusive";
    UNCHECKED "deployment.nobody-looked" "The bake time is over, and the {0} promotes the new version without checking its error rate.";
    DOES_BADLY "deployment.does-badly" "The new version is withdrawn: {1} of {2} requests failed (old version: {3} of {4})." => "does badly" => "high error rate";
    BLAMED "deployment.blamed" "With the new version, {1} of {2} requests have failed. There is no control group, so the {0} blames the new version and withdraws it." => "does badly" => "high error rate";
    SWITCHED_OFF "deployment.switched-off" "The {0} switches the new feature off. No server has to restart." => "switched off" => "feature off";
    SWITCHES "deployment.switches" "The {0} switches new requests to the other set of servers." => "switched over" => "traffic switched";
    IS_OUT "deployment.is-out" "The {0} has completed the rollout of version {1}." => "rolled out" => "rollout done";
    NOBODY_THERE "deployment.nobody-there" "The {0} refuses request {1}: no server is ready." => "nobody there" => "no server ready";
    NO_ANSWER "deployment.no-answer" "Request {1}, which the {0} sent {2} ago, has timed out." => "no answer" => "no reply";
    CANNOT_READ "deployment.cannot-read" "{0}'s old version can't read a record in format {1}." => "can't read" => "unreadable";
    FAILS "deployment.fails" "Request {1} fails on {0}: the new version has a bug.";
    FAILS_ANYWAY "deployment.fails-anyway" "Request {1} fails on {0}, for a reason that has nothing to do with its version.";
    MISSES "deployment.misses" "Request {1} reaches {0} too late: the server is already restarting.";
    NO_RECORD "deployment.no-record" "{0} gets no reply from the database, so request {1} fails." => "no database";
    MISSES_SERVER "deployment.misses-server" "The {0} ends the rollout, unaware that {1} still runs version 1." => "server missed";
    RUNS_RETIRED_CODE "deployment.runs-retired-code" "Request {1}'s flag activates retired code on {0}, which keeps repeating the order." => "retired code runs";
}

// Explanations of violated properties.
netsplit_sim::story! {
    TOO_MANY_OUT "deployment.too-many-out" "{0} servers are being replaced at the same time.";
    BREAKS_OFF "deployment.breaks-off" "{0} restarts before it has finished its requests. Requests lost: {1}.";
    DROPS "deployment.drops" "{0} restarted while request {1} was still on its way, so that request is lost.";
    UNREADABLE "deployment.unreadable" "{0} runs the old version and can't read a record that the new version has written.";
    SPREADS "deployment.spreads" "A bad version has been promoted. During the observation period, {0} of its {1} requests failed.";
    RECORDS_LOST "deployment.records-lost" "The database has lost the only copy of the customers' records.";
    ROLLOUT_LOST "deployment.rollout-lost" "The balancer has lost its record of the rollout, so it no longer knows which version each server runs.";
    REPEATS "deployment.repeats" "{0} repeats a filled order.";
    STILL_ROLLING "deployment.still-rolling" "The servers have been changing versions since {0}, and the rollout still isn't complete.";
}
