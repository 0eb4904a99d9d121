mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod panels;
mod picture;
mod products;
mod scenes;
mod status;
mod table_4;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::acid::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Acid>();

pub static ABOUT: About = About {
    id: "acid",
    standard_name: None,
    title: "ACID transactions",
    group: "Transactions",
    hook: "Both transactions were right. The data is wrong.",
    also: "sql, ansi, postgresql, mysql, oracle, concurrency control, locking, 2pl, mvcc, wal, aries, \
        select for update, anomaly, rollback, crash recovery",
    about: "Clients run transactions on one database, which promises ACID: atomicity, consistency, isolation \
        and durability. Type statements at two terminals, crash the database halfway, and see which \
        anomalies each isolation level allows, from dirty reads to write skew.",
    source: "Gray and Reuter, Transaction Processing, 1993; Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995; Adya, Weak \
        Consistency, 1999",
    simplifications: &[
        msg!(
            "In this lab, every level except snapshot isolation is implemented with locks. Many real \
             databases use snapshots instead and give different guarantees under the same names: see the \
             panel “Real databases”."
        ),
        msg!(
            "Under snapshot isolation, the lab detects conflicting writes at commit. PostgreSQL and Oracle \
             lock a row as soon as it's written, so the second writer waits, then fails if the first one \
             commits."
        ),
        msg!(
            "The lab checks the on-call rule at commit, as an application would: it relies on what the \
             transaction has read, and reads any other rows then, with the usual locks. Clients don't \
             retry aborted transactions automatically."
        ),
        msg!(
            "There is one table with at most four rows and no indexes. A predicate lock covers the whole \
             table. A lock on a named row also works if that row doesn't exist yet, much like a gap \
             lock in MySQL."
        ),
        msg!(
            "Recovery happens in a single step, so the database can't crash in the middle of it. ARIES \
             handles that case too."
        ),
    ],
    opening: Opening::scene("reader-waits", "waits"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("1 transaction/s"), &[]), (msg!("10 transactions/s"), &[param::rate.per_second(10)])],
        sizes: &[
            (msg!("2 clients"), &[param::rate.per_second(10)]),
            (msg!("4 clients"), &[param::clients.is(4), param::rate.per_second(10)]),
        ],
    },
};
