//! What a cache must not do to its readers, or to the database behind it.

use super::web_server::CLOCK_ALLOWANCE;
use super::{Body, Cache, Config, Item, Job, Node, Scheme, Steps, WebServer, param, story};
use netsplit_sim::NodeSet;
use netsplit_sim::prelude::*;

/// How long a stale copy can last once writes and faults have ended, in µs.
const WITHIN: Micros = 3_000 * MS;

netsplit_sim::properties! {
    FRESH "No Stale Read":
        "Once a write has been acknowledged, no read that begins later returns an older value. Caches that \
         rely on expiry or callbacks don't guarantee this. A look-aside cache does, unless a writer gives up \
         waiting for its delete.";
    CONVERGES "Cache Convergence":
        "Once writes stop, every cached copy eventually agrees with the database. This property is violated \
         if a callback is lost, or if a writer crashes before deleting the key.", eventually WITHIN;
    NO_HERD "No Thundering Herd":
        "When several web servers get a cache miss on the same key, only one of them queries the database. \
         (§3.2.1)";
    DURABILITY "Durability":
        "The database keeps a committed price until a later write replaces it. A cached copy doesn't count.",
        durability;
    STABILITY "Cache Stability":
        "A failed query never removes a correct price from the cache. Otherwise, an overloaded database \
         brings more queries on itself.";
}

/// A web server's latest request, as the monitors have seen it.
#[derive(Clone, Copy, Debug, Default)]
struct Request {
    number: u64,
    /// The newest write that had been acknowledged when the request began.
    required: Item,
    /// The web server that acknowledged that write, if it didn't wait for its delete.
    hasty_writer: Option<NodeId>,
    is_stale: bool,
    is_writing: bool,
}

/// A stale copy, the database's version, and since when there have been stale copies of that version.
#[derive(Clone, Copy, Debug)]
struct Staleness {
    copy: Item,
    version: u64,
    since: Micros,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    pub steps: Steps,
    acknowledged: Item,
    /// The web server that made that write, if it didn't wait for its delete.
    hasty_writer: Option<NodeId>,
    /// The web servers whose late deletes have allowed a stale read.
    late_deleters: NodeSet,
    requests: SortedMap<NodeId, Request>,
    stale: Option<Staleness>,
    /// The number of the cache's answers that have been checked.
    answers: u64,
    /// The web server that the cache has sent to the database since the key last changed, and when.
    sent_to_database: Option<(NodeId, Micros)>,
    is_delete_on_its_way: bool,
    /// Whether the shared cache has a stale copy that no writer is going to delete.
    pub is_stuck: bool,
    /// The database's price after the previous event.
    committed: Item,
    /// The web servers that crashed in the middle of a write.
    dead_writers: NodeSet,
    /// Those of them that might have left a stale copy behind. The other crashes did no harm.
    harmful_writers: NodeSet,
    /// The shared cache's copy after the previous event.
    cached: Option<Item>,
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        match &seen.nodes[seen.node.index()].state {
            Some(Node::WebServer(web)) => monitors.check_request(seen.node, web, report),
            Some(Node::Cache(cache)) => monitors.check_answer(cache, seen, report),
            None if seen.config.cache() == Some(seen.node) => {
                monitors.answers = 0;
                monitors.sent_to_database = None;
            }
            None | Some(Node::Database) => {
                if monitors.requests.remove(&seen.node).is_some_and(|request| request.is_writing) {
                    monitors.dead_writers.insert(seen.node);
                }
            }
        }
        monitors.check_database(seen, report);
        monitors.check_copies(seen, report);
        monitors.steps.observe(seen);
    }

    /// A writer that crashes before its delete leaves the cache stale, whether or not it restarts.
    fn is_crash_stop(_: &Config) -> bool {
        true
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            NO_HERD => config.scheme == Scheme::LookAside,
            STABILITY => config.query_time > 0 && config.cache().is_some(),
            _ => true,
        }
    }

    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == FRESH && matches!(config.scheme, Scheme::Expiry | Scheme::Callbacks)
    }

    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        match config.scheme {
            Scheme::Expiry => 2 * (config.ttl + 4 * network.delay_max) < WITHIN,
            Scheme::Callbacks => network.loss == 0,
            Scheme::LookAside | Scheme::Leases => true,
        }
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.stale.map(|stale| stale.since)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let Staleness { copy, .. } = monitors.stale.filter(|_| property == CONVERGES)?;
        Some(sentence!(story::STILL_STALE, copy.price))
    }

    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["database"]);
        if config.delete_on_error {
            run.give_up(&[STABILITY], &[param::delete_on_error.key]);
        }
        if Self::is_violation_expected(FRESH, config) {
            run.give_up(&[FRESH], &[param::scheme.key]);
        }
        match config.scheme {
            Scheme::Expiry => {}
            Scheme::LookAside => {
                run.only_for(&[CONVERGES], |run| {
                    let one = |writer: NodeId| sentence!(story::WRITER_CRASHED, writer);
                    run.add_broken_by(&monitors.harmful_writers, &one, sentence!(story::WRITERS_CRASHED));
                });
                run.only_for(&[FRESH], |run| {
                    let one = |writer: NodeId| sentence!(story::DELETE_LATE, writer);
                    run.add_broken_by(&monitors.late_deleters, &one, sentence!(story::DELETES_LATE));
                });
            }
            Scheme::Callbacks => run.only_for(&[CONVERGES], |run| {
                run.assume_no_partitions();
                run.assume_no_message_loss();
            }),
            Scheme::Leases => run.only_for(&[FRESH, CONVERGES], |run| {
                run.assume_no_clock_jumps(ALL_ROLES);
                // The allowance has to cover a slow holder and a fast database together.
                run.assume_drift_within(ALL_ROLES, 1_000_000 / CLOCK_ALLOWANCE as u32 / 2);
            }),
        }
    }
}

impl Monitors {
    /// Returns whether a web server's latest request was a stale read.
    pub fn has_read_stale(&self, web_server: NodeId) -> bool {
        self.requests.get(&web_server).is_some_and(|request| request.is_stale)
    }

    fn check_request(&mut self, me: NodeId, web: &WebServer, report: &mut PropertyReport) {
        self.is_delete_on_its_way |= web.call.is_some_and(|call| call.message.body == Body::Delete);
        let request = self.requests.get_or_insert_default(me);
        if request.number != web.jobs {
            *request = Request {
                number: web.jobs,
                required: self.acknowledged,
                hasty_writer: self.hasty_writer,
                ..Request::default()
            };
        }
        request.is_writing = matches!(web.job, Job::Writing(_)) || web.owes_delete();
        match web.job {
            Job::Written(item) if item.version > self.acknowledged.version => {
                self.acknowledged = item;
                self.hasty_writer = web.owes_delete().then_some(me);
                self.is_delete_on_its_way = false;
            }
            // If the same price is written twice, the older version gives the right answer too.
            Job::Read { item, .. }
                if !request.is_stale
                    && item.version < request.required.version
                    && item.price != request.required.price =>
            {
                request.is_stale = true;
                if let Some(writer) = request.hasty_writer {
                    self.late_deleters.insert(writer);
                }
                let facts = || [me.into(), item.price.into(), request.required.price.into()];
                report.add_story_line(story::STALE_READ.fill_placeholders(facts()));
                report.add_violation(FRESH, &[me], story::OUTDATED.fill_placeholders(facts()));
            }
            _ => {}
        }
    }

    fn check_answer(&mut self, cache: &Cache, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let before = std::mem::replace(&mut self.cached, cache.item);
        let Some((number, to, answer)) = cache.latest.filter(|(number, ..)| *number > self.answers) else {
            return;
        };
        self.answers = number;
        match answer {
            Body::Miss { .. } if seen.config.scheme == Scheme::LookAside => {
                if let Some((other, since)) = self.sent_to_database.replace((to, seen.local_time))
                    && other != to
                    && seen.local_time < since + seen.config.token_interval
                {
                    report.add_violation(NO_HERD, &[other, to], sentence!(story::HERD, other, to));
                }
            }
            Body::Stored(_) => self.sent_to_database = None,
            Body::Deleted => {
                self.sent_to_database = None;
                self.is_delete_on_its_way = false;
                if before == Some(self.committed) {
                    self.check_eviction(to, seen, report);
                }
            }
            _ => {}
        }
    }

    /// Checks why a web server has deleted an up-to-date copy.
    fn check_eviction(&self, by: NodeId, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let price = self.committed.price;
        if let Some(Node::WebServer(web)) = &seen.nodes[by.index()].state
            && web.has_query_failed()
            && !seen.config.is_invalid(price)
        {
            let line = || sentence!(story::EVICTED, by, price);
            report.add_story_line(line());
            report.add_violation(STABILITY, &[by], line());
        }
    }

    fn check_database(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let item = seen.nodes[seen.config.database().index()].disk.database.item;
        let before = std::mem::replace(&mut self.committed, item);
        if seen.is_wipe && before.price != item.price {
            let line = sentence!(story::LOST, before.price);
            report.add_violation(DURABILITY, &[seen.node], line);
        }
    }

    fn check_copies(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let truth = seen.nodes[seen.config.database().index()].disk.database.item;
        let states = || seen.nodes.iter().filter_map(|node| node.state.as_ref());
        let Some(copy) = states().filter_map(Node::copy).find(|copy| copy.price != truth.price) else {
            self.stale = None;
            self.is_stuck = false;
            return;
        };
        let previous = self.stale.filter(|stale| stale.version == truth.version);
        let since = previous.map_or(seen.when.at, |stale| stale.since);
        self.stale = Some(Staleness { copy, version: truth.version, since });

        let is_its_writer = |node: &Node| matches!(node, Node::WebServer(web) if web.job == Job::Writing(truth.price) || web.owes_delete());
        if !states().any(is_its_writer) {
            self.harmful_writers = self.dead_writers.clone();
        }

        let is_writing = |node: &Node| matches!(node, Node::WebServer(web) if matches!(web.job, Job::Writing(_)) || web.owes_delete());
        let is_delete_due = self.is_delete_on_its_way || states().any(is_writing);
        if seen.config.scheme == Scheme::LookAside && !is_delete_due && !self.is_stuck {
            self.is_stuck = true;
            report.add_story_line(sentence!(story::STUCK, copy.price, truth.price));
        }
    }
}
