//! The picture of a trace: the tree of calls between the services, and the waterfall of the current order.

use super::messages::short;
use super::waterfall::{self, RUNNING};
use crate::tracing::{COLLECTOR, CUSTOMER, Kind, Message, SERVICES, Tracing, WEB, service_spec};
use netsplit_sim::{
    Block, Bubble, Card, Cell, Figure, FormattedMs, Group, Icon, Link, NodeId, Note, Outcome, Payload,
    PayloadContent, Picture, PictureContext, Tone,
};
use netsplit_text::{capital, t, tn};

type World<'a> = PictureContext<'a, Tracing>;

/// The rows of the call tree on a phone, as places in [`SERVICES`]. The longest chain runs down the middle.
const NARROW_TREE: [&[u16]; 3] = [&[1, 2, 6], &[3, 5, 4], &[7]];

pub fn picture(world: &World) -> Picture {
    let slow = waterfall::slow_service(world.monitors, world.config);
    let card = |node| match world.node(node).kind {
        Kind::Customer => customer_card(world),
        Kind::Service => service_card(world, node, slow == Some(node)),
        Kind::Collector => collector_card(world),
    };
    let mut picture = Picture::new(world.ids().map(card).collect());
    picture.add_link(CUSTOMER, WEB);
    for caller in world.ids() {
        for callee in callees(caller) {
            picture.links.push(Link { ends: (caller.into(), callee.into()), hue: Some(1), is_dashed: false });
        }
    }
    let waterfall = Figure::Waterfall(waterfall::live(world.nodes, world.monitors, world.config));
    let waterfall = Block::Figure(picture.add_figure(waterfall));
    let trace = picture.add_group(Group::new(heading(world, slow)));
    let trace = Block::column([COLLECTOR.into(), waterfall]).tight().in_group(trace);
    let wide = Block::column(std::iter::once(Block::column([CUSTOMER, WEB])).chain(levels()));
    let service = |place: &u16| NodeId(WEB.0 + place);
    let rows = NARROW_TREE.map(|places| Block::row(places.iter().map(service)));
    let margin = Block::Figure(picture.add_figure(Figure::Note(Note::default())));
    let top = Block::row([CUSTOMER.into(), WEB.into(), margin]);
    let tall = Block::column(std::iter::once(top).chain(rows));
    picture.arrangements = vec![Block::row([wide, trace.clone()]), Block::column([tall, trace]).tight()];
    picture
}

fn callees(node: NodeId) -> impl Iterator<Item = NodeId> {
    service_spec(node).into_iter().flat_map(|spec| spec.calls).map(|place| NodeId(WEB.0 + place))
}

/// Returns one row for each level of the call tree below its root.
fn levels() -> Vec<Block> {
    let (mut rows, mut level) = (Vec::new(), vec![WEB]);
    while !level.is_empty() {
        level = level.into_iter().flat_map(callees).collect();
        let row = Block::row(level.clone());
        rows.push(if level.len() > SERVICES[0].calls.len() { row.tight() } else { row });
    }
    rows
}

fn heading(world: &World, slow: Option<NodeId>) -> String {
    let spans = world.monitors.followed_spans();
    let Some(root) = spans.first().map(|span| span.context) else { return t!("Trace").to_owned() };
    let (order, id) = (world.monitors.followed, short(root.trace));
    let separate = spans.iter().filter(|span| span.context.parent.is_none()).count();
    match slow {
        _ if separate > 1 => t!("Order {order}: {separate} separate traces", order, separate),
        _ if spans.iter().all(|span| !span.context.sampled) => t!("Order {order}: not sampled", order),
        Some(slow) => {
            t!("Trace {id}: {service} is the bottleneck", id, service = capital(&world.title(slow)))
        }
        None => t!("Trace {id}: the spans of order {order}", id, order),
    }
}

fn customer_card(world: &World) -> Card {
    let bubble = world.latest_operation(CUSTOMER).map(|operation| match &operation.ended {
        None => Bubble::new(t!("A lamp, please")),
        Some((ended, Outcome::Ok(_))) => {
            let waited = ended - operation.invoked;
            let text = t!("That took {time}", time = FormattedMs(waited / 1_000 * 1_000));
            Bubble { text, is_bad: waited > world.config.limit }
        }
        Some(_) => Bubble::bad(t!("failed")),
    });
    Card { width: 104, bubble, ..world.card(CUSTOMER) }
}

fn service_card(world: &World, node: NodeId, is_slow: bool) -> Card {
    let tone = match world.node(node).state {
        _ if is_slow => Some(Tone::Bad),
        Some(Tracing::Service(service)) if !service.work.is_empty() => Some(RUNNING),
        _ => None,
    };
    Card { icon: Icon::Server, title: capital(&world.title(node)), tone, width: 96, ..Card::default() }
}

fn collector_card(world: &World) -> Card {
    let stored = world.node(COLLECTOR).disk.kept.len() as u64;
    Card {
        icon: Icon::Database,
        title: t!("Collector").to_owned(),
        status: tn!(stored, "{n} trace stored", "{n} traces stored"),
        width: 330,
        ..world.card(COLLECTOR)
    }
}

pub fn payload(message: &Message, world: &World) -> Option<Payload> {
    match message {
        Message::Ask { context, .. } => {
            Some(PayloadContent::Text(t!("trace {id}", id = short(context.trace))).into())
        }
        // With a steady stream of orders, the spans would cross the tree all the time.
        Message::Report(_) if world.config.rate > 0 => Some(PayloadContent::Hidden.into()),
        Message::Report(_) => Some(PayloadContent::Cells(vec![Cell::new(t!("span"), 1)]).into()),
        Message::Answer { .. } => None,
    }
}
