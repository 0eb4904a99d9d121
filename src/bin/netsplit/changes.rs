//! Plays a run's actions again with the seed and the settings from the command line.

use crate::say;
use netsplit_engine::controls::carry_over_inputs;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_lesson_format::{Action, Lesson};
use netsplit_sim::{FormattedMs, Input, Trace, When};

/// What `--seed` and `--set` ask for.
pub struct Changes {
    seed: Option<u64>,
    /// Each setting's key and value, as they were typed.
    settings: Vec<(String, String)>,
}

impl Changes {
    /// Reads the `KEY=VALUE` pairs, and checks them against the lab.
    pub fn new(lab: &Lab, seed: Option<u64>, pairs: &[String]) -> Result<Self, String> {
        let mut settings = Vec::new();
        for pair in pairs {
            let (key, value) = pair.split_once('=').ok_or(format!("--set {pair}: should be KEY=VALUE"))?;
            lab.param(key).and_then(|param| param.parse(value)).map_err(|why| format!("--set: {why}"))?;
            settings.push((key.to_owned(), value.to_owned()));
        }
        Ok(Changes { seed, settings })
    }

    pub fn is_empty(&self) -> bool {
        self.seed.is_none() && self.settings.is_empty()
    }

    /// Changes every run that an example begins.
    pub fn apply_to_lesson(&self, lesson: &mut Lesson) {
        lesson.seed = self.seed.or(lesson.seed);
        lesson.settings.extend_from_slice(&self.settings);
        for one in lesson.steps.iter_mut().flat_map(|step| &mut step.moves) {
            if let Action::Begin { settings, .. } = &mut one.what {
                settings.extend_from_slice(&self.settings);
                settings.extend(self.seed.map(|seed| ("seed".to_owned(), seed.to_string())));
            }
        }
    }

    /// Returns the run with the changes. A scene's script is read again, and recorded actions are carried over.
    pub fn apply_to_run(&self, lab: &Lab, old: &Scenario) -> Result<Scenario, String> {
        let mut new = Scenario { seed: self.seed.unwrap_or(old.seed), ..old.clone() };
        for (key, value) in &self.settings {
            let value = lab.param(key).and_then(|param| param.parse(value)).map_err(|why| why.to_string())?;
            new.settings.set(key, value);
        }
        let keeps_settings =
            lab.params().all(|it| lab.value_of(it, &new.settings) == lab.value_of(it, &old.settings));
        if keeps_settings && new.seed == old.seed {
            return Ok(new);
        }
        new.run_check = None;
        if new.shown != When::default() {
            new.shown = When::after_all_events_at(new.shown.at);
        }
        if old.inputs == preset::script(lab, old.scene.as_deref(), &old.settings, old.seed) {
            preset::rebind_roles(lab, &mut new).map_err(|why| misfit(&why.to_string()))?;
        } else {
            new.inputs = carry_over_inputs(lab, old, &new.settings).map_err(|why| why.to_string())?;
        }
        Ok(new)
    }
}

/// Explains an error that only the changes have brought about.
pub fn misfit(why: &str) -> String {
    format!(
        "{why}\nThe actions don't fit the run that --set or --seed makes. Change them, or leave the option out"
    )
}

/// Looks for actions on messages that the changed run doesn't send. A run by hand can't go on without its delivery.
/// A missed fault only gets a warning, because a rule that has been turned on can well make it pointless.
pub fn check_messages(lab: &Lab, run: &Scenario) -> Result<(), String> {
    let is_about_message = |input: &Input| {
        matches!(input, Input::Deliver(_) | Input::Drop(_) | Input::Duplicate(_) | Input::Postpone(..))
    };
    let Some(last) = run.inputs.iter().rfind(|timed| is_about_message(&timed.input)) else { return Ok(()) };
    let mut world = lab.build(&run.settings, run.seed).map_err(|why| why.to_string())?;
    let mut trace = Trace::default();
    Scenario { shown: When::after_all_events_at(last.when.at), ..run.clone() }
        .play(&mut *world, Some(&mut trace));
    let format = InputFormat { lab, nodes: world.node_names() };
    for missed in trace.inputs.iter().filter(|record| !record.applied && is_about_message(&record.input)) {
        let why = format!(
            "`{}` at {} finds no such message",
            format.print(&missed.input),
            FormattedMs(missed.when.at)
        );
        if matches!(missed.input, Input::Deliver(_)) {
            return Err(misfit(&why));
        }
        say::complain(format_args!("netsplit: with these options, {why}, and does nothing"));
    }
    Ok(())
}
