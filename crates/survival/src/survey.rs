//! Tries one failure after another, so that the caller can show results as they come, or stop.

use crate::run::Run;
use crate::trial::{Harm, Trial};
use crate::{Cluster, Failure, Group, Kind, Outcome};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::Scenario;
use netsplit_sim::{Input, SettingError};

/// Each failure is tried this often, each time with another seed and at a later point of a request.
const TRIALS: u64 = 6;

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
    fn new(failure: Failure, group: usize, healthy: &[Run], cluster: &Cluster) -> Self {
        let runs = healthy.iter().enumerate();
        let trials: Vec<_> = runs.map(|(turn, run)| Trial::new(&failure, run, cluster, turn)).collect();
        let outcome = Outcome::worst(trials.iter().map(|trial| &trial.outcome));
        Finding { failure, outcome, group, trials }
    }
}

pub struct Survey {
    cluster: Cluster,
    /// For each trial, a run without faults, in which a request is under way.
    healthy: Vec<Run>,
    /// What happens without a failure, which some setups already get wrong.
    pub(crate) baseline: Finding,
    /// See `replicated` in the lab's `About`.
    pub(crate) replicated: &'static str,
    groups: Vec<Group>,
    findings: Vec<Finding>,
}

impl Survey {
    /// Prepares to try the cluster of a valid scenario, with its settings, sites and delays, but without its faults.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn new(lab: &Lab, setup: &Scenario) -> Result<Self, SettingError> {
        let mut healthy = Vec::new();
        for trial in 0..TRIALS {
            let mut run = Run::start(lab, setup, setup.seed.wrapping_add(trial))?;
            let request_time = run.let_recover().longest_wait.unwrap_or(run.usual_wait());
            // A main button that changes a setting would change the question.
            run.act(
                run.world.work().map(|work| work.input).filter(|input| !matches!(input, Input::Set { .. })),
            );
            run.wait(request_time * (trial + 1) / TRIALS);
            healthy.push(run);
        }
        let cluster = Cluster::of(&*healthy[0].world);
        let baseline = Finding::new(Failure::none(&cluster), 0, &healthy, &cluster);
        let groups = Group::all(&cluster);
        Ok(Survey {
            cluster,
            healthy,
            baseline,
            replicated: lab.about.replicated,
            groups,
            findings: Vec::new(),
        })
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the failures to try. A crash is dropped once a part of it is known to stop the service.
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

    /// Tries the next failure. Returns `None` if the survey is complete.
    pub fn advance(&mut self) -> Option<&Finding> {
        let (group, failure) = self.next_failure()?;
        let finding = Finding::new(failure.clone(), group, &self.healthy, &self.cluster);
        if finding.failure.kind == Kind::Crash && finding.outcome.harm() == Harm::Stopped {
            self.prune(&finding);
        }
        self.findings.push(finding);
        self.findings.last()
    }

    /// Drops the larger crashes that include a fatal one. All of them are in later groups.
    fn prune(&mut self, fatal: &Finding) {
        for group in self.groups[fatal.group + 1..].iter_mut().filter(|group| group.kind == Kind::Crash) {
            let count = group.failures.len();
            group.failures.retain(|failure| !failure.includes(&fatal.failure));
            group.is_pruned |= group.failures.len() < count;
        }
        self.groups.retain(|group| !group.failures.is_empty());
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
