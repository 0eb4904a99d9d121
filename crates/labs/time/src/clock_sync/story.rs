use netsplit_sim::FormattedClockOffset;

netsplit_sim::story! {
    all STORY;
    ASKS "clock-sync.asks" "{0} asks {1} for the time.";
    ASKS_ALL "clock-sync.asks-all" "{0} asks {1} nodes for the time.";
    ASKS_AGAIN "clock-sync.asks-again" "{0} has had no reply, so it asks again." => "correction missed";
    NOT_CORRECTED "clock-sync.not-corrected" "{0} has had no correction from the master, so its clock is left to drift." => "correction missed";
    SETS_FORWARD "clock-sync.sets-forward" "{0} sets its clock forward by {1}." => "clock set";
    RUNS_SLOWER "clock-sync.runs-slower" "{0} slews its clock, which seems to be {1} ahead." => "runs slower" => "slewing";
    SETS_BACK "clock-sync.sets-back" "{0} steps its clock back by {1}." => "stepped back";
    RUNS_FASTER "clock-sync.runs-faster" "{0} estimates that its clock is {1} behind, and slews it: it runs faster.";
    IS_RIGHT "clock-sync.is-right" "{0}'s clock needs no correction.";
    NOBODY_AGREES "clock-sync.nobody-agrees" "{0} finds no time that a majority agrees on, so it leaves its clock alone." => "no majority";
    LEAVES_ITSELF_OUT "clock-sync.leaves-itself-out" "{0} leaves its own clock out of the average, because it disagrees with the majority." => "left out";
    LEFT_OUT "clock-sync.left-out" "{0} ignores {1}, whose clock disagrees with the majority." => "left out";
    AVERAGE "clock-sync.average" "{0} averages {1} clocks and sends each computer its correction." => "average";
    TAKES_LEASE "clock-sync.takes-lease" "{0} starts a job with a lease of {1}.";
    LOGS "clock-sync.logs" "{0} writes log entry {1}.";
    LOGS_OUT_OF_ORDER "clock-sync.logs-out-of-order" "{0}'s log entry {1} is stamped {2} before the previous one." => "log out of order";
    ENDS_JOB "clock-sync.ends-job" "By {0}'s clock, the lease has expired, so {0} ends its job.";
    // Reported by the monitors, which know the true time.
    APART "clock-sync.apart" "The clocks are {0} apart." => "apart" => "far apart";
    OFF_AFTER_ALL "clock-sync.off-after-all" "{0}'s estimate was {2} off, within its error bound of {1}." => "off after all" => "still off";
    UNCORRECTED "clock-sync.uncorrected" "{0} restarts without its earlier corrections, so its clock is {1} off." => "corrections lost";
}

// Property violations and broken assumptions.
netsplit_sim::story! {
    FURTHER "clock-sync.further" "{0}'s new time is {2} off, but its error bound is only {1}.";
    WENT_BACK "clock-sync.went-back" "{0}'s clock goes back by {1}.";
    OVERRUNS "clock-sync.overruns" "{0} is still working, although its lease expired {1} ago.";
    ALONE "clock-sync.alone" "{0}'s new time agrees with only {1} of {2} replies.";
    WRONG_SERVER "clock-sync.wrong-server" "The only time server had the wrong time.";
    WRONG_SERVERS "clock-sync.wrong-servers" "{0} of the {1} time servers had the wrong time, too many for NTP.";
    TOO_FAST "clock-sync.too-fast" "A message took less than the assumed minimum of {0}.";
}

/// Formats a time in seconds and milliseconds, as on a stopwatch.
pub fn clock(time: i64) -> String {
    let sign = if time < 0 { "-" } else { "" };
    let ms = time.unsigned_abs() / 1_000;
    netsplit_text::marked(format!("{sign}{}.{:03} s", ms / 1_000, ms % 1_000))
}

/// Formats an offset with its sign.
pub fn signed(offset: i64) -> String {
    FormattedClockOffset(offset).to_string()
}
