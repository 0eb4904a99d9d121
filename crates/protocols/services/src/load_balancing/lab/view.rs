use super::commands::COMMANDS;
use crate::load_balancing::{
    Backend, Balancer, Balancing, Client, Config, Job, Kind, Monitors, Phase, Server, Status, Timer,
};
use netsplit_kit::load::describe_queue;
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, LogCell, NetworkConfig, NodeContext, NodeId, NodeState,
    NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t, tn, tr};

/// How many queued requests are drawn beside a server.
const CELLS: usize = 8;

impl ProtocolView for Balancing {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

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
            None if matches!(node.kind, Kind::Server) => out.cells_summary = t!("queue lost").into(),
            None => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, _: &Config) -> Vec<Panel> {
        vec![Panel::Series(monitors.waits.series()), queues(slots)]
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
    out.add_memory_field(msg!("open"), client.open.len() as u64);
    let open = client.open.len() as u64;
    // Always show the badge, so that the layout doesn't shift when a request has to wait.
    out.add_badge(describe_queue(open), Tone::Client);
    out.add_memory_field(msg!("errors"), client.errors);
}

fn view_balancer(balancer: &Balancer, out: &mut NodeView) {
    let (used, all) = balancer.in_use();
    out.add_memory_field(msg!("servers in use"), used as u64);
    out.add_memory_field(msg!("open requests"), balancer.assigned.len() as u64);
    if used < all {
        out.add_badge(t!("{used} of {all} in use", used, all), Tone::Bad);
    }
}

fn view_server(server: &Server, out: &mut NodeView) {
    let (executing, waiting) = (server.executing().count() as u64, server.waiting().count() as u64);
    let cell = |(job, index): (&Job, u64)| LogCell {
        index,
        mark: "",
        epoch: job.serial.into(),
        value: t!("Request {serial}", serial = job.serial),
        committed: index <= executing,
    };
    out.cells = server.executing().chain(server.waiting()).zip(1..).take(CELLS).map(cell).collect();
    out.cells_total = executing + waiting;
    out.cells_summary = tn!(executing + waiting, "{n} request", "{n} requests");
    out.add_memory_field(msg!("in progress"), executing);
    out.add_memory_field(msg!("queue"), waiting);
    if server.errors > 0 {
        out.add_badge(tn!(u64::from(server.errors), "{n} failed", "{n} failed"), Tone::Bad);
    }
    let state = match (executing, waiting) {
        (0, 0) => t!("idle").to_owned(),
        (_, 0) => t!("busy").to_owned(),
        _ => describe_queue(waiting),
    };
    out.add_badge(state, Tone::Follow);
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
