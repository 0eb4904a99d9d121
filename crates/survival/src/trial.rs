//! Injects one failure into one run, and says how that ends.

use crate::run::{Reading, Run};
use crate::{Cluster, Failure};
use netsplit_engine::scenario::Scenario;
use netsplit_sim::{GlyphShape, Micros, NodeId, NodeSet, PropertyDescription, PropertyKind, ServiceState};

/// How a failure ends, in one run or at worst.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The state of the service once things have settled, whatever was violated. A split counts as `Partial` if only
    /// one of its sides serves a client.
    pub state: ServiceState,
    /// For a split, what the users on each side get, or `None` if a side has none.
    pub sides: Vec<Option<ServiceState>>,
    /// How long requests had to wait until the service was back, in µs. It is `None` if they weren't held up, or if
    /// the service didn't come back.
    pub interruption: Option<Micros>,
    /// The safety properties that were violated during the failure, or after its repair.
    pub violations: Vec<PropertyDescription>,
    /// The status's sentence, which tells reads from writes in the lab's own words.
    pub status: String,
    /// The run, which shows the instant at which the outcome is plain.
    pub scenario: Scenario,
}

impl Outcome {
    pub fn is_data_lost(&self) -> bool {
        self.violations.iter().any(|property| property.is_durability)
    }

    /// Whether every user is served in the end, and no data is lost.
    pub fn is_survived(&self) -> bool {
        severity(self.state) == 0 && !self.is_data_lost()
    }

    /// Combines outcomes, of which there must be at least one. The run is the worst one's.
    pub(crate) fn worst<'a>(outcomes: impl Iterator<Item = &'a Outcome> + Clone) -> Outcome {
        let badness =
            |it: &&Outcome| (it.is_data_lost(), it.violations.len(), severity(it.state), it.interruption);
        let mut worst = outcomes.clone().max_by_key(badness).expect("there is an outcome").clone();
        for outcome in outcomes {
            worst.state = worse(worst.state, outcome.state);
            for (side, other) in worst.sides.iter_mut().zip(&outcome.sides) {
                *side = side.iter().chain(other).copied().reduce(worse);
            }
            for property in &outcome.violations {
                if worst.violations.iter().all(|known| known.label != property.label) {
                    worst.violations.push(*property);
                }
            }
        }
        worst
    }
}

/// Returns 0 for a service that is as good as ever, and more the worse it is.
pub(crate) fn severity(state: ServiceState) -> u8 {
    match state {
        ServiceState::Working | ServiceState::Finished => 0,
        ServiceState::Recovering => 1,
        ServiceState::Unknown => 2,
        ServiceState::Partial => 3,
        ServiceState::Blocked | ServiceState::Violated => 4,
    }
}

fn worse(one: ServiceState, other: ServiceState) -> ServiceState {
    if severity(other) > severity(one) { other } else { one }
}

/// One failure at one instant of one seed's run.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub outcome: Outcome,
    /// If the failure hit only the leader, the lab's word for that role.
    pub leader: Option<&'static str>,
    /// How many runs the trial took.
    pub runs: usize,
}

impl Trial {
    /// Injects the failure into copies of `healthy`. See [`Failure::placements`] for `turn`.
    pub fn new(failure: &Failure, healthy: &Run, cluster: &Cluster, turn: usize) -> Self {
        let placements = failure.placements(cluster, turn);
        let outcomes: Vec<_> = placements.iter().map(|clients| play(failure, clients, healthy)).collect();
        let mut outcome = Outcome::worst(outcomes.iter());
        // A lab's only client gets nothing on one side, but a second client would be served on the other.
        if outcome.state == ServiceState::Blocked
            && outcomes.iter().any(|it| it.state != ServiceState::Blocked)
        {
            outcome.state = ServiceState::Partial;
        }

        let is_crowned = |node: &NodeId| healthy.world.glyph(*node).shape == GlyphShape::Crown;
        let has_one_leader = cluster.servers.iter().copied().filter(is_crowned).count() == 1;
        let leader = failure.sole_victim().filter(|victim| has_one_leader && is_crowned(victim));
        Trial {
            outcome,
            leader: leader.map(|node| healthy.world.glyph(node).role.text()),
            runs: outcomes.len(),
        }
    }
}

fn play(failure: &Failure, clients: &[NodeSet], healthy: &Run) -> Outcome {
    let mut run = healthy.clone();
    run.act(failure.inputs(clients));
    let struck = run.clone();
    run.act(run.world.requests());
    run.let_settle();
    let settled = run.let_recover();
    let mut scenario = run.scenario();
    let mut violations = new_violations(&run, healthy);

    // What a cut-off leader has acknowledged is often only thrown away when it hears from the others again.
    run.act(failure.repair());
    run.let_settle();
    let after_repair = new_violations(&run, healthy);
    if after_repair.len() > violations.len() {
        scenario = run.scenario();
        violations = after_repair;
    }

    let state = settled.status.state;
    let first = (severity(state) == 0).then(|| struck.read());
    let sides = failure.sides.iter().zip(clients).filter(|_| failure.kind.is_split());
    Outcome {
        state,
        sides: sides.map(|(servers, clients)| state_of_side(servers, clients, &settled)).collect(),
        interruption: first
            .filter(|it| it.status.state == ServiceState::Recovering)
            .and_then(|it| it.longest_wait),
        violations,
        status: settled.status.text(),
        scenario,
    }
}

/// Returns the safety properties that `run` has violated since it was copied from `earlier`.
fn new_violations(run: &Run, earlier: &Run) -> Vec<PropertyDescription> {
    let since = earlier.world.when();
    let mut verdicts = run.world.verdicts();
    verdicts.retain(|verdict| verdict.property.kind == PropertyKind::Safety);
    verdicts.retain(|verdict| verdict.violation.as_ref().is_some_and(|violation| violation.when >= since));
    verdicts.into_iter().map(|verdict| verdict.property).collect()
}

fn state_of_side(servers: &NodeSet, clients: &NodeSet, reading: &Reading) -> Option<ServiceState> {
    let has_any = |users: &NodeSet| servers.iter().chain(clients.iter()).any(|node| users.contains(node));
    match (has_any(&reading.served), has_any(&reading.status.unserved)) {
        (true, false) => Some(ServiceState::Working),
        (true, true) => Some(ServiceState::Partial),
        (false, true) => Some(ServiceState::Blocked),
        (false, false) => None,
    }
}
