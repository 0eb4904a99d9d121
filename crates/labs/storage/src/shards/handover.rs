//! Moves a shard: the old owner freezes it and sends it, the new owner installs it, and the old owner deletes it.

use super::map::{Configuration, Range, Shard};
use super::message::Handover;
use super::{CONTROLLER, Context, Message, Timer, story};
use netsplit_sim::{NodeId, SortedMap, narrate, ran};
use std::rc::Rc;

/// A group takes the configurations one at a time and in order, so that both ends of a hand-over agree on it.
pub fn on_configuration(next: Rc<Configuration>, cx: &mut Context) {
    ran!(cx, "on-configuration", next.number);
    ran!(cx, "check-next", cx.disk.configuration().number);
    let group = cx.disk.group();
    if next.number == group.configuration.number + 1 && !group.is_migrating() {
        let previous = std::mem::replace(&mut group.configuration, next);
        ran!(cx, "adopt");
        for shard in &cx.disk.configuration().clone().shards {
            let old_owner = previous.shard_of(shard.range.first).owner;
            if old_owner == cx.me && shard.owner != cx.me {
                ran!(cx, "lose", shard.range.to_string());
                give_up(*shard, cx);
            } else if old_owner != cx.me && shard.owner == cx.me {
                ran!(cx, "await", shard.range.to_string());
                cx.disk.group().incoming.push(shard.range);
            }
        }
    }
    ran!(cx, "report-configuration");
    report_if_done(cx);
}

fn give_up(Shard { range, owner: to }: Shard, cx: &mut Context) {
    let group = cx.disk.group();
    let data = group.data.iter().filter(|(key, _)| range.contains(*key)).cloned().collect();
    let executed = if cx.config.table { group.executed.clone() } else { SortedMap::default() };
    let shard = Rc::new(Handover { number: group.configuration.number, range, to, data, executed });
    group.outgoing.push(shard.clone());
    if cx.config.freeze {
        ran!(cx, "freeze" => story::FREEZES, range.to_string(), to);
    } else {
        narrate!(cx, story::COPIES, range.to_string(), to);
    }
    ran!(cx, "hand-over", to);
    send(shard, cx);
}

fn send(shard: Rc<Handover>, cx: &mut Context) {
    cx.send(shard.to, Message::Handover(shard));
    if cx.config.resend {
        cx.set_timer(Timer::Retry, cx.config.timeout);
    }
}

pub fn resend(cx: &mut Context) {
    if cx.config.resend {
        for shard in cx.disk.group().outgoing.clone() {
            ran!(cx, "resend", shard.range.to_string() => story::RESENDS, shard.range.to_string(), shard.to);
            send(shard, cx);
        }
    }
}

/// A shard from an earlier configuration is acknowledged again. One from a later configuration isn't, so that
/// its sender keeps trying.
pub fn on_shard(from: NodeId, shard: &Handover, cx: &mut Context) {
    let current = cx.disk.configuration().number;
    let &Handover { number, range, .. } = shard;
    ran!(cx, "on-shard", number, current);
    if number > current {
        return;
    }
    ran!(cx, "check-shard");
    let group = cx.disk.group();
    if number == current && group.incoming.contains(&range) {
        install(shard, cx);
        narrate!(cx, story::INSTALLS, range.to_string(), from);
        ran!(cx, "report-install");
        report_if_done(cx);
    } else if !cx.config.check_number && group.owns(range.first) {
        install(shard, cx);
        narrate!(cx, story::OVERWRITES, range.to_string(), number);
    } else {
        narrate!(cx, story::IGNORES, range.to_string(), number);
    }
    ran!(cx, "acknowledge");
    cx.send(from, Message::Installed { number, range });
}

fn install(shard: &Handover, cx: &mut Context) {
    ran!(cx, "install", shard.range.to_string());
    ran!(cx, "merge");
    let group = cx.disk.group();
    group.incoming.retain(|range| *range != shard.range);
    group.data.retain(|key, _| !shard.range.contains(*key));
    for (key, value) in &shard.data {
        group.data.insert(*key, value.clone());
        group.latest = Some(*key);
    }
    for (client, serial) in &shard.executed {
        let known = group.executed.get_or_insert_default(*client);
        *known = (*known).max(*serial);
    }
}

/// Until this acknowledgement arrives, the old owner might have the only copy.
pub fn on_installed(number: u32, range: Range, cx: &mut Context) {
    let group = cx.disk.group();
    let Some(place) = group.outgoing.iter().position(|sent| (sent.number, sent.range) == (number, range))
    else {
        return;
    };
    group.outgoing.remove(place);
    group.data.retain(|key, _| !range.contains(*key));
    if group.outgoing.is_empty() {
        cx.cancel_timer(Timer::Retry);
    }
    ran!(cx, "on-installed", number, range.to_string());
    ran!(cx, "delete" => story::DELETES, range.to_string());
    report_if_done(cx);
}

fn report_if_done(cx: &mut Context) {
    ran!(cx, "report");
    if !cx.disk.group().is_migrating() {
        ran!(cx, "finished", cx.disk.configuration().number);
        cx.send(CONTROLLER, Message::Done { number: cx.disk.configuration().number });
    }
}
