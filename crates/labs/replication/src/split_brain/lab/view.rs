//! Roles, the inspector's fields, and the tables of requests and leases.

use super::messages::{euros, workers};
use super::picture;
use crate::split_brain::job::{Job, JobStep};
use crate::split_brain::message::StorageOperation;
use crate::split_brain::properties::{Held, Monitors};
use crate::split_brain::replica::Grants;
use crate::split_brain::storage::{Account, Entry, Verdict};
use crate::split_brain::worker::Worker;
use crate::split_brain::{Config, Disk, Kind, Message, SplitBrain, Timer};
use netsplit_sim::format_amount;
use netsplit_sim::prelude::*;

impl ProtocolView for SplitBrain {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: netsplit_sim::StartingState<Self> = crate::split_brain::given::STARTING_STATE;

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
            Kind::Storage => (label!("storage"), GlyphShape::Plain, Tone::Good),
            Kind::Power => (label!("power switch"), GlyphShape::Plain, Tone::Good),
            Kind::Worker => worker.map_or((label!("worker"), GlyphShape::Plain, Tone::Client), worker_glyph),
        };
        let lease = worker.and_then(|worker| worker.lease.as_ref());
        let epoch = lease.map(|lease| Epoch { word: msg!("token"), mark: "T", number: lease.token });
        Glyph { role, shape, tone, epoch }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        if let Some(SplitBrain::Worker(worker)) = node.state {
            view_worker(worker, out);
        }
        match node.disk {
            Disk::Replica(grants) => view_replica(grants, out),
            Disk::Storage(account) => view_account(account, out),
            Disk::Worker { boots } => out.add_disk_field(msg!("boots"), *boots),
            Disk::Power => {}
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        Some(picture::title(node))
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }

    fn payload(message: &Message, _: NodeId, _: NodeId, _: &PictureContext<Self>) -> Option<Payload> {
        Some(picture::payload(message).into())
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
                "An update's messages can take {way}, but the margin is only {margin}. The write might \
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

fn view_replica(grants: &Grants, out: &mut NodeView) {
    out.add_disk_field(msg!("highest token"), grants.highest);
    out.add_disk_field(msg!("holder"), grants.lease.map(|lease| lease.holder.worker));
    out.add_disk_field(msg!("token"), grants.lease.map(|lease| lease.token));
    out.add_disk_field(msg!("expires"), grants.lease.map_or(Value::None, |lease| Value::Time(lease.until)));
    out.add_disk_field(msg!("might still write"), workers(grants.doubtful.iter().map(|(life, _)| life)));
}

fn view_account(account: &Account, out: &mut NodeView) {
    out.add_disk_field(msg!("balance"), euros(account.balance));
    out.add_disk_field(msg!("acknowledged"), euros(account.due));
    out.add_disk_field(msg!("newest token"), account.newest.map(|right| right.token));
    out.add_disk_field(msg!("newest holder"), account.newest.map(|right| right.holder));
    out.add_disk_field(msg!("fenced off"), workers(&account.kept_out()));
}

fn view_worker(worker: &Worker, out: &mut NodeView) {
    if let Some(lease) = &worker.lease {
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
        out.add_memory_field(msg!("job"), describe(job));
    }
    out.add_memory_field(msg!("highest token"), worker.highest);
    out.add_memory_field(msg!("all answered"), worker.clean);
}

fn describe(job: Job) -> String {
    match job.step {
        JobStep::Reading => t!("reading the value").to_owned(),
        JobStep::Working(read) => t!("read {amount}, now working", amount = format_amount(read)),
        JobStep::Writing { balance, .. } => t!("writing {amount}", amount = format_amount(balance)),
    }
}

fn request(entry: &Entry) -> Vec<Value> {
    let asks = match entry.ask {
        StorageOperation::Read => t!("read").to_owned(),
        StorageOperation::Write { balance, .. } => t!("write {amount}", amount = format_amount(balance)),
    };
    let verdict = match entry.verdict {
        Verdict::Done => t!("done").to_owned(),
        Verdict::Rejected(newest) if newest.token == entry.right.token => {
            t!("rejected: another worker's token").to_owned()
        }
        Verdict::Rejected(newest) => t!("rejected: token {token} is newer", token = newest.token),
        Verdict::KeptOut => t!("ignored: fenced off").to_owned(),
        Verdict::Conflict => t!("rejected: the value has changed").to_owned(),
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
