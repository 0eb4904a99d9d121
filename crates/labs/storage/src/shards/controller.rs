//! The controller decides which group owns which shard. No data passes through it.

use super::map::{Configuration, Key};
use super::{Change, Config, Context, Message, Timer, story};
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub struct Controller {
    /// All configurations in order, because a group that has fallen behind must not skip any.
    pub history: Rc<Vec<Rc<Configuration>>>,
    /// For each group, the number of the latest configuration that it has finished.
    done: Vec<u32>,
}

impl Controller {
    pub fn new(first: &Rc<Configuration>, config: &Config) -> Self {
        Controller { history: Rc::new(vec![first.clone()]), done: vec![1; config.groups as usize] }
    }
}

pub fn reconfigure(change: Change, cx: &mut Context) {
    let mut next = draft(cx);
    let is_member = |group: NodeId| next.members.contains(&group);
    match change {
        Change::Join(group) if is_member(group) => return narrate!(cx, story::ALREADY_MEMBER; group),
        Change::Leave(group) if !is_member(group) => return narrate!(cx, story::NO_MEMBER; group),
        Change::Leave(group) if next.members.len() == 1 => return narrate!(cx, story::LAST_MEMBER; group),
        Change::Join(group) => {
            next.members.push(group);
            let moves = next.rebalance();
            ran!(cx, "rebalance", moves => story::JOINS; group, next.number, moves, next.shards.len() as u32);
        }
        Change::Leave(group) => {
            next.members.retain(|member| *member != group);
            let moves = next.rebalance();
            ran!(cx, "rebalance", moves);
            narrate!(cx, story::LEAVES; group, next.number, moves, next.shards.len() as u32);
        }
        Change::Move(key, to) => {
            let shard = next.shard_of(key);
            if shard.owner == to {
                return narrate!(cx, story::ALREADY_OWNER; to, shard.range.to_string());
            }
            if !is_member(to) {
                next.members.push(to);
            }
            ran!(cx, "move", to);
            next.assign(key, to);
            narrate!(cx, story::MOVES; next.number, shard.range.to_string(), shard.owner, to);
        }
        Change::Split(at) => {
            let Some([low, high]) = next.split(at) else {
                return narrate!(cx, story::CANNOT_SPLIT; at.to_string());
            };
            ran!(cx, "split" => story::SPLITS; next.number, low.to_string(), high.to_string());
        }
    }
    publish(next, cx);
}

/// Splits a busy shard. That alone takes no load off its owner, so the upper half goes to the other group with
/// the fewest shards.
pub fn on_hot(from: NodeId, at: Key, cx: &mut Context) {
    let mut next = draft(cx);
    let others = next.members.iter().copied().filter(|group| *group != from);
    if let Some(to) = others.min_by_key(|group| next.count(*group))
        && next.shard_of(at).owner == from
        && let Some([low, high]) = next.split(at)
    {
        ran!(cx, "split-hot", to);
        next.assign(at, to);
        ran!(cx, "publish-split" => story::SPLITS_HOT; next.number, low.to_string(), high.to_string(), to);
        publish(next, cx);
    }
}

fn draft(cx: &Context) -> Configuration {
    let latest = cx.disk.configuration();
    Configuration { number: latest.number + 1, ..Configuration::clone(latest) }
}

fn publish(next: Configuration, cx: &mut Context) {
    ran!(cx, "publish", next.number);
    Rc::make_mut(&mut cx.disk.controller().history).push(Rc::new(next));
    announce(cx);
}

/// Sends each group that is behind the configuration that it needs next.
pub fn announce(cx: &mut Context) {
    for group in cx.config.group_ids() {
        send_next(group, cx);
    }
}

pub fn on_done(group: NodeId, number: u32, cx: &mut Context) {
    let done = &mut cx.disk.controller().done[group.index() - 1];
    if number > *done {
        *done = number;
        ran!(cx, "on-done", number);
        send_next(group, cx);
        let latest = cx.disk.configuration().number;
        if cx.disk.controller().done.iter().all(|done| *done == latest) {
            cx.cancel_timer(Timer::Retry);
            narrate!(cx, story::SETTLED; latest);
        }
    }
}

fn send_next(group: NodeId, cx: &mut Context) {
    let Controller { history, done } = cx.disk.controller();
    if let Some(next) = history.get(done[group.index() - 1] as usize).cloned() {
        ran!(cx, "send-next");
        cx.send(group, Message::Configure(next));
        cx.set_timer(Timer::Retry, cx.config.timeout);
    }
}
