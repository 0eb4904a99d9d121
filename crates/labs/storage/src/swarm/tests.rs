//! Tests that a swarm saves time, and that the seed isn't needed once the peers have every piece.

mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay::{assert_outcome, typed};
use netsplit_sim::{NodeId, Panel, Value};
use netsplit_test_support::runs::{Played, lab, measured, played, scripted, set};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("swarm"), id)
}

/// The file outlives the seed, unless the seed had the only copy of a piece.
#[test]
fn peers_finish_without_the_seed_unless_it_had_the_only_copy_of_a_piece() {
    let left = scene("seed-leaves");
    assert_eq!((left.milestones("has it all"), left.milestones("all have it")), (5, 1));
    let early = scene("too-early");
    assert_eq!((early.milestones("has it all"), early.milestones("piece gone")), (0, 1));
}

/// A lone server must send every piece to every peer. In a swarm, ten times as many peers take less than
/// twice as long.
#[test]
fn ten_times_as_many_peers_take_less_than_twice_as_long_in_a_swarm() {
    let alone = measured(lab("swarm"), "download", &[("peers", "2,8"), ("together", "off"), ("trials", "3")]);
    for row in &alone {
        let published = row.published_mean();
        let mean = row.mean();
        assert!((mean / published - 1.0).abs() < 0.1, "{}: {mean}, not {published}", row.label);
    }
    let together = measured(lab("swarm"), "download", &[("peers", "2,20"), ("trials", "6")]);
    let mean = |place: usize| together[place].mean();
    assert!(mean(1) < 2.0 * mean(0), "{} and {}", mean(0), mean(1));
}

/// Cohen 2003, §3: a peer only reciprocates with peers that have uploaded to it, and so never with a free
/// rider.
#[test]
fn tit_for_tat_rewards_only_uploaders() {
    let played = scene("free-rider");
    let rewards = played.facts("swarm.reciprocates");
    let pieces = played.facts("swarm.has-piece");
    assert!(!rewards.is_empty());
    for reward in &rewards {
        assert!(pieces.iter().any(|piece| piece[0] == reward[0] && piece[2] == reward[1]), "{reward:?}");
    }
    assert!(played.facts("swarm.unchokes-at-random").iter().any(|facts| facts[1] == "p5"));
    assert_eq!(played.facts("swarm.has-all")[0], ["p5"], "the scenario says that it finishes first");
    let panels = played.world.panels();
    let Some(Panel::Table { rows, .. }) = panels.last() else { panic!("the uploads are a table") };
    let rider = Value::Node(NodeId(5));
    let to_rider: Vec<_> = rows.iter().filter(|row| row[1] == rider).collect();
    assert!(!to_rider.is_empty() && to_rider.iter().all(|row| row[4] == Value::Int(0)));
    assert!(rows.iter().all(|row| row[0] != rider));
}

#[test]
fn the_seed_is_needed_while_no_peer_uploads() {
    assert_eq!(scene("one-server").milestones("all out"), 0);
}

#[test]
fn shortening_the_choking_interval_during_a_run_violates_nothing() {
    let settings = [("together", 0), ("period", 60_000_000)];
    let played = scripted(lab("swarm"), &settings, 1, &[(6_100, set("period", 600_000))], 66_200);
    played.assert_nothing_violated();
}

#[test]
fn downloads_finish_even_if_a_piece_takes_longer_than_the_choking_interval() {
    for upload in [590_000, 600_000, 2_000_000] {
        let played = scripted(lab("swarm"), &[("upload", upload)], 1, &[], 90_000);
        assert_eq!(played.milestones("has it all"), 5, "{upload}");
    }
}

/// Each of the two slots goes to a different peer, even if neither peer has earned one.
#[test]
fn optimistic_unchokes_fill_the_free_slots() {
    for seed in 1..=20 {
        let played = scripted(lab("swarm"), &[], seed, &[], 600);
        let lucky = played.facts("swarm.unchokes-at-random");
        let is_one_of_two = |one: &Vec<String>| lucky.iter().filter(|other| other[0] == one[0]).count() == 2;
        assert!(!lucky.is_empty() && lucky.iter().all(is_one_of_two), "seed {seed}: {lucky:?}");
    }
}

#[test]
fn the_file_has_as_many_pieces_as_the_setting_says() {
    let played = scripted(lab("swarm"), &[("pieces", 100), ("peers", 2)], 1, &[], 40_000);
    assert_eq!((played.milestones("piece"), played.milestones("has it all")), (200, 2));
}

mod torrent {
    use netsplit_storage::swarm::torrent::*;

    #[test]
    fn pieces_make_up_the_text_and_match_their_hashes() {
        let (torrent, pieces) = Torrent::of("Viele Hände", 4, 1);
        assert_eq!(pieces.iter().map(|(_, text)| text.as_str()).collect::<String>(), "Viele Hände");
        assert!(pieces.iter().all(|(piece, text)| torrent.is_valid(*piece, text)));
        assert!(!torrent.is_valid(0, "?"));
    }

    #[test]
    fn a_short_text_is_repeated() {
        let (_, pieces) = Torrent::of("ab", 5, 1);
        assert_eq!(
            pieces.iter().map(|(_, text)| text.as_str()).collect::<Vec<_>>(),
            ["a", "b", " ", "a", "b"]
        );
    }
}

#[test]
fn a_lost_piece_is_reported_when_it_is_lost() {
    let run = typed("swarm", "100 wipe seed", 100);
    assert_outcome(&run, &["Durability"], &["assumption.disk"]);
}

#[test]
fn a_wiped_peer_downloads_the_file_again() {
    let script = "9000 wipe seed; 9000 wipe p1; 9010 restart seed; 9010 restart p1";
    let run = typed("swarm", script, 70_000);
    assert_outcome(&run, &[], &[]);
}

#[test]
fn a_wiped_seeds_new_file_is_not_taken_for_its_old_one() {
    let script = "1 seed share text=a; 9000 wipe seed; 9000 restart seed; 9000 seed share text=b";
    let run = typed("swarm peers=1", script, 20_000);
    assert_outcome(&run, &[], &[]);
    assert_eq!(run.told("swarm.has-all").len(), 2);
}
