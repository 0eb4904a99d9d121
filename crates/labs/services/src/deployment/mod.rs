//! Deployment: a new version replaces the old one while users keep shopping.
//!
//! No single paper covers the topic, so this lab draws on several descriptions of common practice:
//!
//! | source | modules |
//! |---|---|
//! | Kubernetes' documentation, *Deployments*: recreate, rolling updates, readiness, graceful termination | `rollout`, `server` |
//! | Humble and Farley 2010, *Continuous Delivery*, chapter 10: blue-green deployments, canary releasing | `strategy`, `rollout` |
//! | Beyer et al. 2018, *The Site Reliability Workbook*, chapter 16: a canary and its control group | `analysis` |
//! | Hodgson 2017, *Feature Toggles* | `strategy`, `rollout` |
//! | Sadalage and Ambler 2006, *Refactoring Databases*: a transition period in which both the old and the new schema work | `database`, `server` |
//! | SEC 2013, Release 34-70694 (Knight Capital), ¶13–16: a reused flag that activates retired code | `retired_code` |
//!
//! The balancer combines two roles that are separate in practice: it assigns requests to servers, and it
//! tells the servers which version to run.

mod analysis;
mod balancer;
mod database;
pub mod lab;
mod message;
pub mod parameters;
mod people;
mod properties;
mod retired_code;
mod rollout;
mod server;
pub mod story;
mod strategy;

pub use analysis::{Analysis, Group, Verdict};
pub use balancer::{Assignment, Balancer};
pub use database::Database;
pub use message::{Job, Message};
pub use parameters::{Config, param};
pub use people::People;
pub use properties::Monitors;
pub use rollout::{Rollout, ServerVersion, Stage};
pub use server::{Server, Task};
pub use strategy::Strategy;

use netsplit_sim::{NodeId, NodeSpec, Protocol, SortedMap};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Deployment {
    People(People),
    Balancer(Balancer),
    Server(Server),
    Database(Database),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    People,
    Balancer,
    Server,
    Database,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Arrival,
    Release,
    /// The balancer's next check of the rollout is due.
    Check,
    /// A server's grace period for in-flight requests has ended.
    Shutdown,
    Booted,
    /// A server has finished the request with this number.
    Served(u32),
    /// The request with this number has timed out.
    Overdue(u32),
    /// Retired code repeats its orders.
    Repeat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Release,
    Back,
}

/// A software version: 1 is the old version, and 2 is the new one.
pub type Version = u8;

/// A version, together with the number of the rollout that installs it. The number lets nodes recognise
/// delayed messages from an earlier rollout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Revision {
    pub number: u32,
    pub version: Version,
}

impl Default for Revision {
    fn default() -> Self {
        Revision { number: 0, version: 1 }
    }
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The serial number of the last request (users only). It survives a crash, so that an old reply is never
    /// matched to a new request.
    pub serial: u32,
    /// The installed revision (servers only).
    pub installed: Revision,
    /// The revision that the server has stopped to make way for (servers only). This is on disk so that a
    /// reboot doesn't bring the old version back.
    pub stopped: Option<Revision>,
    /// The format version of each customer's record (database only).
    pub records: SortedMap<u8, Version>,
    /// The progress of the rollout (balancer only).
    pub rollout: Rollout,
    /// The number of orders that no user asked for, once there are any (database only).
    pub unwanted_orders: Option<u64>,
}

pub type Context<'a> = netsplit_sim::Context<'a, Deployment>;

pub const PEOPLE: NodeId = NodeId(0);
pub const BALANCER: NodeId = NodeId(1);
pub const DATABASE: NodeId = NodeId(2);
pub const FIRST_SERVER: NodeId = NodeId(3);

impl Protocol for Deployment {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let mut nodes = vec![
            NodeSpec::side("people", Kind::People, noun!("crowd")),
            NodeSpec::side("balancer", Kind::Balancer, noun!("balancer")),
            NodeSpec::side("records", Kind::Database, noun!("database")),
        ];
        let servers = |name, count| NodeSpec::side(name, Kind::Server, noun!("server")).numbered(count);
        if config.strategy.has_two_sets() {
            // Blue and green are two equal sets of servers; only one of them is used at a time.
            nodes.extend(servers("blue", config.servers));
            nodes.extend(servers("green", config.all_servers() - config.servers));
        } else {
            nodes.extend(servers("shop", config.all_servers()));
        }
        nodes
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::People => Deployment::People(People::start(cx)),
            Kind::Balancer => Deployment::Balancer(Balancer::start(cx)),
            Kind::Server => Deployment::Server(Server::start(cx)),
            Kind::Database => Deployment::Database(Database::default()),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Deployment::People(people), Message::Answer { serial, done }) => {
                people.on_answer(serial, done, cx);
            }
            (Deployment::Balancer(balancer), message) => balancer.on_message(from, message, cx),
            (Deployment::Server(server), message) => server.on_message(message, cx),
            (Deployment::Database(database), message) => database.on_message(from, message, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Deployment::People(people), Timer::Arrival) => people.on_arrival(cx),
            (Deployment::People(people), Timer::Overdue(serial)) => people.on_overdue(serial, cx),
            (Deployment::Balancer(balancer), Timer::Check) => balancer.on_check(cx),
            (Deployment::Balancer(balancer), Timer::Release) => balancer.on_command(Command::Release, cx),
            (Deployment::Server(server), Timer::Shutdown) => server.on_shutdown(cx),
            (Deployment::Server(server), Timer::Booted) => server.on_booted(cx),
            (Deployment::Server(server), Timer::Repeat) => server.repeat_orders(cx),
            (Deployment::Server(server), Timer::Served(serial)) => server.on_served(serial, cx),
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        if let Deployment::Balancer(balancer) = self {
            balancer.on_command(command, cx);
        }
    }

    /// A server is rebuilt from the image that it was assigned. The counters stand for identifiers that never
    /// repeat.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.installed = old.installed;
        new.stopped = old.stopped;
        new.serial = old.serial;
        new.rollout.number = old.rollout.number;
    }
}
