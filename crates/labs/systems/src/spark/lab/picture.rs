//! The driver with the lineage of each partition, above the executors and what they hold.

use super::view::block_name;
use crate::spark::driver::Driver;
use crate::spark::lineage::{Task, map_tasks, result_tasks};
use crate::spark::{DRIVER, Spark, Timer, executors};
use netsplit_sim::prelude::*;
use netsplit_sim::{Block, Card, Cell, CellState, Figure, Gauge, Icon, Note, Part};

type World<'a> = PictureContext<'a, Spark>;

pub fn picture(world: &World) -> Picture {
    let executors = || executors(world.config);
    let cards = [driver(world)].into_iter().chain(executors().map(|node| executor(world, node)));
    let mut picture = Picture { has_curved_links: true, ..Picture::new(cards.collect()) };
    for node in executors() {
        picture.add_link(DRIVER, node);
    }
    let lineage = Block::Figure(picture.add_figure(lineage(world)));
    let head = || Block::column([lineage.clone(), DRIVER.into()]).tight();
    picture.arrangements = vec![
        Block::column([head(), Block::row(executors())]),
        Block::column([head(), Block::row(executors()).tight()]),
        Block::row([head(), Block::column(executors()).tight()]),
    ];
    picture
}

/// A map output has the colour of `errors`, and so has a cached partition unless there is a shuffle.
fn hue(task: Task, world: &World) -> u64 {
    if world.config.shuffle && matches!(task, Task::Result(_)) { 3 } else { 1 }
}

fn lineage(world: &World) -> Figure {
    let config = world.config;
    let mut cells = vec![Cell { hue: None, ..Cell::new("textFile", 0) }, Cell::new("filter", 1)];
    cells.extend(config.shuffle.then(|| Cell::new("reduceByKey", 3)));
    let caption = if config.cache { t!("Lineage of the cached RDD") } else { t!("Lineage of the RDD") };
    Figure::Chain { captions: [Note::default(), Note::new(caption)], cells }
}

fn block_cell(task: Task, state: CellState, world: &World) -> Cell {
    Cell { state, ..Cell::new(block_name(task), hue(task, world)) }
}

fn driver(world: &World) -> Card {
    let config = world.config;
    let empty = Driver::default();
    let driver = if let Some(Spark::Driver(driver)) = world.node(DRIVER).state { driver } else { &empty };
    let known = |task: Task| match (driver.locations.contains(&task), driver.lost.contains(&task)) {
        (true, _) => block_cell(task, CellState::Solid, world),
        (false, true) => block_cell(task, CellState::Lost, world),
        (false, false) => block_cell(task, CellState::Pending, world),
    };
    let blocks = map_tasks(config).chain(result_tasks(config)).filter(|_| world.node(DRIVER).state.is_some());
    let cells = blocks.map(|task| known(task).legend("location")).collect();
    let all = result_tasks(config).count();
    let progress = match (&driver.job, driver.result) {
        (Some(job), _) => Note::new(t!("counted {done} of {all} partitions", done = job.finished.len(), all)),
        (None, Some((count, time))) => {
            let time = FormattedMs((time + MS / 2) / MS * MS);
            Note::toned(t!("{count} errors, in {time}", count, time), Tone::Good)
        }
        (None, None) => Note::new(t!("no result")),
    };
    Card {
        icon: Icon::Gear,
        status: String::new(),
        width: if config.shuffle { 320 } else { 224 },
        parts: vec![Part::Cells { cells, lines: 1 }, Part::Note(progress)],
        ..world.card(DRIVER)
    }
}

fn executor(world: &World, node: NodeId) -> Card {
    let state =
        if let Some(Spark::Executor(executor)) = world.node(node).state { Some(executor) } else { None };
    let held = state.iter().flat_map(|executor| executor.blocks.iter());
    let cell = |(task, _): &(Task, u32)| {
        block_cell(*task, CellState::Solid, world).legend(if matches!(task, Task::Map(_)) {
            "output"
        } else {
            "cached"
        })
    };
    let task = state.and_then(|executor| executor.running.as_ref()).map(|running| running.attempt.task);
    let gauge = Gauge {
        running: world
            .countdown(node, Timer::Task)
            .map(|work| (work.due.saturating_sub(work.whole), work.due)),
        hue: task.map(|task| hue(task, world)),
        label: task.map_or_default(block_name),
        legend: "task",
        ..Gauge::default()
    };
    Card {
        status: String::new(),
        width: 128,
        parts: vec![Part::Cells { cells: held.map(cell).collect(), lines: 2 }, Part::Gauge(gauge)],
        ..world.card(node)
    }
}
