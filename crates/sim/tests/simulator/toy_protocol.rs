//! A minimal protocol for testing the simulator. A beacon pings the other nodes on a timer, and they record
//! each ping and reply to it. The messages, timers and disk are kept as simple as possible.

use netsplit_sim::*;
use netsplit_sim::{config, story};
use serde::Serialize;

config! {
    pub struct ToyConfig {
        nodes: u64 = 3, 2..=50, Unit::Count, restart, "Nodes", "Number of participants.";
        period: u64 = 100_000, 1_000..=1_000_000, Unit::Ms, live, "Period", "Between two rounds of pings.";
        count: bool = true, rule, "Count once", "Off: node 1 counts every ping twice.";
        chat: bool = false, live, "Chat", "On: every answer is answered with another ping.";
    }
}

#[derive(Clone, Debug, Serialize)]
pub enum Say {
    Ping(u64),
    Pong(u64),
}

impl Message for Say {
    fn style(&self) -> MessageStyle {
        let (kind, form) = match self {
            Say::Ping(_) => (Label::untranslated("Ping"), MessageRole::Request),
            Say::Pong(_) => (Label::untranslated("Pong"), MessageRole::Reply),
        };
        MessageStyle { kind, form, tone: Tone::Lead, routine: false }
    }
    fn label(&self) -> String {
        match self {
            Say::Ping(n) => format!("Ping {n}"),
            Say::Pong(n) => format!("Pong {n}"),
        }
    }
    fn fields(&self) -> Vec<InspectorField> {
        Vec::new()
    }
}

/// A node's in-memory state, including the messages received since it started and their local arrival times.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Toy {
    pub seen: Vec<(Micros, String)>,
    pub broken: Vec<NodeId>,
    round: u64,
}

/// A node's persistent state: the total number of pings received.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub pings: u64,
}

#[derive(Clone, Default)]
pub struct Watch;

macro_rules! toy {
    ($name:ident, $link:expr) => {
        #[derive(Clone, Debug, Default, Serialize)]
        pub struct $name(pub Toy);

        impl Protocol for $name {
            type Kind = ();
            type Message = Say;
            type Timer = u8;
            type Command = ();
            type Config = ToyConfig;
            type Disk = Disk;
            const LINK_KIND: LinkKind = $link;

            fn roster(config: &ToyConfig) -> Vec<NodeSpec<Self>> {
                let spec = |i| NodeSpec {
                    name: format!("n{}", i + 1),
                    kind: (),
                    role: "node",
                    place: StagePosition::Ring,
                    disk: Disk::default(),
                };
                (0..config.nodes).map(spec).collect()
            }
            fn start((): (), cx: &mut Context<Self>) -> Self {
                if cx.me == NodeId(0) {
                    cx.set_timer(0, cx.config.period);
                }
                $name::default()
            }
            fn on_message(&mut self, from: NodeId, message: Say, cx: &mut Context<Self>) {
                self.0.seen.push((cx.now, message.label()));
                if let Say::Ping(n) = message {
                    cx.disk.pings += if cx.config.count { 1 } else { 2 };
                    cx.send(from, Say::Pong(n));
                } else if cx.config.chat {
                    cx.send(from, Say::Ping(self.0.round));
                }
            }
            fn on_timer(&mut self, _: u8, cx: &mut Context<Self>) {
                self.0.round += 1;
                for peer in 1..cx.config.nodes {
                    cx.send(NodeId(peer as u16), Say::Ping(self.0.round));
                }
                cx.set_timer(0, cx.config.period);
            }
            fn on_command(&mut self, (): (), cx: &mut Context<Self>) {
                self.on_timer(0, cx);
            }
            fn on_disconnect(&mut self, peer: NodeId, _: &mut Context<Self>) {
                self.0.broken.push(peer);
            }
        }

        impl Properties for $name {
            type Monitors = Watch;
            const PROPERTIES: &'static [PropertyDescription] = &[
                PropertyDescription::new(label!("Counts Once"), "", PropertyKind::Safety),
                PropertyDescription::new(label!("Hears"), "", PropertyKind::Eventually(500_000)),
            ];
            fn check_after_event(_: &mut Watch, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
                let node = &seen.nodes[seen.node.index()];
                let heard = node.state.as_ref().map_or(0, |state| state.0.seen.len() as u64);
                if node.disk.pings > heard && !seen.config.count {
                    report.add_violation(0, &[seen.node], TWICE.fill_placeholders([seen.node.into()]));
                }
            }
            fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &ToyConfig) -> bool {
                slots.iter().skip(1).all(|slot| slot.disk.pings > 0)
            }
        }

        impl ProtocolView for $name {
            const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = &[(PING, |_, _| Ok(()))];

            fn timer_name(_: u8) -> &'static str {
                "period"
            }
            fn glyph(node: &NodeContext<Self>) -> Glyph {
                let epoch = Some(Epoch { word: "pings", mark: "P", number: node.disk.pings });
                Glyph { role: label!("node"), shape: GlyphShape::Plain, tone: Tone::Follow, epoch }
            }
            fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
                out.add_disk_field("pings", node.disk.pings);
            }
        }
    };
}

const PING: CommandSpec = CommandSpec {
    name: "ping",
    label: "Ping",
    about: "",
    at: &["node"],
    issuer: CommandIssuer::User,
    arguments: &[],
};

story! {
    TWICE "toy.twice" "{0} counted twice.";
}

toy!(Letters, LinkKind::Datagram);
toy!(Wires, LinkKind::Stream);
toy!(QuietWires, LinkKind::QuietStream);
