//! Who the servers are, and how that changes (§3, at its end): a command in slot i names the members from slot i + α on. A leader is never
//! further ahead, so it always knows whose majority a slot needs.

use super::disk::Command;
use super::message::Message;
use super::server::{Role, Server};
use super::{Context, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{SortedMap, narrate};
use serde::Serialize;

/// Who the members are, by the slot from which on.
#[derive(Clone, Debug, Serialize)]
pub struct Members(SortedMap<u64, Tally>);

impl Members {
    /// These, from the first slot on.
    pub fn starting(members: Tally) -> Self {
        Members([(1, members)].into_iter().collect())
    }

    /// Who chooses what a slot holds.
    pub fn at(&self, slot: u64) -> Tally {
        let last = self.0.iter().rev().find(|(from, _)| *from <= slot);
        last.map_or_else(Tally::default, |(_, members)| *members)
    }

    /// From which slot on the newest members are in force.
    pub fn newest_from_slot(&self) -> u64 {
        self.0.iter().last().map_or(0, |(from, _)| *from)
    }

    /// Everybody who has a say in a slot from this one on.
    pub fn from(&self, slot: u64) -> Tally {
        let later = self.0.iter().filter(|(from, _)| *from > slot);
        later.fold(self.at(slot), |all, (_, members)| all.union(*members))
    }
}

impl Server {
    /// Somebody wants other members.
    pub fn on_reconfigure(&mut self, members: Tally, cx: &mut Context) {
        if let Role::Leader(leader) = &mut self.role {
            leader.requests.push_back(Command::Members(members));
            self.propose(cx);
        } else {
            narrate!(cx, story::CANNOT_CHANGE);
        }
    }

    /// A server that isn't a member keeps asking what has been chosen. It might have become one and missed the news,
    /// and if the old members have left, no leader will ever tell it.
    pub(super) fn poll_members(&self, cx: &mut Context) {
        let members: Vec<_> = self.others(cx).collect();
        if let Some(member) = cx.random_choice(&members) {
            cx.send(*member, Message::Lacks { slot: cx.disk.first_unknown_slot() });
        }
    }

    /// The command in this slot names other members.
    pub(super) fn change_members(&mut self, slot: u64, members: Tally, cx: &mut Context) {
        let from = slot + if cx.config.staged { cx.config.window } else { 1 };
        self.members.0.insert(from, members);
        if matches!(self.role, Role::Leader(_)) {
            narrate!(cx, story::MEMBERS, members, from);
            self.announce_leadership(cx);
        }
    }
}
