//! Checks the verdicts under non-default settings. With all rules on, no valid settings should cause a panic, a
//! stuck run or a violation whose cause the lab doesn't name. The search varies only faults, so it can't find
//! a deadline that was computed without regard to a setting.
//!
//! `NETSPLIT_SETTINGS=2000 cargo test --test labs gossip::settings -- --ignored` tries more runs. Each failure
//! includes a link.

use netsplit_catalogue::link;
use netsplit_checkers::clients::judge_operations;
use netsplit_checkers::history::History;
use netsplit_checkers::linearizability::Judged;
use netsplit_checkers::sequential;
use netsplit_checkers::sessions::{self, Guarantee, GuaranteeVerdict};
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::search::schedule::Plan;
use netsplit_kit::lab::Faults;
use netsplit_sim::{
    DeliveryStatus, Input, LossReason, MS, Micros, NodeId, Param, PropertyKind, PropertyStatus, RandomStream,
    RunOutcome, Sim, TimedInput, Trace, When,
};
use netsplit_test_kit::status::traced_work_for;
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::inspect::standing;
use netsplit_test_support::runs::{assert_says, lab, on_all_cores, pairs, scripted, world};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

/// How many times the verdicts are sampled after the last fault. A liveness property can be violated for a
/// while and then hold again.
const LOOKS: u64 = 16;
/// The maximum length of a history passed to the offline checkers. `STEPS_MAX` limits their search.
const OPERATIONS_MAX: usize = 300;
const STEPS_MAX: u64 = 5_000;

/// Returns the most events in a run, which is fewer where an event costs more.
fn events_max(lab: &Lab) -> u64 {
    match lab.about.id {
        // The cost of an event grows with the length of the chain or the note.
        "proof-of-work" | "proof-of-stake" | "crdt" => effort(2_000, 8_000),
        "flp" | "pbft" => effort(8_000, 200_000),
        _ => effort(30_000, 200_000),
    }
}

/// Picks a random value for `param`: the minimum, the maximum, a value near the default, or a value of any
/// magnitude.
fn draw_value(param: &Param, rng: &mut RandomStream) -> i64 {
    let span = param.max.abs_diff(param.min);
    let most = match rng.random_in_range(0, 4) {
        0 => return param.min,
        1 => return param.max,
        2 => span.min(4 * param.default.abs_diff(param.min) + 4),
        _ => span >> rng.random_in_range(0, u64::from(span.max(1).ilog2()) / 2),
    };
    param.min + rng.random_in_range(0, most) as i64
}

/// Picks the settings for run `number`. The first runs try each setting's minimum and maximum. Later runs
/// randomise several settings, often starting from one of the search's cluster configurations.
fn draw_settings(lab: &Lab, number: u64, rng: &mut RandomStream) -> Settings {
    let tolerates_loss = lab
        .tolerated_faults(&*lab.build(&Settings::new(), 0).expect("a lab's own settings are valid"))
        .network;
    let is_drawn =
        |param: &&Param| !param.rule && (tolerates_loss || !["loss", "duplicate"].contains(&param.key));
    let params: Vec<_> = lab.params().filter(is_drawn).collect();
    let mut chosen = BTreeMap::new();
    if let Some(param) = params.get(number as usize / 2) {
        chosen.insert(param.key, [param.min, param.max][number as usize % 2]);
    } else {
        let clusters = lab.about.fault_model.clusters;
        let cluster = clusters.get(rng.random_in_range(0, 2 * clusters.len() as u64) as usize);
        chosen.extend(pairs(cluster.copied().unwrap_or_default()));
        for _ in 0..rng.random_in_range(1, 6) {
            let param = params[rng.random_in_range(0, params.len() as u64 - 1) as usize];
            chosen.insert(param.key, draw_value(param, rng));
        }
    }
    // Setting only one delay bound would usually conflict with the default of the other.
    let delays = ["delay_min", "delay_max"].map(|key| chosen.get(key).copied());
    match delays {
        [Some(least), None] => chosen.insert("delay_max", 2 * least.min(30_000_000)),
        [None, Some(most)] => chosen.insert("delay_min", most / 2),
        _ => None,
    };
    chosen.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

/// A run that includes the lab's commands and, if `is_faulty` is set, the faults that the lab tolerates.
struct Trial<'a> {
    lab: &'a Lab,
    settings: Settings,
    seed: u64,
    is_faulty: bool,
}

/// A failure found in a trial.
struct Finding {
    /// The name of the violated property, or a label such as `panic` or `stuck`.
    what: String,
    details: String,
}

impl Trial<'_> {
    fn schedule(&self, world: &dyn Sim) -> Vec<(Micros, Input)> {
        let model = &self.lab.about.fault_model;
        let none = Faults {
            crash: false,
            restart: false,
            pause: false,
            wipe: false,
            stall: false,
            cut: false,
            network: false,
            offset: 0,
            drift: 0,
            slight_drift: false,
            byzantine_nodes: 0,
        };
        let faults = if self.is_faulty { self.lab.tolerated_faults(world) } else { none };
        let plan = Plan::of(world, model.targets, faults, model.length, model.gap);
        let mut inputs =
            Plan { command: model.command, ..plan }.draw(&mut RandomStream::new(self.seed, NodeId(u16::MAX)));
        // A local read has no guarantees, but in the history it looks like any other read.
        inputs.retain(
            |(_, input)| !matches!(input, Input::Command { command, .. } if command.name == "read-local"),
        );
        inputs
    }

    fn play(&self) -> Option<Finding> {
        let mut inputs = Vec::new();
        let (what, text, shown) = catch_unwind(AssertUnwindSafe(|| self.play_recording(&mut inputs)))
            .unwrap_or_else(|_| Some(("panic".to_owned(), String::new(), When::default())))?;
        let Trial { lab, settings, seed, is_faulty } = self;
        let run = Scenario {
            lab: lab.about.id.to_owned(),
            settings: settings.clone(),
            seed: *seed,
            inputs,
            shown,
            ..Scenario::default()
        };
        let faults = if *is_faulty { "with" } else { "without" };
        Some(Finding {
            what,
            details: format!("{settings:?} {faults} faults, at {shown}: {text} #/m/{}", link::encode(&run)),
        })
    }

    /// Plays until twice the longest deadline has elapsed after the last fault. Returns the name, explanation
    /// and time of the first failure, if any.
    fn play_recording(&self, applied: &mut Vec<TimedInput>) -> Option<(String, String, When)> {
        let mut world = self.lab.build(&self.settings, self.seed).ok()?;
        let deadlines = world.verdicts().into_iter().filter_map(|verdict| match verdict.property.kind {
            PropertyKind::Eventually(within) => Some(within + 1),
            PropertyKind::Safety => None,
        });
        let length = self.lab.about.fault_model.length;
        let calm = deadlines.max().unwrap_or(length / 2);
        let inputs = self.schedule(&*world).into_iter().map(|(at, input)| (at, Some(input)));
        let looks = (0..=LOOKS).map(|look| (length + calm + calm * look / LOOKS, None));
        let events = events_max(self.lab);
        for (at, input) in inputs.chain(looks) {
            while world.run(When { at, events }, None) == RunOutcome::Violated {}
            if let Some((what, text)) = Self::unannounced(&*world) {
                return Some((what, text, world.when()));
            }
            if world.when().events >= events || world.is_stuck() {
                break;
            }
            // Skip invalid inputs, since the schedule can ask for a delay beyond the maximum.
            let when = When::after_all_events_at(at);
            applied.extend(
                input
                    .filter(|input| world.apply_input(input, None).is_ok())
                    .map(|input| TimedInput { when, input }),
            );
        }
        // Drawing must not panic either.
        let _ = (world.frame(), world.panels(), world.setting_warnings());
        if !world.is_stuck() {
            netsplit_test_kit::live::assert_answers(self.lab, &*world);
        }
        disagreement(self.lab, &*world).map(|(what, text)| (what, text, world.when()))
    }

    fn unannounced(world: &dyn Sim) -> Option<(String, String)> {
        // Hitting either of the simulator's two documented limits is not a failure: an endless exchange with
        // zero delay, or too many messages in flight.
        let is_at_limit = |why: &str| world.network_config().delay_max == 0 || why.contains("in flight");
        if let Some(why) = world.stuck_explanation().filter(|why| !is_at_limit(why)) {
            return Some(("stuck".to_owned(), why));
        }
        let verdict = world
            .verdicts()
            .into_iter()
            .find(|verdict| verdict.standing == PropertyStatus::Violated && verdict.causes.is_empty())?;
        let line = verdict.violation.map(|violation| violation.line).or(verdict.awaited);
        let text = line.map_or_default(|line| line.plain_text(world.node_names()));
        Some((verdict.property.label.id().to_owned(), text))
    }

    /// Removes the settings that aren't needed to reproduce the finding.
    fn simplify(&mut self, mut found: Finding) -> Finding {
        for (key, _) in self.settings.clone().values().rev() {
            let before = self.settings.clone();
            self.settings.retain_values(|(other, _)| other != key);
            match self.play().filter(|simpler| simpler.what == found.what) {
                Some(simpler) => found = simpler,
                None => self.settings = before,
            }
        }
        found
    }
}

/// Returns a property on which the lab's monitor disagrees with the offline check of the client history, if
/// any.
fn disagreement(lab: &Lab, world: &dyn Sim) -> Option<(String, String)> {
    // Writes in preset logs don't appear in the history, as the setting's help text explains.
    if world.setting("preset") > Some(0) {
        return None;
    }
    let model = lab.about.judged?;
    let operations = world.client_operations();
    let history = History::of_run(operations, model).ok().filter(|_| operations.len() <= OPERATIONS_MAX)?;
    let standing = |verdict| match verdict {
        GuaranteeVerdict::Holds => PropertyStatus::Holds,
        GuaranteeVerdict::Violated(_) => PropertyStatus::Violated,
        GuaranteeVerdict::Unknown(_) => PropertyStatus::Unknown,
    };
    let session = |guarantee| standing(sessions::judge_one(&history, guarantee, STEPS_MAX));
    world.verdicts().into_iter().find_map(|verdict| {
        let name = verdict.property.label.id();
        let online = verdict.standing;
        // A monitor sees the servers' actual order of writes, so it can report a violation that the offline
        // checker explains with a different order.
        let (offline, is_exact) = match (lab.about.id, name) {
            (_, "Linearizability" | "Strong Consistency") => {
                (judge_operations(operations, model, STEPS_MAX).standing, true)
            }
            ("consistency", "One Order") => match sequential::judge(&history, STEPS_MAX) {
                Judged::Not { .. } => (PropertyStatus::Violated, false),
                Judged::Linearizable(_) | Judged::Unknown(_) => return None,
            },
            ("consistency", "Cause Before Effect") => {
                (standing(sessions::causal(&history, STEPS_MAX)), false)
            }
            (_, "Read Your Writes") => (session(Guarantee::ReadYourWrites), false),
            (_, "Monotonic Reads") => (session(Guarantee::MonotonicReads), false),
            _ => return None,
        };
        let disagree = match (online, offline) {
            (PropertyStatus::Holds, PropertyStatus::Violated) => true,
            (PropertyStatus::Violated, PropertyStatus::Holds) => is_exact,
            _ => false,
        };
        disagree
            .then(|| (format!("{name}, judged offline"), format!("{online:?} online, {offline:?} offline")))
    })
}

pub fn sampled_settings_cause_no_violation_that_the_lab_does_not_announce(lab: &'static Lab) {
    let set = std::env::var("NETSPLIT_SETTINGS").ok();
    let runs = set.map_or(effort(20, 100), |text| text.parse().expect("NETSPLIT_SETTINGS is a number"));
    let findings = Mutex::new(BTreeMap::<_, Vec<String>>::new());
    on_all_cores(runs, |number| {
        let seed = first_seed() + number;
        let settings = draw_settings(lab, seed, &mut RandomStream::new(seed, NodeId(0)));
        for is_faulty in [false, true] {
            let mut trial = Trial { lab, settings: settings.clone(), seed, is_faulty };
            if let Some(found) = trial.play() {
                let Finding { what, details } = trial.simplify(found);
                findings
                    .lock()
                    .expect("no thread panics")
                    .entry((lab.about.id, what))
                    .or_default()
                    .push(details);
                break;
            }
        }
    });
    let mut report = String::new();
    for ((lab, what), mut cases) in findings.into_inner().expect("no thread panics") {
        cases.sort_by_key(|case| (case.find(" faults"), case.clone()));
        report += &format!(
            "\n{lab}: {what}, in {} runs\n  {}",
            cases.len(),
            cases[..cases.len().min(12)].join("\n  ")
        );
    }
    assert!(report.is_empty(), "{report}");
}

#[test]
fn generals_and_mining_warn_of_bad_settings_and_lossy_pbft_is_no_violation() {
    let warnings = |id, setting| world(lab(id), &[setting], 1).setting_warnings().concat();
    assert_says(&warnings("generals", ("traitors", 0)), &["m = 0"]);
    assert_says(&warnings("proof-of-work", ("loss", 10_000)), &["lost", "forks"]);
    let lossy = scripted(lab("pbft"), &[("loss", 4_980)], 1, &[], 40_000);
    assert_ne!(standing(&*lossy.world, "Liveness"), PropertyStatus::Violated);
}

#[test]
fn liveness_is_unknown_while_message_loss_delays_a_job_or_a_download() {
    let at = |id, settings: &[(&str, i64)], seed, ms, property| {
        standing(&*scripted(lab(id), settings, seed, &[], ms).world, property)
    };
    assert_eq!(at("mapreduce", &[("loss", 4_000)], 3, 100_000, "Every Job Ends"), PropertyStatus::Unknown);
    let one_worker = [("loss", 2_000), ("workers", 1), ("splits", 26), ("parts", 20), ("next", 0)];
    let job = [60_000, 600_000].map(|ms| at("mapreduce", &one_worker, 1, ms, "Every Job Ends"));
    assert_eq!(job, [PropertyStatus::Unknown, PropertyStatus::Holds]);
    let seed_only = [("loss", 4_000), ("together", 0), ("pieces", 18)];
    let file = [61_000, 600_000].map(|ms| at("swarm", &seed_only, 1, ms, "Everybody Gets It"));
    assert_eq!(file, [PropertyStatus::Unknown, PropertyStatus::Holds]);
}

#[test]
fn elections_have_no_deadline_if_messages_are_too_slow_for_the_timeout() {
    for id in ["raft", "multi-paxos", "zab"] {
        let slow = scripted(lab(id), &[("delay_min", 190_000), ("delay_max", 200_000)], 1, &[], 25_000);
        assert_eq!(standing(&*slow.world, "Liveness"), PropertyStatus::Unknown, "{id}");
    }
}

#[test]
fn a_lab_says_that_loss_has_no_effect_exactly_if_it_loses_no_message() {
    let mut wrong = Vec::new();
    for lab in netsplit_catalogue::labs::all() {
        let mut world = world(lab, &[("loss", 10_000)], 1);
        let mut trace = Trace::default();
        traced_work_for(&mut *world, 300 * MS, Some(&mut trace));
        if let Some(work) = world.work() {
            world.apply_input(&work.input, Some(&mut trace)).expect("the lab accepts its own work");
        }
        traced_work_for(&mut *world, 2_000 * MS, Some(&mut trace));
        let has_lost = trace.messages.iter().any(|it| it.fate == DeliveryStatus::Lost(LossReason::Network));
        let warns = world.setting_warnings().concat().contains("loss and duplication have no effect");
        wrong.extend((has_lost == warns).then_some((lab.about.id, warns)));
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}
