//! What the table of failures says in MongoDB's own words.

use super::live::World;
use crate::replica_sets::Config;
use crate::replica_sets::parameters::WriteConcern;
use netsplit_text::{t, tn};

/// Returns the write concern as a client would write it. The default depends on the arbiters.
fn write_concern(config: &Config) -> String {
    match config.w {
        WriteConcern::Majority => "majority".to_owned(),
        WriteConcern::Implicit if !config.acknowledges_before_commit() => "majority".to_owned(),
        _ => config.copies_needed().to_string(),
    }
}

pub fn cluster(world: &World) -> String {
    let members = world.config.servers;
    let w = write_concern(world.config);
    match world.config.arbiters {
        0 => tn!(
            members,
            "This MongoDB replica set has {n} member, and uses w: {w}.",
            "This MongoDB replica set has {n} members, and uses w: {w}.",
            w
        ),
        arbiters => tn!(
            arbiters,
            "This MongoDB replica set has {members} members, including {n} arbiter, and uses w: {w}.",
            "This MongoDB replica set has {members} members, including {n} arbiters, and uses w: {w}.",
            members,
            w
        ),
    }
}

pub fn risks(world: &World) -> String {
    if !world.config.acknowledges_before_commit() {
        return String::new();
    }
    let w = write_concern(world.config);
    t!("With w: {w}, a write is acknowledged before a majority has it, so it can be rolled back.", w)
}
