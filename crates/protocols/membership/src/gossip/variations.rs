//! The variations of rumour mongering, under the paper's names: §1.4.

use super::cycle::learned_in_this_cycle;
use super::parameters::{Feedback, Loss};
use super::update::Update;
use super::{Config, Contact, Context, Gossip, Message, Phase};
use netsplit_sim::NodeId;

// Blind vs. Feedback.

/// Whether a contact counts against the rumour. Feedback: only if the partner knew it already. Blind: always.
pub fn is_unnecessary(contact: Contact, config: &Config) -> bool {
    if config.feedback == Feedback::Blind {
        contact >= Contact::Silent
    } else {
        contact == Contact::Unnecessary
    }
}

/// Feedback: the recipient says whether it needed the rumour. Blind: it says nothing.
pub fn feed_back(to: NodeId, update: Update, needed: bool, cx: &mut Context) {
    if cx.config.feedback != Feedback::Blind {
        cx.send(to, Message::Feedback { update, needed });
    }
}

impl Gossip {
    /// The sender hears whether the recipient needed the rumour.
    pub(super) fn on_feedback(&mut self, update: Update, needed: bool, cx: &Context) {
        if cx.disk.update() == Some(update) {
            let answer = if needed { Contact::Needed } else { Contact::Unnecessary };
            self.contact = self.contact.max(answer);
        }
    }
}

// Counter vs. Coin.

impl Gossip {
    /// Coin: a node loses interest with probability 1/k. Counter: it does so after k unnecessary cycles in a row.
    pub(super) fn loses_interest(&self, cx: &mut Context) -> bool {
        let k = cx.config.k;
        if cx.config.counter == Loss::Coin { cx.random(1, k) == 1 } else { u64::from(self.counter) >= k }
    }
}

// Push vs. Pull.

impl Gossip {
    /// Push: infective nodes send the rumour. Pull: every node asks for it. Push-pull: infective nodes send it, and the
    /// others ask.
    pub(super) fn push_or_pull(&mut self, partner: NodeId, cx: &mut Context) {
        let pushes = self.phase == Phase::Infective && cx.config.pushes();
        match cx.disk.update().filter(|_| pushes) {
            Some(update) => self.pass_on(partner, update, cx),
            None if cx.config.pulls() => cx.send(partner, Message::Pull),
            None => {}
        }
    }

    /// Pull: a node replies only if it was infective when the cycle began.
    pub(super) fn on_pull(&mut self, from: NodeId, cx: &mut Context) {
        let hot = self.phase == Phase::Infective && !learned_in_this_cycle(cx);
        if let Some(update) = cx.disk.update().filter(|_| hot) {
            self.pass_on(from, update, cx);
        }
    }
}
