//! Tests that apply to every kind of exercise at every level. `KINDS=elections,ring` limits the kinds, and
//! `SEEDS=10000` sets the number of seeds.

use super::transcript::{near_misses, question, transcript};
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{languages, lessons, resolve};
use netsplit_engine::scenario::RunCheck;
use netsplit_practice::{Answer, Exercise, ExerciseFigure, Form, Kind, Level, Part, kinds};
use netsplit_test_support::effort::effort;
use netsplit_test_support::golden_files;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of answers that a part can accept. A higher limit would make some variants of an exam
/// much easier than others.
const ACCEPTED_MAX: u64 = 12;
/// How many different exercises each kind must have at each level.
const POOL_MIN: f64 = 500.0;

fn chosen_kinds() -> impl Iterator<Item = &'static Kind> {
    let only = std::env::var("KINDS").ok();
    kinds::ALL
        .iter()
        .copied()
        .filter(move |kind| only.as_ref().is_none_or(|ids| ids.split(',').any(|id| id == kind.id)))
}

fn kinds_and_levels() -> impl Iterator<Item = (&'static Kind, Level)> {
    chosen_kinds().flat_map(|kind| Level::ALL.map(|level| (kind, level)))
}

fn exercise(kind: &Kind, level: Level, seed: u64) -> Exercise {
    kind.exercise(level, seed)
        .unwrap_or_else(|| panic!("{} {level:?} has no exercise for seed {seed}", kind.id))
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn exercises_are_sound_and_hard_to_guess() {
    let seeds =
        std::env::var("SEEDS").map_or(effort(60, 600), |seeds| seeds.parse().expect("SEEDS is a number"));
    for (kind, level) in kinds_and_levels() {
        let mut tally = Tally::default();
        for seed in 0..seeds {
            let exercise = exercise(kind, level, seed);
            if let Err(why) = check(&exercise, seed) {
                panic!("{} {level:?}, seed {seed}: {why}\n{}", kind.id, question(&exercise));
            }
            assert_eq!(
                exercise.parts.iter().map(|part| part.points).sum::<u32>(),
                level.points(),
                "{}",
                kind.id
            );
            let mut answers = exercise.parts.iter().flat_map(|part| &part.accepted);
            assert!(level.allows_none() || answers.all(|answer| !answer.is_empty()), "{} {seed}", kind.id);
            tally.add(&exercise);
        }
        println!("{} {level:?}: {}", kind.id, tally.summary());
        tally.check().unwrap_or_else(|why| panic!("{} {level:?}: {why}: {}", kind.id, tally.summary()));
    }
}

fn ensure(holds: bool, complaint: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(complaint()) }
}

fn check(exercise: &Exercise, seed: u64) -> Result<(), String> {
    ensure(!exercise.setting.is_empty() && !exercise.parts.is_empty(), || "it is empty".to_owned())?;
    for figure in &exercise.figures {
        ensure(is_legible(figure), || format!("this can't be drawn legibly: {figure:?}"))?;
    }
    for (number, part) in (1..).zip(&exercise.parts) {
        let checked = check_key(part, &exercise.figures).and_then(|()| check_judge(part, seed));
        checked.map_err(|why| format!("part {number}: {why}"))?;
    }
    Ok(())
}

/// Checks that the answer key is well formed, hard to guess and not given away by the figure.
fn check_key(part: &Part, figures: &[ExerciseFigure]) -> Result<(), String> {
    let accepted = part.accepted.len() as u64;
    let possible = part.form.answer_count();
    ensure((1..=ACCEPTED_MAX).contains(&accepted) && 2 * accepted <= possible, || {
        format!("{accepted} of {possible} answers are right")
    })?;
    ensure(part.accepted.iter().all(|answer| part.form.fits(answer)), || {
        "a right answer doesn't fit".to_owned()
    })?;
    ensure(part.points > 0 && !part.reasoning.is_empty(), || "it can't be marked".to_owned())?;
    let options = part.form.options();
    ensure(BTreeSet::from_iter(&options).len() == options.len(), || "two options are the same".to_owned())?;
    let names: Vec<&String> = figures.iter().flat_map(ExerciseFigure::names).collect();
    ensure(part.focus.iter().all(|name| names.contains(&name)), || {
        format!("{:?} is in no figure", part.focus)
    })?;
    let untouched = match &part.form {
        Form::Order(items) => Some((0..items.len() as u32).collect()),
        Form::Drag(drag) => {
            let start = figures.iter().find_map(|figure| figure.position(drag));
            Some(vec![start.filter(|at| drag.range.contains(at)).ok_or("there is nothing to drag")?])
        }
        _ => None,
    };
    ensure(untouched.is_none_or(|answer| !part.accepted.contains(&answer)), || "it starts solved".to_owned())
}

/// Checks that the judge and the answer key agree about the model answer and a few other answers chosen by
/// `seed`. For the first few seeds, also checks every accepted answer and near miss, and replays their links.
fn check_judge(part: &Part, seed: u64) -> Result<(), String> {
    let near = near_misses(part);
    let nth = |answers: &[Answer]| answers.get(seed as usize % answers.len().max(1)).cloned();
    let any = part.form.answers().nth((seed * 7_919 % part.form.answer_count().min(1_000)) as usize);
    let mut answers: BTreeSet<Answer> =
        [nth(&part.accepted), nth(&near), any].into_iter().flatten().collect();
    answers.insert(part.model_answer().clone());
    let is_early = seed < effort(2, 20);
    if is_early {
        answers.extend(part.accepted.iter().chain(&near).cloned());
    }
    for answer in answers {
        let verdict = (part.judge)(&answer);
        let is_accepted = part.accepted.contains(&answer);
        let said = || format!("{:?}: {}\n{}", part.form.describe(&answer), verdict.explanation, verdict.link);
        ensure(verdict.is_right == is_accepted, || {
            format!("the key says {is_accepted}, the run doesn't: {}", said())
        })?;
        ensure(verdict.explanation.ends_with('.'), || format!("no explanation: {}", said()))?;
        if is_early {
            replay(&verdict.link).map_err(|why| format!("{why}: {}", said()))?;
        }
    }
    Ok(())
}

pub fn replay(link: &str) -> Result<(), String> {
    match route::parse(link).map_err(|why| why.to_string())? {
        Route::Lab(scenario) => {
            let lab = resolve::check(&scenario).map_err(|why| why.to_string())?;
            let mut world = lab.build(&scenario.settings, scenario.seed).map_err(|why| why.to_string())?;
            scenario.play(&mut *world, None);
            let is_same = scenario.run_check == Some(RunCheck::of(&*world));
            ensure(is_same && !scenario.caption.is_empty(), || "another run, or no caption".to_owned())
        }
        Route::Board(_) => Ok(()),
        _ => Err("the link leads to no run".to_owned()),
    }
}

/// Returns whether a figure stays within the limits that the drawing code relies on.
fn is_legible(figure: &ExerciseFigure) -> bool {
    let fits = |text: &str, most: usize| text.chars().count() <= most;
    let names = figure.names();
    let are_unique = BTreeSet::from_iter(&names).len() == names.len();
    match figure {
        ExerciseFigure::Table(table) => {
            table.rows.iter().all(|(_, cells)| cells.len() + 1 == table.columns.len())
        }
        ExerciseFigure::SpaceTime(diagram) => {
            let events = &diagram.events;
            let places: BTreeSet<_> = events.iter().map(|event| (event.lane, event.column)).collect();
            are_unique
                && diagram.lanes.len() <= 4
                && places.len() == events.len()
                && events.is_sorted_by_key(|event| event.column)
                && events
                    .iter()
                    .all(|event| event.column < 12 && fits(&event.name, 3) && fits(&event.note, 10))
                && diagram.messages.iter().all(|(from, to)| events[*from].column < events[*to].column)
        }
        ExerciseFigure::History(history) => {
            let bars = &history.bars;
            are_unique
                && history.clients.len() <= 4
                && history.ticks <= 24
                && bars
                    .iter()
                    .all(|bar| bar.start + 3 <= bar.end && bar.end <= history.ticks && fits(&bar.label, 10))
        }
        ExerciseFigure::Ring(ring) => {
            let are_apart = |points: &[(String, u32)]| {
                let gap = |a: u32, b: u32| a.abs_diff(b).min(ring.size - a.abs_diff(b));
                points
                    .iter()
                    .enumerate()
                    .all(|(i, a)| points[..i].iter().all(|b| gap(a.1, b.1) * 25 >= ring.size))
            };
            are_unique && are_apart(&ring.nodes) && are_apart(&ring.keys)
        }
        ExerciseFigure::Graph(graph) => are_unique && graph.nodes.len() <= 5,
    }
}

/// Statistics about the exercises generated for one kind and level.
#[derive(Default)]
struct Tally {
    count: u64,
    questions: BTreeSet<String>,
    shapes: BTreeSet<Vec<(String, u32)>>,
    /// How often each answer was correct, keyed by the part's index and the answer's text.
    right_in_part: BTreeMap<(usize, String), u64>,
    /// The largest number of answers that any part accepted.
    most_accepted: usize,
    /// How often each complete list of model answers occurred.
    keys: BTreeMap<Vec<String>, u64>,
}

impl Tally {
    fn add(&mut self, exercise: &Exercise) {
        let parts = &exercise.parts;
        self.count += 1;
        self.questions.insert(question(exercise));
        let shape = |part: &Part| (format!("{:?}", std::mem::discriminant(&part.form)), part.points);
        self.shapes.insert(parts.iter().map(shape).collect());
        for (index, part) in parts.iter().enumerate() {
            self.most_accepted = self.most_accepted.max(part.accepted.len());
            for answer in &part.accepted {
                *self.right_in_part.entry((index, part.form.describe(answer))).or_default() += 1;
            }
        }
        *self
            .keys
            .entry(parts.iter().map(|part| part.form.describe(part.model_answer())).collect())
            .or_default() += 1;
    }

    /// Returns the percentage of exercises that a reader could get right by always giving the same answer.
    /// The first value is for the easiest part, and the second is for all parts together.
    fn guessing_percent(&self) -> (u64, u64) {
        let percent = |most: Option<&u64>| 100 * most.unwrap_or(&0) / self.count;
        (percent(self.right_in_part.values().max()), percent(self.keys.values().max()))
    }

    fn summary(&self) -> String {
        let different = self.questions.len();
        let count = self.count;
        let (part, whole) = self.guessing_percent();
        let most = self.most_accepted;
        format!(
            "{different} different in {count}; a fixed guess solves {part}% of one part and {whole}% of all; \
             at most {most} accepted"
        )
    }

    fn check(&self) -> Result<(), String> {
        let (part, whole) = self.guessing_percent();
        ensure(self.shapes.len() == 1, || "its parts or points vary".to_owned())?;
        // Random draws repeat long before they exhaust a pool, so compare with what the smallest pool gives.
        let never_drawn = (0..self.count).fold(POOL_MIN, |left, _| left - left / POOL_MIN);
        let needed = (self.count * 3 / 4).min((POOL_MIN - never_drawn).round() as u64);
        ensure(self.questions.len() as u64 >= needed, || "it repeats itself".to_owned())?;
        // Allow two standard deviations for sampling error.
        let margin = 99 / self.count.isqrt();
        ensure(part <= 55 + margin && whole <= 25, || "it can be guessed".to_owned())
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn exercises_accept_the_same_answers_in_every_language() {
    let keys = || {
        let key = |(kind, level), seed| {
            let exercise = exercise(kind, level, seed);
            check(&exercise, seed).unwrap_or_else(|why| panic!("{} {level:?}, seed {seed}: {why}", kind.id));
            exercise.parts.into_iter().map(|part| part.accepted).collect::<Vec<_>>()
        };
        kinds_and_levels()
            .flat_map(|it| (100..effort(103, 150)).map(move |seed| key(it, seed)))
            .collect::<Vec<_>>()
    };
    let english = keys();
    for (code, _) in languages::names().skip(1) {
        languages::switch_to_bundled(code);
        assert!(keys() == english, "{code} has other exercises");
    }
}

#[test]
fn exercises_match_their_golden_transcripts() {
    let difference = |kind: &Kind| {
        golden_files::difference(
            format!("crates/extras/practice/tests/golden/{}.txt", kind.id),
            &transcript(kind, 1),
        )
    };
    golden_files::assert_unchanged(&chosen_kinds().filter_map(difference).collect::<Vec<_>>());
}

#[test]
fn every_exercise_kind_refers_to_existing_lessons() {
    for kind in chosen_kinds() {
        let exist = kind.lessons.iter().all(|id| lessons::ids().any(|known| known == *id));
        assert!(exist && !kind.lessons.is_empty(), "{}: {:?}", kind.id, kind.lessons);
    }
}

#[test]
fn paxos_exercises_do_not_reward_a_rule_of_thumb() {
    let paxos = kinds::find("paxos").unwrap();
    let count = |level, test: fn(&[Part]) -> bool| {
        (0..100).filter(|seed| test(&exercise(paxos, level, *seed).parts)).count()
    };
    let own_value = count(Level::Recognise, |parts| parts[1].form.describe(parts[1].model_answer()) == "Z");
    assert!((15..=35).contains(&own_value), "p5 proposes its own value in {own_value}%");
    let same_value = count(Level::Apply, |parts| parts[1].accepted == parts[2].accepted);
    assert!((25..=55).contains(&same_value), "the proposed value is chosen in {same_value}%");
}
