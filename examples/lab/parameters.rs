//! Settings, including rules that the user can switch off to see what goes wrong.

use netsplit_sim::Unit;

netsplit_sim::config! {
    /// The parameters and bug switches.
    pub struct Config {
        timeout: u64 = 50_000, 1_000..=1_000_000, Unit::Ms, live, "Timeout",
            "How long the sender waits for an acknowledgement before it sends again.";
        pause: u64 = 50_000, 0..=1_000_000, Unit::Ms, live, "Pause",
            "How long the sender has nothing to send after an acknowledgement, on average.";
        alternate: bool = true, rule, "The receiver looks at the bit",
            "A message with the same bit as the last one is a duplicate, so it isn't delivered.";
        check_ack: bool = true, rule, "The sender looks at the bit",
            "An acknowledgement with the wrong bit is for the previous message, so it doesn't count.";
    }
    pub mod param;
}
