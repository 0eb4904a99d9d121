//! Tests that an exercise opens as an example.

use netsplit_catalogue::{link, resolve};
use netsplit_engine::scenario::Scenario;
use netsplit_lessons::example::{Example, link::text_in, run_of};
use netsplit_practice::{Level, Task, example, kinds};
use netsplit_sim::NodeId;
use netsplit_test_support::effort::effort;

fn story(run: &Scenario) -> Vec<(Option<NodeId>, &'static str)> {
    let (player, _) = resolve::player(run).expect("the run is valid");
    let lines = player.trace().story.iter().take(player.timeline.story_line_count_at_playhead());
    let mut lines: Vec<_> = lines.map(|record| (record.node, record.line.id)).collect();
    // A lesson can't put an action between two events of the same microsecond.
    lines.sort_unstable();
    lines
}

/// Returns what is wrong with a part's example.
fn check(task: Task, index: usize) -> Result<(), String> {
    let address = example::address(task, index).ok_or("there is no address")?;
    let Some(text) = text_in(&address) else {
        return if address.starts_with("#/board?") { Ok(()) } else { Err(address) };
    };
    let text = text.expect("the link is intact");
    println!("=== {} {} {} {index}\n{text}", task.kind.id, task.level.number(), task.seed);
    let played = run_of(&text).map_err(|mistakes| format!("{mistakes:?}"))?;
    let exercise = task.exercise().expect("its labs are loaded");
    let part = &exercise.parts[index];
    let steps = Example::read(&text).expect("it has no mistakes").steps;
    if steps.len() < exercise.setting.len() + 2 || !steps.iter().all(|it| it.content().is_some()) {
        return Err("the page can't edit its steps".to_owned());
    }

    let shown = link::decode(&(part.judge)(part.model_answer()).link["#/m/".len()..]).expect("it is a run");
    let is_given = played.settings.given().ne(shown.settings.given());
    let mut told = story(&played).into_iter();
    if is_given || story(&shown).iter().all(|line| told.any(|it| it == *line)) {
        Ok(())
    } else {
        Err("its run differs".to_owned())
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn every_exercise_opens_as_an_example_that_plays_to_its_answer() {
    let mut mistakes = Vec::new();
    for kind in kinds::ALL.iter().copied().chain(kinds::find("safety-raft")) {
        for (level, seed) in
            Level::ALL.into_iter().flat_map(|it| (0..effort(1, 3)).map(move |seed| (it, seed)))
        {
            let task = Task { kind, level, seed };
            for index in 0..effort(1, task.exercise().expect("its labs are loaded").parts.len()) {
                let place = |why| format!("{} {level:?}, seed {seed}, part {index}: {why}", kind.id);
                mistakes.extend(check(task, index).err().map(place));
            }
        }
    }
    assert!(mistakes.is_empty(), "{mistakes:#?}");
}

#[test]
fn a_transaction_keeps_its_number_when_an_earlier_one_is_removed() {
    let task =
        Task { kind: kinds::find("serializability").expect("it exists"), level: Level::Apply, seed: 0 };
    assert_eq!(check(task, 2), Ok(()));
}

#[test]
fn the_logs_of_an_election_become_given_lines() {
    let task = Task { kind: kinds::find("elections").expect("it exists"), level: Level::Recognise, seed: 0 };
    let text = text_in(&example::address(task, 0).expect("it has a part")).expect("it has a run");
    assert!(text.expect("the link is intact").contains(" log=1"));
}
