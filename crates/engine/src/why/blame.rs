//! Chooses the replays that narrow a run's actions down to the causes of an outcome.
//!
//! The search works backwards. It leaves out more and more of the latest faults until the outcome disappears. The
//! fault at which that happens is the *trigger*, and earlier faults join it if it needs them. Repairs stay in place
//! meanwhile, because leaving one out would prolong a fault. They get their turn if no fault is to blame,
//! or if the outcome had to wait for them.

use super::actions::Change;
use super::case::Case;
use super::outcome::Outcome;
use super::replay::{self, Ending};
use netsplit_sim::{Input, NetworkConfig, ServiceState, Status};

#[derive(Default)]
pub struct Blame {
    /// Minimal sets of actions, each of which is enough for the outcome.
    pub sets: Vec<Vec<usize>>,
    /// Faults that the state doesn't need, but that the words of the status count.
    pub aggravating: Vec<usize>,
    /// The actions that the replay behind `ending` lacks.
    pub left_out: Vec<usize>,
    pub ending: Ending,
}

impl Blame {
    /// Returns all the actions that the answer names, in order.
    pub fn named(&self, case: &Case) -> Vec<usize> {
        let all = [self.sets.concat(), self.aggravating.clone()].concat();
        (0..case.actions.len()).filter(|action| all.contains(action)).collect()
    }
}

pub async fn find(case: &Case) -> Blame {
    let blame = minimal_causes(case).await;
    let Some(status) = &case.subject.outage else { return blame };
    let blamed = blame.sets.concat();
    let mut aggravating = Vec::new();
    for fault in case.present_faults() {
        if !blamed.contains(&fault) && is_counted(case, status, fault).await {
            aggravating.push(fault);
        }
    }
    if aggravating.is_empty() {
        return blame;
    }
    let mut left_out = if blamed.is_empty() { Vec::new() } else { blame.left_out.clone() };
    left_out.extend(&aggravating);
    let ending = Search::new(case).ending_without(&left_out).await;
    if ending.has_outcome && ending.status.as_ref().is_some_and(|other| other.headline == status.headline) {
        blame
    } else if blamed.is_empty() {
        // A run without any actions is in the same state, but for another reason.
        Blame { sets: vec![aggravating], aggravating: Vec::new(), left_out, ending }
    } else {
        Blame { aggravating, left_out, ending, ..blame }
    }
}

/// Whether the remedy undoes `fault`, or the status would have another headline or other evidence without it.
async fn is_counted(case: &Case, status: &Status, fault: usize) -> bool {
    let victim = case.actions[fault].victim();
    let undoes =
        |input: &Input| matches!(input, Input::Restart(node) | Input::Resume(node) if victim == Some(*node));
    if status.remedy.iter().any(undoes) {
        return true;
    }
    let Some(other) = replay::without(case, &[fault], fault).await.status else { return false };
    // The words also change if they merely take the victim as their example of a waiting client.
    let example = victim.filter(|node| other.unserved.contains(*node)).map(|node| &case.names[node.index()]);
    let differs = |words: &str, actual: &str| {
        words != actual && example.is_none_or(|name| !words.contains(name.as_str()))
    };
    differs(&other.headline, &status.headline)
        || victim.is_some() && differs(&other.evidence, &status.evidence)
}

async fn minimal_causes(case: &Case) -> Blame {
    let all = 0..case.actions.len();
    if matches!(case.subject.outcome, Outcome::Input) {
        let own = all.filter(|action| case.actions[*action].place() == case.subject.inputs.checked_sub(1));
        return Blame { sets: own.map(|action| vec![action]).collect(), ..Blame::default() };
    }
    let (repairs, faults): (Vec<_>, Vec<_>) = all.partition(|action| case.actions[*action].is_repair);
    let mut by_faults = Search::new(case).among(&faults).await;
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
    for (index, action) in case.actions.iter().enumerate().rev() {
        if !replay::had_status_before(case, index).await {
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
    /// The first trigger that was found. A passing outcome counts from there onwards.
    trigger: Option<usize>,
    /// The replays so far, by the actions that they lack and the action from which the outcome counts.
    tried: Vec<((Vec<usize>, usize), Ending)>,
}

impl<'a> Search<'a> {
    fn new(case: &'a Case) -> Self {
        Search { case, trigger: None, tried: Vec::new() }
    }

    async fn ending_without(&mut self, left_out: &[usize]) -> Ending {
        let left_out: Vec<_> = (0..self.case.actions.len()).filter(|it| left_out.contains(it)).collect();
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
                return blame;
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
    let is_command = |action: usize| matches!(case.actions[action].input(), Some(Input::Command { .. }));
    match &case.subject.outcome {
        // A script uses commands to choose who plays which role.
        _ if !earlier.is_readers && is_command(action) => true,
        // Damage can show long after the fault that did it.
        Outcome::Violation(_) | Outcome::MissedDeadline(_) => false,
        Outcome::State(ServiceState::Recovering, _) => earlier.at < trigger_at,
        // A node that has joined is among those that a later partition cuts off, but joining did no harm.
        Outcome::State(..) if is_command(action) && !is_command(trigger) => true,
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
