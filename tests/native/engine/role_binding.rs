//! Tests that a scene's script follows the nodes' roles.

use netsplit_catalogue::labs;
use netsplit_engine::scenario::RoleBinding;
use netsplit_sim::{Input, Settings, When};

#[test]
fn the_script_kills_the_actual_leader_for_every_seed() {
    let lab = labs::all()[0];
    let scene = lab.scene("leader-dies").expect("it is there");
    let mut others = 0;
    for seed in 1..=30 {
        let cast = RoleBinding::new(lab, scene, &Settings::new(), seed).unwrap();
        let kill = cast.inputs.iter().find(|stamped| matches!(stamped.input, Input::Crash(_)));
        let Some((Input::Crash(node), when)) = kill.map(|it| (it.input.clone(), it.when)) else {
            panic!("nobody is killed")
        };
        let mut world = lab.build(&Settings::new(), seed).expect("the lab as it is");
        world.run(When::after_all_events_at(when.at), None);
        assert_eq!(world.frame().nodes[node.index()].glyph.role.id(), "leader", "seed {seed}");
        assert!(
            cast.inputs.iter().any(|stamped| stamped.input == Input::Restart(node)),
            "who died comes back: {seed}"
        );
        let name = &world.node_names()[node.index()];
        assert!(
            cast.describe("n1 leads and is killed.").starts_with(&format!("{name} leads")),
            "seed {seed}"
        );
        others += u32::from(name != "n1");
    }
    assert!(others > 10, "in most runs another than n1 leads");
}
