//! The appends and reads that keep the file system busy, and the partitions that are worth trying.

use super::inputs::{ANN, append, read};
use super::status::SERVICE;
use crate::dfs::{Files, Kind, MASTER, param, rack, servers};
use netsplit_sim::{Input, Live, LiveContext, MS, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Files>;

pub const LIVE: Live<Files> = Live {
    service: Some(SERVICE),
    work: |world| {
        let is_cut_off = |client: &NodeId| !world.are_connected(*client, MASTER);
        let client = idle_client(world).or_else(|| world.running(Kind::Client).min_by_key(is_cut_off))?;
        Some(Work { label: t!("Append a line").to_owned(), input: append(client) })
    },
    work_interval: |world| Some((2 * world.config.patience).max(800 * MS)),
    ongoing_work: |world| next_request(world).into_iter().collect(),
    times_each_request: true,
    splits,
    resizing: |world| (!world.config.is_nfs()).then(|| Resizing::by_new_run(param::racks.key)),
    ..Live::NONE
};

fn idle_client(world: &World) -> Option<NodeId> {
    let is_idle = |client: &NodeId| world.latest_operation(*client).is_none_or(|it| it.ended.is_some());
    world.next_in_turn(world.running(Kind::Client).filter(is_idle))
}

/// The clients take turns, and each of them alternates between appending and reading.
fn next_request(world: &World) -> Option<Input> {
    let client = idle_client(world).filter(|_| world.config.rate == 0)?;
    let has_appended = world.latest_operation(client).is_some_and(|latest| latest.f == "append");
    Some(if has_appended { read(client) } else { append(client) })
}

fn splits(world: &World) -> Vec<Split> {
    if world.config.is_nfs() {
        return vec![world.isolation_of(ANN), world.isolation_of(MASTER)];
    }
    let on_rack = |number| servers(world.config).filter(move |server| rack(*server) == number);
    let last = world.config.racks as u16 - 1;
    vec![
        Split::new(t!("Cut off {client} and Rack 1", client = world.title(ANN)), on_rack(0).chain([ANN])),
        Split::new(t!("Cut off Rack {number}", number = last + 1), on_rack(last)),
        Split::new(t!("Isolate the master"), [MASTER]),
    ]
}
