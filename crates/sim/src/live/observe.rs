//! Finds the state of a system from what its users have lately experienced, and what they go on to experience.
//!
//! A first round of requests shows the service now. Later rounds, once the last fault has had its full effect, show
//! the service that lasts. The state follows from the lasting service, and is `Recovering` if only the first is worse.

use super::forecast::{Experience, Forecast, Purpose, Spans};
use super::{Condition, Fault, Faults, Need, ServiceState, System};
use crate::{Input, MS, Micros, NodeId, NodeSet, Operation, Outcome};

/// A fault that hits only some requests needs more than one round to show.
const LASTING_ROUNDS: usize = 3;
/// A request that takes this many cycles counts as poorly served, even if it doesn't fail.
const POOR_CYCLES: u64 = 4;
/// So does one that a slow network holds up for a minute.
const PATIENCE: Micros = 60_000 * MS;
/// A request that is late with this many other seeds as well wasn't merely unlucky.
const OTHER_SEEDS: u64 = 6;
/// How many of the latest operations count as recent.
const RECENT_OPERATIONS: usize = 100;

/// What happens to a system's users if nothing else is done to it.
#[derive(Clone, Debug, PartialEq)]
pub struct Observation {
    pub state: ServiceState,
    /// The needs that are met, although perhaps late or not at the first attempt.
    pub met: Vec<Need>,
    pub unmet: Vec<Need>,
    /// The users whose requests keep failing now and then, or keep taking very long.
    pub poorly_served: NodeSet,
    /// The users who have to wait longer than usual now, but won't later.
    pub delayed: NodeSet,
    /// The faults that the remedy undoes. If there is no remedy, these are the noticeable faults in force.
    pub causes: Vec<Fault>,
    /// The faults to blame for an outage: those of one kind without whose repair the remedy gains least. Until the
    /// remedy is known, a fault is only blamed if there is no other.
    pub culprits: Vec<Fault>,
    /// The longest wait of a user who is served, in µs.
    pub longest_wait: Micros,
    /// Whether all that is wrong is that requests take very long, with no node or link out of action.
    pub(super) is_only_slow: bool,
    /// If the forecast ran out of events while a request could still succeed, how far it looked, in µs.
    pub(super) looked_ahead: Option<Micros>,
    /// The most violations that a copy of the world had in the end.
    pub(super) violations: usize,
    /// How many events all the copies ran.
    pub(super) events: u64,
    pub(super) reach: Reach,
}

/// How far a copy of the world is run to see whether a request finishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reach {
    pub events: u64,
    /// A copy that runs out of events sooner than this shows nothing, in µs.
    pub shortest: Micros,
    /// No copy runs for longer than this, in µs.
    pub longest: Micros,
}

impl Observation {
    /// Returns the users with a need that is met. A user can be in [`Observation::unserved`] as well.
    pub fn served(&self) -> NodeSet {
        self.met.iter().map(|need| need.user).collect()
    }

    /// Returns the users with a need that isn't met.
    pub fn unserved(&self) -> NodeSet {
        self.unmet.iter().map(|need| need.user).collect()
    }

    pub(super) fn has_users(&self) -> bool {
        !self.met.is_empty() || !self.unmet.is_empty()
    }

    /// Whether the trouble comes from lost or slow messages, which a count of nodes or links doesn't explain.
    pub fn is_network_to_blame(&self) -> bool {
        self.causes.iter().any(|fault| fault.is_poor_network())
    }
}

pub(super) fn observe(world: &dyn System, purpose: Purpose) -> Observation {
    let faults = world.faults();
    let spans = Spans::new(world.timing(), &faults);
    let mut observer = Observer {
        world,
        purpose,
        spans,
        observation: Observation {
            state: ServiceState::Unknown,
            met: Vec::new(),
            unmet: Vec::new(),
            poorly_served: NodeSet::default(),
            delayed: NodeSet::default(),
            causes: faults.noticeable(),
            culprits: Vec::new(),
            longest_wait: 0,
            is_only_slow: false,
            looked_ahead: None,
            violations: 0,
            events: 0,
            reach: Reach {
                events: world.events_max(),
                shortest: POOR_CYCLES * spans.cycle,
                longest: spans.horizon,
            },
        },
        faults,
        stays_impaired: false,
        serves_now: false,
        has_failures: false,
    };
    for needs in needs_by_copy(world) {
        observer.try_needs(&needs);
    }
    observer.add_recent_failures();
    let is_only_slow = observer.is_only_slow();
    let mut observation = Observation { state: observer.state(), is_only_slow, ..observer.observation };
    if observation.state.is_outage() && observation.causes.len() == 1 {
        observation.culprits.clone_from(&observation.causes);
    }
    observation
}

/// Whether the latest fault or repair has yet to impair the system, as when a node that is back will cause a rebalance.
pub(super) fn is_trouble_ahead(world: &dyn System) -> bool {
    let faults = world.faults();
    let spans = Spans::new(world.timing(), &faults);
    let settled_at = faults.changed_at.map(|at| at + spans.settling).filter(|at| *at > world.when().at);
    settled_at.is_some_and(|at| !faults.is_lossy() && Forecast::new(world, spans).is_impaired_by(at))
}

/// Whether a recovery could hold up a user now. The first round of requests tells that, so this is quicker than a status.
pub fn might_be_recovering(world: &dyn System) -> bool {
    let spans = Spans::new(world.timing(), &world.faults());
    let is_any_late =
        |needs: &Vec<Need>| Forecast::new(world, spans).round(needs).iter().any(|it| !it.is_prompt(spans));
    world.condition() == Condition::Impaired || needs_by_copy(world).iter().any(is_any_late)
}

/// Divides the needs into those that are tried on the same copy of the world.
fn needs_by_copy(world: &dyn System) -> Vec<Vec<Need>> {
    let mut copies: Vec<Vec<Need>> = Vec::new();
    for need in world.needs() {
        match copies.iter_mut().find(|needs| !world.are_parts_exclusive() || needs[0].part == need.part) {
            Some(needs) => needs.push(need),
            None => copies.push(vec![need]),
        }
    }
    copies
}

struct Observer<'a> {
    world: &'a dyn System,
    purpose: Purpose,
    faults: Faults,
    spans: Spans,
    observation: Observation,
    stays_impaired: bool,
    /// Whether the first round met any need.
    serves_now: bool,
    /// Whether a need that is met in the end keeps failing now and then.
    has_failures: bool,
}

impl Observer<'_> {
    fn try_needs(&mut self, needs: &[Need]) {
        let is_first_copy = self.observation.met.is_empty();
        let mut forecast = Forecast::new(self.world, self.spans);
        let first = forecast.round(needs);
        self.serves_now |= !met_needs(&first).is_empty();
        let elapsed = forecast.now() - self.world.when().at;
        let is_open = |now: &Experience| now.wait.is_none() && now.failures == 0;
        if forecast.is_exhausted() && elapsed < POOR_CYCLES * self.spans.cycle && first.iter().any(is_open) {
            self.observation.looked_ahead = Some(elapsed);
        }
        let is_quiet = self.faults.in_force.is_empty() && !self.has_changed_within(self.spans.horizon);
        let is_healthy = is_quiet && first.iter().all(|experience| experience.is_prompt(self.spans));
        let lasting = if is_healthy { Vec::new() } else { self.lasting_rounds(&mut forecast, &first) };
        let mut late = Vec::new();
        for now in &first {
            let later: Vec<_> = lasting.iter().filter(|later| later.need == now.need).copied().collect();
            if self.record(now, &later) && !now.is_prompt(self.spans) && self.can_delay_pass(&later) {
                late.push(now.need.user);
            }
        }
        self.record_delays(late, needs, forecast.now());
        if is_first_copy && self.observation.unmet.is_empty() {
            let can_relapse = !self.faults.in_force.is_empty() && !self.faults.is_lossy();
            self.stays_impaired =
                !forecast.recovers(self.purpose) || can_relapse && forecast.relapses(self.purpose);
        }
        self.observation.violations = self.observation.violations.max(forecast.violations());
        self.observation.events += forecast.events() - self.world.when().events;
    }

    /// Asks again for the needs that the first round met.
    fn lasting_rounds(&self, forecast: &mut Forecast, first: &[Experience]) -> Vec<Experience> {
        let needs = met_needs(first);
        let mut lasting = Vec::new();
        if needs.is_empty() {
            return lasting;
        }
        // Waiting for the other needs might have used up the events.
        forecast.renew();
        forecast.skip_to(self.settled_at());
        let mut met_before = needs.len();
        for number in 1..=LASTING_ROUNDS + 1 {
            let start = forecast.now();
            let mut round = forecast.round(&needs);
            if forecast.is_exhausted() {
                round.retain(|experience| self.is_telling(experience, forecast.now() - start, first));
            }
            let met = met_needs(&round).len();
            lasting.extend(round);
            // Only a further round tells whether a failure in the last one is a long wait or the end.
            if forecast.is_exhausted() || number >= LASTING_ROUNDS && met >= met_before {
                break;
            }
            met_before = met;
        }
        lasting
    }

    /// Whether a request that was cut short after `elapsed` µs shows anything. It does if it was served, kept failing,
    /// or was long overdue, which can also be by the standard of the `first` round.
    fn is_telling(&self, experience: &Experience, elapsed: Micros, first: &[Experience]) -> bool {
        let Spans { usual, cycle, .. } = self.spans;
        let first_wait = first.iter().find(|it| it.need == experience.need).and_then(|it| it.wait);
        let own_cycle = cycle - usual + first_wait.map_or(usual, |wait| wait.min(usual));
        let is_overdue = elapsed > usual && elapsed >= POOR_CYCLES * own_cycle;
        experience.wait.is_some() || experience.failures > 1 || is_overdue
    }

    /// Sorts a need by how it fared in the first round and in the later ones. Returns whether it's met well in the end.
    fn record(&mut self, now: &Experience, later: &[Experience]) -> bool {
        let need = now.need;
        // A service that misses a round and then comes back is poor, but it hasn't stopped.
        if later.last().unwrap_or(now).wait.is_none() {
            self.observation.unmet.push(need);
            return false;
        }
        self.observation.met.push(need);

        let longest_wait = later.iter().chain([now]).filter_map(|experience| experience.wait).max();
        self.observation.longest_wait = self.observation.longest_wait.max(longest_wait.unwrap_or(0));
        let is_too_slow = self.faults.is_slow() && now.wait >= Some(self.patience());
        let is_poor = is_too_slow || later.iter().any(|experience| self.is_poor(experience));
        self.has_failures |= later.iter().any(|experience| experience.failures > 0);
        if is_poor {
            self.observation.poorly_served.insert(need.user);
        }
        !is_poor
    }

    /// Records those of the `late` users whose delay is gone by the time `recovered_at`, without their doing.
    fn record_delays(&mut self, mut late: Vec<NodeId>, needs: &[Need], recovered_at: Micros) {
        // A client that picks a server at random can pick a dead one at any time.
        for seed in 0..OTHER_SEEDS {
            if late.is_empty() {
                return;
            }
            let mut world = self.world.copy();
            world.apply_input(&Input::Reseed(seed), None).expect("any seed is valid");
            let late_again = self.late_users(&*world, needs, world.when().at);
            // If users race and the loser has to wait, the delay is certain although chance picks the loser.
            let has_other_loser = !late_again.is_empty() && !late.iter().any(|it| late_again.contains(*it));
            if !has_other_loser {
                late.retain(|user| late_again.contains(*user));
            }
        }
        // An idle client learns of a new leader only from its next request, however long it waits for that.
        if late.iter().any(|user| self.is_idle(*user)) {
            let still_late = self.late_users(self.world, needs, recovered_at);
            late.retain(|user| !self.is_idle(*user) || !still_late.contains(*user));
        }
        for user in late {
            self.observation.delayed.insert(user);
        }
    }

    /// Returns the users who are late if they ask for nothing until the time `at`.
    fn late_users(&mut self, world: &dyn System, needs: &[Need], at: Micros) -> NodeSet {
        let mut forecast = Forecast::new(world, self.spans);
        forecast.skip_to(at);
        let late = forecast.late_users(needs);
        self.observation.events += forecast.events() - world.when().events;
        late
    }

    /// Whether a user has no open request, and hasn't had one lately.
    fn is_idle(&self, user: NodeId) -> bool {
        let is_old = |(at, _): &(Micros, Outcome)| at + self.spans.settling < self.world.when().at;
        let latest = Operation::latest_of(self.world.client_operations(), user);
        latest.is_none_or(|latest| latest.ended.as_ref().is_some_and(is_old))
    }

    fn is_poor(&self, experience: &Experience) -> bool {
        let patience = if self.faults.is_slow() { self.patience() } else { Micros::MAX };
        let limit = (POOR_CYCLES * self.spans.cycle).min(patience);
        experience.failures > 0 || experience.wait.is_none_or(|wait| wait >= limit)
    }

    /// Whether a late request is the aftermath of a fault, as opposed to bad luck or the new normal.
    fn can_delay_pass(&self, later: &[Experience]) -> bool {
        let is_prompt_later = later.iter().any(|experience| experience.is_prompt(self.spans));
        let has_passed = is_prompt_later || later.is_empty() && !self.faults.is_slow();
        let has_usual_time = self.spans.usual > 1;
        has_usual_time && has_passed && !self.faults.is_lossy() && self.has_changed_within(self.spans.horizon)
    }

    /// A forecast can miss failures that come at random, and the status would flicker.
    fn add_recent_failures(&mut self) {
        if !self.faults.in_force.iter().any(|fault| fault.is_poor_network()) {
            return;
        }
        let served = self.observation.served();
        for operation in self.world.client_operations().iter().rev().take(RECENT_OPERATIONS) {
            let was_given_up = matches!(operation.ended, Some((_, Outcome::Unknown)));
            if was_given_up && operation.invoked >= self.settled_at() && served.contains(operation.client) {
                self.observation.poorly_served.insert(operation.client);
                self.has_failures = true;
            }
        }
    }

    fn state(&self) -> ServiceState {
        let Observation { met, unmet, poorly_served, delayed, causes, looked_ahead, .. } = &self.observation;
        let condition = self.world.condition();
        let is_unpredictable = condition == Condition::Unpredictable && self.serves_now;
        if condition == Condition::Finished && unmet.is_empty() {
            ServiceState::Finished
        } else if looked_ahead.is_some() && condition == Condition::Impaired && causes.is_empty() {
            ServiceState::Recovering
        } else if is_unpredictable || looked_ahead.is_some_and(|time| time < PATIENCE) {
            ServiceState::Unknown
        } else if met.is_empty() {
            ServiceState::Blocked
        } else if !unmet.is_empty() || !poorly_served.is_empty() || self.stays_impaired {
            ServiceState::Partial
        } else if !delayed.is_empty() || condition == Condition::Impaired {
            ServiceState::Recovering
        } else {
            ServiceState::Working
        }
    }

    fn is_only_slow(&self) -> bool {
        let Observation { unmet, poorly_served, causes, .. } = &self.observation;
        let is_delay = |fault: &Fault| matches!(fault, Fault::SlowLinks(_) | Fault::Delays(_));
        let has_other_trouble = !unmet.is_empty() || self.has_failures || self.stays_impaired;
        !poorly_served.is_empty() && !has_other_trouble && causes.iter().all(is_delay)
    }

    fn patience(&self) -> Micros {
        PATIENCE + self.world.timing().work
    }

    fn settled_at(&self) -> Micros {
        // A setting that the run starts with needs time to have its effect, too.
        let start = (!self.faults.in_force.is_empty()).then_some(0);
        self.faults.changed_at.or(start).map_or(0, |at| at + self.spans.settling)
    }

    fn has_changed_within(&self, span: Micros) -> bool {
        self.faults.changed_at.is_some_and(|at| self.world.when().at < at + span)
    }
}

fn met_needs(round: &[Experience]) -> Vec<Need> {
    round.iter().filter(|experience| experience.wait.is_some()).map(|experience| experience.need).collect()
}
