//! Caches: web servers read a price far more often than they change it, so they keep copies of it.
//!
//! | in the papers | here |
//! |---|---|
//! | Nishtala et al. 2013, *Scaling Memcache at Facebook*, §2: reading and writing with a look-aside cache | `web_server` |
//! | the same, §3.2.1: lease tokens against stale sets and thundering herds | `cache` |
//! | the same, §3.3 and §4.1: doing without a silent cache, and keeping its deletes for later | `breakers`, `web_server` |
//! | Gray and Cheriton 1989, *Leases*, §2: a write waits for every lease holder | `database` |
//! | Johnson 2010, *More Details on Today's Outage*: failed queries that cause more queries | `capacity`, `web_server` |
//!
//! A callback, as in the Andrew File System, is a lease that never expires.

mod breakers;
mod cache;
mod calls;
mod capacity;
mod database;
mod given;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod steps;
pub mod story;
mod web_server;

pub use breakers::Breakers;
pub use cache::Cache;
pub use database::Database;
pub use message::{Body, Item, Message, Price};
pub use parameters::{Config, Scheme, param};
pub use properties::Monitors;
pub use steps::{Outcomes, Step, Steps};
pub use web_server::{Job, WebServer};

use netsplit_sim::{NodeId, NodeSpec, Protocol};
use netsplit_text::noun;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    WebServer,
    Cache,
    Database,
}

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Node {
    WebServer(WebServer),
    Cache(Cache),
    /// The database keeps everything on its disk.
    Database,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The number of a web server's latest call, or the cache's latest token. Neither may repeat after a restart.
    pub counter: u64,
    pub database: Database,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A web server gets its next request.
    NextRequest,
    /// A call or an invalidation hasn't been answered.
    Resend,
    /// A web server that was told to wait asks the cache again.
    AskAgain,
    /// A cached copy has reached the end of its time to live or of its lease.
    Expiry,
    /// This web server's query has finished or timed out.
    QueryEnd(NodeId),
    /// A web server repeats its background call to this server.
    Probe(NodeId),
}

#[derive(Clone, Copy, Debug)]
pub enum Command {
    Read,
    Write(Price),
    /// A write that a busy web server keeps for later instead of refusing it.
    QueueWrite(Price),
}

pub type Context<'a> = netsplit_sim::Context<'a, Node>;

impl Protocol for Node {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let web_server = |id| NodeSpec::peer(name(id), Kind::WebServer, noun!("web server"));
        let database = NodeSpec::side("DB", Kind::Database, noun!("database"));
        let cache = config.cache().map(|_| NodeSpec::side("cache", Kind::Cache, noun!("cache")));
        config.all_web_servers().map(web_server).chain([database]).chain(cache).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::WebServer => Node::WebServer(WebServer::start(cx)),
            Kind::Cache => Node::Cache(Cache::start(cx)),
            Kind::Database => {
                database::chase_holders(cx);
                capacity::resume(cx);
                Node::Database
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Node::WebServer(web) => web.on_message(from, message, cx),
            Node::Cache(cache) => cache.on_call(from, message, cx),
            Node::Database => database::on_message(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Node::WebServer(web) => web.on_timer(timer, cx),
            Node::Cache(cache) => cache.expire(cx),
            Node::Database => database::on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        if let Node::WebServer(web) = self {
            web.begin(command, cx);
        }
    }

    /// The counter stands for identifiers that real systems draw at random.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.counter = old.counter;
        new.database.lost_version = old.database.item.version.max(old.database.lost_version);
    }
}

impl Node {
    /// Returns the copy of the price that this node has cached.
    pub fn copy(&self) -> Option<Item> {
        match self {
            Node::WebServer(web) => web.copy.map(|(item, _)| item),
            Node::Cache(cache) => cache.item,
            Node::Database => None,
        }
    }
}

/// Returns a web server's name, such as `W1`.
fn name(web_server: NodeId) -> String {
    format!("W{}", web_server.0 + 1)
}
