//! How processes are displayed: glyphs, inspector fields and the values that can still be decided.

use super::picture;
use crate::flp::instance::configuration;
use crate::flp::message::digit;
use crate::flp::{Config, Disk, Message, Monitors, Process, Timer, Vote, only_value, valence};
use netsplit_sim::prelude::*;

impl ProtocolView for Process {
    const LIVE: Live<Self> = super::live::LIVE;
    const COMMANDS: Commands<Self> = commands! {
        "start-again" at "process": "Run consensus again",
            "Starts a new instance of consensus. The other processes join when they hear of it."
            => |_, _| Ok(());
    };

    fn timer_name(_: Timer) -> &'static str {
        msg!("timeout")
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let shape = if node.disk.decided.is_some() { GlyphShape::Tick } else { GlyphShape::Plain };
        let tone = if node.disk.x { Tone::Lead } else { Tone::Follow };
        let epoch = Epoch { word: msg!("round"), mark: "R", number: node.disk.round() };
        Glyph { role: label!("process"), shape, tone, epoch: Some(epoch) }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        let Disk { x, heard, decided, .. } = node.disk;
        out.add_disk_field("x", digit(*x));
        out.add_disk_field("r", node.disk.round());
        let said = |(node, vote): &(NodeId, Vote)| {
            ((*node).into(), vote.map_or("?".into(), |value| digit(value).into()))
        };
        out.add_disk_field(msg!("received"), Value::Map(heard.iter().map(said).collect()));
        out.add_disk_field(msg!("decided"), decided.map(|(value, _)| digit(value)));
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        Some(t!("Process {number}", number = node.me.0 + 1))
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }

    fn payload(message: &Message, ends: (NodeId, NodeId), world: &PictureContext<Self>) -> Option<Payload> {
        Some(picture::payload(message, ends, world).into())
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        let disks = configuration(slots, config);
        let open = valence(&disks, config).outcomes;
        let has_decided = |value: bool| disks.iter().any(|disk| disk.has_decided(value));
        let row = |value: bool| {
            let stands = match (has_decided(value), open[usize::from(value)]) {
                (true, _) => t!("decided"),
                (_, true) => t!("possible"),
                _ => t!("no longer possible"),
            };
            vec![digit(value).into(), stands.into()]
        };
        let head = vec![msg!("value"), msg!("status")];
        vec![Panel::Table { title: msg!("Possible outcomes"), head, rows: vec![row(false), row(true)] }]
    }

    /// Warns if the timeout can expire within a normal round trip, or if the adversary faces a univalent
    /// initial configuration.
    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        let needless = config.patience <= 2 * network.delay_max;
        let warning = t!(
            "Processes resend messages after {patience}, although a reply can take {needed}.",
            patience = FormattedMs(config.patience),
            needed = FormattedMs(2 * network.delay_max),
        );
        let disks: Vec<Disk> = config.initial_disks().collect();
        let settled = only_value(valence(&disks.iter().collect::<Vec<_>>(), config).outcomes);
        let lost = settled.filter(|_| config.adversary).map(|value| {
            t!(
                "With these settings, only {value} can be decided, whatever the adversary does. It needs a \
                 bivalent start: change the initial values or tolerate more crashes.",
                value = digit(value),
            )
        });
        needless.then_some(warning).into_iter().chain(lost).collect()
    }
}
