//! What every row of every table must keep.

use netsplit_catalogue::link;
use netsplit_engine::status::service_status;
use netsplit_sim::{Input, NodeId, NodeSet, ServiceState, Sim, System};
use netsplit_survival::{Finding, Kind, Outcome, Row, Survey, Table};
use netsplit_test_support::runs::lab;

/// For the verdicts that begin with these words, what no reason may say.
const CONTRADICTIONS: [(&[&str], &[&str]); 3] = [
    (
        &["is degraded", "works on both sides"],
        &[
            "Unavailable",
            "Partly",
            "only to",
            "requests fail",
            "request fails",
            "can fail",
            "can't read",
            "can't write",
        ],
    ),
    (
        &["works only"],
        &["Unavailable", "Every request fails", "Every new order fails", "No writes", "Available, "],
    ),
    (&["stops"], &["Available", "Partly", "still work", "succeed"]),
];

pub fn check_rows(survey: &Survey) {
    for section in Table::of(survey).sections {
        for row in &section.rows {
            check_run(row, &survey.cluster().clients);
            check_words(row);
        }
        let complete = |finding: &&Finding| finding.group < survey.complete_group_count();
        let findings = survey.findings().iter().filter(complete);
        for finding in findings.filter(|finding| finding.failure.kind == section.kind) {
            check_verdict(finding, &section.rows);
        }
    }
}

/// What a verdict says, apart from the time of a recovery.
fn verdict_of(outcome: &Outcome) -> (ServiceState, bool, bool) {
    let state = if outcome.state == ServiceState::Finished { ServiceState::Working } else { outcome.state };
    (state, outcome.is_only_degraded(), outcome.is_data_lost())
}

fn check_verdict(finding: &Finding, rows: &[Row]) {
    let Finding { failure, outcome, .. } = finding;
    let own: Vec<&Row> = rows.iter().filter(|row| row.failures.contains(failure)).collect();
    let context = format!("{:?} in {}", failure.actions, link::encode(&outcome.scenario));
    assert!(!own.is_empty(), "no row has {context}");
    // A row about the leader is about that role, whichever node had it in a run.
    let is_about_role = |row: &&Row| ["The ", "A link "].iter().any(|start| row.label.starts_with(start));
    if !own.iter().any(is_about_role) {
        assert_eq!(own.len(), 1, "{context}");
        assert_eq!(verdict_of(&own[0].outcome), verdict_of(outcome), "{}: {context}", own[0].label);
    }
    if !outcome.is_survived() {
        assert!(own.iter().any(|row| !row.outcome.is_survived()), "the rows hide {context}");
    }
}

fn check_run(row: &Row, clients: &[NodeId]) {
    let run = link::decode(&link::encode(&row.outcome.scenario)).expect("the link opens");
    let context = format!("{} in {}", row.label, link::encode(&run));
    let inputs = || run.inputs.iter().map(|timed| &timed.input);
    assert!(row.failures.contains(&row.played), "{context}");
    if let [victims] = &row.played.sides[..] {
        let crashed = inputs().filter_map(|it| if let Input::Crash(node) = it { Some(*node) } else { None });
        // Some labs restart a client to make it drop a request that is stuck.
        assert_eq!(
            &crashed.filter(|node| !clients.contains(node)).collect::<NodeSet>(),
            victims,
            "{context}"
        );
    } else {
        let is_the_cut = |input: &Input| {
            let Input::Cut { sides, .. } = input else { return false };
            row.played.sides.iter().zip(sides).all(|(named, cut)| named.iter().all(|it| cut.contains(it)))
        };
        assert!(inputs().any(is_the_cut), "{context}");
    }
    if let Some((_, example)) = row.label.split_once(", such as ") {
        let named =
            if row.played.kind == Kind::Link { &row.played.labels[..] } else { &row.played.labels[..1] };
        assert_eq!(example, named.join(" and "), "{context}");
    }

    let Some(reason) = &row.reason else { return };
    let mut world = lab(&run.lab).build(&run.settings, run.seed).expect("the settings are valid");
    run.play(&mut *world, None);
    assert!(sentences_of(&*world).iter().any(|it| reason.contains(it)), "“{reason}” isn't about {context}");
}

/// Returns what the page can say about the run's present instant.
fn sentences_of(world: &dyn Sim) -> Vec<String> {
    let violations = world.verdicts().into_iter().filter_map(|verdict| verdict.violation);
    let mut all: Vec<String> = violations.map(|it| it.line.plain_text(&world.node_titles())).collect();
    all.extend(world.service().and_then(System::discarded));
    all.push(service_status(world).text());
    all
}

fn check_words(row: &Row) {
    let Some(reason) = &row.reason else { return };
    for (verdicts, denials) in CONTRADICTIONS {
        if verdicts.iter().any(|verdict| row.verdict.starts_with(verdict)) {
            let denial = denials.iter().find(|denial| reason.contains(**denial));
            assert_eq!(denial, None, "{}: {}. {reason}", row.label, row.verdict);
        }
    }
}
