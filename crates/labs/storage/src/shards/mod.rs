//! A sharded key–value store that moves key ranges between replica groups while clients keep using them.
//!
//! Chang et al., *Bigtable: A Distributed Storage System for Structured Data*, 2006, supplies the key ranges,
//! the clients' cached locations (§5.1) and the splits (§5.2). The numbered configurations and the hand-over
//! follow the sharded key–value project of MIT's course 6.5840, as it was set until 2024.
//!
//! - `map` defines configurations, and works out which shards have to move.
//! - `controller` issues the configurations.
//! - `group` serves requests, and `handover` moves shards between groups.
//! - `client` routes requests with a cached map.

mod client;
mod controller;
mod given;
mod group;
mod handover;
pub mod lab;
pub mod map;
mod message;
pub mod parameters;
mod properties;
pub mod story;

pub use message::{Action, Message, Request};
pub use parameters::{Config, param};
pub use properties::Monitors;

use client::Client;
use controller::Controller;
use group::Group;
use map::{Configuration, Key};
use netsplit_sim::{NodeId, NodeSpec, Protocol, StagePosition, Timeouts, ran};
use netsplit_text::noun;
use serde::Serialize;
use std::rc::Rc;

/// The controller comes first in the roster, followed by the groups and then the clients.
pub const CONTROLLER: NodeId = NodeId(0);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Controller,
    Group,
    Client,
}

/// A running node. The controller keeps all of its state on its disk.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Node {
    load: group::Load,
    pending: Option<client::Pending>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Disk {
    Controller(Controller),
    Group(Group),
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Retry,
    Request,
}

#[derive(Clone, Debug)]
pub enum Command {
    Reconfigure(Change),
    Request(Key, Action),
}

/// A reason for a new configuration.
#[derive(Clone, Copy, Debug)]
pub enum Change {
    Join(NodeId),
    Leave(NodeId),
    /// Assigns the shard that contains the key to a group.
    Move(Key, NodeId),
    /// Starts a new shard at the key.
    Split(Key),
}

pub type Context<'a> = netsplit_sim::Context<'a, Node>;

impl Protocol for Node {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let first = Rc::new(Configuration::first(config));
        let spec = |name, kind, role, disk| {
            let place = if kind == Kind::Group { StagePosition::Ring } else { StagePosition::Side };
            NodeSpec { name, kind, role, place, disk }
        };
        let disk = Disk::Controller(Controller::new(&first, config));
        let mut all = vec![spec("ctl".to_owned(), Kind::Controller, noun!("controller"), disk)];
        for group in config.group_ids() {
            let disk = Disk::Group(Group::new(group, &first));
            all.push(spec(group_name(group), Kind::Group, noun!("group"), disk));
        }
        for number in 1..=config.clients {
            let disk = Disk::Client(Client { map: first.clone(), serial: 0 });
            all.push(spec(format!("c{number}"), Kind::Client, noun!("client"), disk));
        }
        all
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Controller => controller::announce(cx),
            Kind::Group => handover::resend(cx),
            Kind::Client => client::schedule(cx),
        }
        Node::default()
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Request(request) => group::on_request(&mut self.load, from, &request, cx),
            Message::Reply { serial, value, .. } => client::on_reply(&mut self.pending, serial, value, cx),
            Message::WrongGroup { serial } => client::on_wrong_group(self.pending.as_ref(), serial, cx),
            // The client's timeout is already running, and it will try again.
            Message::NotReady { .. } => ran!(cx, "wait"),
            Message::Query => {
                ran!(cx, "on-query");
                cx.send(from, Message::Map(cx.disk.configuration().clone()));
            }
            Message::Map(map) => client::on_map(self.pending.as_mut(), map, cx),
            Message::Configure(next) => handover::on_configuration(next, cx),
            Message::Done { number } => controller::on_done(from, number, cx),
            Message::Hot { at } => controller::on_hot(from, at, cx),
            Message::Handover(shard) => handover::on_shard(from, &shard, cx),
            Message::Installed { number, range } => handover::on_installed(number, range, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (timer, &*cx.disk) {
            (Timer::Request, _) => client::request_at_random(&mut self.pending, cx),
            (Timer::Retry, Disk::Controller(_)) => {
                ran!(cx, "announce");
                controller::announce(cx);
            }
            (Timer::Retry, Disk::Group(_)) => handover::resend(cx),
            (Timer::Retry, Disk::Client(_)) => client::on_timeout(self.pending.as_mut(), cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (command, &*cx.disk) {
            (Command::Reconfigure(change), Disk::Controller(_)) => controller::reconfigure(change, cx),
            (Command::Request(key, action), Disk::Client(_)) => {
                client::begin(&mut self.pending, key, action, cx);
            }
            _ => {}
        }
    }

    /// A real client would draw a new identifier, so its new requests must not pass for duplicates.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        if let (Disk::Client(new), Disk::Client(old)) = (new, old) {
            new.serial = old.serial;
        }
    }
}

impl Disk {
    /// Returns the latest configuration that the node has adopted.
    pub fn configuration(&self) -> &Rc<Configuration> {
        match self {
            Disk::Controller(controller) => controller.history.last().expect("it starts with one"),
            Disk::Group(group) => &group.configuration,
            Disk::Client(client) => &client.map,
        }
    }

    fn controller(&mut self) -> &mut Controller {
        let Disk::Controller(controller) = self else { unreachable!("only the controller gets this event") };
        controller
    }

    fn group(&mut self) -> &mut Group {
        let Disk::Group(group) = self else { unreachable!("only groups get this event") };
        group
    }

    fn client(&mut self) -> &mut Client {
        let Disk::Client(client) = self else { unreachable!("only clients get this event") };
        client
    }
}

fn group_name(group: NodeId) -> String {
    format!("g{}", group.0)
}
