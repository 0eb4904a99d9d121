mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod pool;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::load_balancing::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Balancing>();

pub static ABOUT: About = About {
    id: "load-balancing",
    standard_name: None,
    title: "Load balancing",
    group: "Microservices",
    hook: "Why check every queue when two will do?",
    also: "load balancer, nginx, haproxy, envoy, elb, least request, p2c, power of two choices, supermarket \
        model, join the shortest queue, panic threshold, autoscaling, black hole, sinkholing, \
        outlier detection",
    about: "A load balancer decides which server gets each request. It can use the servers in turn, or \
        compare how busy they are. Health checks tell it which servers to avoid, and standby servers help \
        when the load rises.",
    source: "Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, 2001",
    simplifications: &[
        msg!(
            "There is one balancer, and it knows exactly how many requests each server has open. With \
             several balancers, each would see only its own requests."
        ),
        msg!("By default, a server executes one request at a time. Real servers execute many concurrently."),
        msg!(
            "Outlier detection counts consecutive errors and always ejects a server for the same length of \
             time. Envoy can also compare success rates, and ejects a server for longer each time."
        ),
        msg!(
            "Standby servers are started only under load, not to replace failed servers. They aren't shut \
             down when the load drops."
        ),
        msg!(
            "The d choices are drawn with replacement, as in Mitzenmacher's model, so the same server can \
             be drawn twice. Even if d equals the number of servers, the balancer can miss the shortest \
             queue."
        ),
    ],
    opening: Opening::scene("round-robin", "one waits, one rests"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("112 requests/s"), &[]), (msg!("2,800 requests/s"), &[param::work.ms(1)])],
        sizes: &[
            (msg!("4 servers"), &[param::work.ms(5)]),
            (msg!("12 servers"), &[param::work.ms(5), param::servers.is(12)]),
        ],
    },
};
