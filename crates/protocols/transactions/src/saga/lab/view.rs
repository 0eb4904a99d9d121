use super::commands::COMMANDS;
use crate::saga::{
    Account, Config, Customer, Disk, Event, FIRST_CUSTOMER, Kind, Monitors, ORDER_SERVICE, Purpose, Saga,
    Service, Shop, Step, Timer,
};
use netsplit_kit::shop::customer_name;
use netsplit_sim::{
    CommandParser, CommandSpec, FormattedMs, Glyph, GlyphShape, LogCell, NetworkConfig, NodeContext,
    NodeState, NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t, tn, tr};

/// The number of sagas drawn beside the order service.
const CELLS: usize = 5;
/// The number of sagas listed in the panel.
const ROWS: usize = 40;

impl ProtocolView for Shop {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Resend(..) | Timer::Answer => msg!("next retry"),
            Timer::Workload => msg!("workload"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match node.kind {
            Kind::Orders => (label!("order service"), GlyphShape::Crown, Tone::Lead),
            Kind::Service(_) if node.disk.lock.is_some() => {
                (label!("in doubt"), GlyphShape::Plain, Tone::Candidate)
            }
            Kind::Service(_) => (label!("service"), GlyphShape::Plain, Tone::Follow),
            Kind::Customer => (label!("customer"), GlyphShape::Square, Tone::Client),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.kind {
            Kind::Orders => view_orders(node.disk, out),
            Kind::Service(_) => view_books(node.disk, out),
            Kind::Customer => {}
        }
        match node.state {
            Some(Shop::Service(service)) => view_service(service, out),
            Some(Shop::Customer(customer)) => view_customer(customer, out),
            _ => {}
        }
        let unanswered = node.disk.outbox.iter().map(|entry| entry.saga.into()).collect();
        out.add_disk_field(msg!("outbox"), Value::List(unanswered));
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, _: &Config) -> Vec<Panel> {
        vec![sagas(slots), books(slots)]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        warnings(config, network)
    }
}

/// Shows the order service's newest sagas as cells. A finished saga is drawn solid.
fn view_orders(disk: &Disk, out: &mut NodeView) {
    let cell = |saga: Saga| {
        let (over, aborted) = (disk.is_over(saga), disk.is_aborted(saga));
        let value = format!("{saga}: {}", tr(status(over, aborted)));
        let (index, epoch) = (saga.number.into(), saga.number.into());
        LogCell { index, mark: if aborted { "×" } else { "" }, epoch, value, committed: over }
    };
    out.cells = newest(disk, CELLS).map(cell).collect();
    out.cells_total = disk.begun.into();
    out.cells_summary = tn!(u64::from(disk.begun), "{n} saga", "{n} sagas");
    out.caption = newest(disk, ROWS).find(|saga| !disk.is_over(*saga)).map(|saga| {
        let steps_in_effect = disk.steps_in_effect(saga);
        match steps_in_effect.last().filter(|_| !disk.is_aborted(saga)) {
            Some(step) => t!("{saga}: {step}", saga, step = tr(word(*step))),
            None if disk.is_aborted(saga) => t!("{saga}: undoing", saga),
            None => t!("{saga}: in progress", saga),
        }
    });
}

fn status(over: bool, aborted: bool) -> &'static str {
    match (over, aborted) {
        (true, false) => msg!("complete"),
        (true, true) => msg!("undone"),
        (false, true) => msg!("undoing"),
        (false, false) => msg!("in progress"),
    }
}

fn word(step: Step) -> &'static str {
    match step {
        Step::Payment => msg!("payment"),
        Step::Inventory => msg!("inventory"),
        Step::Shipping => msg!("shipping"),
    }
}

/// Returns the `count` newest sagas, oldest first.
fn newest(disk: &Disk, count: usize) -> impl Iterator<Item = Saga> {
    disk.sagas.iter().map(|(_, history)| history.saga).skip(disk.sagas.len().saturating_sub(count))
}

/// Formats an account's balance, as in `till €40`.
fn amount(account: Account, amount: i64) -> String {
    match account {
        Account::Till => t!("till €{amount}", amount),
        Account::Customer(customer) => format!("{} €{amount}", customer_name(customer, FIRST_CUSTOMER)),
        Account::Shelf => tn!(amount.unsigned_abs(), "{n} lamp", "{n} lamps"),
        Account::Sent => t!("{amount} shipped", amount),
    }
}

fn view_books(disk: &Disk, out: &mut NodeView) {
    if let Some(lock) = disk.lock {
        out.add_stopwatch_badge(t!("lock: {saga}", saga = lock.saga), Tone::Bad, lock.since);
    }
    for (account, held) in disk.books.iter() {
        out.add_badge(
            amount(account, held),
            if account == Account::Till { Tone::Lead } else { Tone::Follow },
        );
    }
    let held = disk.books.iter().map(|(account, held)| Value::Text(amount(account, held))).collect();
    out.add_disk_field(msg!("books"), Value::List(held));
}

fn view_service(service: &Service, out: &mut NodeView) {
    if service.refuses {
        out.add_memory_field(msg!("next step"), tr(msg!("refused")));
    }
    if !service.waiting.is_empty() {
        let waiting = service.waiting.iter().map(|saga| (*saga).into()).collect();
        out.add_memory_field(msg!("waiting for the lock"), Value::List(waiting));
    }
    out.caption = service.waiting.first().map(|saga| t!("{saga} waiting", saga));
}

fn view_customer(customer: &Customer, out: &mut NodeView) {
    out.add_memory_field(msg!("queued"), customer.queued);
    out.caption = customer.awaited.map(|_| t!("waiting for a reply").to_owned());
}

/// Builds a table with one row per saga, newest first, and one column per step.
fn sagas(slots: &[NodeState<Shop>]) -> Panel {
    let orders = &slots[ORDER_SERVICE.index()].disk;
    let row = |saga: Saga| {
        let step = |step: Step| match slots[step.service().index()].disk.latest(saga) {
            Some(Event::Done(_) | Event::Stuck(_)) => tr(msg!("done")).into(),
            Some(Event::Undone(_)) => tr(msg!("undone")).into(),
            Some(Event::Refused(_)) => tr(msg!("refused")).into(),
            _ => Value::None,
        };
        let buyer = match saga.purpose {
            Purpose::Buy { customer, .. } => customer.into(),
            Purpose::Restock => tr(msg!("the shop")).into(),
        };
        let outcome = tr(status(orders.is_over(saga), orders.is_aborted(saga))).into();
        let steps = Step::ALL.map(step);
        [saga.into(), buyer].into_iter().chain(steps).chain([outcome]).collect()
    };
    let mut rows: Vec<Vec<Value>> = newest(orders, ROWS).map(row).collect();
    rows.reverse();
    let head = vec![
        msg!("Saga"),
        msg!("Buyer"),
        msg!("Payment"),
        msg!("Inventory"),
        msg!("Shipping"),
        msg!("Status"),
    ];
    Panel::Table { title: msg!("Sagas"), head, rows }
}

fn books(slots: &[NodeState<Shop>]) -> Panel {
    let row = |step: Step| {
        let service = step.service();
        let books = slots[service.index()].disk.books.iter();
        let held = books.map(|(account, held)| Value::Text(amount(account, held))).collect();
        vec![service.into(), Value::List(held)]
    };
    let head = vec![msg!("Service"), msg!("Balances")];
    Panel::Table { title: msg!("Books"), head, rows: Step::ALL.into_iter().map(row).collect() }
}

/// Warns if the retry interval is so short that requests are resent while their replies are still in flight.
pub fn warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
    let round_trip = 2 * network.delay_max;
    let needless = (config.retry <= round_trip).then(|| {
        t!(
            "A reply can take {round_trip}, but services retry after only {retry}, so some retries will be \
             unnecessary.",
            round_trip = FormattedMs(round_trip),
            retry = FormattedMs(config.retry),
        )
    });
    needless.into_iter().collect()
}
