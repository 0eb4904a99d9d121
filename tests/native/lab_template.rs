//! Checks that the template lab for `cargo xtask new-lab` compiles as a real lab would, and that its scenes
//! behave as described.

use alternating_bit::lab::{ABOUT, FACTORY};
use netsplit_sim::{Input, NodeId, ServiceState, Setting, When};

#[path = "../../examples/lab/mod.rs"]
pub mod alternating_bit;

#[test]
fn the_sample_lab_violates_a_property_only_in_its_bug_scenes() {
    for scene in ABOUT.scenes {
        let settings: Vec<_> = scene.settings.iter().map(Setting::to_pair).collect();
        let mut world = (FACTORY.build)(&settings, scene.seed).expect("its settings are valid");
        for (at, input) in (scene.script)() {
            world.run(When::after_all_events_at(at), None);
            world.apply_input(&input, None).expect("its inputs are valid");
        }
        world.run(When::after_all_events_at(scene.until), None);
        assert_eq!(world.violation_count() > 0, scene.id.ends_with("-bug"), "{}", scene.id);
    }
}

#[test]
fn the_sample_status_names_the_restart_that_unblocks_the_transfer() {
    let mut world = (FACTORY.build)(&[], 1).expect("the defaults are valid");
    assert_eq!(world.status().map(|status| status.state), Some(ServiceState::Working));
    world.apply_input(&Input::Crash(NodeId(1)), None).expect("the receiver exists");
    let status = world.status().expect("the sample has a status");
    assert_eq!((status.state, status.remedy), (ServiceState::Blocked, vec![Input::Restart(NodeId(1))]));
}
