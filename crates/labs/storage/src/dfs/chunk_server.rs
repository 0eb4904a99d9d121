//! A chunkserver stores replicas of chunks. While it holds a chunk's lease, it is the primary and chooses the
//! offset of every append (§3.1).
//!
//! A failed append isn't rolled back, so replicas can differ. They agree at every offset where an append has
//! succeeded (§3.3).

use super::disk::{Record, Replica};
use super::message::{ChunkLocation, Grant, Message};
use super::{Context, MASTER, Timer, client, story};
use netsplit_sim::{Micros, NodeId, SortedMap, SortedSet, Value, narrate, ran};
use serde::Serialize;

/// The right to decide the order of writes to a chunk.
#[derive(Clone, Debug, Serialize)]
pub struct Lease {
    pub version: u32,
    pub secondaries: Vec<NodeId>,
    /// The expiry time on the chunkserver's own clock, in µs.
    pub until: Micros,
}

/// An append that the primary has written but not yet acknowledged.
#[derive(Clone, Debug, Serialize)]
pub struct Pending {
    pub record: Record,
    pub version: u32,
    /// The secondaries that haven't confirmed the append yet.
    pub unconfirmed: SortedSet<NodeId>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct ChunkServer {
    /// Records that clients have pushed (§3.2).
    pub buffer: SortedSet<Record>,
    /// Keyed by chunk.
    pub leases: SortedMap<u32, Lease>,
    /// Keyed by chunk and offset.
    pub pending: SortedMap<(u32, u32), Pending>,
}

impl ChunkServer {
    pub fn start(cx: &mut Context) -> Self {
        ChunkServer::send_heartbeat(cx);
        ChunkServer::default()
    }

    pub fn send_heartbeat(cx: &mut Context) {
        cx.set_timer(Timer::Heartbeat, cx.config.every);
        let has = cx.disk.replicas.iter().map(|(chunk, replica)| (*chunk, replica.version)).collect();
        ran!(cx, "heartbeat");
        cx.send(MASTER, Message::Heartbeat { sent: cx.now, has, disk: cx.disk.serial });
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Push { record, rest, client } => {
                ran!(cx, "buffer", client::name(record));
                self.buffer.insert(record, ());
                if let Some((next, rest)) = rest.split_first() {
                    ran!(cx, "forward", *next);
                    // The client sends the record only once; the servers pass it on (§3.2).
                    cx.send(*next, Message::Push { record, rest: rest.to_vec(), client });
                } else {
                    ran!(cx, "received");
                    cx.send(client, Message::Pushed { record });
                }
            }
            Message::Append { chunk, record } => self.on_append(chunk, record, cx),
            Message::Apply { chunk, version, offset, record } => {
                ran!(cx, "on-write", offset, version);
                let done = self.apply(chunk, offset, version, record, cx);
                ran!(cx, if done { "write" } else { "refuse-write" });
                cx.send(from, Message::Applied { chunk, version, offset, done });
            }
            Message::Applied { chunk, version, offset, done: true } => {
                self.on_applied(from, chunk, offset, version, cx);
            }
            Message::Read { chunk, version, operation } => {
                let is_current = |replica: &&Replica| replica.version >= version || !cx.config.versions;
                if let Some(replica) = cx.disk.replicas.get(&chunk).filter(is_current) {
                    cx.send(from, Message::Contents { operation, chunk, records: replica.records.clone() });
                    ran!(cx, "serve", version);
                }
            }
            Message::Lease(grant) => self.on_grants(&[grant], cx),
            Message::HeartbeatAck { leases } => self.on_grants(&leases, cx),
            Message::Version { chunk, version } => {
                if let Some(replica) = cx.disk.replicas.get_mut(&chunk).filter(|own| own.version < version) {
                    replica.version = version;
                    ran!(cx, "on-version", version);
                    cx.send(MASTER, Message::Stored { chunk, version, disk: cx.disk.serial });
                }
            }
            Message::Create { chunk, version, disk } if disk == cx.disk.serial => {
                store(chunk, Replica { version, records: Vec::new() }, cx);
            }
            Message::Copy { chunk, version, records, disk } if disk == cx.disk.serial => {
                store(chunk, Replica { version, records }, cx);
            }
            Message::Discard { chunk, version } if cx.config.versions => discard(chunk, version, cx),
            _ => {}
        }
    }

    fn on_grants(&mut self, grants: &[Grant], cx: &mut Context) {
        for grant in grants {
            self.on_grant(grant, cx);
        }
        self.expire_leases(cx);
    }

    /// Accepts a new or extended lease, and copies the chunk to the secondaries that lack it.
    fn on_grant(&mut self, Grant { at, until, missing, disks }: &Grant, cx: &mut Context) {
        let ChunkLocation { chunk, version, .. } = *at;
        // Never create an empty replica here: it would be mistaken for the real chunk and copied to other
        // servers.
        let Some(replica) = cx.disk.replicas.get_mut(&chunk).filter(|own| own.version <= version) else {
            return;
        };
        replica.version = version;
        ran!(cx, "on-lease", chunk + 1);
        ran!(cx, "adopt", version);

        for (server, &disk) in missing.iter().zip(disks) {
            let records = cx.disk.replicas.get(&chunk).map_or_default(|own| own.records.clone());
            ran!(cx, "copy", *server);
            cx.send(*server, Message::Copy { chunk, version, records, disk });
        }

        let held_until = self.leases.get(&chunk).map(|lease| lease.until);
        let until = held_until.unwrap_or(0).max(*until);
        if cx.now < until {
            ran!(cx, "hold", Value::Time(until));
            self.leases.insert(chunk, Lease { version, secondaries: at.members[1..].to_vec(), until });
            if held_until.is_none() {
                narrate!(cx, story::IS_PRIMARY, chunk + 1);
            }
        }
    }

    /// Drops expired leases and sets a timer for the next expiry.
    pub fn expire_leases(&mut self, cx: &mut Context) {
        if let Some((chunk, _)) = self.leases.iter().rfind(|(_, lease)| lease.until <= cx.now) {
            ran!(cx, "expire", chunk + 1 => story::LEASE_EXPIRES, chunk + 1);
        }
        self.leases.retain(|_, lease| cx.now < lease.until);
        if let Some(next) = self.leases.iter().map(|(_, lease)| lease.until).min() {
            cx.set_timer(Timer::LeaseExpiry, next - cx.now);
        }
    }

    /// Returns the lease on `chunk` unless it has expired. Checks the clock, because the expiry timer fires
    /// late after a pause.
    fn valid_lease(&self, chunk: u32, cx: &Context) -> Option<&Lease> {
        self.leases.get(&chunk).filter(|lease| cx.now < lease.until)
    }

    /// Handles an append at the primary: writes the record at the end of the local replica, and tells the
    /// secondaries to use the same offset.
    fn on_append(&mut self, chunk: u32, record: Record, cx: &mut Context) {
        ran!(cx, "on-append", client::name(record));
        let lease = if self.buffer.contains(&record) { self.valid_lease(chunk, cx).cloned() } else { None };
        let replica = cx.disk.replicas.get_mut(&chunk);
        let (Some(Lease { version, secondaries, .. }), Some(replica)) = (lease, replica) else {
            ran!(cx, "refuse");
            return cx.send(record.by, Message::Appended { chunk, record, done: false });
        };

        let offset = replica.records.len() as u32;
        if u64::from(offset) >= cx.config.size {
            ran!(cx, "full", chunk + 1);
            return cx.send(record.by, Message::Full { chunk, record });
        }

        replica.records.push(Some(record));
        ran!(cx, "choose", offset => story::CHOOSES_OFFSET, client::name(record), offset);
        for secondary in &secondaries {
            ran!(cx, "order");
            cx.send(*secondary, Message::Apply { chunk, version, offset, record });
        }

        if secondaries.is_empty() || !cx.config.all {
            ran!(cx, "acknowledge");
            return cx.send(record.by, Message::Appended { chunk, record, done: true });
        }
        let unconfirmed = secondaries.into_iter().collect();
        self.pending.insert((chunk, offset), Pending { record, version, unconfirmed });
        cx.set_timer(Timer::Unconfirmed { chunk, offset }, cx.config.patience / 2);
    }

    /// Writes a record on a secondary at the offset chosen by the primary, filling any gap before it with
    /// padding. Returns whether the write succeeded.
    fn apply(&self, chunk: u32, offset: u32, version: u32, record: Record, cx: &mut Context) -> bool {
        let Some(replica) = cx.disk.replicas.get_mut(&chunk) else { return false };
        if replica.version != version || !self.buffer.contains(&record) {
            return false;
        }

        let offset = offset as usize;
        if offset >= replica.records.len() {
            replica.records.resize(offset + 1, None);
        }
        let old = replica.records[offset].replace(record);
        cx.disk.erasures += u32::from(old.is_some_and(|old| old != record));
        true
    }

    fn on_applied(&mut self, from: NodeId, chunk: u32, offset: u32, version: u32, cx: &mut Context) {
        let is_primary = self.valid_lease(chunk, cx).is_some();
        let Some(pending) = self.pending.get_mut(&(chunk, offset)) else { return };
        if !is_primary || pending.version != version {
            return;
        }

        ran!(cx, "on-written", from);
        pending.unconfirmed.remove(&from);
        if pending.unconfirmed.is_empty() {
            ran!(cx, "acknowledge");
            let record = pending.record;
            self.pending.remove(&(chunk, offset));
            cx.cancel_timer(Timer::Unconfirmed { chunk, offset });
            cx.send(record.by, Message::Appended { chunk, record, done: true });
        }
    }

    /// Fails an append that some secondaries haven't confirmed in time. The record stays in the replicas that
    /// have written it (§3.1).
    pub fn on_unconfirmed(&mut self, chunk: u32, offset: u32, cx: &mut Context) {
        let Some(Pending { record, unconfirmed, .. }) = self.pending.remove(&(chunk, offset)) else { return };
        let silent = Value::list(unconfirmed.iter().map(|(server, ())| *server));
        ran!(cx, "fail" => story::NOT_EVERYWHERE, client::name(record), silent);
        cx.send(record.by, Message::Appended { chunk, record, done: false });
    }
}

/// Stores a new replica, unless the server already has this version or a later one.
fn store(chunk: u32, replica: Replica, cx: &mut Context) {
    let version = replica.version;
    if cx.disk.replicas.get(&chunk).is_some_and(|own| own.version >= version) {
        return;
    }
    ran!(cx, "on-copy", version);
    if !replica.records.is_empty() {
        narrate!(cx, story::HAS_A_COPY, chunk + 1);
    }
    cx.disk.erasures += u32::from(cx.disk.replicas.contains(&chunk));
    ran!(cx, "store");
    cx.disk.replicas.insert(chunk, replica);
    cx.send(MASTER, Message::Stored { chunk, version, disk: cx.disk.serial });
}

/// Deletes a stale replica, unless a newer version replaced it while the master's message was in flight.
fn discard(chunk: u32, version: u32, cx: &mut Context) {
    if cx.disk.replicas.get(&chunk).is_some_and(|replica| replica.version <= version) {
        cx.disk.replicas.remove(&chunk);
        cx.disk.erasures += 1;
        ran!(cx, "delete", version => story::DISCARDS, chunk + 1);
    }
}
