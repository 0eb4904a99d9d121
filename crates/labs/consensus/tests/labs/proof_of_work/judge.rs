//! How `netsplit_test_kit::outside` attacks this lab's checks, and judges its runs without them.

use crate::judges::{first_told, total_loss};
use netsplit_test_kit::outside::judge::{Judge, Ruling};
use netsplit_test_kit::outside::schedule::Run;

pub const JUDGE: Judge = Judge {
    clients: &["shop"],
    variants: &[
        &[("rate", 8), ("confirmations", 1)],
        &[("rate", 8), ("confirmations", 7), ("interval", 500_000)],
        &[("rate", 8), ("share", 6_000)],
        &[("rate", 8), ("retarget", 8)],
    ],
    reads_trace: true,
    // Lost messages can keep two branches apart for several blocks.
    bad_luck: &["proof-of-work.spread-slowly"],
    rule: Some(shop),
    ..Judge::NONE
};

fn shop(run: &Run) -> Vec<Ruling> {
    let Some(sold_at) = first_told(run, "proof-of-work.delivers") else {
        // A wipe can destroy confirmed blocks even if nothing has been sold.
        let durability = first_told(run, "world.wiped").is_none().then_some(Ruling::Kept("Durability"));
        return durability.into_iter().chain([Ruling::Kept("Persistence")]).collect();
    };
    let unpaid_at =
        first_told(run, "proof-of-work.is-unpaid").or(first_told(run, "proof-of-work.is-cheated"));
    let unpaid =
        unpaid_at.map(|at| Ruling::Broken(&["Persistence"], format!("the shop is unpaid at {at} µs")));
    total_loss(run, Some(sold_at), &["shop", "miner"]).into_iter().chain(unpaid).collect()
}
