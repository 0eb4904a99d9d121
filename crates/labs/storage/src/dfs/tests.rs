//! Tests for the scenes of the distributed file system lab.

mod judge;
mod status;

use crate::disks::N1;
use crate::durability::each;
use crate::every::TestPlan;
use crate::replay::{assert_outcome, causes, replay, scripted, typed};
use netsplit_engine::search::schedule::Plan;
use netsplit_kit::lab::Faults;
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{CellState, Input, MS, NodeId, Part, PropertyStatus, RandomStream, Tone, Trace, Value};
use netsplit_test_support::effort::effort;
use netsplit_test_support::inspect::{field_value, has_succeeded, standing};
use netsplit_test_support::runs::{Played, lab, on_all_cores, play_on, played, run, told_in_file, world};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("dfs"), id)
}

/// Returns the story line for each read of the file in a scene.
fn read(id: &str) -> Vec<String> {
    scene(id).told("dfs.reads").into_iter().map(|(_, line)| line).collect()
}

/// Ghemawat 2003, §3.3: a record can appear in a file twice, and a file survives the loss of most of its
/// replicas.
#[test]
fn a_record_survives_a_rack_failure_and_a_retry_can_duplicate_it() {
    assert_eq!(read("rack-burns"), ["ben reads: ann 1."]);
    let twice = scene("twice");
    assert_eq!((twice.milestones("twice"), twice.violated().len()), (1, 0));
}

#[test]
fn the_picture_shows_a_failed_rack_and_the_replicas_that_are_missing() {
    let settings = [("rate", 0), ("delay_min", 10_000), ("delay_max", 10_000)];
    let append = run_command(NodeId(1), "append", &[]);
    let inputs = [(60, append), (400, kill(NodeId(5))), (400, kill(NodeId(6)))];
    let played = netsplit_test_support::runs::scripted(lab("dfs"), &settings, 1, &inputs, 1_505);
    let picture = played.picture();
    let tones: Vec<_> = picture.groups.iter().map(|rack| rack.tone).collect();
    assert_eq!(tones, [None, Some(Tone::Bad), None]);
    let chunk = |card: usize| match &picture.cards[card].parts[0] {
        Part::Cells { cells, .. } => cells.first().cloned(),
        _ => None,
    };
    let count = chunk(0).and_then(|cell| cell.note).map(|note| note.text);
    assert_eq!(count.as_deref(), Some("1 of 3 replicas"));
    let planned = (3..9).filter_map(chunk).filter(|cell| cell.state == CellState::Pending);
    assert_eq!(planned.count(), 2);
}

/// RFC 1813: NFS has no append operation, and clients cache the file.
#[test]
fn nfs_overwrites_a_concurrent_append_and_reads_from_a_stale_cache() {
    assert_eq!(scene("one-server").milestones("overwritten"), 1);
    assert_eq!(read("remembers"), ["ben reads: ann 1.", "ben reads: ann 1."]);
}

/// §3.3 and §2.7.2: a failed append leaves the replicas inconsistent, and readers hide the differences.
#[test]
fn replicas_differ_after_a_retry_but_reads_do_not() {
    let played = scene("reader-filters");
    let picture = played.picture();
    let replica = |server: usize| {
        let Part::Tags { tags, .. } = &picture.cards[server].parts[1] else { panic!("it shows its lines") };
        tags.iter().map(|tag| tag.text.as_str()).collect::<Vec<_>>().join(", ")
    };
    let twice = "ann 1, ann 2, ann 2";
    assert_eq!([3, 5, 6].map(replica), [twice, twice, "ann 1, pad, ann 2"]);
    assert_eq!(played.facts("dfs.differ"), [["ann 2", "u1", "v2"]]);
    let counts = ["duplicate dropped", "padding skipped", "copied anew"].map(|name| played.milestones(name));
    assert_eq!(counts, [1, 1, 0]);
    assert_eq!(played.facts("dfs.reads"), [["ann", "ann 1, ann 2"], ["ben", "ann 1, ann 2"]]);
}

#[test]
fn duplicated_and_delayed_messages_lose_no_acknowledged_line() {
    let case = include_str!("cases/dfs-acknowledged-line-missing.json");
    let (world, appended) = told_in_file(case, 10_000, "dfs.appended");
    assert!(!appended.is_empty());
    assert_eq!(world.violation_count(), 0);
}

/// §4.5. The order to delete v1's stale replica arrives at 4,020 ms, when v1 already has a fresh one.
#[test]
fn a_late_discard_spares_a_fresh_replica() {
    let case = include_str!("cases/dfs-late-discard.json");
    let (_, copied) = told_in_file(case, 4_100, "dfs.has-a-copy");
    assert!(copied.last().is_some_and(|(at, facts)| *at < 4_020 && facts[0] == "v1"), "{copied:?}");
    let (world, deleted) = told_in_file(case, 4_100, "dfs.discards");
    let lines = field_value(&*world, NodeId(5), "lines");
    assert!(matches!(lines, Some(Value::List(lines)) if lines.len() == 1));
    assert_eq!(deleted.len(), 1);
}

/// §3.1. u1's last heartbeat reaches the master at 310 ms, and its lease lasts 60 s.
#[test]
fn the_master_waits_for_the_lease_to_expire() {
    let case = include_str!("cases/dfs-two-primaries.json");
    let (_, primaries) = told_in_file(case, 61_000, "dfs.is-primary");
    let (_, expired) = told_in_file(case, 61_000, "dfs.lease-expires");
    assert_eq!(primaries.iter().map(|(_, facts)| &*facts[0]).collect::<Vec<_>>(), ["u1", "v1"]);
    assert!(expired[0].0 == 60_300 && primaries[1].0 > 60_310, "{expired:?}, {primaries:?}");
}

/// The new chunk would normally be placed on v1, which crashed while the master was down.
#[test]
fn a_new_chunk_avoids_dead_servers() {
    let master = NodeId(0);
    let ann = NodeId(1);
    let v1 = NodeId(5);
    let world = &mut *world(lab("dfs"), &[("rate", 0)], 1);
    let mut trace = Trace::default();
    let append = run_command(ann, "append", &[]);
    for (at, input) in [(100, kill(master)), (200, kill(v1)), (300, restart(master)), (2_000, append)] {
        run(world, at * MS, &mut trace);
        world.apply_input(&input, None).expect("the input is valid");
    }
    run(world, 2_400 * MS, &mut trace);
    let mut operations = world.client_operations().iter();
    assert!(operations.any(has_succeeded));
}

const NFS: &str = "rate=0 delay_min=10 delay_max=10 system=one-server";

#[test]
fn an_nfs_client_retransmits_its_write_at_the_same_offset() {
    let inputs = [(50, "ann append"), (85, "cut ann | server"), (200, "heal"), (1_000, "ben read")];
    let played = scripted("dfs", NFS, 1, &inputs, 3_000);
    assert_eq!(played.milestones("tried again"), 1);
    assert_eq!(played.facts("dfs.reads"), [["ben", "ann 1"]]);
}

/// The first reply, which reports an empty file, arrives while ann is appending her second line.
#[test]
fn an_nfs_client_ignores_a_late_reply_to_an_earlier_operation() {
    let inputs =
        [(50, "ann append"), (65, "delay server>ann#1 1940"), (2_000, "ann append"), (2_500, "ben read")];
    assert_eq!(scripted("dfs", NFS, 1, &inputs, 3_000).facts("dfs.reads"), [["ben", "ann 1, ann 2"]]);
}

#[test]
fn with_slow_heartbeats_a_missing_replica_gives_an_unknown_verdict() {
    let inputs = [(50, "ann append"), (500, "kill v1"), (12_000, "restart v1")];
    for (repair, expected) in [("off", PropertyStatus::Unknown), ("on", PropertyStatus::Holds)] {
        let settings = format!("rate=0 every=2000 lease=6000 repair={repair}");
        let played = scripted("dfs", &settings, 1, &inputs, 40_000);
        assert_eq!(standing(&*played.world, "Enough Copies"), expected, "{repair}");
    }
}

/// One client timeout covers all the messages of an append.
#[test]
fn warns_if_an_append_takes_longer_than_the_client_waits() {
    let warnings = |delay| world(lab("dfs"), &[("delay_max", delay)], 1).setting_warnings().len();
    assert_eq!([20_000, 50_000].map(warnings), [0, 1]);
}

/// §4.5. When the master increments the version, the only server that it notifies, u1, is already down.
#[test]
fn a_version_that_no_replica_has_confirmed_makes_none_stale() {
    let case = include_str!("cases/dfs-last-replicas.json");
    let told = |id| told_in_file(case, 8_000, id).1;
    assert_eq!((told("dfs.takes-back").len(), told("dfs.discards").len()), (2, 0));
    assert!(matches!(&told("dfs.reads")[..], [(_, facts)] if facts[1] == "ann 1"));
}

mod placement {
    use netsplit_sim::NodeId;
    use netsplit_storage::dfs::placement::*;
    use netsplit_storage::dfs::{Config, FIRST_CLIENT, rack};

    #[test]
    fn one_replica_is_on_the_writers_rack_and_two_share_another() {
        let config = Config::default();
        for (writer, chunk) in [(1, 0), (1, 1), (2, 0), (2, 5)] {
            let racks: Vec<u16> =
                for_new_chunk(NodeId(writer), chunk, &config).into_iter().map(rack).collect();
            assert_eq!(racks[0], writer - FIRST_CLIENT.0);
            assert!(racks[1] == racks[2] && racks[0] != racks[1], "{racks:?}");
        }
    }
}

mod recent_interval {
    use netsplit_storage::recent_interval::*;

    #[test]
    fn a_long_interval_is_forgotten_in_time() {
        let mut recent = RecentInterval::default();
        let longest = [90, 5, 5, 5].map(|interval| {
            recent.note(interval, 10);
            recent.longest
        });
        assert_eq!(longest, [90, 90, 90, 5]);
    }
}

#[test]
fn a_line_is_reported_lost_with_its_last_replica_or_with_the_masters_table() {
    let script = "60 ann append; 900 wipe u1; 900 wipe v1";
    let run = replay("dfs", "rate=0", script, 900);
    assert_outcome(&run, &[], &[]);
    let script = "60 ann append; 900 wipe u1; 900 wipe v1; 900 wipe v2";
    let run = replay("dfs", "rate=0", script, 900);
    assert_outcome(&run, &["No Acknowledged Append Is Lost"], &["dfs.last-replica"]);
    let run = replay("dfs", "rate=0", "60 ann append; 900 wipe master", 900);
    assert_outcome(&run, &["No Acknowledged Append Is Lost"], &["assumption.disk"]);
}

#[test]
fn nfs_gives_up_acknowledged_appends_openly() {
    assert_outcome(&scene("one-server"), &["No Acknowledged Append Is Lost"], &[]);
    let script = "60 ann append; 900 wipe server";
    let run = replay("dfs", "rate=0 system=one-server", script, 900);
    assert_outcome(&run, &["No Acknowledged Append Is Lost"], &["assumption.disk"]);
}

#[test]
fn a_wiped_clients_new_line_is_not_dropped_as_a_duplicate() {
    let script = "60 ann append; 900 wipe ann; 910 restart ann; 920 ann append; 1500 ben read";
    let run = replay("dfs", "rate=0", script, 2_000);
    assert_outcome(&run, &[], &[]);
    assert_eq!(run.facts("dfs.reads"), [["ben", "ann 1, ann 2"]]);
}

#[test]
fn a_heartbeat_from_before_a_wipe_does_not_stop_the_repair() {
    let script = "60 ann append; 890 slow from=v1 to=master min=60 max=60; 905 usual-delays; 910 wipe v1; 910 restart v1";
    let run = replay("dfs", "rate=0", script, 15_000);
    assert_outcome(&run, &[], &[]);
}

#[test]
fn a_late_request_to_create_a_chunk_leaves_no_empty_replica_on_a_new_disk() {
    let late = "60 ann append; 65 slow from=master to=v1 min=1935 max=1935; 75 usual-delays; 2000 wipe v1; 2000 restart v1";
    let reads: Vec<_> = (30..45).map(|nth| format!("{nth}00 ben read")).collect();
    let run = replay("dfs", "rate=0", &format!("{late}; {}", reads.join("; ")), 5_000);
    assert_outcome(&run, &[], &[]);
    assert_eq!(run.facts("dfs.reads"), [["ben", "ann 1"]; 15]);
}

#[test]
fn wipes_that_destroy_a_line_are_named_beside_a_rule_that_is_off() {
    let wipes = each(6_000, "wipe", "u1 u2 v2 w1 w2");
    let inputs = format!("500 ann append; 1000 kill v1; 4000 ben append; 5000 restart v1; {wipes}");
    let played = typed("dfs rate=0 versions=off", &inputs, 6_100);
    assert_eq!(causes(&played, "No Acknowledged Append Is Lost").len(), 2);
}

/// Surviving the loss of a disk is what GFS is for (§4.3).
#[test]
fn gfs_restores_the_replicas_of_a_wiped_chunkserver() {
    let dfs = lab("dfs");
    on_all_cores(effort(24, 500), |seed| {
        let mut world = world(dfs, &[], seed);
        let model = &dfs.about.fault_model;
        let calm = Faults {
            crash: false,
            pause: false,
            cut: false,
            network: false,
            offset: 0,
            drift: 0,
            ..Faults::ALL
        };
        let plan = Plan::of(&*world, &["chunk server"], calm, model.length, model.gap);
        let server = plan.struck[seed as usize % plan.struck.len()];
        let mut inputs = Plan { command: model.command, ..plan }.draw(&mut RandomStream::new(seed, N1));
        inputs.extend([Input::Wipe(server), restart(server)].map(|input| (model.length / 2, input)));
        inputs.sort_by_key(|(at, _)| *at);
        play_on(&mut *world, &inputs);
        run(&mut *world, model.length + 60_000 * MS, &mut Trace::default());
        for verdict in world.verdicts() {
            assert_eq!(verdict.standing, PropertyStatus::Holds, "seed {seed}: {verdict:?}");
        }
    });
}

#[test]
fn a_stale_replica_does_not_save_a_line() {
    let wipes = each(6_000, "wipe", "u1 u2 v2 w1 w2");
    let played = typed("dfs rate=0", &format!("500 ann append; 1000 kill v1; {wipes}"), 6_100);
    assert_eq!(played.violated(), ["No Acknowledged Append Is Lost"]);
}
