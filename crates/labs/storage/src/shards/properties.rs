use super::group::Group;
use super::map::{KEYS, Key, Range};
use super::message::Message;
use super::{CONTROLLER, Config, Disk, Node, story};
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_kit::linearizability_monitor::{self, LinearizabilityMonitor};
use netsplit_kit::liveness;
use netsplit_kit::model::Model;
use netsplit_kit::store_picture::pair;
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;
use std::rc::Rc;

netsplit_sim::properties! {
    LINEARIZABILITY "Linearizability": linearizability_monitor::ABOUT;
    ONE_OWNER "One Owner per Shard":
        "No two groups serve the same key at the same time. While a shard is being handed over, neither \
         group serves its keys.";
    AT_MOST_ONCE "No Update Executed Twice":
        "A write or an append takes effect only once, even if the client retries it at another group.";
    ANSWERED "Every Request Is Answered":
        "Once the faults have stopped, every waiting client eventually gets its reply.", eventually 5_000 * MS;
    DURABILITY "Durability":
        "A write that has been acknowledged or read is never lost. A copy exists until a later write \
         replaces it. The controller also keeps every configuration it has published.", durability;
    HANDED_OVER "Every Hand-over Finishes":
        "Every shard eventually reaches its new owner. Once the faults have stopped, all groups catch up with \
         the latest configuration, even if no client is waiting.", eventually 5_000 * MS;
}

/// The result of an update. It counts from the moment when a group acknowledges it, because other clients can
/// read it even if the reply never arrives.
#[derive(Clone, Debug)]
struct Stored {
    key: Key,
    value: Rc<str>,
    client: NodeId,
    /// The group that executed the update.
    holder: NodeId,
}

impl Durable for Stored {
    const IS_NARRATED: bool = false;

    fn loss(&self, group: NodeId) -> Loss {
        Loss {
            nodes: vec![group, self.client],
            line: sentence!(story::LOST, self.client, pair(&self.key.to_string(), &self.value)),
        }
    }
}

/// A group that hasn't finished switching to a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Straggler {
    group: NodeId,
    configuration: u32,
    /// A shard that the group is waiting for.
    missing: Option<Range>,
}

impl Straggler {
    /// Returns the group that is furthest behind, because the others might only be waiting for that group.
    fn find(seen: &MonitorContext<Node>) -> Option<Self> {
        let latest = seen.nodes[CONTROLLER.index()].disk.configuration().number;
        let stragglers = seen.config.group_ids().filter_map(|id| {
            let Disk::Group(group) = &seen.nodes[id.index()].disk else { return None };
            let configuration = group.configuration.number + u32::from(!group.is_migrating());
            let straggler = Straggler { group: id, configuration, missing: group.incoming.first().copied() };
            (group.is_migrating() || configuration <= latest).then_some(straggler)
        });
        stragglers.min_by_key(|straggler| (straggler.configuration, straggler.missing.is_none()))
    }

    fn describe(self) -> StoryLine {
        match self.missing {
            Some(range) => sentence!(story::STRANDED, self.group, range.to_string()),
            None => sentence!(story::BEHIND, self.group, self.configuration),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    pub(super) history: LinearizabilityMonitor,
    /// How many of each group's updates have been observed.
    observed: SortedMap<NodeId, u32>,
    /// The group that has executed each of a client's requests, by serial number.
    executors: SortedMap<NodeId, SharedVec<Option<NodeId>>>,
    /// The values that no later update has replaced.
    stored: DurabilityMonitor<Stored>,
    /// The number of the controller's latest configuration.
    published: u32,
    /// The group that is furthest behind, and since when. Progress restarts the wait, so that a long backlog of
    /// configurations doesn't miss the deadline.
    straggler: Option<(Straggler, Micros)>,
    /// When each waiting client began its request.
    waiting: SortedMap<NodeId, Micros>,
    /// The client that last got an impossible reply, and the serial number of its request.
    pub misled: Option<(NodeId, u32)>,
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let straggler = Straggler::find(seen);
        if straggler != monitors.straggler.map(|(old, _)| old) {
            monitors.straggler = straggler.map(|new| (new, seen.when.at));
        }

        let node = &seen.nodes[seen.node.index()];
        match &node.disk {
            Disk::Controller(_) => {
                let before = std::mem::replace(&mut monitors.published, node.disk.configuration().number);
                if monitors.published < before {
                    report.add_violation(DURABILITY, &[seen.node], sentence!(story::MAP_LOST, before));
                }
            }
            Disk::Group(group) => {
                check_owners(group, seen, report);
                monitors.check_update(group, seen.node, report);
                monitors.stored.unsettle();
                monitors.check_stored(seen, report);
            }
            Disk::Client(client) => {
                monitors.history.observe(Model::KeyValue, &seen.operations, LINEARIZABILITY, report);
                if report.violation_lines().next().is_some() {
                    monitors.misled = Some((seen.node, client.serial));
                }
                if node.state.as_ref().is_none_or(|state| state.pending.is_none()) {
                    monitors.waiting.remove(&seen.node);
                } else if !monitors.waiting.contains(&seen.node) {
                    monitors.waiting.insert(seen.node, seen.when.at);
                }
            }
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_stored(seen, report);
    }

    /// The deadline has to cover a backlog of configurations, each of which takes four messages and a timeout.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        network.loss <= 500 && 4 * network.delay_max + config.timeout <= 400 * MS
    }

    fn waiting_since(property: usize, monitors: &Monitors) -> Option<Micros> {
        if property == HANDED_OVER {
            return monitors.straggler.map(|(_, since)| since);
        }
        monitors.waiting.iter().map(|(_, since)| *since).min()
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(&["group", "controller"]);
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        if property == HANDED_OVER {
            return monitors.straggler.map(|(straggler, _)| straggler.describe());
        }
        let (client, since) =
            monitors.waiting.iter().min_by_key(|(_, since)| *since).filter(|_| property == ANSWERED)?;
        Some(sentence!(liveness::UNANSWERED, *client, Value::Time(*since)))
    }
}

fn check_owners(group: &Group, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
    let freezes = seen.config.freeze;
    let is_up = |id: NodeId| seen.nodes[id.index()].state.is_some();
    for other in
        seen.config.group_ids().filter(|other| *other != seen.node && is_up(*other) && is_up(seen.node))
    {
        let Disk::Group(rival) = &seen.nodes[other.index()].disk else { continue };
        // Groups that have settled in the same configuration can't disagree.
        if !(group.is_migrating() || rival.is_migrating()) && group.configuration == rival.configuration {
            continue;
        }
        let mut keys = (0..KEYS).map(Key);
        if let Some(key) = keys.find(|key| group.serves(*key, freezes) && rival.serves(*key, freezes)) {
            let range = group.configuration.shard_of(key).range.to_string();
            let line = sentence!(story::TWO_OWNERS, other, seen.node, range);
            report.add_violation(ONE_OWNER, &[other, seen.node], line);
        }
    }
}

impl Monitors {
    fn check_update(&mut self, group: &Group, id: NodeId, report: &mut PropertyReport) {
        let count = group.updates.map_or(0, |(count, ..)| count);
        let before = std::mem::replace(self.observed.get_or_insert_default(id), count);
        let Some((_, client, serial)) = group.updates else { return };
        if count <= before {
            return;
        }

        let executors = self.executors.get_or_insert_default(client);
        while executors.len() <= serial as usize {
            executors.push(None);
        }
        if let Some(first) = executors.get_mut(serial as usize).and_then(|first| first.replace(id)) {
            let line = if first == id {
                sentence!(story::AGAIN, id, client)
            } else {
                sentence!(story::TWICE, id, client, first)
            };
            report.add_violation(AT_MOST_ONCE, &[id, client], line);
        }

        if let Some(key) = group.latest
            && let Some(value) = group.data.get(&key).cloned()
        {
            // An append replaces only the value that it has built on.
            self.stored
                .release(|old| old.key == key && (!group.has_appended || value.starts_with(&*old.value)));
            self.stored.watch(Stored { key, value, client, holder: id });
        }
    }

    fn check_stored(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let find = |Stored { key, value, holder, .. }: &Stored| {
            let has_copy = |id: NodeId| match &seen.nodes[id.index()].disk {
                Disk::Group(group) => group.data.get(key) == Some(value),
                _ => false,
            };
            let carries = |message: &Message| match message {
                Message::Handover(shard) => shard.data.contains(&(*key, value.clone())),
                _ => false,
            };
            Copies::from(has_copy(*holder) || seen.config.group_ids().any(has_copy))
                .or_in_flight(seen, carries)
        };
        self.stored.check(seen.node, find, DURABILITY, report);
    }
}
