//! The outside judges of the services labs.

use super::judge::{Judge, Ruling};
use super::schedule::Run;
use super::witness::{DEATHS, arrived, fact, has_been_calm_for, lines};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Operation, Outcome};
use std::collections::{BTreeMap, BTreeSet};

const TRACED: Judge = Judge { reads_trace: true, ..Judge::NONE };

pub const JUDGES: &[Judge] = &[
    Judge {
        lab: "rpc",
        clients: &["customer"],
        variants: &[&[("semantics", 0)], &[("semantics", 3), ("again", 1)], &[("rate", 0)]],
        // The first call after a crash of the server is refused.
        final_reads: |cast| {
            cast.with("customer")
                .iter()
                .flat_map(|it| [*it; 2])
                .map(|it| run_command(it, "paid", &[]))
                .collect()
        },
        rule: Some(payments),
        ..Judge::NONE
    },
    Judge {
        lab: "messaging",
        clients: &["shop", "packer"],
        variants: &[
            &[("rate", 0)],
            &[("broken", 3), ("tries", 2)],
            &[("deduplication", 2), ("rate", 0)],
            &[("before", 1), ("rate", 0)],
        ],
        final_reads: |cast| vec![run_command(cast.with("shop")[0], "order", &[("customer", "ann")])],
        rule: Some(parcels),
        ..TRACED
    },
    Judge {
        lab: "deployment",
        clients: &["crowd"],
        variants: &[
            &[("strategy", 3), ("bad", 1_000), ("sample", 3)],
            &[("strategy", 4)],
            &[("by_itself", 0)],
            &[("grace", 1_000), ("rate", 3_000)],
        ],
        rule: Some(rollout),
        ..TRACED
    },
    Judge {
        lab: "tracing",
        clients: &["customer"],
        variants: &[&[("tail", 1)], &[("rate", 3_000), ("work", 100_000)]],
        rule: Some(trace_ids),
        ..TRACED
    },
    Judge {
        lab: "retries",
        clients: &["crowd", "client"],
        variants: &[&[("contend", 1)], &[("layers", 3), ("breaker", 3)], &[("skip", 1)], &[("wait", 0)]],
        rule: Some(|run| if run.setting("contend") == 1 { row_versions(run) } else { probes(run) }),
        ..TRACED
    },
    Judge {
        lab: "load-balancing",
        clients: &["client"],
        variants: &[&[("choice", 1)], &[("choice", 2)], &[("slow", 5)]],
        rule: Some(replies),
        ..TRACED
    },
];

/// Every reply gives the customer's total, which must lie between what was confirmed and what was ordered.
fn payments(run: &Run) -> Vec<Ruling> {
    let is_once = run.setting("semantics") == 3 || run.setting("semantics") == 2 && run.setting("again") == 0;
    let (mut rulings, mut accounts) = (Vec::new(), BTreeMap::new());
    for call in run.world.client_operations().iter() {
        let (confirmed, ordered) = accounts.entry(call.client).or_insert((0, 0));
        let price = if call.f == "pay" { 40 } else { 0 };
        *ordered += price;
        let Some((at, Outcome::Ok(Some(total)))) = &call.ended else { continue };
        let total: u32 = total.parse().expect("a reply is an amount");
        let why = format!("€{total} at {at} µs, with €{confirmed} confirmed and €{ordered} ordered");
        if total < *confirmed + price {
            rulings.push(Ruling::Broken(&["Durability", "Returned Means Done"], why));
        } else if total > *ordered && is_once {
            rulings.push(Ruling::Broken(&["At Most Once"], why));
        }
        *confirmed = total;
    }
    rulings
}

/// Compares the customers' orders with the parcels that they get, and the orders that were returned as dead letters.
fn parcels(run: &Run) -> Vec<Ruling> {
    let (mut rulings, mut open, mut shipped) = (Vec::new(), Vec::new(), BTreeSet::new());
    let mut is_shipped_twice = false;
    for (_, told) in lines(run) {
        match told.line.id {
            "messaging.takes" => open.push((fact(told, 1), told.when.at)),
            id @ ("messaging.packs"
            | "messaging.ships"
            | "messaging.ships-without-id"
            | "messaging.sets-aside") => {
                open.retain(|(order, _)| *order != fact(told, 1));
                is_shipped_twice |= id.contains("ships") && !shipped.insert(fact(told, 1));
            }
            _ => {}
        }
    }
    rulings.push(if is_shipped_twice {
        Ruling::Broken(&["Shipped Only Once"], "a customer got two lamps".to_owned())
    } else {
        Ruling::Kept("Shipped Only Once")
    });
    let overdue = open.iter().find(|(_, at)| at + 30_000_000 <= run.world.when().at);
    match overdue.filter(|_| has_been_calm_for(run, 30)) {
        Some((order, _)) => {
            let why = format!("order {order} never came");
            if run.claims("Every Order Ends") {
                rulings.push(Ruling::Broken(&["Every Order Ends"], why.clone()));
            }
            // Without these rules, an order can be stuck although a node still has it.
            if run.setting("stable") == 1 && run.setting("again") == 1 {
                rulings.push(Ruling::Broken(&["No Order Is Lost", "Durability"], why));
            }
        }
        None if open.is_empty() && run.setting("again") == 1 => {
            rulings.push(Ruling::Kept("Every Order Ends"));
        }
        None => {}
    }
    rulings
}

/// Until the first fault, only a bug can make a user's request fail. The servers are the database's clients.
fn rollout(run: &Run) -> Vec<Ruling> {
    let fault = run.trace.inputs.iter().find(|it| it.applied && !matches!(it.input, Input::Command { .. }));
    let calm_until = fault.map_or(u64::MAX, |fault| fault.when.at);
    let mut rulings = vec![match run.told("deployment.cannot-read").next() {
        Some(told) => Ruling::Broken(&["Old Reads New"], format!("a read failed at {}", told.when)),
        None => Ruling::Kept("Old Reads New"),
    }];
    if let Some(told) = run.told("deployment.no-answer").find(|told| told.when.at < calm_until) {
        rulings.push(Ruling::Broken(
            &["Nothing Is Broken Off"],
            format!("a request timed out at {}", told.when),
        ));
    }
    let has_failed =
        |request: &&Operation| matches!(request.ended, Some((at, Outcome::Fail(_))) if at < calm_until);
    let is_flawless = run.setting("bad") + run.setting("noise") == 0 && run.setting("strategy") != 0;
    if let Some(request) = run.world.client_operations().iter().find(has_failed).filter(|_| is_flawless) {
        rulings.push(Ruling::Broken(
            &["Nothing Is Broken Off", "Old Reads New", "Enough Servers"],
            format!("{request:?}"),
        ));
    }
    rulings
}

/// Compares the headers of the calls that belong to one order.
fn trace_ids(run: &Run) -> Vec<Ruling> {
    let mut traces = BTreeMap::new();
    let mut headers = arrived(run).filter_map(|message| message.label.split_once(", trace "));
    vec![match headers.find(|(order, trace)| *traces.entry(*order).or_insert(*trace) != *trace) {
        Some((order, _)) => Ruling::Broken(&["One Order, One Trace"], format!("{order} has two traces")),
        None => Ruling::Kept("One Order, One Trace"),
    }]
}

/// Only one compare-and-set can succeed on each version of the row.
fn row_versions(run: &Run) -> Vec<Ruling> {
    let confirmations = arrived(run).filter(|reply| &*reply.label == "row updated");
    let believed = confirmations.filter(|reply| {
        run.told("retries.changes").any(|told| {
            told.event
                .and_then(|event| run.trace.message_received_by(event))
                .is_some_and(|it| it.name == reply.name)
        })
    });
    let mut replaced = BTreeSet::new();
    let writes = believed.filter_map(|reply| run.trace.message_received_by(reply.sent_by));
    writes
        .filter(|write| !replaced.insert(write.label.clone()))
        .map(|write| Ruling::Broken(&["Durability"], format!("{} succeeded twice", write.label)))
        .collect()
}

/// Counts the calls that a caller sends while its breaker is half-open.
fn probes(run: &Run) -> Vec<Ruling> {
    let mut sent = BTreeMap::new();
    for (caller, told) in lines(run) {
        match told.line.id {
            "retries.half-open" => {
                sent.insert(caller, 0);
            }
            "retries.orders" | "retries.tries-again" => {
                sent.entry(caller).and_modify(|calls| *calls += 1);
            }
            id if ["retries.closes", "retries.reopens"].contains(&id) || DEATHS.contains(&id) => {
                sent.remove(&caller);
            }
            _ => {}
        }
        if sent.get(&caller) > Some(&1) {
            return vec![Ruling::Broken(&["One Probe"], format!("a second probe left at {}", told.when))];
        }
    }
    Vec::new()
}

/// A client that stays up gets exactly one reply to each request, unless its connection breaks.
fn replies(run: &Run) -> Vec<Ruling> {
    let (mut rulings, mut answered) = (Vec::new(), BTreeSet::new());
    for reply in arrived(run).filter(|it| run.world.node_names()[it.name.to.index()].starts_with('c')) {
        if let Some((_, serial)) = reply.label.rsplit_once(' ')
            && !answered.insert((reply.name.to, serial))
        {
            rulings.push(Ruling::Broken(&["Answered Once"], format!("request {serial} got two replies")));
        }
    }
    let deaths = lines(run).filter(|(_, told)| DEATHS.contains(&told.line.id));
    let died: BTreeMap<_, _> = deaths.map(|(node, told)| (node, told.when.at)).collect();
    let is_forgotten = |request: &&Operation| {
        request.ended.is_none()
            && died.get(&request.client) < Some(&request.invoked)
            && request.invoked + 8_000_000 <= run.world.when().at
    };
    if run.claims("Nobody Is Forgotten") && has_been_calm_for(run, 8) {
        rulings.push(match run.world.client_operations().iter().find(is_forgotten) {
            Some(request) => Ruling::Broken(&["Nobody Is Forgotten"], format!("{request:?}")),
            None => Ruling::Kept("Nobody Is Forgotten"),
        });
    }
    rulings
}
