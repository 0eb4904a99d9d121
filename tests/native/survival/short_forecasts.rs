//! Tests that the table's shorter forecasts say what the page's do.

use super::{placed_in, setup};
use netsplit_engine::scenario::Scenario;
use netsplit_kit::script::{cut, kill};
use netsplit_sim::{Input, MS, NodeId, Outlook, ServiceState, Sim, When, might_be_recovering};
use netsplit_test_support::runs::lab;

/// Returns the world just after it has got `fault`, one second into its run.
fn struck(run: &Scenario, fault: &Input) -> Box<dyn Sim> {
    let mut world = lab(&run.lab).build(&run.settings, run.seed).expect("the settings are valid");
    Scenario { shown: When::after_all_events_at(1_000 * MS), ..run.clone() }.play(&mut *world, None);
    world.apply_input(fault, None).expect("the nodes exist");
    world
}

#[test]
fn a_forecast_that_seeks_no_remedy_finds_the_same_status() {
    let settings =
        [("like", "cassandra"), ("nodes", "4"), ("rate", "0")].map(|(key, it)| (key, it.to_owned()));
    let run = setup("quorum", &settings, &placed_in(&["East", "East", "West", "West"]));
    let split = cut(&[&[0, 1, 4].map(NodeId), &[2, 3, 5].map(NodeId)]);
    let link = cut(&[&[NodeId(0)], &[NodeId(2)]]);
    for (fault, state) in [(split, ServiceState::Partial), (link, ServiceState::Working)] {
        let world = struck(&run, &fault);
        let short = world.status_from(&mut Outlook::without_remedy(), true).expect("it has a service");
        assert_eq!(short.state, state);
        assert_eq!(Some(short), world.status_without_remedy());
    }
}

#[test]
fn the_first_round_of_requests_misses_no_recovery() {
    let run = setup("raft", &[("servers", "3".to_owned()), ("rate", "0".to_owned())], &[]);
    let mut recoveries = 0;
    for server in 0..3 {
        let world = struck(&run, &kill(NodeId(server)));
        let state = world.status_without_remedy().expect("it has a service").state;
        let might = might_be_recovering(world.service().expect("it has a service"));
        assert!(might || state == ServiceState::Working, "{state:?} after the crash of server {server}");
        recoveries += u32::from(state == ServiceState::Recovering);
    }
    assert_eq!(recoveries, 1);
    let healthy = struck(&run, &Input::HealAll);
    assert!(!might_be_recovering(healthy.service().expect("it has a service")));
}
