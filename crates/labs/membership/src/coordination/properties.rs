//! What the recipes promise.

use super::configuration::address;
use super::durability::Acknowledged;
use super::{Client, Config, Node, Path, Phase, Recipe, Tree, param, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::prelude::*;

/// How long clients can wait for a lock that no running client holds, once all faults have ended, in µs.
const WITHIN: Micros = 3_000 * MS;

netsplit_sim::properties! {
    ONE_HOLDER "One Live Holder":
        "Among the clients whose sessions are alive, at most one holds the lock. A client whose session has \
         expired might still believe that it holds the lock. (§2.4)";
    ORDER "Request Order": "Clients get the lock in the order in which their requests arrived. (§2.4)";
    HANDOVER "Lock Handover":
        "If clients are waiting and no running client holds the lock, one of the waiting clients eventually \
         gets the lock. (§2.4)",
        eventually WITHIN;
    NO_HERD "No Herd Effect":
        "Deleting a znode wakes at most one client. A lock with a single znode doesn't guarantee this. \
         (§2.4)";
    WHOLE "Whole Configuration": "No client uses parts of two different configurations. (§2.3)";
    DURABILITY "Durability":
        "The service never loses a znode, a sequence number or a configuration that it has shown to a \
         client. (§2.3)", durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The clients that believe that they hold the lock.
    holders: Tally,
    /// A waiting client, and since when clients have been waiting while there is no holder.
    unserved: Option<(NodeId, Micros)>,
    /// Each client's latest znode, so that a notification can start where its deleted znode was.
    latest_znodes: SortedMap<NodeId, Path>,
    acknowledged: Acknowledged,
    /// Whether the service's clock has gone back so far that a dead session can outlast the deadline.
    was_clock_set_back: bool,
}

impl Monitors {
    /// Returns the client that owned a deleted znode, unless it has created another since.
    pub fn former_owner(&self, path: Path) -> Option<NodeId> {
        self.latest_znodes.iter().find(|(_, latest)| *latest == path).map(|(client, _)| *client)
    }
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let me = seen.node;
        monitors.acknowledged.check(seen, DURABILITY, report);
        if me == seen.config.service() {
            let latest = seen.local_time + seen.config.timeout + WITHIN / 3;
            monitors.was_clock_set_back |=
                tree(seen).sessions.iter().any(|(_, session)| session.deadline > latest);
        }
        if let Some(Node::Client(Client { znode: Some(path), .. })) = seen.nodes[me.index()].state {
            monitors.latest_znodes.insert(me, path);
        }

        match &seen.nodes[me.index()].state {
            Some(Node::Service(service)) if seen.config.recipe != Recipe::Configuration => {
                for (path, woken) in service.woken.iter().filter(|(_, woken)| woken.count() > 1) {
                    let line = sentence!(story::HERD, *path, *woken);
                    report.add_violation(NO_HERD, &woken.iter().collect::<Vec<_>>(), line);
                }
            }
            Some(Node::Client(client @ Client { phase: Phase::Holding, .. })) => {
                if !monitors.holders.contains(me) {
                    report.add_story_line(describe_grant(client, seen));
                    if is_alive(client, seen) {
                        check_grant(client, seen, report);
                    }
                }
                monitors.holders.add(me);
            }
            Some(Node::Client(Client { address: Some((host, port)), .. })) if host != port => {
                let line = sentence!(story::MIXED, me, address(*host, *port));
                report.add_violation(WHOLE, &[me], line);
            }
            _ => monitors.holders = monitors.holders.without(me),
        }

        let waiting = clients(seen).find(|(_, client)| matches!(client.phase, Phase::Waiting(_)));
        let since = monitors.unserved.map_or(seen.when.at, |(_, since)| since);
        let is_free = monitors.holders.count() == 0;
        monitors.unserved = if is_free { waiting.map(|(id, _)| (id, since)) } else { None };
    }

    /// A client that never restarts must not block the others.
    fn is_crash_stop(_: &Config) -> bool {
        true
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match config.recipe {
            Recipe::QueuedLock => property != WHOLE,
            Recipe::SimpleLock => property != WHOLE && property != ORDER,
            Recipe::Configuration => property == WHOLE || property == DURABILITY,
        }
    }

    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == NO_HERD && config.recipe == Recipe::SimpleLock
    }

    /// The service has to be up, heartbeats have to arrive in time, and dead sessions have to expire soon enough.
    fn do_liveness_assumptions_hold(
        nodes: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        nodes[config.service().index()].state.is_some()
            && 3 * network.delay_max <= config.timeout
            && 2 * config.timeout + 12 * network.delay_max < WITHIN
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.unserved.map(|(_, since)| since)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (client, _) = monitors.unserved.filter(|_| property == HANDOVER)?;
        Some(sentence!(story::STILL_WAITING, client))
    }

    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["service"]);
        run.assume_no_message_loss();
        if monitors.was_clock_set_back {
            run.only_for(&[HANDOVER], |run| run.assume_no_clock_jumps(&["service"]));
        }
        if config.recipe == Recipe::SimpleLock {
            run.give_up(&[NO_HERD], &[param::recipe.key]);
        }
    }
}

fn clients<'a>(seen: &MonitorContext<'a, Node>) -> impl Iterator<Item = (NodeId, &'a Client)> + use<'a> {
    let nodes = seen.nodes;
    seen.config.all_clients().filter_map(move |id| Some((id, nodes[id.index()].state.as_ref()?.as_client()?)))
}

fn tree<'a>(seen: &MonitorContext<'a, Node>) -> &'a Tree {
    &seen.nodes[seen.config.service().index()].disk.tree
}

fn is_alive(client: &Client, seen: &MonitorContext<Node>) -> bool {
    tree(seen).sessions.contains(&client.session)
}

/// Says whether a client that has just started its work really has the lock.
fn describe_grant(client: &Client, seen: &MonitorContext<Node>) -> StoryLine {
    let me = seen.node;
    match tree(seen).znode_of(client.session) {
        _ if client.has_skipped_check => sentence!(story::ASSUMES, me),
        Some(Path::Holder) => sentence!(story::TAKES_SIMPLE_LOCK, me),
        Some(path) => sentence!(story::IS_LOWEST, me, path),
        None => match clients(seen).find(|(_, other)| other.phase == Phase::Holding && is_alive(other, seen))
        {
            Some((holder, _)) => sentence!(story::LATE_GRANT_TAKEN, me, holder),
            None => sentence!(story::LATE_GRANT, me),
        },
    }
}

/// Compares a client that has just taken the lock with all the others.
fn check_grant(holder: &Client, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
    for (id, other) in clients(seen).filter(|(id, _)| *id != seen.node) {
        let nodes = [seen.node, id];
        let names = || [seen.node.into(), id.into()];
        // The other client might not have heard yet that its znode exists.
        let is_ahead = tree(seen).znode_of(other.session).is_some_and(|path| Some(path) < holder.znode);
        match (other.phase, is_alive(other, seen)) {
            (Phase::Holding, true) => {
                report.add_violation(ONE_HOLDER, &nodes, story::TWO_HOLD.fill_placeholders(names()));
            }
            (Phase::Holding, false) => report.add_story_line(story::TWO_BELIEVE.fill_placeholders(names())),
            (Phase::Waiting(_), true) if is_ahead => {
                report.add_violation(ORDER, &nodes, story::OVERTAKES.fill_placeholders(names()));
            }
            _ => {}
        }
    }
}
