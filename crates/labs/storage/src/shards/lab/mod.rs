mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::shards::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_kit::model::Model;
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Node>();

pub static ABOUT: About = About {
    id: "shards",
    standard_name: None,
    title: "Moving shards",
    group: "Storage and processing",
    hook: "Move the data while clients keep writing to it.",
    also: "sharding, resharding, shardkv, range partitioning, tablet, bigtable, migration, hot spot",
    about: "A key–value store divides its keys into shards and spreads the shards over replica groups. Try \
        moving a shard while clients are using it. Copying the data is easy; the hard part is making sure \
        that no write is lost or executed twice.",
    source: "Chang et al., Bigtable, 2006, §5.1 and §5.2; the sharded key–value project of MIT 6.5840",
    simplifications: &[
        msg!(
            "In this lab, the controller and each replica group are single nodes with a disk. A real system \
             would replicate each of them with Raft or Paxos."
        ),
        msg!(
            "In this lab, the controller sends each configuration to the groups. In MIT's project, the \
             groups poll the controller."
        ),
        msg!(
            "In this lab, a shard is sent in one message. Real systems copy most of the shard in advance and \
             freeze it only to copy the last changes. Bigtable doesn't copy any data, because its servers \
             share a file system."
        ),
        msg!(
            "In this lab, shards split when they get many requests, and they never merge. Bigtable splits \
             shards when they grow large."
        ),
    ],
    opening: Opening::scene("two-clients", "shard installed"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: scenes::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(Model::KeyValue),
    measured: Measured {
        loads: &[(msg!("3 groups"), &[])],
        sizes: &[(msg!("6 groups"), &[param::groups.is(6)])],
    },
};
