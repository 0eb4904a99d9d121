//! Tries one failure after another, so that the caller can show results as they come, or stop.

use crate::healthy::{Healthy, TRIALS};
use crate::outcome::Harm;
use crate::run::Run;
use crate::setup::{has_longer_timeouts, has_spares};
use crate::trial::{Bench, Trial};
use crate::{Cluster, Failure, Group, Kind, Outcome};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::Scenario;
use netsplit_kit::lab::Product;
use netsplit_sim::{Cause, NodeId, Param, SettingError, System};

/// A large cluster has many failures that are alike, so each needs fewer trials.
const LARGE_CLUSTER_TRIALS: usize = 2;

/// A failure, and what its trials have shown.
#[derive(Clone, Debug)]
pub struct Finding {
    pub failure: Failure,
    /// The worst of all trials.
    pub outcome: Outcome,
    /// The index of its group in [`Survey::groups`].
    pub group: usize,
    pub(crate) trials: Vec<Trial>,
}

impl Finding {
    fn new(failure: Failure, group: usize, trials: Vec<Trial>) -> Self {
        let outcome = Outcome::worst(trials.iter().map(|trial| &trial.outcome));
        Finding { failure, outcome, group, trials }
    }
}

pub struct Survey {
    cluster: Cluster,
    /// One for each trial.
    healthy: Vec<Healthy>,
    /// The runs that have only booted so far. Each becomes healthy when its first trial is due.
    booted: std::vec::IntoIter<Run>,
    /// The trials of the failure that is being tried.
    trials: Vec<Trial>,
    /// What happens without a failure, which some setups already get wrong.
    pub(crate) baseline: Option<Outcome>,
    pub(crate) lab: &'static Lab,
    pub(crate) product: Option<&'static Product>,
    /// Whether the runs have longer timeouts than the setup that was asked about.
    pub(crate) has_longer_timeouts: bool,
    /// Whether that setup has spare nodes, which might be members by now.
    pub(crate) has_spares: bool,
    groups: Vec<Group>,
    findings: Vec<Finding>,
}

impl Survey {
    /// Prepares to try the cluster of a valid scenario, with its settings, sites and delays, but without its faults.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn new(lab: &'static Lab, asked: &Scenario) -> Result<Self, SettingError> {
        let setup = crate::prepared(lab, asked)?;
        let start = |turn: usize| Run::start(lab, &setup, setup.seed.wrapping_add(turn as u64));
        let first = Healthy::new(start(0)?, 0);
        let cluster = Cluster::of(&*first.run.world);
        Ok(Survey {
            groups: if lab.about.no_table.is_empty() { Group::all(&cluster) } else { Vec::new() },
            has_longer_timeouts: has_longer_timeouts(&setup, asked, &*first.run.world),
            has_spares: has_spares(lab, asked)?,
            cluster,
            healthy: vec![first],
            booted: (1..TRIALS).map(start).collect::<Result<Vec<_>, _>>()?.into_iter(),
            trials: Vec::new(),
            baseline: None,
            lab,
            product: lab.product(&setup.settings),
            findings: Vec::new(),
        })
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the failures to try. A failure is dropped once a part of it is known to stop the service.
    pub fn groups(&self) -> &[Group] {
        &self.groups
    }

    /// Returns the failures that have been tried so far, in the order of their groups.
    pub fn findings(&self) -> &[Finding] {
        &self.findings
    }

    pub fn run_count(&self) -> usize {
        self.findings.iter().flat_map(|finding| &finding.trials).map(|trial| trial.runs).sum()
    }

    pub fn is_complete(&self) -> bool {
        self.next_failure().is_none()
    }

    /// Returns how many groups have been tried in full, and so have their rows in the table.
    pub fn complete_group_count(&self) -> usize {
        self.next_failure().map_or(self.groups.len(), |(group, _)| group)
    }

    /// Tries the next failure. Returns `None` if the survey is complete.
    pub fn advance(&mut self) -> Option<&Finding> {
        let known = self.findings.len();
        while self.findings.len() == known && !self.is_complete() {
            self.step();
        }
        self.findings.get(known)
    }

    /// Runs one trial, which is short enough to fit between a page's frames. Does nothing if the survey is complete.
    pub fn step(&mut self) {
        let Some((group, failure)) = self.next_failure() else { return };
        let failure = failure.clone();
        if self.baseline.is_none() {
            let trials = self.add_trial(&Failure::none(&self.cluster));
            self.baseline = trials.map(|all| Outcome::worst(all.iter().map(|trial| &trial.outcome)));
        } else if let Some(trials) = self.add_trial(&failure) {
            self.add_finding(Finding::new(failure, group, trials));
        }
    }

    /// Returns all of the failure's trials if this was the last one.
    fn add_trial(&mut self, failure: &Failure) -> Option<Vec<Trial>> {
        let turn = self.trials.len();
        if turn == self.healthy.len() {
            self.healthy.extend(self.booted.next().map(|run| Healthy::new(run, turn)));
        }
        let flaws = self.baseline.as_ref().map_or(&[][..], |baseline| &baseline.violations);
        let bench = Bench { cluster: &self.cluster, healthy: &self.healthy[turn], flaws };
        self.trials.push(bench.try_failure(failure, turn));
        let wanted = if self.cluster.is_large() { LARGE_CLUSTER_TRIALS } else { TRIALS };
        (self.trials.len() == wanted).then(|| std::mem::take(&mut self.trials))
    }

    fn add_finding(&mut self, finding: Finding) {
        let failure = &finding.failure;
        let harm = finding.outcome.harm;
        let later = self.groups[finding.group + 1..].iter_mut().filter(|group| group.kind == failure.kind);
        for group in later {
            let count = group.failures.len();
            if failure.kind == Kind::Crash && failure.sides[0].len() > 1 && harm > Harm::Unknown {
                // The margin is known now, and further rows would only list the lucky sets.
                group.failures.clear();
            } else if matches!(failure.kind, Kind::Crash | Kind::Split) && harm == Harm::Stopped {
                group.failures.retain(|larger| !larger.includes(failure));
            }
            group.is_pruned |= group.failures.len() < count;
        }
        self.groups.retain(|group| !group.failures.is_empty());
        self.findings.push(finding);
    }

    /// Returns the lab's service in a run without any failure.
    pub(crate) fn service(&self) -> Option<&dyn System> {
        self.healthy[0].run.world.service()
    }

    /// Returns the server that leads when the failures strike, and its role, if it is the same one in all runs.
    pub(crate) fn constant_leader(&self) -> Option<(NodeId, &'static str)> {
        let mut worlds = self.healthy.iter().map(|healthy| &*healthy.run.world);
        let first = worlds.next()?;
        let leader = self.cluster.leader_in(first)?;
        let is_constant = worlds.all(|world| self.cluster.leader_in(world) == Some(leader));
        is_constant.then(|| (leader, first.glyph(leader).role.text()))
    }

    /// Whether the lab has a property that guards acknowledged data.
    pub(crate) fn checks_durability(&self) -> bool {
        self.healthy[0].run.world.verdicts().iter().any(|verdict| verdict.property.is_durability)
    }

    /// Returns the settings that give up a property that guards acknowledged data, with their values.
    pub(crate) fn settings_against_durability(&self) -> Vec<(&'static Param, i64)> {
        let verdicts = self.healthy[0].run.world.verdicts();
        let guards = verdicts.into_iter().filter(|verdict| verdict.property.is_durability);
        let mut settings = Vec::new();
        for cause in guards.flat_map(|verdict| verdict.given_up_by) {
            match cause {
                Cause::RuleOff(rule) => settings.push((rule, 0)),
                Cause::Settings(several) => settings.extend(several),
                Cause::BrokenAssumption(_) => {}
            }
        }
        settings.sort_by_key(|(param, _)| param.key);
        settings.dedup_by_key(|(param, _)| param.key);
        settings
    }

    pub(crate) fn findings_in(&self, group: usize) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.group == group)
    }

    fn next_failure(&self) -> Option<(usize, &Failure)> {
        let groups = self.groups.iter().enumerate();
        let mut all =
            groups.flat_map(|(index, group)| group.failures.iter().map(move |failure| (index, failure)));
        all.nth(self.findings.len())
    }
}
