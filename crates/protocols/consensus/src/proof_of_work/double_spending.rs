//! Spending a coin twice (§11): pay the shop, wait for the goods, and come up with a longer chain in which the coin was never the shop's.
//!
//! As Rosenfeld's analysis has it, the attacker pays when he has one block in hand, and publishes when his chain is strictly longer.

use super::chain::depth;
use super::miner::tell_everybody;
use super::peer::switch_to_chain;
use super::{Block, Coin, Context, Message, Miner, Payment, Peer, SHOP, byzantine, story};
use netsplit_sim::narrate;
use serde::Serialize;

/// When the others are so many blocks ahead he gives up.
const HOPELESS: u64 = 20;

/// How far he is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum DoubleSpend {
    /// He looks for a first block of his own, in which he keeps his coin.
    #[default]
    Prepares,
    /// He has paid the shop with it, and hopes to be faster than all others.
    Races(Payment),
}

impl DoubleSpend {
    /// What he writes into his own blocks: the coin goes to himself.
    pub fn payment(self, cx: &Context) -> Option<Payment> {
        let is_first = self == DoubleSpend::Prepares && cx.has_byzantine_fault(&byzantine::TWICE);
        let coin = Coin { of: cx.me, number: cx.disk.spent + 1 };
        is_first.then_some(Payment { coin, after: 0, by: cx.me, to: cx.me })
    }

    /// Whether he keeps this block of his secret: the first must have the coin in it.
    pub fn needs(self, block: &Block) -> bool {
        let is_own = |payment: &Payment| payment.by == block.miner && payment.to == block.miner;
        self != DoubleSpend::Prepares || block.payments.iter().any(is_own)
    }

    /// He has found a block that he keeps secret.
    pub fn on_found(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
        if miner.heist == DoubleSpend::Prepares {
            cx.disk.spent += 1;
            let coin = Coin { of: cx.me, number: cx.disk.spent };
            let payment = Payment { coin, after: 0, by: cx.me, to: SHOP };
            narrate!(cx, story::PAYS, SHOP);
            tell_everybody(&Message::Payment(payment), cx);
            miner.heist = DoubleSpend::Races(payment);
        }
        DoubleSpend::strike(miner, peer, cx);
    }

    /// The others have a longer chain.
    pub fn on_others(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
        let public = cx.disk.chain.get(peer.public).expect("it knows the public chain").block.height;
        let is_behind = public >= cx.disk.height();
        let gives_up = match miner.heist {
            DoubleSpend::Prepares => is_behind && peer.public != cx.disk.head,
            DoubleSpend::Races(_) => public >= cx.disk.height() + HOPELESS,
        };
        if gives_up {
            miner.heist = DoubleSpend::Prepares;
            miner.secret.clear();
            switch_to_chain(peer.public, cx);
        }
        DoubleSpend::strike(miner, peer, cx);
    }

    /// Publishes his chain once he has the goods and it is longer.
    fn strike(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
        let DoubleSpend::Races(payment) = miner.heist else { return };
        let public = cx.disk.chain.get(peer.public).expect("it knows the public chain").block.height;
        let has_goods = depth(&cx.disk.chain, peer.public, &payment) >= cx.config.confirmations;
        if has_goods && cx.disk.height() > public {
            miner.heist = DoubleSpend::Prepares;
            miner.publish(usize::MAX, peer, cx);
        }
    }
}
