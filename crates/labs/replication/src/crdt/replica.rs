//! A device applies its own edits immediately and sends them to the other devices.

use super::note::report_update;
use super::operation::brief;
use super::text::Stamp;
use super::undo::{Step, Undo, reverse};
use super::{Context, Disk, Edit, Message, Note, Operation, Timer, Update, seats, story, workload};
use crate::replica_ids::{host, replica_id, vector};
use netsplit_kit::client::{set_wake_timer, wake_schedule};
use netsplit_kit::dotted_versions::{Dot, VersionSet, missing};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// A device's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Replica {
    /// Operations that are waiting for their causal predecessors.
    pub held_back: Vec<Rc<Operation>>,
    pub undo: Undo,
    /// When this device last started anti-entropy, in µs by its own clock.
    pub last_catch_up: Micros,
}

impl Replica {
    pub(super) fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::CatchUp, cx.config.catch_up / 2);
        set_wake_timer(cx.config.rate, Timer::Work, cx);
        Replica { last_catch_up: cx.now, ..Replica::default() }
    }

    /// Turns a local edit into an operation, applies it and sends it.
    pub(super) fn edit(&mut self, edit: Edit, cx: &mut Context) {
        if matches!(edit, Edit::Increment(guests) if !seats::admit(guests, cx)) {
            return;
        }
        let Note { text, list, .. } = &cx.disk.note;
        let update = match edit {
            Edit::Undo => return self.undo(false, cx),
            Edit::Redo => return self.undo(true, cx),
            Edit::Insert { at, text: typed } => {
                let left = text.shown().take(at.unwrap_or(usize::MAX)).last();
                Update::Insert { after: left.map(|letter| letter.stamp), text: typed }
            }
            Edit::Delete { at, count } => {
                let (letters, text) = text.runs(at, count);
                Update::Delete { letters, text: text.into() }
            }
            Edit::Increment(by) => Update::Increment(by),
            Edit::Assign(title) => Update::Assign(title),
            Edit::Add(element) => Update::Add(element),
            Edit::Remove(element) => Update::Remove { seen: list.tags(&element), element },
        };

        if update.length() == 0 || matches!(&update, Update::Remove { seen, .. } if seen.is_empty()) {
            ran!(cx, "nothing" => story::NOTHING);
            return;
        }
        narrate_edit(&update, cx);
        let operation = new_operation(update, cx);
        if operation.update.is_text() {
            self.undo.record(&operation);
        }
        publish(vec![operation], cx);
    }

    /// Undoes this device's last step, or redoes the last undone step if `redo` is true.
    fn undo(&mut self, redo: bool, cx: &mut Context) {
        let Some(step) = self.undo.take(redo) else {
            narrate!(cx, story::NOTHING);
            return;
        };
        ran!(cx, "undo");
        let marked = cx.config.marked;
        let inverses = step.iter().rev().filter_map(|done| reverse(done, marked));
        let changes: Step = inverses.map(|update| new_operation(update, cx)).collect();
        if changes.is_empty() {
            narrate!(cx, story::NOTHING);
            return;
        }
        let words = changes.iter().map(|change| change.update.to_string()).collect::<Vec<_>>().join(" ");
        if redo {
            narrate!(cx, story::REDOES, words);
        } else {
            narrate!(cx, story::UNDOES, words);
        }
        self.undo.put(redo, changes.clone());
        publish(changes, cx);
    }

    /// Applies other devices' operations in causal order. They are `requested` if anti-entropy fetched them.
    pub(super) fn on_operations(
        &mut self,
        from: NodeId,
        operations: &[Rc<Operation>],
        requested: bool,
        cx: &mut Context,
    ) {
        ran!(cx, "on-operations");
        for operation in operations {
            if cx.disk.known.contains(operation.dot) {
                ran!(cx, "duplicate");
                on_duplicate(from, operation, requested, cx);
            } else if !self.held_back.contains(operation) {
                self.held_back.push(operation.clone());
            }
        }
        // Applying one operation can unblock others.
        while let Some(index) = self.held_back.iter().position(|operation| is_deliverable(operation, cx)) {
            let operation = self.held_back.remove(index);
            ran!(cx, "check-past", vector(&cx.disk.known), vector(&operation.past));
            ran!(cx, "deliver", operation.update.to_string());
            receive(&operation, cx);
        }
        if let Some(operation) = self.held_back.last() {
            ran!(cx, "check-past", vector(&cx.disk.known), vector(&operation.past));
            ran!(cx, "hold", operation.update.to_string() => story::HOLDS_BACK, operation.update.to_string());
        }
    }

    /// Runs anti-entropy: sends this device's version vector.
    pub(super) fn catch_up(&mut self, cx: &mut Context) {
        self.last_catch_up = cx.now;
        cx.set_timer(Timer::CatchUp, cx.config.catch_up);
        if !cx.config.repair {
            return;
        }
        ran!(cx, "catch-up", vector(&cx.disk.known));
        broadcast(Message::Have(cx.disk.known.clone()), cx);
    }

    pub(super) fn edit_at_random(&mut self, cx: &mut Context) {
        let (_, chance) = wake_schedule(cx.config.rate);
        set_wake_timer(cx.config.rate, Timer::Work, cx);
        if cx.random_bool(chance) {
            let edit = workload::random_edit(cx);
            self.edit(edit, cx);
        }
    }
}

/// With state-based replication, the whole state takes the place of `message`.
fn broadcast(mut message: Message, cx: &mut Context) {
    if cx.config.sends_state() {
        message = Message::State(Rc::new(cx.disk.note.clone()), cx.disk.known.clone());
    }
    for other in Tally::first(cx.config.devices).without(cx.me).iter() {
        cx.send(other, message.clone());
    }
}

/// Creates an operation and applies it locally.
fn new_operation(update: Update, cx: &mut Context) -> Rc<Operation> {
    let node = replica_id(cx.me, cx.disk.wipes);
    let Disk { note, known, made, .. } = &mut *cx.disk;
    *made += 1;
    let operation = Rc::new(Operation {
        dot: Dot { node, count: *made },
        past: known.clone(),
        stamp: Stamp { count: note.latest + 1, node },
        made: cx.now,
        update,
    });
    ran!(cx, "edit", operation.update.to_string());
    ran!(cx, "stamp", operation.stamp.count);
    ran!(cx, "past", vector(&operation.past));
    apply(&operation, cx);
    operation
}

fn apply(operation: &Rc<Operation>, cx: &mut Context) {
    report_update(operation, cx);
    let Disk { note, known, log, .. } = &mut *cx.disk;
    note.apply(operation, cx.config);
    known.add(operation.dot);
    log.push(operation.clone());
}

fn publish(operations: Step, cx: &mut Context) {
    ran!(cx, "publish");
    broadcast(Message::Operations(operations), cx);
}

/// Whether every operation that happened before this one has been applied.
fn is_deliverable(operation: &Operation, cx: &Context) -> bool {
    !cx.config.causal || cx.disk.known.covers(&operation.past)
}

fn narrate_edit(update: &Update, cx: &mut Context) {
    match update {
        Update::Insert { text, .. } | Update::Restore { text, .. } => narrate!(cx, story::TYPES, brief(text)),
        Update::Delete { text, .. } => narrate!(cx, story::DELETES, brief(text)),
        Update::Increment(_) => narrate!(cx, story::COUNTS, update.to_string()),
        Update::Assign(title) => narrate!(cx, story::CALLS, &**title),
        Update::Add(element) => narrate!(cx, story::PUTS, &**element),
        Update::Remove { element, .. } => narrate!(cx, story::TAKES_OFF, &**element),
    }
}

/// Handles a duplicate operation. Duplicates from anti-entropy aren't narrated, since they are normal when
/// several devices reply.
fn on_duplicate(from: NodeId, operation: &Rc<Operation>, requested: bool, cx: &mut Context) {
    let words = operation.update.to_string();
    if !cx.config.once && matches!(operation.update, Update::Increment(_)) {
        narrate!(cx, story::TWICE, words, from);
        report_update(operation, cx);
        cx.disk.note.apply(operation, cx.config);
    } else if !requested {
        narrate!(cx, story::KNOWS, words, from);
    }
}

/// Applies a remote operation and narrates how it interacts with concurrent ones.
fn receive(operation: &Rc<Operation>, cx: &mut Context) {
    let author = host(operation.dot.node);
    let words = operation.update.to_string();
    let before = if cx.is_story_recorded() { Some(cx.disk.clone()) } else { None };
    apply(operation, cx);
    let Some(before) = before else { return };

    let after = &cx.disk.note;
    let old_title = before.note.title.value();
    let mut concurrent = missing(&before.log, &before.known, &operation.past, |old| old.dot).into_iter();
    match &operation.update {
        Update::Delete { letters, text } if !before.note.text.shows_any(letters) => {
            narrate!(cx, story::BOTH_DELETED, author, brief(text));
        }
        Update::Delete { letters, text } if concurrent.any(|old| old.update.is_within(letters)) => {
            narrate!(cx, story::LEFT_OVER, author, brief(text));
        }
        Update::Assign(title)
            if old_title != Some(&**title) && concurrent.any(|old| old.update.is_title(old_title)) =>
        {
            let old = old_title.unwrap_or_default();
            let winner = after.title.value().unwrap_or_default().to_owned();
            let loser = if winner == old { &**title } else { old };
            narrate!(cx, story::TWO_TITLES, old, &**title, winner, loser);
        }
        Update::Remove { element, .. } if after.list.contains(element) => {
            narrate!(cx, story::STAYS, &**element, author);
        }
        Update::Insert { .. } if concurrent.any(|old| old.update.is_text()) => {
            narrate!(cx, story::MEANWHILE, words, author);
        }
        _ => narrate!(cx, story::RECEIVES, words, author),
    }
}

/// Replies to another device's version vector with the operations that the device lacks.
pub(super) fn on_have(from: NodeId, known: &VersionSet, cx: &mut Context) {
    ran!(cx, "on-catch-up", vector(known));
    if known.covers(&cx.disk.known) {
        return;
    }
    ran!(cx, "send-missing");
    let missing = missing(&cx.disk.log, &cx.disk.known, known, |operation| operation.dot);
    cx.send(from, Message::Missing(missing));
}

/// Merges another device's state.
pub(super) fn on_state(from: NodeId, theirs: &Note, their_known: &VersionSet, cx: &mut Context) {
    ran!(cx, "on-copy", vector(their_known));
    ran!(cx, "check-news", vector(&cx.disk.known));
    let Disk { note, known, .. } = &mut *cx.disk;
    if known.covers(their_known) {
        narrate!(cx, story::NO_NEWS, from);
        return;
    }
    let concurrent = !their_known.covers(known);
    note.merge(known, theirs, their_known, cx.config);
    known.join(their_known);
    ran!(cx, "merge-text");
    ran!(cx, "merge-guests");
    ran!(cx, "merge-title");
    ran!(cx, "merge-list");
    ran!(cx, "merge-known");
    if concurrent {
        narrate!(cx, story::MERGES, from);
    } else {
        narrate!(cx, story::TAKES_OVER, from);
    }
}
