use super::messages::pairs_text;
use crate::mapreduce::{Job, MASTER, MapReduce, Status};
use netsplit_sim::prelude::*;

pub fn all(slots: &[NodeState<MapReduce>]) -> Vec<Panel> {
    let job = match &slots[MASTER.index()].state {
        Some(MapReduce::Master(master)) => Some(&master.job),
        _ => None,
    };
    vec![words(job), tasks(job), shuffle(job, slots)]
}

fn words(job: Option<&Job>) -> Panel {
    let counts = job.map_or_default(Job::counts);
    let rows = counts.0.into_iter().map(|(word, count)| vec![word.into(), count.into()]).collect();
    Panel::Table { title: msg!("Words"), head: vec![msg!("Word"), msg!("Count")], rows }
}

fn tasks(job: Option<&Job>) -> Panel {
    let mut rows = Vec::new();
    if let Some(job) = job {
        for (kind, tasks) in [(msg!("map task"), &job.maps), (msg!("reduce task"), &job.reduces)] {
            for (task, number) in tasks.iter().zip(1_u32..) {
                let name = format!("{} {number}", tr(kind));
                let status = match task.status {
                    Status::Idle => msg!("idle"),
                    Status::InProgress => msg!("in progress"),
                    Status::Completed => msg!("completed"),
                };
                rows.push(vec![name.into(), tr(status).into(), task.worker.into(), task.backup.into()]);
            }
        }
    }
    let head = vec![msg!("Task"), msg!("Status"), msg!("Worker"), msg!("Backup worker")];
    Panel::Table { title: msg!("Tasks"), head, rows }
}

/// Builds a table of the intermediate files on the mappers' disks, with the reducer that each file is for.
fn shuffle(job: Option<&Job>, slots: &[NodeState<MapReduce>]) -> Panel {
    let mut rows = Vec::new();
    if let Some(job) = job {
        for (part, reduce) in (0_u32..).zip(&job.reduces) {
            for (split, mapper) in (0_u32..).zip(job.files()) {
                let Some(mapper) = mapper else { continue };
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
