//! The double-spending attack (§11): pay the shop, wait for the goods, then publish a longer chain in which
//! the shop was never paid.
//!
//! As in Rosenfeld's analysis, the attacker mines one secret block before paying, and publishes when its
//! chain is strictly longer.

use super::chain::depth;
use super::miner::tell_everybody;
use super::peer::switch_to_chain;
use super::{Block, Coin, Context, Message, Miner, Payment, Peer, SHOP, byzantine, story};
use netsplit_sim::narrate;
use serde::Serialize;

/// The attacker gives up when the public chain is this many blocks ahead.
const HOPELESS: u64 = 20;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum DoubleSpend {
    /// The attacker is mining its first secret block, in which it pays the coin to itself.
    #[default]
    Prepares,
    /// The attacker has made this payment to the shop and is racing the honest miners.
    Races(Payment),
}

impl DoubleSpend {
    /// Returns the payment in which the attacker transfers the coin to itself. It goes into the first secret
    /// block.
    pub fn payment(self, cx: &Context) -> Option<Payment> {
        let is_first = self == DoubleSpend::Prepares && cx.has_byzantine_fault(&byzantine::TWICE);
        let coin = Coin { of: cx.me, number: cx.disk.spent + 1 };
        is_first.then_some(Payment { coin, after: 0, by: cx.me, to: cx.me })
    }

    /// Returns whether the attacker should keep `block` secret. The first secret block must contain the
    /// attacker's payment to itself.
    pub fn needs(self, block: &Block) -> bool {
        let is_own = |payment: &Payment| payment.by == block.miner && payment.to == block.miner;
        self != DoubleSpend::Prepares || block.payments.iter().any(is_own)
    }

    /// Handles a new secret block: pays the shop if this is the first such block, and publishes the chain if
    /// the attack has succeeded.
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

    /// Handles growth of the public chain: the attacker gives up if it is too far behind, and publishes if
    /// the attack has succeeded.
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

    /// Publishes the secret chain once the payment has enough confirmations and the secret chain is longer
    /// than the public one.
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
