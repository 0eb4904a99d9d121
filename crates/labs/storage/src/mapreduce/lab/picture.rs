//! MapReduce's picture, after the paper's Figure 1: words flow from the input splits to the workers that map
//! them, and from there through the shuffle to the reduce tasks. A pair has the colour of its partition.
//!
//! The same workers run both kinds of task. A worker's card shows the map output on its disk, which is what a
//! crash loses, and each reduce task has a card of its own that names the worker running it.

use super::reduce_card::reduce_card;
use crate::mapreduce::word_count::{map, reduce};
use crate::mapreduce::{Activity, Config, Job, MASTER, MapReduce, Message, Task, Timer, Worker, partition};
use netsplit_sim::{
    Block, Card, CardForm, CardId, Cell, CellState, Figure, Group, Icon, Link, MS, NodeId, Note, Part,
    Payload, PayloadContent, Picture, PictureContext, Tone, Value,
};
use netsplit_text::{t, tn};

pub type World<'a> = PictureContext<'a, MapReduce>;

/// With more splits than this, the input is left out, so that the workers keep their room.
const SPLITS_SHOWN: u64 = 7;
/// With more paths through the shuffle than this, a path is drawn only while pairs travel along it.
const PATHS_SHOWN: u64 = 18;

/// Returns the master's job, unless the master is down.
pub fn job<'a>(world: &World<'a>) -> Option<&'a Job> {
    match world.node(MASTER).state {
        Some(MapReduce::Master(master)) => Some(&master.job),
        _ => None,
    }
}

/// Returns a worker's state, unless the worker is down.
pub fn worker<'a>(world: &World<'a>, node: NodeId) -> Option<&'a Worker> {
    match world.node(node).state {
        Some(MapReduce::Worker(worker)) => Some(worker),
        _ => None,
    }
}

pub fn workers(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    world.ids().skip(1)
}

// The nodes' cards are followed by those of the reduce tasks, and then by those of the splits.
fn reduce_id(part: u32, config: &Config) -> CardId {
    CardId(1 + config.workers as u16 + part as u16)
}

fn split_id(split: u32, config: &Config) -> CardId {
    reduce_id(config.parts as u32 + split, config)
}

fn splits_shown(config: &Config) -> u32 {
    if config.splits <= SPLITS_SHOWN { config.splits as u32 } else { 0 }
}

pub fn picture(world: &World) -> Picture {
    let config = world.config;
    let mut cards = vec![master_card(world)];
    cards.extend(workers(world).map(|node| worker_card(world, node)));
    let held = |card: Card, task: Option<&Task>| Card {
        host: task.and_then(|it| it.worker).or(Some(MASTER)),
        ..card
    };
    let (maps, reduces) = job(world).map_or((&[][..], &[][..]), |job| (&job.maps[..], &job.reduces[..]));
    cards.extend(
        (0..config.parts as u32).map(|part| held(reduce_card(world, part), reduces.get(part as usize))),
    );
    cards.extend(
        (0..splits_shown(config)).map(|split| held(split_card(world, split), maps.get(split as usize))),
    );
    let mut picture = Picture { has_curved_links: true, ..Picture::new(cards) };
    arrange(&mut picture, world);
    add_links(&mut picture, world);
    picture
}

fn add_links(picture: &mut Picture, world: &World) {
    let config = world.config;
    let maps = job(world).map_or(&[][..], |job| &job.maps);
    for (split, task) in (0..splits_shown(config)).zip(maps) {
        for node in task.worker.into_iter().chain(task.backup) {
            let is_dashed = task.worker != Some(node);
            picture.links.push(Link { is_dashed, ..Link::new(split_id(split, config), node) });
        }
    }

    if !maps.iter().all(Task::is_completed) || config.workers * config.parts > PATHS_SHOWN {
        return;
    }
    for node in workers(world) {
        let is_reachable = worker(world, node).is_some() && !world.network.blocks(node, MASTER);
        if is_reachable && maps.iter().any(|task| task.worker == Some(node)) {
            for part in 0..config.parts as u32 {
                let hue = Some(u64::from(part) + 1);
                picture.links.push(Link { hue, ..Link::new(node, reduce_id(part, config)) });
            }
        }
    }
}

fn arrange(picture: &mut Picture, world: &World) {
    let config = world.config;
    let [input, mapping, reducing] =
        [t!("Input"), t!("Map"), t!("Reduce")].map(|label| picture.add_group(Group::new(label)));
    let shuffle = picture.add_group(Group { is_heading: true, ..Group::new(t!("Shuffle")) });
    let phases = |line: fn(Vec<CardId>) -> Block| {
        let splits = (0..splits_shown(config)).map(|split| split_id(split, config));
        let reduces = (0..config.parts as u32).map(|part| reduce_id(part, config));
        [splits.collect(), workers(world).map(CardId::from).collect(), reduces.collect()]
            .map(|cards| line(cards).tight())
    };
    // Lines curve along the outermost block, which is why the master's column is inside a row.
    let sideways = |phases: Block| Block::row([Block::column([MASTER.into(), phases]).tight()]);
    let [splits, maps, reduces] = phases(Block::column);
    let maps = maps.in_group(mapping);
    let gap = picture.add_figure(Figure::Note(Note::default()));
    let wide = sideways(Block::row([
        splits.in_group(input),
        maps.clone(),
        Block::Figure(gap).in_group(shuffle),
        reduces.clone().in_group(reducing),
    ]));

    let both = picture.add_group(Group::new(t!("Shuffle and reduce")));
    picture.arrangements = if config.workers.max(config.splits).max(config.parts) <= 2 {
        let [splits, maps, reduces] = phases(Block::row);
        let top = Block::column([MASTER.into(), splits.in_group(input), maps.in_group(mapping)]).tight();
        vec![wide, Block::column([top, reduces.in_group(both)])]
    } else {
        // A phone has no room for a card per split, so it shows the input in one piece.
        let text = Block::from(picture.add_card(text_card(world))).in_group(input);
        let narrow = Block::row([maps, reduces.in_group(both)]);
        let top = Block::column([text, MASTER.into()]).tight();
        vec![wide, Block::row([Block::column([top, narrow.clone()])]), sideways(narrow)]
    };
}

/// Returns the input, which is still on the master's disk after a crash.
fn input_splits(world: &World) -> Vec<Vec<String>> {
    Job::new(0, world.node(MASTER).disk.input(world.config), world.config.splits, 0, 0).splits
}

fn text_card(world: &World) -> Card {
    const LINES: usize = 3;
    let words = input_splits(world).concat();
    let line = |nth: usize| words[nth * words.len() / LINES..(nth + 1) * words.len() / LINES].join(" ");
    let parts = (0..LINES).map(|nth| Part::Note(Note::new(line(nth)))).collect();
    Card { form: CardForm::Sheet, host: Some(MASTER), width: 340, parts, ..Card::default() }
}

/// A map task that was lost with a worker that the master has given up on.
struct LostTask<'a> {
    number: usize,
    task: &'a Task,
    former: NodeId,
}

fn lost_tasks<'a>(world: &World<'a>) -> Vec<LostTask<'a>> {
    let Some(job) = job(world) else { return Vec::new() };
    let lost = |(nth, task)| {
        let former = world.monitors.former_mapper(job.id, nth).filter(|node| !is_trusted(world, *node))?;
        Some(LostTask { number: nth + 1, task, former })
    };
    job.maps.iter().enumerate().filter_map(lost).collect()
}

/// Says which lost task is being redone, if any.
pub fn redoing(world: &World) -> Option<String> {
    let mut open = lost_tasks(world);
    open.retain(|lost| !lost.task.is_completed());
    let LostTask { number, task, .. } = *open.iter().min_by_key(|lost| lost.task.worker.is_none())?;
    Some(match task.worker.filter(|node| worker(world, *node).is_some()) {
        Some(node) => t!("{worker} redoes task {number}", worker = world.title(node), number),
        None if open.len() > 1 => t!("{count} map tasks must be redone", count = open.len()),
        None => t!("task {number} must be redone", number),
    })
}

/// Returns a struck-out cell that lists the tasks that were lost with a worker, if any.
fn lost_cell(world: &World, node: NodeId) -> Option<Cell> {
    let mut tasks = lost_tasks(world);
    tasks.retain(|lost| lost.former == node);
    let note = if tasks.iter().all(|lost| lost.task.is_completed()) {
        Note::toned(t!("reassigned"), Tone::Good)
    } else {
        let is_cut_off = worker(world, node).is_some() && world.network.blocks(node, MASTER);
        Note::toned(if is_cut_off { t!("unreachable") } else { t!("lost") }, Tone::Bad)
    };
    struck_out(tasks.iter().map(|lost| lost.number), note)
}

/// Returns a struck-out cell for the output on a dead worker's disk, while there is no master to miss it.
fn stranded_cell(world: &World, node: NodeId) -> Option<Cell> {
    if job(world).is_some() || worker(world, node).is_some() {
        return None;
    }
    let tasks = world.monitors.stored(world.node(MASTER).disk.jobs, node);
    struck_out(tasks.iter().map(|task| task + 1), Note::toned(t!("unreachable"), Tone::Bad))
}

fn struck_out(tasks: impl Iterator<Item = usize>, note: Note) -> Option<Cell> {
    let numbers: Vec<String> = tasks.map(|number| number.to_string()).collect();
    let text = tn!(numbers.len() as u64, "task {numbers}", "tasks {numbers}", numbers = numbers.join(", "));
    (!numbers.is_empty()).then(|| Cell {
        state: CellState::Lost,
        note: Some(note),
        ..word_cell(&text).legend("lost-task")
    })
}

fn master_card(world: &World) -> Card {
    let status = job(world).filter(|job| job.exists()).map_or_default(|job| job_status(world, job));
    Card { icon: Icon::Fork, status, width: 310, ..world.card(MASTER) }
}

fn job_status(world: &World, job: &Job) -> String {
    if let Some(took) = job.took {
        return t!("job done in {time}", time = Value::Time(took / MS * MS).display_text(&[]));
    }
    let progress = progress(world, job);
    // Otherwise, a fault that is followed by a new job would seem to have undone the finished one.
    if world.monitors.has_earlier_result(job.id) {
        format!("{} · {progress}", t!("new job"))
    } else {
        progress
    }
}

fn progress(world: &World, job: &Job) -> String {
    let completed = |tasks: &[Task]| tasks.iter().filter(|task| task.is_completed()).count();
    let done = completed(&job.maps);
    let all = job.maps.len();
    if done < all {
        return redoing(world).unwrap_or_else(|| t!("map tasks: {done} of {all} done", done, all));
    }
    t!("reduce tasks: {done} of {all} done", done = completed(&job.reduces), all = job.reduces.len())
}

fn split_card(world: &World, split: u32) -> Card {
    let words = input_splits(world).into_iter().nth(split as usize).filter(|words| !words.is_empty());
    let text = words.map_or_default(|words| format!("{}: {}", split + 1, words.join(" ")));
    Card {
        form: CardForm::Sheet,
        width: if world.config.splits == 4 { 190 } else { 160 },
        parts: vec![Part::Note(Note { has_two_lines: true, ..Note::new(text) })],
        ..Card::default()
    }
}

fn worker_card(world: &World, node: NodeId) -> Card {
    let config = world.config;
    let activity = worker(world, node).map(|worker| &worker.activity);
    let (mut status, words) = match activity {
        Some(Activity::Map { split, .. }) => (t!("mapping").to_owned(), &split[..]),
        _ => (String::new(), &[][..]),
    };
    let mut tone = Tone::Follow;
    let is_redoing = |lost: &&LostTask| lost.task.worker == Some(node) && !lost.task.is_completed();
    if activity.is_some()
        && let Some(lost) = lost_tasks(world).iter().find(is_redoing)
    {
        status = t!("redoes task {number}", number = lost.number);
        tone = Tone::Lead;
    }
    let is_straggler = config.straggler > 1 && u64::from(node.0) == config.workers;
    if is_straggler && !status.is_empty() {
        status = format!("{status} · {}", t!("slow"));
        tone = Tone::Bad;
    }

    let unmapped = words.iter().map(|word| Cell { state: CellState::Pending, ..word_cell(word) });
    let cells = match lost_cell(world, node).or_else(|| stranded_cell(world, node)) {
        Some(lost) => vec![lost],
        None => unmapped.chain(map_output(world, node)).collect(),
    };
    Card {
        icon: Icon::Gear,
        status,
        tone: Some(tone),
        width: 190,
        timeout: if words.is_empty() { None } else { world.countdown(node, Timer::Done) },
        parts: vec![Part::Cells { cells, lines: if config.workers <= 2 { 2 } else { 1 } }],
        ..world.card(node)
    }
}

/// Returns the pairs on a worker's disk, followed by any that the master still expects there although they are
/// lost.
fn map_output(world: &World, node: NodeId) -> Vec<Cell> {
    let config = world.config;
    let job = job(world);
    let files = worker(world, node).into_iter().flat_map(|worker| &worker.files);
    // The job's number is on the master's disk, so an earlier job's files stay hidden while the master is down.
    let files: Vec<_> = files.filter(|((id, ..), _)| *id == world.node(MASTER).disk.jobs).collect();

    let mut cells = Vec::new();
    for of_split in files.chunk_by(|((_, a, _), _), ((_, b, _), _)| a == b) {
        let ((_, split, _), _) = of_split[0];
        let mut pairs: Vec<_> = of_split.iter().flat_map(|(_, file)| &file.0).collect();
        // In the order of the text, so that the reader can follow each word from the input.
        let words = job.and_then(|job| job.splits.get(*split as usize));
        pairs.sort_by_key(|(word, _)| words.and_then(|words| words.iter().position(|other| other == word)));
        cells.extend(pairs.into_iter().map(|pair| pair_cell(pair, config)));
    }

    let Some(job) = job else { return cells };
    for ((split, holder), words) in (0..).zip(job.files()).zip(&job.splits) {
        if holder == Some(node) && !files.iter().any(|((_, kept, _), _)| *kept == split) {
            let pairs = if config.combine { reduce(&map(words)) } else { map(words) };
            cells.extend(
                pairs.0.iter().map(|pair| Cell { state: CellState::Lost, ..pair_cell(pair, config) }),
            );
        }
    }
    cells
}

fn word_cell(word: &str) -> Cell {
    Cell { text: word.to_owned(), legend: "word", ..Cell::default() }
}

fn pair_cell((word, count): &(String, u32), config: &Config) -> Cell {
    Cell::new(format!("{word} {count}"), u64::from(partition(word, config.parts)) + 1).legend("pair")
}

pub fn payload(message: &Message, from: NodeId, to: NodeId, world: &World) -> Option<Payload> {
    let config = world.config;
    // All files travel at the same time. If there are many, one cell stands for each.
    let most = if config.splits * config.parts <= 4 { 2 } else { 1 };
    let (content, route) = match message {
        Message::Map { task, split, .. } => {
            let words = split.iter().take(most).map(|word| word_cell(word)).collect();
            let split = (*task < splits_shown(config)).then(|| split_id(*task, config));
            (PayloadContent::Cells(words), split.map(|split| (split, to.into())))
        }
        Message::File { part, counts, .. } if !counts.0.is_empty() => {
            let pairs = counts.0.iter().take(most).map(|pair| pair_cell(pair, config)).collect();
            (PayloadContent::Cells(pairs), Some((from.into(), reduce_id(*part, config))))
        }
        Message::Fetch { part, .. } => (PayloadContent::Label, Some((reduce_id(*part, config), to.into()))),
        Message::Reduce { task, .. } => {
            (PayloadContent::Label, Some((from.into(), reduce_id(*task, config))))
        }
        Message::Reduced { task, .. } => {
            (PayloadContent::Text(t!("result").to_owned()), Some((reduce_id(*task, config), to.into())))
        }
        Message::Mapped { .. } => (PayloadContent::Text(t!("done").to_owned()), None),
        // A ping matters only when it goes unanswered.
        Message::Ping if worker(world, to).is_none() && is_trusted(world, to) => return None,
        _ => (PayloadContent::Hidden, None),
    };
    Some(Payload { content, route })
}

/// Returns whether the master believes that a worker is alive.
pub fn is_trusted(world: &World, node: NodeId) -> bool {
    matches!(world.node(MASTER).state, Some(MapReduce::Master(master)) if master.workers.contains(&node))
}
