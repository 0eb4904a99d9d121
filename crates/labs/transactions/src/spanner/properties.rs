//! Checks every transaction against true time, which no node knows. A write counts from the moment that its
//! coordinator commits it, whether or not the client ever hears of that.

use super::history::{History, Stamped};
use super::story::{self, ms};
use super::{
    CLIENTS, CommitWait, Config, Interval, Job, Node, SHARDS, Timestamp, Txn, Version, account, client_index,
    other_shard,
};
use netsplit_sim::prelude::*;
use netsplit_sim::{NodeSet, SharedMap};

netsplit_sim::properties! {
    EXTERNAL_CONSISTENCY "External Consistency":
        "If a transaction starts after another one has committed a write, it gets a later timestamp and \
         therefore sees that commit. (§4.1.2)";
    TIMESTAMP_ORDER "Serializable in Timestamp Order":
        "Every transaction reads the newest versions that are older than its timestamp. It therefore sees \
         either all of another transaction's writes or none of them. (§4.1.3)";
    NO_DEADLOCK "Every Transaction Finishes":
        "No transaction waits for ever, and an aborted transaction eventually succeeds. (§4.2.1)",
        eventually 5_000 * MS;
    DURABILITY "Durability":
        "A committed write is never lost. Its shard stores it until a later write replaces it.", durability;
}

/// The timestamp and the client of each account's newest commit.
type Newest = [Option<(Timestamp, NodeId)>; 2];

/// What a transaction has read, and what had been committed when it began.
#[derive(Clone, Copy, Debug)]
struct Attempt {
    read: [Option<Version>; 2],
    earlier: Newest,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Each client's open transaction: when it began, and what had been committed by then.
    open: [Option<(Micros, Newest)>; 2],
    /// The attempts whose clients have asked to commit. An attempt is taken out when it commits.
    committing: SharedMap<Txn, Option<Attempt>>,
    accounts: [History; 2],
    /// Each client's latest transaction that violates a property.
    pub wrong: [Option<Txn>; 2],
    /// The clocks that were off by more than ε, each with its latest such error.
    bad_clocks: SortedMap<NodeId, i64>,
    /// The commit timestamp that each shard picked last.
    latest_s: [Timestamp; 2],
    /// The commit wait that began last.
    pub wait: Option<ObservedWait>,
    /// The true time of the latest event.
    pub now: Micros,
}

/// A commit wait, as an observer with a perfect clock sees it.
#[derive(Clone, Copy, Debug)]
pub struct ObservedWait {
    pub shard: NodeId,
    pub wait: CommitWait,
    /// The true time of the wait's first reading of `TrueTime`.
    pub began: Micros,
    /// The true time of the wait's last reading.
    pub ended: Micros,
    /// The first client to start a read-only transaction after the wait, and its reading of `TrueTime`.
    pub reader: Option<(NodeId, Interval)>,
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.now = seen.when.at;
        if SHARDS.contains(&seen.node) {
            monitors.observe_clock(seen);
            monitors.observe_wait(seen);
            monitors.observe_shard(seen, report);
        } else if CLIENTS.contains(&seen.node) {
            monitors.observe_clock(seen);
            monitors.observe_client(seen, report);
        }
    }

    fn check_assumptions(
        run: &mut Assumptions,
        monitors: &Monitors,
        nodes: &[NodeState<Self>],
        config: &Config,
    ) {
        run.assume_disks_survive(&["shard"]);
        // A clock can be set between two events. A running node's ε has grown for at most one poll since then.
        let bad_now = |node: NodeId| {
            let slot = &nodes[node.index()];
            let ahead = run.clock_error(node);
            let local = (monitors.now + config.poll).saturating_add_signed(ahead);
            let error = slot.disk.daemon.excessive_error(local, ahead, config)?;
            (slot.health == Health::Up).then_some(error)
        };
        let error = |node: NodeId| monitors.bad_clocks.get(&node).copied().or_else(|| bad_now(node));
        let errors = SHARDS.into_iter().chain(CLIENTS).filter_map(|node| Some((node, error(node)?)));
        let errors: Vec<(NodeId, i64)> = errors.collect();
        let bad_clocks: NodeSet = errors.iter().map(|(node, _)| *node).collect();
        let one = |node: NodeId| sentence!(story::BEYOND_EPSILON, node, ms(errors[0].1));
        // Locks and safe time keep transactions serializable, whatever the clocks show.
        run.only_for(&[EXTERNAL_CONSISTENCY, NO_DEADLOCK], |run| {
            run.add_broken_by(&bad_clocks, &one, sentence!(story::SEVERAL_BEYOND_EPSILON));
            run.assume_drift_within(&["shard", "client"], config.drift_bound as u32);
        });
    }

    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], _: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.longest_open().map(|(began, _)| began)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (_, client) = monitors.longest_open().filter(|_| property == NO_DEADLOCK)?;
        Some(sentence!(story::UNFINISHED, client))
    }
}

impl Monitors {
    /// Returns the true time at which a client's open transaction began.
    pub fn open_since(&self, node: NodeId) -> Option<Micros> {
        self.open[client_index(node)].filter(|_| CLIENTS.contains(&node)).map(|(began, _)| began)
    }

    fn longest_open(&self) -> Option<(Micros, NodeId)> {
        self.open.iter().zip(CLIENTS).filter_map(|(open, client)| Some((open.as_ref()?.0, client))).min()
    }

    fn observe_clock(&mut self, seen: &MonitorContext<Node>) {
        let daemon = &seen.nodes[seen.node.index()].disk.daemon;
        let local = seen.local_time;
        if let Some(error) = daemon.excessive_error(local, local as i64 - seen.when.at as i64, seen.config) {
            self.bad_clocks.insert(seen.node, error);
        }
    }

    /// A coordinator applies a write before the participant does, so that is when a commit is noticed.
    fn observe_shard(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        if seen.is_wipe
            && let Some(newest) = self.accounts[seen.node.index()].newest
        {
            report_loss(newest, seen.node, report);
        }

        let shard = &seen.nodes[seen.node.index()].disk.shard;
        let Some(txn) = shard.writer else { return };
        let Some(&Some(attempt)) = self.committing.get(&txn) else { return };
        self.committing.insert(txn, None);
        let commit = (shard.newest().at, txn);
        let other = other_shard(seen.node);
        self.check_real_time_order(commit, attempt, report);
        self.check_timestamp_order(commit, attempt, true, report);

        let mut entries = seen.nodes[other.index()].disk.shard.entries.iter();
        let is_prepared = entries.any(|entry| entry.txn == txn && entry.stage.write().is_some());
        if attempt.read[other.index()].is_some() && !is_prepared {
            report_loss(commit, other, report);
        }
    }

    fn observe_wait(&mut self, seen: &MonitorContext<Node>) {
        let Some(wait) = seen.nodes[seen.node.index()].disk.shard.wait else { return };
        let shard = seen.node;
        let now = seen.when.at;
        let place = shard.index();
        if self.latest_s[place] != wait.s {
            self.latest_s[place] = wait.s;
            self.wait = Some(ObservedWait { shard, wait, began: now, ended: now, reader: None });
        } else if let Some(observed) = &mut self.wait
            && observed.shard == shard
            && observed.wait != wait
        {
            observed.wait = wait;
            observed.ended = now;
        }
    }

    fn observe_client(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let node = &seen.nodes[seen.node.index()];
        let index = client_index(seen.node);
        match (node.state.as_ref().map(|state| state.running), self.open[index]) {
            (Some(Some(running)), None) => {
                let newest = |account: &History| account.newest.map(|(s, txn)| (s, txn.client));
                self.open[index] = Some((seen.when.at, self.accounts.each_ref().map(newest)));
                if running.job == Job::ReadOnly
                    && let Some(observed) = &mut self.wait
                    && observed.wait.is_over
                {
                    observed.reader.get_or_insert((seen.node, running.began));
                }
            }
            (Some(Some(running)), Some((_, earlier)))
                if running.has_read_everything() && !self.committing.contains(&running.txn) =>
            {
                self.committing.insert(running.txn, Some(Attempt { read: running.read, earlier }));
            }
            (Some(None), Some((_, earlier))) => {
                self.open[index] = None;
                if let Some(finished) = node.disk.finished.filter(|finished| finished.job == Job::ReadOnly) {
                    let reader = (finished.at, finished.txn);
                    let attempt = Attempt { read: finished.read, earlier };
                    self.check_timestamp_order(reader, attempt, false, report);
                    self.check_real_time_order(reader, attempt, report);
                }
            }
            (None, _) => self.open[index] = None,
            _ => {}
        }
    }

    fn check_real_time_order(&mut self, (at, txn): Stamped, attempt: Attempt, report: &mut PropertyReport) {
        let client = txn.client;
        for shard in SHARDS {
            let Some((s, writer)) = attempt.earlier[shard.index()] else { continue };
            let line = if at <= s {
                sentence!(story::OUT_OF_ORDER, client, writer, ms(s), ms(at))
            } else if attempt.read[shard.index()].is_some_and(|read| read.at < s) {
                sentence!(story::STALE, client, account(shard), ms(s))
            } else {
                continue;
            };
            report.add_violation(EXTERNAL_CONSISTENCY, &[client], line);
            self.wrong[client_index(client)] = Some(txn);
        }
    }

    /// Adds a transaction to the history. A read-write transaction writes every account that it reads.
    fn check_timestamp_order(
        &mut self,
        new: Stamped,
        attempt: Attempt,
        writes: bool,
        report: &mut PropertyReport,
    ) {
        for shard in SHARDS {
            let Some(read) = attempt.read[shard.index()] else { continue };
            let history = &mut self.accounts[shard.index()];
            let missed = history.missed(read.at, new.0).map(|s| (new, s));
            let overtaken = if writes { history.add_commit(new) } else { None };
            history.add_read(read.at, new);
            if let Some(((at, txn), s)) = missed.or(overtaken.map(|reader| (reader, new.0))) {
                let line = sentence!(story::MISSED, txn.client, ms(at), account(shard), ms(s));
                report.add_violation(TIMESTAMP_ORDER, &[txn.client, shard], line);
                self.wrong[client_index(txn.client)] = Some(txn);
            }
        }
    }
}

fn report_loss((s, txn): Stamped, shard: NodeId, report: &mut PropertyReport) {
    let line = sentence!(story::LOST, txn.client, ms(s), account(shard));
    report.add_story_line(line.clone());
    report.add_violation(DURABILITY, &[shard], line);
}
