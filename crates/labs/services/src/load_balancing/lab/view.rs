use super::picture;
use crate::load_balancing::{
    Backend, Balancer, Balancing, Client, Config, Kind, Message, Monitors, Phase, Server, Status, Timer,
};
use netsplit_sim::prelude::*;

impl ProtocolView for Balancing {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Arrival => msg!("next request"),
            Timer::Check => msg!("health check"),
            Timer::Overdue(_) => msg!("health check timeout"),
            Timer::Served(_) => msg!("done"),
            Timer::Started => msg!("startup"),
            Timer::Broken(_) => msg!("report lost connection"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let busy = |server: &Server| server.open() >= node.config.long;
        let (role, shape, tone) = match (node.kind, node.state) {
            (Kind::Client, _) => (label!("client"), GlyphShape::Square, Tone::Client),
            (Kind::Balancer, _) => (label!("balancer"), GlyphShape::Plain, Tone::Lead),
            (_, Some(Balancing::Server(server))) if server.phase == Phase::Starting => {
                (label!("starting"), GlyphShape::Plain, Tone::Client)
            }
            (_, Some(Balancing::Server(server))) if server.phase == Phase::Standby => {
                (label!("in reserve" => "on standby"), GlyphShape::Plain, Tone::Client)
            }
            (_, Some(Balancing::Server(server))) if busy(server) => {
                (label!("overloaded"), GlyphShape::Plain, Tone::Bad)
            }
            _ => (label!("server"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Balancing::Client(client)) => view_client(client, out),
            Some(Balancing::Balancer(balancer)) => view_balancer(balancer, out),
            Some(Balancing::Server(server)) => view_server(server, out),
            None => {}
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        let number = u64::from(node.me.0);
        let servers = node.config.servers + node.config.reserve;
        match node.kind {
            Kind::Server => Some(t!("Server {number}", number)),
            Kind::Client => Some(t!("Client {number}", number = number - servers)),
            Kind::Balancer => Some(t!("Balancer").to_owned()),
        }
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }

    fn payload(message: &Message, _: (NodeId, NodeId), _: &PictureContext<Self>) -> Option<Payload> {
        picture::payload(message)
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, _: &Config) -> Vec<Panel> {
        vec![Panel::LineChart(monitors.waits.series()), queues(slots)]
    }

    fn setting_warnings(config: &Config, _: &NetworkConfig) -> Vec<String> {
        let too_much = config.is_overloaded().then(|| {
 t!("The load is at or above what all the servers together can handle, so queues keep growing.").to_owned()
        });
        too_much.into_iter().collect()
    }
}

fn view_client(client: &Client, out: &mut NodeView) {
    out.add_memory_field(msg!("requests sent"), client.made);
    out.add_memory_field(msg!("open"), client.open.len());
    out.add_memory_field(msg!("errors"), client.errors);
}

fn view_balancer(balancer: &Balancer, out: &mut NodeView) {
    let (used, _) = balancer.in_use();
    out.add_memory_field(msg!("servers in use"), used as u64);
    out.add_memory_field(msg!("open requests"), balancer.assigned.len());
}

fn view_server(server: &Server, out: &mut NodeView) {
    out.add_memory_field(msg!("in progress"), server.executing().count());
    out.add_memory_field(msg!("queue"), server.waiting().count());
    out.add_memory_field(msg!("errors"), server.errors);
}

fn queues(slots: &[NodeState<Balancing>]) -> Panel {
    let rows = match slots.first().and_then(|slot| slot.state.as_ref()) {
        Some(Balancing::Balancer(balancer)) => {
            let status = |status| {
                tr(match status {
                    Status::Healthy => msg!("in use"),
                    Status::Unhealthy => msg!("removed"),
                    Status::Reserve => msg!("on standby"),
                    Status::Starting => msg!("starting"),
                })
            };
            let row = |(backend, number): (&Backend, u16)| {
                vec![Value::Node(NodeId(number)), backend.open.into(), status(backend.status).into()]
            };
            balancer.rotation.all.iter().zip(1..).map(row).collect()
        }
        _ => Vec::new(),
    };
    Panel::Table {
        title: msg!("Servers"),
        head: vec![msg!("Server"), msg!("Open requests"), msg!("Status")],
        rows,
    }
}
