use super::picture;
use crate::deployment::{
    Analysis, BALANCER, Config, Deployment, Disk, Group, Kind, Message, Monitors, People, Rollout, Server,
    Timer,
};
use netsplit_sim::prelude::*;

impl ProtocolView for Deployment {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Arrival => msg!("next request"),
            Timer::Release => msg!("release"),
            Timer::Check => msg!("rollout check"),
            Timer::Shutdown => msg!("shutdown delay"),
            Timer::Booted => msg!("startup"),
            Timer::Served(_) => msg!("done"),
            Timer::Overdue(_) => msg!("no reply"),
            Timer::Repeat => msg!("retired code"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let new = node.disk.installed.version >= 2;
        let (role, shape, tone) = match (node.kind, node.state) {
            (Kind::People, _) => (label!("crowd" => "users"), GlyphShape::Square, Tone::Client),
            (Kind::Balancer, _) => (label!("balancer"), GlyphShape::Plain, Tone::Lead),
            (Kind::Database, _) => (label!("database"), GlyphShape::Plain, Tone::Follow),
            (Kind::Server, Some(Deployment::Server(server))) if server.booting => {
                (label!("starting"), GlyphShape::Plain, Tone::Client)
            }
            (Kind::Server, _) if node.disk.stopped.is_some() => {
                (label!("terminated"), GlyphShape::Plain, Tone::Client)
            }
            (Kind::Server, _) => {
                (label!("server"), GlyphShape::Plain, if new { Tone::Good } else { Tone::Follow })
            }
        };
        let epoch = (node.kind == Kind::Server).then_some(Epoch {
            word: msg!("version"),
            mark: "v",
            number: u64::from(node.disk.installed.version),
        });
        Glyph { role, shape, tone, epoch }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Deployment::People(people)) => view_people(people, out),
            Some(Deployment::Balancer(balancer)) => {
                view_rollout(&node.disk.rollout, node.config, out);
                out.add_memory_field(msg!("in progress"), balancer.assigned.len());
                out.add_memory_field(msg!("refused"), balancer.refused);
            }
            Some(Deployment::Server(server)) => view_server(server, out),
            Some(Deployment::Database(_)) => view_records(node.disk, out),
            None => {}
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        Some(picture::title(node))
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }

    fn payload(message: &Message, _: (NodeId, NodeId), _: &PictureContext<Self>) -> Option<Payload> {
        picture::payload(message)
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
        let analysis =
            config.strategy.watches().then(|| analysis_table(slots[BALANCER.index()].disk.rollout.analysis));
        std::iter::once(Panel::LineChart(monitors.series())).chain(analysis).collect()
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        let never = (config.strategy.watches() && config.rate == 0)
            .then(|| t!("Without requests, nothing shows whether the new version works.").to_owned());
        let hasty = config.is_hasty(network).then(|| {
            t!("Message delays vary by more than the shutdown delay, so a restart can lose requests.")
                .to_owned()
        });
        never.into_iter().chain(hasty).collect()
    }
}

fn view_people(people: &People, out: &mut NodeView) {
    out.add_memory_field(msg!("requests sent"), people.asked);
    out.add_memory_field(msg!("failed"), people.failed);
}

fn view_rollout(rollout: &Rollout, config: &Config, out: &mut NodeView) {
    out.add_disk_field(msg!("target version"), u32::from(rollout.target));
    let runs = rollout
        .servers
        .iter()
        .map(|(node, runs)| ((*node).into(), Value::from(u32::from(runs.revision.version))));
    out.add_disk_field(msg!("versions"), Value::Map(runs.collect()));
    if config.has_flag() {
        out.add_disk_field(msg!("feature on"), rollout.feature);
    }
}

fn analysis_table(analysis: Analysis) -> Panel {
    let row = |name: &str, group: Group| {
        let percent = (group.requests > 0).then(|| (group.error_rate() + 50) / 100);
        vec![name.into(), group.requests.into(), group.failed.into(), percent.into()]
    };
    Panel::Table {
        title: msg!("Canary analysis"),
        head: vec![msg!("Group"), msg!("Requests"), msg!("Failed"), msg!("Error rate (%)")],
        rows: vec![row(t!("canary"), analysis.canary), row(t!("control group"), analysis.control)],
    }
}

fn view_server(server: &Server, out: &mut NodeView) {
    out.add_memory_field(msg!("in progress"), server.tasks.len());
}

fn view_records(disk: &Disk, out: &mut NodeView) {
    let new = disk.records.iter().filter(|(_, format)| *format >= 2).count() as u64;
    out.add_disk_field(msg!("records"), disk.records.len());
    out.add_disk_field(msg!("in the new format"), new);
}
