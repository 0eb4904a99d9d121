//! The master tracks the file's chunks and their locations. No file data passes through it.
//!
//! It grants leases (§3.1) and re-replicates chunks when a server is lost (§4.3). A replica on an unreachable
//! server keeps its old version number, so the master recognises it as stale when the server comes back
//! (§4.5). A new version is tentative until an up-to-date replica has recorded it.

use super::disk::Chunk;
use super::message::{ChunkLocation, Grant, Message};
use super::{Context, Timer, placement, servers, story};
use netsplit_sim::{Micros, NodeId, SortedMap, Value, narrate, ran};
use serde::Serialize;

/// A server that misses this many heartbeats is declared dead.
const MISSES_MAX: u64 = 3;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct LastHeartbeat {
    /// The arrival time on the master's clock, in µs.
    pub received: Micros,
    /// The send time on the chunkserver's clock, in µs. `None` if no heartbeat has arrived since the master
    /// started.
    pub sent: Option<Micros>,
}

/// The master's volatile state. The chunk table is on disk, in [`super::Disk`].
#[derive(Clone, Debug, Serialize)]
pub struct Master {
    /// The servers that haven't been declared dead.
    pub alive: SortedMap<NodeId, LastHeartbeat>,
    /// The serial number of each server's disk, if it isn't the first.
    disks: SortedMap<NodeId, u32>,
}

impl Master {
    /// Starts with every server presumed alive, so that a server that crashed while the master was down is
    /// declared dead by the usual timeout.
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::Heartbeat, cx.config.every);
        let last = LastHeartbeat { received: cx.now, sent: None };
        Master {
            alive: servers(cx.config).map(|server| (server, last)).collect(),
            disks: SortedMap::default(),
        }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        let known_disk = self.disk_of(from);
        match message {
            // A report from before a wipe lists replicas that no longer exist.
            Message::Heartbeat { disk, .. } | Message::Stored { disk, .. } if disk < known_disk => {}
            Message::Locate { operation, full } => self.on_locate(from, operation, full, cx),
            Message::Heartbeat { sent, has, disk } => {
                ran!(cx, "on-heartbeat", from);
                if disk > known_disk {
                    ran!(cx, "new-disk");
                    self.disks.insert(from, disk);
                    Master::on_new_disk(from, &has, cx);
                }
                self.alive.insert(from, LastHeartbeat { received: cx.now, sent: Some(sent) });
                for (chunk, version) in has {
                    self.on_replica(from, chunk, version, cx);
                }

                let mut leases = Vec::new();
                for chunk in 0..cx.disk.chunks.len() {
                    if cx.disk.chunks[chunk].primary() == Some(from) {
                        leases.extend(self.grant(chunk as u32, cx));
                    }
                }
                ran!(cx, "extend");
                cx.send(from, Message::HeartbeatAck { leases });
            }
            Message::Stored { chunk, version, .. } => {
                self.on_replica(from, chunk, version, cx);
                let entry = cx.disk.chunks.get(chunk as usize);
                if entry.is_some_and(|entry| entry.expires.is_none() && entry.members[0] == from) {
                    self.create(chunk, cx);
                }
            }
            _ => {}
        }
    }

    /// Takes a server's word for which replicas it has (§2.6.2). The lost ones are copied to it again.
    fn on_new_disk(server: NodeId, has: &[(u32, u32)], cx: &mut Context) {
        for (chunk, entry) in (0..).zip(&mut cx.disk.chunks) {
            if !has.iter().any(|(stored, _)| *stored == chunk) {
                entry.up_to_date.remove(&server);
            }
        }
    }

    /// Replies with the location of the last chunk. Creates a new chunk first if the file has none or the
    /// client found the last one full.
    fn on_locate(&self, client: NodeId, operation: u32, full: Option<u32>, cx: &mut Context) {
        let count = cx.disk.chunks.len() as u32;
        if count == 0 || full == Some(count - 1) {
            let members = self.living(&placement::for_new_chunk(client, count, cx.config));
            let members = self.fill_up(members, cx);
            if members.is_empty() {
                return;
            }
            let names = Value::list(members.iter().copied());
            ran!(cx, "new-chunk", count + 1 => story::NEW_CHUNK, count + 1, names);
            cx.disk.chunks.push(Chunk { version: 1, members, ..Chunk::default() });
            self.create(count, cx);
        }

        let last = cx.disk.chunks.len() - 1;
        ran!(cx, "location", last as u64 + 1);
        cx.send(client, Message::Located { operation, at: cx.disk.chunks[last].location(last as u32) });
    }

    /// Asks a new chunk's servers to create empty replicas, and grants the first lease once the primary's
    /// replica exists.
    fn create(&self, chunk: u32, cx: &mut Context) {
        let members = self.fill_up(self.living(&cx.disk.chunks[chunk as usize].members), cx);
        let entry = &mut cx.disk.chunks[chunk as usize];
        let Some(first) = members.first().copied() else { return };
        entry.set_members(members);
        if entry.up_to_date.contains(&first) {
            entry.expires = Some(0);
            // The chunk is still empty, so there is nothing to lose.
            entry.confirmed = entry.version;
            ran!(cx, "first-lease", first);
            return self.announce(chunk, cx);
        }
        let version = entry.version;
        for server in entry.missing() {
            cx.send(server, Message::Create { chunk, version, disk: self.disk_of(server) });
        }
    }

    /// Declares silent servers dead, and repairs the chunks that they stored.
    pub fn check_servers(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Heartbeat, cx.config.every);
        for (server, last) in self.alive.clone() {
            if cx.now <= last.received + MISSES_MAX * cx.config.every {
                continue;
            }
            ran!(cx, "dead", server);
            self.alive.remove(&server);
            narrate!(cx, story::SILENT, server);
            let is_held = |entry: &Chunk| entry.primary() == Some(server) && entry.is_leased_at(cx.now);
            if let Some(chunk) = cx.disk.chunks.iter().rposition(is_held) {
                narrate!(cx, story::WAITS, server, chunk as u64 + 1);
            }
        }

        for chunk in 0..cx.disk.chunks.len() as u32 {
            match cx.disk.chunks[chunk as usize].primary() {
                Some(primary) => self.repair(chunk, primary, cx),
                None => self.create(chunk, cx),
            }
        }
    }

    /// Replaces a chunk's dead servers (§4.3).
    fn repair(&self, chunk: u32, primary: NodeId, cx: &mut Context) {
        ran!(cx, "repair");
        let entry = &cx.disk.chunks[chunk as usize];
        // An unreachable primary might still be serving clients, so wait for its lease to expire (§3.1).
        if !self.alive.contains(&primary) && entry.is_leased_at(cx.now) {
            ran!(cx, "wait");
            return;
        }

        let mut members = self.living(&entry.members);
        // If every up-to-date replica is down, the chunk has to wait for one to come back.
        let Some(next) = members.iter().position(|member| entry.up_to_date.contains(member)) else { return };
        members[..=next].rotate_right(1);
        ran!(cx, "drop");
        ran!(cx, "primary", members[0]);

        if cx.config.repair {
            let survivors = members.len();
            members = self.fill_up(members, cx);
            for server in &members[survivors..] {
                ran!(cx, "add", *server => story::COPIES, chunk + 1, *server);
            }
        }

        let entry = &mut cx.disk.chunks[chunk as usize];
        if entry.set_members(members) {
            let version = entry.version;
            ran!(cx, "raise", version);
            if cx.config.versions {
                narrate!(cx, story::NEW_VERSION, chunk + 1, version);
            }
            self.announce(chunk, cx);
        }
    }

    /// Sends the lease to the primary, and the version number to the other up-to-date replicas (§4.5). While
    /// the version is tentative, the primary gets only the version number, like the others.
    fn announce(&self, chunk: u32, cx: &mut Context) {
        let entry = cx.disk.chunks[chunk as usize].clone();
        ran!(cx, "announce", entry.version);
        self.send_lease(chunk, cx);
        let recipients = if entry.is_tentative() { &entry.members[..] } else { &entry.members[1..] };
        for server in recipients.iter().filter(|member| entry.up_to_date.contains(member)) {
            ran!(cx, "send-version");
            cx.send(*server, Message::Version { chunk, version: entry.version });
        }
    }

    fn send_lease(&self, chunk: u32, cx: &mut Context) {
        if let Some(grant) = self.grant(chunk, cx) {
            ran!(cx, "lease", grant.at.members[0]);
            cx.send(grant.at.members[0], Message::Lease(grant));
        }
    }

    /// Grants or extends a lease. The primary measures the lease from when it sent its last heartbeat, and
    /// the master measures it from when that heartbeat arrived. The lease therefore expires at the primary
    /// first, whatever the message delay.
    fn grant(&self, chunk: u32, cx: &mut Context) -> Option<Grant> {
        let entry = &mut cx.disk.chunks[chunk as usize];
        // Former members can still be reinstated, so appends must not succeed without them.
        if entry.is_tentative() {
            return None;
        }

        let last = self.alive.get(&entry.primary()?)?;
        let until = last.sent? + cx.config.lease;
        entry.expires = entry.expires.max(Some(last.received + cx.config.lease));
        let missing = entry.missing();
        let disks = missing.iter().map(|server| self.disk_of(*server)).collect();
        Some(Grant { at: entry.location(chunk), until, missing, disks })
    }

    /// Handles a server's report of a replica, which might be stale (§4.5).
    fn on_replica(&self, server: NodeId, chunk: u32, version: u32, cx: &mut Context) {
        // A chunk that the master doesn't know is garbage (§4.4), even if the master has only lost its disk.
        let Some(entry) = cx.disk.chunks.get(chunk as usize) else {
            ran!(cx, "garbage", chunk + 1);
            return cx.send(server, Message::Discard { chunk, version });
        };

        if cx.config.versions && entry.is_tentative() && !entry.up_to_date.contains(&server) {
            // Even a stale replica is kept until the new version is confirmed.
            let is_stale = version < entry.confirmed;
            ran!(cx, "spare");
            if is_stale {
                return;
            }
            ran!(cx, "take-back", version);
            cx.disk.chunks[chunk as usize].take_back(server);
            narrate!(cx, story::TAKES_BACK, server, chunk + 1);
        }

        let entry = &mut cx.disk.chunks[chunk as usize];
        if entry.members.contains(&server) {
            if version == entry.version {
                entry.up_to_date.insert(server, ());
                if entry.is_tentative() {
                    entry.confirmed = version;
                    self.send_lease(chunk, cx);
                }
                ran!(cx, "current", version);
            } else if entry.up_to_date.contains(&server) {
                // No append can succeed without this replica, so it has missed only the new version number.
                let version = entry.version;
                ran!(cx, "resend", version);
                cx.send(server, Message::Version { chunk, version });
            }
        } else if cx.config.versions {
            ran!(cx, "stale", server => story::STALE, server, chunk + 1);
            cx.send(server, Message::Discard { chunk, version });
        } else {
            // Without version numbers, every replica is accepted as up to date, whatever it contains.
            entry.set_members([&entry.members[..], &[server]].concat());
            entry.up_to_date.insert(server, ());
            ran!(cx, "stale", server);
            self.announce(chunk, cx);
        }
    }

    fn disk_of(&self, server: NodeId) -> u32 {
        self.disks.get(&server).copied().unwrap_or(0)
    }

    fn living(&self, servers: &[NodeId]) -> Vec<NodeId> {
        servers.iter().copied().filter(|server| self.alive.contains(server)).collect()
    }

    /// Adds live servers to `members` until there are enough replicas or no servers remain.
    fn fill_up(&self, mut members: Vec<NodeId>, cx: &Context) -> Vec<NodeId> {
        let alive: Vec<NodeId> = self.alive.iter().map(|(server, _)| *server).collect();
        while (members.len() as u64) < cx.config.copies
            && let Some(next) = placement::next_server(&members, &alive, cx.config)
        {
            members.push(next);
        }
        members
    }
}

impl Chunk {
    /// Returns the server that was last granted the lease.
    fn primary(&self) -> Option<NodeId> {
        self.expires.map(|_| self.members[0])
    }

    /// Returns whether the version has been raised but not yet confirmed by any replica (§4.5).
    fn is_tentative(&self) -> bool {
        self.expires.is_some() && self.confirmed < self.version
    }

    /// Reinstates a server that has the last confirmed version. The server has missed no appends, so it
    /// replaces the members that have no copy yet. The tentative version number can be kept, because no lease
    /// has been granted for it.
    fn take_back(&mut self, server: NodeId) {
        self.members.retain(|member| self.up_to_date.contains(member));
        self.members.push(server);
        self.up_to_date.insert(server, ());
    }

    pub(super) fn is_leased_at(&self, now: Micros) -> bool {
        self.expires.is_some_and(|expires| now <= expires)
    }

    pub(super) fn missing(&self) -> Vec<NodeId> {
        self.members.iter().copied().filter(|member| !self.up_to_date.contains(member)).collect()
    }

    fn location(&self, chunk: u32) -> ChunkLocation {
        ChunkLocation { chunk, version: self.version, members: self.members.clone() }
    }

    /// Sets the members and returns whether they changed. A change raises the version, which makes the former
    /// members' replicas stale.
    fn set_members(&mut self, members: Vec<NodeId>) -> bool {
        if members == self.members {
            return false;
        }
        self.up_to_date.retain(|member, ()| members.contains(member));
        self.members = members;
        self.version += 1;
        true
    }
}
