//! Checks that every rule is needed. With a rule off, the search finds a violation and shrinks it. With all
//! rules on, it finds none.
//!
//! The counterexamples are stored as links in each lab's `lab/counterexamples.txt`, where exercises use them
//! too, and are replayed on every test run.
//! `UPDATE_GOLDEN=1 cargo test --test labs rules` searches again wherever one is missing or out of date.
//! If the search finds nothing with a rule off, either the rule is unnecessary or a property is missing.

use netsplit_catalogue::{labs, link, resolve};
use netsplit_engine::controls::Notice;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_engine::search::{Failure, Search, SearchQuestion, Shard, Shrinker};
use netsplit_lab_folders::folder_of;
use netsplit_sim::{PropertyStatus, When};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::{on_all_cores, schedules_or};
use std::collections::BTreeMap;
use std::sync::Mutex;

/// The maximum number of schedules to try when looking for a violation with a rule off.
const RUNS: u64 = 100_000;

/// A reader who has watched for this long has given up.
const REPLAY_SECONDS_MAX: f64 = 150.0;

fn search(lab: &Lab, off: Option<&str>, seed: u64) -> Search {
    let settings = off.map(|rule| (rule.to_owned(), 0)).into_iter().collect();
    let scenario = Scenario { lab: lab.about.id.to_owned(), settings, seed: 1, ..Scenario::default() };
    let question = SearchQuestion { run: link::encode(&scenario), from_shown: false, any_fault: false, seed };
    resolve::search(&question).expect("a question that can be asked")
}

/// Finds and shrinks a violation with `rule` off. Returns a line with the property, the schedule number, the
/// input count and a link.
pub fn without(lab: &Lab, rule: &str) -> String {
    let what = format!("{} without {rule}", lab.about.id);
    let search = search(lab, Some(rule), 1);
    let found = (0..RUNS).find_map(|run| search.attempt(run).failure);
    let found = found.unwrap_or_else(|| panic!("{what}: nothing in {RUNS} schedules"));
    let mut shrinker = Shrinker::new(&search, &found);
    while shrinker.step() {}
    let short = shrinker.best();
    let Failure { run, property, link, inputs, .. } = short;
    format!("{what}: {property}, in schedule {run}, by {inputs} inputs: #/m/{link}\n")
}

/// Returns the properties that `run` violates, or an empty list if the replay doesn't exactly match the
/// recording.
fn violated(run: &Scenario) -> Vec<&'static str> {
    let (player, is_faithful) = resolve::player(run).expect("a run of ours");
    let verdicts = player.world().verdicts();
    let violated =
        verdicts.iter().filter(|verdict| is_faithful && verdict.standing == PropertyStatus::Violated);
    violated.map(|verdict| verdict.property.label.id()).collect()
}

/// Returns whether a stored line is still valid: its run has the stated number of inputs and violates the
/// stated property only while `rule` is off.
fn is_true(line: &str, rule: &str) -> bool {
    let link = line.split_once("#/m/").and_then(|(_, link)| link::decode(link).ok());
    let Some(run) = link else { return false };
    let mut with_it = Scenario { run_check: None, ..run.clone() };
    with_it.settings.retain_values(|(key, _)| key != rule);
    let says = |property: &&str| line.contains(&format!(": {property}, in schedule "));
    line.contains(&format!(" by {} inputs: ", run.inputs.len()))
        && violated(&run).iter().any(says)
        && !violated(&with_it).iter().any(says)
}

pub fn every_rule_has_a_recorded_run_that_violates_a_property_without_it(lab: &'static Lab) {
    let folder = &folder_of(lab.about.id).path;
    let mut sharing = labs::all();
    sharing.retain(|other| folder_of(other.about.id).path == *folder);
    let file = folder_of(lab.about.id).counterexamples();
    let before = golden_files::text(&file);
    // A new lab can do without the file's lines at first. Of the labs that share a file, the first checks it.
    if (before.is_empty() && !golden_files::is_updating()) || sharing[0].about.id != lab.about.id {
        return;
    }
    let rules_of =
        |lab: &'static Lab| lab.params().filter(|param| param.rule).map(move |rule| (lab, rule.key));
    let rules: Vec<_> = sharing.into_iter().flat_map(rules_of).collect();
    let lines = Mutex::new(BTreeMap::new());
    on_all_cores(rules.len() as u64, |number| {
        let (lab, rule) = rules[number as usize];
        let what = format!("{} without {rule}: ", lab.about.id);
        let known = before.lines().find(|line| line.starts_with(&what) && is_true(line, rule));
        let line = match known {
            Some(line) => format!("{line}\n"),
            None if golden_files::is_updating() => without(lab, rule),
            None => format!("{what}to be searched for\n"),
        };
        lines.lock().expect("no thread panics").insert(number, line);
    });
    let text: String = lines.into_inner().expect("no thread panics").into_values().collect();
    let differ = golden_files::difference(&file, &text);
    golden_files::assert_unchanged(&Vec::from_iter(differ));
}

/// Replays each rule's counterexample as *Try to break it* does.
pub fn every_counterexample_starts_before_its_actions_and_stops_at_the_violation(lab: &'static Lab) {
    let variants = labs::variants(lab.about.id).expect("the lab is registered");
    let start = When::after_all_events_at(0);
    for line in
        variants.counterexamples.lines().filter(|line| line.starts_with(&format!("{} ", lab.about.id)))
    {
        let (what, link) = line.split_once(": #/m/").expect("a line ends with its link");
        let run = link::decode(link).expect("a link of ours");
        let mut playback = resolve::playback(&preset::fresh(lab)).expect("a lab can be opened");
        playback.play_scenario_as_new_branch(lab, &run, String::new(), start).expect("the run fits its lab");
        let begins = playback.player().current_instant().at;
        let first = run.inputs.first().map_or(run.shown.at, |first| first.when.at);
        assert!(begins < first || begins == 0, "{what}: starts at {begins} µs, and acts at {first} µs");

        let mut seconds = 0.0;
        while playback.is_playing() && seconds < REPLAY_SECONDS_MAX {
            playback.advance_by_real_seconds(0.1, || 0.0);
            seconds += 0.1;
        }
        let Some(Notice::Violation { property, .. }) = playback.notice else {
            panic!("{what}: after {seconds:.0} s, the notice is {:?}", playback.notice);
        };
        let player = playback.player();
        let verdict = player.world().verdicts().into_iter().find(|it| it.property.label.id() == property);
        let verdict = verdict.expect("the notice names a property of the lab");
        let due = verdict.violation.map(|violation| violation.when.at).or(verdict.missed_deadline);
        assert_eq!(Some(player.current_instant().at), due, "{what}");
        assert!(
            verdict.missed_deadline.is_none() || !player.timeline.is_rewound(),
            "{what}: it seems to be past"
        );
    }
}

pub fn the_lab_has_counterexamples_and_a_safe_variant(lab: &'static Lab) {
    let variants = labs::variants(lab.about.id).expect("the lab is registered");
    let has_rules = lab.params().any(|param| param.rule);
    assert_eq!(
        variants.counterexamples.is_empty(),
        !has_rules,
        "record the counterexamples with UPDATE_GOLDEN=1"
    );
    assert!(!variants.safe.is_empty(), "add a safe variant to variants.md");
}

/// The number of parts that the cores share out.
const SHARDS: u64 = 4;

pub fn the_search_finds_no_violation_with_all_rules_on(lab: &'static Lab) {
    on_all_cores(SHARDS, |index| {
        let search = search(lab, None, first_seed());
        let mut attempts = Shard { index, of: SHARDS }
            .schedules(0..schedules_or(effort(150, 3_000)))
            .map(|run| search.attempt(run));
        let wrong = attempts.find(|attempt| attempt.failure.is_some() || attempt.stuck);
        let id = lab.about.id;
        assert!(
            wrong.is_none(),
            "{id}: {wrong:?}\n`cargo run -- explore {id}` finds a short run. If the protocol isn't meant to \
             survive such faults, remove them from `tolerated` in its fault model."
        );
    });
}
