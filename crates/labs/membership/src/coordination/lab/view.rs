//! How nodes are displayed, and what people can tell them to do.

use super::picture;
use crate::coordination::configuration::address;
use crate::coordination::{Command, Config, Kind, Message, Node, Phase, Recipe, Timer};
use netsplit_sim::prelude::*;

const DURATION: ArgumentSpec =
    ArgumentSpec { label: msg!("milliseconds"), ..ArgumentSpec::text("ms", "200", 4) };
const DATABASE: ArgumentSpec = ArgumentSpec::text(msg!("database"), "2", 1);

impl ProtocolView for Node {
    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: netsplit_sim::StartingState<Self> = crate::coordination::given::STARTING_STATE;
    const COMMANDS: Commands<Self> = commands! {
        "lock"(DURATION) at "client": "Take the lock",
            "The client asks for the lock and holds it for the time you choose."
            => |line, _| number(line, "ms", 9_999).map(|ms| Command::Lock(ms * MS));
        "unlock" at "client": "Release the lock",
            "The lock holder deletes its znode now."
            => |_, _| Ok(Command::Unlock);
        "publish"(DATABASE) at "publisher": "Publish",
            "The client updates the configuration with the host and port of the database that has this \
             number."
            => |line, _| number(line, "database", 9).map(Command::Publish);
        "read" at "client": "Read",
            "The client reads the configuration again."
            => |_, _| Ok(Command::Read);
    };

    fn commands(config: &Config) -> Vec<&'static CommandSpec> {
        let (lock, configuration) = Self::COMMANDS.split_at(2);
        let own = if config.recipe == Recipe::Configuration { configuration } else { lock };
        own.iter().map(|(command, _)| command).collect()
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::NextJob => msg!("next job"),
            Timer::WorkDone => msg!("end of the work"),
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::SessionTimeout => msg!("session timeout"),
            Timer::LateNotifications => msg!("late notifications"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match node.state.and_then(Node::as_client).map(|client| client.phase) {
            _ if node.kind == Kind::Service => (label!("service"), GlyphShape::Plain, Tone::Lead),
            None | Some(Phase::Idle | Phase::Releasing) => (label!("idle"), GlyphShape::Plain, Tone::Follow),
            Some(Phase::Waiting(_)) => (label!("waiting"), GlyphShape::Hand, Tone::Candidate),
            Some(Phase::Holding) => (label!("holder" => "working"), GlyphShape::Tick, Tone::Good),
            Some(Phase::Publishing(_)) => (label!("writing"), GlyphShape::Plain, Tone::Candidate),
            Some(Phase::Reading { .. }) => (label!("reading"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        if let Some(client) = node.state.and_then(Node::as_client) {
            out.add_memory_field(msg!("session"), client.session);
            if node.config.recipe == Recipe::Configuration {
                out.add_memory_field(msg!("address"), client.address.map(|(host, port)| address(host, port)));
            } else {
                out.add_memory_field("znode", client.znode);
            }
        } else if node.kind == Kind::Service {
            let tree = &node.disk.tree;
            let clients = tree.sessions.iter().map(|(id, session)| (*id, session.client));
            let watches = tree
                .sessions
                .iter()
                .flat_map(|(id, session)| session.watches.iter().map(|path| (*id, *path)));
            out.add_disk_field("znodes", Value::list(tree.znodes.iter().map(|(path, _)| *path)));
            out.add_disk_field(msg!("sessions"), Value::map(clients));
            out.add_disk_field(msg!("watches"), Value::map(watches));
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        (node.kind == Kind::Service).then(|| "ZooKeeper".to_owned())
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }

    fn payload(message: &Message, from: NodeId, to: NodeId, world: &PictureContext<Self>) -> Option<Payload> {
        Some(picture::payload(message, from, to, world))
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        let warning = t!("The session timeout is so short that the sessions of healthy clients can expire.");
        Vec::from_iter((3 * network.delay_max > config.timeout).then(|| warning.to_owned()))
    }
}

fn number(line: &CommandCall, key: &'static str, max: u64) -> Result<u64, CommandError> {
    let number =
        line.arg(key).and_then(|text| text.trim().parse().ok()).filter(|number| (1..=max).contains(number));
    number.ok_or_else(|| line.invalid_argument_error(key, &t!("a whole number from 1 to {max}", max)))
}
