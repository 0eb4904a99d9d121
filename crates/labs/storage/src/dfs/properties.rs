//! The file system's guarantees, checked against the clients' acknowledgements and reads.

use super::client::{Client, name};
use super::disk::{Chunk, Record, Replica};
use super::message::Message;
use super::{Config, FIRST_SERVER, Files, MASTER, param, story};
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_sim::prelude::*;
use netsplit_sim::{Operation, SortedSet};

/// How long a chunk can stay under-replicated after the last fault has healed, in µs.
const WITHIN: Micros = 10_000_000;
/// The heartbeat interval above which a repair can take longer than `WITHIN`, in µs.
const SLOW_HEARTBEAT: Micros = WITHIN / 10;
/// The drift of an ordinary quartz clock, which is too small to matter to a lease.
const DRIFT_PPM_MAX: u32 = 100;

netsplit_sim::properties! {
    KEPT "No Acknowledged Append Is Lost":
        "An acknowledged line stays in the file, and no read misses it. When a client reads a chunk, it gets \
        every line of that chunk that was acknowledged before the read began. NFS doesn't guarantee this.",
        durability;
    ENOUGH_COPIES "Enough Copies" => "Enough Replicas":
        "Every chunk eventually has enough replicas. This holds once all faults are over. Only replicas that \
         the master considers up to date count, and their contents aren't compared.", eventually WITHIN;
    READ_ONCE "No Line Is Read Twice":
        "A read never returns the same line twice. This holds even if the replica contains duplicates.";
}

/// An acknowledged line, and the chunk that it was appended to.
#[derive(Clone, Debug)]
struct Line {
    chunk: u32,
    record: Record,
}

impl Durable for Line {
    fn loss(&self, _: NodeId) -> Loss {
        Loss::acknowledged(self.record.by, t!("the line “{line}”", line = name(self.record)))
    }
}

impl Line {
    /// Stale replicas can't make up for wiped ones, because the master will have them deleted (§4.5).
    fn copies(&self, wiped_out: Option<u32>, seen: &MonitorContext<Files>) -> Copies {
        let nodes = seen.nodes;
        let line = Some(self.record);
        let master = &nodes[MASTER.index()].disk;
        let has_line = |server: usize, chunk: u32, replica: &Replica| {
            let is_stale = wiped_out.is_some()
                && seen.config.versions
                && master.chunks.get(chunk as usize).is_some_and(|entry| {
                    replica.version < entry.confirmed && !entry.up_to_date.contains(&NodeId::from(server))
                });
            !is_stale && replica.records.contains(&line)
        };
        let servers = || nodes.iter().map(|node| &node.disk.replicas).enumerate();
        let is_in_own_chunk = || {
            servers().any(|(server, replicas)| {
                replicas.get(&self.chunk).is_some_and(|replica| has_line(server, self.chunk, replica))
            })
        };
        // A failed attempt can have left the line in another chunk.
        let is_in_any_chunk = || {
            servers().any(|(server, replicas)| {
                replicas.iter().any(|(chunk, replica)| has_line(server, *chunk, replica))
            })
        };

        let is_stored = master.file.iter().rev().any(|record| *record == self.record)
            || is_in_own_chunk()
            || is_in_any_chunk();
        Copies::from(is_stored).or_in_flight(seen, |message| match message {
            Message::Copy { records, .. } => records.contains(&line),
            Message::Apply { record, .. } | Message::WriteAt { record, .. } => *record == self.record,
            _ => false,
        })
    }
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The acknowledged lines of each chunk, each with the number of the event that acknowledged it.
    acknowledged: SortedMap<u32, SortedMap<Record, u64>>,
    stored: DurabilityMonitor<Line>,
    /// How many of each server's erasures have been checked.
    erasures: SortedMap<NodeId, u32>,
    /// The first chunk that wipes have left without an up-to-date replica.
    wiped_out: Option<u32>,
    /// The first under-replicated chunk, and the time since which it has been the first.
    under_replicated: Option<(u32, Micros)>,
    /// The time until which a repair might still be waiting for a slow heartbeat.
    excused_until: Micros,
    /// The duplicates and the overwritten line that the story has already mentioned.
    duplicates: SortedSet<Record>,
    overwritten: Option<Record>,
    /// For the picture: the event in which each client last got a wrong or stale answer to a read.
    wrong_reads: SortedMap<NodeId, u64>,
}

impl Properties for Files {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        match &seen.nodes[seen.node.index()].state {
            Some(Files::Client(client)) => {
                monitors.observe_client(client, seen, report);
                monitors.observe_cache(client, seen);
            }
            Some(Files::ChunkServer(_)) => monitors.report_duplicate(seen, report),
            Some(Files::Master(_)) => monitors.count_replicas(seen),
            Some(Files::NfsServer(server)) => {
                if let Some(record) = server.overwritten.filter(|line| monitors.overwritten != Some(*line)) {
                    monitors.overwritten = Some(record);
                    report.add_story_line(sentence!(story::GONE, name(record)));
                }
            }
            None => {}
        }

        let was_server_wiped = seen.faults.wiped.iter().any(|node| node >= FIRST_SERVER);
        if was_server_wiped && (seen.is_wipe || seen.node == MASTER) {
            monitors.count_survivors(seen);
        }
        if !monitors.stored.has_lost() {
            monitors.check_stored(seen, report);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.stored.check(seen.node, |line| line.copies(monitors.wiped_out, seen), KEPT, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property == KEPT || !config.is_nfs()
    }

    fn is_violation_expected(_: usize, config: &Config) -> bool {
        config.is_nfs()
    }

    /// If messages are lost or delayed for too long, the master keeps declaring healthy servers dead. With
    /// slow heartbeats, a repair can miss the deadline.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0 && network.delay_max <= 2 * config.every && config.every <= SLOW_HEARTBEAT
    }

    /// With slow heartbeats a repair has no deadline, but the property still isn't fulfilled while a replica
    /// is missing.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        config.every <= SLOW_HEARTBEAT || first_under_replicated(slots, config).is_none()
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.under_replicated.map(|(_, since)| since.max(monitors.excused_until))
    }

    /// GFS is made to survive the loss of a chunkserver's disk, as long as another replica is left (§4.3).
    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["master", "server"]);
        if config.is_nfs() {
            run.give_up(&[KEPT], &[param::system.key]);
        }
        if let Some(chunk) = monitors.wiped_out {
            run.add_broken(sentence!(story::LAST_REPLICA, chunk + 1));
        } else if monitors.stored.has_lost() {
            run.only_for(&[KEPT], |run| run.assume_disks_survive(&["chunk server"]));
        }
        run.only_for(&[KEPT, ENOUGH_COPIES], |run| {
            run.assume_no_clock_jumps(&["master", "chunk server"]);
            run.assume_drift_within(&["master", "chunk server"], DRIFT_PPM_MAX);
        });
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (chunk, _) = monitors.under_replicated.filter(|_| property == ENOUGH_COPIES)?;
        Some(sentence!(story::TOO_FEW, chunk + 1))
    }
}

impl Monitors {
    /// Records that an example's lines were acknowledged before the run began.
    pub(super) fn on_given(&mut self, chunk: u32, records: &[Record]) {
        for &record in records {
            self.acknowledged.get_or_insert_default(chunk).insert(record, 0);
            self.stored.watch(Line { chunk, record });
        }
    }

    pub(super) fn was_read_wrong(&self, read: &Operation) -> bool {
        self.wrong_reads.get(&read.client) == Some(&read.ended_in())
    }

    /// Notices a stale read from an NFS client's cache. Only a cache hit ends in the event in which it began.
    fn observe_cache(&mut self, client: &Client, seen: &MonitorContext<Files>) {
        let is_hit = seen.operations.ended.iter().any(|ended| *ended >= seen.operations.first_new_operation);
        if is_hit && client.cache.lines != seen.nodes[MASTER.index()].disk.file {
            self.wrong_reads.insert(seen.node, seen.when.events);
        }
    }

    fn observe_client(&mut self, client: &Client, seen: &MonitorContext<Files>, report: &mut PropertyReport) {
        let node = seen.node;
        if let Some((chunk, record)) = client.appended {
            let lines = self.acknowledged.get_or_insert_default(chunk);
            if !lines.contains(&record) {
                lines.insert(record, seen.when.events);
                self.stored.watch(Line { chunk, record });
                report_difference(chunk, record, seen.nodes, report);
            }
        }

        let mut ended =
            seen.operations.ended.iter().filter_map(|number| seen.operations.operation_by_number(*number));
        if let (Some(read), Some((chunk, lines))) =
            (ended.rfind(|operation| operation.f == "read"), &client.read)
        {
            let began = read.began_in();
            let distinct = lines.iter().copied().collect::<SortedSet<_>>();
            let due = self.acknowledged.get(chunk).into_iter().flatten().filter(|(_, event)| *event <= began);
            if let Some(missing) = due.map(|(line, _)| *line).find(|line| !distinct.contains(line)) {
                let line = sentence!(story::MISSING, node, name(missing));
                report.add_violation(KEPT, &[node, missing.by], line);
                self.wrong_reads.insert(node, seen.when.events);
            }
            if distinct.len() < lines.len()
                && let Some((_, twice)) =
                    lines.iter().enumerate().find(|(nth, line)| lines[..*nth].contains(line))
            {
                let line = sentence!(story::READ_TWICE, node, name(*twice));
                report.add_violation(READ_ONCE, &[node], line);
                self.wrong_reads.insert(node, seen.when.events);
            }
        }
    }

    fn check_stored(&mut self, seen: &MonitorContext<Files>, report: &mut PropertyReport) {
        let erasures = seen.nodes[seen.node.index()].disk.erasures;
        let has_erased =
            std::mem::replace(self.erasures.get_or_insert_default(seen.node), erasures) < erasures;
        if has_erased || seen.is_wipe || (seen.node == MASTER && self.wiped_out.is_some()) {
            self.stored.unsettle();
        }
        self.stored.check(seen.node, |line| line.copies(self.wiped_out, seen), KEPT, report);

        // Replicas are of no use once the master has forgotten their chunk (§4.4).
        if !seen.config.is_nfs()
            && let Some(Line { chunk, record }) = self.stored.items().next_back()
            && *chunk as usize >= seen.nodes[MASTER.index()].disk.chunks.len()
        {
            let line = sentence!(story::FORGOTTEN, name(*record), chunk + 1);
            report.add_violation(KEPT, &[MASTER, record.by], line);
        }
    }

    fn count_survivors(&mut self, seen: &MonitorContext<Files>) {
        for (chunk, entry) in (0..).zip(&seen.nodes[MASTER.index()].disk.chunks) {
            let has_replica =
                |(server, ()): &(NodeId, ())| seen.nodes[server.index()].disk.replicas.contains(&chunk);
            if entry.expires.is_some() && !entry.up_to_date.iter().any(has_replica) {
                self.wiped_out.get_or_insert(chunk);
            }
        }
    }

    fn count_replicas(&mut self, seen: &MonitorContext<Files>) {
        if seen.config.every > SLOW_HEARTBEAT {
            self.excused_until = self.excused_until.max(seen.when.at + 3 * seen.config.every);
        }
        let first = first_under_replicated(seen.nodes, seen.config);
        if first != self.under_replicated.map(|(chunk, _)| chunk) {
            self.under_replicated = first.map(|chunk| (chunk, seen.when.at));
        }
    }

    fn report_duplicate(&mut self, seen: &MonitorContext<Files>, report: &mut PropertyReport) {
        let Some((_, replica)) = seen.nodes[seen.node.index()].disk.replicas.iter().next_back() else {
            return;
        };
        let Some((Some(last), earlier)) = replica.records.split_last() else { return };
        if earlier.contains(&Some(*last)) && !self.duplicates.contains(last) {
            self.duplicates.insert(*last, ());
            report.add_story_line(sentence!(story::TWICE, name(*last), seen.node));
        }
    }
}

/// Returns the first under-replicated chunk. Counts the replicas that are on the servers' disks, rather than
/// those listed in the master's table.
fn first_under_replicated(nodes: &[NodeState<Files>], config: &Config) -> Option<u32> {
    let has_too_few = |(chunk, entry): &(u32, &Chunk)| {
        let replicas =
            entry.members.iter().filter_map(|server| nodes[server.index()].disk.replicas.get(chunk));
        (replicas.filter(|replica| replica.version == entry.version).count() as u64) < config.copies
    };
    (0..).zip(&nodes[MASTER.index()].disk.chunks).find(has_too_few).map(|(chunk, _)| chunk)
}

/// Adds a story line if a newly acknowledged record appears more often in some replicas than in others.
fn report_difference(chunk: u32, record: Record, nodes: &[NodeState<Files>], report: &mut PropertyReport) {
    let count = |server: &NodeId| {
        let replica = nodes[server.index()].disk.replicas.get(&chunk)?;
        let count = replica.records.iter().filter(|line| **line == Some(record)).count();
        (count > 0).then_some((count, *server))
    };
    let Some(entry) = nodes[MASTER.index()].disk.chunks.get(chunk as usize) else { return };
    let counts = entry.members.iter().filter_map(count);
    let most = counts.clone().min_by_key(|(count, _)| std::cmp::Reverse(*count));
    if let (Some((most, with_most)), Some((fewest, with_fewest))) = (most, counts.min())
        && most > fewest
    {
        report.add_story_line(sentence!(story::DIFFER, name(record), with_most, with_fewest));
    }
}
