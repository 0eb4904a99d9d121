use crate::partitions::{Strategy, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::{cut, heal, run_command};
use netsplit_sim::{Input, MS, Micros, RandomStream};

/// The properties hold despite crashes, network faults and clock skew.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        // Frequent anti-entropy would hide a write that only one server has stored.
        (param::write_back.key, &[param::spread.ms(700)]),
    ],
    prologues: &[(param::write_back.key, read_twice)],
    clusters: &[
        &[param::rate.per_second(10)],
        &[],
        &[param::strategy.is(Strategy::WaitForAll)],
        &[param::strategy.is(Strategy::LatestWins), param::rate.per_second(0)],
        &[param::strategy.is(Strategy::KeepBoth), param::rate.per_second(0)],
        &[param::strategy.is(Strategy::Merge), param::rate.per_second(0)],
    ],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// A random request. One read in four is local, which must not affect the guarantees of the other requests.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let mut request = cast.request(2, rng)?;
    if let Input::Command { command, .. } = &mut request
        && command.name == "read"
        && rng.random_in_range(0, 3) == 0
    {
        "read-local".clone_into(&mut command.name);
    }
    Some(request)
}

/// A script in which a write reaches only one server. A client reads the value there, then reads from another
/// server.
fn read_twice(cast: &Participants, _: Faults) -> Vec<(Micros, Input)> {
    let servers = cast.with("server");
    let clients = cast.with("client");
    let ([first, others @ ..], [writer, readers @ ..]) = (&servers[..], &clients[..]) else {
        return Vec::new();
    };
    let (Some(other), Some(reader)) = (others.first(), readers.first()) else { return Vec::new() };
    let ask = |name, client, server, value| {
        run_command(client, name, &[("to", cast.name(server)), ("key", "x"), ("value", value)])
    };
    let partition = || cut(&[&[*first, *writer], &[others, readers].concat()]);
    vec![
        (100 * MS, ask("write", *writer, *first, "1")),
        (300 * MS, ask("write", *writer, *first, "2")),
        (345 * MS, partition()),
        (370 * MS, heal()),
        (380 * MS, ask("read", *reader, *first, "")),
        (465 * MS, partition()),
        (470 * MS, ask("read", *reader, *other, "")),
    ]
}
