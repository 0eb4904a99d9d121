//! The parameters, and the rules that can be switched off.

use netsplit_sim::Unit;
use netsplit_text::t;

netsplit_sim::config! {
    pub struct Config {
        processes: u64 = 3, 3..=5, Unit::Count, restart, "Processes (N)",
            "Number of processes.";
        faults: u64 = 1, 0..=2, Unit::Count, restart, "Tolerated crashes (t)",
            "Number of crashed processes that the protocol tolerates. Each process waits for N − t messages, \
             including its own.";
        ones: u64 = 2, 0..=5, Unit::Count, restart, "Processes that start with 1",
            "Number of processes whose initial value is 1. The others start with 0.";
        coin: bool = false, live, "Flip a coin",
            "A process that has received no proposal flips a coin for its next value. With this off, it \
             adopts another process's value, and the protocol is deterministic.";
        adversary: bool = true, restart, "Adversary",
            "An adversary sees every process's state and holds back each message that would settle the \
             outcome. With this off, all delays are random.";
        by_hand: bool = false, restart, "Deliver by hand",
            "Messages wait until you deliver them. You are the adversary.";
        patience: u64 = 400_000, 1_000..=60_000_000, Unit::Ms, live, "Timeout",
            "How long a process waits for replies before it resends its last message.";
        majority: bool = true, rule, "Majority of all N",
            "A value is proposed only if more than half of all N processes report it. With this rule off, a \
             majority of the reports received is enough, and processes can decide differently.";
        certain: bool = true, rule, "Require t + 1 proposals",
            "A process needs t + 1 proposals of a value to decide, so every other process hears at least one \
             of them. With this rule off, one proposal is enough, and processes can decide differently.";
        adopt: bool = true, rule, "Adopt a proposed value",
            "A process that receives too few proposals to decide adopts the proposed value. With this rule \
             off, it doesn't, and processes can decide differently.";
    }
    conflict |config| (2 * config.faults >= config.processes).then(||
        t!("N must be greater than 2t, so that a majority survives").to_owned());
    pub mod param;
}
