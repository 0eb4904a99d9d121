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

use crate::optimistic::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Node>();

pub static ABOUT: About = About {
    id: "optimistic",
    standard_name: None,
    title: "Optimistic transactions",
    group: "Transactions",
    hook: "Do the work first, and check for conflicts when you commit.",
    also: "percolator, occ, optimistic concurrency control, snapshot isolation, write skew, prewrite, tidb, tikv",
    about: "An optimistic transaction reads a snapshot without taking locks, and checks for conflicts only \
        when it commits. In Google's Percolator, each client coordinates its own commit. The locks are \
        stored in the table itself, so if a client crashes, any other client can clean up.",
    source: "Peng and Dabek, Large-scale Incremental Processing Using Distributed Transactions and Notifications, \
        2010; Kung and Robinson, On Optimistic Methods for Concurrency Control, 1981",
    simplifications: &[
        msg!(
            "Percolator doesn't validate reads, so it offers only snapshot isolation. This lab adds read \
             validation as a rule. Switch that rule off to get the protocol in the paper."
        ),
        msg!(
            "In this lab, each shard is one node with one row, and the node's disk stands in for Bigtable. \
             The lab leaves out Percolator's notifications and observers."
        ),
        msg!(
            "In this lab, a reader decides whether a lock is abandoned from its age alone. Percolator also \
             asks the Chubby lock service whether the lock's owner is alive."
        ),
        msg!(
            "This lab adds two things to the paper's pseudocode. A client erases its own locks when it \
             aborts, and a row remembers rollbacks so that it can refuse a late prewrite."
        ),
    ],
    opening: Opening::scene("transfer", "secondary locked"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: scenes::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("2 clients"), &[])],
        sizes: &[(msg!("6 clients"), &[param::clients.is(6)])],
    },
};
