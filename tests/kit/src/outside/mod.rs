//! Tests the labs' checks from outside: do they fail on bad runs, and only on bad runs?
//!
//! `NETSPLIT_SCHEDULES=2000 cargo test -p netsplit-consensus raft:: -- --ignored` tries more runs, and
//! `NETSPLIT_SEED` tries other ones. Each failure comes with a shrunk link for `netsplit run`.

pub mod judge;
pub mod observed;
pub mod schedule;

use crate::effort::{effort, first_seed};
use crate::runs::{on_all_cores, schedules, schedules_or};
use judge::{Judge, Ruling};
use netsplit_engine::lab::Lab;
use netsplit_sim::{Cause, PropertyStatus, Trace, Verdict};
use schedule::{Run, Schedule};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// What is wrong with a run's verdicts: the kind of fault, and the details.
type Complaint = (String, String);

/// Asserts that the checks agree with the judge, and that every violation has a cause.
pub fn check_hostile_runs(lab: &'static Lab, judge: &Judge) {
    let id = lab.about.id;
    let broken = AtomicU64::new(0);
    let mut report = try_schedules(lab, judge, schedules(), Schedule::hostile, |schedule| {
        let run = schedule.play(judge.reads_trace.then(Trace::default));
        crate::live::assert_answers(lab, &*run.world);
        let rulings = judge.rule.map_or_default(|rule| rule(&run));
        broken.fetch_add(rulings.iter().any(|ruling| matches!(ruling, Ruling::Broken(..))).into(), Relaxed);
        let verdicts = run.world.verdicts();
        let disagreements = rulings.iter().filter_map(|ruling| disagreement(ruling, &verdicts, &run));
        disagreements.chain(verdicts.iter().filter_map(|verdict| badly_explained(verdict, &run))).collect()
    });
    let broken = broken.into_inner();
    println!("{id}: the judge found {broken} of {} runs broken", schedules());
    if broken == 0 && !can_find_fault(lab, judge) {
        report += &format!("\n{id}: the judge found nothing, so it proves nothing");
    }
    assert!(report.is_empty(), "{report}");
}

/// Asserts that the lab isn't accused within its fault model, although clients die.
pub fn check_tolerated_runs(lab: &'static Lab, judge: &Judge) {
    let unlucky_runs = AtomicU64::new(0);
    let accusations = |schedule: &Schedule| {
        let run = schedule.play(None);
        let is_given_up =
            |verdict: &Verdict| verdict.causes.iter().any(|it| matches!(it, Cause::Settings(_)));
        let verdicts = run.world.verdicts().into_iter();
        let violated = verdicts.filter(|it| it.standing == PropertyStatus::Violated && !is_given_up(it));
        let (unlucky, assumptions): (Vec<_>, Vec<_>) =
            run.world.broken_assumptions().into_iter().partition(|line| judge.bad_luck.contains(&line.id));
        unlucky_runs.fetch_add(u64::from(!unlucky.is_empty()), Relaxed);
        violated
            .map(|it| (format!("{} is violated", it.property.label.id()), explanation(&it, &run)))
            .chain(
                assumptions.iter().map(|line| (line.id.to_owned(), line.plain_text(run.world.node_names()))),
            )
            .collect()
    };
    let runs = schedules_or(effort(40, 1_000));
    let report = try_schedules(lab, judge, runs, Schedule::tolerated, accusations);
    assert!(report.is_empty(), "{report}");
    let unlucky_runs = unlucky_runs.into_inner();
    assert!(unlucky_runs <= runs.div_ceil(100), "{unlucky_runs} of {runs} runs are too many for bad luck");
}

/// Whether the judge, if there is one, rules any run broken. In some labs, a small sample has no such run.
fn can_find_fault(lab: &'static Lab, judge: &Judge) -> bool {
    let runs = (1..=2_000).map(|seed| Schedule::hostile(lab, judge, seed).play(Some(Trace::default())));
    judge.rule.is_none_or(|rule| runs.flat_map(|run| rule(&run)).any(|it| matches!(it, Ruling::Broken(..))))
}

fn disagreement(ruling: &Ruling, verdicts: &[Verdict], run: &Run) -> Option<Complaint> {
    let verdict = |id: &&str| verdicts.iter().find(|verdict| verdict.property.label.id() == *id);
    match ruling {
        Ruling::Broken(properties, why) => {
            let mut shown = properties.iter().filter_map(verdict);
            let is_missed =
                shown.all(|it| matches!(it.standing, PropertyStatus::Holds | PropertyStatus::Pending));
            is_missed.then(|| (format!("{properties:?} should be violated"), why.clone()))
        }
        Ruling::Kept(property) => verdict(property)
            .filter(|verdict| verdict.standing == PropertyStatus::Violated)
            .map(|verdict| (format!("{property} should hold"), explanation(verdict, run))),
    }
}

fn badly_explained(verdict: &Verdict, run: &Run) -> Option<Complaint> {
    let text = (verdict.standing == PropertyStatus::Violated).then(|| explanation(verdict, run))?;
    let is_doubled = |name: &String| text.contains(&format!("{name} and {name} "));
    let fault = if verdict.causes.is_empty() {
        "has no cause"
    } else if run.world.node_names().iter().any(is_doubled) {
        "takes one node for two"
    } else {
        return None;
    };
    Some((format!("the violation of {} {fault}", verdict.property.label.id()), text))
}

fn explanation(verdict: &Verdict, run: &Run) -> String {
    let line = verdict.violation.as_ref().map(|violation| &violation.line).or(verdict.awaited.as_ref());
    line.map_or_default(|line| line.plain_text(run.world.node_names()))
}

/// Examines random schedules, and returns a report with shrunk examples of each kind of complaint.
fn try_schedules(
    lab: &'static Lab,
    judge: &Judge,
    count: u64,
    draw: fn(&'static Lab, &Judge, u64) -> Schedule,
    examine: impl Fn(&Schedule) -> Vec<Complaint> + Sync,
) -> String {
    let examine = |schedule: &Schedule| {
        let panicked = |_| vec![("the run panics".to_owned(), String::new())];
        BTreeMap::from_iter(catch_unwind(AssertUnwindSafe(|| examine(schedule))).unwrap_or_else(panicked))
    };
    let failures = Mutex::new(BTreeMap::<String, Vec<u64>>::new());
    on_all_cores(count, |number| {
        let seed = first_seed() + number;
        for kind in examine(&draw(lab, judge, seed)).into_keys() {
            failures.lock().expect("no thread panics").entry(kind).or_default().push(seed);
        }
    });
    let mut report = String::new();
    for (kind, mut seeds) in failures.into_inner().expect("no thread panics") {
        report += &format!("\n{}: {kind}, in {} runs", lab.about.id, seeds.len());
        seeds.sort_unstable();
        for seed in seeds.into_iter().take(3) {
            let short = draw(lab, judge, seed).shrink(|schedule| examine(schedule).contains_key(&kind));
            report += &format!("\n  seed {seed}: {}\n{short}", examine(&short)[&kind]);
        }
    }
    report
}
