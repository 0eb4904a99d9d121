//! Regression tests for changes of leader and of membership.

use crate::leaders::{case, with};
use crate::replay::{replay_until, scripted};
use netsplit_engine::scenario::Scenario;
use netsplit_test_support::runs::Played;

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

fn values(played: &Played, client: u16) -> Vec<String> {
    played.reads(client).into_iter().filter_map(|(_, value)| value).collect()
}
