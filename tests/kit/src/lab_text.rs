//! Checks the names and the values in a lab's text files, by asking the real lab.

use netsplit_engine::lab::{Lab, SettingChanges, Settings};
use netsplit_engine::scenario::DryRun;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_lab_text::{
    Action, Aim, Challenge, Comparison, Incident, LabText, Problem, Run, SafeVariant, Setting, Text,
};
use netsplit_sim::{
    ArgumentKind, CommandCall, CommandIssuer, GivenLine, Input, Micros, SettingError, Sim, WORLD_STORY,
    parse_arguments,
};

/// Returns a mistake for each section that has one. Comparisons can need a second lab: see [`check_comparison`].
pub fn problems(lab: &'static Lab, text: &LabText) -> Vec<Problem> {
    // With a wrong fixed setting, no world can be built, so every section would seem wrong.
    if let Err(problem) = text.about.fixed.iter().try_for_each(|setting| check_fixed(lab, setting)) {
        return vec![problem];
    }
    let mut results = Vec::new();
    if !text.about.subject.value.is_empty() {
        results.push(check_sentence(lab, &text.about.subject));
    }
    results.extend(text.scenes.iter().map(|scene| check_scene(lab, &scene.run)));
    results.extend(text.challenges.iter().map(|challenge| check_challenge(lab, challenge)));
    results.extend(text.safe_variants.iter().map(|variant| check_variant(lab, variant)));
    results.extend(text.rules_off.iter().map(|(rule, _)| check_rule(lab, rule)));
    results.extend(text.incidents.iter().map(|incident| check_incident(lab, text, incident)));
    results.into_iter().filter_map(Result::err).collect()
}

/// Checks a comparison against the lab on its right side.
///
/// # Errors
/// Fails if that lab doesn't accept one of the settings.
pub fn check_comparison(right: &Lab, comparison: &Comparison) -> Result<(), Problem> {
    values(right, &comparison.right).map(drop)
}

/// Parses a run's settings and its starting state.
///
/// # Errors
/// Fails if the lab doesn't accept one of the settings.
pub fn settings(lab: &Lab, run: &Run) -> Result<Settings, Problem> {
    let mut settings: Settings = values(lab, &run.settings)?.into_iter().collect();
    settings.give(run.given.iter().map(|line| GivenLine::new(&line.value)));
    Ok(settings)
}

/// Parses a run's script, followed by a solution.
///
/// # Errors
/// Fails if the run can't start, or if the lab rejects an action.
pub fn inputs(lab: &'static Lab, run: &Run, solution: &[Action]) -> Result<Vec<(Micros, Input)>, Problem> {
    let mut dry_run = DryRun::from(lab, world(lab, run)?);
    let mut inputs = Vec::new();
    for Action { at, text } in run.script.iter().chain(solution) {
        let format = InputFormat { lab, nodes: dry_run.world().node_names() };
        let input = format.parse(&text.value).map_err(|why| text.problem(why))?;
        // The engine skips words that it has no use for. In our own text, such a word is a typing mistake.
        match &input {
            Input::Command { command, .. } | Input::Work { command, .. } => {
                check_arguments(dry_run.world(), command, text)?;
            }
            Input::Rule(_) | Input::ClearRules | Input::Hold(_) => {
                check_options(text, &format.print(&input))?;
            }
            _ => {}
        }
        dry_run.input(&input).map_err(|why| text.problem(why))?;
        inputs.push((*at, input));
    }
    Ok(inputs)
}

fn values(lab: &Lab, settings: &[Setting]) -> Result<SettingChanges, Problem> {
    let mut values = Vec::new();
    for Setting { key, value, source } in settings {
        let value = lab.param(key).and_then(|param| param.parse(value));
        values.push((key.clone(), value.map_err(|why| source.problem(why))?));
    }
    Ok(values)
}

fn world(lab: &Lab, run: &Run) -> Result<Box<dyn Sim>, Problem> {
    lab.build(&settings(lab, run)?, run.seed).map_err(|why| {
        let line = match &why {
            SettingError::Given(wrong, _) => run.given.iter().find(|line| line.value == wrong.text()),
            _ => run.settings.first().map(|setting| &setting.source),
        };
        line.unwrap_or(&run.id).problem(why)
    })
}

fn check_fixed(lab: &Lab, Setting { key, value, source }: &Setting) -> Result<(), Problem> {
    let params = lab.backend().params();
    let param = params.iter().find(|param| param.key == key);
    let param = param.ok_or_else(|| SettingError::unknown(key, params.iter()));
    param.and_then(|param| param.parse(value)).map(drop).map_err(|why| source.problem(why))
}

fn check_scene(lab: &'static Lab, run: &Run) -> Result<(), Problem> {
    inputs(lab, run, &[])?;
    check_point(lab, run, &run.aim)
}

fn check_challenge(lab: &'static Lab, Challenge { run, solution, .. }: &Challenge) -> Result<(), Problem> {
    inputs(lab, run, solution)?;
    match &run.aim {
        Aim::Reach(name) => check_name("milestone", &name.value, lab.milestones(), name),
        Aim::Violate(name) => check_property(&*world(lab, run)?, name),
    }
}

fn check_variant(lab: &Lab, variant: &SafeVariant) -> Result<(), Problem> {
    let settings = values(lab, &variant.change)?.into_iter().collect();
    let world = lab.build(&settings, 1).map_err(|why| variant.change[0].source.problem(why))?;
    check_property(&*world, &variant.keeps)
}

/// Labs that share a protocol also share its list of rules, so the rules that this lab fixes count too.
fn check_rule(lab: &Lab, name: &Text) -> Result<(), Problem> {
    let rules = lab.backend().params().iter().filter(|param| param.rule);
    check_name("rule", &name.value, rules.map(|rule| rule.key), name)
}

fn check_incident(lab: &Lab, text: &LabText, incident: &Incident) -> Result<(), Problem> {
    let scene = text.scenes.iter().find(|scene| scene.run.id.value == incident.scene.value);
    check_point(lab, &scene.expect("reading the text has checked the id").run, &incident.harm)
}

fn check_point(lab: &Lab, run: &Run, point: &Aim) -> Result<(), Problem> {
    match point {
        Aim::Reach(name) => check_sentence(lab, name),
        Aim::Violate(name) => check_property(&*world(lab, run)?, name),
    }
}

fn check_sentence(lab: &Lab, name: &Text) -> Result<(), Problem> {
    let mut sentences = lab.about.sentences().chain(WORLD_STORY.iter().copied().flatten().copied());
    if sentences.any(|sentence| sentence.id == name.value) {
        return Ok(());
    }
    check_name("milestone or story sentence", &name.value, lab.milestones(), name)
}

fn check_property(world: &dyn Sim, name: &Text) -> Result<(), Problem> {
    let known = world.verdicts().into_iter().map(|verdict| verdict.property.label.id());
    check_name("property", &name.value, known, name)
}

fn check_arguments(world: &dyn Sim, call: &CommandCall, line: &Text) -> Result<(), Problem> {
    // The lab itself reports an unknown command.
    let Some(command) = world.commands().into_iter().find(|command| command.name == call.name) else {
        return Ok(());
    };
    let mut known: Vec<_> = command.arguments.iter().map(|argument| (argument.name, argument.kind)).collect();
    known.extend((command.issuer == CommandIssuer::Client).then_some(("to", ArgumentKind::Node)));
    for (name, value) in &call.args {
        check_name("argument", name, known.iter().map(|(name, _)| *name), line)?;
        let kind = known.iter().find(|(other, _)| other == name).map(|(_, kind)| kind);
        if matches!(kind, Some(ArgumentKind::Node | ArgumentKind::NodeOfRole(_))) && !value.is_empty() {
            check_name("node", value, world.node_names().iter().map(String::as_str), line)?;
        }
    }
    Ok(())
}

/// Compares the options in an action with those that the engine has `understood`.
fn check_options(line: &Text, understood: &str) -> Result<(), Problem> {
    let count = |action: &str| {
        let (_, options) = action.split_once(' ').unwrap_or_default();
        parse_arguments(options.trim_start()).map(|options| options.len())
    };
    if count(&line.value) == count(understood) {
        return Ok(());
    }
    Err(line.problem(format!("only `{understood}` has an effect. Correct or remove the rest")))
}

fn check_name<'a>(
    kind: &str,
    name: &str,
    known: impl IntoIterator<Item = &'a str>,
    line: &Text,
) -> Result<(), Problem> {
    let known: Vec<&str> = known.into_iter().collect();
    if known.contains(&name) {
        return Ok(());
    }
    let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
    Err(line.problem(format!("there is no {kind} called `{name}`. Available here: {known}")))
}
