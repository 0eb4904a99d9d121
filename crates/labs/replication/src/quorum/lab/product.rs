//! What the status and the table of failures say in Cassandra's own words. It has consistency levels where Dynamo
//! has quorums.

use super::live::World;
use super::reach::Votes;
use crate::quorum::Config;
use crate::quorum::cassandra::{ConsistencyLevel, OpKind, Placement};
use crate::quorum::parameters::Product;
use netsplit_kit::quorum::Tally;
use netsplit_sim::sentences;
use netsplit_text::{t, tn};

pub fn is_cassandra(world: &World) -> bool {
    world.config.like == Product::Cassandra
}

/// Cassandra has levels for up to three replicas.
fn level(config: &Config, kind: OpKind) -> String {
    let (level, count) = match kind {
        OpKind::Read => (config.read_level, config.r),
        OpKind::Write => (config.write_level, config.w),
    };
    match (level, count) {
        (ConsistencyLevel::Count, 1) => "ONE".to_owned(),
        (ConsistencyLevel::Count, 2) => "TWO".to_owned(),
        (ConsistencyLevel::Count, 3) => "THREE".to_owned(),
        _ => level.text_or(count),
    }
}

pub fn cluster(world: &World) -> String {
    let config = world.config;
    let factor = config.n;
    let read = level(config, OpKind::Read);
    let write = level(config, OpKind::Write);
    let has_several_centres = config.placement == Placement::PerSite
        && config.replication_factor(Tally::first(config.nodes)) > factor;
    if has_several_centres {
        let cluster = t!(
            "This Cassandra cluster has {nodes} nodes and a replication factor of {factor} in each data centre, and \
             it reads at {read} and writes at {write}.",
            nodes = config.nodes,
            factor,
            read,
            write
        );
        return sentences(&[&cluster, &missing_replicas(config)]);
    }
    tn!(
        config.nodes,
        "This Cassandra cluster has {n} node and a replication factor of {factor}, and it reads at {read} and \
         writes at {write}.",
        "This Cassandra cluster has {n} nodes and a replication factor of {factor}, and it reads at {read} and \
         writes at {write}.",
        factor,
        read,
        write
    )
}

fn missing_replicas(config: &Config) -> String {
    let count = config.replica_count();
    let wanted = config.replication_factor(Tally::first(config.nodes));
    if count == wanted {
        return String::new();
    }
    t!(
        "A data centre has too few nodes for that, so only {count} of a key's {wanted} replicas exist.",
        count,
        wanted
    )
}

pub fn risks(world: &World) -> String {
    if !is_cassandra(world) || world.config.siblings {
        return String::new();
    }
    t!("The last write wins, so a concurrent write or a wrong clock can discard another write.").to_owned()
}

/// Says what a read can miss while every request succeeds.
pub fn freshness(config: &Config) -> String {
    let read = level(config, OpKind::Read);
    let write = level(config, OpKind::Write);
    if config.do_quorums_overlap() {
        t!("A read at {read} sees a write at {write}.", read, write)
    } else {
        t!("A read at {read} can miss a write at {write}.", read, write)
    }
}

/// Says why both sides of a partition accept writes.
pub fn rivalry(config: &Config) -> String {
    t!("Each side can write at {level}.", level = level(config, OpKind::Write))
}

/// Says why `clients` can't meet the level of this kind of request.
pub fn shortage(config: &Config, clients: &str, key: &str, kind: OpKind, votes: Votes) -> String {
    if votes.reached == 0 {
        return t!("{clients} can't reach any replica of {key}.", clients, key);
    }
    tn!(
        votes.reached,
        "{clients} can reach only {n} replica of {key}, but {level} needs {needed}.",
        "{clients} can reach only {n} replicas of {key}, but {level} needs {needed}.",
        clients,
        key,
        level = level(config, kind),
        needed = votes.needed
    )
}
