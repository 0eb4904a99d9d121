//! Checks what the clients were told against true time, which no node knows.

use super::story::{self, ms};
use super::{
    CLIENTS, CommitWait, Config, Finished, Interval, Job, Node, SHARDS, Timestamp, account, client_index,
};
use netsplit_sim::{
    MS, Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties, PropertyDescription,
    PropertyReport, StoryLine,
};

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
}

/// How many finished transactions are checked against versions that appear later.
const FINISHED_KEPT: usize = 6;

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Each client's open transaction: when it began, and the highest commit that had finished by then.
    open: [Option<(Micros, Option<Finished>)>; 2],
    highest_commit: Option<Finished>,
    /// Oldest first.
    finished: Vec<Finished>,
    /// Whether each client's latest result violates a property.
    pub is_wrong: [bool; 2],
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
    /// The true times of the wait's first and last readings of `TrueTime`.
    pub span: (Micros, Micros),
    /// The first client to start a read-only transaction after the wait, and its reading of `TrueTime`.
    pub reader: Option<(NodeId, Interval)>,
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.now = seen.when.at;
        if SHARDS.contains(&seen.node) {
            monitors.observe_wait(seen);
        } else if CLIENTS.contains(&seen.node) {
            monitors.observe_client(seen, report);
        }
        for finished in &monitors.finished {
            if let Some((shard, missed)) = missed_version(finished, seen.nodes) {
                let client = finished.txn.client;
                let args = [client.into(), ms(finished.at).into(), account(shard).into(), ms(missed).into()];
                report.add_violation(
                    TIMESTAMP_ORDER,
                    &[client, shard],
                    story::MISSED.fill_placeholders(args),
                );
                monitors.is_wrong[client_index(client)] |=
                    seen.nodes[client.index()].disk.finished == Some(*finished);
            }
        }
    }

    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], _: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.longest_open().map(|(began, _)| began)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (_, client) = monitors.longest_open().filter(|_| property == NO_DEADLOCK)?;
        Some(story::UNFINISHED.fill_placeholders([client.into()]))
    }
}

impl Monitors {
    fn longest_open(&self) -> Option<(Micros, NodeId)> {
        self.open.iter().zip(CLIENTS).filter_map(|(open, client)| Some((open.as_ref()?.0, client))).min()
    }

    fn observe_wait(&mut self, seen: &MonitorContext<Node>) {
        let Some(wait) = seen.nodes[seen.node.index()].disk.shard.wait else { return };
        let (shard, now) = (seen.node, seen.when.at);
        let place = shard.index();
        if self.latest_s[place] != wait.s {
            self.latest_s[place] = wait.s;
            self.wait = Some(ObservedWait { shard, wait, span: (now, now), reader: None });
        } else if let Some(known) =
            self.wait.as_mut().filter(|known| known.shard == shard && known.wait != wait)
        {
            (known.wait, known.span.1) = (wait, now);
        }
    }

    fn observe_client(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let (node, index) = (&seen.nodes[seen.node.index()], client_index(seen.node));
        match (node.state.as_ref().map(|state| state.running), self.open[index]) {
            (Some(Some(running)), None) => {
                self.open[index] = Some((seen.when.at, self.highest_commit));
                if let Some(known) =
                    self.wait.as_mut().filter(|known| known.wait.is_over && running.job == Job::ReadOnly)
                {
                    known.reader.get_or_insert((seen.node, running.began));
                }
            }
            (Some(None), Some((_, earlier))) => {
                self.open[index] = None;
                if let Some(finished) = node.disk.finished {
                    self.check_order(finished, earlier, report);
                }
            }
            (None, _) => self.open[index] = None,
            _ => {}
        }
    }

    fn check_order(&mut self, finished: Finished, earlier: Option<Finished>, report: &mut PropertyReport) {
        let client = finished.txn.client;
        let overtaken = earlier.filter(|earlier| earlier.at >= finished.at);
        self.is_wrong[client_index(client)] = overtaken.is_some();
        if let Some(Finished { txn, at, .. }) = overtaken {
            let args = [client.into(), txn.client.into(), ms(at).into(), ms(finished.at).into()];
            report.add_violation(
                EXTERNAL_CONSISTENCY,
                &[client],
                story::OUT_OF_ORDER.fill_placeholders(args),
            );
        }
        if finished.job != Job::ReadOnly && self.highest_commit.is_none_or(|highest| highest.at < finished.at)
        {
            self.highest_commit = Some(finished);
        }
        self.finished.push(finished);
        self.finished.drain(..self.finished.len().saturating_sub(FINISHED_KEPT));
    }
}

/// Returns a committed version that a transaction should have read instead of the one that it did read. A
/// two-phase commit counts for both shards as soon as its coordinator has applied it.
fn missed_version(finished: &Finished, nodes: &[NodeState<Node>]) -> Option<(NodeId, Timestamp)> {
    let state = |shard: NodeId| &nodes[shard.index()].disk.shard;
    let snapshot = finished.at - Timestamp::from(finished.job != Job::ReadOnly);
    SHARDS.into_iter().find_map(|shard| {
        let read = finished.read[shard.index()]?.at;
        let decided = SHARDS.into_iter().filter_map(|shard| state(shard).coordinated).map(|(_, s)| s);
        let mut commits = state(shard).versions.iter().map(|version| version.at).chain(decided);
        Some((shard, commits.find(|at| read < *at && *at <= snapshot)?))
    })
}
