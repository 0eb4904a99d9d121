//! The table as a worker sends it, and how it differs from an earlier one.

use netsplit_catalogue::link;
use netsplit_sim::{Micros, ServiceState};
use netsplit_survival::{Survey, Table};
use netsplit_text::{t, tn};
use serde::{Deserialize, Serialize};

/// A few runs don't measure a time well, so it has changed only if it differs by this factor.
const NOTICEABLE_FACTOR: Micros = 2;

#[derive(Default, Deserialize, Serialize)]
pub struct Report {
    pub summary: String,
    pub sections: Vec<Section>,
    pub footnote: String,
    pub markdown: String,
    /// How many failures have been tried, and how many there are.
    pub progress: (usize, usize),
    pub is_complete: bool,
}

#[derive(Deserialize, Serialize)]
pub struct Section {
    pub heading: String,
    pub rows: Vec<Row>,
}

#[derive(Deserialize, Serialize)]
pub struct Row {
    pub label: String,
    pub verdict: String,
    pub reason: Option<String>,
    pub grade: Grade,
    /// The longest time for which requests were held up, in µs.
    interruption: Option<Micros>,
    /// The payload of a link to the worst run.
    pub run: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
pub enum Grade {
    Survived,
    Impaired,
    Failed,
}

/// How a row differs from the earlier table.
pub enum Change<'a> {
    New,
    /// Holds the earlier verdict.
    Was(&'a str),
}

impl Report {
    pub fn of(survey: &Survey) -> Self {
        let table = Table::of(survey);
        let section = |section: &netsplit_survival::Section| Section {
            heading: section.heading.to_owned(),
            rows: section.rows.iter().map(Row::of).collect(),
        };
        let failures = survey.groups().iter().map(|group| group.failures.len()).sum();
        Report {
            sections: table.sections.iter().map(section).collect(),
            markdown: table.to_markdown(),
            summary: table.summary,
            footnote: table.footnote,
            progress: (survey.findings().len(), failures),
            is_complete: survey.is_complete(),
        }
    }

    /// Says how a row of a later table differs from this one.
    pub fn change_to(&self, section: &Section, row: &Row) -> Option<Change<'_>> {
        let sections = self.sections.iter().filter(|old| old.heading == section.heading);
        match sections.flat_map(|old| &old.rows).find(|old| old.label == row.label) {
            Some(old) => old.differs_from(row).then_some(Change::Was(&old.verdict)),
            None => Some(Change::New),
        }
    }

    pub fn describe_changes_to(&self, later: &Report) -> String {
        let mut changed = 0_u64;
        let mut new = 0_u64;
        for section in &later.sections {
            for row in &section.rows {
                match self.change_to(section, row) {
                    Some(Change::Was(_)) => changed += 1,
                    Some(Change::New) => new += 1,
                    None => {}
                }
            }
        }
        let changes = match changed {
            0 => t!("No row has changed.").to_owned(),
            _ => {
                tn!(changed, "{n} row has changed.", "{n} rows have changed.")
            }
        };
        if new == 0 {
            changes
        } else {
            format!("{changes} {}", tn!(new, "{n} row is new.", "{n} rows are new."))
        }
    }
}

impl Row {
    fn of(row: &netsplit_survival::Row) -> Self {
        let outcome = &row.outcome;
        let grade = match outcome.state {
            _ if outcome.is_data_lost() || !outcome.violations.is_empty() => Grade::Failed,
            _ if outcome.is_survived() && !outcome.is_only_degraded() => Grade::Survived,
            ServiceState::Blocked | ServiceState::Violated => Grade::Failed,
            _ => Grade::Impaired,
        };
        Row {
            label: row.label.clone(),
            verdict: row.verdict.clone(),
            reason: row.reason.clone(),
            grade,
            interruption: outcome.interruption,
            run: link::encode(&outcome.scenario),
        }
    }

    fn differs_from(&self, other: &Row) -> bool {
        let are_both_survived = self.grade == Grade::Survived && other.grade == Grade::Survived;
        let is_noise = match self.interruption.zip(other.interruption) {
            Some((one, two)) => are_both_survived && one.max(two) < NOTICEABLE_FACTOR * one.min(two),
            None => false,
        };
        self.verdict != other.verdict && !is_noise
    }
}
