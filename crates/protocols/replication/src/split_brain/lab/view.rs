//! How nodes are drawn, and the tables of requests and leases.

use super::commands::COMMANDS;
use super::messages::{euros, workers};
use crate::split_brain::job::{Job, JobStep};
use crate::split_brain::message::StorageOperation;
use crate::split_brain::properties::{Held, Monitors};
use crate::split_brain::replica::Grants;
use crate::split_brain::storage::{Account, Entry, Verdict};
use crate::split_brain::worker::Worker;
use crate::split_brain::{Config, Disk, Kind, SplitBrain, Timer};
use netsplit_kit::quorum::vote_dots;
use netsplit_sim::{
    CommandParser, CommandSpec, Epoch, FormattedMs, Glyph, GlyphShape, Label, NetworkConfig, NodeContext,
    NodeId, NodeState, NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t};

impl ProtocolView for SplitBrain {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn talks_to(from: &NodeContext<Self>, to: &NodeContext<Self>) -> bool {
        match (from.kind, to.kind) {
            (Kind::Worker, Kind::Replica | Kind::Storage) => true,
            (Kind::Worker | Kind::Storage, Kind::Power) => from.config.stonith,
            _ => false,
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Ask => msg!("acquire"),
            Timer::Asking | Timer::Answer => msg!("reply timeout"),
            Timer::Expiry => msg!("lease"),
            Timer::Work => msg!("work"),
            Timer::Boot => msg!("boot"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let worker = match node.state {
            Some(SplitBrain::Worker(worker)) => Some(worker),
            _ => None,
        };
        let (role, shape, tone) = match node.kind {
            Kind::Replica => (label!("replica"), GlyphShape::Plain, Tone::Follow),
            Kind::Storage => (label!("storage"), GlyphShape::Square, Tone::Good),
            Kind::Power => (label!("power switch"), GlyphShape::Plain, Tone::Good),
            Kind::Worker => worker.map_or((label!("worker"), GlyphShape::Plain, Tone::Client), worker_glyph),
        };
        let lease = worker.and_then(|worker| worker.lease.as_ref());
        let epoch = lease.map(|lease| Epoch { word: msg!("token"), mark: "T", number: lease.token });
        Glyph { role, shape, tone, epoch }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        if let Some(SplitBrain::Worker(worker)) = node.state {
            view_worker(worker, node.config, out);
        }
        match node.disk {
            Disk::Replica(grants) => view_replica(grants, node.config, out),
            Disk::Storage(account) => view_account(account, out),
            Disk::Worker { boots } => out.add_disk_field(msg!("boots"), *boots),
            Disk::Power => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
        let requests = match slots.get(config.storage().index()).map(|slot| &slot.disk) {
            Some(Disk::Storage(account)) => account.entries.iter().rev().map(request).collect(),
            _ => Vec::new(),
        };
        vec![
            Panel::Table {
                title: "Requests",
                head: vec![
                    msg!("Time"),
                    msg!("Worker"),
                    msg!("Token"),
                    msg!("Request"),
                    msg!("Before"),
                    msg!("Result"),
                ],
                rows: requests,
            },
            Panel::Table {
                title: "Leases",
                head: vec![msg!("Time"), msg!("Worker"), msg!("Token")],
                rows: monitors.leases.iter().rev().map(lease).collect(),
            },
        ]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        let mut warnings = Vec::new();
        let delays = 3 * network.delay_max;
        if !config.fencing && !config.stonith && config.margin < delays {
            warnings.push(t!(
                "A deposit's messages can take {way}, but the margin is only {margin}. The write might \
                 arrive after the lease has expired.",
                way = FormattedMs(delays),
                margin = FormattedMs(config.margin),
            ));
        }
        if config.patience < 2 * network.delay_max {
            warnings.push(t!(
                "A reply can take {round_trip}, but workers wait only {patience}. They might retry or give \
                 up too early.",
                round_trip = FormattedMs(2 * network.delay_max),
                patience = FormattedMs(config.patience),
            ));
        }
        warnings
    }
}

/// Returns the label, shape and tone for a worker's current role.
fn worker_glyph(worker: &Worker) -> (Label, GlyphShape, Tone) {
    match worker {
        Worker { off: true, .. } => (label!("without power" => "powered off"), GlyphShape::Plain, Tone::Bad),
        Worker { lease: Some(_), .. } => (label!("leader"), GlyphShape::Crown, Tone::Lead),
        Worker { job: Some(_), .. } => (label!("former leader"), GlyphShape::Crown, Tone::Bad),
        Worker { asking: Some(_), .. } => (label!("candidate"), GlyphShape::Hand, Tone::Candidate),
        _ => (label!("worker"), GlyphShape::Plain, Tone::Client),
    }
}

fn view_replica(grants: &Grants, config: &Config, out: &mut NodeView) {
    out.add_disk_field(msg!("highest token"), grants.highest);
    out.add_disk_field(msg!("holder"), grants.lease.map(|lease| lease.holder.worker));
    out.add_disk_field(msg!("token"), grants.lease.map(|lease| lease.token));
    out.add_disk_field(msg!("expires"), grants.lease.map_or(Value::None, |lease| Value::Time(lease.until)));
    out.add_disk_field(msg!("might still write"), workers(grants.doubtful.iter().map(|(life, _)| life)));
    if let Some(lease) = grants.lease {
        let text = format!("T{} {}", lease.token, name(lease.holder.worker, config));
        out.add_expiring_stopwatch_badge(text, Tone::Follow, (lease.since, lease.until));
    }
}

/// Returns a worker's display name, such as `w1`.
fn name(worker: NodeId, config: &Config) -> String {
    format!("w{}", u64::from(worker.0).saturating_sub(config.replicas) + 1)
}

fn view_account(account: &Account, out: &mut NodeView) {
    let right = account.balance == account.due;
    let tone = if right { Tone::Good } else { Tone::Bad };
    out.add_badge(t!("balance €{amount}", amount = account.balance), tone);
    if !right {
        out.add_badge(t!("should be €{amount}", amount = account.due), Tone::Bad);
    }
    out.add_disk_field(msg!("balance"), Value::Text(euros(account.balance)));
    out.add_disk_field(msg!("acknowledged"), Value::Text(euros(account.due)));
    out.add_disk_field(msg!("newest token"), account.newest.map(|right| right.token));
    out.add_disk_field(msg!("newest holder"), account.newest.map(|right| right.holder));
    out.add_disk_field(msg!("fenced off"), workers(&account.kept_out()));
}

fn view_worker(worker: &Worker, config: &Config, out: &mut NodeView) {
    if let Some(lease) = &worker.lease {
        let text = t!("lease T{token}", token = lease.token);
        out.add_expiring_stopwatch_badge(text, Tone::Lead, (lease.since, lease.until));
        out.add_memory_field(msg!("token"), lease.token);
        out.add_memory_field(msg!("lease expires"), Value::Time(lease.until));
        out.add_memory_field(msg!("to be shot"), workers(&lease.victims));
    }
    if let Some(asking) = &worker.asking {
        out.add_memory_field(msg!("requested token"), asking.token);
        out.add_memory_field(msg!("granted by"), asking.yes);
        out.add_memory_field(msg!("refused by"), asking.no);
    }
    if let Some(job) = worker.job {
        if worker.lease.is_none() {
            out.add_badge(t!("lease expired"), Tone::Bad);
        }
        out.add_memory_field(msg!("job"), Value::Text(describe(job)));
    }
    out.add_memory_field(msg!("highest token"), worker.highest);
    out.add_memory_field(msg!("all answered"), Value::Bool(worker.clean));
    out.caption = caption(worker, config);
}

fn describe(job: Job) -> String {
    match job.step {
        JobStep::Reading => t!("reading the balance").to_owned(),
        JobStep::Working(read) => t!("read €{amount}, now working", amount = read),
        JobStep::Writing { balance, .. } => t!("writing €{amount}", amount = balance),
    }
}

fn caption(worker: &Worker, config: &Config) -> Option<String> {
    if worker.off {
        return Some(t!("no power").to_owned());
    }
    if let Some(asking) = &worker.asking {
        let (votes, replicas) = (asking.yes.count(), config.replicas);
        return Some(t!(
            "{places} granted by {votes} of {replicas}",
            places = vote_dots(votes, replicas),
            votes,
            replicas
        ));
    }
    if worker.lease.as_ref().is_some_and(|lease| !lease.victims.is_empty()) {
        return Some(t!("waiting for STONITH").to_owned());
    }
    worker.job.map(describe)
}

fn request(entry: &Entry) -> Vec<Value> {
    let asks = match entry.ask {
        StorageOperation::Read => t!("read").to_owned(),
        StorageOperation::Write { balance, .. } => t!("write €{amount}", amount = balance),
    };
    let verdict = match entry.verdict {
        Verdict::Done => t!("done").to_owned(),
        Verdict::Rejected(newest) if newest.token == entry.right.token => {
            t!("rejected: another worker's token").to_owned()
        }
        Verdict::Rejected(newest) => t!("rejected: T{token} is newer", token = newest.token),
        Verdict::KeptOut => t!("ignored: fenced off").to_owned(),
        Verdict::Conflict => t!("rejected: the balance has changed").to_owned(),
    };
    vec![
        Value::Time(entry.at),
        entry.right.holder.into(),
        entry.right.token.into(),
        Value::Text(asks),
        Value::Text(euros(entry.before)),
        Value::Text(verdict),
    ]
}

fn lease(held: &Held) -> Vec<Value> {
    vec![Value::Time(held.at), held.right.holder.into(), held.right.token.into()]
}
