//! The edits that keep the devices busy, and the partitions that are worth trying.

use super::status::SERVICE;
use crate::convergence::{Replicated, versions_missing};
use crate::crdt::workload::{READERS_WORDS, THINGS, TITLES};
use crate::crdt::{Config, Disk, Replica, Update, param};
use crate::local_clients::request_interval;
use netsplit_kit::dotted_versions::Dot;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Live, LiveContext, Micros, NodeId, Resizing, Split, Work};
use netsplit_text::t;

const LAPTOP: NodeId = NodeId(0);
const PHONE: NodeId = NodeId(1);
const TABLET: NodeId = NodeId(2);

pub type World<'a> = LiveContext<'a, Replica>;

pub const LIVE: Live<Replica> = Live {
    service: Some(SERVICE),
    work: type_word,
    work_interval: |world| (world.config.rate == 0).then(|| request_interval(world)),
    ongoing_work: |world| next_edit(world).into_iter().collect(),
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::devices.key)),
    ..Live::NONE
};

fn in_turn<T: Copy>(world: &World, choices: &[T]) -> Option<T> {
    choices.get(world.commands_given as usize % choices.len().max(1)).copied()
}

fn next_device(world: &World) -> Option<NodeId> {
    in_turn(world, &world.running(()).collect::<Vec<_>>())
}

fn type_word(world: &World) -> Option<Work> {
    let word = in_turn(world, &READERS_WORDS)?;
    let input = run_command(next_device(world)?, "insert", &[("at", "0"), ("text", word)]);
    Some(Work { label: t!("Type “{word}”", word = word.trim_end()), input })
}

/// Goes on with the data type that the scene began with. The text is left alone, because the reader might be typing.
fn next_edit(world: &World) -> Option<Input> {
    let device = next_device(world)?;
    let Disk { note, log, made, .. } = world.node(device).disk;
    let seats = world.config.seats as i64;
    Some(match log.get(0).map(|first| &first.update) {
        Some(Update::Assign(_)) => titles(device, TITLES[(*made as usize + device.index()) % TITLES.len()]),
        Some(Update::Add(_)) => {
            let thing = in_turn(world, &THINGS[..2])?;
            list(device, if note.list.contains(thing) { "remove" } else { "add" }, thing)
        }
        _ if seats > 0 && note.guests.value() >= seats && note.guests.contribution(device) > 0 => {
            run_command(device, "guests", &[("guests", "-1")])
        }
        _ => add_guest(device),
    })
}

fn splits(world: &World) -> Vec<Split> {
    let mut splits = vec![world.isolation_of(PHONE)];
    splits.extend((world.config.devices > 2).then(|| world.isolation_of(LAPTOP)));
    splits.extend((world.config.devices > 3).then(|| Split::new(t!("Split in half"), [LAPTOP, TABLET])));
    splits
}

impl Replicated for Replica {
    fn replica_count(config: &Config) -> u64 {
        config.devices
    }

    fn has_anti_entropy(config: &Config) -> bool {
        // Every state includes the earlier ones, so the next edit makes up for a lost message.
        config.repair || config.sends_state()
    }

    fn lag(own: &Disk, theirs: &Disk) -> u64 {
        versions_missing(&own.known, &theirs.known)
    }

    fn missing(own: &Disk, theirs: &Disk) -> impl Iterator<Item = (Dot, Micros)> {
        let newest_first = theirs.log.iter().rev().map(|it| (it.dot, it.made));
        newest_first.filter(|(dot, _)| !own.known.contains(*dot))
    }
}

fn add_guest(device: NodeId) -> Input {
    run_command(device, "guests", &[("guests", "1")])
}

fn titles(device: NodeId, title: &str) -> Input {
    run_command(device, "title", &[("title", title)])
}

pub fn list(device: NodeId, command: &str, thing: &str) -> Input {
    run_command(device, command, &[("thing", thing)])
}
