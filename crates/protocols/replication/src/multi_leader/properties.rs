//! The properties of multi-leader replication.

use super::durability::{DurabilityMonitor, is_running};
use super::{Config, Disk, MultiLeader, Topology, Write, story};
use netsplit_sim::{
    Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties, PropertyDescription, PropertyReport,
};

/// The deadline for all writes to be replicated, in µs after the last fault.
const EVERYWHERE_WITHIN: Micros = 5_000_000;
/// The age, in µs, below which a write might still be in flight.
const RECENT: Micros = 2_000_000;

netsplit_sim::properties! {
    CONVERGENCE "Convergence":
        "The same writes give the same data. Leaders that have received the same writes return the same \
         value for every key.";
    CAUSE_FIRST "Cause Before Effect":
        "Causes come before their effects. A leader applies a write only after all the writes that \
         happened before it.";
    NOT_BEATEN "A Write Replaces What It Saw":
        "A new write replaces the old value. When a leader accepts a write, the new value replaces all the \
         values that this leader had for the key.";
    EVERY_WRITE_EVERYWHERE "Every Write Everywhere":
        "Every write eventually reaches every leader. This holds once all faults have healed. Data centres \
         that have burnt down don't count, and neither do the writes that they accepted.", eventually EVERYWHERE_WITHIN;
    DURABILITY "Acknowledged Writes Survive":
        "Acknowledged writes stay readable while a data centre is down. Asynchronous replication doesn't \
         guarantee this, even with all rules on. Only reads are checked, so a loss goes unnoticed here until \
         a client reads that key. One read that misses a write because no running leader has it is a \
         violation, even if a restart brings the write back later. Writes that lose a conflict don't count. \
         Under last write wins, a write also stops counting once a later write to the same key \
         has been acknowledged, whatever their timestamps.";
}

/// The state that the property checks keep between events.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// How many entries of each leader's log have been checked.
    checked: Vec<usize>,
    durability: DurabilityMonitor,
}

impl Properties for MultiLeader {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    /// Checks the writes that this node has just applied, and compares its data with the other leaders'.
    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let (node, servers) = (seen.node, seen.config.servers as usize);
        let slot = &seen.nodes[node.index()];
        if let Some(MultiLeader::Client(client)) = &slot.state
            && let Some(leader) = client.memory.0
        {
            monitors.durability.on_replies(leader, seen, DURABILITY, report);
        }
        monitors.checked.resize(servers, 0);
        let Some(checked) = monitors.checked.get_mut(node.index()) else { return };
        if !is_running(slot) {
            return monitors.durability.report_losses(seen.nodes, report);
        }
        let disk = &slot.disk;
        if *checked == disk.log.len() {
            return;
        }
        for write in disk.log.iter_from(*checked) {
            check_applied(node, write, disk, report);
            monitors.durability.on_applied(node, write);
        }
        *checked = disk.log.len();
        let others = seen.nodes[..servers].iter().enumerate().map(|(i, slot)| (NodeId::from(i), &slot.disk));
        for (other, theirs) in others.filter(|(other, _)| *other != node) {
            check_convergence((node, disk), (other, theirs), seen.config, report);
        }
    }

    /// There is no bound on how long anti-entropy takes if messages can be lost, if rounds are too
    /// infrequent, or if a destroyed data centre has broken the ring.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let has_gap = config.links == Topology::Ring && slots.iter().any(|slot| slot.disk.is_destroyed);
        !config.repair || (network.loss == 0 && config.catch_up <= RECENT && !has_gap)
    }

    /// Returns whether every write older than `RECENT` has reached all leaders that haven't been destroyed.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let servers = &slots[..config.servers as usize];
        servers.iter().enumerate().all(|(i, slot)| {
            let Some(MultiLeader::Leader(leader)) = &slot.state else { return true };
            let own = slot.disk.log.iter().rev().filter(|write| write.version.dot.node == NodeId::from(i));
            let mut old = own.skip_while(|write| write.made + RECENT > leader.last_catch_up);
            let Some(last) = old.next().map(|write| write.version.dot) else { return true };
            servers.iter().all(|other| other.disk.is_destroyed || other.disk.known.contains_all_up_to(last))
        })
    }
}

/// Checks a write that `node` has just applied.
fn check_applied(node: NodeId, write: &Write, disk: &Disk, report: &mut PropertyReport) {
    let version = &write.version;
    if !disk.known.covers(&version.past) {
        report.add_violation(
            CAUSE_FIRST,
            &[node],
            story::EFFECT_FIRST.fill_placeholders([node.into(), write.to_string().into()]),
        );
    }
    let is_stored = disk.store.get(&write.key).is_some_and(|stored| stored.cover(version.dot));
    if version.dot.node == node && !is_stored {
        report.add_violation(
            NOT_BEATEN,
            &[node],
            story::BEATEN.fill_placeholders([node.into(), write.to_string().into()]),
        );
    }
}

/// Two leaders with the same writes must return the same value for every key.
fn check_convergence(
    (node, mine): (NodeId, &Disk),
    (other, theirs): (NodeId, &Disk),
    config: &Config,
    report: &mut PropertyReport,
) {
    if mine.known != theirs.known || mine.store == theirs.store {
        return;
    }
    for (key, stored) in &mine.store {
        let here = config.conflicts.shown(stored);
        let there = theirs.store.get(key).and_then(|stored| config.conflicts.shown(stored));
        if here != there {
            let args = [node.into(), other.into(), (&**key).into(), here.into(), there.into()];
            report.add_violation(CONVERGENCE, &[node, other], story::DIFFER.fill_placeholders(args));
        }
    }
}
