//! Tests that our short timeouts decide nothing, in the table or on the stage.

use super::{setup, survey_until};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::status::service_status_without_remedy;
use netsplit_sim::{MS, ServiceState, Sim, When};
use netsplit_survival::{Finding, Kind, prepared};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::{assert_says, lab, on_all_cores};

/// Returns a cluster whose first three nodes are in sites that are `distance` ms apart.
fn spread_out(id: &str, settings: &str, distance: u64) -> Scenario {
    in_three_sites(id, settings, distance, 3)
}

/// Deals the first `count` nodes out to sites that are `distance` ms apart.
fn in_three_sites(id: &str, settings: &str, distance: u64, count: usize) -> Scenario {
    let pairs = settings.split_whitespace().filter_map(|setting| setting.split_once('='));
    let settings: Vec<_> = pairs.map(|(key, value)| (key, value.to_owned())).collect();
    let world = lab(id).build(&setup(id, &settings, &[]).settings, 1).expect("the settings are valid");
    let sites = ["Virginia", "Frankfurt", "Singapore"];
    let placed = world.node_names().iter().take(count).zip(sites.iter().cycle());
    let mut lines: Vec<String> = placed.map(|(name, site)| format!("given {name} site={site}")).collect();
    for from in sites {
        let others = sites.iter().filter(|to| **to != from);
        lines.extend(
            others.map(|to| format!("slow from={from} to={to} min={} max={distance}", distance - 10)),
        );
    }
    setup(id, &settings, &lines)
}

fn on_stage(run: &Scenario, until_ms: u64) -> Box<dyn Sim> {
    let mut world = lab(&run.lab).build(&run.settings, run.seed).expect("the settings are valid");
    Scenario { shown: When::after_all_events_at(until_ms * MS), ..run.clone() }.play(&mut *world, None);
    world
}

fn in_ms<const N: usize>(world: &dyn Sim, keys: [&str; N]) -> [i64; N] {
    keys.map(|key| world.setting(key).expect("the lab has this setting") / 1_000)
}

/// Returns the world that the link of the table's first failure opens.
fn first_link(setup: &Scenario) -> Box<dyn Sim> {
    let survey = survey_until(setup, |_, _| true);
    on_stage(&survey.findings()[0].outcome.scenario, 0)
}

#[test]
fn a_products_table_writes_the_products_timeouts_into_its_links() {
    let products = [
        ("raft", "like=etcd", "timeout_min", 1_000),
        ("zab", "like=zookeeper", "timeout_min", 10_000),
        ("replica-sets", "", "timeout", 10_000),
        ("isr", "like=kafka", "session_timeout", 9_000),
        ("quorum", "like=cassandra", "patience", 2_000),
    ];
    for (id, settings, key, ms) in products {
        let setup = spread_out(id, settings, 150);
        let world = first_link(&setup);
        assert_eq!(in_ms(&*world, [key]), [ms], "{id}");
        assert!(
            !world.setting_warnings().concat().contains("longer than usual"),
            "{id} leaves one to the stage"
        );
        let once = prepared(lab(id), &setup).expect("the settings are valid");
        assert_eq!(prepared(lab(id), &once), Ok(once.clone()), "{id}");
    }
}

#[test]
fn a_timeout_that_was_set_wins_and_keeps_its_heartbeat_in_proportion() {
    let world = first_link(&spread_out("replica-sets", "timeout=1000", 20));
    assert_eq!(in_ms(&*world, ["timeout", "heartbeat", "client_timeout"]), [1_000, 200, 2_000]);
    let world = on_stage(&spread_out("raft", "timeout_max=300", 150), 0);
    assert_eq!(
        in_ms(&*world, ["heartbeat", "timeout_min", "timeout_max", "client_timeout"]),
        [50, 150, 300, 4_000]
    );
}

#[test]
fn the_stage_lengthens_its_timeouts_only_for_distant_sites_and_says_so() {
    let near = on_stage(&spread_out("raft", "", 40), 0);
    assert_eq!(in_ms(&*near, ["timeout_min"]), [150]);
    assert_eq!(near.setting_warnings(), [""; 0]);
    let far = on_stage(&spread_out("raft", "", 150), 0);
    assert_eq!(in_ms(&*far, ["timeout_min"]), [1_200]);
    assert_says(&far.setting_warnings().concat(), &["Timeouts are longer than usual"]);
}

#[test]
fn distant_sites_do_not_stop_a_healthy_cluster_on_the_stage() {
    let clusters = [
        ("raft", "like=etcd servers=3"),
        ("zab", "like=zookeeper servers=3"),
        ("replica-sets", ""),
        ("isr", "like=kafka min_insync_replicas=3"),
        ("quorum", "like=cassandra nodes=3 placement=spread read_level=ALL write_level=ALL"),
        ("multi-paxos", "servers=3"),
        ("pbft", ""),
        ("primary-backup", ""),
        ("chain", ""),
    ];
    for (id, settings) in clusters {
        let status = service_status_without_remedy(&*on_stage(&spread_out(id, settings, 150), 6_000));
        assert_eq!(status.state, ServiceState::Working, "{id}: {}", status.text());
    }
}

#[test]
fn a_distance_does_not_depose_the_first_primary() {
    for seed in 1..=20 {
        let world = on_stage(&Scenario { seed, ..spread_out("replica-sets", "", 150) }, 6_000);
        let term = world.frame().nodes[0].glyph.epoch.map(|term| term.number);
        assert_eq!(term, Some(1), "seed {seed}");
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_lab_has_the_same_verdicts_however_far_apart_its_sites_are() {
    // Paxos chooses only once. Over long distances that takes longer, so a learner can be cut off before it has learnt.
    let labs =
        ["raft", "pbft", "primary-backup", "multi-paxos", "zab", "chain", "quorum", "isr", "elections"];
    on_all_cores(effort(3, labs.len() as u64), |nth| {
        let id = labs[nth as usize % labs.len()];
        let verdicts = |distance| {
            let survey = survey_until(&spread_out(id, "", distance), |kind, _| kind == Kind::Split);
            let findings = survey.findings().iter();
            findings.map(|it| (it.failure.actions.clone(), it.outcome.state)).collect::<Vec<_>>()
        };
        assert_eq!(verdicts(150), verdicts(20), "{id}");
    });
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn no_verdict_depends_on_the_distance_when_every_node_is_in_a_site() {
    let labs = ["tracing", "crdt"];
    on_all_cores(labs.len() as u64, |nth| {
        let id = labs[nth as usize % labs.len()];
        let verdicts = |distance| {
            let survey = survey_until(&in_three_sites(id, "", distance, usize::MAX), |_, _| false);
            let verdict = |Finding { failure, outcome, .. }: &Finding| {
                let is_stopped = outcome.state == ServiceState::Blocked;
                (failure.actions.clone(), is_stopped, outcome.is_only_degraded(), outcome.is_survived())
            };
            survey.findings().iter().map(verdict).collect::<Vec<_>>()
        };
        assert_eq!(verdicts(150), verdicts(20), "{id}");
    });
}
