//! What a protocol's guarantees rest on, and whether a run has kept to it.
//!
//! A protocol states its assumptions in [`Properties::check_assumptions`](super::Properties::check_assumptions).
//! Damage can show long after the fault that did it, so an assumption stays broken for the rest of the run.

use super::cause::Cause;
use super::display::story::{ArityCheckedTemplate, StoryLine};
use super::display::value::Value;
use super::ids::{Micros, NodeId, NodeSet};
use super::network::NetworkConfig;
use super::param::Param;
use super::world::{NodeRoleAndPosition, NodeRuntime};

crate::story! {
    DISK_LOST "assumption.disk" "{0} lost its disk, which the protocol doesn't allow for.";
    DISKS_LOST "assumption.disks" "{0} nodes lost their disks, which the protocol doesn't allow for.";
    CRASHED "assumption.crash" "{0} crashed in this run, which the protocol doesn't allow for.";
    SEVERAL_CRASHED "assumption.crashes" "More than one node crashed in this run, and the protocol doesn't allow for crashes.";
    RESTARTED "assumption.restart" "{0} restarted, but the protocol assumes that crashes are final.";
    SEVERAL_RESTARTED "assumption.restarts" "More than one node restarted, but the protocol assumes that crashes are final.";
    PAUSED "assumption.pause" "{0} was paused in this run, which the protocol doesn't allow for.";
    SEVERAL_PAUSED "assumption.pauses" "More than one node was paused in this run, and the protocol doesn't allow for pauses.";
    PARTITIONED "assumption.partition" "The network was partitioned in this run, which the protocol doesn't allow for.";
    LOST "assumption.loss" "A message was lost, but the protocol assumes that every message arrives.";
    DUPLICATED "assumption.duplicate" "A message was duplicated, but the protocol assumes that no message arrives twice.";
    LATE "assumption.delay" "A message took longer than {0}, but the protocol assumes that every message arrives within that time.";
    JUMPED "assumption.clock-jump" "{0}'s clock jumped, but the protocol assumes that clocks run steadily.";
    SEVERAL_JUMPED "assumption.clock-jumps" "More than one clock jumped, but the protocol assumes that clocks run steadily.";
    DRIFTED "assumption.clock-drift" "{0}'s clock drifted by {1} ppm, but the protocol assumes at most {2} ppm.";
    SEVERAL_DRIFTED "assumption.clock-drifts" "More than one clock drifted by over {0} ppm, which the protocol doesn't allow for.";
}

/// The roles (see [`NodeSpec::role`](super::NodeSpec::role)) of the nodes that an assumption is about.
pub type Roles<'a> = &'a [&'a str];

/// Makes an assumption cover every node.
pub const ALL_ROLES: Roles<'static> = &[];

/// The faults of a run so far, including those that have ended.
#[derive(Clone, Debug, Default)]
pub struct FaultHistory {
    /// A wipe counts as a crash too.
    pub crashed: NodeSet,
    /// The nodes that have started again after a crash.
    pub restarted: NodeSet,
    /// Includes the nodes that have had to wait for a stalled disk.
    pub paused: NodeSet,
    pub wiped: NodeSet,
    pub byzantine: NodeSet,
    /// The nodes whose clocks were set forward or back after the start.
    pub clock_jumped: NodeSet,
    /// The nodes whose timers were made to fire before they were due.
    pub timed_out_early: NodeSet,
    pub was_partitioned: bool,
    /// Whether a message was dropped or lost at random, rather than to a partition or a crash.
    pub was_message_lost: bool,
    pub was_message_duplicated: bool,
    /// When the last of the messages that were postponed by hand is due.
    pub postponed_until: Micros,
}

/// A cause, and the properties that it puts at risk.
#[derive(Clone, Debug)]
pub(crate) struct Risk {
    /// A later risk with the same id and properties is a newer account of the same thing.
    pub id: &'static str,
    /// The properties' indices, or `None` for all properties.
    pub properties: Option<&'static [usize]>,
    pub cause: Cause,
    /// Whether the risk remains after the fault or setting behind it has gone.
    pub is_lasting: bool,
}

impl Risk {
    /// Whether this risk comes from settings or a rule that give up the property at this index.
    pub fn gives_up(&self, property: usize) -> bool {
        matches!(self.cause, Cause::Settings(_) | Cause::RuleOff(_))
            && self.properties.is_some_and(|those| those.contains(&property))
    }
}

/// Compares a protocol's assumptions with what has happened in a run.
pub struct Assumptions<'a> {
    pub faults: &'a FaultHistory,
    pub network: &'a NetworkConfig,
    /// The longest time that any message has been under way, in µs. Waiting for a paused receiver counts.
    pub longest_delay: Micros,
    pub(crate) now: Micros,
    pub(crate) runtimes: &'a [NodeRuntime],
    pub(crate) infos: &'a [NodeRoleAndPosition],
    pub(crate) setting: &'a dyn Fn(&str) -> Option<(&'static Param, i64)>,
    pub(crate) properties: Option<&'static [usize]>,
    pub(crate) risks: Vec<Risk>,
    /// The keys of the rules that get no blame for being off.
    pub(crate) ignored_rules: Vec<&'static str>,
}

impl Assumptions<'_> {
    /// Reports a broken assumption, in a sentence that says what happened and what the protocol assumes.
    pub fn add_broken(&mut self, line: StoryLine) {
        self.add(line.id, Cause::BrokenAssumption(line), true);
    }

    /// Like [`Assumptions::add_broken`], if there are `culprits`. It names a node only if it's the only one,
    /// since nothing here tells which of several did the damage.
    pub fn add_broken_by(
        &mut self,
        culprits: &NodeSet,
        one: &dyn Fn(NodeId) -> StoryLine,
        several: StoryLine,
    ) {
        let Some(first) = culprits.iter().next() else { return };
        let line = one(first);
        self.add(line.id, Cause::BrokenAssumption(if culprits.len() == 1 { line } else { several }), true);
    }

    /// Like [`Assumptions::add_broken`], for a fault that leaves no damage once it has ended.
    pub fn add_broken_for_now(&mut self, line: StoryLine) {
        self.add(line.id, Cause::BrokenAssumption(line), false);
    }

    /// Reports that the current values of the settings `keys` give up these properties.
    pub fn give_up(&mut self, properties: &'static [usize], keys: &[&'static str]) {
        let setting = |key: &&str| (self.setting)(key).expect("a protocol names only its own settings");
        let settings: Vec<_> = keys.iter().map(setting).collect();
        let cause = match settings[..] {
            [(rule, _)] if rule.rule => Cause::RuleOff(rule),
            _ => Cause::Settings(settings),
        };
        self.risks.push(Risk { id: keys[0], properties: Some(properties), cause, is_lasting: true });
    }

    /// Keeps a rule from being blamed for being off, because the product that the run follows has no such rule.
    pub fn ignore_rule(&mut self, key: &'static str) {
        self.ignored_rules.push(key);
    }

    /// States assumptions that only these properties need, so that they aren't blamed for other violations.
    pub fn only_for(&mut self, properties: &'static [usize], assume: impl FnOnce(&mut Self)) {
        let outer = self.properties.replace(properties);
        assume(self);
        self.properties = outer;
    }

    pub fn assume_disks_survive(&mut self, roles: Roles) {
        let wiped = self.with_role(&self.faults.wiped, roles);
        let several = DISKS_LOST.fill_placeholders([(wiped.len() as u64).into()]);
        self.add_broken_by(&wiped, &|node| DISK_LOST.fill_placeholders([node.into()]), several);
    }

    pub fn assume_no_crashes(&mut self, roles: Roles) {
        self.assume_none_of(&self.faults.crashed, roles, &CRASHED, &SEVERAL_CRASHED);
    }

    pub fn assume_no_restarts(&mut self, roles: Roles) {
        self.assume_none_of(&self.faults.restarted, roles, &RESTARTED, &SEVERAL_RESTARTED);
    }

    pub fn assume_no_pauses(&mut self, roles: Roles) {
        self.assume_none_of(&self.faults.paused, roles, &PAUSED, &SEVERAL_PAUSED);
    }

    pub fn assume_no_partitions(&mut self) {
        self.assume_not(self.faults.was_partitioned, &PARTITIONED);
    }

    pub fn assume_no_message_loss(&mut self) {
        self.assume_not(self.faults.was_message_lost, &LOST);
    }

    pub fn assume_no_duplicates(&mut self) {
        self.assume_not(self.faults.was_message_duplicated, &DUPLICATED);
    }

    pub fn assume_delays_within(&mut self, bound: Micros) {
        if self.longest_delay > bound {
            self.add_broken(LATE.fill_placeholders([Value::Time(bound)]));
        }
    }

    /// A jump changes what a clock reads, but not when timers fire.
    pub fn assume_no_clock_jumps(&mut self, roles: Roles) {
        self.assume_none_of(&self.faults.clock_jumped, roles, &JUMPED, &SEVERAL_JUMPED);
    }

    pub fn assume_drift_within(&mut self, roles: Roles, bound_ppm: u32) {
        let runtimes = self.runtimes;
        let drift = |node: NodeId| runtimes[node.index()].skew.drift.unsigned_abs();
        let drifting = (0..runtimes.len()).map(NodeId::from).filter(|node| drift(*node) > bound_ppm);
        self.add_broken_by(
            &self.with_role(&drifting.collect(), roles),
            &|node| DRIFTED.fill_placeholders([node.into(), drift(node).into(), bound_ppm.into()]),
            SEVERAL_DRIFTED.fill_placeholders([bound_ppm.into()]),
        );
    }

    /// Returns how far a node's clock is ahead of true time, in µs.
    pub fn clock_error(&self, node: NodeId) -> i64 {
        self.runtimes[node.index()].skew.local_time(self.now) as i64 - self.now as i64
    }

    /// Returns how much too fast a node's clock runs, in ppm.
    pub fn clock_drift(&self, node: NodeId) -> i32 {
        self.runtimes[node.index()].skew.drift
    }

    pub fn has_role(&self, node: NodeId, roles: Roles) -> bool {
        roles == ALL_ROLES || roles.contains(&self.infos[node.index()].role)
    }

    fn assume_not(&mut self, has_happened: bool, sentence: &'static ArityCheckedTemplate<0>) {
        if has_happened {
            self.add_broken(sentence.fill_placeholders([]));
        }
    }

    fn assume_none_of(
        &mut self,
        struck: &NodeSet,
        roles: Roles,
        one: &'static ArityCheckedTemplate<1>,
        several: &'static ArityCheckedTemplate<0>,
    ) {
        let one = |node: NodeId| one.fill_placeholders([node.into()]);
        self.add_broken_by(&self.with_role(struck, roles), &one, several.fill_placeholders([]));
    }

    fn with_role(&self, nodes: &NodeSet, roles: Roles) -> NodeSet {
        nodes.iter().filter(|node| self.has_role(*node, roles)).collect()
    }

    pub(crate) fn add(&mut self, id: &'static str, cause: Cause, is_lasting: bool) {
        self.risks.push(Risk { id, properties: self.properties, cause, is_lasting });
    }
}
