use super::HybridClock;
use netsplit_sim::{LogicalClock, LogicalClockDisplay, Unit};

netsplit_sim::choices! {
    pub enum ShownClock {
        Vector "vector",
        Lamport "Lamport",
        Both "both",
        None "none",
        Hybrid "hybrid",
    }
}

netsplit_sim::config! {
    pub struct Config {
        processes: u64 = 3, 2..=8, Unit::Count, restart, "Processes",
            "Number of processes in the system.";
        shown: ShownClock = ShownClock::Vector, live, "Clocks shown",
            "Which clocks are shown on processes and messages. All three kinds keep running, whichever you \
             choose. “Both” means Lamport and vector clocks.";
        by_hand: bool = false, live, "Deliver by hand",
            "Messages wait until you deliver them, in any order you like.";
        rate: u64 = 1_500, 0..=10_000, Unit::PerSecond, restart, "Random events per process",
            "How many random events occur in each process per second. On average, one in three is an \
             internal event, and the others are sends. At 0, there are no random events.";
        tick: bool = true, rule, "Tick at every event (IR1)",
            "A process's Lamport and vector clocks advance at each of its events. With this rule off, two of \
             its events can have the same timestamp.";
        take_max: bool = true, rule, "Take the maximum on receipt (IR2)",
            "When a message with timestamp Tm arrives, the receiver sets its Lamport clock C to max(C, Tm) + \
             1. With this rule off, a message can seem to arrive before it was sent.";
        merge: bool = true, rule, "Merge vectors on receipt",
            "When a message arrives, the receiver compares its own vector with the message's and keeps the \
             larger value in each entry. With this rule off, a cause and its effect can look concurrent.";
        persist: bool = true, rule, "Keep clocks on disk",
            "A process's clocks survive a crash. With this rule off, they restart at 0, so later events get \
             smaller timestamps.";
        siblings: bool = true, rule, "Keep concurrent versions as siblings",
            "Concurrent versions of the cart are kept as siblings until the next write merges them. With \
             this rule off, the last write wins: only the version with the latest timestamp survives.";
        hybrid_max: bool = true, rule, "Advance hybrid clocks on receipt",
            "The receiver of a message moves its hybrid clock past the message's timestamp. With this rule \
             off, only physical time counts. If the sender's clock is ahead, a message can then seem to \
             arrive before it was sent.";
    }
    pub mod param;
}

impl ShownClock {
    /// Returns the clock to show beside events in the space-time diagram. The diagram can't display hybrid
    /// clocks.
    pub fn in_diagram(self) -> LogicalClockDisplay {
        match self {
            ShownClock::Vector => LogicalClockDisplay::Vector,
            ShownClock::Lamport => LogicalClockDisplay::Lamport,
            ShownClock::Both => LogicalClockDisplay::Both,
            ShownClock::None | ShownClock::Hybrid => LogicalClockDisplay::Hidden,
        }
    }

    /// Formats a timestamp. If no clock is shown, falls back to the Lamport timestamp, because the story
    /// always needs one.
    pub fn text(self, clock: &LogicalClock, hybrid: HybridClock) -> String {
        match self {
            ShownClock::Hybrid => hybrid.to_string(),
            ShownClock::None => clock.display_text(LogicalClockDisplay::Lamport),
            _ => clock.display_text(self.in_diagram()),
        }
    }
}
