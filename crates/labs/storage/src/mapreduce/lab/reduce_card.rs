//! The card of a reduce task: one row per word, with its counts and then their sum. A count that is still on
//! a mapper's disk is dashed.

use super::picture::{World, is_trusted, job, worker, workers};
use crate::mapreduce::word_count::group;
use crate::mapreduce::worker::merged;
use crate::mapreduce::{Activity, Counts, MASTER, Task, Timer};
use netsplit_sim::{Card, Cell, CellState, NodeId, Note, Part, Row, Tone};
use netsplit_text::{t, tn};
use std::cmp::Reverse;

/// A worker that is executing a reduce task.
struct Reducer {
    node: NodeId,
    pairs: Counts,
    /// The splits whose intermediate files it has fetched.
    fetched: Vec<u32>,
    /// How many files it needs.
    files: usize,
}

pub fn reduce_card(world: &World, part: u32) -> Card {
    let task = job(world).map(|job| job.reduces[part as usize].clone()).unwrap_or_default();
    let output = job(world).map(|job| &job.output[part as usize]).filter(|_| task.is_completed());
    let reducer = reducer(world, part, &task);
    // A worker forgets its pairs as soon as it has sent the result, but the card goes on showing them.
    let is_orphan = job(world).is_none();
    let shuffled = world.monitors.shuffled(world.node(MASTER).disk.jobs, part);
    let shuffled =
        shuffled.filter(|(node, _)| is_orphan || task.is_completed() || task.running_since(*node).is_some());
    let mut rows = match (&reducer, shuffled) {
        (Some(reducer), _) if !task.is_completed() => {
            rows(&reducer.pairs, &unfetched(world, part, &reducer.fetched), None, part)
        }
        (_, Some((_, pairs))) => rows(pairs, &Counts::default(), output, part),
        _ => Vec::new(),
    };
    let is_empty = rows.is_empty();
    let room = if world.config.parts <= 2 { 3 } else { 2 };
    let more = rows.len().saturating_sub(room) as u64;
    // A compact card shows only its first part, which must therefore always be a row.
    rows.resize(rows.len().clamp(1, room), Row::default());
    let blanks = vec![Part::Row(Row::default()); room - rows.len()];
    let has_crashed = !task.is_completed() && task.worker.is_some_and(|node| worker(world, node).is_none());
    let is_cut_off =
        !task.is_completed() && task.worker.is_some_and(|node| world.network.blocks(node, MASTER));
    let note = match (&reducer, task.backup) {
        _ if is_orphan => Note::toned(t!("no master to report to"), Tone::Bad),
        (_, Some(backup)) => Note::toned(t!("backup: {worker}", worker = world.title(backup)), Tone::Lead),
        _ if has_crashed => Note::toned(t!("its worker crashed"), Tone::Bad),
        _ if is_cut_off => Note::toned(t!("its worker is cut off"), Tone::Bad),
        (Some(Reducer { fetched, files, .. }), _) if fetched.len() < *files && output.is_none() => {
            Note::new(t!("fetched {got} of {all}", got = fetched.len(), all = files))
        }
        (None, _) if task.worker.is_none() && output.is_none() => Note::new(t!("not assigned")),
        (None, _) if shuffled.is_none() && output.is_none() => Note::new(t!("not fetched yet")),
        _ if more > 0 => Note::new(tn!(more, "and {n} more word", "and {n} more words")),
        _ if is_empty => Note::new(t!("no pairs")),
        _ => Note::default(),
    };
    let node =
        task.worker.or(reducer.as_ref().map(|reducer| reducer.node)).or(shuffled.map(|(node, _)| node));
    let running = reducer.filter(|_| output.is_none());
    Card {
        title: t!("Reduce {number}", number = part + 1),
        status: node.map_or_else(|| t!("waiting").to_owned(), |node| world.title(node)),
        tone: node
            .filter(|_| !(has_crashed || is_cut_off || is_orphan))
            .map(|_| output.map_or(Tone::Follow, |_| Tone::Good)),
        width: 176,
        timeout: running.and_then(|reducer| world.countdown(reducer.node, Timer::Done)),
        parts: rows.into_iter().map(Part::Row).chain([Part::Note(note)]).chain(blanks).collect(),
        ..Card::default()
    }
}

/// Finds the worker that is executing the task. If there are two, prefers the one that the master chose first.
fn reducer(world: &World, part: u32, task: &Task) -> Option<Reducer> {
    let is_current = |id: u32| job(world).is_none_or(|job| job.id == id);
    let reducer = |node| match &worker(world, node)?.activity {
        Activity::Reduce { job, task, files, got } if *task == part && is_current(*job) => {
            let fetched = got.iter().map(|(split, _)| *split).collect();
            Some(Reducer { node, pairs: merged(got), fetched, files: files.len() })
        }
        _ => None,
    };
    let counted_on = workers(world).filter(|node| job(world).is_none() || is_trusted(world, *node));
    task.worker.into_iter().chain(counted_on).find_map(reducer)
}

/// Returns the pairs of a partition that are on the mappers' disks, apart from those of the `fetched` splits.
fn unfetched(world: &World, part: u32, fetched: &[u32]) -> Counts {
    let Some(job) = job(world) else { return Counts::default() };
    let file = |split| workers(world).find_map(|node| worker(world, node)?.files.get(&(job.id, split, part)));
    let splits = (0..job.splits.len() as u32).filter(|split| !fetched.contains(split));
    Counts(splits.filter_map(file).flat_map(|file| file.0.clone()).collect())
}

/// Returns one row per word, most frequent first. A total that isn't the sum of its cells is red.
fn rows(fetched: &Counts, unfetched: &Counts, output: Option<&Counts>, part: u32) -> Vec<Row> {
    let mut groups: Vec<_> = group(&Counts([&fetched.0[..], &unfetched.0].concat())).into_iter().collect();
    groups.sort_by_key(|(_, counts)| Reverse(counts.iter().sum::<u32>()));
    let row = |(word, counts): &(String, Vec<u32>)| {
        let arrived = fetched.0.iter().filter(|(other, _)| other == word).count();
        let cell = |(nth, count): (usize, &u32)| {
            let hue = u64::from(part) + 1;
            if nth < arrived {
                Cell::new(count.to_string(), hue)
            } else {
                Cell { state: CellState::Pending, ..Cell::new("", hue) }
            }
        };
        let total = output.and_then(|output| output.0.iter().find(|(other, _)| other == word));
        let total = total.map(|(_, total)| *total);
        Row {
            cells: counts.iter().enumerate().map(cell).collect(),
            tone: total.filter(|total| *total != counts.iter().sum::<u32>()).map(|_| Tone::Bad),
            ..Row::new(word, total.map(|total| format!("= {total}")).unwrap_or_default())
        }
    };
    groups.iter().map(row).collect()
}
