use super::Backoff;
use netsplit_sim::{Micros, Unit};

netsplit_sim::config! {
    pub struct Config {
        load: u64 = 5_000, 0..=20_000, Unit::Percent, live, "Load",
            "New requests, as a percentage of what the service can handle. Retries aren't included.";
        tries: u64 = 3, 1..=100, Unit::Count, live, "Attempts",
            "Maximum number of attempts for each call, including the first.";
        patience: u64 = 200_000, 10_000..=60_000_000, Unit::Ms, live, "Timeout",
            "How long a caller waits for a reply before it treats the call as failed.";
        wait: Backoff = Backoff::FullJitter, live, "Backoff strategy",
            "How long a caller waits before a retry. Exponential backoff doubles the wait after each \
             failure; jitter makes it random, so that callers don't retry in step.";
        base: u64 = 20_000, 0..=10_000_000, Unit::Ms, live, "Base delay",
            "After n failures, exponential backoff waits 2ⁿ times this long.";
        cap: u64 = 800_000, 1_000..=60_000_000, Unit::Ms, live, "Maximum delay",
            "Longest possible backoff.";
        breaker: u64 = 0, 0..=100, Unit::Count, live, "Breaker threshold",
            "The circuit breaker opens after this many failures in a row. At 0, there is no circuit \
             breaker.";
        rest: u64 = 400_000, 10_000..=60_000_000, Unit::Ms, live, "Breaker open time",
            "How long an open breaker blocks all calls before it goes half-open.";
        skip: bool = false, live, "Load shedding",
            "The service drops calls that have been in its queue for half the callers' timeout, so that it \
             can answer the others in time.";
        work: u64 = 20_000, 1_000..=1_000_000, Unit::Ms, live, "Service time",
            "How long the service works on one call.";
        layers: u64 = 1, 1..=4, Unit::Count, restart, "Services in the chain",
            "Number of services. Each calls the next one and retries if it gets no reply; the last one does \
             the work.";
        long: u64 = 20, 2..=1_000, Unit::Count, live, "Long queue",
            "The story mentions the queue when it reaches this many calls.";
        contend: bool = false, restart, "Contend for a row",
            "Instead of calling a service, clients compete to update one row in a database.";
        clients: u64 = 20, 2..=100, Unit::Count, restart, "Competing clients",
            "Number of clients that want to update the row.";
        budget: bool = true, rule, "Use a retry budget",
            "Each successful call earns a tenth of a retry, and a caller can save up ten retries. With this \
             rule off, callers use all their attempts, and retries alone can keep the service overloaded.";
        probe: bool = true, rule, "Send only one probe",
            "A half-open breaker lets a single call through to test the service. With this rule off, it lets \
             every call through and can overload a service that is only just recovering.";
    }
    pub mod param;
}

impl Config {
    /// Returns the mean time between one crowd's requests, in µs, or `None` if the load is 0.
    pub fn mean_arrival_interval(&self) -> Option<Micros> {
        // There are two crowds.
        (self.work * 2 * 10_000).checked_div(self.load)
    }
}
