//! Tests for the Raft lab.

mod faults;
mod figures;
mod scenes;

use crate::every::TestPlan;

pub const PLAN: TestPlan = TestPlan::DEFAULT;

mod experiment_trials {
    use netsplit_consensus::raft::Config;
    use netsplit_consensus::raft::lab::experiments::*;
    use netsplit_sim::{MS, Trace, When};

    /// When some servers are down, the next event after an election can be a message that reaches one of them
    /// much later. The reported time must still be that of the election.
    #[test]
    fn the_measured_election_time_matches_the_story() {
        for seed in 0..50 {
            let begin = || {
                let mut world = cluster(Config::default(), (30 * MS, 40 * MS), seed);
                election::crash_all_but_first_n(3, 5, &mut world);
                world
            };
            let found = first_leader(&mut begin(), 60_000 * MS).expect("three of five elect somebody");
            let mut trace = Trace::default();
            begin().run(When::after_all_events_at(found.0 + 50 * MS), Some(&mut trace));
            let elected = trace.story.iter().find(|told| told.line.has_id_or_milestone("leader elected"));
            assert_eq!(elected.map(|told| told.when.at), Some(found.0), "seed {seed}");
        }
    }
}

mod split_vote_formula {
    use netsplit_consensus::raft::lab::experiments::split_vote::*;

    #[test]
    fn the_split_vote_formula_matches_the_published_probabilities() {
        for (latency, published) in [(0.1, 5.2), (0.2, 18.1)] {
            let chance = 100.0 * chance_of_split(5, 4, latency);
            assert!((chance - published).abs() <= 0.05, "{chance} %, published is {published} %");
        }
        assert_eq!((chance_of_split(5, 4, 0.0), chance_of_split(5, 4, 1.0)), (0.0, 1.0));
    }
}
