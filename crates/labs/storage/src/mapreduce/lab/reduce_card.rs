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
    let job = job(world);
    let task = job.map_or_default(|job| job.reduces[part as usize].clone());
    let is_done = task.is_completed();
    let output = if is_done { job.map(|job| &job.output[part as usize]) } else { None };
    let reducer = reducer(world, part, &task);
    // A worker forgets its pairs as soon as it has sent the result, but the card goes on showing them.
    let shuffled = world.monitors.shuffled(world.node(MASTER).disk.jobs, part);
    let shuffled =
        shuffled.filter(|(node, _)| job.is_none() || is_done || task.running_since(*node).is_some());

    let mut rows = match (&reducer, shuffled) {
        (Some(reducer), _) if !is_done => {
            rows(&reducer.pairs, &unfetched(world, part, &reducer.fetched), None, part)
        }
        (_, Some((_, pairs))) => rows(pairs, &Counts::default(), output, part),
        _ => Vec::new(),
    };
    // Fetched pairs are only in the worker's memory, and a result is only in the master's.
    let has_lost_worker = shuffled.is_some_and(|(node, _)| worker(world, node).is_none());
    if reducer.is_none() && (job.is_none() || !is_done && has_lost_worker) {
        for cell in rows.iter_mut().flat_map(|row| &mut row.cells) {
            cell.state = CellState::Lost;
        }
    }
    let room = if world.config.parts <= 2 { 3 } else { 2 };
    let list_length = rows.len() as u16;
    let more = rows.len().saturating_sub(room) as u64;

    let fault = match task.worker {
        _ if job.is_none() && reducer.is_some() => Some(t!("no master to report to")),
        _ if job.is_none() && shuffled.is_some() => Some(t!("lost with the master")),
        Some(node) if !is_done && worker(world, node).is_none() => Some(t!("its worker crashed")),
        Some(node) if !is_done && world.network.blocks(node, MASTER) => Some(t!("its worker is cut off")),
        _ => None,
    };
    let note = if let Some(backup) = task.backup {
        Note::toned(t!("backup: {worker}", worker = world.title(backup)), Tone::Lead)
    } else if let Some(fault) = fault {
        Note::toned(fault, Tone::Bad)
    } else {
        match &reducer {
            _ if more > 0 => Note::new(tn!(more, "and {n} more word", "and {n} more words")),
            Some(Reducer { fetched, files, .. }) if !is_done && fetched.len() < *files => {
                Note::new(t!("fetched {got} of {all}", got = fetched.len(), all = files))
            }
            None if !is_done && task.worker.is_none() => Note::new(t!("not assigned")),
            None if !is_done && shuffled.is_none() => Note::new(t!("not fetched yet")),
            _ if rows.is_empty() => Note::new(t!("no pairs")),
            _ => Note::default(),
        }
    };

    // A compact card shows only its first part, which must therefore always be a row.
    rows.resize(rows.len().clamp(1, room), Row::default());
    let blanks = vec![Part::Row(Row::default()); room - rows.len()];
    let running = reducer.map(|reducer| reducer.node);
    let node = task.worker.or(running).or(shuffled.map(|(node, _)| node));
    let tone = if is_done { Tone::Good } else { Tone::Follow };
    Card {
        title: t!("Reduce {number}", number = part + 1),
        status: node.map_or_else(|| t!("waiting").to_owned(), |node| world.title(node)),
        tone: (node.is_some() && fault.is_none()).then_some(tone),
        width: 176,
        list_length,
        timeout: if is_done { None } else { running.and_then(|node| world.countdown(node, Timer::Done)) },
        parts: rows.into_iter().map(Part::Row).chain([Part::Note(note)]).chain(blanks).collect(),
        ..Card::default()
    }
}

/// Finds the worker that is executing the task. If there are two, prefers the one that the master chose first.
fn reducer(world: &World, part: u32, task: &Task) -> Option<Reducer> {
    let is_current = |id: u32| id == world.node(MASTER).disk.jobs;
    let reducer = |node| match &worker(world, node)?.activity {
        Activity::Reduce { job, task, files, got } if *task == part && is_current(*job) => {
            let fetched = got.iter().map(|(split, _)| *split).collect();
            Some(Reducer { node, pairs: merged(got), fetched, files: files.len() })
        }
        _ => None,
    };
    let trusted = workers(world).filter(|node| job(world).is_none() || is_trusted(world, *node));
    task.worker.into_iter().chain(trusted).find_map(reducer)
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
    let hue = u64::from(part) + 1;

    let mut rows = Vec::new();
    for (word, counts) in &groups {
        let arrived = fetched.0.iter().filter(|(other, _)| other == word).count();
        let mut row = Row::new(word, "").legend("counts");
        row.cells = counts[..arrived].iter().map(|count| Cell::new(count.to_string(), hue)).collect();
        row.cells.resize(counts.len(), Cell { state: CellState::Pending, ..Cell::new("", hue) });
        if let Some((_, total)) = output.and_then(|output| output.0.iter().find(|(other, _)| other == word)) {
            row.value = format!("= {total}");
            row.tone = (*total != counts.iter().sum::<u32>()).then_some(Tone::Bad);
        }
        rows.push(row);
    }
    rows
}
