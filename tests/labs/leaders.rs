//! Regression tests for Raft, Multi-Paxos and Zab, and tests of their shared Liveness property.

use crate::replay::{case_text, replay_until, scripted};
use netsplit_catalogue::file;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_sim::PropertyStatus;
use netsplit_test_support::runs::{Played, lab};

fn case(name: &str) -> Scenario {
    file::read(&case_text(name)).expect("the case can be read")
}

fn with(mut scenario: Scenario, key: &str, value: i64) -> Scenario {
    scenario.settings.push((key.to_owned(), value));
    scenario
}

fn values(played: &Played, client: u16) -> Vec<String> {
    played.reads(client).into_iter().filter_map(|(_, value)| value).collect()
}

fn liveness(played: &Played) -> Option<PropertyStatus> {
    let mut verdicts = played.world.verdicts().into_iter();
    verdicts.find(|verdict| verdict.property.label.id() == "Liveness").map(|verdict| verdict.standing)
}

#[test]
fn a_raft_leader_without_a_quorum_steps_down() {
    let played = replay_until(case("raft-quorum-loss-prevote"), 6_000);
    let stepped_down = played.told("raft.lost-quorum");
    assert!(matches!(stepped_down[..], [(850..=1_000, _)]), "{stepped_down:?}");
    assert_eq!((played.role(2), played.milestones("client answered")), ("leader", 2));

    let stuck = replay_until(with(case("raft-quorum-loss-prevote"), "check_quorum", 2), 6_000);
    assert_eq!((stuck.role(0), stuck.milestones("client answered")), ("leader", 1));
}

#[test]
fn check_quorum_is_on_where_a_setting_needs_it() {
    for (settings, role) in [
        ("", "leader"),
        ("reads=read-index", "leader"),
        ("check_quorum=on", "candidate"),
        ("prevote=on", "candidate"),
        ("heed_leader=on", "candidate"),
        ("reads=lease", "candidate"),
        ("heed_leader=on check_quorum=off", "leader"),
    ] {
        let played = scripted("raft", settings, 14, &[(600, "cut n1 | n2 n3 n4 n5")], 2_000);
        assert_eq!(played.role(0), role, "{settings}");
    }
}

#[test]
fn a_returning_server_deposes_the_leader_despite_leader_stickiness() {
    let inputs = [(500, "cut n5 | n1 n2 n3 n4"), (1_400, "heal")];
    assert_eq!(scripted("raft", "heed_leader=on", 14, &inputs, 1_500).told("raft.steps-down").len(), 1);
}

#[test]
fn a_raft_leader_that_steps_down_reports_its_unfinished_change() {
    let again =
        [(10, "n1 timeout-now"), (600, "n1 remove-server server=n4"), (2_500, "n1 add-server server=n4")];
    let played = scripted("raft", "servers=4 heed_leader=on", 14, &again, 3_000);
    assert_eq!(played.facts("raft.change-dropped"), [["n1", "n1 n2 n3 n4"]]);

    let alone = [(600, "cut n1 | n2 n3 n4 n5"), (610, "n1 remove-server server=n4")];
    let played = scripted("raft", "heed_leader=on", 14, &alone, 2_000);
    assert_eq!(played.facts("raft.change-in-doubt"), [["n1", "n1 n2 n3 n5"]]);
}

/// Raft settings with timeouts so long that only the script starts elections.
const BY_HAND: &str = "servers=3 timeout_min=30000 timeout_max=60000 delay_min=10 delay_max=10";

/// n1 is the leader in terms 1 and 2. n2 rejects a late heartbeat from term 1, and that rejection must not
/// confirm a read in term 2.
#[test]
fn a_heartbeat_round_from_an_earlier_term_confirms_no_read() {
    let inputs = [
        (10, "n1 timeout-now"),
        (100, "c1 write to=n1 key=x value=1"),
        (200, "c2 read to=n1 key=x"),
        (300, "c2 read to=n1 key=x"),
        (400, "slow from=n1 to=n2 min=300 max=300"),
        (460, "usual-delays"),
        (470, "kill n1"),
        (480, "restart n1"),
        (490, "n1 timeout-now"),
        (900, "cut n1 c2 | n2 n3 c1"),
        (910, "n3 timeout-now"),
        (1_000, "c1 write to=n3 key=x value=2"),
        (1_100, "c2 read to=n1 key=x"),
    ];
    let played = scripted("raft", &format!("{BY_HAND} reads=read-index"), 1, &inputs, 1_500);
    assert_eq!(played.facts("raft.refuses-stale")[0], ["n2", "n1", "1", "2"]);
    assert_eq!((played.reads(4).len(), played.violated()), (2, vec![]));
}

/// n3 rejects a late snapshot from term 1. In term 2, n1 must not conclude that n3 has installed the
/// snapshot.
#[test]
fn a_rejected_snapshot_does_not_count_as_installed() {
    let inputs = [
        (10, "n1 timeout-now"),
        (15, "cut n3 | n1 n2"),
        (100, "c1 write to=n1 key=x value=1"),
        (400, "slow from=n1 to=n3 min=300 max=300"),
        (400, "heal"),
        (470, "usual-delays"),
        (470, "kill n1"),
        (480, "restart n1"),
        (490, "n1 timeout-now"),
        (505, "slow from=n1 to=n3 min=900 max=900"),
    ];
    let played = scripted("raft", &format!("{BY_HAND} snapshot_after=2"), 1, &inputs, 900);
    assert!(!played.facts("raft.refuses-stale").is_empty());
    assert_eq!(played.field(0, "matchIndex[]"), "n2→3  n3→0");
}

#[test]
fn one_failed_link_keeps_multi_paxos_leaders_alternating() {
    let played = replay_until(case("multipaxos-one-link-endless"), 20_000);
    let late = played.told("multi-paxos.steps-down").into_iter().filter(|(at, _)| *at > 15_000);
    assert!(late.count() > 10 && played.violated().is_empty());
}

#[test]
fn a_multi_paxos_server_finds_out_that_it_has_become_the_only_member() {
    let inputs = [
        (10, "n1 timeout-now"),
        (200, "n1 reconfigure members=n1"),
        (600, "cut n1 | n2 n3"),
        (610, "n1 reconfigure members=n2"),
        (1_000, "heal"),
    ];
    assert_eq!(scripted("multi-paxos", "servers=3 rate=0", 1, &inputs, 3_000).role(1), "leader");
}

#[test]
fn zab_replaces_a_leader_that_receives_no_messages() {
    let played = replay_until(Scenario { seed: 1, ..case("zab-deaf-leader") }, 3_000);
    let elected = played.told("zab.leads");
    assert!(matches!(elected[..], [_, (600..=1_100, _)]), "{elected:?}");
    assert_eq!(played.milestones("client answered"), 2);
}

#[test]
fn a_zab_server_catches_up_with_its_client() {
    let played = replay_until(case("zab-reads-before-own-write"), 3_000);
    assert_eq!((values(&played, 3), played.violated()), (vec!["2".to_owned()], vec![]));

    let broken = replay_until(with(case("zab-reads-before-own-write"), "session_zxid", 0), 3_000);
    assert_eq!((values(&broken, 3), broken.violated()), (vec!["1".to_owned()], vec!["FIFO Client Order"]));
}

#[test]
fn a_deposed_zab_leader_answers_no_sync() {
    let played = replay_until(case("zab-sync-stale"), 4_000);
    assert_eq!((values(&played, 6), played.violated()), (vec![], vec![]));

    let broken = replay_until(with(case("zab-sync-stale"), "confirm_sync", 0), 4_000);
    assert_eq!((values(&broken, 6), broken.violated()), (vec!["1".to_owned()], vec!["Linearizability"]));
}

/// The write from c1 commits without n1, so c1's retry is forwarded through n1 a second time.
#[test]
fn zab_proposes_a_retried_write_once() {
    let inputs = [
        (400, "slow from=n3 to=n1 min=700 max=700"),
        (410, "c1 write to=n1 key=x value=1"),
        (415, "cut c1 | n2 n3"),
    ];
    let played = scripted(
        "zab",
        "servers=3 rate=0 timeout_min=4000 timeout_max=5000 client_timeout=100",
        1,
        &inputs,
        2_000,
    );
    assert!(played.told("zab.forwards").len() > 1);
    assert_eq!((played.milestones("proposed"), played.milestones("client answered")), (1, 1));
}

#[test]
fn liveness_holds_under_load_but_not_without_a_leader_or_a_reply() {
    for id in ["raft", "multi-paxos", "zab"] {
        let standing = |settings, inputs| liveness(&scripted(id, settings, 1, inputs, 7_000));
        assert_eq!(standing("rate=10", &[]), Some(PropertyStatus::Holds), "{id}");
        assert_eq!(standing("", &[(500, "kill n1")]), Some(PropertyStatus::Pending), "{id}");
        assert_eq!(standing("rate=0", &[]), Some(PropertyStatus::Holds), "{id}");
        // The deadline is missed, but the network is to blame.
        let no_leader = standing("rate=0 loss=99 delay_min=900 delay_max=900", &[]);
        assert_eq!(no_leader, Some(PropertyStatus::Unknown), "{id}");
        let slow_replies = [(500, "slow to=c1 min=9000 max=9000"), (510, "c1 write key=x value=1")];
        assert_eq!(standing("rate=0", &slow_replies), Some(PropertyStatus::Unknown), "{id}");
        assert_eq!(standing("timeout_max=9000", &[]), None, "{id}");
    }
    let equal = scripted("raft", "timeout_min=200 timeout_max=200", 1, &[], 7_000);
    assert_eq!(liveness(&equal), Some(PropertyStatus::Violated));
    let never_answered =
        scripted("raft", "rate=0 reads=read-index noop=off", 1, &[(500, "c1 read key=x")], 7_000);
    assert_eq!(liveness(&never_answered), Some(PropertyStatus::Violated));
}

#[test]
fn a_removed_raft_server_makes_liveness_unknown_without_stickiness() {
    let after_removal =
        |settings| liveness(&scripted("raft", settings, 14, &[(600, "n1 remove-server server=n4")], 7_000));
    assert_eq!(after_removal(""), Some(PropertyStatus::Unknown));
    assert_eq!(after_removal("heed_leader=on"), Some(PropertyStatus::Holds));
}

#[test]
fn default_runs_commit_or_elect_a_leader_within_ten_seconds() {
    for (id, milestone) in [("raft", "committed"), ("multi-paxos", "leader elected"), ("zab", "committed")] {
        let setup = Setup::new(lab(id), Vec::new(), preset::DEFAULT_SEED);
        let mut player = Player::new(setup).expect("a lab's own settings can be");
        player.set_playing(true);
        for _ in 0..100 {
            player.advance_by_real_seconds(0.1);
        }
        let mut told = player.trace().story.iter().take(player.story_line_count_at_playhead());
        assert!(told.any(|told| told.line.has_id_or_milestone(milestone)), "{id}: not within ten seconds");
    }
}
