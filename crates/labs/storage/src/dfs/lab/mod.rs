mod challenges;
mod commands;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod outlook;
mod people;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::dfs::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Files>();

pub static ABOUT: About = About {
    id: "dfs",
    standard_name: Some("gfs"),
    title: "Google File System",
    group: "Storage and processing",
    hook: "A rack loses power. Is your file still there?",
    also: "gfs hdfs hadoop nfs namenode datanode block chunkserver colossus ceph replication ghemawat",
    about: "A file is split into chunks, each with replicas on several chunkservers. The master keeps only \
        the metadata: which chunks exist and where they are.",
    source: "Ghemawat, Gobioff and Leung, The Google File System, SOSP 2003; HDFS, documentation; NFS: RFC 1813",
    simplifications: &[
        msg!(
            "There is only one file, which clients can read or append to. There are no directories, \
             snapshots or checksums."
        ),
        msg!(
            "A read returns only the last chunk, so it drops duplicates only within that chunk. Clients \
             don't cache locations; in GFS they do, and can briefly read from a stale replica."
        ),
        msg!(
            "The master replaces a replica only when it declares the server dead, and copies are always \
             made from the primary. If a link between two replicas fails, so do appends, until it's healed."
        ),
        msg!(
            "The NFS clients never open or close the file, so close-to-open consistency doesn't come into \
             play."
        ),
        msg!(
            "The master stores the replicas' locations on disk. In GFS, it asks the chunkservers for them \
             when it starts."
        ),
        msg!(
            "The master raises a chunk's version number only when it changes the chunk's servers or picks \
             another primary. In GFS, it does so with every new lease."
        ),
        msg!(
            "The master never rebalances. If all replicas of a chunk end up on one rack during an outage, \
             they stay there when the other racks return. GFS and HDFS would spread them out again."
        ),
    ],
    opening: Opening::scene("chunks", "new chunk"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("1 request/s per client"), &[]),
            (msg!("10 requests/s per client"), &[param::rate.per_second(10)]),
        ],
        sizes: &[(msg!("3 racks"), &[]), (msg!("6 racks"), &[param::racks.is(6)])],
    },
};
