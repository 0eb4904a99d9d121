mod accuracy;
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

use crate::clock_sync::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Node>();

pub static ABOUT: About = About {
    id: "clock-sync",
    standard_name: None,
    title: "Clock synchronisation",
    group: "Time",
    hook: "By the time you're told the time, it's wrong.",
    also: "network time protocol, ntp, sntp, chrony, cristian, berkeley, marzullo, clock drift, clock skew, \
        utc",
    about: "Quartz clocks drift, so computers synchronise them by exchanging messages. The trouble is that \
        no computer knows how long a message took.",
    source: "Cristian, Probabilistic clock synchronization, 1989; Gusella and Zatti 1989; RFC 5905 (NTP)",
    simplifications: &[
        msg!(
            "Clocks in this lab drift about a thousand times faster than real ones, so that you can see the \
             effect. Unlike NTP, the lab corrects only a clock's time, not its frequency."
        ),
        msg!(
            "In this lab, slewing changes a clock's speed by 50%. NTP allows only a thousandth of that, 500 \
             parts per million, so it needs 200 s to correct an offset of 100 ms."
        ),
        msg!(
            "By default, the lab always slews a clock that is ahead. With the setting “like NTP”, it steps a \
             clock immediately if the offset is large. A real NTP client first waits several minutes to see \
             if the offset persists."
        ),
        msg!(
            "A job takes its lease without asking a lock service. The lab on split brain shows how leases are \
             granted."
        ),
        msg!(
            "If you change a node's clock by hand, its monotonic clock jumps too. On a real computer, only \
             the wall clock would."
        ),
        msg!(
            "With several servers, a computer takes the midpoint of the range that most of them agree on. \
             The lab leaves out three parts of NTP: the midpoint check, the cluster algorithm and the \
             combine algorithm."
        ),
        msg!(
            "With several servers, at least half of them must reply in the current poll and agree. NTP \
             needs only a majority of the servers that it can reach, and a server counts as reachable \
             until it has missed eight polls."
        ),
        msg!(
            "The Berkeley master is never replaced, so the clocks drift apart while it's down. In the real \
             algorithm, the other computers elect a new master."
        ),
        msg!(
            "The Berkeley master uses every reply that arrives before its deadline. The real algorithm also \
             discards replies whose round-trip time exceeds a limit."
        ),
    ],
    opening: Opening::scene("again", "clock set"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("1 request/s per computer"), &[]),
            (msg!("20 requests/s per computer"), &[param::every.ms(50)]),
        ],
        sizes: &[(msg!("3 computers"), &[]), (msg!("6 computers"), &[param::computers.is(6)])],
    },
};
