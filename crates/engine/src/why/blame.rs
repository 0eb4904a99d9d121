//! Chooses the replays that narrow a run's actions down to the causes of an outcome.
//!
//! The search works backwards. It leaves out more and more of the latest faults until the outcome disappears. The
//! fault at which that happens is the *trigger*, and earlier faults join it if it needs them. Repairs stay in place
//! meanwhile, because leaving one out would prolong a fault. They get their turn if no fault is to blame,
//! or if the outcome had to wait for them.

use super::actions::{Action, Change};
use super::case::Case;
use super::outcome::Outcome;
use super::replay::{self, Ending};
use netsplit_sim::{Input, NetworkConfig, ServiceState, Status};

#[derive(Default)]
pub struct Blame {
    /// Minimal sets of actions, each of which is enough for the outcome.
    pub sets: Vec<Vec<usize>>,
    /// Whether each of several sets has led to the outcome in a replay without any other action.
    pub is_each_enough: bool,
    /// Faults that didn't cause an outage, but make it wider or longer, or add to the repairs that it needs.
    pub aggravating: Vec<usize>,
    /// The actions that the replay behind `ending` lacks.
    pub left_out: Vec<usize>,
    pub ending: Ending,
}

impl Blame {
    /// Returns the members of all sets, in order.
    pub fn causes(&self) -> Vec<usize> {
        in_order(self.sets.concat())
    }

    /// Returns the causes and the aggravating faults, in order.
    pub fn named(&self) -> Vec<usize> {
        in_order([self.sets.concat(), self.aggravating.clone()].concat())
    }
}

fn in_order(mut actions: Vec<usize>) -> Vec<usize> {
    actions.sort_unstable();
    actions.dedup();
    actions
}

pub async fn find(case: &Case) -> Blame {
    if matches!(case.subject.outcome, Outcome::Input) {
        let own = case.actions_where(|action| action.place() == case.subject.inputs.checked_sub(1));
        return Blame { sets: own.into_iter().map(|action| vec![action]).collect(), ..Blame::default() };
    }
    let repairs = case.actions_where(|action| action.is_repair);
    let mut by_faults = among_faults(case).await;
    for set in &mut by_faults.sets {
        add_enabling_repairs(case, set, &repairs).await;
    }
    if !by_faults.sets.is_empty()
        || repairs.is_empty()
        || matches!(case.subject.outcome, Outcome::MissedDeadline(_))
    {
        return by_faults;
    }
    let by_repairs = Search::new(case).among(&repairs_in_latest_outage(case).await).await;
    // An earlier repair doesn't explain why the system survives a new fault.
    let is_outdated =
        case.is_working() && case.present_faults().last() > by_repairs.sets.iter().flatten().max();
    if by_repairs.sets.is_empty() || is_outdated { by_faults } else { by_repairs }
}

/// Replays each of several sets on its own. The search kept all repairs and the old faults in its replays, and a set
/// can depend on those.
///
/// The search also takes one outage for another of the same state. If only some sets lead to the headline in
/// question, the others have merely made things worse, or belong to an earlier outage if their faults are over.
pub async fn try_each_set(case: &Case, blame: &mut Blame) {
    if blame.sets.len() < 2 {
        return;
    }
    let end_of = |action: &usize| case.actions[*action].ended_by.filter(|_| case.subject.outage.is_some());
    let mut exact = Vec::new();
    blame.is_each_enough = true;
    for set in &blame.sets {
        let mut others = case.actions_where(|action| action.is_readers || !is_command(action));
        // Without its repair, a brief fault would cause a lasting outage.
        let repairs: Vec<_> = set.iter().filter_map(end_of).collect();
        others.retain(|action| !set.contains(action) && !repairs.contains(action));
        let ending = replay::without(case, &others, set[0]).await;
        blame.is_each_enough &= ending.has_outcome;
        let statuses = ending.status.as_ref().zip(case.subject.outage.as_ref());
        if ending.has_outcome && statuses.is_some_and(|(alone, actual)| alone.headline == actual.headline) {
            exact.push(set.clone());
        }
    }
    if !exact.is_empty() && exact.len() < blame.sets.len() {
        blame.sets.retain(|set| set.iter().all(|action| end_of(action).is_none()));
        let mut lesser = blame.named();
        lesser.retain(|action| !exact.iter().any(|set| set.contains(action)));
        blame.aggravating = lesser;
        blame.sets = exact;
        blame.is_each_enough = true;
        // Without the remaining causes, there would still be an outage.
        blame.ending.has_outcome = true;
    }
}

/// Adds the faults that stop one side of a partition. The search passes over them if the partition alone leads to
/// the same state, as it does where both sides accept writes and diverge.
pub async fn add_faults_that_stop_a_side(case: &Case, blame: &mut Blame) {
    let working_sides = |status: &Status| status.sides.iter().filter(|side| side.is_working).count();
    let Some(outage) = &case.subject.outage else { return };
    if blame.sets.is_empty() || working_sides(outage) == outage.sides.len() {
        return;
    }
    let is_milder = |it: &Status| it.headline != outage.headline && working_sides(it) > working_sides(outage);
    let named = blame.named();
    for fault in case.present_faults().into_iter().filter(|fault| !named.contains(fault)) {
        if replay::without(case, &[fault], fault).await.status.as_ref().is_some_and(is_milder) {
            blame.aggravating.push(fault);
        }
    }
    blame.aggravating.sort_unstable();
}

/// The answer says what happens with none of the causes. So far, the replays have kept the repairs among them, which
/// matters if such a repair also ends another fault, as one heal ends two partitions.
pub async fn leave_out_shared_repairs(case: &Case, blame: &mut Blame) {
    let is_kept = |action: usize| !blame.left_out.contains(&action);
    let mut shared = blame.causes();
    shared.retain(|repair| {
        is_kept(*repair)
            && case.actions_where(|fault| fault.ended_by == Some(*repair)).into_iter().any(is_kept)
    });
    if shared.is_empty() || blame.ending.has_outcome || blame.ending.status.is_none() {
        return;
    }
    shared.extend(&blame.left_out);
    blame.left_out = in_order(shared);
    blame.ending = replay::without(case, &blame.left_out, blame.left_out[0]).await;
}

fn is_command(action: &Action) -> bool {
    matches!(action.input(), Some(Input::Command { .. }))
}

async fn among_faults(case: &Case) -> Blame {
    let faults = case.actions_where(|action| !action.is_repair && !action.is_tuning);
    let blame = Search::new(case).among(&faults).await;
    if !blame.sets.is_empty() || !case.actions.iter().any(|action| action.is_tuning) {
        return blame;
    }
    let with_tuning = Search::new(case).among(&case.actions_where(|action| !action.is_repair)).await;
    if with_tuning.sets.is_empty() { blame } else { with_tuning }
}

/// Adds the repairs for which the outcome of the faults in `set` had to wait, because the system was blocked.
async fn add_enabling_repairs(case: &Case, set: &mut Vec<usize>, repairs: &[usize]) {
    if !case.subject.outcome.is_passing() {
        return;
    }
    let mut later = &repairs[repairs.partition_point(|repair| Some(repair) <= set.last())..];
    while let [first, rest @ ..] = later {
        if replay::status_before(case, *first).await.is_some_and(|it| it.state == ServiceState::Blocked) {
            set.extend(Search::new(case).minimal_set(later, &[]).await.unwrap_or_default());
            return;
        }
        later = rest;
    }
}

/// Returns the repairs from the last period in which the status differed from the one in question. For any other
/// question, returns all repairs.
async fn repairs_in_latest_outage(case: &Case) -> Vec<usize> {
    let mut repairs = Vec::new();
    let earliest = case.actions.iter().position(|action| action.is_repair).unwrap_or(0);
    for (index, action) in case.actions.iter().enumerate().skip(earliest).rev() {
        let outcome = &case.subject.outcome;
        let had_status = matches!(outcome, Outcome::State(..))
            && replay::status_before(case, index).await.is_some_and(|status| outcome.matches(&status));
        if !had_status {
            repairs.extend(action.is_repair.then_some(index));
        } else if !repairs.is_empty() {
            break;
        }
    }
    repairs.reverse();
    repairs
}

struct Search<'a> {
    case: &'a Case,
    /// The first trigger that was found. A sentence counts from there onwards.
    trigger: Option<usize>,
    aggravating: Vec<usize>,
    /// The replays so far, by the actions that they lack and the action from which the outcome counts.
    tried: Vec<((Vec<usize>, usize), Ending)>,
}

impl<'a> Search<'a> {
    fn new(case: &'a Case) -> Self {
        Search { case, trigger: None, aggravating: Vec::new(), tried: Vec::new() }
    }

    async fn ending_without(&mut self, left_out: &[usize]) -> Ending {
        let left_out = in_order(left_out.to_vec());
        let Some(&first) = left_out.first() else { return Ending { has_outcome: true, ..Ending::default() } };
        let since = self.trigger.filter(|_| self.case.subject.outcome.is_passing()).unwrap_or(first);
        let key = (left_out, since);
        if let Some((_, ending)) = self.tried.iter().find(|(known, _)| *known == key) {
            return ending.clone();
        }
        let ending = replay::without(self.case, &key.0, since).await;
        self.tried.push((key, ending.clone()));
        ending
    }

    async fn happens_without(&mut self, some: &[usize], others: &[usize]) -> bool {
        self.ending_without(&[some, others].concat()).await.has_outcome
    }

    /// Collects sets of `suspects` until the outcome disappears without them.
    async fn among(&mut self, suspects: &[usize]) -> Blame {
        let mut blame = Blame::default();
        let is_inevitable =
            !self.case.subject.outcome.is_passing() && self.happens_without(suspects, &[]).await;
        while !is_inevitable && let Some(set) = self.minimal_set(suspects, &blame.left_out).await {
            blame.left_out.extend(set.iter().filter(|action| suspects.contains(action)));
            blame.sets.push(set);
            blame.ending = self.ending_without(&blame.left_out).await;
            if !blame.ending.has_outcome {
                self.find_substitutes(&blame.sets).await;
                let causes = blame.causes();
                self.aggravating.retain(|fault| !causes.contains(fault));
                return Blame { aggravating: in_order(self.aggravating.clone()), ..blame };
            }
        }
        Blame { left_out: suspects.to_vec(), ending: self.ending_without(suspects).await, ..Blame::default() }
    }

    /// Finds suspects that bring the outcome about although the actions `blamed` are left out.
    async fn minimal_set(&mut self, suspects: &[usize], blamed: &[usize]) -> Option<Vec<usize>> {
        let mut set: Vec<_> = suspects.iter().copied().filter(|action| !blamed.contains(action)).collect();
        let mut left_out = blamed.to_vec();
        while self.happens_without(&left_out, &[*set.last()?]).await {
            left_out.extend(set.pop());
        }
        let trigger = set.pop()?;
        self.trigger.get_or_insert(trigger);
        set.retain(|action| !is_background(self.case, *action, trigger));
        // Most outcomes have a single cause, and one replay shows that.
        if !set.is_empty() && self.happens_without(&left_out, &set).await {
            left_out.append(&mut set);
        }
        set.push(trigger);
        self.shrink(&mut set, &mut left_out).await;
        self.remove_widening_faults(&mut set, &left_out).await;
        // A deadline only starts once the faults have ended, which doesn't make a repair its cause.
        if !matches!(self.case.subject.outcome, Outcome::MissedDeadline(_)) {
            for repair in set.clone().into_iter().filter_map(|fault| self.case.actions[fault].ended_by) {
                if !set.contains(&repair) && !self.happens_without(&left_out, &[repair]).await {
                    set.insert(set.partition_point(|action| *action < repair), repair);
                }
            }
        }
        Some(set)
    }

    /// Moves actions from `set` to `left_out` until the outcome needs all that remain.
    async fn shrink(&mut self, set: &mut Vec<usize>, left_out: &mut Vec<usize>) {
        let mut next = 0;
        let mut needed = 0;
        while set.len() > needed.max(1) {
            next %= set.len();
            if self.happens_without(left_out, &[set[next]]).await {
                left_out.push(set.remove(next));
                needed = 0;
            } else {
                next += 1;
                needed += 1;
            }
        }
    }

    /// Removes the faults from `set` that only decide how many nodes an outage affects. If that is true of all its
    /// faults, each is the cause of a part of the outage, and they all stay.
    async fn remove_widening_faults(&mut self, set: &mut Vec<usize>, left_out: &[usize]) {
        let case = self.case;
        let Some(outage) = case.subject.outage.as_ref().filter(|_| set.len() > 1) else { return };
        let mut unneeded = Vec::new();
        let mut widening = Vec::new();
        for &fault in set.iter() {
            let ending = self.ending_without(&[left_out, &[fault]].concat()).await;
            if let Some(status) = ending.status.filter(|status| is_same_outage(status, outage)) {
                unneeded.push(fault);
                widening.extend((status.unserved.len() < outage.unserved.len()).then_some(fault));
            }
        }
        if unneeded.is_empty() || unneeded.len() == set.len() {
            return;
        }
        let ending = self.ending_without(&[left_out, &unneeded].concat()).await;
        if ending.status.is_some_and(|status| is_same_outage(&status, outage)) {
            set.retain(|fault| !unneeded.contains(fault));
            self.aggravating.extend(widening);
        }
    }

    /// Finds the faults that would keep an outage going in place of one of its causes, as a fourth crash does among
    /// five servers. Undoing that cause is then no longer enough.
    async fn find_substitutes(&mut self, sets: &[Vec<usize>]) {
        let [set] = sets else { return };
        if set.len() == 1 || self.case.subject.outage.is_none() {
            return;
        }
        let mut spare = self.case.present_faults();
        spare.retain(|fault| !set.contains(fault) && !self.aggravating.contains(fault));
        for &cause in set.iter().rev() {
            if spare.is_empty()
                || !self.happens_without(&[cause], &[]).await
                || self.happens_without(&[cause], &spare).await
            {
                continue;
            }
            for &fault in &spare {
                let others: Vec<_> = spare.iter().copied().filter(|other| *other != fault).collect();
                if self.happens_without(&[cause], &others).await {
                    self.aggravating.push(fault);
                }
            }
            return;
        }
    }
}

/// Whether `status` has the state of `outage`, for at least one of the same nodes.
fn is_same_outage(status: &Status, outage: &Status) -> bool {
    status.state == outage.state && status.unserved.iter().any(|node| outage.unserved.contains(node))
}

/// Whether `action` only set the scene for `trigger`. An old crash decides which node leads now, so killing that node
/// would be harmless without it. Even so, the old crash isn't why there is an election.
fn is_background(case: &Case, action: usize, trigger: usize) -> bool {
    let earlier = &case.actions[action];
    let trigger_at = case.actions[trigger].at;
    let is_over = earlier.ended_by.is_some_and(|repair| repair < trigger)
        && !matches!(earlier.input(), Some(Input::Wipe(_)));
    let is_protocol_setting = matches!(&earlier.change, Change::Settings { actual, .. }
        if actual.iter().all(|(key, _)| !NetworkConfig::has_setting(key)));
    match &case.subject.outcome {
        // A script uses commands to choose who plays which role.
        _ if !earlier.is_readers && is_command(earlier) => true,
        // Damage can show long after the fault that did it.
        Outcome::Violation(_) | Outcome::MissedDeadline(_) => false,
        Outcome::State(ServiceState::Recovering, _) => earlier.at < trigger_at,
        // A node that has joined is among those that a later partition cuts off, but joining did no harm.
        Outcome::State(..) if is_command(earlier) && !is_command(&case.actions[trigger]) => true,
        // A weak setting is as much to blame for the second anomaly as for the first.
        Outcome::Sentence(_) if is_protocol_setting => is_over,
        Outcome::Sentence(kind) if !is_over => {
            let story = case.trace.story_lines(0..usize::MAX).map(|(_, record)| record);
            let mut between = story.filter(|record| (earlier.at..trigger_at).contains(&record.when.at));
            between.any(|record| kind.includes(&record.line))
        }
        _ => is_over,
    }
}
