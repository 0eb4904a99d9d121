//! Tests that each scene shows what its caption says.

use super::{C1, C2, LAB, SECOND};
use netsplit_checkers::history::History;
use netsplit_checkers::sessions::{self, GuaranteeVerdict, UnknownReason};
use netsplit_engine::scenario::preset;
use netsplit_kit::model::Model;
use netsplit_kit::script::heal;
use netsplit_sim::{Input, MS, NodeId, Outcome, Panel, Part, PropertyStatus, Tone, When};
use netsplit_test_kit::runs::{self, Played, play, scene_pairs, scene_world, world};
use std::collections::BTreeSet;

fn played(id: &str) -> Played {
    runs::played(&LAB, id)
}

trait QuorumRun {
    /// Returns the rows of the Keys table, as text.
    fn key_rows(&self) -> Vec<Vec<String>>;
    /// Returns the value and status of key `x` at each replica, as shown in the Keys table.
    fn x_at_replicas(&self) -> Vec<String>;
    fn answers_of(&self, client: NodeId) -> Vec<String>;
    fn is_linearizable(&self) -> bool;
}

impl QuorumRun for Played {
    fn key_rows(&self) -> Vec<Vec<String>> {
        let panels = self.world.panels();
        let Some(Panel::Table { title: "Keys", rows, .. }) = panels.first() else {
            panic!("no table of keys")
        };
        let text = |row: &Vec<netsplit_sim::Value>| {
            row.iter().map(|value| value.display_text(self.world.node_names())).collect()
        };
        rows.iter().map(text).collect()
    }

    fn x_at_replicas(&self) -> Vec<String> {
        self.key_rows()
            .into_iter()
            .filter(|row| row[0] == "x")
            .map(|row| format!("{}: {}, {}", row[1], row[2], row[4]))
            .collect()
    }

    fn answers_of(&self, client: NodeId) -> Vec<String> {
        self.reads(client.0).into_iter().map(|(_, value)| value.unwrap_or_default()).collect()
    }

    fn is_linearizable(&self) -> bool {
        let model = LAB.about.judged.expect("its clients are judged");
        netsplit_checkers::clients::judge_operations(self.world.client_operations(), model, 100_000).standing
            == PropertyStatus::Holds
    }
}

fn settled(value: &str) -> Vec<String> {
    ["n1", "n2", "n3"].map(|node| format!("{node}: {value}, up to date")).into()
}

/// The scenes that violate properties on purpose, each with the properties that it violates.
const BREAKING: [(&str, &[&str]); 4] = [
    ("last-write-wins", &["No Lost Write"]),
    ("resurrection", &["Fresh Reads", "No Resurrection"]),
    ("slow-clock", &["Fresh Reads", "No Lost Write"]),
    ("own-writes-bug", &["Read Your Writes"]),
];

#[test]
fn each_scene_violates_exactly_the_expected_properties() {
    for scene in LAB.about.scenes {
        let broken = BREAKING.iter().find(|(id, _)| *id == scene.id).map_or(&[][..], |(_, names)| *names);
        assert_eq!(play(&LAB, scene).violated(), broken, "{}", scene.id);
    }
}

#[test]
fn a_read_is_stale_without_overlap_and_fresh_with_it() {
    let stale = played("stale-read");
    assert_eq!(stale.answers_of(C2), ["1", "2"]);
    assert_eq!(stale.milestones("stale read"), 1);
    assert!(!stale.is_linearizable());
    let fresh = played("overlap");
    assert_eq!(fresh.answers_of(C2), ["2", "2"]);
    assert_eq!(fresh.milestones("stale read"), 0);
    assert!(fresh.is_linearizable());
}

#[test]
fn a_sloppy_quorum_reads_stale_data_where_a_strict_quorum_is_unavailable() {
    let sloppy = played("sloppy-stale");
    assert_eq!(sloppy.answers_of(C2), ["1", "2"], "after the heal the hints are handed over");
    assert_eq!((sloppy.milestones("stale read"), sloppy.milestones("hint kept")), (1, 1));
    assert!(sloppy.milestones("hint handed over") >= 2);
    assert_eq!(sloppy.x_at_replicas(), settled("2"));
    assert!(!sloppy.is_linearizable());
    let strict = played("strict-unavailable");
    assert_eq!(strict.milestones("no quorum"), 1);
    assert_eq!(strict.answers_of(C2), ["1", "1"]);
    let failed = |done: &netsplit_sim::Operation| matches!(done.ended, Some((_, Outcome::Fail(_))));
    assert_eq!(strict.world.client_operations().iter().filter(|done| failed(done)).count(), 1);
    assert!(strict.is_linearizable());
}

#[test]
fn hinted_handoff_read_repair_and_anti_entropy_each_update_a_stale_replica() {
    let handoff = played("hinted-handoff");
    assert_eq!((handoff.milestones("hint kept"), handoff.milestones("hint handed over")), (1, 1));
    let repair = played("read-repair");
    assert_eq!((repair.milestones("read repair"), repair.milestones("hint kept")), (1, 0));
    let entropy = played("anti-entropy");
    assert_eq!((entropy.milestones("mended by anti-entropy"), entropy.milestones("read repair")), (1, 0));
    assert_eq!(entropy.key_rows().len(), 15, "five keys, three replicas of each");
    let levels = entropy.told("quorum.descends");
    assert!(levels.len() >= 3, "they go down level by level: {levels:?}");
    for played in [handoff, repair, entropy] {
        assert_eq!(played.x_at_replicas(), settled("2"), "{}", played.scene().id);
    }
}

#[test]
fn a_partial_write_is_seen_by_one_read_and_missed_by_the_next() {
    let played = played("partial-write");
    assert_eq!(played.answers_of(C2), ["2", "1"]);
    assert_eq!(played.milestones("stale read"), 0, "nothing was acknowledged yet");
    assert!(!played.is_linearizable());
}

#[test]
fn siblings_keep_both_concurrent_writes_and_last_write_wins_loses_one() {
    let siblings = played("siblings");
    assert_eq!(siblings.answers_of(C1), ["milk | eggs"]);
    assert_eq!(siblings.answers_of(C2), ["eggs+milk"]);
    assert_eq!(siblings.x_at_replicas(), settled("eggs+milk"));
    let lost = played("last-write-wins");
    assert_eq!(lost.answers_of(C1), lost.answers_of(C2));
    assert!(["milk", "eggs"].contains(&&*lost.answers_of(C1)[0]), "{:?}", lost.answers_of(C1));
    assert_eq!(played("slow-clock").answers_of(C2), ["1"], "c2 was told that 2 is stored");
}

/// The version vectors match those in Figure 3 of the paper.
#[test]
fn version_vectors_match_figure_3_of_the_dynamo_paper() {
    let played = played("figure-3");
    assert_eq!(played.answers_of(C1), ["D3 | D4"]);
    assert_eq!(played.answers_of(C2), ["D3+D4"]);
    for row in played.key_rows() {
        assert_eq!(row[3], "n1→3  n2→1  n3→1", "D5 [(Sx,3),(Sy,1),(Sz,1)]");
    }
    let mut world = scene_world(&LAB, played.scene());
    for (at, input) in preset::inputs(&LAB, played.scene().script).into_iter().take(4) {
        world.run(When::after_all_events_at(at), None);
        world.apply_input(&input, None).expect("a scene's inputs can be");
    }
    world.run(When::after_all_events_at(900 * MS), None);
    let shown =
        world.inspect_node(NodeId(0)).fields.into_iter().find(|field| field.name == "version vectors");
    let text = shown.expect("it is shown").value.display_text(world.node_names());
    assert_eq!(text, "x n1→2  n2→1  n3→1", "D3 [(Sx,2),(Sy,1)] and D4 [(Sx,2),(Sz,1)] together");
}

/// Gifford 1979: concurrent writes can take effect in either order.
#[test]
fn with_last_write_wins_only_reads_that_miss_a_later_write_are_stale() {
    let concurrent = played("last-write-wins");
    assert!(concurrent.is_linearizable());
    assert_eq!(concurrent.milestones("stale read"), 0);
    assert_eq!(played("slow-clock").milestones("stale read"), 1);
    let mut busy = world(&LAB, &[("siblings", 0), ("rate", 200), ("clients", 3)], 40);
    let keep_siblings = Input::Set { key: "siblings".into(), value: 1 };
    let violated = runs::play_on(&mut *busy, &[(10 * SECOND, keep_siblings), (12 * SECOND, heal())]);
    assert_eq!(violated, BTreeSet::from(["No Lost Write"]));
}

#[test]
fn a_tombstone_keeps_a_value_deleted_until_it_is_purged() {
    let kept = played("tombstone");
    assert_eq!(kept.answers_of(C2), [""]);
    assert_eq!(kept.x_at_replicas(), ["n1", "n2", "n3"].map(|node| format!("{node}: †, tombstone")));
    assert!(kept.is_linearizable());
    let history = History::of_run(kept.world.client_operations(), Model::KeyValue).expect("reads and writes");
    for (_, verdict) in sessions::judge(&history, 1_000) {
        assert!(matches!(verdict, GuaranteeVerdict::Unknown(UnknownReason::Deleted)), "{verdict:?}");
    }
    let purged = played("resurrection");
    assert_eq!(purged.milestones("tombstone purged"), 3, "on n1 and n2, and the hint on n4");
    assert_eq!(purged.answers_of(C2), ["1"]);
    assert_eq!(purged.x_at_replicas(), settled("1"));
    assert!(!purged.is_linearizable());
}

#[test]
fn the_picture_shows_a_stale_replica_and_the_client_that_has_read_it() {
    let scene = LAB.scene("stale-read").expect("the scene exists");
    let inputs: Vec<_> =
        preset::inputs(&LAB, scene.script).into_iter().map(|(at, input)| (at / MS, input)).collect();
    // The script's last input is a second read.
    let played = runs::scripted(&LAB, &scene_pairs(&LAB, scene), scene.seed, &inputs[..4], 800);
    let picture = played.picture();
    assert_eq!(picture.cards[0].parts[0], Part::Value("x = 2".to_owned(), None, "replica"));
    assert_eq!(picture.cards[2].parts[0], Part::Value("x = 1".to_owned(), Some(Tone::Bad), "replica"));
    let reader = &picture.cards[C2.index()];
    assert!(reader.bubble.as_ref().is_some_and(|bubble| bubble.is_bad), "{:?}", reader.bubble);
    let Some(Part::Tally(votes)) = &reader.footer else { panic!("the reader has no tally") };
    assert_eq!((votes.yes, votes.needed, votes.voters), (1, 1, 3));
}
