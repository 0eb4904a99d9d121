use super::commands::COMMANDS;
use crate::mapreduce::word_count::abridged;
use crate::mapreduce::worker::merged;
use crate::mapreduce::{
    Activity, Config, Counts, Job, Kind, MASTER, MapReduce, Monitors, Task, Timer, Worker,
};
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, LogCell, MS, NodeContext, NodeState, NodeView, Panel,
    ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t, tn};

impl ProtocolView for MapReduce {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Ping => msg!("next ping"),
            Timer::Done => msg!("task done"),

            Timer::Fetch => msg!("fetch retry"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let activity = match node.state {
            Some(MapReduce::Worker(worker)) => &worker.activity,
            _ => &Activity::Idle,
        };
        let (role, tone) = match (node.kind, activity) {
            (Kind::Master, _) => (label!("master"), Tone::Lead),
            (_, Activity::Idle) => (label!("worker"), Tone::Follow),
            (_, Activity::Map { .. }) => (label!("maps" => "mapper"), Tone::Lead),
            (_, Activity::Reduce { .. }) => (label!("reduces" => "reducer"), Tone::Candidate),
        };
        Glyph { role, shape: GlyphShape::Plain, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(MapReduce::Master(master)) => view_job(&master.job, out),
            Some(MapReduce::Worker(worker)) => view_worker(worker, out),
            None if node.me == MASTER => out.cells_summary = t!("job lost").into(),
            None => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, _: &Config) -> Vec<Panel> {
        super::panels::all(slots)
    }
}

/// Draws one cell per task, filled once the task is completed.
fn view_job(job: &Job, out: &mut NodeView) {
    let cell = |mark: &'static str, value: fn(usize) -> String| {
        move |(nth, task): (usize, &Task)| LogCell {
            index: nth as u64 + 1,
            mark,
            epoch: nth as u64 + 1,
            value: value(nth + 1),
            committed: task.is_completed(),
        }
    };
    let maps = job.maps.iter().enumerate().map(cell("M", |task| t!("map task {task}", task)));
    let reduces = job.reduces.iter().enumerate().map(cell("R", |task| t!("reduce task {task}", task)));
    out.cells = maps.chain(reduces).collect();
    out.cells_total = out.cells.len() as u64;
    let open = out.cells.iter().filter(|cell| !cell.committed).count() as u64;
    if let Some(took) = job.took {
        out.cells_summary = t!("job done").into();
        out.caption = Some(abridged(job.counts().texts())).filter(|text| !text.is_empty());
        out.add_badge(t!("took {time}", time = Value::Time(took / MS * MS).display_text(&[])), Tone::Good);
    } else {
        out.cells_summary = tn!(open, "{n} task left", "{n} tasks left");
        out.add_stopwatch_badge(t!("running"), Tone::Lead, job.began);
    }
    out.add_memory_field(msg!("job"), job.id);
}

/// Draws a worker: the caption shows the data that it holds, and the badge shows its current activity.
fn view_worker(worker: &Worker, out: &mut NodeView) {
    let data = match &worker.activity {
        Activity::Idle => {
            let pairs = Counts(worker.files.iter().flat_map(|(_, file)| file.0.clone()).collect());
            if !pairs.0.is_empty() {
                out.add_badge(t!("map output"), Tone::Follow);
            }
            abridged(pairs.texts())
        }
        Activity::Map { task, split, .. } => {
            out.add_badge(t!("map task {task}", task = task + 1), Tone::Lead);
            abridged(split.iter().cloned())
        }
        Activity::Reduce { got, files, .. } if got.len() < files.len() => {
            out.add_badge(t!("fetched {got} of {all}", got = got.len(), all = files.len()), Tone::Client);
            abridged(merged(got).texts())
        }
        Activity::Reduce { task, got, .. } => {
            out.add_badge(t!("reduce task {task}", task = task + 1), Tone::Candidate);
            abridged(merged(got).grouped_texts())
        }
    };
    out.caption = Some(data).filter(|text| !text.is_empty());
    let mut splits: Vec<u32> = worker.files.iter().map(|((_, split, _), _)| split + 1).collect();
    splits.dedup();
    out.add_disk_field(
        msg!("map output of splits"),
        Value::List(splits.into_iter().map(Value::from).collect()),
    );
}
