//! The parameters that an exercise adds to the link that explains its answer. They give a return URL and the
//! view to open.

use netsplit_engine::scenario::query;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

/// The part of a lab's page that illustrates an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// The stage, which shows the nodes.
    Stage,
    /// The space-time diagram.
    Diagram,
    /// One of the lab's own panels, by zero-based index.
    Panel(u8),
}

/// A visit from an exercise to a lab or to the board.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExerciseVisit {
    /// The URL of the exercise to return to.
    pub exercise: String,
    pub evidence: Evidence,
}

impl ExerciseVisit {
    /// Returns `address` with this visit appended as query parameters.
    pub fn added_to(&self, address: &str) -> String {
        let separator = if address.contains('?') { '&' } else { '?' };
        let show = match self.evidence {
            Evidence::Stage => String::new(),
            Evidence::Diagram => "&show=diagram".to_owned(),
            Evidence::Panel(index) => format!("&show={index}"),
        };
        format!(
            "{address}{separator}exercise={}{show}",
            utf8_percent_encode(&self.exercise, NON_ALPHANUMERIC)
        )
    }

    /// Parses the visit from `address`, if there is one. A return URL that doesn't point to an exercise is
    /// rejected.
    pub fn of(address: &str) -> Option<Self> {
        let value = |name: &str| query::value(address.split_once('?')?.1, name);
        let exercise = query::decoded(value("exercise")?).into_owned();
        let evidence = match value("show") {
            Some("diagram") => Evidence::Diagram,
            other => other.and_then(|index| index.parse().ok()).map_or(Evidence::Stage, Evidence::Panel),
        };
        (exercise.starts_with("#/practice") || exercise.starts_with("#/homework"))
            .then_some(ExerciseVisit { exercise, evidence })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_visit_survives_the_url_and_a_javascript_link_is_rejected() {
        for evidence in [Evidence::Stage, Evidence::Diagram, Evidence::Panel(1)] {
            let visit = ExerciseVisit { exercise: "#/practice/ring?level=2&seed=7".to_owned(), evidence };
            for address in ["#/m/AQRy", "#/board?bars=c1:0-4:x?1"] {
                assert_eq!(ExerciseVisit::of(&visit.added_to(address)).as_ref(), Some(&visit));
            }
        }
        assert_eq!(ExerciseVisit::of("#/m/AQRy?exercise=javascript%3Aalert(1)"), None);
    }
}
