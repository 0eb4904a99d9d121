//! Merges the failures that end alike into rows, and sums them up.

mod cases;
mod markdown;
mod summary;
mod verdict;

use crate::trial::Roles;
use crate::{Failure, Finding, Group, Kind, Outcome, Survey};
use cases::{Case, Cases, names_in};
use netsplit_sim::NodeId;
use netsplit_text::{t, tn};

/// A row's label names at most this many nodes.
const NAMES_MAX: usize = 8;

/// What a survey has found so far, in words. A group appears once all of its failures have been tried.
#[derive(Clone, Debug)]
pub struct Table {
    pub summary: String,
    pub sections: Vec<Section>,
    /// Says whether acknowledged data was lost, in how many runs we looked, and what the lab simplifies.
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
    /// How each of them ends, such as `back in about 300 ms`.
    pub verdict: String,
    /// What the run to watch shows of the verdict, in the lab's own words.
    pub reason: Option<String>,
    /// If the row is about the leader, these are the failures that hit it in some of their runs.
    pub failures: Vec<Failure>,
    /// The failure in the run to watch.
    pub played: Failure,
    /// The worst of the failures' outcomes, with the run to watch.
    pub outcome: Outcome,
}

impl Table {
    pub fn of(survey: &Survey) -> Self {
        let mut sections: Vec<Section> = Vec::new();
        let leader = survey.constant_leader().map(|(leader, _)| leader);
        for (group, findings) in complete_groups(survey) {
            let rows = rows(group, &findings, leader);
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
        Kind::ServiceLoss => t!("A whole replicated service fails"),
        Kind::SiteLoss => t!("A site fails"),
        Kind::SiteSplit => t!("The network splits between sites"),
        Kind::Split => t!("Nodes are cut off from the others"),
        Kind::Link => t!("One link fails"),
    }
}

fn rows(group: &Group, findings: &[&Finding], leader: Option<NodeId>) -> Vec<Row> {
    if matches!(group.kind, Kind::ServiceLoss | Kind::SiteLoss | Kind::SiteSplit) {
        let all = cases(findings, None);
        return cases(findings, None).into_iter().map(|case| case.row_among(&all, leader)).collect();
    }
    let mut rows = rows_of_leader(findings);
    let mut others = Cases::merge(cases(findings, None).into_iter().map(|case| Cases(vec![case])).collect());
    // If all other rows can name their failures, the largest one comes last and stands for the rest.
    let largest = (0..others.len()).max_by_key(|index| others[*index].0.len());
    let rest = largest.filter(|largest| {
        let are_others_named = others.iter().enumerate().all(|(index, it)| index == *largest || is_short(it));
        are_others_named && (others[*largest].0.len() > 1 || !is_short(&others[*largest]))
    });
    let rest = rest.map(|index| others.remove(index));
    rows.extend(others.iter().map(|cases| row_of_some(cases, group)));
    let follows_others = !rows.is_empty() || group.is_pruned;
    rows.extend(rest.map(|cases| cases.row(label_of_rest(group, follows_others))));
    rows
}

/// Returns each failure with the trials in which it hit these roles, or in which it didn't single out the leader.
fn cases<'a>(findings: &[&'a Finding], roles: Option<Roles>) -> Vec<Case<'a>> {
    findings.iter().filter_map(|finding| Case::of(finding, |trial| trial.roles == roles)).collect()
}

/// Which node leads depends on the seed, so these rows take their trials from several failures.
fn rows_of_leader(findings: &[&Finding]) -> Vec<Row> {
    let mut all_roles = Vec::new();
    for roles in findings.iter().flat_map(|finding| &finding.trials).filter_map(|trial| trial.roles) {
        if !all_roles.contains(&roles) {
            all_roles.push(roles);
        }
    }
    let by_roles = || all_roles.iter().map(|roles| Cases(cases_of_roles(findings, *roles)));
    if let [alike] = &Cases::merge(by_roles().collect())[..] {
        let Roles { leader: role, peer } = all_roles[0];
        let label = if peer.is_some() { t!("A link to the {role}", role) } else { t!("The {role}", role) };
        return vec![alike.row(label)];
    }
    by_roles().zip(&all_roles).map(|(cases, roles)| cases.row(label_of_roles(*roles))).collect()
}

/// A node can matter more than the other leaders for a reason of its own, as when all clients are in its site. Its own
/// row says so, and it mustn't speak for the role.
fn cases_of_roles<'a>(findings: &[&'a Finding], roles: Roles) -> Vec<Case<'a>> {
    let without_role = cases(findings, None);
    let mut with_role = cases(findings, Some(roles));
    let mildest = with_role.iter().map(|case| case.outcome.harm).min();
    with_role.retain(|Case { failure, outcome, .. }| {
        let is_as_bad = |other: &Case| other.failure == *failure && other.outcome.harm >= outcome.harm;
        Some(outcome.harm) == mildest || outcome.is_data_lost() || !without_role.iter().any(is_as_bad)
    });
    with_role
}

fn label_of_roles(Roles { leader, peer }: Roles) -> String {
    match peer {
        Some(peer) => t!("A link between {leader} and {peer}", leader, peer),
        None => t!("The {role}", role = leader),
    }
}

/// Whether a label has room for all the failures.
fn is_short(cases: &Cases) -> bool {
    let names = names_in(cases.0[0].failure);
    names * cases.0.len() <= if names == 1 { NAMES_MAX } else { NAMES_MAX / 2 }
}

fn label_of_rest(group: &Group, follows_others: bool) -> String {
    let size = group.size as u64;
    let count = group.failures.len();
    match (group.kind == Kind::Link, group.is_sample, follows_others) {
        (true, false, false) => t!("Any link").to_owned(),
        (true, false, true) => t!("Any other link").to_owned(),
        (false, false, false) => tn!(size, "Any node", "Any {n} nodes"),
        (false, false, true) => tn!(size, "Any other node", "Any other {n} nodes"),
        (_, true, false) => t!("{failures} (a sample of {count})", failures = noun(group), count),
        (_, true, true) => {
            t!("{failures} (all others in a sample of {count})", failures = noun(group), count)
        }
    }
}

fn row_of_some(cases: &Cases, group: &Group) -> Row {
    if is_short(cases) {
        let labels: Vec<String> = cases.failures().map(Failure::label).collect();
        return cases.row(labels.join(if names_in(cases.0[0].failure) == 1 { ", " } else { "; " }));
    }
    let failures = noun(group);
    let count = cases.0.len();
    let total = group.failures.len();
    let share = if group.is_sample {
        t!("{failures} ({count} in a sample of {total})", failures, count, total)
    } else {
        t!("{failures} ({count} of {total})", failures, count, total)
    };
    match cases.example() {
        Some(example) => cases.row_with_example(t!("{share}, such as {example}", share, example)),
        None => cases.row(share),
    }
}

fn noun(group: &Group) -> String {
    if group.kind == Kind::Link {
        return t!("Links").to_owned();
    }
    tn!(group.size as u64, "Single nodes", "Sets of {n} nodes")
}
