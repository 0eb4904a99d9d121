//! Tests the status that a program can supply.

use super::{lab, run, run_with};
use netsplit_playground::Program;
use netsplit_sim::{Input, NodeId, ServiceState};

#[test]
fn a_program_can_supply_its_status_or_leave_it_to_the_general_one() {
    let source = r#"export const nodes = 2;
        export const status = (all) => all.length < 2 && { state: "blocked", text: "No majority. Restart a node." };"#;
    assert_eq!(run(source, 10).status(), None);
    let status =
        run_with(source, &[(5, Input::Crash(NodeId(0)))], 10).status().expect("the program reports one");
    assert_eq!(
        (status.state, &*status.headline, &*status.detail),
        (ServiceState::Blocked, "No majority.", "Restart a node.")
    );
}

#[test]
fn a_faulty_status_does_not_stop_the_run() {
    for status in ["7", "() => 7", "() => ({ state: \"violated\" })", "() => null.state"] {
        let world = run(&format!("export const nodes = 2; export const status = {status};"), 10);
        assert!(world.status().is_none() && !world.is_stuck(), "{status}");
    }
}

#[test]
fn a_status_that_is_not_exported_gets_a_hint() {
    let source = r#"export const nodes = 2; const status = () => ({ state: "blocked", text: "No." });"#;
    let world = run(source, 10);
    assert!(world.status().is_none() && !world.is_stuck());
    let hint = Program::of(lab(source)).and_then(Program::picture_mistake).expect("there is a hint");
    assert!(hint.explanation().contains("`status` isn't exported"), "{hint}");
}
