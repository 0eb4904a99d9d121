//! The picture of the FLP result: the processes and the message that the adversary holds back, beside the tree
//! of configurations. The 0-valent ones are on the left, the bivalent ones in the middle and the 1-valent ones on
//! the right.

use crate::flp::adversary::holds_back;
use crate::flp::message::digit;
use crate::flp::valence::{outcomes_of, start_of};
use crate::flp::{Disk, Message, Outcomes, Process, Value, only_value, valence};
use netsplit_sim::{
    Block, Card, CardId, Cell, Figure, Group, Health, Message as _, NodeId, Note, Part, PayloadContent,
    Picture, PictureContext, RingPlaces, Row, Tone, TreeLevel, TreeState,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, Process>;

/// The most rounds that the tree reaches back.
const ROUNDS: u64 = 2;
const BIVALENT: Outcomes = [true; 2];

pub fn picture(world: &World) -> Picture {
    let mut picture = Picture::new(world.ids().map(|process| card(world, process)).collect());
    let disks: Vec<&Disk> = world.nodes.iter().map(|slot| &slot.disk).collect();
    let outcomes = valence(&disks, world.config).outcomes;
    let tree = picture.add_figure(Figure::StateTree(levels(world, &disks, outcomes)));
    let verdict = picture.add_figure(Figure::Note(verdict(world, outcomes)));
    let group = picture.add_group(Group::new(t!("Tree of configurations")));
    let tree = Block::column([Block::Figure(tree), Block::Figure(verdict)]).tight().in_group(group);
    let held = held_back(world);
    let arrow =
        held.map(|(from, to, message)| (from.into(), to.into(), Note::toned(message.label(), Tone::Bad)));
    let figure = Some(picture.add_figure(Figure::Arrows(Vec::from_iter(arrow))));
    let cards = world.ids().map(CardId::from).collect();
    let both = [Block::Ring { cards, places: RingPlaces::Free, figure }, tree];
    picture.arrangements = vec![Block::row(both.clone()).tight(), Block::column(both).tight()];
    picture
}

fn is_adversary_at_work(world: &World) -> bool {
    world.config.adversary
        && !world.config.by_hand
        && world.nodes.iter().all(|slot| slot.health == Health::Up)
}

/// Returns the processes that haven't finished the oldest step yet.
fn slowest(world: &World) -> impl Iterator<Item = NodeId> {
    let step = world.nodes.iter().map(|slot| slot.disk.step()).min();
    world.ids().filter(move |process| Some(world.node(*process).disk.step()) == step)
}

/// Returns a message that the adversary won't let through at the moment, after its sender and its receiver.
fn held_back(world: &World) -> Option<(NodeId, NodeId, Message)> {
    let held = |(from, to): (NodeId, NodeId)| {
        let receiver = world.node(to).disk;
        let step = receiver.step();
        let vote =
            world.node(from).disk.said.get(step as usize).filter(|_| !receiver.heard.contains(&from))?;
        let message = Message { step, vote: *vote, again: false };
        holds_back(from, to, &message, world.nodes, world.config).then_some((from, to, message))
    };
    let receivers = slowest(world).filter(|_| is_adversary_at_work(world));
    receivers.flat_map(|to| world.ids().map(move |from| (from, to))).find_map(held)
}

/// Under the adversary, the wires are full of messages that wait or come too late. So the picture follows one
/// process at a time, and shows the messages that can get through to it.
pub fn payload(message: &Message, (from, to): (NodeId, NodeId), world: &World) -> PayloadContent {
    let step = world.node(to).disk.step();
    let is_shown = !is_adversary_at_work(world)
        || slowest(world).next() == Some(to)
            && message.step == step
            && !holds_back(from, to, message, world.nodes, world.config);
    if is_shown { PayloadContent::Label } else { PayloadContent::Hidden }
}

fn card(world: &World, process: NodeId) -> Card {
    let disk = world.node(process).disk;
    let row = match disk.decided {
        Some((value, _)) => Row { cells: vec![cell(value)], ..Row::new(t!("decided"), "") },
        None => Row { cells: vec![cell(disk.x)], ..Row::new(t!("value"), "") },
    };
    let tone = disk.decided.map(|_| Tone::Good).or(Some(Tone::Follow));
    Card { status: String::new(), tone, width: 112, parts: vec![Part::Row(row)], ..world.card(process) }
}

fn cell(value: Value) -> Cell {
    Cell::new(digit(value).to_string(), digit(value) + 1)
}

fn verdict(world: &World, outcomes: Outcomes) -> Note {
    match only_value(outcomes) {
        Some(value) => Note::toned(t!("Only {value} can be decided now", value = digit(value)), Tone::Good),
        None if outcomes == [false; 2] => Note::toned(t!("No value can be decided"), Tone::Bad),
        None if is_adversary_at_work(world) => Note::new(t!("The adversary keeps consensus out of reach")),
        None => Note::new(t!("Both 0 and 1 are still possible")),
    }
}

/// Returns a level for each of the latest rounds that all processes have started. `outcomes` are the values that
/// can still be decided.
fn levels(world: &World, disks: &[&Disk], outcomes: Outcomes) -> Vec<TreeLevel> {
    let decisions = || disks.iter().filter_map(|disk| disk.decided);
    // The rounds after the last decision add nothing.
    let end = decisions().map(|(_, round)| round).max().filter(|_| decisions().count() == disks.len());
    let last = disks.iter().map(|disk| disk.round()).chain(end).min().unwrap_or(1);
    let (mut levels, mut parent) = (Vec::new(), [false; 2]);
    for round in last.saturating_sub(ROUNDS) + 1..=last {
        let mut own = outcomes_of(start_of(round, disks), world.config);
        for (value, _) in decisions().filter(|(_, decided_in)| *decided_in < round) {
            own[usize::from(value)] = true;
        }
        let is_now = round == last && end.is_none() && own == outcomes;
        let caption = if is_now { t!("now: round {round}", round) } else { t!("round {round}", round) };
        levels.push(taking(branches(parent), own, caption));
        parent = own;
    }
    if end.is_some() || outcomes != parent {
        let caption = if end.is_some() { t!("all have decided") } else { t!("now") };
        levels.push(taking(branches(parent), outcomes, caption.to_owned()));
    } else {
        levels.push(next_level(world, parent));
    }
    levels
}

/// Returns where the run can go from here, and the branch that the adversary steers it towards.
fn next_level(world: &World, now: Outcomes) -> TreeLevel {
    let caption = if now == BIVALENT { t!("still 0 or 1") } else { t!("next round") };
    let mut next = taking(branches(now), now, caption.to_owned());
    next.taken = next.taken.filter(|_| now == BIVALENT && is_adversary_at_work(world));
    if held_back(world).is_some() {
        t!("hold back").clone_into(&mut next.cause);
    }
    next
}

/// Returns the univalent configurations that a bivalent one can lead to, in this round or a later one.
fn branches(parent: Outcomes) -> TreeLevel {
    let side = |value: Value| {
        (parent == BIVALENT).then(|| state([!value, value], t!("must decide {value}", value = digit(value))))
    };
    TreeLevel { states: [side(false), None, side(true)], ..TreeLevel::default() }
}

/// Adds the configuration that the run has reached to a level.
fn taking(mut level: TreeLevel, outcomes: Outcomes, caption: String) -> TreeLevel {
    level.states[column(outcomes)] = Some(state(outcomes, caption));
    TreeLevel { taken: Some(column(outcomes)), ..level }
}

fn column(outcomes: Outcomes) -> usize {
    only_value(outcomes).map_or(1, |value| 2 * usize::from(value))
}

fn state(outcomes: Outcomes, caption: String) -> TreeState {
    let title = match only_value(outcomes) {
        Some(value) => Note::toned(
            t!("{value}-valent", value = digit(value)),
            if value { Tone::Lead } else { Tone::Follow },
        ),
        None if outcomes == BIVALENT => Note::toned(t!("bivalent"), Tone::Client),
        None => Note::new(t!("undecided")),
    };
    TreeState { title, caption }
}
