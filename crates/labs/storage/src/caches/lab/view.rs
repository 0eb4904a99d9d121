//! How nodes are displayed, and what people can tell them to do.

use super::picture;
use crate::caches::{Command, Job, Kind, Node, Price, Timer};
use netsplit_sim::prelude::*;

const PRICE: ArgumentSpec = ArgumentSpec { label: msg!("value"), ..ArgumentSpec::text("price", "12", 5) };

fn parse_price(line: &CommandCall) -> Result<Price, CommandError> {
    let euros = line.arg("price").and_then(|text| text.trim().parse().ok()).filter(|euros| *euros < 100_000);
    let error = || line.invalid_argument_error("price", t!("a whole number below 100000"));
    euros.map(Price).ok_or_else(error)
}

impl ProtocolView for Node {
    const COMMANDS: Commands<Self> = commands! {
        "write"(PRICE) at "web server": "Write",
            "The web server changes the item's value in the database."
            => |line, _| parse_price(line).map(Command::Write);
        "read" at "web server": "Read",
            "The web server looks up the item, trying the cache first."
            => |_, _| Ok(Command::Read);
        "queue-write"(PRICE) at "web server": "Queue a write",
            "The web server changes the value as soon as it has finished its current request."
            => |line, _| parse_price(line).map(Command::QueueWrite);
    };

    const GESTURES: CommandGestures = CommandGestures { drag: None, key: Some("read") };

    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: netsplit_sim::StartingState<Self> = crate::caches::given::STARTING_STATE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::NextRequest => msg!("next page view"),
            Timer::Resend | Timer::Probe(_) => msg!("retransmission"),
            Timer::AskAgain => msg!("next attempt"),
            Timer::Expiry => msg!("expiry of a copy"),
            Timer::QueryEnd(_) => msg!("end of a query"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let job = if let Some(Node::WebServer(web)) = node.state { web.job } else { Job::None };
        let (role, tone) = match (node.kind, job) {
            (Kind::Cache, _) => (label!("cache"), Tone::Lead),
            (Kind::Database, _) => (label!("database"), Tone::Good),
            (Kind::WebServer, Job::Reading) => (label!("reading"), Tone::Follow),
            (Kind::WebServer, Job::Writing(_)) => (label!("writing"), Tone::Candidate),
            (Kind::WebServer, _) => (label!("idle"), Tone::Follow),
        };
        Glyph { role, shape: GlyphShape::Plain, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        let copy = node.state.and_then(Node::copy).map(|item| item.price);
        match node.state {
            Some(Node::Cache(cache)) => {
                out.add_memory_field(msg!("cached copy"), copy);
                out.add_memory_field(msg!("being fetched by"), cache.filler.map(|(filler, _)| filler));
            }
            Some(Node::WebServer(web)) => {
                out.add_memory_field(msg!("waits for"), web.call.map(|call| call.to));
                if node.config.cache().is_none() {
                    out.add_memory_field(msg!("cached copy"), copy);
                } else {
                    out.add_memory_field(msg!("treats as down"), Value::list(web.breakers.servers()));
                }
            }
            _ if node.kind == Kind::Database => {
                let database = &node.disk.database;
                out.add_disk_field(msg!("value"), database.item.price);
                out.add_disk_field(msg!("queries"), database.queries);
                if node.config.cache().is_none() {
                    let holders = Value::list(database.holders.iter().map(|(holder, _)| *holder));
                    out.add_disk_field(msg!("cached by"), holders);
                }
            }
            _ => {}
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        match node.kind {
            Kind::WebServer => None,
            Kind::Cache => Some(t!("Cache").to_owned()),
            Kind::Database => Some(t!("Database").to_owned()),
        }
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }
}
