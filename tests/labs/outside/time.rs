//! The outside judges of the time labs.

use super::judge::{Judge, Ruling};
use super::observed::{broken_by, number, overdue, rule_on, text};
use super::schedule::Run;
use netsplit_kit::script::run_command;
use netsplit_sim::{DeliveryStatus, EventKind, MS, NodeId};
use std::collections::{BTreeMap, BTreeSet};

const TRACED: Judge = Judge { reads_trace: true, ..Judge::NONE };
const QUIET: (&str, i64) = ("rate", 0);

pub const JUDGES: &[Judge] = &[
    Judge {
        lab: "broadcast",
        clients: &["member"],
        variants: &[&[QUIET, ("order", 1)], &[QUIET, ("order", 3)], &[QUIET, ("order", 4)]],
        rule: Some(chats_are_in_order),
        ..TRACED
    },
    Judge {
        lab: "clock-sync",
        clients: &["computer"],
        variants: &[
            &[("adjust", 1)],
            &[("least", 30_000)],
            &[("method", 1), ("sources", 3), ("processing", 5_000)],
        ],
        rule: Some(logs_are_timely),
        ..TRACED
    },
    Judge {
        lab: "clocks",
        clients: &["process"],
        variants: &[&[QUIET]],
        final_reads: |cast| cast.all().map(|node| run_command(node, "add", &[("item", "salt")])).collect(),
        rule: Some(|run| timestamps_grow(run).into_iter().chain(carts_keep_items(run)).collect()),
        ..TRACED
    },
    Judge {
        lab: "snapshots",
        variants: &[&[("by_hand", 1)], &[QUIET, ("every", 0)]],
        final_reads: |cast| cast.all().map(|bank| run_command(bank, "record", &[])).collect(),
        rule: Some(money_is_conserved),
        ..TRACED
    },
];

/// Users tell messages apart by their texts, so only texts that were sent once are judged.
fn chats_are_in_order(run: &Run) -> Vec<Ruling> {
    let sent: Vec<_> = run.told("broadcast.broadcasts").map(|told| (text(told, 1), told.node)).collect();
    let mut chats = BTreeMap::<Option<NodeId>, Vec<usize>>::new();
    let (mut causes, is_total) = (BTreeSet::<(usize, usize)>::new(), run.claims("Total Order"));
    for told in run.trace.story.iter() {
        let is_own = told.line.id == "broadcast.broadcasts" && !is_total;
        if is_own || told.line.id.starts_with("broadcast.delivers") || told.line.id == "broadcast.releases" {
            let (chat, words) = (chats.entry(told.node).or_default(), text(told, 1));
            let mut same = (0..sent.len()).filter(|post| sent[*post].0 == words);
            let (Some(post), None) = (same.next(), same.next()) else { continue };
            if is_own {
                causes.extend(chat.iter().map(|cause| (*cause, post)));
            } else if is_total || told.node != sent[post].1 {
                // Only under a total order does the story tell when a sender first delivers its own message.
                chat.push(post);
            }
        }
    }
    let (mut before, mut twice) = (BTreeSet::<(usize, usize)>::new(), None);
    for chat in chats.values() {
        for (place, post) in chat.iter().enumerate() {
            if chat[..place].contains(post) {
                twice = Some(&sent[*post]);
            } else {
                before.extend(chat[..place].iter().map(|earlier| (*earlier, *post)));
            }
        }
    }
    let pair = |is_wrong: &dyn Fn(usize, usize) -> bool| {
        before.iter().find(|(a, b)| is_wrong(*a, *b)).map(|(a, b)| (&sent[*a], &sent[*b]))
    };
    let members = (0..run.setting("members") as u16).map(|member| Some(NodeId(member)));
    let lacks = |member: Option<NodeId>, post: usize| {
        member != sent[post].1 && chats.get(&member).is_none_or(|it| !it.contains(&post))
    };
    // Only the commands' messages, whose texts are m1 to m99, are old enough to be overdue.
    let mut commanded = chats.values().flatten().filter(|post| sent[**post].0.starts_with("“m"));
    let missed = commanded.find(|post| members.clone().any(|member| lacks(member, **post)));
    let are_all_up = run.world.frame().nodes.iter().all(|node| node.health == netsplit_sim::Health::Up);
    [
        broken_by(run, &["Integrity"], twice),
        broken_by(run, &["FIFO Order"], pair(&|a, b| sent[a].1 == sent[b].1 && a > b)),
        broken_by(run, &["Causal Order"], pair(&|a, b| causes.contains(&(b, a)))),
        broken_by(run, &["Total Order"], pair(&|a, b| before.contains(&(b, a)))),
        overdue(run, &["Agreement"], missed.filter(|_| are_all_up)),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn logs_are_timely(run: &Run) -> Vec<Ruling> {
    let mut leases = BTreeMap::new();
    let late = run.trace.story.iter().find(|told| {
        if told.line.id == "clock-sync.takes-lease" {
            leases.insert(told.node, told.when.at + 500 * MS);
        }
        told.line.id.starts_with("clock-sync.logs") && told.when.at > leases[&told.node]
    });
    let backwards = broken_by(run, &["Time Goes Forward"], run.told("clock-sync.logs-out-of-order").next());
    rule_on(run, &["No Work After Expiry"], late).into_iter().chain(backwards).collect()
}

fn timestamps_grow(run: &Run) -> Option<Ruling> {
    let mut latest = BTreeMap::new();
    let mut events =
        run.trace.events.iter().filter(|it| !matches!(it.kind, EventKind::Start | EventKind::Blocked));
    let wrong = events.find(|event| {
        let message =
            if let EventKind::Deliver(it) = event.kind { run.trace.messages.get(it as usize) } else { None };
        let sending = message.and_then(|message| run.trace.events.get(message.sent_by as usize - 1));
        let mut causes = latest.insert(event.node, *event).into_iter().chain(sending);
        causes.any(|cause| cause.displayed_logical_clock().lamport >= event.displayed_logical_clock().lamport)
    });
    rule_on(run, &["Clock Condition"], wrong)
}

/// An item stays in the cart that it was added to, unless a client has removed it from some cart.
fn carts_keep_items(run: &Run) -> Option<Ruling> {
    let (mut added, mut removed) = (Vec::new(), Vec::new());
    let wrong = run.trace.story.iter().find(|told| {
        if told.line.id.starts_with("clocks.takes") {
            removed.push(text(told, 1));
        }
        if !told.line.id.starts_with("clocks.puts") {
            return false;
        }
        added.push((told.node, text(told, 1)));
        let cart = text(told, told.line.args.len() - 1);
        added.iter().any(|(at, item)| *at == told.node && !removed.contains(item) && !cart.contains(item))
    });
    broken_by(run, &["No Write Lost"], wrong)
}

fn money_is_conserved(run: &Run) -> Vec<Ruling> {
    let (mut balances, mut destroyed) = (BTreeMap::new(), 0_u64);
    for told in run.trace.story.iter() {
        let balance = balances.entry(told.node).or_insert(100_u64);
        match told.line.id {
            "snapshots.pays" => *balance -= number(told, 2),
            "snapshots.receives" | "snapshots.catches" => *balance += number(told, 2),
            "world.wiped" => destroyed += std::mem::take(balance),
            _ => {}
        }
    }
    let total = 100 * run.setting("banks") as u64;
    let wrong = run.told("snapshots.complete").find(|told| number(told, 2) != total);
    // Unless another fault makes up for it, the final snapshot lacks whatever was lost.
    let is_exact = run.setting("fifo") == 1 && run.setting("markers_first") == 1;
    let is_lost = run.trace.messages.iter().any(|message| matches!(message.fate, DeliveryStatus::Lost(_)));
    [
        rule_on(run, &["Durability"], (destroyed > 0).then_some(destroyed)),
        rule_on(run, &["Money Adds Up"], wrong),
        overdue(
            run,
            &["Money Adds Up", "Termination"],
            (is_exact && (is_lost || destroyed > 0)).then_some("a loss"),
        ),
    ]
    .into_iter()
    .flatten()
    .collect()
}
