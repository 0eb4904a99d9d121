//! Whoever is paid (§11): it waits until the payment is so many blocks deep, and hands over the goods.

use super::chain::{depth, owner};
use super::peer::switch_to_chain;
use super::{Coin, Context, Message, Payment, Peer, SHOP, story};
use netsplit_sim::{SortedMap, narrate};
use serde::Serialize;

/// How an order stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum OrderStatus {
    /// The payment is not deep enough yet.
    Waits,
    /// The goods are handed over.
    Delivered,
    /// The goods are handed over, and the payment is in no block any more. It may come into another one.
    Unpaid,
    /// The goods are handed over, and the coin has gone elsewhere.
    Cheated,
}

/// What somebody wants to buy.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Order {
    /// What is paid for it.
    pub payment: Payment,
    /// In how many blocks it is buried, the one that it is in included.
    pub depth: u64,
    /// How it stands.
    pub stands: OrderStatus,
}

/// What only a shop has in memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Shop {
    /// Orders, by the coin.
    pub orders: SortedMap<Coin, Order>,
}

impl Shop {
    /// Somebody says that he pays.
    pub fn expect(&mut self, payment: &Payment) {
        if payment.to == SHOP && !self.orders.contains(&payment.coin) {
            let order = Order { payment: *payment, depth: 0, stands: OrderStatus::Waits };
            self.orders.insert(payment.coin, order);
        }
    }

    /// There is news: it looks at its orders in the chain that is the longest now.
    pub fn on_news(&mut self, peer: &Peer, cx: &mut Context) {
        if peer.public != cx.disk.head {
            // The message that announced a payment might have been lost.
            let known = cx.disk.chain.common_ancestor(cx.disk.head, peer.public).block.hash;
            let new = cx.disk.chain.ancestors(peer.public).take_while(|entry| entry.block.hash != known);
            new.flat_map(|entry| &entry.block.payments).for_each(|payment| self.expect(payment));
            switch_to_chain(peer.public, cx);
        }
        for order in self.orders.values_mut() {
            order.depth = depth(&cx.disk.chain, cx.disk.head, &order.payment);
            let buyer = order.payment.by;
            let has_goods = matches!(order.stands, OrderStatus::Delivered | OrderStatus::Unpaid);
            match order.stands {
                OrderStatus::Waits if order.depth >= cx.config.confirmations => {
                    narrate!(cx, story::DELIVERS, buyer, order.depth);
                    order.stands = OrderStatus::Delivered;
                    cx.send(buyer, Message::Goods);
                }
                // The coin has changed hands, but not as the shop was told.
                _ if has_goods && order.depth == 0 && is_spent(&order.payment, cx) => {
                    narrate!(cx, story::IS_CHEATED, buyer);
                    order.stands = OrderStatus::Cheated;
                }
                OrderStatus::Delivered if order.depth == 0 => {
                    narrate!(cx, story::IS_UNPAID, buyer);
                    order.stands = OrderStatus::Unpaid;
                }
                OrderStatus::Unpaid if order.depth > 0 => order.stands = OrderStatus::Delivered,
                _ => {}
            }
        }
    }
}

fn is_spent(payment: &Payment, cx: &Context) -> bool {
    owner(&cx.disk.chain, cx.disk.head, payment.coin).1 > payment.after
}
