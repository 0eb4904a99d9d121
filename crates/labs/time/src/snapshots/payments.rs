//! The underlying computation (§2): banks pay each other, so the total amount of money never changes.

use super::story::{self, money};
use super::{Context, Message, Payment, Timer, markers};
use netsplit_sim::{NodeId, narrate, ran};

pub fn pay(to: NodeId, amount: u64, cx: &mut Context) {
    if to == cx.me {
        return narrate!(cx, story::PAYS_ITSELF);
    }
    ran!(cx, "pay", money(amount), to);
    ran!(cx, "check-balance", money(cx.disk.balance));
    let Some(rest) = cx.disk.balance.checked_sub(amount) else {
        return narrate!(cx, story::CANNOT_PAY, money(amount), money(cx.disk.balance));
    };
    let payment = Payment { from: cx.me, to, amount, serial: cx.disk.transfers };
    ran!(cx, "send-payment");
    book(payment, rest, cx);
    cx.send(to, Message::Payment(payment));
    narrate!(cx, story::PAYS, to, money(amount), money(rest));
}

pub fn receive(payment: Payment, cx: &mut Context) {
    ran!(cx, "on-payment", money(payment.amount), payment.from);
    ran!(cx, "credit", money(cx.disk.balance));
    book(payment, cx.disk.balance + payment.amount, cx);
    if markers::record_in_channel(payment, cx) {
        narrate!(cx, story::CATCHES, payment.from, money(payment.amount));
    } else {
        narrate!(cx, story::RECEIVES, payment.from, money(payment.amount), money(cx.disk.balance));
    }
}

fn book(payment: Payment, balance: u64, cx: &mut Context) {
    cx.disk.balance = balance;
    cx.disk.transfers += 1;
    cx.disk.last = Some(payment);
}

pub fn pay_at_random(cx: &mut Context) {
    schedule(cx);
    let to = cx.random_node(cx.config.banks, Some(cx.me));
    let amount = 10 * cx.random(1, 3);
    if amount <= cx.disk.balance {
        pay(to, amount, cx);
    }
}

/// Schedules the next random payment, unless the rate is 0.
pub fn schedule(cx: &mut Context) {
    // The rate is in hundredths of a payment per second.
    if let Some(mean) = 100_000_000_u64.checked_div(cx.config.rate) {
        let after = cx.random(mean / 2, mean + mean / 2);
        cx.set_timer(Timer::Payment, after);
    }
}
