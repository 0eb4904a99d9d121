//! Gossip's properties, checked after every event.

use super::epidemic::{Epidemic, Seen, pittel};
use super::narration::describe_change;
use super::parameters::Feedback;
use super::{Config, Gossip, Message, Phase, Update, param, story};
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;

/// How soon after the last fault all nodes must agree and all rumours must have ended, in µs. This is at
/// least 300 cycles.
const WITHIN: Micros = 30_000 * MS;
/// The extra rounds, beyond the average, allowed for an unlucky epidemic.
const SPARE_ROUNDS: f64 = 10.0;

netsplit_sim::properties! {
    NEWEST_WINS "Newest Wins": "A node never replaces an update with an older one.";
    REMOVED_IS_FINAL "Removed Is Final":
        "A node that has lost interest never spreads the update again.";
    REACHES_EVERYBODY "Reaches Everybody":
        "With anti-entropy, the update reaches every node. If one running node has the newest update, every \
         running node eventually gets it.", eventually WITHIN;
    RUMOURS_END "Rumours End": "Every rumour eventually dies out.", eventually WITHIN;
    NO_RESURRECTION "No Resurrection":
        "A deleted item stays deleted. No older copy ever returns to a node that has deleted it. This is only \
         guaranteed if death certificates are kept until they have reached every node.";
    DURABILITY "Durability":
        "The newest update is never lost. It's on a node or in flight until the item is deleted or an update with \
         a later timestamp replaces it.", durability;
    LATER_SURVIVES "Later Write Survives":
        "The latest update or deletion never loses to an earlier one. This is only guaranteed if the clocks agree.",
        durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The last observed state of each node.
    nodes: Vec<Seen>,
    /// The epidemic of the newest update.
    pub epidemic: Epidemic,
    /// Every update that has been the newest, in order. The screen numbers them from 1.
    pub updates: SharedVec<Update>,
    newest: Newest,
    /// The updates that were the newest when their last stored copy was destroyed.
    unstored: DurabilityMonitor<Update>,
    /// The update that was made last in true time, whatever its timestamp.
    latest: Option<Update>,
    /// The first node that made an update while its clock was wrong.
    skewed: Option<NodeId>,
}

/// The newest update that any node stores, and how many nodes store it.
#[derive(Clone, Debug, Default)]
struct Newest {
    update: Option<Update>,
    copies: usize,
}

impl Newest {
    /// Counts a change at one node. Returns the newest update if the change has removed its last copy.
    fn count(&mut self, had: Option<Update>, has: Option<Update>, nodes: &[Seen]) -> Option<Update> {
        if has > self.update {
            *self = Newest { update: has, copies: 0 };
        }
        let newest = self.update?;
        self.copies = self.copies + usize::from(has == self.update) - usize::from(had == self.update);
        if self.copies > 0 {
            return None;
        }
        self.update = nodes.iter().filter_map(|node| node.update).max();
        self.copies = nodes.iter().filter(|node| node.update == self.update).count();
        Some(newest)
    }
}

impl Properties for Gossip {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let Monitors { nodes, epidemic, updates, newest, unstored, .. } = monitors;
        if nodes.is_empty() {
            *nodes = seen.nodes.iter().map(Seen::of).collect();
            *epidemic = Epidemic::none(nodes);
        }
        let place = seen.node.index();
        let before = nodes[place];
        let after = nodes[place].next(&seen.nodes[place], seen.is_wipe);
        if before == after {
            return monitors.check_unstored(seen, report);
        }

        nodes[place] = after;
        newest_wins(seen.node, &before, &after, report);
        removed_is_final(seen.node, &before, &after, report);
        no_resurrection(seen, &before, &after, report);
        // A node can erase the item or discard a certificate on purpose.
        if let Some(gone) = newest.count(before.update, after.update, nodes)
            && (seen.is_wipe || after.update.is_some())
        {
            unstored.watch(gone);
        }

        let fresh = if after.update > epidemic.update { after.update } else { None };
        if let Some(update) = fresh {
            updates.push(update);
        }
        if let Some(line) = describe_change(&before, &after, updates, seen) {
            report.add_story_line(line);
        }
        if fresh.is_some() {
            *epidemic = epidemic.next(fresh, nodes, seen.when.at);
        } else {
            epidemic.count(&before, &after, seen, report);
        }
        monitors.later_survives(seen, &before, &after, report);
        monitors.check_unstored(seen, report);
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_unstored(seen, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            REACHES_EVERYBODY => config.anti_entropy(),
            RUMOURS_END | REMOVED_IS_FINAL => config.rumours(),
            _ => true,
        }
    }

    /// If messages are lost, any number of contacts can be wasted.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0 && time_to_settle(config, network) < WITHIN as f64
    }

    fn is_liveness_fulfilled(property: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let running = || slots.iter().filter(|slot| slot.health == Health::Up);
        if property == REACHES_EVERYBODY {
            let newest = running().map(|slot| slot.disk.update()).max().flatten();
            // Nodes whose clocks differ discard a certificate at different times.
            let can_expire = config.retention > 0 && newest.is_some_and(|update| update.is_certificate);
            let agrees = |held: Option<Update>| held == newest || (can_expire && held.is_none());
            running().all(|slot| agrees(slot.disk.update()))
        } else {
            let spreads = |slot: &NodeState<Self>| {
                slot.state.as_ref().is_some_and(|node| node.phase == Phase::Infective)
            };
            !running().any(spreads)
        }
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let counts = monitors.epidemic.counts;
        let (sentence, count) = match property {
            REACHES_EVERYBODY if monitors.epidemic.update.is_some() => {
                (&story::STILL_MISSING, counts.susceptible)
            }
            RUMOURS_END => (&story::STILL_SPREADING, counts.infective),
            _ => return None,
        };
        (count > 0).then(|| sentence!(sentence, count, counts.total()))
    }

    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        if let Some(node) = monitors.skewed {
            let line = sentence!(story::WRONG_CLOCK, node);
            run.only_for(&[LATER_SURVIVES], |run| run.add_broken(line));
        }
        run.only_for(&[NO_RESURRECTION, DURABILITY], |run| run.assume_disks_survive(ALL_ROLES));
        if config.retention > 0 {
            run.give_up(&[NO_RESURRECTION], &[param::retention.key]);
        }
    }
}

/// How long an unlucky epidemic can take to spread and, if it's a rumour, to die out, in µs.
fn time_to_settle(config: &Config, network: &NetworkConfig) -> f64 {
    let nodes = config.nodes as f64;
    let period = config.period as f64;
    // A contact involves up to three messages, and is wasted if the partner is down.
    let useful = config.running() as f64 / nodes;
    let exchange = 3.0 * network.delay_max as f64;
    let mut rounds = pittel(config.nodes) + SPARE_ROUNDS;
    if !config.rumours() {
        return rounds * (period / useful + exchange);
    }

    let mut round = period;
    if config.anti_entropy() {
        round *= config.compare_every as f64;
    } else if config.feedback == Feedback::Blind {
        // If each node tells only one other node, the rumour travels until it hits a node that already knows
        // it, as in the birthday problem.
        rounds = rounds.max(5.0 * libm::sqrt(nodes));
    }
    // A node can lose interest only in cycles in which it reaches a running partner, and the bound must cover
    // the slowest node.
    let cycles_per_contact = 1.0 + 1.0 / (useful * config.fanout.min(config.nodes - 1) as f64);
    let dying = config.k as f64 * (libm::log(nodes) + SPARE_ROUNDS) * cycles_per_contact * period;
    rounds * (round / useful + exchange) + dying
}

impl Durable for Update {
    fn loss(&self, node: NodeId) -> Loss {
        let sentence = if self.is_certificate { &story::DELETION_LOST } else { &story::UPDATE_LOST };
        Loss { nodes: vec![node], line: sentence!(sentence, self.origin, Value::Time(self.stamp)) }
    }
}

impl Monitors {
    fn later_survives(
        &mut self,
        seen: &MonitorContext<Gossip>,
        before: &Seen,
        after: &Seen,
        report: &mut PropertyReport,
    ) {
        let Some(has) = after.update else { return };
        if after.update <= before.update {
            return;
        }
        if has.origin == seen.node && has.stamp == Update::stamp_after(before.update, seen.local_time) {
            self.latest = Some(has);
            if seen.local_time != seen.when.at {
                self.skewed.get_or_insert(seen.node);
            }
        } else if let Some(had) = before.update
            && self.latest == Some(had)
            // With exact clocks, the two updates were made at the same instant.
            && self.skewed.is_some()
            && !(had.is_certificate && has.is_certificate)
        {
            let line =
                story::EARLIER_WINS.fill_placeholders([seen.node, had.origin, has.origin].map(Value::from));
            report.add_violation(LATER_SURVIVES, &[seen.node], line);
        }
    }

    fn check_unstored(&mut self, seen: &MonitorContext<Gossip>, report: &mut PropertyReport) {
        let find = |gone: &Update| {
            // A death certificate has done its job once no copy of the item is left.
            let is_done = gone.is_certificate
                && self.nodes.iter().filter_map(|node| node.update).all(|update| update.is_certificate);
            let carries = |message: &Message| matches!(message, Message::Rumour(update) | Message::Update(update) if update >= gone);
            Copies::from(is_done || self.newest.update >= Some(*gone)).or_in_flight(seen, carries)
        };
        self.unstored.check(seen.node, find, DURABILITY, report);
    }
}

fn newest_wins(node: NodeId, before: &Seen, after: &Seen, report: &mut PropertyReport) {
    if let (Some(had), Some(has)) = (before.update, after.update)
        && has < had
    {
        let line = sentence!(story::OLDER, node, had.origin, Value::Time(had.stamp), Value::Time(has.stamp));
        report.add_violation(NEWEST_WINS, &[node], line);
    }
}

fn no_resurrection(seen: &MonitorContext<Gossip>, before: &Seen, after: &Seen, report: &mut PropertyReport) {
    let Some(update) = after.update.filter(|update| !update.is_certificate) else { return };
    // If the node's clock is behind, a client's new update can look older than the deletion.
    let is_new = update.origin == seen.node && update.stamp == seen.local_time;
    if before.update != after.update && after.update <= after.deleted && !is_new {
        let line = sentence!(story::RESURRECTED, seen.node);
        report.add_violation(NO_RESURRECTION, &[seen.node], line);
    }
}

fn removed_is_final(node: NodeId, before: &Seen, after: &Seen, report: &mut PropertyReport) {
    let again = before.phase == Some(Phase::Removed) && after.phase == Some(Phase::Infective);
    if again && before.update == after.update {
        report.add_violation(REMOVED_IS_FINAL, &[node], sentence!(story::TAKES_UP, node));
    }
}
