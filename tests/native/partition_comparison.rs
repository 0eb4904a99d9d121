//! Tests for `netsplit split` and the `#/split` page, both of which show how each replication strategy
//! handles the same partition.

use netsplit_catalogue::partition_comparison::{
    Answer, ONE, PartitionResult, STRATEGIES, Strategy, WritesOutcome,
};
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{file, resolve};
use netsplit_checkers::clients::judge_operations;
use netsplit_engine::scenario::Scenario;
use netsplit_kit::model::Model;
use netsplit_sim::{MS, PropertyStatus, When};

fn table(seed: u64) -> Vec<(&'static Strategy, PartitionResult)> {
    STRATEGIES.iter().map(|way| (way, way.run(seed).expect("natively every lab is there"))).collect()
}

/// Checks whether the client history of a scenario's first ten seconds is linearizable.
fn linearizability(scenario: Scenario) -> PropertyStatus {
    let mut world =
        resolve::check(&scenario).expect("it is valid").build(&scenario.settings, scenario.seed).unwrap();
    Scenario { shown: When::after_all_events_at(10_000 * MS), ..scenario }.play(&mut *world, None);
    judge_operations(world.client_operations(), Model::KeyValue, 100_000).standing
}

#[test]
fn each_strategy_has_the_expected_partition_outcome_for_20_seeds() {
    for (way, borne) in (1..=20).flat_map(table) {
        let linearizable =
            ["Wait for all servers", "From head to tail", "Leader and majority", "Wait for a majority"]
                .contains(&way.name);
        assert_eq!(borne.counterexample.is_none(), linearizable, "{way:?}: {borne:?}");
        // Gilbert and Lynch 2002, theorem 1.
        let available = [borne.alone, borne.others].iter().all(|answer| matches!(answer, Answer::Done(_)));
        assert!(!(available && linearizable), "{way:?}: {borne:?}");
        assert_eq!(
            matches!(borne.left, WritesOutcome::Lost(_)),
            way.name == "Last write wins",
            "{way:?}: {borne:?}"
        );
        assert!(matches!(borne.calm, Answer::Done(_)), "{way:?}: {borne:?}");
    }
}

#[test]
fn a_replaced_primary_returns_stale_data() {
    let scenario = file::read(include_str!("../cases/split-primary-read.json")).expect("it is a scenario");
    assert_eq!(linearizability(scenario), PropertyStatus::Violated);
    assert!(
        table(1).iter().any(|(way, borne)| way.lab == "primary-backup" && borne.counterexample.is_some())
    );
}

#[test]
fn kafka_stores_the_minoritys_record_only_after_healing() {
    let (_, borne) = table(1).into_iter().find(|(way, _)| way.lab == "isr").expect("it has a row");
    assert!(matches!((borne.alone, borne.others), (Answer::DoneAfterwards(_), Answer::Done(_))), "{borne:?}");
    assert_eq!(borne.value, ONE);
}

#[test]
fn scenarios_are_valid_and_counterexamples_except_kafkas_are_not_linearizable() {
    for (way, borne) in table(1) {
        assert_eq!(way.scenario(1).map(|scenario| resolve::check(&scenario).is_ok()), Some(true), "{way:?}");
        let Some(address) = borne.counterexample else { continue };
        let Ok(Route::Lab(scenario)) = route::parse(&address) else { panic!("{address}") };
        // Kafka's consumers record no operations.
        assert!(way.lab == "isr" || linearizability(*scenario) == PropertyStatus::Violated, "{way:?}");
    }
}
