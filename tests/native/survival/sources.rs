//! Checks the table in `what-the-labs-survive.md`, which compares each lab with what its source promises.

use super::rows::check_rows;
use super::{setup, survey_until};
use netsplit_catalogue::labs;
use netsplit_sim::ServiceState;
use netsplit_survival::{Finding, Kind, Outcome, Survey};
use netsplit_test_support::runs::on_all_cores;

const PROMISES: &str = include_str!("what-the-labs-survive.md");

/// Returns the columns *crashes*, *weak points*, *one node cut off* and *data loss*.
fn columns(survey: &Survey) -> [String; 4] {
    let of_kind = |kind: Kind| survey.findings().iter().filter(move |it| it.failure.kind == kind);
    let size = |finding: &Finding| finding.failure.sides[0].len();
    let servers = survey.cluster().servers.len();

    let fatal: Vec<_> = of_kind(Kind::Crash).filter(|it| !it.outcome.is_survived()).collect();
    // The table doesn't try every size of a large cluster.
    let first_fatal = fatal.first().map_or(usize::MAX, |it| size(it));
    let survived = of_kind(Kind::Crash).map(size).filter(|size| *size < first_fatal).max().unwrap_or(0);
    let tolerated = if servers == 0 { "–".to_owned() } else { survived.to_string() };
    let weak_points = fatal.iter().filter(|it| size(it) == 1);
    let weak_points: Vec<_> =
        weak_points.flat_map(|it| survey.cluster().names(&it.failure.sides[0])).collect();
    let weak_points = match weak_points.len() {
        0 => "none".to_owned(),
        count if count == servers && survey.cluster().services.is_empty() => "all".to_owned(),
        _ => weak_points.join(" "),
    };

    let cuts: Vec<_> =
        of_kind(Kind::Split).filter(|it| size(it) == 1).map(|it| service(&it.outcome)).collect();
    let worst_first = [ServiceState::Blocked, ServiceState::Partial, ServiceState::Working];
    let cut_off =
        worst_first.into_iter().find(|state| cuts.contains(state)).map_or("–", ServiceState::as_str);
    let is_data_lost = survey.findings().iter().any(|it| it.outcome.is_data_lost());
    [tolerated, weak_points, cut_off.to_owned(), if is_data_lost { "yes" } else { "no" }.to_owned()]
}

/// A degraded service counts as working.
fn service(outcome: &Outcome) -> ServiceState {
    if outcome.is_only_degraded() { ServiceState::Working } else { outcome.state }
}

/// Some sources promise only a minimum.
fn is_kept(promise: &str, found: &str) -> bool {
    match promise.strip_prefix("at least ") {
        Some(least) => found.parse::<u32>().ok() >= Some(least.parse().expect("a minimum is a number")),
        None => promise == found,
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn each_lab_survives_what_its_source_promises_and_has_true_rows() {
    let all = labs::all();
    on_all_cores(all.len() as u64, |index| {
        let lab = all[index as usize].about;
        let row = PROMISES.lines().find(|line| line.starts_with(&format!("| `{}` ", lab.id)));
        assert_eq!(row.is_some(), lab.no_table.is_empty(), "the table's row for {}", lab.id);
        let Some(row) = row else { return };

        let survey = survey_until(&setup(lab.id, &[], &[]), |_, _| false);
        check_rows(&survey);
        let found = columns(&survey);
        let mut pairs = row.split('|').skip(2).map(str::trim).zip(&found);
        assert!(pairs.all(|(promise, found)| is_kept(promise, found)), "found {found:?} for {row}");
    });
}
