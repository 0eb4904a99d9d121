//! Tests for a reader's progress: answering, resuming and getting suggestions for the next exercise.

use super::transcript::near_misses;
use netsplit_catalogue::route::{self, Route};
use netsplit_practice::progress::{Progress, Reason};
use netsplit_practice::{Address, Attempt, Draft, Form, Kind, Level, Task, kinds};

fn kind(id: &str) -> &'static Kind {
    kinds::find(id).expect("there is such a kind")
}

fn attempt(saved: &str) -> Attempt {
    Attempt::resume(kind("vector-clocks").exercise(Level::Apply, 7).expect("it has an exercise"), saved)
}

fn answer_correctly(attempt: &mut Attempt) {
    attempt.submit(attempt.current().expect("a part is open").model_answer().clone());
}

#[test]
fn an_exercise_is_solved_only_if_every_part_is_right_at_the_first_try() {
    let mut flawless = attempt("");
    while flawless.current().is_some() {
        assert_eq!(flawless.is_solved(), None);
        answer_correctly(&mut flawless);
    }
    assert_eq!(flawless.is_solved(), Some(true));

    let mut second_try = attempt("");
    second_try.submit(near_misses(second_try.current().unwrap()).remove(0));
    assert_eq!((second_try.is_solved(), second_try.reached().count()), (Some(false), 1));
    answer_correctly(&mut second_try);
    assert_eq!((second_try.is_solved(), second_try.reached().count()), (Some(false), 2));

    let mut shown = attempt("");
    shown.reveal();
    assert_eq!((shown.is_solved(), shown.reached().count()), (Some(false), 2));
}

#[test]
fn saved_answers_are_restored_and_damaged_ones_are_skipped() {
    let states = |attempt: &Attempt| attempt.reached().map(|(_, state)| state.clone()).collect::<Vec<_>>();
    let mut first = attempt("");
    answer_correctly(&mut first);
    first.reveal();
    first.submit(near_misses(first.current().unwrap()).remove(0));
    assert_eq!(states(&attempt(&first.saved())), states(&first));
    assert_eq!(states(&attempt("x;-1;99999999999;1 2 3 4 5 6 7;;")), states(&attempt("")));
    assert!(attempt(&"?;".repeat(99)).current().is_none());
}

#[test]
fn an_arrow_is_drawn_from_tail_to_head_and_drawing_it_again_removes_it() {
    let form = Form::Arrows(["T1", "T2", "T3"].map(str::to_owned).into());
    let mut draft = Draft::new(&form, &[]);
    for name in ["T3", "T1", "T2", "T2", "T1", "nothing", "T2", "T2", "T3", "T2", "T3"] {
        draft.click(&form, name);
    }
    assert_eq!(form.describe(&draft.finish(&form).unwrap()), "T1 → T2 and T3 → T1");
}

#[test]
fn an_unfinished_answer_is_not_marked() {
    let form = Form::Numbers { labels: vec!["R".into(), "W".into()], range: 1..=5 };
    let typed = |texts: [&str; 2]| {
        let mut draft = Draft::new(&form, &[]);
        draft.typed = texts.map(str::to_owned).into();
        draft.finish(&form)
    };
    assert_eq!(typed([" 2", "4 "]), Ok(vec![2, 4]));
    for texts in [["2", ""], ["2", "6"], ["2", "x"], ["-1", "2"]] {
        assert_eq!(typed(texts), Err("Type a whole number from 1 to 5 in each box.".to_owned()));
    }
}

/// Follows one suggestion for each entry in `results` and records that outcome. Returns each suggestion's
/// kind, level and reason.
fn follow(
    progress: &mut Progress,
    among: &[&'static Kind],
    results: &[bool],
) -> Vec<(&'static str, u32, Reason)> {
    let first_seed = 100 * progress.saved().lines().count() as u64;
    let step = |(seed, is_solved): (u64, &bool)| {
        let next = progress.suggestion(among);
        progress.record(Task { kind: next.kind, level: next.level, seed }, *is_solved);
        (next.kind.id, next.level.number(), next.reason)
    };
    (first_seed..).zip(results).map(step).collect()
}

#[test]
fn correct_answers_raise_the_level_of_each_chosen_kind_in_turn() {
    let path = follow(&mut Progress::default(), &[kind("elections"), kind("ring")], &[true; 14]);
    let levels: Vec<_> = path.iter().map(|(id, level, _)| format!("{}{level}", &id[..1])).collect();
    assert_eq!(levels.join(" "), "e1 e1 r1 r1 e2 e2 r2 r2 e3 e3 r3 r3 e3 r3");
    assert_eq!([path[0].2, path[1].2, path[12].2], [Reason::New, Reason::Confirm, Reason::Refresh]);
}

#[test]
fn two_mistakes_in_a_row_lead_one_level_down_and_back() {
    let path = follow(&mut Progress::default(), &[kind("ring")], &[true, true, false, false, true, true]);
    assert_eq!(
        path[3..],
        [("ring", 2, Reason::Retry), ("ring", 1, Reason::StepBack), ("ring", 2, Reason::Retry)]
    );
}

#[test]
fn a_failed_exercise_kind_is_suggested_again_for_review() {
    let mut progress = Progress::default();
    progress.record(Task { kind: kind("ring"), level: Level::Apply, seed: 1 }, false);
    follow(&mut progress, &[kind("elections")], &[true; 2]);
    let path = follow(&mut progress, &[], &[true; 3]);
    assert_eq!(
        path,
        [("elections", 2, Reason::New), ("ring", 2, Reason::Review), ("ring", 2, Reason::Confirm)]
    );
}

#[test]
fn only_the_first_result_of_an_exercise_counts_and_five_results_are_kept() {
    let mut progress = Progress::default();
    let ring = kind("ring");
    for (seed, is_solved) in [(1, false), (1, true), (2, true), (2, true)] {
        progress.record(Task { kind: ring, level: Level::Apply, seed }, is_solved);
    }
    assert_eq!(progress.results(ring, Level::Apply), [false, true]);
    assert!(!progress.is_mastered(ring, Level::Apply));
    (3..99).for_each(|seed| progress.record(Task { kind: ring, level: Level::Apply, seed }, true));
    assert_eq!(progress.saved().lines().count(), 5);
    assert_eq!(Progress::load(&format!("gone 1 1 true\nring 9\n{}", progress.saved())), progress);
}

fn address(link: &str) -> Result<Address, String> {
    let Ok(Route::Practice(rest)) = route::parse(link) else { panic!("{link} is no practice address") };
    Address::parse(&rest).map_err(|why| why.to_string())
}

#[test]
fn practice_addresses_round_trip() {
    for link in [
        "#/practice",
        "#/practice?kinds=elections,ring",
        "#/practice/ring?level=3",
        "#/practice/ring?level=2&seed=7&kinds=elections,ring",
        "#/practice?check=43393d&kinds=ring:1,elections:3:10&exercise=2&seed=2027",
    ] {
        assert_eq!(address(link).unwrap().to_string(), link);
    }
    assert_eq!(
        address("#/practice?lesson=before").unwrap().to_string(),
        "#/practice?kinds=vector-clocks,concurrency"
    );
}

#[test]
fn an_invalid_practice_address_is_refused_with_advice() {
    for (link, complaint) in [
        ("#/practice/rings", "no kind of exercise called `rings`. Available kinds: vector-clocks, "),
        ("#/practice/ring?level=4", "`4` isn't a level. Use 1"),
        ("#/practice/ring?seed=x", "`x` isn't a valid value for `seed`"),
        ("#/practice/ring?sed=1", "unknown setting `sed`. Available settings: level, seed"),
        ("#/practice?seed=1", "Choose between 1 and 100"),
        ("#/practice?kinds=ring&seed=1&exercise=2", "from 1 to 1"),
    ] {
        let why = address(link).unwrap_err();
        assert!(why.contains(complaint), "{link}: {why}");
    }
}
