//! A coordinator's card: the replies that it has counted, and the decision that would survive a crash.

use super::{WIDTH, World};
use crate::atomic_commit::{
    ActiveTransaction, Commit, Config, Decision, Disk, Event, Phase, Replies, Stage, Timer, Tx,
};
use netsplit_kit::quorum::{Tally, majority};
use netsplit_sim::{Card, Icon, NodeId, Note, Part, Row, Tone, Votes};
use netsplit_text::{t, tn};

/// Returns a coordinator's card, all of which is about one transaction.
pub fn card(world: &World, node: NodeId) -> Card {
    let me = world.node(node);
    let config = world.config;
    let unfinished = match me.state {
        Some(Commit::Coordinator(coordinator)) => &coordinator.active[..],
        _ => &[],
    };
    let newest = newest(me.disk, node, config);
    let tx = if me.state.is_none() && !config.replicated {
        awaited(world, node)
    } else if config.replicated {
        unfinished.first().map(|run| run.tx)
    } else if config.is_three_phase() {
        // An older transaction can be stuck, and would hide the one that the reader has just begun.
        unfinished.last().map(|run| run.tx)
    } else {
        // The story tells of whichever transaction has just begun or been decided. A crash can erase the newest.
        let is_logged = newest.is_some_and(|tx| me.disk.latest(tx).is_some());
        let latest = me.disk.log.iter().rfind(|record| record.event != Event::End);
        latest.map(|record| record.tx).filter(|_| is_logged)
    };
    let tx = tx.or(newest);
    let active = unfinished.iter().find(|run| Some(run.tx) == tx);
    let decision = tx.and_then(|tx| decision(me.disk, tx));
    let mut parts = tallies(world, node, tx, active);
    let name = if config.is_three_phase() { t!("3. outcome") } else { t!("on disk") };
    parts.push(Part::Row(Row {
        name: name.to_owned(),
        legend: "decision",
        ..on_disk(me.disk, tx, me.state.is_some())
    }));
    let timers = active.map(|run| [Timer::Votes(run.tx), Timer::Acks(run.tx)]);
    let card = Card {
        icon: Icon::Flag,
        status: phase(active, decision, config),
        // A single coordinator has a row to itself, and three-phase commit needs the room.
        width: if config.coordinators == 1 && config.is_three_phase() { WIDTH + 36 } else { WIDTH },
        timeout: timers.into_iter().flatten().find_map(|timer| world.countdown(node, timer)),
        parts,
        ..world.card(node)
    };
    if config.replicated { replica(card, active, decision, config) } else { card }
}

/// Returns the oldest of a coordinator's transactions about which a bank is in doubt.
fn awaited(world: &World, coordinator: NodeId) -> Option<Tx> {
    let parts = world.nodes.iter().flat_map(|slot| match &slot.state {
        Some(Commit::Participant(bank)) => &bank.parts[..],
        _ => &[],
    });
    parts
        .filter(|part| part.stage != Stage::Waiting && part.tx.coordinator == coordinator)
        .map(|part| part.tx)
        .min()
}

/// Returns the newest transaction that a coordinator has begun or, as a replica, has heard of.
fn newest(disk: &Disk, node: NodeId, config: &Config) -> Option<Tx> {
    if config.replicated {
        return disk.log.iter().next_back().map(|record| record.tx);
    }
    (disk.begun > 0).then_some(Tx { coordinator: node, number: disk.begun })
}

fn decision(disk: &Disk, tx: Tx) -> Option<Decision> {
    // Only a committed transaction gets an end record.
    if disk.latest(tx) == Some(Event::End) { Some(Decision::Commit) } else { disk.decision(tx) }
}

fn phase(active: Option<&ActiveTransaction>, decision: Option<Decision>, config: &Config) -> String {
    let last: u64 = if config.is_three_phase() && config.precommit { 3 } else { 2 };
    match (active.map(|run| &run.phase), decision) {
        (Some(Phase::Voting { .. }), _) => t!("voting · phase 1").to_owned(),
        (Some(Phase::PreCommitting { .. }), _) => t!("pre-commit · phase 2").to_owned(),
        (Some(Phase::Asking { .. }), _) => t!("asking").to_owned(),
        (_, Some(Decision::Commit)) => t!("commit · phase {number}", number = last),
        (_, Some(Decision::Abort)) => t!("aborted").to_owned(),
        (_, None) => String::new(),
    }
}

/// Returns the votes, followed by the ACKs if the protocol has any.
fn tallies(world: &World, node: NodeId, tx: Option<Tx>, active: Option<&ActiveTransaction>) -> Vec<Part> {
    let config = world.config;
    let banks = tx.and_then(|tx| world.monitors.transfer(tx)).map(|transfer| transfer.participants());
    let voters = banks.map_or(config.participants, Tally::count);
    let all = banks.unwrap_or_default();
    let none = Replies::default();
    let mut replies = match (tx.and_then(|tx| world.monitors.replies(node, tx)), active.map(|run| &run.phase))
    {
        (Some(replies), _) => replies,
        (_, Some(&Phase::Voting { yes })) => Replies { yes, ..none },
        (_, Some(&(Phase::PreCommitting { acks } | Phase::Committed { acks }))) => {
            Replies { yes: all, acks, ..none }
        }
        // An example can begin with a commit whose votes nobody has counted.
        _ if tx.and_then(|tx| decision(world.node(node).disk, tx)) == Some(Decision::Commit) => {
            Replies { yes: all, ..none }
        }
        _ => none,
    };
    if let Some(tx) = tx.filter(|_| config.replicated) {
        replies.yes = world.node(node).disk.acceptor(tx).accepted.yes;
    }
    let has_forgotten = !config.replicated && tx.is_some_and(|tx| has_lost_count(world, node, tx));
    if has_forgotten {
        // Under presumed abort, a restarted coordinator collects the ACKs again.
        replies = Replies { acks: replies.acks, ..none };
    }
    if config.is_three_phase() {
        let phase = |name: &str, senders: Tally, no: u64, count: String| {
            let count = if has_forgotten { t!("forgotten").to_owned() } else { count };
            let label = format!("{name}: {count}");
            Part::Tally(Votes { no, label, short_label: count, ..from_all_banks(senders, voters) })
        };
        let votes = t!("{count} of {all} Yes", count = replies.yes.count(), all = voters);
        let acks = t!("{count} of {all} ACKs", count = replies.acks.count(), all = voters);
        let vote = tx.map_or_else(|| t!("1. vote").to_owned(), |tx| t!("1. vote on {tx}", tx));
        return vec![
            phase(&vote, replies.yes, replies.no.count(), votes),
            phase(t!("2. pre-commit"), replies.acks, 0, acks),
        ];
    }
    let forgotten = |label: &str| {
        Part::Tally(Votes { label: label.to_owned(), ..from_all_banks(Tally::default(), voters) })
    };
    let count = replies.yes.count();
    let words = match (replies.no.iter().next(), tx) {
        (Some(bank), Some(tx)) => t!("{bank}: No on {tx}", bank = world.title(bank), tx),
        (None, Some(tx)) => t!("{count} Yes on {tx}", count, tx),
        (_, None) => tn!(count, "{n} vote", "{n} votes"),
    };
    let votes = if has_forgotten {
        forgotten(t!("votes forgotten"))
    } else {
        let senders = replies.yes.iter().collect();
        Part::Tally(Votes { senders, ..Votes::new(words, count, replies.no.count(), voters, voters) })
    };
    let mut parts = vec![votes];
    if config.presumed_abort {
        let has_ended = tx.is_some_and(|tx| world.node(node).disk.latest(tx) == Some(Event::End));
        let acks = replies.acks.count();
        parts.push(if has_forgotten && has_ended && acks < voters {
            forgotten(t!("ACKs forgotten"))
        } else {
            // An abort needs no ACKs, so the words don't ask for any.
            let label = tn!(acks, "{n} ACK", "{n} ACKs");
            Part::Tally(Votes { label, ..from_all_banks(replies.acks, voters) })
        });
    }
    parts
}

/// Returns a tally without words, which needs a reply from each of the `banks`.
fn from_all_banks(senders: Tally, banks: u64) -> Votes {
    Votes {
        yes: senders.count(),
        voters: banks,
        needed: banks,
        senders: senders.iter().collect(),
        ..Votes::default()
    }
}

/// Whether a crash has erased the replies about `tx`. Until the restart, a logged decision keeps the replies that
/// explain it.
fn has_lost_count(world: &World, node: NodeId, tx: Tx) -> bool {
    let me = world.node(node);
    match me.state {
        Some(Commit::Coordinator(coordinator)) => tx.number <= coordinator.begun_before_start,
        _ => decision(me.disk, tx).is_none(),
    }
}

fn on_disk(disk: &Disk, tx: Option<Tx>, is_up: bool) -> Row {
    let row = |value: String, tone| Row { value, tone, ..Row::default() };
    let Some(tx) = tx else { return row("–".to_owned(), None) };
    let mut unforced = disk.log.from(disk.log.forced());
    let is_forced = !unforced.any(|record| record.tx == tx && matches!(record.event, Event::Decided(_)));
    match decision(disk, tx).filter(|_| is_forced) {
        Some(Decision::Commit) => row(t!("commit {tx}", tx), Some(Tone::Good)),
        Some(Decision::Abort) => row(t!("abort {tx}", tx), Some(Tone::Bad)),
        None => row(t!("{tx}: no decision", tx), (!is_up).then_some(Tone::Bad)),
    }
}

/// Adapts a card to Paxos Commit, in which a coordinator either leads a ballot or only stores the votes.
fn replica(
    card: Card,
    active: Option<&ActiveTransaction>,
    decision: Option<Decision>,
    config: &Config,
) -> Card {
    let footer = match active.map(|run| &run.phase) {
        Some(Phase::Leading(ballot)) => {
            let words = |count| {
                if ballot.is_in_phase_2() {
                    t!("{count} accepted", count)
                } else {
                    tn!(count, "{n} promise", "{n} promises")
                }
            };
            let all = config.coordinators;
            Part::Tally(Votes::from_senders(ballot.replied.iter(), all, majority(all), words))
        }
        _ => Part::Note(Note::default()),
    };
    // Only a leader logs a decision.
    let (icon, tone, role) = if active.is_some() || decision.is_some() {
        (Icon::Crown, Tone::Lead, t!("leader"))
    } else {
        (Icon::Flag, Tone::Follow, t!("replica"))
    };
    Card { icon, tone: Some(tone), status: role.to_owned(), footer: Some(footer), ..card }
}
