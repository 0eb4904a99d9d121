//! Tests for the scenes of the primary-backup lab.

mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay::{broken, replay, replay_file, typed, violated_at};
use netsplit_kit::script::{cut, heal, kill, run_command};
use netsplit_sim::{MS, NodeId, Outcome, Trace};
use netsplit_test_support::runs::{Played, lab, play_on, played, run, told_in_file, world};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("primary-backup"), id)
}

#[test]
fn a_backup_has_each_write_before_it_is_acknowledged() {
    let played = scene("copied");
    let answers = played.facts("primary-backup.answers");
    assert_eq!(answers.len(), 2);
    let is_copied = |facts: &Vec<String>| facts[3..] == ["2", "3"] || facts[3..] == ["3", "3"];
    assert!(answers.iter().all(is_copied), "on how many servers, of how many: {answers:?}");
}

/// Alsberg and Day 1976: a write that has reached only one host can be lost.
#[test]
fn a_write_acknowledged_before_it_is_replicated_can_be_lost() {
    assert_eq!(scene("lost-bug").violated(), ["No Acknowledged Write Lost"]);
    let same_faults = scene("primary-dies");
    same_faults.assert_nothing_violated();
    assert_eq!(same_faults.milestones("taken over"), 1);
}

/// Failover takes one round trip, in which the backup asks the other servers how up to date they are. Clients
/// then find the new primary by trying each server. Van Renesse and Schneider (2004, §4) use a master
/// instead, and count five message delays until every client is informed.
#[test]
fn a_backup_takes_over_two_message_delays_after_suspecting_the_primary() {
    let played = scene("primary-dies");
    let [noticed, over] =
        ["hears-nobody", "takes-over"].map(|id| played.told(&format!("primary-backup.{id}"))[0].0);
    assert_eq!(over, noticed + 2 * 20);
}

#[test]
fn with_fully_synchronous_replication_a_crashed_backup_stalls_writes() {
    let times: Vec<u64> =
        scene("all-wait").told("primary-backup.answers").iter().map(|(at, _)| *at).collect();
    assert_eq!(times.len(), 2);
    assert!(times[0] < 120 && times[1] > 295, "{times:?}");
}

/// Oki and Liskov 1988: if writes wait for one backup in a group of three, a new primary must hear from a
/// majority.
#[test]
fn an_isolated_backup_does_not_take_over() {
    let healed = 1_400;
    assert!(scene("cut-off").told("primary-backup.takes-over").iter().all(|(at, _)| *at > healed));
    assert_eq!(scene("two-primaries-bug").violated(), ["No Acknowledged Write Lost"]);
}

#[test]
fn raising_the_number_of_backups_to_wait_for_loses_nothing() {
    let case = include_str!("cases/primary-backup-live-copies.json");
    let (mut world, takeovers) = told_in_file(case, 3_500, "primary-backup.takes-over");
    assert!(!takeovers.is_empty());
    assert!(takeovers.iter().all(|(at, facts)| *at > 2_500 && facts[3] == "1"), "{takeovers:?}");
    assert!(play_on(&mut *world, &[]).is_empty());
}

#[test]
fn a_write_is_hidden_until_a_backup_has_it() {
    let (mut world, reads) =
        told_in_file(include_str!("cases/primary-backup-dirty-read.json"), 1_500, "client.read");
    assert_eq!(reads.iter().map(|(_, facts)| &facts[3]).collect::<Vec<_>>(), ["1", "1"]);
    assert!(play_on(&mut *world, &[]).is_empty());
    let without_the_rule = scene("dirty-read-bug");
    let values: Vec<_> = without_the_rule.reads(4).into_iter().filter_map(|(_, value)| value).collect();
    assert_eq!(values, ["5", "1"]);
    assert_eq!(without_the_rule.violated(), ["No Dirty Read"]);
}

#[test]
fn neither_an_equal_value_nor_a_later_read_hides_a_dirty_read() {
    for case in [
        include_str!("cases/primary-backup-dirty-read-same-value.json"),
        include_str!("cases/primary-backup-dirty-read-then-another.json"),
    ] {
        let violated = |case: &str| Vec::from_iter(play_on(&mut *told_in_file(case, 3_000, "").0, &[]));
        assert_eq!(violated(case), ["No Dirty Read"]);
        assert!(
            violated(&case.replace(r#""committed_reads": "off""#, r#""committed_reads": "on""#)).is_empty()
        );
    }
}

#[test]
fn a_new_primary_holds_reads_until_its_adopted_log_is_committed() {
    let [n1, n2, n3, c1, c2] = [0, 1, 2, 3, 4].map(NodeId);
    let settings = [("rate", 0), ("delay_min", 20_000), ("delay_max", 20_000)];
    let world = &mut *world(lab("primary-backup"), &settings, 1);
    let inputs = [
        (10, cut(&[&[n1, n3, c1, c2], &[n2]])),
        (20, run_command(c1, "write", &[("to", "n1"), ("key", "x"), ("value", "1")])),
        (110, kill(n1)),
        (120, heal()),
        (130, run_command(n2, "take-over", &[])),
        (160, run_command(c2, "read", &[("to", "n2"), ("key", "x")])),
    ];
    play_on(world, &inputs.map(|(ms, input)| (ms * MS, input)));
    run(world, 300 * MS, &mut Trace::default());
    let read = world.client_operations().last().and_then(|read| read.ended.clone());
    assert_eq!(read, Some((230 * MS, Outcome::Ok(Some("1".to_owned())))));
}

#[test]
fn after_the_timeout_a_write_is_acknowledged_without_a_backup() {
    let played = scene("fallback");
    assert_eq!(played.told("primary-backup.falls-back")[0].0, 220 + 150);
    assert_eq!(played.facts("primary-backup.answers")[1], ["n1", "c1", "x←5", "1", "3"]);
    assert_eq!(played.violated(), ["No Acknowledged Write Lost"]);
}

#[test]
fn the_fallback_ends_when_a_backup_has_caught_up() {
    let inputs = "10 cut n1 c1 | n2 n3 c2; 20 c1 write to=n1 key=x value=1; 250 heal; \
        500 c1 write to=n1 key=x value=2";
    let answers = typed("primary-backup rate=0 fallback=100", inputs, 700).facts("primary-backup.answers");
    assert_eq!(answers.iter().map(|facts| &facts[3]).collect::<Vec<_>>(), ["1", "2"], "copies of each");
}

#[test]
fn losing_an_acknowledged_write_from_an_earlier_view_is_a_violation() {
    let case = include_str!("cases/primary-backup-inherited-write-lost.json");
    let violated = Vec::from_iter(play_on(&mut *told_in_file(case, 5_000, "").0, &[]));
    assert_eq!(violated, ["No Acknowledged Write Lost"]);
}

#[test]
fn a_write_is_lost_if_all_servers_forget_it_along_with_their_view() {
    let inputs = "10 n2 take-over; 200 c1 write to=n2 key=x value=1; 500 kill n1; 500 kill n2; 500 kill n3; \
        600 restart n1; 600 restart n2; 600 restart n3";
    let mut played = typed("primary-backup rate=0 stable=off", inputs, 1_000);
    let violated = Vec::from_iter(play_on(&mut *played.world, &[]));
    assert_eq!(violated, ["No Acknowledged Write Lost"]);
}

#[test]
fn a_primary_that_comes_back_empty_is_replaced() {
    let played = replay_file(include_str!("cases/redis-empty-primary.json"));
    assert_eq!(played.reads(4)[0].1.as_deref(), Some("1"));
    assert_eq!(played.reads(4)[1].1.as_deref(), Some("2"));
    played.assert_nothing_violated();
    assert_eq!(broken(&played), ["assumption.disk"]);
}

#[test]
fn wiping_the_last_copy_is_reported_immediately() {
    let inputs = "100 c1 write to=n1 key=x value=1; 300 c2 read key=x; 500 wipe n1; 510 wipe n2; 520 wipe n3";
    let played = replay("primary-backup", "rate=0", inputs, 530);
    assert_eq!(violated_at(&played, "No Acknowledged Write Lost"), Some(520));
    assert_eq!(violated_at(&played, "No Dirty Read"), Some(520));
    assert_eq!(broken(&played), ["assumption.disks"]);
}

#[test]
fn a_wiped_backup_catches_up_without_a_further_write() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n2; 510 restart n2; 900 c2 read to=n2 key=x";
    let played = replay("primary-backup", "rate=0 reads=any-copy", inputs, 1_000);
    assert_eq!(played.reads(4)[0].1.as_deref(), Some("1"));
}

#[test]
fn crashes_and_wiped_clients_break_no_assumption() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 kill n1; 510 kill n2; 520 kill n3; 520 wipe c1";
    let played = replay("primary-backup", "rate=0", inputs, 530);
    played.assert_nothing_violated();
    assert_eq!(broken(&played), [""; 0]);
}

#[test]
fn a_server_that_forgets_its_view_and_restarts_as_the_primary_is_a_later_primary() {
    let inputs = "100 kill n1; 1000 c1 write to=n2 key=x value=1; 1500 restart n1";
    let played = replay("primary-backup", "rate=0 stable=off", inputs, 1_510);
    assert_eq!(violated_at(&played, "No Acknowledged Write Lost"), Some(1_500));
}
