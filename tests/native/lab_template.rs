//! Checks that the template for `cargo xtask new-lab` compiles, passes its own test and works without further files.

#[path = "../../examples/lab/tests.rs"]
mod own_tests;
#[path = "../../examples/lab/mod.rs"]
mod token_ring;

use netsplit_draw::stage::arrange::{LayoutRequest, Viewport};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::static_figure::INSETS;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::status::status_of;
use netsplit_harness::{Explorer, Faults};
use netsplit_lab_folders::{LabFolder, root};
use netsplit_lab_text::LabText;
use netsplit_sim::{Part, ServiceState, Settings};
use netsplit_test_kit::replay::typed;
use netsplit_test_kit::{LazyLab, lab_from_text};
use token_ring::lab::{CODE, FACTORY, Protocol};

static LAB: LazyLab = LazyLab::new(|| {
    let path = root().join("examples/lab");
    let folder = LabFolder { id: "token-ring".to_owned(), name: "token_ring".to_owned(), path };
    let text = LabText::read(&folder).unwrap_or_else(|why| panic!("{why}"));
    lab_from_text(&text, &CODE, &FACTORY).with_composition(include_str!("../../examples/lab/composition.txt"))
});

#[test]
fn the_property_holds_within_the_fault_model_but_not_if_disks_are_wiped() {
    let explorer = || Explorer::of::<Protocol>().schedules(200);
    explorer().faults(CODE.fault_model.tolerated).assert_holds();
    let run = explorer().faults(|_| Faults { wipe: true, ..Faults::ALL }).find();
    assert_eq!(run.expect("a wipe can create a second token").violated(), ["Mutual Exclusion"]);
}

#[test]
fn the_default_picture_shows_each_nodes_fields() {
    let picture = typed(&LAB, "", "0 kill n2", 10).picture();
    let text = |part: &Part| match part {
        Part::Row(row) => format!("{}: {}", row.name, row.value),
        other => panic!("{other:?} isn't a row"),
    };
    let rows = |node: usize| picture.cards[node].parts.iter().map(text).collect::<Vec<_>>();
    assert_eq!(rows(0), ["has token: yes", "pass: 0", "retries: 0"]);
    assert_eq!(rows(1), ["has token: no", "pass: 0", "retries: –"]);
}

#[test]
fn the_stage_follows_the_templates_composition() {
    let player = Player::new(Setup::new(&LAB, Settings::new(), 1)).expect("the lab has no settings");
    let moment = player.moment();
    for (nth, size) in [(952.0, 524.0), (390.0, 416.0)].into_iter().enumerate() {
        let viewport = Viewport { size, insets: INSETS, big: false };
        let request = LayoutRequest::of(&moment, &staged(&moment), viewport, &Highlights::default());
        assert_eq!(request.arrange().composition, Some(nth));
    }
}

#[test]
fn each_card_names_its_nodes_role() {
    let picture = typed(&LAB, "", "", 10).picture();
    assert_eq!(picture.cards[0].status, "holder");
    assert_eq!(picture.cards[1].status, "waiting");
}

#[test]
fn the_default_status_notices_a_fault_without_guessing_its_effect() {
    let status = |actions| status_of(&*typed(&LAB, "", actions, 500).world);
    assert_eq!(status("").state, ServiceState::Working);
    let crashed = status("0 kill n2");
    assert_eq!(crashed.state, ServiceState::Unknown);
    assert_eq!(crashed.headline, "Running with faults.");
}
