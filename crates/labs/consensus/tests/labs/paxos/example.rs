//! Tests of given states and of *What can happen?*

use super::LAB;
use netsplit_consensus::paxos::Paxos;
use netsplit_consensus::paxos::lab::example::CODE;
use netsplit_sim::{MS, NodeId, RandomStream, Trace};
use netsplit_test_kit::effort::effort;
use netsplit_test_kit::given::{example, objections, outcomes, possible, replayed_answers};
use netsplit_test_kit::runs::{assert_says, on_all_cores, run, schedules_or};
use std::collections::BTreeSet;

#[test]
fn a_value_on_a_majority_is_chosen_only_under_one_number() {
    let open =
        example(&LAB, &CODE, "", "given a1 accepted=1:X\ngiven a2 accepted=2:Y\ngiven a3 accepted=3:X");
    assert_eq!(possible(&open, "chosen value"), ["X", "Y"]);
    let over =
        example(&LAB, &CODE, "", "given a1 accepted=1:X\ngiven a2 accepted=2:Y\ngiven a3 accepted=2:Y");
    assert_eq!(possible(&over, "chosen value"), ["Y"]);
    assert_says(&outcomes(&over, "chosen value")[0].reason, &["Y is already chosen", "#2"]);
    assert_eq!([objections(&open), objections(&over)].concat(), [""; 0]);
}

#[test]
fn each_broken_invariant_is_named() {
    for (lines, reason) in [
        ("given a1 accepted=2:X\ngiven a2 accepted=2:Y", "different values as #2"),
        ("given a1 accepted=4:X\ngiven a2 promised=3\ngiven a3 promised=0", "no majority has promised"),
        ("given a1 accepted=1:X\ngiven a2 accepted=1:X\ngiven a3 accepted=2:Y", "adopt X from #1"),
        ("given a1 accepted=1:X\ngiven a2 accepted=2:Y\ngiven a3 accepted=3:Z", "adopt another value"),
        ("given p1 number=7\ngiven p2 number=7", "both use the number 7"),
    ] {
        assert_says(&objections(&example(&LAB, &CODE, "", lines)).concat(), &[reason]);
    }
}

#[test]
fn a_proposer_uses_its_given_number_unless_that_has_a_value() {
    for (number, used) in [(12, 12), (4, 5)] {
        let given =
            example(&LAB, &CODE, "", &format!("given p1 wants=Y number={number}\ngiven a1 accepted=4:X"));
        let mut world = LAB.build(&given.run.settings, 1).expect("the settings are valid");
        run(&mut *world, 200 * MS, &mut Trace::default());
        assert_eq!(world.downcast::<Paxos>().monitors().chosen.as_ref().map(|it| it.n), Some(used));
    }
}

const VALUES: [&str; 4] = ["W", "X", "Y", "Z"];

/// §2.2, tried on every majority. Each acceptor has its newest vote, and each number has one value.
fn choosable(votes: &[Option<(u64, &str)>], wishes: &[&str]) -> (BTreeSet<String>, bool) {
    let is_majority = |count: usize| 2 * count > votes.len();
    let is_chosen = |vote: &&(u64, &str)| is_majority(votes.iter().flatten().filter(|it| it == vote).count());
    if let Some((_, value)) = votes.iter().flatten().find(is_chosen) {
        return ([(*value).to_owned()].into(), true);
    }
    let mut values = BTreeSet::new();
    for quorum in (0..1_u32 << votes.len()).filter(|set| is_majority(set.count_ones() as usize)) {
        match (0..votes.len()).filter(|place| quorum >> place & 1 == 1).filter_map(|place| votes[place]).max()
        {
            Some((_, value)) => _ = values.insert(value.to_owned()),
            None => values.extend(wishes.iter().map(|wish| (*wish).to_owned())),
        }
    }
    (values, false)
}

#[test]
fn the_values_that_can_be_chosen_from_random_states_follow_the_rule_of_phase_2a() {
    on_all_cores(schedules_or(effort(60, 1_000)), |seed| {
        let mut rng = RandomStream::new(seed, NodeId(0));
        let mut draw = |low, high| rng.random_in_range(low, high);
        let value_of = [(); 7].map(|()| VALUES[draw(0, 2) as usize]);
        let mut lines = Vec::new();
        let mut wishes = Vec::new();
        for (nth, default) in (1..=draw(1, 3)).zip(["debit 500", "credit 80", "debit 20"]) {
            let wish = VALUES.get(draw(0, 7) as usize).copied();
            lines.extend(
                wish.map(|wish| format!("given p{nth} wants={wish} number={}", 3 * draw(0, 3) + nth)),
            );
            wishes.push(wish.unwrap_or(default));
        }
        let mut votes = Vec::new();
        for nth in 1..=draw(1, 9) {
            let n = draw(0, 1) * draw(1, 6);
            let vote = (n > 0).then_some((n, value_of[n as usize]));
            let accepted = vote.map_or_default(|(n, value)| format!("{n}:{value}"));
            lines.push(format!("given a{nth} promised={} accepted={accepted}", n + draw(0, 6)));
            votes.push(vote);
        }

        let settings = format!("proposers={} acceptors={}", wishes.len(), votes.len());
        let (answers, runs) =
            replayed_answers(&example(&LAB, &CODE, &settings, &lines.join("\n")), "chosen value");
        let (expected, is_chosen) = choosable(&votes, &wishes);
        assert_eq!(
            answers.iter().map(|(value, _)| value.clone()).collect::<BTreeSet<_>>(),
            expected,
            "{lines:?}"
        );
        assert!(is_chosen || runs <= 3 * expected.len() as u64 + 1, "{runs} runs for {lines:?}");
        for (value, world) in answers {
            let chosen = world.downcast::<Paxos>().monitors().chosen.as_ref();
            assert_eq!(chosen.map(|it| it.v.to_string()), Some(value), "{lines:?}");
        }
    });
}

#[test]
fn nothing_is_chosen_without_a_majority() {
    let run = example(&LAB, &CODE, "", "given a1 health=crashed\ngiven a2 health=crashed");
    assert_says(&outcomes(&run, "chosen value")[0].reason, &["No proposer can reach a majority"]);
}
