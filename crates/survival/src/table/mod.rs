//! Merges the failures that end alike into rows, and sums them up.

mod summary;
mod verdict;

use crate::trial::{Trial, severity};
use crate::{Failure, Finding, Group, Kind, Outcome, Survey};
use netsplit_text::{t, tn};

/// A row lists at most this many failures by name.
const LISTED_MAX: usize = 3;

/// What a survey has found so far, in words. A group appears once all of its failures have been tried.
#[derive(Clone, Debug)]
pub struct Table {
    pub summary: String,
    pub sections: Vec<Section>,
    /// Says whether acknowledged data was lost, and in how many runs we looked.
    pub footnote: String,
}

#[derive(Clone, Debug)]
pub struct Section {
    pub kind: Kind,
    pub heading: &'static str,
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug)]
pub struct Row {
    /// The failures that the row stands for, such as `Any 2 nodes`.
    pub label: String,
    /// How they end, such as `back in about 300 ms`.
    pub verdict: String,
    /// The worst of them, with the run to watch.
    pub outcome: Outcome,
}

impl Table {
    pub fn of(survey: &Survey) -> Self {
        let mut sections: Vec<Section> = Vec::new();
        for (group, findings) in complete_groups(survey) {
            let rows = rows(group, &findings);
            match sections.last_mut().filter(|section| section.kind == group.kind) {
                Some(section) => section.rows.extend(rows),
                None => sections.push(Section { kind: group.kind, heading: heading(group.kind), rows }),
            }
        }
        Table { summary: summary::summary(survey), sections, footnote: summary::footnote(survey) }
    }
}

fn complete_groups(survey: &Survey) -> impl Iterator<Item = (&Group, Vec<&Finding>)> {
    let all = survey.groups().iter().enumerate();
    all.map(|(index, group)| (group, survey.findings_in(index).collect::<Vec<_>>()))
        .filter(|(group, findings)| findings.len() == group.failures.len())
}

fn heading(kind: Kind) -> &'static str {
    match kind {
        Kind::Crash => t!("Nodes crash"),
        Kind::SiteLoss => t!("A site fails"),
        Kind::SiteSplit => t!("The network splits between sites"),
        Kind::Split => t!("Nodes are cut off from the others"),
        Kind::Link => t!("One link fails"),
    }
}

/// Failures with some or all of their trials, which make one row.
struct Cases<'a> {
    failures: Vec<&'a Failure>,
    trials: Vec<&'a Trial>,
}

impl<'a> Cases<'a> {
    fn of(finding: &'a Finding, is_wanted: impl Fn(&Trial) -> bool) -> Self {
        let trials = finding.trials.iter().filter(|trial| is_wanted(trial)).collect();
        Cases { failures: vec![&finding.failure], trials }
    }

    fn worst(&self) -> Outcome {
        Outcome::worst(self.trials.iter().map(|trial| &trial.outcome))
    }

    /// What has to be equal for two failures to share a row.
    fn class(&self) -> (u8, bool) {
        let worst = self.worst();
        (severity(worst.state), worst.is_data_lost())
    }

    /// Joins the cases of each class, the mildest first.
    fn merge(mut all: Vec<Cases<'a>>) -> Vec<Cases<'a>> {
        all.retain(|cases| !cases.trials.is_empty());
        all.sort_by_cached_key(Cases::class);
        all.dedup_by(|later, kept| {
            let is_alike = later.class() == kept.class();
            if is_alike {
                kept.failures.append(&mut later.failures);
                kept.trials.append(&mut later.trials);
            }
            is_alike
        });
        all
    }

    fn row(&self, label: String) -> Row {
        let outcome = self.worst();
        Row { label, verdict: verdict::verdict(&outcome, &self.failures, &self.trials), outcome }
    }
}

fn rows(group: &Group, findings: &[&Finding]) -> Vec<Row> {
    let cases =
        |is_wanted: fn(&Trial) -> bool| findings.iter().map(move |finding| Cases::of(finding, is_wanted));
    if matches!(group.kind, Kind::SiteLoss | Kind::SiteSplit) {
        return cases(|_| true).map(|cases| cases.row(cases.failures[0].label())).collect();
    }

    // Which node leads depends on the seed, so the leader's row takes its trials from several failures.
    let leaders = Cases {
        failures: Vec::new(),
        trials: cases(|trial| trial.leader.is_some()).flat_map(|cases| cases.trials).collect(),
    };
    let leader = leaders.trials.first().and_then(|trial| trial.leader);
    let others = Cases::merge(cases(|trial| trial.leader.is_none()).collect());
    let label = |cases: &Cases| match (others.len(), leader) {
        (1, Some(_)) if !group.is_sample => t!("Any other node").to_owned(),
        (1, _) if group.failures.len() > 1 => label_of_all(group),
        _ => label_of_some(&cases.failures, group),
    };
    let first = leader.map(|role| leaders.row(t!("The {role}", role)));
    first.into_iter().chain(others.iter().map(|cases| cases.row(label(cases)))).collect()
}

fn label_of_all(group: &Group) -> String {
    let size = group.size as u64;
    let count = group.failures.len();
    match (group.kind, group.is_sample) {
        (Kind::Link, false) => t!("Any link").to_owned(),
        (Kind::Link, true) => t!("Any link in a sample of {count}", count),
        (_, false) => tn!(size, "Any node", "Any {size} nodes", size),
        (_, true) => {
            tn!(size, "One node, in a sample of {count}", "{size} nodes, in a sample of {count}", size, count)
        }
    }
}

fn label_of_some(failures: &[&Failure], group: &Group) -> String {
    let labels: Vec<String> = failures.iter().map(|failure| failure.label()).collect();
    let is_single = failures[0].sole_victim().is_some();
    let count = labels.len();
    let total = group.failures.len();
    let example = &labels[0];
    if group.is_sample {
        t!("{example}, and others like it ({count} in a sample of {total})", example, count, total)
    } else if is_single {
        labels.join(", ")
    } else if count <= LISTED_MAX {
        labels.join("; ")
    } else {
        t!("{example}, and others like it ({count} of {total})", example, count, total)
    }
}
