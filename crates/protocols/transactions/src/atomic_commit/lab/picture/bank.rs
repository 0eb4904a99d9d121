//! A bank's card: its account, the lock on it, and what the bank is waiting for.

use super::{WIDTH, World};
use crate::atomic_commit::{Commit, Config, Decision, Disk, Event, Participation, Stage, Timer};
use netsplit_sim::{Card, Icon, NodeId, Note, Part, Row, STOPWATCH, Tone};
use netsplit_text::t;

pub fn card(world: &World, node: NodeId) -> Card {
    let (disk, card) = (world.node(node).disk, world.card(node));
    let bank = match world.node(node).state {
        Some(Commit::Participant(bank)) => Some(bank),
        _ => None,
    };
    let parts = bank.map_or(&[][..], |bank| &bank.parts[..]);
    let voted = parts.iter().find(|part| part.stage != Stage::Waiting);
    let account = Row {
        suffix: voted.map(|part| change(part.transfer.change(node))).unwrap_or_default(),
        is_locked: parts.iter().any(|part| part.locked),
        is_large: true,
        ..Row::new(t!("Account"), format!("€{}", disk.balance))
    };
    let note = match (voted, bank) {
        (Some(part), _) => {
            Note { since: Some(world.true_time(node, part.since)), ..waiting(part, world.config) }
        }
        (None, Some(bank)) if bank.refuses => Note::toned(t!("Will vote No."), Tone::Bad),
        (None, _) => last_record(disk, bank.is_some()),
    };
    let queued = parts.iter().find(|part| part.stage == Stage::Waiting);
    let footer = queued.map(|part| Note::toned(t!("{tx} waits for the lock", tx = part.tx), Tone::Bad));
    Card {
        icon: if voted.is_some_and(|part| part.leading.is_some()) { Icon::Flag } else { Icon::Bank },
        status: voted.map_or(card.status.clone(), |part| status(part, &card.status, world.config)),
        width: WIDTH,
        timeout: voted.and_then(|part| world.countdown(node, Timer::Decision(part.tx))),
        parts: vec![Part::Row(account), Part::Note(Note { has_two_lines: true, ..note })],
        footer: Some(Part::Note(footer.unwrap_or_default())),
        ..card
    }
}

fn change(euros: i64) -> String {
    format!("{}€{}", if euros < 0 { '−' } else { '+' }, euros.abs())
}

/// Whether a bank has tried everything that it can do without the processes that are silent.
fn is_blocked(part: &Participation, config: &Config) -> bool {
    let can_elect = config.is_three_phase() && config.elect && part.operational;
    let coordinators = if config.replicated { config.coordinators } else { 1 };
    part.leading.map_or(!can_elect && u64::from(part.rounds) > coordinators, |leading| leading.blocked)
}

fn status(part: &Participation, role: &str, config: &Config) -> String {
    // Three-phase commit has its own word for being in doubt.
    let is_uncertain = config.is_three_phase() && part.stage == Stage::Uncertain && part.leading.is_none();
    let role = if is_uncertain { t!("uncertain") } else { role };
    if is_blocked(part, config) { format!("{role} · {}", t!("blocked")) } else { role.to_owned() }
}

/// Says where a bank stands after its Yes vote, and for how long it has held the lock.
fn waiting(part: &Participation, config: &Config) -> Note {
    let time = STOPWATCH;
    let bad = |text: String| Note::toned(text, Tone::Bad);
    match (part.leading, part.stage) {
        _ if !part.locked => Note::toned(t!("Voted Yes, but holds no lock."), Tone::Bad),
        (Some(leading), _) if leading.blocked => bad(t!("Locked for {time}. Can't form a quorum.", time)),
        (Some(_), _) => Note::new(t!("Locked for {time}. Acts as the coordinator.", time)),
        (None, Stage::Committable) => Note::new(t!("Locked for {time}. Has the PRE-COMMIT.", time)),
        (None, Stage::Abortable) => Note::new(t!("Locked for {time}. Has the PRE-ABORT.", time)),
        _ if part.rounds == 0 => Note::new(t!("Locked for {time}. Has voted Yes.", time)),
        _ if config.is_three_phase() && config.elect && part.operational => {
            Note::new(t!("Locked for {time}. Awaits a new coordinator.", time))
        }
        _ => bad(t!("Locked for {time}. Can't decide alone.", time)),
    }
}

/// Describes the newest record in the log. A crashed bank only keeps the records that it has forced to disk.
fn last_record(disk: &Disk, is_up: bool) -> Note {
    let unforced = if is_up { 0 } else { disk.log.len() - disk.log.forced() };
    let Some(record) = disk.log.iter().nth_back(unforced as usize) else {
        return Note::new(t!("No transfer yet"));
    };
    let tx = record.tx;
    match record.event {
        Event::Decided(Decision::Commit) => Note::toned(t!("{tx} committed", tx), Tone::Good),
        Event::Decided(Decision::Abort) => Note::toned(t!("{tx} aborted", tx), Tone::Bad),
        Event::Yes(_) | Event::Ready(_) => Note::new(t!("Its Yes vote on {tx} is on disk.", tx)),
        Event::Start(_) | Event::End | Event::Acceptor(_) => Note::default(),
    }
}
