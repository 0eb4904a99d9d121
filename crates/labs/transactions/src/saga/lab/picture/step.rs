//! A service's card: its step of the saga and, once the saga has failed, the compensation for that step.

use super::{World, has_failed, is_atomic};
use crate::saga::lab::view::amount;
use crate::saga::outbox::OutboxEntry;
use crate::saga::{Account, Disk, Event, Purpose, Saga, Shop, Signal, Step};
use netsplit_sim::{Card, Icon, Note, Part, Row, Tone, format_amount};
use netsplit_text::t;

/// Returns the card for `step` of `saga`. `steps` is the usual order, and `open` are the unfinished sagas.
pub fn card(world: &World, step: Step, steps: &[Step], saga: Option<Saga>, open: &[Saga]) -> Card {
    let node = step.service();
    let disk = world.node(node).disk;
    let event = saga.and_then(|saga| disk.latest(saga));
    let is_restock = saga.is_some_and(|saga| saga.purpose == Purpose::Restock);
    let (action, reverse) = actions(step, is_restock, world.config.price);
    let is_locked = disk.lock.is_some_and(|lock| Some(lock.saga) == saga);
    let times = saga.map_or(0, |saga| executions(disk, saga));
    let is_late = is_overdue(world, step, saga);
    let is_cut_off = is_unreachable(world, step, saga);
    let (outcome, tone) = match event {
        None if is_late && is_cut_off => (t!(step: "silent").to_owned(), Some(Tone::Bad)),
        None if is_late => (t!(step: "overdue").to_owned(), Some(Tone::Candidate)),
        None => (String::new(), None),
        Some(Event::Refused(_)) => (t!(step: "failed").to_owned(), Some(Tone::Bad)),
        Some(_) if is_locked => (t!("in doubt").to_owned(), Some(Tone::Candidate)),
        Some(Event::Undone(_)) if is_atomic(world) => (t!("aborted").to_owned(), None),
        Some(_) if times == 0 => (t!("cancelled").to_owned(), None),
        Some(_) if times > 1 => (t!("{times} times", times), Some(Tone::Bad)),
        Some(_) => (t!(step: "done").to_owned(), Some(Tone::Good)),
    };
    let is_due = times > 0 && !is_atomic(world) && saga.is_some_and(|saga| has_failed(world, saga));
    let reversal = |state: &str, tone| Row { tone, ..Row::new(reverse, state).legend("compensation") };
    let compensation = match event {
        None if !is_atomic(world) && requests(world, step, saga).any(|it| it.signal == Signal::Undo) => {
            let tone = if is_cut_off { Tone::Bad } else { Tone::Candidate };
            Row { tone: Some(tone), ..Row::new(t!("Cancel step"), t!("waiting")).legend("cancel") }
        }
        _ if !is_due => Row::default(),
        Some(Event::Undone(_)) => reversal(t!(step: "done"), Some(Tone::Candidate)),
        Some(Event::Stuck(_)) => reversal(t!(step: "failed"), Some(Tone::Bad)),
        _ => reversal(t!(step: "to do"), None),
    };
    let (icon, account) = match step {
        Step::Payment => (Icon::Bank, Account::Till),
        Step::Inventory => (Icon::Database, Account::Shelf),
        Step::Shipping => (Icon::Gear, Account::Sent),
    };
    let number = steps.iter().take_while(|other| **other != step).count() + 1;
    Card {
        icon,
        title: format!("{number}. {}", world.title(node)),
        status: amount(account, disk.books.get(account)),
        tone: Some(if tone == Some(Tone::Bad) { Tone::Bad } else { Tone::Follow }),
        width: 208,
        parts: vec![
            Part::Row(Row {
                tone,
                is_locked,
                is_large: true,
                ..Row::new(action, outcome).legend(if is_atomic(world) { "part" } else { "step" })
            }),
            Part::Row(Row { is_large: true, ..compensation }),
            Part::Note(other_saga(world, step, saga, open)),
        ],
        subject: Some(0..2),
        ..world.card(node)
    }
}

/// Whether a request to the step's service has had to be repeated, or has been followed by its cancellation.
fn is_overdue(world: &World, step: Step, saga: Option<Saga>) -> bool {
    requests(world, step, saga).any(|entry| entry.tries > 1 || entry.signal == Signal::Undo)
}

/// Whether a repeated request would go unanswered too. After a heal or a restart, it only waits for its timer.
fn is_unreachable(world: &World, step: Step, saga: Option<Saga>) -> bool {
    let service = step.service();
    let is_cut = |node| world.network.blocks(node, service) || world.network.blocks(service, node);
    let is_asking = |node| {
        world.node(node).disk.outbox.iter().any(|entry| Some(entry.saga) == saga && entry.to == service)
    };
    world.node(service).state.is_none() || world.ids().any(|node| is_asking(node) && is_cut(node))
}

/// Returns the messages about a saga that the step's service hasn't answered.
fn requests<'a>(world: &World<'a>, step: Step, saga: Option<Saga>) -> impl Iterator<Item = &'a OutboxEntry> {
    let entries = world.nodes.iter().flat_map(|node| &node.disk.outbox);
    entries.filter(move |entry| Some(entry.saga) == saga && entry.to == step.service())
}

fn executions(disk: &Disk, saga: Saga) -> usize {
    let records = disk.sagas.get(&saga.number).map_or(&[][..], |history| &history.records);
    records.iter().filter(|event| matches!(event, Event::Done(_))).count()
}

/// Returns what a step does, and what its compensating transaction does.
fn actions(step: Step, is_restock: bool, price: u64) -> (String, String) {
    let (action, reverse) = match step {
        Step::Payment if is_restock => {
            return (
                t!("Pay {price}", price = format_amount(price)),
                t!("Reclaim {price}", price = format_amount(price)),
            );
        }
        Step::Payment => {
            return (
                t!("Charge {price}", price = format_amount(price)),
                t!("Refund {price}", price = format_amount(price)),
            );
        }
        Step::Inventory if is_restock => (t!("Store lamp"), t!("Return lamp")),
        Step::Inventory => (t!("Reserve lamp"), t!("Release lamp")),
        Step::Shipping => (t!("Send parcel"), t!("Recall parcel")),
    };
    (action.to_owned(), reverse.to_owned())
}

/// Says what the service has done for a saga that overlaps with the one on the stage.
fn other_saga(world: &World, step: Step, shown: Option<Saga>, open: &[Saga]) -> Note {
    let node = world.node(step.service());
    if let Some(Shop::Service(service)) = node.state
        && let Some(saga) = service.waiting.first()
    {
        return Note::toned(t!("{tx} waits for the lock", tx = saga), Tone::Bad);
    }
    let note = |saga: &Saga| match node.disk.latest(*saga)? {
        Event::Done(Step::Payment) if saga.purpose != Purpose::Restock => {
            Some(Note::new(t!("Also charged for {saga}", saga)))
        }
        Event::Done(_) => Some(Note::new(t!("Also done for {saga}", saga))),
        Event::Refused(_) => Some(Note::toned(t!("Failed for {saga}", saga), Tone::Bad)),
        _ => None,
    };
    open.iter().filter(|saga| Some(**saga) != shown).find_map(note).unwrap_or_default()
}
