//! The failures that one row stands for.

use super::{Row, verdict};
use crate::outcome::{Clients, Harm};
use crate::trial::Trial;
use crate::{Failure, Finding, Kind, Outcome};
use netsplit_sim::{NodeId, ServiceState, sentences};
use netsplit_text::t;
use std::rc::Rc;

/// A row names the failure that it plays only if that takes at most this many names.
const EXAMPLE_NAMES_MAX: usize = 3;

/// One failure, with some or all of its trials.
pub struct Case<'a> {
    pub failure: &'a Failure,
    pub trials: Vec<&'a Trial>,
    /// The worst of the trials.
    pub outcome: Outcome,
}

impl<'a> Case<'a> {
    /// Returns `None` if no trial is wanted.
    pub fn of(finding: &'a Finding, is_wanted: impl Fn(&Trial) -> bool) -> Option<Self> {
        let trials: Vec<_> = finding.trials.iter().filter(|trial| is_wanted(trial)).collect();
        let outcome = (!trials.is_empty()).then(|| Outcome::worst(trials.iter().map(|it| &it.outcome)))?;
        Some(Case { failure: &finding.failure, trials, outcome })
    }

    /// Makes a row for this failure alone. Those of `all` that end alike share their times, because a few runs would
    /// otherwise make one of two equal sites seem slower. The site of a `leader` that never changes has no equal.
    pub fn row_among(self, all: &[Case], leader: Option<NodeId>) -> Row {
        let own = Cases(vec![self]);
        let mut row = own.row(own.0[0].failure.label());
        let alike = all.iter().filter(|other| other.likeness(leader) == own.0[0].likeness(leader));
        let trials: Vec<&Trial> = alike.flat_map(|case| case.trials.iter().copied()).collect();
        row.verdict = verdict::verdict(&row.outcome, &row.played, &trials);
        row
    }

    /// Everything that a verdict says about a recovery, apart from its time, and whether the `leader` is hit.
    fn likeness(&self, leader: Option<NodeId>) -> (usize, bool, Harm, [bool; 3]) {
        let is_hit = |trial: &&Trial| trial.outcome.interruption.is_some();
        let loses_requests = self.trials.iter().any(|trial| trial.outcome.has_failed_at_first);
        let hits = [self.trials.iter().any(is_hit), self.trials.iter().all(is_hit), loses_requests];
        let victims = &self.failure.sides[0];
        (victims.len(), leader.is_some_and(|it| victims.contains(it)), self.outcome.harm, hits)
    }
}

/// At least one case.
pub struct Cases<'a>(pub Vec<Case<'a>>);

impl<'a> Cases<'a> {
    /// Joins those that have the same verdict, the mildest first.
    pub fn merge(mut all: Vec<Cases<'a>>) -> Vec<Cases<'a>> {
        all.sort_by_cached_key(Cases::class);
        all.dedup_by(|later, kept| {
            let is_alike = later.class() == kept.class();
            if is_alike {
                kept.0.append(&mut later.0);
            }
            is_alike
        });
        all
    }

    /// The verdict, but without the time that a recovery takes.
    fn class(&self) -> (Harm, String) {
        let worst = self.worst();
        // The verdict names the side if that tells the reader anything.
        let harm = if let Harm::OneSide(_) = worst.harm { Harm::OneSide(None) } else { worst.harm };
        (harm, verdict::verdict(&worst, self.0[0].failure, &[]))
    }

    fn worst(&self) -> Outcome {
        Outcome::worst(self.0.iter().map(|case| &case.outcome))
    }

    pub fn failures(&self) -> impl Iterator<Item = &'a Failure> {
        self.0.iter().map(|case| case.failure)
    }

    /// Returns the failure whose run the row plays.
    fn played(&self) -> &'a Failure {
        let evidence = self.worst().evidence;
        let case = self.0.iter().find(|case| Rc::ptr_eq(&case.outcome.evidence, &evidence));
        case.expect("the worst run is one of the cases'").failure
    }

    /// Names the failure whose run the row plays, if that is quickly done.
    pub fn example(&self) -> Option<String> {
        let played = self.played();
        (names_in(played) <= EXAMPLE_NAMES_MAX).then(|| played.label())
    }

    /// Makes a row whose label might stand for several failures, so that the reason has to say which one it is about.
    pub fn row(&self, label: String) -> Row {
        let mut row = self.row_with_example(label);
        row.reason = row.reason.map(|reason| self.attributed(reason));
        row
    }

    /// Makes a row whose label names the [`Cases::example`].
    pub fn row_with_example(&self, label: String) -> Row {
        let outcome = self.worst();
        let trials: Vec<&Trial> = self.0.iter().flat_map(|case| case.trials.iter().copied()).collect();
        Row {
            label,
            verdict: verdict::verdict(&outcome, self.played(), &trials),
            reason: reason(&outcome, self.played()),
            failures: self.failures().cloned().collect(),
            played: self.played().clone(),
            outcome,
        }
    }

    /// Says which failure a reason belongs to, unless all of them have it.
    fn attributed(&self, reason: String) -> String {
        let evidence = || self.0.iter().map(|case| &case.outcome.evidence);
        if self.0.len() == 1 || evidence().all(|it| it.brief_status == reason) {
            return reason;
        }
        let shortfall = self.worst().evidence.shortfall.by_lab;
        let is_worst = evidence().all(|it| it.shortfall.by_lab <= shortfall);
        let are_others_milder = is_worst && evidence().any(|it| it.shortfall.by_lab < shortfall);
        let is_named = self.named_sides().iter().all(|label| reason.contains(label));
        match (self.example().filter(|_| !is_named), are_others_milder) {
            (Some(example), true) => t!("At worst ({example}): {reason}", example, reason),
            (Some(example), false) => t!("For example ({example}): {reason}", example, reason),
            (None, true) => t!("At worst: {reason}", reason),
            (None, false) => t!("For example: {reason}", reason),
        }
    }

    /// Returns the labels of the sides that the played failure is named after.
    fn named_sides(&self) -> &'a [String] {
        let played = self.played();
        if played.kind == Kind::Link { &played.labels } else { &played.labels[..1] }
    }
}

/// Returns what the row's run shows of its verdict.
fn reason(outcome: &Outcome, failure: &Failure) -> Option<String> {
    let evidence = &outcome.evidence;
    let status = match outcome.harm {
        // The run that loses data can be a milder one in other respects.
        harm if harm != evidence.harm => "",
        // People expect harm from the loss of a whole service, and the status says what is missing now.
        Harm::None if failure.kind != Kind::ServiceLoss => "",
        // The verdict says it all, and the status would only be about a client that the table has moved.
        Harm::OneSide(_) if evidence.clients == Clients::Spread => "",
        _ => outcome.status(),
    };
    let are_others_served = failure.kind == Kind::Split
        && outcome.sides == [Some(ServiceState::Partial), Some(ServiceState::Working)];
    let clients = match evidence.clients {
        _ if status.is_empty() => "",
        Clients::OnLargerSide => t!("No client is among the nodes that are cut off."),
        Clients::Spread if are_others_served => t!("Only the clients that are cut off too are affected."),
        Clients::Spread | Clients::AtHome => "",
    };
    let reason = sentences(&[status, clients, evidence.damage.as_deref().unwrap_or_default()]);
    (!reason.is_empty()).then_some(reason)
}

/// Returns how many nodes a failure's label names.
pub fn names_in(failure: &Failure) -> usize {
    if failure.kind == Kind::Link { 2 } else { failure.sides[0].len() }
}
