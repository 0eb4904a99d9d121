//! Clients of a leader-based service. They follow redirects to the leader and try another server after a
//! timeout.

use super::{Client, ClientBehaviour, NO_LEADER, REDIRECTS, RequestReason};
use crate::kv::{RequestId, Response};
use netsplit_sim::{Context, Micros, NodeId, Protocol, narrate};
use serde::Serialize;
use std::borrow::BorrowMut;

/// A client that is turned away without a leader hint waits for its timeout divided by this value, then tries
/// again.
const HASTE: Micros = 5;

/// The server that a client tries first: the last server to reply or to be named as the leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct KnownLeader(pub Option<NodeId>);

/// A server's reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    Done(Response),
    /// The server isn't the leader. Includes the leader's id, if the server knows it.
    NotLeader(Option<NodeId>),
}

/// Returns the reply of a server that isn't the leader, and narrates it.
pub fn not_leader<P: Protocol>(client: NodeId, leader: Option<NodeId>, cx: &mut Context<P>) -> Answer {
    match leader {
        Some(leader) => narrate!(cx, REDIRECTS, client, leader),
        None => narrate!(cx, NO_LEADER, client),
    }
    Answer::NotLeader(leader)
}

impl<P: ClientBehaviour<Memory: BorrowMut<KnownLeader>>> Client<P> {
    fn remember(&mut self, leader: Option<NodeId>) {
        *self.memory.borrow_mut() = KnownLeader(leader);
    }

    pub fn on_answer(&mut self, from: NodeId, origin: RequestId, answer: Answer, cx: &mut Context<P>) {
        if self.outstanding_for(origin).is_none() {
            return;
        }
        match answer {
            Answer::Done(response) => {
                self.remember(Some(from));
                self.on_done(from, &response, cx);
            }
            Answer::NotLeader(hint) if self.asked == Some(from) => self.on_sent_away(hint, cx),
            Answer::NotLeader(_) => {}
        }
    }

    fn on_sent_away(&mut self, hint: Option<NodeId>, cx: &mut Context<P>) {
        self.remember(hint);
        if let Some(leader) = hint {
            self.why = RequestReason::Asks;
            self.ask(leader, cx);
        } else {
            self.why = RequestReason::TurnedAway;
            cx.set_timer(P::PATIENCE, P::workload(cx.config).patience / HASTE);
        }
    }

    /// Resends the request to a random server other than the one tried last.
    pub fn ask_another(&mut self, cx: &mut Context<P>) {
        let other = cx.random_node(P::workload(cx.config).servers, self.asked);
        self.remember(None);
        if self.why == RequestReason::Asks {
            self.why = RequestReason::Silence;
        }
        self.ask(other, cx);
    }
}
