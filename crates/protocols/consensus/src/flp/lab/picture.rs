//! The picture of the FLP result: the processes, beside the tree of configurations in which each round can
//! start. The 0-valent ones are on the left, the bivalent ones in the middle and the 1-valent ones on the right.

use crate::flp::message::digit;
use crate::flp::valence::{Start, next_starts, outcomes_of, start_of};
use crate::flp::{Config, Disk, Outcomes, Process, Value, only_value, valence};
use netsplit_sim::{
    Block, Card, Cell, Figure, Group, NodeId, Note, Part, Picture, PictureContext, Row, Tone, TreeLevel,
    TreeState,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, Process>;

/// The most rounds that the tree reaches back.
const ROUNDS: u64 = 3;

pub fn picture(world: &World) -> Picture {
    let mut picture = Picture::new(world.ids().map(|process| card(world, process)).collect());
    let disks: Vec<&Disk> = world.nodes.iter().map(|slot| &slot.disk).collect();
    let outcomes = valence(&disks, world.config).outcomes;
    let tree = picture.add_figure(Figure::StateTree(levels(&disks, outcomes, world.config)));
    let verdict = picture.add_figure(Figure::Note(verdict(outcomes, world.config)));
    let group = picture.add_group(Group::new(t!("Tree of configurations")));
    let tree = Block::column([Block::Figure(tree), Block::Figure(verdict)]).tight().in_group(group);
    let both = [Block::ring(world.ids()), tree];
    picture.arrangements = vec![Block::row(both.clone()).tight(), Block::column(both).tight()];
    for one in world.ids() {
        for other in world.ids().filter(|other| one < *other) {
            picture.add_link(one, other);
        }
    }
    picture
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

fn verdict(outcomes: Outcomes, config: &Config) -> Note {
    match only_value(outcomes) {
        Some(value) => Note::toned(t!("Only {value} can be decided now", value = digit(value)), Tone::Good),
        None if outcomes == [false; 2] => Note::toned(t!("No value can be decided"), Tone::Bad),
        None if config.adversary && !config.by_hand => {
            Note::toned(t!("The adversary delays messages: still no consensus"), Tone::Bad)
        }
        None => Note::new(t!("Both 0 and 1 are still possible")),
    }
}

/// Returns a level for each of the latest rounds that all processes have started, and one for the next round.
/// `outcomes` are the values that can still be decided.
fn levels(disks: &[&Disk], outcomes: Outcomes, config: &Config) -> Vec<TreeLevel> {
    let decisions = || disks.iter().filter_map(|disk| disk.decided);
    // The rounds after the last decision add nothing.
    let end = decisions().map(|(_, round)| round + 1).max().filter(|_| decisions().count() == disks.len());
    let last = disks.iter().map(|disk| disk.round()).chain(end).min().unwrap_or(1);
    let level = |round: u64| {
        let mut level = TreeLevel { name: t!("Round {round}", round), ..TreeLevel::default() };
        let earlier = (round > 1).then(|| start_of(round - 1, disks));
        for start in earlier.into_iter().flat_map(|start| next_starts(start, config)) {
            let own = outcomes_of(start, config);
            // The part of the current round that has already happened can rule a value out.
            if round <= last || outcomes == [true; 2] || own == outcomes {
                level.states[column(own)] = Some(state(start, own, config));
            }
        }
        if round <= last {
            let start = start_of(round, disks);
            let mut own = outcomes_of(start, config);
            for (value, _) in decisions().filter(|(_, decided_in)| *decided_in < round) {
                own[usize::from(value)] = true;
            }
            level.states[column(own)] = Some(state(start, own, config));
            level.taken = Some(column(own));
        }
        level
    };
    (last.saturating_sub(ROUNDS) + 1..=last + u64::from(end.is_none())).map(level).collect()
}

fn column(outcomes: Outcomes) -> usize {
    only_value(outcomes).map_or(1, |value| 2 * usize::from(value))
}

fn state(start: Start, outcomes: Outcomes, config: &Config) -> TreeState {
    let title = match only_value(outcomes) {
        Some(value) => Note::toned(
            t!("{value}-valent", value = digit(value)),
            if value { Tone::Lead } else { Tone::Follow },
        ),
        None if outcomes == [true; 2] => Note::toned(t!("bivalent"), Tone::Bad),
        None => Note::new(t!("undecided")),
    };
    TreeState { title, cells: (0..config.processes).map(|place| cell(start >> place & 1 == 1)).collect() }
}
