//! How a failure ends.

use crate::run::{Shortfall, replay};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::Scenario;
use netsplit_engine::status::service_status;
use netsplit_sim::{Micros, PropertyDescription, ServiceState};
use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;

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
    /// The safety properties that were violated during the failure, or after its repair. Unless they guard data, those
    /// that are violated even without a failure are left out.
    pub violations: Vec<PropertyDescription>,
    /// The run, which shows the instant at which the outcome is plain.
    pub scenario: Scenario,
    pub(crate) harm: Harm,
    pub(crate) is_data_lost: bool,
    /// Whether requests failed before the service had recovered, or had settled in a degraded state.
    pub(crate) has_failed_at_first: bool,
    /// What the run in `scenario` shows by itself.
    pub(crate) evidence: Rc<Evidence>,
}

/// What a failure does to the service, from the mildest to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Harm {
    None,
    /// Every request succeeds, but the lab reports a lasting problem.
    Degraded,
    SlowRecovery,
    Unknown,
    /// The clients on one side of a split get everything, and the others nothing. This is the side that works, unless
    /// that differs from run to run.
    OneSide(Option<usize>),
    /// Some requests fail.
    Partial,
    Stopped,
}

impl Harm {
    pub fn of(state: ServiceState) -> Self {
        match state {
            ServiceState::Working | ServiceState::Finished => Harm::None,
            ServiceState::Recovering => Harm::SlowRecovery,
            ServiceState::Unknown => Harm::Unknown,
            ServiceState::Partial => Harm::Partial,
            ServiceState::Blocked | ServiceState::Violated => Harm::Stopped,
        }
    }

    /// Returns the mildest harm that covers both.
    fn or(self, other: Harm) -> Harm {
        match (self, other) {
            (Harm::OneSide(one), Harm::OneSide(two)) if one != two => Harm::OneSide(None),
            _ => self.max(other),
        }
    }
}

/// What one run shows.
pub(crate) struct Evidence {
    pub lab: &'static Lab,
    /// The run up to the instant at which the failure had its full effect.
    pub settled: Scenario,
    pub harm: Harm,
    pub shortfall: Shortfall,
    pub clients: Clients,
    /// The status at that instant, without a search for the faults to blame.
    pub brief_status: String,
    /// The status as the page shows it. That takes several more forecasts, so it is found only when it is needed.
    pub status: OnceCell<String>,
    /// The sentence about the data that was lost, or else about the property that was violated.
    pub damage: Option<String>,
    /// How many events followed the failure. Nodes that are stuck keep asking, so of two runs that end alike, the
    /// busier one has more to show.
    pub events: u64,
}

/// Where the table has put the clients of a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Clients {
    /// It had no choice, or there is no split.
    AtHome,
    Spread,
    OnLargerSide,
}

impl fmt::Debug for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.brief_status)
    }
}

impl Outcome {
    /// Whether acknowledged data was gone during the failure, or after its repair.
    pub fn is_data_lost(&self) -> bool {
        self.is_data_lost
    }

    /// Whether the service is `Partial` although every request succeeds, as when it has lost capacity.
    pub fn is_only_degraded(&self) -> bool {
        self.harm == Harm::Degraded
    }

    /// Whether the service keeps running for every user, even if degraded, and no data is lost.
    pub fn is_survived(&self) -> bool {
        self.harm <= Harm::Degraded && !self.is_data_lost
    }

    /// Returns the status of the run in `scenario` once things have settled, which tells reads from writes in the
    /// lab's own words.
    pub fn status(&self) -> &str {
        let Evidence { lab, settled, status, .. } = &*self.evidence;
        status.get_or_init(|| service_status(&*replay(lab, settled)).text())
    }

    /// Combines outcomes, of which there must be at least one. The run is the worst one's.
    pub(crate) fn worst<'a>(outcomes: impl Iterator<Item = &'a Outcome> + Clone) -> Outcome {
        let mut worst = outcomes.clone().max_by_key(|it| it.badness()).expect("there is an outcome").clone();
        for outcome in outcomes {
            if outcome.harm > worst.harm {
                worst.state = outcome.state;
            }
            worst.harm = worst.harm.or(outcome.harm);
            worst.has_failed_at_first |= outcome.has_failed_at_first;
            for (side, other) in worst.sides.iter_mut().zip(&outcome.sides) {
                *side = side.iter().chain(other).copied().max_by_key(|state| Harm::of(*state));
            }
            for property in &outcome.violations {
                if worst.violations.iter().all(|known| known.label != property.label) {
                    worst.violations.push(*property);
                }
            }
        }
        worst
    }

    fn badness(&self) -> impl Ord {
        let Evidence { shortfall, events, .. } = *self.evidence;
        (self.is_data_lost, self.harm, self.violations.len(), shortfall, self.interruption, events)
    }
}
