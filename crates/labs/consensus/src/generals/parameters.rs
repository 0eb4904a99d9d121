//! The parameters, and the rules that can be switched off.

use super::Plan;
use netsplit_sim::Unit;

netsplit_sim::choices! {
    /// Which general is a traitor from the start.
    pub enum Traitor {
        Nobody "nobody" => "none",
        Lieutenant "a lieutenant",
        Commander "the commander",
    }
}

netsplit_sim::choices! {
    /// What the commander orders each day.
    pub enum Order {
        Attack "attack",
        Retreat "retreat",
    }
}

netsplit_sim::config! {
    pub struct Config {
        generals: u64 = 4, 3..=7, Unit::Count, restart, "Generals",
            "Number of generals, including the commander.";
        traitors: u64 = 1, 0..=2, Unit::Count, restart, "Tolerated traitors (m)",
            "Number of traitors that the generals can tolerate. Tolerating m traitors takes m + 1 rounds \
             and, with oral messages, at least 3m + 1 generals.";
        liar: Traitor = Traitor::Lieutenant, restart, "Traitor at the start",
            "Which general is a traitor from the start. You can turn others into traitors later.";
        signed: bool = false, restart, "Signed messages",
            "The generals run SM(m) instead of OM(m). No traitor can change what a loyal general has \
             signed.";
        order: Order = Order::Attack, live, "Order",
            "What the commander orders each day.";
        round: u64 = 100_000, 1_000..=10_000_000, Unit::Ms, live, "Round",
            "How long a round lasts. Messages must arrive within their round, or they count as missing.";
        pause: u64 = 500_000, 1_000..=60_000_000, Unit::Ms, live, "Time between days",
            "How long the generals wait after a decision before the next order.";
        compare: bool = true, rule, "Compare the orders",
            "A lieutenant compares all reports before it decides. With this rule off, it just obeys the \
             commander, so a traitor in command can make loyal lieutenants disagree.";
        signatures: bool = true, rule, "Signatures can't be forged",
            "This matters only with signed messages. With this rule off, a traitor can change a signed order \
             when relaying it.";
    }
    pub mod param;
}

impl From<Order> for Plan {
    fn from(order: Order) -> Self {
        match order {
            Order::Attack => Plan::Attack,
            Order::Retreat => Plan::Retreat,
        }
    }
}
