//! Tests for the quorum lab: its scenes, random schedules, the fault search and the published figures.

mod judge;

use crate::every::TestPlan;
use crate::replay;
use crate::replay::{broken, replay, violated_at};
use crate::settings::standing;
use netsplit_checkers::history::History;
use netsplit_checkers::sessions::{self, GuaranteeVerdict, UnknownReason};
use netsplit_engine::lab::Lab;
use netsplit_kit::experiment::PublishedFigure;
use netsplit_kit::model::Model;
use netsplit_kit::script::{cut, heal, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Outcome, Panel, Part, PropertyStatus, RunOutcome, Tone, When};
use netsplit_test_support::runs::{
    self, Measured, Played, lab, on_all_cores, pairs, plan, play, schedule, schedules_hold, scripted, world,
};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};

pub const PLAN: TestPlan = TestPlan { judge: judge::JUDGE, ..TestPlan::DEFAULT };

const SECOND: Micros = 1_000 * MS;
/// The first client in a cluster of five nodes. `C2` is the second.
const C1: NodeId = NodeId(5);
const C2: NodeId = NodeId(6);

fn quorum() -> &'static Lab {
    lab("quorum")
}

fn played(id: &str) -> Played {
    runs::played(quorum(), id)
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
        let model = quorum().about.judged.expect("its clients are judged");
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
    for scene in quorum().about.scenes {
        let broken = BREAKING.iter().find(|(id, _)| *id == scene.id).map_or(&[][..], |(_, names)| *names);
        assert_eq!(play(quorum(), scene).violated(), broken, "{}", scene.id);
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
        assert_eq!(played.x_at_replicas(), settled("2"), "{}", played.scene.id);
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
    let mut world = world(quorum(), &pairs(played.scene.settings), played.scene.seed);
    for (at, input) in (played.scene.script)().into_iter().take(4) {
        world.run(When::after_all_events_at(at), None);
        world.apply_input(&input, None).expect("a scene's inputs can be");
    }
    world.run(When::after_all_events_at(900 * MS), None);
    let shown =
        world.inspect_node(NodeId(0)).fields.into_iter().find(|field| field.name == "version vectors");
    let text = shown.expect("it is shown").value.display_text(world.node_names());
    assert_eq!(text, "x n1→2  n2→1  n3→1", "D3 [(Sx,2),(Sy,1)] and D4 [(Sx,2),(Sz,1)] together");
}

#[test]
fn a_client_reads_its_own_write_only_with_the_session_rule_on() {
    assert_eq!(played("own-writes").answers_of(C1), ["2"]);
    assert_eq!(played("own-writes-bug").answers_of(C1), ["1"]);
}

/// Gifford 1979: concurrent writes can take effect in either order.
#[test]
fn with_last_write_wins_only_reads_that_miss_a_later_write_are_stale() {
    let concurrent = played("last-write-wins");
    assert!(concurrent.is_linearizable());
    assert_eq!(concurrent.milestones("stale read"), 0);
    assert_eq!(played("slow-clock").milestones("stale read"), 1);
    let mut busy = world(quorum(), &[("siblings", 0), ("rate", 200), ("clients", 3)], 40);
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
fn purging_tombstones_can_resurrect_a_value_deleted_without_a_prior_read() {
    let settings = [("keep_tombstones", 0), ("siblings", 0), ("read_first", 0), ("nodes", 3), ("rate", 0)];
    let ask =
        |client, name, to| run_command(NodeId(client), name, &[("to", to), ("key", "x"), ("value", "1")]);
    let inputs = [
        (100 * MS, ask(3, "write", "n1")),
        (300 * MS, Input::Crash(NodeId(2))),
        (400 * MS, ask(4, "delete", "n1")),
        (2 * SECOND, Input::Restart(NodeId(2))),
        (2_100 * MS, ask(4, "read", "n3")),
        (5 * SECOND, heal()),
    ];
    let violated = runs::play_on(&mut *world(quorum(), &settings, 1), &inputs);
    assert_eq!(violated, BTreeSet::from(["Fresh Reads", "No Resurrection"]));
}

#[test]
fn purging_is_harmless_once_every_replica_has_the_tombstone() {
    for siblings in [0, 1] {
        let settings = [("keep_tombstones", 0), ("session", 1), ("siblings", siblings), ("rate", 0)];
        let mut world = world(quorum(), &settings, 1);
        let ask = |name| run_command(C1, name, &[("to", "n1"), ("key", "x"), ("value", "1")]);
        let inputs =
            [(0, ask("write")), (SECOND, ask("delete")), (3 * SECOND, ask("read")), (20 * SECOND, heal())];
        assert_eq!(runs::play_on(&mut *world, &inputs), BTreeSet::new());
        let read = world.client_operations().last().and_then(|read| read.ended.clone());
        assert!(matches!(read, Some((_, Outcome::Ok(None)))), "{read:?}");
        assert!(matches!(world.panels().first(), Some(Panel::Table { rows, .. }) if rows.is_empty()));
    }
}

#[test]
fn a_write_survives_a_concurrent_delete() {
    let mut world = world(quorum(), &[("rate", 0)], 1);
    let ask =
        |client, name, value| run_command(client, name, &[("to", "n1"), ("key", "x"), ("value", value)]);
    let inputs = [
        (0, ask(C1, "write", "1")),
        (SECOND, ask(C1, "delete", "")),
        (SECOND, ask(C2, "write", "2")),
        (2 * SECOND, ask(C1, "read", "")),
        (3 * SECOND, heal()),
    ];
    assert_eq!(runs::play_on(&mut *world, &inputs), BTreeSet::new());
    let read = world.client_operations().iter().find(|operation| operation.f == "read");
    assert!(
        matches!(read.and_then(|read| read.ended.as_ref()), Some((_, Outcome::Ok(Some(value)))) if value == "2")
    );
}

/// The duration of the fault phase. `CALM` is the fault-free period that follows.
const TROUBLE: Micros = 20 * SECOND;
const CALM: Micros = 16 * SECOND;

/// Derives settings from `seed`: a ring of 3 to 7 nodes, with any N, R and W.
fn settings(seed: u64) -> Vec<(&'static str, i64)> {
    let bit = |place: u32| i64::from(seed >> place & 1 == 1);
    let nodes = 3 + (seed % 5) as i64;
    let n = 1 + (seed / 5 % 5) as i64 % nodes;
    vec![
        ("nodes", nodes),
        ("n", n),
        ("r", 1 + (seed / 25) as i64 % n),
        ("w", 1 + (seed / 75) as i64 % n),
        ("rate", 0),
        ("sloppy", bit(0)),
        ("read_repair", bit(1)),
        ("read_first", bit(2)),
        ("merge", bit(3)),
        ("session", bit(4)),
        ("distribution", (seed / 7 % 3) as i64),
    ]
}

#[test]
fn random_schedules_violate_nothing() {
    let (answered, siblings) = (AtomicU64::new(0), AtomicU64::new(0));
    let setup = |seed| {
        let world = world(quorum(), &settings(seed), seed);
        let inputs = schedule(&plan(quorum(), &*world, TROUBLE, 150 * MS), seed);
        (world, inputs)
    };
    schedules_hold(TROUBLE + CALM, setup, |world| {
        let done = world.client_operations().iter().filter_map(|done| match &done.ended {
            Some((_, Outcome::Ok(value))) => Some(value.clone().unwrap_or_default()),
            _ => None,
        });
        let done: Vec<String> = done.collect();
        answered.fetch_add(done.len() as u64, Ordering::Relaxed);
        siblings.fetch_add(done.iter().filter(|value| value.contains('|')).count() as u64, Ordering::Relaxed);
        None
    });
    let (answered, siblings) = (answered.into_inner(), siblings.into_inner());
    println!("{answered} requests answered, {siblings} with siblings");
    let runs = runs::schedules();
    assert!(answered > 6 * runs && siblings > runs / 4, "{answered} answered, {siblings} with siblings");
}

/// With strict, overlapping quorums, the history is linearizable as long as only one client is active at a
/// time.
#[test]
fn one_client_at_a_time_is_linearizable_if_quorums_overlap() {
    on_all_cores(300, |seed| {
        let sizes = [(3, 2, 2), (3, 1, 3), (3, 3, 1), (5, 3, 3)][(seed % 4) as usize];
        let settings = [
            ("n", sizes.0),
            ("r", sizes.1),
            ("w", sizes.2),
            ("rate", 0),
            ("distribution", (seed % 3) as i64),
        ];
        let mut world = world(quorum(), &settings, seed);
        for step in 0..30_u64 {
            world.run(When::after_all_events_at((1 + step) * 700 * MS), None);
            let (client, node) =
                (if step % 3 == 0 { C1 } else { C2 }, format!("n{}", 1 + (seed + 3 * step) % 5));
            let value = step.to_string();
            let args = [("to", &*node), ("key", "x"), ("value", &*value)];
            let name = if (seed + step).is_multiple_of(2) { "write" } else { "read" };
            world.apply_input(&run_command(client, name, &args), None).expect("a client can be told");
        }
        world.run(When::after_all_events_at(30 * SECOND), None);
        let model = quorum().about.judged.expect("its clients are judged");
        let verdict = netsplit_checkers::clients::judge_operations(world.client_operations(), model, 100_000);
        assert_eq!(verdict.standing, PropertyStatus::Holds, "seed {seed}");
        assert!(
            world.client_operations().iter().all(|done| matches!(done.ended, Some((_, Outcome::Ok(_))))),
            "seed {seed}"
        );
    });
}

#[test]
fn the_lab_has_exactly_the_five_expected_properties() {
    let all: BTreeSet<_> = world(quorum(), &[("session", 1)], 0)
        .verdicts()
        .iter()
        .map(|verdict| verdict.property.label.id())
        .collect();
    let seen: BTreeSet<_> =
        ["No Lost Write", "Convergence", "Fresh Reads", "Read Your Writes", "No Resurrection"]
            .into_iter()
            .collect();
    assert_eq!(all, seen, "the tests above see each of them violated");
}

/// When N changes during a run, the stored data moves to its new replicas.
#[test]
fn keys_move_to_their_new_replicas_when_n_changes() {
    for (before, after) in [(3, 1), (1, 3), (2, 5), (5, 2)] {
        let mut world = world(quorum(), &[("n", before), ("r", 1), ("w", 1), ("rate", 0)], 1);
        for (key, nth) in ["a", "b", "c", "x", "y", "z"].into_iter().zip(1..) {
            world.run(When::after_all_events_at(nth * 300 * MS), None);
            let write = run_command(C1, "write", &[("to", "n4"), ("key", key), ("value", "1")]);
            world.apply_input(&write, None).expect("a client can be told");
        }
        world.run(When::after_all_events_at(3 * SECOND), None);
        world.apply_input(&Input::Set { key: "n".into(), value: after }, None).expect("N can change");
        while world.run(When::after_all_events_at(20 * SECOND), None) == RunOutcome::Violated {}
        assert!(
            world.verdicts().iter().all(|verdict| verdict.standing == PropertyStatus::Holds),
            "{before} to {after}"
        );
        let names = world.node_names().to_vec();
        let Some(Panel::Table { rows, .. }) = world.panels().into_iter().next() else { panic!("no table") };
        let places = rows.iter().filter(|row| row[4].display_text(&names) == "up to date").count();
        assert_eq!((places, rows.len()), (6 * after as usize, 6 * after as usize), "{before} to {after}");
    }
}

#[test]
fn quorums_larger_than_n_are_refused() {
    let mut world = world(quorum(), &[], 1);
    let mut refusal = |key: &str, value| {
        world.apply_input(&Input::Set { key: key.into(), value }, None).unwrap_err().to_string()
    };
    runs::assert_says(&refusal("r", 4), &["r = 4", "n = 3"]);
    runs::assert_says(&refusal("n", 1), &["r = 2", "n = 1"]);
    runs::assert_says(&refusal("n", 6), &["n = 6", "nodes", "5"]);
}

fn measured(settings: &[(&str, &str)]) -> Vec<Measured> {
    runs::measured(quorum(), "staleness", settings)
}

/// Bailis et al. 2012: the share of fresh reads is within one percentage point of the published figure.
#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn the_share_of_fresh_reads_is_within_one_point_of_the_published_figures() {
    for (point, figure) in measured(&[("trials", "40000")]).into_iter().zip([0.974, 0.439]) {
        let Measured { label, published, tallies } = point;
        assert_eq!(published[0], Some(PublishedFigure::Share(figure)), "{label}");
        let share = tallies[0].share().expect("there were trials");
        let t = [10, 50, 90, 99].map(|share| tallies[1].quantile(share));
        let latency = |place: usize| [50, 99].map(|share| tallies[place].quantile(share));
        println!(
            "{label}: {share:.4} at once, published {figure}; t {t:?}, read {:?}, write {:?}",
            latency(2),
            latency(3)
        );
        assert!((share - figure).abs() <= 0.01, "{label}: {share} against {figure}");
    }
}

/// Overlapping quorums never return stale data, at the cost of higher latency.
#[test]
fn overlapping_quorums_prevent_stale_reads_but_raise_latency() {
    let both = ["1", "2"].map(|size| {
        let mut points = measured(&[("distribution", "DISK"), ("r", size), ("w", size), ("trials", "2000")]);
        let Measured { published, tallies, .. } = points.remove(0);
        (published[0].is_some(), tallies[0].share(), [2, 3].map(|place| tallies[place].quantile(50)))
    });
    let [(true, Some(partial), fast), (false, Some(whole), slow)] = both else { panic!("{both:?}") };
    assert!(partial < 0.5 && whole >= 1.0, "{both:?}");
    assert!(fast[0] < slow[0] && fast[1] < slow[1], "{both:?}");
}

/// k-staleness: if each write reaches only W random replicas, a read from R random replicas misses the last k
/// writes with probability (C(N−W, R) / C(N, R))ᵏ.
#[test]
fn non_expanding_quorums_match_the_k_staleness_formula() {
    const TRIALS: u64 = 3_000;
    for (n, r, w, k) in [(3, 1, 1, 1), (3, 1, 1, 2), (3, 1, 1, 3), (4, 2, 1, 2), (4, 2, 1, 1), (5, 2, 2, 1)] {
        let choose = |from: u64, of: u64| {
            (0..of).fold(1.0, |all, i| all * (from - i.min(from)) as f64 / (i + 1) as f64)
        };
        let wanted = (0..k).map(|_| choose(n - w, r) / choose(n, r)).product::<f64>();
        let stale = AtomicU64::new(0);
        on_all_cores(TRIALS, |seed| {
            stale.fetch_add(u64::from(is_k_stale(n, r, w, k, seed)), Ordering::Relaxed);
        });
        let share = stale.into_inner() as f64 / TRIALS as f64;
        let error = (wanted * (1.0 - wanted) / TRIALS as f64).sqrt();
        println!("N {n}, R {r}, W {w}, k {k}: {share:.3} stale, by the formula {wanted:.3}");
        assert!(
            (share - wanted).abs() <= 3.5 * error,
            "N {n}, R {r}, W {w}, k {k}: {share} against {wanted}"
        );
    }
}

/// Writes `k` times, each time to `w` random replicas out of `n`, then reads from `r` random replicas.
/// Returns whether the read misses every write.
fn is_k_stale(n: u64, r: u64, w: u64, k: u64, seed: u64) -> bool {
    let mut dice = netsplit_sim::RandomStream::new(seed, NodeId(999));
    let off = |key| (key, 0);
    let sizes = [
        ("nodes", n + 1),
        ("n", n),
        ("r", r),
        ("w", w),
        ("patience", 60_000_000),
        ("client_timeout", 60_000_000),
    ];
    let sizes = sizes.map(|(key, value)| (key, value as i64));
    let alone = ["rate", "read_first", "read_repair", "anti_entropy", "handoff"].map(off);
    let mut world = world(quorum(), &[&sizes[..], &alone[..]].concat(), seed);
    let (coordinator, client) = (NodeId(n as u16), NodeId(n as u16 + 1));
    let to = format!("n{}", n + 1);
    for step in 0..=k {
        world.run(When::after_all_events_at((1 + step) * SECOND), None);
        let reached = if step == k { r } else { w };
        let mut far: Vec<NodeId> = (0..n as u16).map(NodeId).collect();
        (0..reached).for_each(|_| {
            far.remove(dice.random_in_range(0, far.len() as u64 - 1) as usize);
        });
        world.apply_input(&heal(), None).expect("a network can heal");
        if !far.is_empty() {
            world.apply_input(&cut(&[&[coordinator], &far]), None).expect("a network can be cut");
        }
        let value = step.to_string();
        let args = [("to", &*to), ("key", "x"), ("value", &*value)];
        let name = if step == k { "read" } else { "write" };
        world.apply_input(&run_command(client, name, &args), None).expect("a client can be told");
    }
    world.run(When::after_all_events_at((3 + k) * SECOND), None);
    let read = world.client_operations().last().and_then(|read| read.ended.clone());
    let Some((_, Outcome::Ok(found))) = read else { panic!("the read is answered: {read:?}") };
    found.is_none()
}

#[test]
fn a_client_whose_write_has_lost_by_timestamp_can_still_use_the_key() {
    let case = include_str!("cases/quorum-own-write-loses.json");
    let (mut world, found) = runs::told_in_file(case, 25_000, "quorum.found");
    let values: Vec<_> = found.iter().filter_map(|(_, facts)| facts.last()).collect();
    assert_eq!(values, ["2", "2", "4"]);
    assert_eq!(Vec::from_iter(runs::play_on(&mut *world, &[])), ["No Lost Write"]);
}

/// The replicas of x and their first fallback nodes are all unreachable.
#[test]
fn a_sloppy_quorum_walks_the_ring_until_enough_nodes_reply() {
    let cases = [
        ("nodes=8 w=1 r=1 read_first=off", ["cut n1 n2 n3 n4 n5 n6 c2 | n7 n8 c1"].as_slice(), "n7"),
        ("w=3", &["kill n3", "kill n4"], "n1"),
        ("nodes=10", &["cut n1 n2 n3 n4 n5 c2 | n6 n7 n8 n9 n10 c1"], "n7"),
    ];
    for (settings, faults, to) in cases {
        let (write, read) = (format!("c1 write to={to} key=x value=1"), format!("c1 read to={to} key=x"));
        let mut inputs: Vec<_> = faults.iter().map(|fault| (10, *fault)).collect();
        inputs.extend([(100, &*write), (2_000, &*read)]);
        let play = |sloppy| {
            replay::scripted("quorum", &format!("rate=0 sloppy={sloppy} {settings}"), 1, &inputs, 4_000)
        };
        let sloppy = play("on");
        assert_eq!(sloppy.told("quorum.stored").len(), 1, "{settings}");
        let last = sloppy.world.client_operations().last().and_then(|read| read.ended.clone());
        assert!(matches!(last, Some((_, Outcome::Ok(Some(value)))) if value == "1"), "{settings}");
        assert!(play("off").told("quorum.stored").is_empty(), "{settings}");
    }
}

#[test]
fn each_silent_replica_gets_one_hint_however_far_the_coordinator_walks() {
    let inputs = [(10, "kill n2"), (10, "kill n3"), (10, "kill n4"), (100, "c1 write to=n1 key=x value=1")];
    let played = replay::scripted("quorum", "rate=0 sloppy=on nodes=8 read_first=off", 1, &inputs, 2_000);
    assert_eq!(played.facts("quorum.keeps-hint"), [["n5", "x = 1", "n3"], ["n6", "x = 1", "n2"]]);
}

#[test]
fn a_sloppy_quorum_fails_when_no_node_is_left() {
    let inputs = [(10, "cut n1 c1 | n2 n3 n4 n5 n6 n7 c2"), (100, "c1 read to=n1 key=x")];
    let played = replay::scripted("quorum", "rate=0 sloppy=on nodes=7", 1, &inputs, 2_000);
    let stand_ins = played.told("quorum.turns-to").len() + played.told("quorum.walks-on").len();
    assert_eq!((stand_ins, played.milestones("no quorum")), (7 - 3, 1));
}

mod experiment_trials {
    use netsplit_replication::quorum::lab::experiments::*;
    use netsplit_replication::quorum::wars::Distribution;

    /// The time `t` that the trials compute predicts how often a read that is actually delayed returns fresh
    /// data.
    #[test]
    fn trials_predict_how_often_a_delayed_read_is_fresh() {
        const TRIALS: u64 = 2_000;
        for (distribution, r, w, waits) in [
            (Distribution::Ssd, 1, 1, [100, 400]),
            (Distribution::Disk, 1, 1, [2_000, 8_000]),
            (Distribution::Disk, 2, 1, [1_000, 4_000]),
        ] {
            let trial = Staleness { distribution, n: 3, r, w };
            let trial = &trial;
            let seen = |wait| move |seed| trial.write_and_read(seed, wait).expect("it is answered");
            let first: Vec<Seen> = (0..TRIALS).map(seen(0)).collect();
            assert!(first.iter().all(|seen| seen.consistent == (seen.t == 0)));
            for wait in waits {
                let said = first.iter().filter(|seen| seen.t <= wait).count() as f64;
                let found =
                    (TRIALS..2 * TRIALS).map(seen(wait)).filter(|seen| seen.consistent).count() as f64;
                // Each count has a standard deviation of at most √`TRIALS` / 2, which gives this bound on the
                // standard deviation of their difference.
                let error = libm::sqrt(TRIALS as f64 / 2.0);
                assert!(
                    (said - found).abs() < 3.0 * error,
                    "{distribution:?} {r} {w} {wait}: {said} against {found}"
                );
            }
        }
    }

    #[test]
    fn overlapping_quorums_are_never_stale() {
        for (r, w) in [(2, 2), (3, 1), (1, 3)] {
            let trial = Staleness { distribution: Distribution::Disk, n: 3, r, w };
            let consistent = |seed| trial.write_and_read(seed, 0).is_some_and(|seen| seen.consistent);
            assert!((0..300).all(consistent), "R = {r}, W = {w}");
        }
    }
}

#[test]
fn the_picture_shows_a_stale_replica_and_the_client_that_has_read_it() {
    let scene = quorum().scene("stale-read").expect("the scene exists");
    let inputs: Vec<_> = (scene.script)().into_iter().map(|(at, input)| (at / MS, input)).collect();
    // The script's last input is a second read.
    let played = runs::scripted(quorum(), &pairs(scene.settings), scene.seed, &inputs[..4], 800);
    let picture = played.world.picture().expect("the lab has a picture");
    assert_eq!(picture.cards[0].parts[0], Part::Value("x = 2".to_owned(), None));
    assert_eq!(picture.cards[2].parts[0], Part::Value("x = 1".to_owned(), Some(Tone::Bad)));
    let reader = &picture.cards[C2.index()];
    assert!(reader.bubble.as_ref().is_some_and(|bubble| bubble.is_bad), "{:?}", reader.bubble);
    let Some(Part::Tally(votes)) = &reader.footer else { panic!("the reader has no tally") };
    assert_eq!((votes.yes, votes.needed, votes.voters), (1, 1, 3));
}

#[test]
fn wiping_the_last_copy_is_reported_immediately() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n1; 510 wipe n2; 520 wipe n3";
    let played = replay("quorum", "rate=0", inputs, 530);
    assert_eq!(violated_at(&played, "No Lost Write"), Some(520));
    assert_eq!(broken(&played), ["assumption.disks"]);
}

#[test]
fn the_writes_of_a_wiped_server_are_not_taken_for_duplicates() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n1; 510 restart n1; 520 c1 write to=n1 key=x \
        value=2; 2000 c2 read to=n2 key=x";
    let played = replay("quorum", "rate=0", inputs, 3_000);
    assert_eq!(played.reads(6)[0].1.as_deref(), Some("2"));
    assert_eq!(played.violated(), [""; 0]);
}

#[test]
fn an_older_version_does_not_stand_in_for_a_write_with_a_reused_number() {
    let inputs = "100 c1 write to=n1 key=x value=1; 300 c1 write to=n1 key=x value=2; 500 kill n1; 510 \
        restart n1; 600 c1 write to=n1 key=x value=3; 900 c2 read to=n2 key=x";
    let played = replay("quorum", "rate=0 persist=off", inputs, 1_000);
    assert_eq!(played.violated(), ["Fresh Reads", "No Lost Write"]);
}

#[test]
fn a_wipe_does_not_hide_a_resurrection() {
    let inputs = "100 c1 write to=n1 key=x value=1; 300 kill n3; 400 c1 delete to=n1 key=x; 900 wipe n1; 900 \
        kill n2; 910 restart n1; 910 restart n3";
    let played = replay("quorum", "rate=0 nodes=3", inputs, 4_000);
    assert!(played.violated().contains(&"No Resurrection"), "{:?}", played.violated());
}

#[test]
fn replicas_need_not_agree_while_clients_keep_writing() {
    let mut played = scripted(lab("quorum"), &[("rate", 500), ("delay_max", 80_000)], 1, &[], 15_000);
    for ms in (15_000..25_000).step_by(10) {
        played.world.run(When::after_all_events_at(ms * 1_000), None);
        assert_ne!(standing(&*played.world, "Convergence"), PropertyStatus::Violated, "at {ms} ms");
    }
}

#[test]
fn a_write_that_was_read_counts_although_its_writer_died() {
    let inputs = "100 c1 write to=n1 key=x value=1; 115 kill c1; 500 c2 read to=n2 key=x; 700 wipe n1; 700 \
        wipe n2; 800 wipe n3";
    let played = replay("quorum", "rate=0 nodes=3 read_first=off", inputs, 900);
    assert_eq!(violated_at(&played, "No Lost Write"), Some(800));
}

#[test]
fn raising_the_quorums_does_not_excuse_a_stale_read() {
    let inputs = "1 cut n1 | n2 n3; 100 c1 write to=n1 key=x value=1; 400 set w 2; 400 set r 2; \
        500 c2 read to=n2 key=x";
    let played = replay("quorum", "rate=0 nodes=3 r=1 w=1", inputs, 900);
    assert_eq!((played.violated(), broken(&played)), (vec!["Fresh Reads"], vec!["quorum.quorums-changed"]));
}
