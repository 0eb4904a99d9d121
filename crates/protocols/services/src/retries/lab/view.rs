use super::commands::COMMANDS;
use super::load_chart::load_chart;
use crate::retries::{Caller, Circuit, Config, Contender, Kind, Monitors, Retries, Service, Timer, Waiting};
use netsplit_kit::load::describe_queue;
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, LogCell, NetworkConfig, NodeContext, NodeId, NodeState,
    NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t, tn, tr};

/// How many queued calls are drawn beside the service.
const CELLS: usize = 10;

impl ProtocolView for Retries {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn talks_to(from: &NodeContext<Self>, to: &NodeContext<Self>) -> bool {
        !matches!((from.kind, to.kind), (Kind::Contender, Kind::Contender))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Arrival => msg!("next request"),
            Timer::Timeout(_) => msg!("timeout"),
            Timer::Again(_) => msg!("next retry"),
            Timer::Done => msg!("done"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match (node.kind, node.state) {
            (Kind::Crowd, _) => (label!("crowd" => "users"), GlyphShape::Square, Tone::Client),
            (Kind::Layer, _) => (label!("layer"), GlyphShape::Plain, Tone::Follow),
            (Kind::Service, Some(Retries::Service(service))) if service.overdue > 0 => {
                (label!("too late"), GlyphShape::Crown, Tone::Bad)
            }
            (Kind::Service, _) => (label!("service"), GlyphShape::Crown, Tone::Lead),
            (Kind::Row, _) => (label!("database"), GlyphShape::Crown, Tone::Lead),
            (Kind::Contender, Some(Retries::Contender(Contender { done: true, .. }))) => {
                (label!("done"), GlyphShape::Tick, Tone::Good)
            }
            (Kind::Contender, _) => (label!("client"), GlyphShape::Plain, Tone::Client),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Retries::Crowd(crowd)) => {
                out.add_memory_field(msg!("answered"), crowd.answered);
                out.add_memory_field(msg!("abandoned"), crowd.abandoned);
                view_caller(&crowd.caller, node.config, out);
            }
            Some(Retries::Layer(layer)) => view_caller(&layer.caller, node.config, out),
            Some(Retries::Service(service)) => view_service(service, out),
            Some(Retries::Row(row)) => {
                out.add_memory_field(msg!("version"), row.version);
                out.add_memory_field(msg!("write attempts"), row.writes);
                out.add_badge(tn!(u64::from(row.writes), "{n} attempt", "{n} attempts"), Tone::Lead);
            }
            Some(Retries::Contender(contender)) => out.add_memory_field(msg!("failures"), contender.failures),
            None if matches!(node.kind, Kind::Service) => out.cells_summary = t!("queue lost").into(),
            None => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
        if config.contend {
            return Vec::new();
        }
        vec![
            Panel::Series(load_chart(&monitors.traffic.samples, config)),
            Panel::Series(monitors.waits.series()),
            calls(slots),
        ]
    }

    fn setting_warnings(config: &Config, _: &NetworkConfig) -> Vec<String> {
        let all = config.tries.saturating_pow(config.layers as u32);
        let many = (config.layers > 1 && config.tries > 1 && !config.contend)
            .then(|| t!("A single request can cause up to {all} calls to the last service.", all));
        many.into_iter().collect()
    }
}

fn view_caller(caller: &Caller, config: &Config, out: &mut NodeView) {
    out.add_memory_field(msg!("requests"), caller.made);
    out.add_memory_field(msg!("sent"), caller.sent);
    out.add_memory_field(msg!("open"), caller.open.len() as u64);
    if config.budget {
        out.add_memory_field(msg!("retries left in budget"), caller.budget.retries());
    }
    if config.breaker > 0 {
        let (word, tone) = match caller.breaker.circuit {
            Circuit::Closed => (msg!("closed"), Tone::Good),
            Circuit::Open(_) => (msg!("open"), Tone::Bad),
            Circuit::HalfOpen(_) => (msg!("half-open"), Tone::Candidate),
        };
        out.add_memory_field(msg!("breaker"), tr(word));
        out.add_badge(t!("breaker {state}", state = tr(word)), tone);
    }
    let open = caller.open.len() as u64;
    // With several services, the number of calls sent downstream matters more than the queue. Always show the
    // badge, so that the layout doesn't shift when a request has to wait.
    let words = if config.layers > 1 { t!("calls sent: {n}", n = caller.sent) } else { describe_queue(open) };
    out.add_badge(words, Tone::Client);
}

fn view_service(service: &Service, out: &mut NodeView) {
    let cell = |(waiting, index): (&Waiting, u64)| LogCell {
        index,
        mark: "",
        epoch: waiting.attempt.into(),
        value: t!("Call {call}, attempt {attempt}", call = waiting.call, attempt = waiting.attempt),
        committed: index == 1,
    };
    let length = service.queue.len() as u64;
    out.cells = service.queue.iter().zip(1..).take(CELLS).map(cell).collect();
    out.cells_total = length;
    out.cells_summary = tn!(length, "{n} call", "{n} calls");
    out.add_memory_field(msg!("queue"), length);
    out.add_memory_field(msg!("late replies in a row"), service.overdue);
    out.add_badge(describe_queue(length), if service.overdue > 0 { Tone::Bad } else { Tone::Follow });
    out.caption = (service.overdue > 0).then(|| t!("its calls are timing out").to_owned());
}

fn calls(slots: &[NodeState<Retries>]) -> Panel {
    let row = |(place, slot): (usize, &NodeState<Retries>)| {
        let (asked, sent) = match slot.state.as_ref()? {
            Retries::Crowd(crowd) => (crowd.caller.made, Some(crowd.caller.sent)),
            Retries::Layer(layer) => (layer.caller.made, Some(layer.caller.sent)),
            Retries::Service(service) => (service.received, None),
            _ => return None,
        };
        Some(vec![Value::Node(NodeId(place as u16)), asked.into(), sent.into()])
    };
    let head = vec![msg!("Node"), msg!("Requests"), msg!("Calls sent")];
    Panel::Table { title: msg!("Calls"), head, rows: slots.iter().enumerate().filter_map(row).collect() }
}
