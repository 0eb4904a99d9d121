//! The outside judges of the membership labs.

use super::judge::{Judge, Ruling};
use super::schedule::Run;
use super::witness::{DEATHS, fact, has_been_calm_for, lines};
use netsplit_kit::script::run_command;
use netsplit_sim::{NodeId, Value};
use std::collections::{BTreeMap, BTreeSet};

const TRACED: Judge = Judge { reads_trace: true, ..Judge::NONE };

pub const JUDGES: &[Judge] = &[
    Judge {
        lab: "coordination",
        clients: &["client", "publisher"],
        variants: &[&[("pause", 0)], &[("recipe", 1), ("pause", 0)], &[("recipe", 2), ("pause", 0)]],
        final_reads: |cast| {
            let client = cast.with("client")[0];
            vec![if cast.with("publisher").is_empty() {
                run_command(client, "lock", &[("ms", "10")])
            } else {
                run_command(client, "read", &[])
            }]
        },
        rule: Some(|run| if run.setting("recipe") == 2 { configurations(run) } else { locks(run) }),
        ..TRACED
    },
    Judge {
        lab: "mutual-exclusion",
        variants: &[&[("algorithm", 0), ("pause", 0)], &[("algorithm", 1), ("processes", 5)]],
        rule: Some(printer),
        ..TRACED
    },
    Judge {
        lab: "gossip",
        variants: &[
            &[("nodes", 10), ("mode", 1)],
            &[("nodes", 10), ("spread", 1), ("mode", 2)],
            &[("nodes", 10), ("feedback", 1), ("counter", 1)],
            &[("nodes", 10), ("spread", 2), ("retention", 500_000)],
            &[("nodes", 10), ("dead", 3_000)],
        ],
        rule: Some(newest_update),
        ..TRACED
    },
    Judge {
        lab: "elections",
        variants: &[&[("automatic", 0)], &[("processes", 2)], &[("algorithm", 1), ("automatic", 0)]],
        ..Judge::NONE
    },
    Judge {
        lab: "detectors",
        variants: &[&[("members", 2)], &[("method", 1), ("threshold", 1)], &[("method", 2), ("helpers", 0)]],
        ..Judge::NONE
    },
];

/// Fencing tokens must rise, and of two clients that work at the same time, one must turn out to have lost its
/// session.
fn locks(run: &Run) -> Vec<Ruling> {
    let (mut rulings, mut working, mut highest_token) = (Vec::new(), BTreeSet::new(), String::new());
    let mut overlaps: Vec<([NodeId; 2], u64)> = Vec::new();
    for (client, told) in lines(run) {
        let id = told.line.id;
        if id == "coordination.is-lowest" {
            if fact(told, 1) <= highest_token {
                rulings.push(Ruling::Broken(
                    &["Durability", "Request Order"],
                    format!("{} came after {highest_token}", fact(told, 1)),
                ));
            }
            highest_token = fact(told, 1);
        }
        if told.line.has_id_or_milestone("lock acquired") || id.starts_with("coordination.late-grant") {
            overlaps.extend(working.iter().map(|other| ([client, *other], told.when.at)));
            working.insert(client);
        } else if id == "coordination.releases" {
            working.remove(&client);
        } else if id.starts_with("coordination.learns-of") || DEATHS.contains(&id) {
            working.remove(&client);
            overlaps.retain(|(clients, _)| !clients.contains(&client));
        }
    }
    if let Some((_, at)) = overlaps.first().filter(|_| has_been_calm_for(run, 1)) {
        rulings.push(Ruling::Broken(&["One Live Holder"], format!("two clients worked at {at} µs")));
    }
    rulings
}

/// A reader uses only published addresses, and never goes back to an earlier one.
fn configurations(run: &Run) -> Vec<Ruling> {
    let (mut published, mut reached) = (vec!["db1:5001".to_owned()], BTreeMap::new());
    for (client, told) in lines(run) {
        let broken = |properties| vec![Ruling::Broken(properties, format!("see the read at {}", told.when))];
        match told.line.id {
            "coordination.publishes" => published.push(fact(told, 1)),
            "coordination.adopts" if !published.contains(&fact(told, 1)) => {
                return broken(&["Whole Configuration"]);
            }
            "coordination.adopts" => {
                let place: &mut usize = reached.entry(client).or_insert(0);
                let Some(steps) = published[*place..].iter().position(|it| *it == fact(told, 1)) else {
                    return broken(&["Durability"]);
                };
                *place += steps;
            }
            "coordination.not-ready" if published.len() == 1 && !reached.is_empty() => {
                return broken(&["Durability"]);
            }
            _ => {}
        }
    }
    vec![Ruling::Kept("Whole Configuration")]
}

/// Watches who asks for the printer and who uses it.
fn printer(run: &Run) -> Vec<Ruling> {
    let (mut waiting, mut printing) = (BTreeMap::new(), BTreeSet::new());
    let mut exclusion = Ruling::Kept("Mutual Exclusion");
    for (process, told) in lines(run) {
        let id = told.line.id;
        if id.starts_with("mutex.asks") || id == "mutex.awaits-token" {
            waiting.insert(process, told.when.at);
        } else if id.starts_with("mutex.enters") {
            waiting.remove(&process);
            printing.insert(process);
        } else if id == "mutex.leaves" || DEATHS.contains(&id) {
            waiting.remove(&process);
            printing.remove(&process);
        }
        if printing.len() > 1 {
            exclusion =
                Ruling::Broken(&["Mutual Exclusion"], format!("two jobs were mixed at {}", told.when));
        }
    }
    let starved = waiting
        .values()
        .find(|since| **since + 4_000_000 <= run.world.when().at && has_been_calm_for(run, 4));
    vec![
        exclusion,
        starved.map_or(Ruling::Kept("No Starvation"), |since| {
            Ruling::Broken(&["No Starvation"], format!("the request at {since} µs was never granted"))
        }),
    ]
}

/// Unless a client has deleted the item, a final read at some node must return the highest timestamp that a
/// client was given. The lab has no command for reading, so the inspector stands in for one.
fn newest_update(run: &Run) -> Vec<Ruling> {
    if run.told("gossip.deletes").chain(run.told("gossip.erases")).next().is_some() {
        return Vec::new();
    }
    let stamp = |value: &Value| if let Value::Time(stamp) = value { Some(*stamp) } else { None };
    let read =
        |node| stamp(&run.world.inspect_node(node).fields.iter().find(|it| it.name == "timestamp")?.value);
    let written = run.told("gossip.starts").filter_map(|told| stamp(&told.line.args[1])).max();
    let found = (0..run.world.node_names().len()).map(NodeId::from).filter_map(read).max();
    let loss = (found < written)
        .then(|| Ruling::Broken(&["Durability"], format!("{written:?} was written, {found:?} read")));
    loss.into_iter().chain([Ruling::Kept("No Resurrection")]).collect()
}
