//! A saved file or an author's folder has the code that draws a swarm only if one of its labs can become one.

use netsplit_catalogue::labs;
use netsplit_engine::lab::{Lab, Settings};
use netsplit_sim::{SWARM_THRESHOLD, Unit};

const CONTENTS: &str = "static/scripts/save/contents.js";

/// Raises each setting that adds nodes to its maximum, and returns the number of nodes.
fn most_nodes(lab: &Lab) -> usize {
    let count = |settings: &Settings| lab.build(settings, 1).map_or(0, |world| world.node_names().len());
    let mut largest = Settings::new();
    for param in lab.params().filter(|param| !param.live && param.unit == Unit::Count) {
        let mut raised = largest.clone();
        raised.set(param.key, param.max);
        if count(&raised) > count(&largest) {
            largest = raised;
        }
    }
    count(&largest)
}

#[test]
fn every_lab_that_can_become_a_swarm_is_saved_with_the_code_for_that() {
    let script = std::fs::read_to_string(netsplit_lab_folders::root().join(CONTENTS)).expect("it exists");
    let list = script.lines().find(|line| line.starts_with("const SWARM_LABS")).expect("it has the list");
    let mut wrong = labs::all();
    wrong
        .retain(|lab| (most_nodes(lab) > SWARM_THRESHOLD) != list.contains(&format!("\"{}\"", lab.about.id)));
    assert!(wrong.is_empty(), "add these to SWARM_LABS in {CONTENTS}, or remove them: {wrong:?}");
}
