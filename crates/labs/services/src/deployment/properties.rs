//! The guarantees of a rollout, checked by observing its effects on servers and users.

use super::{
    BALANCER, Config, DATABASE, Deployment, FIRST_SERVER, PEOPLE, Rollout, Server, Stage, param, story,
};
use netsplit_sim::prelude::*;
use netsplit_sim::{Curve, LineChart, SharedVec};

const WITHIN: Micros = 30_000_000;
/// The interval that each point on the chart covers, in µs.
const WINDOW: Micros = 500_000;

netsplit_sim::properties! {
    ENOUGH "Enough Servers": "A rollout never replaces too many servers at a time. The strategy sets the limit, and crashes don't count.";
    DRAINED "Nothing Is Broken Off" => "No Request Is Dropped":
        "A server finishes its requests before an update, both those in progress and those still on their way.";
    READABLE "Old Reads New":
        "The old version can read every record that it's given. Only reads that actually happen are checked, \
         so an incompatible record goes unnoticed until an old server reads it.";
    FEW "A Bad Version Reaches Few" => "No Bad Version Is Promoted":
        "A bad version never gets past the canary stage. It's bad if it adds more errors than the tolerance \
         allows. The analysis sees only a sample, so it can miss errors that are rare or hidden among other \
         failures.";
    THE_ROLL_OUT_ENDS "The Roll-out Ends" => "The Rollout Ends":
        "Every rollout eventually ends: the new version is in use or withdrawn.", eventually WITHIN;
    DURABILITY "Durability":
        "The database never loses a record that it has stored, and the balancer never forgets a rollout that \
            it has started.", durability;
    ORDER_LIMIT "Order Limit": "A server stops placing an order once that order has been filled.";
}

/// Request statistics for one interval of the chart.
#[derive(Clone, Copy, Debug, Default)]
struct Point {
    at: Micros,
    all: u32,
    failed: u32,
    new: u32,
}

/// A server's fields of the same names, after its previous event.
#[derive(Clone, Copy, Debug, Default)]
struct Failures {
    aborted: u32,
    unreadable: u32,
    missed: Option<u32>,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    points: SharedVec<Point>,
    now: Point,
    failures: SortedMap<NodeId, Failures>,
    /// How many requests have failed. The users' own count starts again when they restart.
    pub(super) errors: u64,
    /// The lowest true error rate that the new version has added while being watched. The setting can change
    /// during a run, and the analysis shouldn't be blamed for errors that it had no chance to see.
    watched_error_rate: Option<u64>,
    /// When the balancer began replacing servers, in µs.
    rolling_since: Option<Micros>,
    /// Whether the database has any records to lose.
    has_records: bool,
    /// Whether the balancer has a rollout to forget.
    has_rollout: bool,
}

impl Properties for Deployment {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let slot = &seen.nodes[node.index()];
        match &slot.state {
            Some(Deployment::People(_)) => {
                let rollout = &seen.nodes[BALANCER.index()].disk.rollout;
                for number in seen.operations.ended {
                    let Some(operation) = seen.operations.operation_by_number(*number) else { continue };
                    let failed = !matches!(operation.ended, None | Some((_, Outcome::Ok(_))));
                    monitors.count(seen.when.at, failed, rollout);
                }
            }
            Some(Deployment::Balancer(_)) => monitors.check_rollout(&slot.disk.rollout, seen, report),
            Some(Deployment::Server(server)) => monitors.check_server(server, seen, report),
            Some(Deployment::Database(_)) => monitors.has_records = !slot.disk.records.is_empty(),
            None => {
                monitors.failures.remove(&node);
                if seen.is_wipe {
                    monitors.check_wipe(node, report);
                }
            }
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            FEW => config.strategy.watches(),
            ORDER_LIMIT => config.retired_code || config.miss_server,
            _ => true,
        }
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        !is_watching(&slots[BALANCER.index()].disk.rollout)
    }

    /// The deadline applies only if no messages are lost, restarts are quick enough and no verdict is
    /// pending. The time needed to reach a verdict depends on the traffic.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        // Each restart waits for two round trips: one for the balancer's command, and one for a final request
        // to the database.
        let restarts = config.servers * (config.grace + config.work + config.boot + 4 * network.delay_max);
        network.loss == 0 && 2 * restarts <= WITHIN && !is_watching(&slots[BALANCER.index()].disk.rollout)
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.rolling_since
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let since = monitors.rolling_since.filter(|_| property == THE_ROLL_OUT_ENDS)?;
        Some(sentence!(story::STILL_ROLLING, Value::Time(since)))
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["balancer", "database"]);
        if config.retired_code {
            run.give_up(&[ORDER_LIMIT], &[param::retired_code.key]);
            if config.flagged {
                run.give_up(&[ORDER_LIMIT], &[param::flagged.key]);
            }
            if config.miss_server {
                run.give_up(&[ORDER_LIMIT], &[param::miss_server.key]);
            }
        }
        if config.is_hasty(run.network) {
            run.give_up(&[DRAINED], &[param::grace.key, param::delay_min.key, param::delay_max.key]);
        }
        // Only a version that always fails is sure to stand out, even if half of the control group fails too.
        let is_obvious = config.bad == 10_000 && config.sample > 0 && config.bear < 5_000;
        if config.judge && config.bad > config.bear && !is_obvious {
            run.give_up(&[FEW], &[param::bad.key, param::sample.key]);
        }
    }
}

fn is_watching(rollout: &Rollout) -> bool {
    matches!(rollout.stage, Stage::Watching(_))
}

/// Returns whether a wipe of the balancer has left servers stopped, or on different versions.
fn is_abandoned(rollout: &Rollout, seen: &MonitorContext<Deployment>) -> bool {
    if rollout.stage != Stage::Idle || !seen.faults.wiped.contains(BALANCER) {
        return false;
    }
    let servers = rollout.in_use(seen.config);
    let disk = |node: &NodeId| &seen.nodes[node.index()].disk;
    servers.iter().map(disk).any(|other| {
        other.stopped.is_some() || other.installed.version != disk(&servers[0]).installed.version
    })
}

impl Monitors {
    fn check_wipe(&mut self, node: NodeId, report: &mut PropertyReport) {
        let (had_data, sentence) = match node {
            DATABASE => (&mut self.has_records, &story::RECORDS_LOST),
            BALANCER => (&mut self.has_rollout, &story::ROLLOUT_LOST),
            _ => return,
        };
        if std::mem::take(had_data) {
            report.add_story_line(sentence!(sentence));
            report.add_violation(DURABILITY, &[node], sentence!(sentence));
        }
    }

    fn check_rollout(
        &mut self,
        rollout: &Rollout,
        seen: &MonitorContext<Deployment>,
        report: &mut PropertyReport,
    ) {
        let config = seen.config;
        self.has_rollout |= rollout.stage != Stage::Idle;
        // A wiped balancer is wrong about its servers, so they are looked at directly.
        let is_booting = |node: NodeId| matches!(&seen.nodes[node.index()].state, Some(Deployment::Server(server)) if server.booting);
        let out =
            rollout.servers.iter().filter(|(node, server)| !server.ready || is_booting(*node)).count() as u64;
        if out > config.strategy.max_unavailable(config.servers) {
            report.add_violation(ENOUGH, &[BALANCER], sentence!(story::TOO_MANY_OUT, out));
        }

        let is_rolling = rollout.stage == Stage::Rolling || is_abandoned(rollout, seen);
        self.rolling_since = is_rolling.then(|| self.rolling_since.unwrap_or(seen.when.at));

        // The bug adds no error to a request that would have failed anyway.
        let added = config.bad * (10_000 - config.noise) / 10_000;
        let watched = self.watched_error_rate.take().map(|rate| rate.min(added));
        if is_watching(rollout) {
            self.watched_error_rate = watched.or(Some(added));
        } else if rollout.target == 2 && rollout.approved && watched.is_some_and(|rate| rate > config.bear) {
            let canary = rollout.analysis.canary;
            let line = sentence!(story::SPREADS, canary.failed, canary.requests);
            report.add_violation(FEW, &[BALANCER], line);
        }
    }

    fn check_server(
        &mut self,
        server: &Server,
        seen: &MonitorContext<Deployment>,
        report: &mut PropertyReport,
    ) {
        let node = seen.node;
        let now = Failures { aborted: server.aborted, unreadable: server.unreadable, missed: server.missed };
        let Failures { aborted, unreadable, missed } =
            std::mem::replace(self.failures.get_or_insert_default(node), now);
        if server.aborted > aborted {
            let line = sentence!(story::BREAKS_OFF, node, server.aborted - aborted);
            report.add_violation(DRAINED, &[node], line);
        }
        if server.repeating.is_some() {
            report.add_violation(ORDER_LIMIT, &[node], sentence!(story::REPEATS, node));
        }
        if server.unreadable > unreadable {
            report.add_violation(READABLE, &[node], sentence!(story::UNREADABLE, node));
        }

        let is_awaited = |serial: &u32| matches!(&seen.nodes[PEOPLE.index()].state, Some(Deployment::People(users)) if users.open.contains(serial));
        // A duplicate of the request might have gone to another server.
        let is_elsewhere = |serial: &u32| match &seen.nodes[BALANCER.index()].state {
            Some(Deployment::Balancer(balancer)) => {
                balancer.assigned.get(serial).is_some_and(|task| task.server != node)
            }
            _ => false,
        };
        let is_lost = |serial: &u32| Some(*serial) != missed && is_awaited(serial) && !is_elsewhere(serial);
        if let Some(serial) = server.missed.filter(is_lost) {
            // No grace period is long enough if the network can delay a request indefinitely.
            if seen.faulty && seen.config.linger {
                report.mark_undecided(DRAINED);
            } else {
                report.add_violation(DRAINED, &[node], sentence!(story::DROPS, node, serial));
            }
        }
    }

    fn count(&mut self, now: Micros, failed: bool, rollout: &Rollout) {
        if now >= self.now.at + WINDOW {
            if self.now.all > 0 {
                self.points.push_with_downsampling(self.now);
            }
            self.now = Point { at: now / WINDOW * WINDOW, ..Point::default() };
        }
        self.now.all += 1;
        self.now.failed += u32::from(failed);
        self.errors += u64::from(failed);

        let ready = || rollout.servers.iter().filter(|(node, server)| *node >= FIRST_SERVER && server.ready);
        let updated = ready().filter(|(_, server)| server.revision.version == 2).count();
        self.now.new = (100 * updated / ready().count().max(1)) as u32;
    }

    pub fn series(&self) -> LineChart {
        let curve = |name, tone, read: fn(&Point) -> f64| Curve {
            name,
            tone,
            points: self.points.iter().map(|point| (point.at as f64 / 1e6, read(point))).collect(),
        };
        LineChart {
            title: msg!("Rollout"),
            x: (msg!("seconds"), 5.0),
            y: (msg!("share (%)"), 100.0),
            curves: vec![
                curve(msg!("servers on the new version"), Tone::Lead, |point| f64::from(point.new)),
                curve(msg!("failed requests"), Tone::Bad, |point| {
                    f64::from(point.failed) * 100.0 / f64::from(point.all.max(1))
                }),
            ],
            marks: Vec::new(),
            measures: Vec::new(),
        }
    }
}
