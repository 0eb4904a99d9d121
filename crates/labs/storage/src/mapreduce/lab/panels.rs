use super::messages::pairs_text;
use crate::mapreduce::{Job, MASTER, MapReduce, Status, Task};
use netsplit_sim::prelude::*;

pub fn all(slots: &[NodeState<MapReduce>]) -> Vec<Panel> {
    let job = match &slots[MASTER.index()].state {
        Some(MapReduce::Master(master)) => Some(&master.job),
        _ => None,
    };
    vec![words(job), tasks(job), shuffle(job, slots)]
}

/// Builds a table of the words counted so far, most frequent first.
fn words(job: Option<&Job>) -> Panel {
    let counts = job.map(Job::counts).unwrap_or_default();
    let rows = counts.0.into_iter().map(|(word, count)| vec![word.into(), count.into()]).collect();
    Panel::Table { title: msg!("Words"), head: vec![msg!("Word"), msg!("Count")], rows }
}

fn tasks(job: Option<&Job>) -> Panel {
    let row = |what: &'static str, task: &Task, nth: usize| {
        let status = match task.status {
            Status::Idle => msg!("idle"),
            Status::InProgress => msg!("in progress"),
            Status::Completed => msg!("completed"),
        };
        vec![
            format!("{} {}", tr(what), nth + 1).into(),
            tr(status).into(),
            task.worker.into(),
            task.backup.into(),
        ]
    };
    let all = |what, tasks: &[Task]| -> Vec<Vec<Value>> {
        tasks.iter().enumerate().map(|(nth, task)| row(what, task, nth)).collect()
    };
    let rows =
        job.map(|job| [all(msg!("map task"), &job.maps), all(msg!("reduce task"), &job.reduces)].concat());
    let head = vec![msg!("Task"), msg!("Status"), msg!("Worker"), msg!("Backup worker")];
    Panel::Table { title: msg!("Tasks"), head, rows: rows.unwrap_or_default() }
}

/// Builds a table of the intermediate files on the mappers' disks, with the reducer that each file is for.
fn shuffle(job: Option<&Job>, slots: &[NodeState<MapReduce>]) -> Panel {
    let mut rows = Vec::new();
    if let Some(job) = job {
        let mappers: Vec<(u32, NodeId)> =
            (0..).zip(job.files()).filter_map(|(split, mapper)| Some((split, mapper?))).collect();
        for (part, reduce) in (0..).zip(&job.reduces) {
            for &(split, mapper) in &mappers {
                let Some(MapReduce::Worker(worker)) = &slots[mapper.index()].state else { continue };
                let Some(pairs) = worker.files.get(&(job.id, split, part)) else { continue };
                let pairs = (!pairs.0.is_empty()).then(|| pairs_text(pairs));
                rows.push(vec![
                    (part + 1).into(),
                    (split + 1).into(),
                    pairs.into(),
                    mapper.into(),
                    reduce.worker.into(),
                ]);
            }
        }
    }
    let head = vec![msg!("Partition"), msg!("Input split"), msg!("Pairs"), msg!("Mapper"), msg!("Reducer")];
    Panel::Table { title: msg!("Shuffle"), head, rows }
}
