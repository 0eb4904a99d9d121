//! Tests the set in which a validator keeps votes.

use netsplit_consensus::proof_of_stake::{Vote, VoteSet};
use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;

fn vote((by, target_height): (u16, u64)) -> Vote {
    Vote { by: NodeId(by), target_height, source_height: 0, source: Hash::default(), target: Hash::default() }
}

fn brief<'a>(votes: impl Iterator<Item = &'a Vote>) -> Vec<(u16, u64)> {
    votes.map(|vote| (vote.by.0, vote.target_height)).collect()
}

#[test]
fn votes_are_found_by_validator_and_by_height() {
    let mut set = VoteSet::default();
    for cast in [(3, 2), (0, 5), (3, 1), (0, 3), (1, 1), (3, 4)] {
        set.insert(vote(cast));
    }
    assert_eq!(brief(set.cast_by(NodeId(3))), [(3, 1), (3, 2), (3, 4)]);
    assert_eq!(brief(set.cast_by(NodeId(2))), []);
    assert_eq!(brief(set.since(3)), [(0, 3), (0, 5), (3, 4)]);
    set.forget_before(2);
    assert_eq!(brief(set.iter()), [(0, 3), (0, 5), (3, 2), (3, 4)]);
    let others = [(3, 2), (1, 1), (0, 3), (3, 2)].map(vote);
    assert_eq!(brief(set.except(others.iter()).iter()), [(0, 5), (3, 4)]);
}
