//! Checks every read against what its client has previously written and read, regardless of which servers it
//! used.

use super::message::Reply;
use super::story;
use super::update::Update;
use netsplit_kit::dotted_versions::Dot;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{ArityCheckedTemplate, NodeId, SharedVec, SortedMap, StoryLine, sentence};
use std::rc::Rc;

/// Identifies a client session, which lasts from when the client starts until it next crashes.
type SessionId = (NodeId, u32);

/// A causal past, represented as a vector clock: for each session, the serial number of the latest write in
/// that past.
type Past = SortedMap<SessionId, u32>;

fn session_of(origin: RequestId) -> SessionId {
    (origin.client, origin.session)
}

/// A write, with its client's causal past at the time of writing.
#[derive(Clone, Debug)]
struct Write {
    update: Rc<Update>,
    past: Past,
}

#[derive(Clone, Debug, Default)]
struct Session {
    past: Past,
    /// The highest sequence number of any write that this client has made or read.
    position: Option<Dot>,
    /// The client's writes to each key, oldest first.
    writes: SortedMap<Rc<str>, SharedVec<Write>>,
    /// The client's last acknowledged write to each key. If a rule is switched off, a server can acknowledge
    /// a write before the corresponding update exists.
    acknowledged: SortedMap<Rc<str>, (u32, Op)>,
    /// For each key, the write that the client read most recently.
    read: SortedMap<Rc<str>, Rc<Update>>,
    /// The reads that follow an acknowledged write which has no sequence number yet, each with its key.
    early_reads: Vec<(Rc<str>, Reply)>,
}

/// The history of all clients.
#[derive(Clone, Debug, Default)]
pub struct Sessions(SortedMap<SessionId, Session>);

/// A completed read.
pub struct Read<'a> {
    pub key: &'a str,
    pub reply: &'a Reply,
}

impl Read<'_> {
    /// Whether the read has returned something older than `write`: no value, a write of lower rank, or an earlier
    /// write of the same session.
    pub fn misses(&self, write: &Update) -> bool {
        self.reply.found.as_ref().is_none_or(|found| {
            let is_older = if session_of(found.origin) == session_of(write.origin) {
                found.origin.serial < write.origin.serial
            } else {
                found.rank() < write.rank()
            };
            is_older && found.op != write.op
        })
    }

    /// Builds a story line about this read and a write that it missed.
    pub fn sentence(&self, template: &'static ArityCheckedTemplate<3>, missed: &Op) -> StoryLine {
        sentence!(template, self.reply.origin.client, self.key, missed.to_string())
    }
}

impl Sessions {
    /// Records a write that a server has turned into an update.
    pub fn add_write(&mut self, update: &Rc<Update>) {
        let id = session_of(update.origin);
        let session = self.0.get_or_insert_default(id);
        session.past.insert(id, update.origin.serial);
        session.position = session.position.max(Some(update.dot));
        let write = Write { update: update.clone(), past: session.past.clone() };
        session.writes.get_or_insert_default(update.op.key.clone()).push(write);
    }

    /// Records that a client has received an acknowledgement, and returns the write's update if it already
    /// exists.
    pub fn add_acknowledgement(&mut self, origin: RequestId, op: Op) -> Option<Rc<Update>> {
        let update =
            self.latest_write(session_of(origin), &op.key, origin.serial).map(|write| write.update.clone());
        let session = self.0.get_or_insert_default(session_of(origin));
        session.acknowledged.insert(op.key.clone(), (origin.serial, op));
        update
    }

    /// Records a read, adding the write that it returned and that write's causes to the client's causal past.
    pub fn add_read(&mut self, read: &Read) {
        let id = session_of(read.reply.origin);
        if let Some(session) = self.0.get_mut(&id)
            && session.acknowledged.iter().any(|(_, (serial, _))| Some(serial) > session.past.get(&id))
        {
            session.early_reads.push((read.key.into(), read.reply.clone()));
        }
        let Some(found) = &read.reply.found else { return };
        let write = self.latest_write(session_of(found.origin), read.key, found.origin.serial);
        let causes = write.map_or_default(|write| write.past.clone());
        let session = self.0.get_or_insert_default(id);
        for (writer, serial) in &causes {
            let known = session.past.get_or_insert_default(*writer);
            *known = (*known).max(*serial);
        }
        session.position = session.position.max(Some(found.dot));
        session.read.insert(found.op.key.clone(), found.clone());
    }

    /// Checks the read-your-writes guarantee (Terry et al. 1994, §3.1).
    pub fn check_own_writes(&self, read: &Read) -> Option<StoryLine> {
        let id = session_of(read.reply.origin);
        let (serial, op) = self.0.get(&id)?.acknowledged.get(read.key)?;
        let write =
            self.latest_write(id, read.key, *serial).filter(|write| write.update.origin.serial == *serial);
        let missed = write.map_or_else(|| read.reply.value() != op.value, |write| read.misses(&write.update));
        missed.then(|| read.sentence(&story::MISSES_OWN, op))
    }

    /// Checks the monotonic reads guarantee (§3.2).
    pub fn check_monotonic_reads(&self, read: &Read) -> Option<StoryLine> {
        let earlier = self.0.get(&session_of(read.reply.origin))?.read.get(read.key)?;
        read.misses(earlier).then(|| read.sentence(&story::GOES_BACK, &earlier.op))
    }

    /// Checks causal consistency: a read must not miss a write in the client's causal past, or return one of
    /// that write's causes instead.
    pub fn check_causes(&self, read: &Read) -> Option<StoryLine> {
        let found_a_cause_of = |write: &Write| {
            read.reply.found.as_ref().is_some_and(|found| {
                let serial = write.past.get(&session_of(found.origin));
                found.op != write.update.op && serial.is_some_and(|serial| found.origin.serial <= *serial)
            })
        };
        let past = &self.0.get(&session_of(read.reply.origin))?.past;
        let mut writes =
            past.iter().filter_map(|(writer, serial)| self.latest_write(*writer, read.key, *serial));
        let missed = writes.find(|write| read.misses(&write.update) || found_a_cause_of(write))?;
        Some(read.sentence(&story::MISSES_CAUSE, &missed.update.op))
    }

    /// Checks sequential consistency: a client must never go back to an earlier point in the sequencer's
    /// order.
    pub fn check_order(&self, read: &Read) -> Option<StoryLine> {
        let position = self.0.get(&session_of(read.reply.origin))?.position?;
        let by_session = self.0.iter().filter_map(|(_, session)| session.writes.get(read.key));
        let before = by_session.filter_map(|writes| last_where(writes, |update| update.dot <= position));
        let missed = before
            .map(|write| &write.update)
            .max_by_key(|update| update.dot)
            .filter(|update| read.misses(update))?;
        Some(read.sentence(&story::OUT_OF_ORDER, &missed.op))
    }

    /// Checks the reads that a client made after `write`, now that the write has its place in the order.
    pub fn check_early_reads(&mut self, write: RequestId) -> Option<StoryLine> {
        let id = session_of(write);
        self.0.get_mut(&id)?.early_reads.retain(|(_, reply)| reply.origin.serial > write.serial);
        self.0.get(&id)?.early_reads.iter().find_map(|(key, reply)| self.check_order(&Read { key, reply }))
    }

    /// Returns a session's latest write to `key` whose serial number is at most `serial`.
    fn latest_write(&self, session: SessionId, key: &str, serial: u32) -> Option<&Write> {
        last_where(self.0.get(&session)?.writes.get(key)?, |update| update.origin.serial <= serial)
    }
}

/// Returns the last of the leading writes that satisfy `is_early`.
fn last_where(writes: &SharedVec<Write>, is_early: impl Fn(&Update) -> bool) -> Option<&Write> {
    // Use binary search, because a long partition can leave many newer writes.
    let mut low = 0;
    let mut high = writes.len();
    while low < high {
        let middle = low.midpoint(high);
        if is_early(&writes.get(middle)?.update) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    writes.get(low.checked_sub(1)?)
}
