//! The outside judges of the storage labs.

use super::judge::{Judge, Ruling, linearizability};
use super::observed::{number, overdue, rule_on, text};
use super::schedule::Run;
use netsplit_kit::lab::Participants;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, NodeId, Operation, Outcome, Panel, Value};
use netsplit_storage::{chord, mapreduce, streams};
use std::collections::{BTreeMap, BTreeSet};

const TRACED: Judge = Judge { reads_trace: true, ..Judge::NONE };

pub const JUDGES: &[Judge] = &[
    // The web servers aren't listed as clients, because look-aside caching doesn't tolerate a writer's crash.
    Judge {
        lab: "caches",
        variants: &[&[("pause", 0)], &[("scheme", 2), ("pause", 0)], &[("scheme", 3), ("pause", 0)]],
        final_reads: |cast| at_each(cast, "web server", "read", &[]),
        rule: Some(prices_are_fresh),
        ..TRACED
    },
    Judge {
        lab: "chord",
        clients: &["node"],
        variants: &[&[("small_ring", 1), ("nodes", 4)]],
        rule: Some(lookups_end_at_the_successor),
        ..TRACED
    },
    Judge {
        lab: "dfs",
        clients: &["client"],
        variants: &[&[("size", 100)], &[("copies", 1), ("size", 100)], &[("spread", 0)], &[("system", 1)]],
        final_reads: |cast| at_each(cast, "client", "read", &[]),
        rule: Some(reads_return_each_line_once),
        ..TRACED
    },
    Judge { lab: "mapreduce", rule: Some(every_word_is_counted), ..TRACED },
    Judge {
        lab: "placement",
        clients: &["client"],
        variants: &[&[("way", 3), ("replicas", 2), ("domain", 1)]],
        final_reads: |cast| at_each(cast, "client", "read", &[("key", "k1")]),
        rule: Some(keys_can_be_read),
        ..Judge::NONE
    },
    Judge {
        lab: "shards",
        clients: &["client"],
        final_reads: |cast| ["K", "L"].map(|key| at_each(cast, "client", "read", &[("key", key)])).concat(),
        rule: Some(|run| Vec::from_iter(linearizability(run, &["Linearizability"]))),
        ..Judge::NONE
    },
    Judge {
        lab: "streams",
        clients: &["source"],
        // These checkpoints go on for long enough to cover a replay of the logs.
        final_reads: |_| vec![run_command(streams::SINK, "checkpoint", &[]); 60],
        rule: Some(sums_are_exact),
        ..TRACED
    },
    Judge {
        lab: "swarm",
        variants: &[&[("together", 0)], &[("riders", 2)], &[("order", 1)]],
        rule: Some(downloads_finish),
        ..TRACED
    },
];

fn at_each(cast: &Participants, role: &str, command: &str, args: &[(&str, &str)]) -> Vec<Input> {
    cast.with(role).into_iter().map(|node| run_command(node, command, args)).collect()
}

fn result(operation: &Operation) -> Option<&str> {
    match &operation.ended {
        Some((_, Outcome::Ok(value))) => Some(value.as_deref().unwrap_or("")),
        _ => None,
    }
}

/// A price is stale if each write of it was followed by another write that ended before the read began.
fn prices_are_fresh(run: &Run) -> Vec<Ruling> {
    // Only once the faults are over is an answer sure to reach its reader.
    let calm = run.lab.about.fault_model.length + 350 * MS..run.world.when().at.saturating_sub(500 * MS);
    let mut writes = vec![("€10".to_owned(), 0, 0)];
    let (mut writing, mut reading) = (BTreeMap::new(), BTreeMap::new());
    for (now, told) in (1_u64..).zip(run.trace.story.iter()) {
        let Some(&Value::Node(web)) = told.line.args.first() else { continue };
        let mut began = None;
        match told.line.id {
            "caches.writes" => {
                writing.insert(web, writes.len());
                writes.push((text(told, 1), now, u64::MAX));
            }
            "caches.written" => writes[writing[&web]].2 = now,
            "caches.reads" | "caches.local-miss" => {
                reading.entry(web).or_insert((now, told.when.at));
            }
            "caches.local-hit" => began = Some(now),
            "caches.hit" | "caches.selects" | "caches.grants-lease" | "caches.promises-callback" => {
                began = reading
                    .remove(&web)
                    .filter(|(_, at)| calm.contains(at) && calm.contains(&told.when.at))
                    .map(|(began, _)| began);
            }
            _ => {}
        }
        let Some(began) = began else { continue };
        let price = text(told, 1);
        let is_replaced = |ended: u64| writes.iter().any(|later| ended < later.1 && later.2 < began);
        if writes.iter().filter(|write| write.0 == price).all(|write| is_replaced(write.2)) {
            return vec![Ruling::Broken(&["No Stale Read"], format!("{price} is read at {}", told.when))];
        }
    }
    Vec::new()
}

/// Once no node changes its successor any more, a lookup must not skip any of the original nodes.
fn lookups_end_at_the_successor(run: &Run) -> Vec<Ruling> {
    let [nodes, outside, small_ring] = ["nodes", "outside", "small_ring"].map(|key| run.setting(key) as u64);
    let config = chord::Config { nodes, outside, small_ring, ..chord::Config::default() };
    let peers = chord::Peer::all(&config);
    let changes = run.trace.story.iter().filter(|told| {
        ["new successor", "successor gone", "alone"].iter().any(|it| told.line.has_id_or_milestone(it))
    });
    let settled = changes.map(|told| told.when.at).fold(2 * run.lab.about.fault_model.length, u64::max);
    let wrong = run.world.client_operations().iter().filter(|it| it.invoked > settled).find(|lookup| {
        let distance = |peer: &chord::Peer| peer.id.wrapping_sub(chord::identifier(&lookup.key, &config));
        let found = peers.iter().find(|peer| result(lookup) == Some(peer.name().as_str()));
        found.map(distance) > peers[..nodes as usize].iter().map(distance).min()
    });
    Vec::from_iter(overdue(run, &["One Ring"], wrong))
}

fn lines(read: &Operation) -> Vec<&str> {
    result(read).unwrap_or("").split(", ").collect()
}

fn reads_return_each_line_once(run: &Run) -> Vec<Ruling> {
    let done = |f: &'static str| {
        run.world.client_operations().iter().filter(move |it| it.f == f && result(it).is_some())
    };

    // A read returns the last chunk, which is the whole file until there is a second one.
    let second_chunk = run.told("dfs.new-chunk").find(|told| number(told, 1) == 2);
    let mut whole = done("read").filter(|read| second_chunk.is_none_or(|it| read.events.1 < it.when.events));
    let short = whole.find(|read| {
        let mut rest = lines(read);
        done("append").filter(|append| append.events.1 <= read.events.0).any(|append| {
            let place = rest.iter().position(|line| append.value.as_deref() == Some(line));
            place.map(|place| rest.remove(place)).is_none()
        })
    });
    let mut rulings = Vec::from_iter(
        short.map(|it| Ruling::Broken(&["No Acknowledged Append Is Lost"], format!("{it:?}"))),
    );
    let twice = done("read").find(|read| BTreeSet::from_iter(lines(read)).len() < lines(read).len());
    rulings.extend(rule_on(run, &["No Line Is Read Twice"], twice));
    rulings
}

/// The user sees whether the job has ended, and its table of words.
fn every_word_is_counted(run: &Run) -> Vec<Ruling> {
    let latest = |id| run.told(id).last().map_or(0, |told| told.when.at);
    let started = latest("mapreduce.splits");
    if latest("mapreduce.is-done") <= started {
        let is_late = started + 30_000 * MS < run.world.when().at;
        return Vec::from_iter(overdue(run, &["Every Job Ends"], is_late.then_some(started)));
    }
    let Panel::Table { rows, .. } = run.world.panels().remove(0) else { panic!("the words come first") };
    let total: usize = rows.iter().flat_map(|row| row[1].display_text(&[]).parse::<usize>()).sum();
    let is_wrong = total > 0 && mapreduce::TEXTS.iter().all(|text| text.split(' ').count() != total);
    Vec::from_iter(is_wrong.then(|| Ruling::Broken(&["Same as One Machine"], format!("{total} words"))))
}

fn keys_can_be_read(run: &Run) -> Vec<Ruling> {
    let reads = || run.world.client_operations().iter();
    let denied = reads().find(|read| matches!(read.ended, Some((_, Outcome::Fail(_)))));
    let calm = run.lab.about.fault_model.length..run.world.when().at.saturating_sub(2_000 * MS);
    let stuck = reads().find(|read| read.ended.is_none() && calm.contains(&read.invoked));
    rule_on(run, &["Found Where It Is"], denied)
        .into_iter()
        .chain(overdue(run, &["Every Key In Its Place"], stuck))
        .collect()
}

fn sums_are_exact(run: &Run) -> Vec<Ruling> {
    let least: [u64; 4] = [14, 22, 3, 12];
    let window = |time: &str| usize::from(time.as_bytes()[4] - b'0') / 2;
    // An event that a user adds is lost if the source crashes before it has stored the event.
    let mut most = least;
    for given in run.trace.inputs.iter().filter(|given| given.applied) {
        if let Input::Command { command, .. } = &given.input
            && let (Some(value), Some(time)) = (command.arg("value"), command.arg("time"))
        {
            most[window(time)] += value.parse::<u64>().expect("a value is a digit");
        }
    }
    let (mut latest, mut repeated, mut rulings) = ([0_u64; 4], None, Vec::new());
    for told in run.told("streams.publishes") {
        let (sum, window) = (number(told, 1), window(&text(told, 2)));
        if sum > most[window] {
            rulings.push(Ruling::Broken(&["No Sum Is Too Large"], format!("{sum} is published")));
        }
        if sum <= std::mem::replace(&mut latest[window], sum) {
            repeated = Some(sum);
        }
    }
    rulings.extend(rule_on(run, &["No Output Twice"], repeated));
    rulings.extend(overdue(
        run,
        &["Every Event Counts"],
        (0..least.len()).find(|it| latest[*it] < least[*it]),
    ));
    rulings
}

fn downloads_finish(run: &Run) -> Vec<Ruling> {
    let mut waiting: BTreeSet<_> = (1..=run.setting("peers") as u16).map(|peer| Some(NodeId(peer))).collect();
    for told in run.trace.story.iter() {
        match told.line.id {
            "world.wiped" => waiting.insert(told.node),
            "swarm.has-all" => waiting.remove(&told.node),
            _ => continue,
        };
    }
    Vec::from_iter(overdue(run, &["Everybody Gets It"], waiting.first()))
}
