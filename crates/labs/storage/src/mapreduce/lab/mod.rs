mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod panels;
mod picture;
mod reduce_card;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::mapreduce::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::MapReduce>();

pub static ABOUT: About = About {
    id: "mapreduce",
    standard_name: None,
    title: "MapReduce",
    group: "Storage and processing",
    hook: "Your job runs on a thousand machines. What if one dies?",
    also: "mapreduce hadoop spark big data batch processing word count map reduce shuffle combiner straggler \
        backup tasks",
    about: "The master splits a text among workers. Map tasks turn words into pairs such as (wall, 1), the \
        shuffle groups them by word, and reduce tasks add up the counts. If a worker fails, its tasks are \
        executed again.",
    source: "Dean and Ghemawat, MapReduce: Simplified Data Processing on Large Clusters, OSDI 2004",
    simplifications: &[
        msg!(
            "There is no distributed file system: the master sends out the text and collects the results. \
             So tasks aren't placed close to their data."
        ),
        msg!(
            "Reduce tasks start only when all map tasks have finished. In the paper, they start fetching \
             data earlier."
        ),
        msg!(
            "Only tasks that are unusually slow get a backup, much as in Hadoop. In the paper, every task \
             that is still in progress near the end gets one."
        ),
        msg!(
            "If the master crashes, it starts the job again from scratch. In the paper, the job is aborted, \
             and the client can resubmit it."
        ),
        msg!(
            "If a reducer can't reach a mapper that the master can reach, it keeps waiting. Hadoop runs \
             that map task again after several failed attempts."
        ),
    ],
    opening: Opening::scene("three-lines", "shuffled"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("5 splits"), &[]), (msg!("20 splits"), &[param::splits.is(20)])],
        sizes: &[
            (msg!("4 workers"), &[]),
            (msg!("12 workers"), &[param::workers.is(12), param::splits.is(20)]),
        ],
    },
};
