//! The strategies of Byzantine miners. How much an attacker can achieve depends on its share of the hash rate
//! (the `share` setting).

use super::{Coin, Context, Payment};
use netsplit_sim::{ByzantineFault, NodeId};
use netsplit_text::msg;

const MINERS: &[&str] = &["miner"];

/// The miner double-spends a coin.
pub const TWICE: ByzantineFault = ByzantineFault {
    id: "twice",
    label: msg!("double-spends a coin"),
    about: msg!("The miner pays the shop but secretly tries to mine a longer chain without that payment."),
    at: MINERS,
};

/// The miner withholds its blocks to waste the others' work.
pub const SELFISH: ByzantineFault = ByzantineFault {
    id: "selfish",
    label: msg!("mines selfishly"),
    about: msg!(
        "The miner withholds its blocks until the others have almost caught up, then publishes them to waste \
         the others' work."
    ),
    at: MINERS,
};

/// The miner takes other miners' coins without their signatures.
pub const THIEF: ByzantineFault = ByzantineFault {
    id: "thief",
    label: msg!("steals coins"),
    about: msg!(
        "The miner creates blocks in which it takes another miner's coins without the owner's signature."
    ),
    at: MINERS,
};

/// The miner publishes blocks without a proof of work.
pub const IDLE: ByzantineFault = ByzantineFault {
    id: "idle",
    label: msg!("skips the work"),
    about: msg!("The miner publishes blocks without searching for a valid nonce."),
    at: MINERS,
};

/// The miner puts false timestamps in its blocks.
pub const BACKDATES: ByzantineFault = ByzantineFault {
    id: "backdates",
    label: msg!("backdates its blocks"),
    about: msg!("The miner gives its blocks a timestamp of 0, to distort the difficulty adjustment."),
    at: MINERS,
};

pub const BYZANTINE_FAULTS: &[ByzantineFault] = &[TWICE, SELFISH, THIEF, IDLE, BACKDATES];

/// If this miner is a thief, returns a payment that transfers one of the next miner's coins to the thief. The
/// thief can sign that payment only in its own name.
pub(super) fn theft(height: u64, cx: &Context) -> Option<Payment> {
    let victim = NodeId(cx.me.0 % cx.config.miners as u16 + 1);
    let coin = Coin { of: victim, number: height as u32 };
    cx.has_byzantine_fault(&THIEF).then_some(Payment { coin, after: 0, by: cx.me, to: cx.me })
}
