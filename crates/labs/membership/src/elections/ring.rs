//! Chang and Roberts 1979: numbers travel one way round a ring, and only the highest gets all the way.

use super::{Context, Message, Process, number, story};
use netsplit_sim::{NodeId, narrate, ran};
use std::cmp::Ordering;

impl Process {
    pub(super) fn start_ring_election(&mut self, cx: &mut Context) {
        narrate!(cx, story::STARTS_RING, cx.config.successor(cx.me));
        self.stand(cx);
    }

    /// Forwards a higher number, replaces or discards a lower one, and wins if its own number has come back.
    pub(super) fn on_candidate(&mut self, candidate: NodeId, cx: &mut Context) {
        ran!(cx, "on-candidate", number(candidate));
        ran!(cx, "compare", number(cx.me));
        match candidate.cmp(&cx.me) {
            Ordering::Greater => {
                ran!(cx, "outranked" => story::FORWARDS, number(candidate));
                self.change_to(Process::Outranked(candidate), cx);
                ran!(cx, "forward");
                pass_on(Message::Candidate(candidate), cx);
            }
            Ordering::Less if !cx.config.discard => {
                ran!(cx, "discard" => story::FORWARDS_LOWER, number(candidate));
                pass_on(Message::Candidate(candidate), cx);
            }
            Ordering::Less if self.is_in_election() => {
                ran!(cx, "discard" => story::DISCARDS, number(candidate));
            }
            Ordering::Less => {
                ran!(cx, "discard");
                ran!(cx, "replace" => story::REPLACES, number(candidate));
                self.stand(cx);
            }
            Ordering::Equal => {
                ran!(cx, "win-ring" => story::WINS_RING);
                self.change_to(Process::Leader, cx);
                ran!(cx, "announce-ring");
                pass_on(Message::Elected(cx.me), cx);
            }
        }
    }

    /// Records the winner, and passes the news on until it is back where it began.
    pub(super) fn on_elected(&mut self, winner: NodeId, cx: &mut Context) {
        ran!(cx, "on-elected", number(winner));
        ran!(cx, "check-elected", number(cx.me));
        if winner != cx.me {
            ran!(cx, "follow-winner");
            self.follow(winner, cx);
            ran!(cx, "forward-elected");
            pass_on(Message::Elected(winner), cx);
        }
    }

    fn stand(&mut self, cx: &mut Context) {
        ran!(cx, "participate");
        self.change_to(Process::Candidate, cx);
        ran!(cx, "stand", number(cx.me));
        pass_on(Message::Candidate(cx.me), cx);
    }
}

fn pass_on(message: Message, cx: &mut Context) {
    cx.send(cx.config.successor(cx.me), message);
}
