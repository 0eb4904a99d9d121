//! SWIM (§3.1): in each period, a member pings one other member. If no ack arrives, it asks a few others to
//! ping the target too.
//!
//! If there is still no ack at the end of the period, the target is suspected (§4.2). See `dissemination` for
//! how a suspicion spreads and is refuted or confirmed.

use super::{Context, Member, Message, Opinion, Timer, story};
use netsplit_sim::{NodeId, Value, narrate, ran};
use serde::Serialize;

/// A ping that is waiting for its ack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Probe {
    pub target: NodeId,
    pub serial: u32,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Prober {
    /// The remaining targets of this round, in reverse order.
    pub order: Vec<NodeId>,
    /// This period's probe, until its ack arrives.
    pub open: Option<Probe>,
    /// The sequence number of the latest probe.
    pub serial: u32,
}

impl Member {
    /// Suspects the previous period's target if it never acked, then pings the next target.
    pub fn on_period(&mut self, cx: &mut Context) {
        if let Some(Probe { target, .. }) = self.prober.open.take() {
            // No ack is expected from a dead member, so its silence says nothing about this member's health.
            if self.peers.get(&target).is_some_and(|peer| peer.opinion != Opinion::Failed) {
                self.failed_probe(cx);
            }
            ran!(cx, "accuse", target);
            self.suspect(target, cx);
        }
        let period = self.scale_timeout(cx.config.every, cx);
        ran!(cx, "period", Value::Time(period));
        cx.set_timer(Timer::Period, period);
        let Some(target) = self.next_target(cx) else { return };
        ran!(cx, "pick", target);
        self.prober.serial += 1;
        let serial = self.prober.serial;
        self.prober.open = Some(Probe { target, serial });
        let news = self.news_for(target, cx);
        ran!(cx, "ping");
        cx.send(target, Message::Ping { serial, behalf: None, news });
        cx.set_timer(Timer::NoAnswer, self.scale_timeout(cx.config.patience, cx));
    }

    /// Round-robin probing (§4.3): going through a shuffled list bounds the time until a crash is noticed.
    fn next_target(&mut self, cx: &mut Context) -> Option<NodeId> {
        let all = || self.peers.iter().map(|(peer, _)| *peer).collect::<Vec<_>>();
        if !cx.config.turns {
            return cx.random_choice(&all()).copied();
        }
        if self.prober.order.is_empty() {
            let mut order = all();
            for place in (1..order.len()).rev() {
                order.swap(place, cx.random(0, place as u64) as usize);
            }
            self.prober.order = order;
        }
        self.prober.order.pop()
    }

    /// Asks a few random members to ping a target that hasn't acked, in case only the direct link is at
    /// fault.
    pub fn probe_indirectly(&mut self, cx: &mut Context) {
        let Some(Probe { target, serial }) = self.prober.open else { return };
        let helps =
            |(peer, known): &&(NodeId, super::Peer)| *peer != target && known.opinion == Opinion::Trusted;
        let mut others: Vec<NodeId> = self.peers.iter().filter(helps).map(|(peer, _)| *peer).collect();
        while others.len() > cx.config.helpers as usize {
            others.swap_remove(cx.random(0, others.len() as u64 - 1) as usize);
        }
        if others.is_empty() {
            return;
        }
        ran!(cx, "ask-others", target, cx.config.helpers => story::ASKS_OTHERS, target);
        for other in others {
            let news = self.news_for(other, cx);
            cx.send(other, Message::PingReq { serial, target, news });
        }
    }

    /// Handles a ping, a ping-req or an ack.
    pub fn on_swim(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Heartbeat { .. } => {}
            Message::Ping { serial, behalf, news } => {
                self.apply_updates(news, cx);
                let news = self.news_for(from, cx);
                ran!(cx, "on-ping");
                cx.send(from, Message::Ack { serial, of: cx.me, behalf, news });
            }
            Message::PingReq { serial, target, news } => {
                self.apply_updates(news, cx);
                let news = self.news_for(target, cx);
                ran!(cx, "on-ping-req", target);
                cx.send(target, Message::Ping { serial, behalf: Some(from), news });
            }
            Message::Ack { serial, of, behalf, news } => {
                self.apply_updates(news, cx);
                match behalf.filter(|asker| *asker != cx.me) {
                    // This member only relayed the ping, so forward the ack to the member that requested it.
                    Some(asker) if of != cx.me => {
                        let news = self.news_for(asker, cx);
                        ran!(cx, "relay", asker);
                        cx.send(asker, Message::Ack { serial, of, behalf, news });
                    }
                    _ => self.on_ack(from, Probe { target: of, serial }, cx),
                }
            }
        }
    }

    /// Ends the current probe, unless the ack is for an earlier probe.
    fn on_ack(&mut self, from: NodeId, answered: Probe, cx: &mut Context) {
        if self.prober.open != Some(answered) {
            return;
        }
        ran!(cx, "on-ack");
        self.prober.open = None;
        cx.cancel_timer(Timer::NoAnswer);
        ran!(cx, "improve", self.health);
        self.health = self.health.saturating_sub(1);
        if let Some(peer) = self.peers.get_mut(&answered.target) {
            peer.heard = cx.now;
        }
        if from != answered.target {
            narrate!(cx, story::HEARD_THROUGH, from, answered.target);
        }
    }
}
