//! Tests of given states and of *What can happen?* that apply to every lab.

use netsplit_catalogue::{examples, link};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::{RunCheck, Scenario, preset};
use netsplit_engine::search::outcomes::{OutcomeSearch, Possibility};
use netsplit_lessons::example::{NodeForm, Start};
use netsplit_sim::{
    Cause, FieldSyntax, MS, Micros, NodeId, RandomStream, Settings, Sim, TimedInput, Verdict, When,
};
use netsplit_test_support::effort::effort;
use netsplit_test_support::inspect::violated;
use netsplit_test_support::runs::{plan, player_of, schedule, schedules_or};

fn searches(run: &Scenario) -> Vec<OutcomeSearch> {
    let lab = netsplit_test_support::runs::lab(&run.lab);
    OutcomeSearch::all(lab, examples::of(lab), run).expect("the run is valid")
}

fn has_fields(lab: &'static Lab) -> bool {
    Start::blank(lab).nodes().iter().any(|node| node.fields.len() > 2)
}

fn sample_size() -> u64 {
    schedules_or(effort(6, 100))
}

/// Returns a text that fits `syntax`. Most numbers are small, so that the values of different nodes meet.
fn random_text(syntax: FieldSyntax, nodes: &[NodeForm], rng: &mut RandomStream) -> String {
    let mut pick = |words: &[&str]| {
        let place = rng.random_in_range(0, words.len().max(1) as u64 - 1);
        words.get(place as usize).copied().unwrap_or_default().to_owned()
    };
    match syntax {
        FieldSyntax::Number(max) => pick(&["0", "1", "1", "2", "2", "3", "5", &max.to_string()]),
        FieldSyntax::Text(_) => pick(&["x", "y", "7", "<b>"]),
        FieldSyntax::Choice(words) => pick(words),
        FieldSyntax::Node(role) => {
            pick(&nodes.iter().filter(|node| node.role == role).map(|node| &*node.name).collect::<Vec<_>>())
        }
        FieldSyntax::Pair(first, second) => {
            format!("{}:{}", random_text(*first, nodes, rng), random_text(*second, nodes, rng))
        }
        FieldSyntax::List(item, max) => {
            let count = rng.random_in_range(0, u64::from(max).min(4));
            (0..count).map(|_| random_text(*item, nodes, rng)).collect::<Vec<_>>().join(",")
        }
    }
}

pub fn random_start(lab: &'static Lab, seed: u64) -> Start {
    let rng = &mut RandomStream::new(seed, NodeId(0));
    let mut start = Start::blank(lab);
    for (param, value) in start.structural_settings() {
        let _ = start.set_setting(param.key, value + rng.random_in_range(0, 3) as i64 - 1);
    }
    let nodes = start.nodes();
    for node in &nodes {
        for (field, _) in &node.fields[1..] {
            if rng.random_in_range(0, 2) > u64::from(field.key == "health") {
                let _ = start.set_field(&node.name, field.key, &random_text(field.syntax, &nodes, rng));
            }
        }
    }
    start
}

/// Returns a real run with tolerated faults and the lab's commands, at a random instant.
fn random_run(lab: &'static Lab, seed: u64) -> Scenario {
    let model = &lab.about.fault_model;
    let world = lab.build(&Settings::new(), seed).expect("the defaults are valid");
    let at: Micros = RandomStream::new(seed, NodeId(0)).random_in_range(0, model.length.min(2_000 * MS));
    let inputs = schedule(&plan(lab, &*world, model.length, model.gap), seed).into_iter();
    let inputs = inputs.take_while(|(time, _)| *time <= at);
    let inputs = inputs.map(|(at, input)| TimedInput { when: When::after_all_events_at(at), input });
    Scenario { seed, inputs: inputs.collect(), shown: When::after_all_events_at(at), ..preset::fresh(lab) }
}

fn look_at(player: &Player) {
    let world = player.world();
    let _ = (world.picture(), world.panels(), world.verdicts(), player.status(), Start::from_screen(player));
}

fn played(run: &Scenario) -> Box<dyn Sim> {
    let lab = netsplit_test_support::runs::lab(&run.lab);
    let mut world = lab.build(&run.settings, run.seed).expect("the settings are valid");
    run.play(&mut *world, None);
    world
}

/// Tries every question about `run` for a fixed number of runs, even after its answers are settled.
fn assert_answers_are_true(run: &Scenario) {
    for mut search in searches(run) {
        for _ in 0..effort(40, 200) {
            search.step();
        }
        let question = search.question();
        for (outcome, candidate) in search.outcomes().iter().zip(&question.candidates) {
            let Possibility::Shown(shown) = &outcome.possibility else { continue };
            let context = format!("{}: {:?} in #/m/{}", question.id, outcome.answer, link::encode(shown));
            assert!(!candidate.is_impossible, "{context} was called impossible: {}", candidate.reason);
            let world = played(&link::decode(&link::encode(shown)).expect("the link is intact"));
            assert_eq!(Some(RunCheck::of(&*world)), shown.run_check, "{context}");
            assert_eq!((question.answer)(&*world).as_ref(), Some(&outcome.answer), "{context}");
        }
    }
}

pub fn any_given_state_can_be_shown_played_and_asked_about(lab: &'static Lab) {
    for seed in 0..if has_fields(lab) { sample_size() } else { 1 } {
        let start = random_start(lab, seed);
        let run = start.scenario();
        println!("{:?}", run.settings);
        let mut player = player_of(&run);
        look_at(&player);
        start.objections();
        assert_answers_are_true(&run);
        player.seek_time(1_000 * MS);
        look_at(&player);
        let is_excused = |verdict: &Verdict| verdict.violation.is_none() || !verdict.causes.is_empty();
        assert!(player.world().verdicts().iter().all(is_excused), "a violation has no cause");
    }
}

pub fn a_state_from_a_real_run_draws_no_objection_and_stays_safe(lab: &'static Lab) {
    for seed in (0..sample_size()).filter(|_| has_fields(lab)) {
        let player = player_of(&random_run(lab, seed));
        let start = Start::from_screen(&player);
        let run = start.scenario();
        let context = format!("seed {seed}: {:?}", run.settings);
        assert_eq!(start.objections(), Vec::<String>::new(), "{context}");
        let later = played(&Scenario { shown: When::after_all_events_at(2_000 * MS), ..run });
        // The state includes the network's settings, which a random fault can have made too poor for a guarantee.
        let is_given_up = |cause: &Cause| matches!(cause, Cause::Settings(_));
        let is_kept =
            |verdict: &Verdict| verdict.violation.is_none() || verdict.causes.iter().any(is_given_up);
        if player.world().violation_count() == 0 {
            assert!(later.verdicts().iter().all(is_kept), "{:?} after {context}", violated(&*later));
        }
    }
}

pub fn no_run_gives_an_answer_that_a_rule_has_excluded(lab: &'static Lab) {
    for seed in (0..sample_size()).filter(|_| has_fields(lab)) {
        assert_answers_are_true(&random_run(lab, seed));
    }
}
