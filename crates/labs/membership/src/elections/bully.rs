//! The Bully algorithm: a process wins if no higher process answers in time.

use super::{Context, Message, Process, Timer, story};
use netsplit_sim::{NodeId, narrate};

impl Process {
    /// Starts an election by asking every higher process. There is no need to ask if the only one is the leader
    /// that this process believes to have crashed.
    pub(super) fn challenge_higher(&mut self, suspected: Option<NodeId>, cx: &mut Context) {
        let higher: Vec<NodeId> = cx.config.all().filter(|other| *other > cx.me).collect();
        if higher.iter().all(|other| Some(*other) == suspected) {
            narrate!(cx, story::WINS_AS_HIGHEST);
            return self.announce(cx);
        }
        match higher[..] {
            [only] => narrate!(cx, story::CHALLENGES_ONE, only),
            [ref others @ .., last] => narrate!(cx, story::CHALLENGES, story::names(others), last),
            [] => {}
        }
        self.change_to(Process::Candidate, cx);
        for other in higher {
            cx.send(other, Message::Election);
        }
    }

    /// Tells a lower process to stand back, and takes over its election.
    pub(super) fn on_election(&mut self, from: NodeId, cx: &mut Context) {
        narrate!(cx, story::ANSWERS, from);
        cx.send(from, Message::Ok);
        if *self == Process::Leader {
            cx.send(from, Message::Coordinator);
        } else if !self.is_in_election() {
            self.challenge_higher(None, cx);
        }
    }

    /// Gives up, because a higher process is running.
    pub(super) fn on_ok(&mut self, from: NodeId, cx: &mut Context) {
        match *self {
            Process::Candidate => {
                narrate!(cx, story::STANDS_BACK, from);
                self.change_to(Process::Outranked(from), cx);
            }
            Process::Outranked(known) => *self = Process::Outranked(known.max(from)),
            Process::Leader => narrate!(cx, story::LATE_OK, from),
            Process::Undecided | Process::Follower(_) => {}
        }
    }

    /// Concludes that all higher processes have crashed. Only a synchronous system justifies this.
    pub(super) fn on_no_answer(&mut self, cx: &mut Context) {
        narrate!(cx, story::WINS_UNANSWERED);
        self.announce(cx);
    }

    /// Starts again, because the process that took over must have crashed.
    pub(super) fn on_no_announcement(&mut self, cx: &mut Context) {
        narrate!(cx, story::TRIES_AGAIN);
        self.challenge_higher(None, cx);
    }

    /// Treats a heartbeat as a repeated announcement, unless this process follows a higher leader. That is how
    /// the two sides of a partition reunite.
    pub(super) fn on_heartbeat(&mut self, from: NodeId, cx: &mut Context) {
        if self.leader(cx.me).is_none_or(|leader| leader <= from) {
            self.follow(from, cx);
        }
    }

    fn announce(&mut self, cx: &mut Context) {
        self.change_to(Process::Leader, cx);
        send_to_lower(Message::Coordinator, cx);
    }
}

pub(super) fn send_heartbeats(cx: &mut Context) {
    cx.set_timer(Timer::Heartbeat, cx.config.heartbeat_period());
    send_to_lower(Message::Heartbeat, cx);
}

fn send_to_lower(message: Message, cx: &mut Context) {
    for lower in (0..cx.me.0).map(NodeId) {
        cx.send(lower, message);
    }
}
