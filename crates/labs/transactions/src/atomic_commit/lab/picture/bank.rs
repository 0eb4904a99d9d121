//! A bank's card: its account, the lock on it, and what the bank is waiting for.

use super::{WIDTH, World};
use crate::atomic_commit::{
    Commit, Config, Decision, Disk, Event, Participation, Record, Stage, Timer, Transfer, Tx,
};
use netsplit_sim::{Card, Icon, NodeId, Note, Part, Row, STOPWATCH, Tone};
use netsplit_text::{t, tr};

pub fn card(world: &World, node: NodeId) -> Card {
    let disk = world.node(node).disk;
    let card = world.card(node);
    let bank = match world.node(node).state {
        Some(Commit::Participant(bank)) => Some(bank),
        _ => None,
    };
    let parts = bank.map_or(&[][..], |bank| &bank.parts[..]);
    let voted = parts.iter().find(|part| part.stage != Stage::Waiting);
    let prepared = if bank.is_none() { prepared_on_disk(disk) } else { None };
    let transfer = voted.map(|part| part.transfer).or(prepared.map(|(_, transfer)| transfer));
    let is_locked = parts.iter().any(|part| part.locked);
    let subject = if world.config.accounts {
        let suffix = transfer.map_or_default(|transfer| change(transfer.change(node)));
        Row { suffix, ..Row::new(t!("Account"), format!("€{}", disk.balance)).legend("account") }
    } else {
        state(voted, durable_record(disk, bank.is_some()))
    };
    let subject = Row { is_locked, is_large: true, ..subject };
    let note = match (voted, bank) {
        (Some(part), _) if world.config.is_three_phase() => knowledge(part, world.config),
        (Some(part), _) => Note { since: Some(world.true_time(node, part.since)), ..waiting(part) },
        (None, Some(bank)) if bank.refuses => Note::toned(t!("Will vote No."), Tone::Bad),
        (None, _) => prepared
            .map_or_else(|| last_record(disk, bank.is_some(), world.config), |(tx, _)| vote_on_disk(tx)),
    };
    let queued = parts.iter().find(|part| part.stage == Stage::Waiting);
    let queued = queued.map(|part| Note::toned(t!("{tx} waits for the lock", tx = part.tx), Tone::Bad));
    let queued = Part::Note(queued.or_else(|| termination(world, node, voted)).unwrap_or_default());
    let (body, footer) = if world.config.is_three_phase() {
        let phase = phase(voted, durable_record(disk, bank.is_some()), world.config);
        (vec![Part::Row(subject), Part::Row(phase.legend("phase")), Part::Note(note), queued], None)
    } else {
        (vec![Part::Row(subject), Part::Note(Note { has_two_lines: true, ..note })], Some(queued))
    };
    // “Participant” would suggest that the bank has a part in the current transfer.
    let is_idle = bank.is_some_and(|bank| bank.parts.is_empty() && !bank.refuses);
    let role = if is_idle { String::new() } else { card.status.clone() };
    let icon = if world.config.accounts { Icon::Bank } else { Icon::Server };
    Card {
        icon: if voted.is_some_and(|part| part.leading.is_some()) { Icon::Flag } else { icon },
        status: voted.map_or(role, |part| status(part, &card.status, world.config)),
        width: WIDTH,
        timeout: voted.and_then(|part| world.countdown(node, Timer::Decision(part.tx))),
        parts: body,
        subject: world.config.is_three_phase().then_some(0..2),
        footer,
        ..card
    }
}

/// Returns a participant's state, in the words that *Set up* uses.
fn state(voted: Option<&Participation>, record: Option<Record>) -> Row {
    let (word, tone) = match (voted.map(|part| part.stage), record.map(|record| record.event)) {
        (Some(Stage::Committable), _) | (None, Some(Event::Ready(Decision::Commit))) => ("precommit", None),
        (Some(Stage::Abortable), _) | (None, Some(Event::Ready(Decision::Abort))) => ("preabort", None),
        (Some(_), _) | (None, Some(Event::Yes(_))) => ("ready", None),
        (None, Some(Event::Decided(Decision::Commit))) => ("commit", Some(Tone::Good)),
        (None, Some(Event::Decided(Decision::Abort))) => ("abort", Some(Tone::Bad)),
        (None, _) => ("init", None),
    };
    Row { tone, ..Row::new(t!("State"), tr(word)).legend("state") }
}

/// Says what a bank does, or has done, about a transaction that three-phase commit couldn't finish as usual.
fn termination(world: &World, bank: NodeId, voted: Option<&Participation>) -> Option<Note> {
    let config = world.config;
    let me = world.node(bank);
    if !config.is_three_phase() || me.state.is_none() {
        return None;
    }
    let Some(part) = voted else {
        let tx = durable_record(me.disk, true)?.tx;
        let coordinator = world.node(tx.coordinator);
        let is_undecided = matches!(coordinator.disk.latest(tx), Some(Event::Start(_) | Event::Ready(_)));
        return (coordinator.state.is_none() && is_undecided && me.disk.decision(tx).is_some())
            .then(|| Note::new(t!("The coordinator doesn't know.")));
    };
    let coordinator = part.tx.coordinator;
    let is_silent = world.node(coordinator).state.is_none() || world.network.blocks(coordinator, bank);
    (is_silent && part.leading.is_none() && !is_blocked(part, config))
        .then(|| Note::new(t!("Waiting for a timeout.")))
}

fn change(euros: i64) -> String {
    format!("{}€{}", if euros < 0 { '−' } else { '+' }, euros.abs())
}

/// Whether a bank has tried everything that it can do without the processes that are silent.
fn is_blocked(part: &Participation, config: &Config) -> bool {
    let can_elect = config.is_three_phase() && config.elect && part.operational;
    part.leading.map_or(!can_elect && part.is_blocked, |leading| leading.blocked)
}

fn status(part: &Participation, role: &str, config: &Config) -> String {
    // Three-phase commit has its own word for being in doubt.
    let is_uncertain = config.is_three_phase() && part.stage == Stage::Uncertain && part.leading.is_none();
    let role = if is_uncertain { t!("uncertain") } else { role };
    if is_blocked(part, config) { format!("{role} · {}", t!("blocked")) } else { role.to_owned() }
}

/// Says where a bank stands after its Yes vote in two-phase commit, and for how long it has held the lock.
fn waiting(part: &Participation) -> Note {
    let time = STOPWATCH;
    let tx = part.tx;
    match part.rounds {
        _ if !part.locked => Note::toned(t!("Voted Yes, but holds no lock."), Tone::Bad),
        0 => Note::new(t!("Locked for {time}. Voted Yes on {tx}.", time, tx)),
        _ => Note::toned(t!("Locked for {time}. Can't decide {tx} alone.", time, tx), Tone::Bad),
    }
}

/// Says where a bank stands after its Yes vote in three-phase commit.
fn knowledge(part: &Participation, config: &Config) -> Note {
    let bad = |text: &str| Note::toned(text, Tone::Bad);
    let tx = part.tx;
    match (part.leading, part.stage) {
        _ if !part.locked => bad(t!("Voted Yes, but holds no lock.")),
        (Some(leading), _) if leading.blocked => bad(&t!("Has no quorum for {tx}.", tx)),
        (Some(_), _) => Note::toned(t!("Takes over {tx}.", tx), Tone::Lead),
        _ if part.rounds > 0 && !(config.elect && part.operational) => {
            bad(&t!("Can't decide {tx} alone.", tx))
        }
        (None, Stage::Committable) => Note::new(t!("Knows all voted Yes on {tx}.", tx)),
        (None, Stage::Abortable) => Note::new(t!("Ignores any PRE-COMMIT.")),
        (None, _) => Note::new(t!("Knows only its Yes on {tx}.", tx)),
    }
}

/// Returns the phase that a bank has reached.
fn phase(voted: Option<&Participation>, record: Option<Record>, config: &Config) -> Row {
    let unstarted = || Row::new(t!("no phase yet"), "");
    let Some(tx) = voted.map(|part| part.tx).or(record.map(|record| record.tx)) else { return unstarted() };
    let all: u64 = if config.precommit { 3 } else { 2 };
    let (number, name, tone) = match (voted.map(|part| part.stage), record.map(|record| record.event)) {
        (Some(Stage::Committable), _) | (None, Some(Event::Ready(Decision::Commit))) => {
            (2, t!(phase: "pre-commit"), Tone::Lead)
        }
        (Some(Stage::Abortable), _) | (None, Some(Event::Ready(Decision::Abort))) => {
            (2, t!(phase: "pre-abort"), Tone::Bad)
        }
        (Some(_), _) | (None, Some(Event::Yes(_))) => (1, t!(phase: "vote"), Tone::Lead),
        (None, Some(Event::Decided(Decision::Commit))) => (all, t!(phase: "commit"), Tone::Good),
        (None, Some(Event::Decided(Decision::Abort))) => (all, t!(phase: "abort"), Tone::Bad),
        (None, _) => return unstarted(),
    };
    Row { tone: Some(tone), ..Row::new(t!("{tx}, phase {number}", tx, number), name) }
}

/// Returns the newest record in the log. A crashed bank only keeps the records that it has forced to disk.
fn durable_record(disk: &Disk, is_up: bool) -> Option<Record> {
    let unforced = if is_up { 0 } else { disk.log.len() - disk.log.forced() };
    disk.log.iter().nth_back(unforced as usize).copied()
}

/// Returns the transfer about which a crashed bank will be in doubt when it restarts.
fn prepared_on_disk(disk: &Disk) -> Option<(Tx, Transfer)> {
    let mut forced = disk.log.iter().rev().skip((disk.log.len() - disk.log.forced()) as usize);
    let newest = forced.find_map(|record| match record.event {
        Event::Yes(prepared) => Some((record.tx, prepared.transfer)),
        _ => None,
    });
    newest.filter(|(tx, _)| disk.decision(*tx).is_none())
}

fn vote_on_disk(tx: Tx) -> Note {
    Note::new(t!("Its Yes vote on {tx} is on disk.", tx))
}

fn last_record(disk: &Disk, is_up: bool, config: &Config) -> Note {
    let Some(record) = durable_record(disk, is_up) else {
        return Note::new(if config.accounts { t!("No transfer yet") } else { t!("No transaction yet") });
    };
    let tx = record.tx;
    match record.event {
        Event::Decided(Decision::Commit) => Note::toned(t!("{tx} committed", tx), Tone::Good),
        Event::Decided(Decision::Abort) => Note::toned(t!("{tx} aborted", tx), Tone::Bad),
        Event::Yes(_) | Event::Ready(_) => vote_on_disk(tx),
        Event::Start(_) | Event::End | Event::Acceptor(_) => Note::default(),
    }
}
