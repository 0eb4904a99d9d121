//! Clients of a service in which one node answers for all: they are sent on to it, and look for it when it is silent.

use super::{Client, ClientBehaviour, NO_LEADER, REDIRECTS, RequestReason};
use crate::kv::{RequestId, Response};
use netsplit_sim::{Context, Micros, NodeId, Protocol, narrate};
use serde::Serialize;
use std::borrow::BorrowMut;

/// A client that knows of no leader asks again after this part of its patience.
const HASTE: Micros = 5;

/// Who answered last, or was named as the leader: whom a client asks first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct KnownLeader(pub Option<NodeId>);

/// What a client is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// It is done, with this response.
    Done(Response),
    /// Ask the leader, if I know it.
    NotLeader(Option<NodeId>),
}

/// What a server that does not lead answers a client.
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

    /// A server has answered.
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

    /// Asks any other server than the one that did not answer.
    pub fn ask_another(&mut self, cx: &mut Context<P>) {
        let other = cx.random_node(P::workload(cx.config).servers, self.asked);
        self.remember(None);
        if self.why == RequestReason::Asks {
            self.why = RequestReason::Silence;
        }
        self.ask(other, cx);
    }
}
