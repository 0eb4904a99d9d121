//! A JavaScript protocol, with the metadata needed to run it as a lab.

use crate::compression::COMPRESSION;
use crate::config::ProgramConfig;
use crate::manifest::{Arguments, Handler, Manifest, declaration_line};
use crate::mistake::{self, Mistake};
use crate::node::{self, Node};
use crate::samples::{self, Exercise};
use crate::{causes, properties};
use netsplit_engine::extras::{PLAYGROUND_ID, PLAYGROUND_PREFIX};
use netsplit_engine::lab::{Backend, Capabilities, Compression, EventCost, Lab, SearchMethod};
use netsplit_kit::kv::KEY;
use netsplit_kit::lab::{About, FaultModel, Faults, Participants};
use netsplit_kit::model::Model;
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandIssuer, CommandSpec, EventKind, Input, MS, Param,
    PropertyDescription, RandomStream, SettingError, Settings, Sim, StoryLine, StoryTemplate, TimedInput,
    Trace, World, configure_from,
};
use netsplit_text::{capital, msg};
use std::sync::{Mutex, OnceLock, PoisonError};

/// The maximum size of a protocol's source, which has to fit in a link.
pub const SOURCE_BYTES_MAX: usize = 64_000;
/// The maximum length of a command argument, in characters.
pub const ARGUMENT_CHARS_MAX: usize = 100;
pub const CLIENT: &str = "client";

const CAPABILITIES: Capabilities = Capabilities {
    is_editable: true,
    event_cost: EventCost::SlowEveryTime,
    search: SearchMethod::CommonMistakes,
    is_explained_by_events: true,
    reports_every_wait: true,
    ..Capabilities::PLAIN
};

/// Returns the id of the lab that runs `source`. The id embeds the code, so anything that names a lab (a
/// link, a scenario file, a worker's job) can carry a program. An exercise supplies its own faults and
/// properties.
pub fn program_id(source: &str, exercise: Option<&str>) -> String {
    [PLAYGROUND_PREFIX, exercise.unwrap_or_default(), "\n", source].concat()
}

/// A protocol in JavaScript.
pub struct Program {
    pub about: About,
    pub source: &'static str,
    /// The exercise that the program is meant to solve, if any.
    pub exercise: Option<&'static Exercise>,
    /// The mistake that prevents the code from loading, if any. Such a program can still be run, but halts at
    /// its first event.
    pub load_mistake: Option<Mistake>,
    /// `load_mistake` as a preformatted message. The page's main module needs this because it doesn't include
    /// the explanations.
    load_error: Option<StoryLine>,
    pub params: &'static [Param],
    /// The faults that the program claims to tolerate.
    pub faults: Faults,
    /// The names of the program's handlers, which include every kind of message that it can receive.
    handler_names: Vec<&'static str>,
    /// A remark shown to the author if the search finds no violation.
    passing_remark: Option<&'static str>,
    /// Whether the code calls `node.say`. If not, the story is generated from the messages that the nodes
    /// exchange.
    pub(crate) tells_own_story: bool,
    pub(crate) manifest: Manifest,
    /// The program whose properties are checked instead of this program's own. It runs in a separate
    /// interpreter, so this program can't tamper with it.
    pub(crate) examiner: Option<&'static Program>,
    pub(crate) properties: Vec<PropertyDescription>,
    pub(crate) commands: Vec<CommandSpec>,
    pub(crate) missing_field: OnceLock<Mistake>,
    pub(crate) picture_mistake: OnceLock<Mistake>,
}

/// Every program opened so far. Programs are never freed, because labs hold `&'static` references into them.
/// Each takes about twice as much memory as its source.
static PROGRAMS: Mutex<Vec<&'static Program>> = Mutex::new(Vec::new());

impl Program {
    /// Opens the program for a [`program_id`], or returns `None` if `id` isn't one. In a browser, wait for
    /// [`netsplit_engine::extras::Playground::prepare`] first.
    pub fn open(id: &str) -> Option<&'static Program> {
        let programs = || PROGRAMS.lock().unwrap_or_else(PoisonError::into_inner);
        let source_start = id.strip_prefix(PLAYGROUND_PREFIX).and(id.find('\n'))? + 1;
        let find = |all: &[&'static Program]| all.iter().rev().copied().find(|known| known.about.id == id);
        if let Some(known) = find(&programs()) {
            return Some(known);
        }
        let id: &'static str = id.to_owned().leak();
        let program = Box::leak(Box::new(Program::new(
            id,
            &id[PLAYGROUND_PREFIX.len()..source_start - 1],
            &id[source_start..],
        )));
        // Another thread might have opened the same program in the meantime.
        let mut all = programs();
        if find(&all).is_none() {
            all.push(program);
        }
        find(&all)
    }

    /// Returns the program that `lab` runs, if it is a playground lab.
    pub fn of(lab: &Lab) -> Option<&'static Program> {
        lab.downcast_backend().copied()
    }

    /// Creates the program's lab, which is never freed.
    pub(crate) fn new_lab(&'static self) -> &'static Lab {
        let backend = Box::leak(Box::new(self));
        Box::leak(Box::new(Lab::loaded(&self.about, CAPABILITIES, backend)))
    }

    fn new(id: &'static str, exercise_id: &str, source: &'static str) -> Self {
        let exercise = samples::exercise(exercise_id);
        let examiner = exercise.and_then(|exercise| Program::open(&program_id(exercise.start, None)));
        let loaded = if exercise.is_none() && !exercise_id.is_empty() {
            let known: Vec<&str> = samples::EXERCISES.iter().map(|exercise| exercise.id).collect();
            Err(Mistake::new("no-exercise", &[exercise_id, &known.join(", ")]))
        } else {
            load(source, examiner)
        };
        let load_mistake = loaded.as_ref().err().cloned();
        let manifest = loaded.unwrap_or_else(|_| Manifest::placeholder());
        let rules = examiner.map_or(&manifest, |examiner| &examiner.manifest);
        let has_clients = examiner.map_or(source, |examiner| examiner.source).contains(".invoke(");
        let title = match (exercise, &*manifest.title) {
            (Some(exercise), _) => exercise.title,
            (None, "") => msg!("My protocol"),
            (None, title) => title.to_owned().leak(),
        };
        Program {
            about: about(id, title, &manifest, has_clients),
            source,
            exercise,
            load_error: load_mistake.as_ref().map(Mistake::story_line),
            load_mistake,
            params: manifest.params.clone().leak(),
            faults: rules.faults,
            handler_names: manifest.handlers.iter().map(|handler| handler.name).collect(),
            passing_remark: passing_remark(&manifest, exercise, has_clients),
            tells_own_story: source.contains(".say("),
            examiner,
            properties: properties::descriptions(rules, has_clients),
            commands: commands(&manifest, has_clients),
            missing_field: OnceLock::new(),
            picture_mistake: OnceLock::new(),
            manifest,
        }
    }

    /// Returns the handler that ran in the given event of `trace`.
    pub fn handler_of_event(&self, trace: &Trace, event: u64) -> Option<&Handler> {
        let Manifest { start, handlers, commands, .. } = &self.manifest;
        let (table, name) = match trace.event(event)?.kind {
            EventKind::Start => return start.as_ref(),
            EventKind::Timer(name) => (handlers, name),
            EventKind::Deliver(number) => (handlers, trace.message(number)?.style.kind.id()),
            EventKind::Command => {
                let mut given =
                    trace.inputs.iter().filter(|record| record.applied && record.when.events + 1 == event);
                let Input::Command { command, .. } = &given.next_back()?.input else { return None };
                (commands, command.name.as_str())
            }
            EventKind::Disconnect(_) | EventKind::Blocked => return None,
        };
        table.iter().find(|handler| handler.name == name)
    }
}

/// A world refers to its program for as long as it lives, so the backend is a `'static` reference.
impl Backend for &'static Program {
    fn build(&self, settings: &Settings, seed: u64) -> Result<Box<dyn Sim>, SettingError> {
        let (config, network) = configure_from(ProgramConfig::new(self), settings)?;
        Ok(Box::new(World::<Node>::new(config, network, seed)))
    }

    fn params(&self) -> &'static [Param] {
        self.params
    }

    fn claimed_faults(&self) -> Option<Faults> {
        Some(self.faults)
    }

    fn short_id(&self) -> Option<&'static str> {
        Some(PLAYGROUND_ID)
    }

    /// A link contains the source code.
    fn compression(&self) -> Option<Compression> {
        Some(COMPRESSION)
    }

    fn source(&self) -> Option<&'static str> {
        Some(self.source)
    }

    fn load_error(&self) -> Option<&StoryLine> {
        self.load_error.as_ref()
    }

    fn exercise(&self) -> Option<&'static str> {
        self.exercise.map(|exercise| exercise.id)
    }

    fn passing_remark(&self) -> Option<&'static str> {
        self.passing_remark
    }

    fn message_kinds(&self) -> &[&'static str] {
        &self.handler_names
    }

    fn causes(&self, world: &dyn Sim, trace: &Trace, event: u64, most: usize) -> Option<Vec<u64>> {
        let mut violations = world.verdicts().into_iter().filter_map(|verdict| verdict.violation);
        let violation = violations.find(|violation| violation.when.events == event)?;
        Some(causes::of_violation(self, world, trace, &violation, most))
    }

    /// A link with changes to the network usually comes from a student who reloads a failing schedule.
    fn injected_inputs<'a>(&self, inputs: &'a [TimedInput]) -> &'a [TimedInput] {
        inputs
    }
}

fn load(source: &'static str, examiner: Option<&Program>) -> Result<Manifest, Mistake> {
    if source.len() > SOURCE_BYTES_MAX {
        return Err(Mistake::new("source-size", &[&(SOURCE_BYTES_MAX / 1_000).to_string()]));
    }
    if let Some(index) = source.lines().position(|line| line.contains('\0')) {
        // The sandbox would treat a null character as the end of the code and ignore everything after it,
        // even though the editor shows it all.
        return Err(Mistake::new("null-character", &[]).or_at_line(index as u32 + 1));
    }
    let manifest = Manifest::read(source)?;
    let Some(Program { manifest: original, .. }) = examiner else { return Ok(manifest) };
    let signatures = |manifest: &Manifest| -> Vec<(&str, Arguments)> {
        manifest.commands.iter().map(|command| command.name).zip(manifest.arguments.clone()).collect()
    };
    let changed = [
        ("nodes", manifest.nodes != original.nodes),
        ("channels", manifest.channels != original.channels),
        ("commands", signatures(&manifest) != signatures(original)),
    ];
    match changed.into_iter().find(|(_, is_changed)| *is_changed) {
        Some((name, _)) => Err(Mistake::new("exercise", &[name]).or_at_line(declaration_line(source, name))),
        None => Ok(manifest),
    }
}

fn passing_remark(
    manifest: &Manifest,
    exercise: Option<&Exercise>,
    has_clients: bool,
) -> Option<&'static str> {
    match (exercise, manifest.safety.is_empty() && !has_clients, manifest.liveness.is_empty()) {
        (Some(_), ..) => Some(msg!("Your solution passes this exercise.")),
        (None, true, true) => {
            Some(msg!("Your code exports no properties yet, so the search only looked for errors."))
        }
        (None, _, true) => Some(msg!(
            "A protocol that does nothing would pass too. To check that yours makes progress, export \
                 “eventually”."
        )),
        (None, _, false) => None,
    }
}

/// Returns the distinct kinds of either the client nodes or all the other nodes, depending on `clients`.
fn kinds(manifest: &Manifest, clients: bool) -> Vec<&'static str> {
    let mut kinds = Vec::new();
    for (_, kind) in &manifest.nodes {
        if (*kind == CLIENT) == clients && !kinds.contains(kind) {
            kinds.push(*kind);
        }
    }
    kinds
}

/// Builds the lab's commands. They are offered on the clients if there are any, and otherwise on every node.
fn commands(manifest: &Manifest, has_clients: bool) -> Vec<CommandSpec> {
    let clients = kinds(manifest, true);
    let at: &[&str] = if clients.is_empty() { kinds(manifest, false) } else { clients }.leak();
    let argument = |(name, default): &(String, String)| {
        let kind = if name == KEY.name { ArgumentKind::Item } else { ArgumentKind::Text };
        let default = crate::interner::shortened(default, ARGUMENT_CHARS_MAX).leak();
        ArgumentSpec::new(name.clone().leak(), default, kind(ARGUMENT_CHARS_MAX))
    };
    let command = |(handler, arguments): (&Handler, &Arguments)| CommandSpec {
        name: handler.name,
        label: capital(handler.name).leak(),
        about: "",
        at,
        issuer: if has_clients { CommandIssuer::ImplicitClient } else { CommandIssuer::User },
        arguments: arguments.iter().map(argument).collect::<Vec<_>>().leak(),
    };
    manifest.commands.iter().zip(&manifest.arguments).map(command).collect()
}

/// Picks a random command for the search to issue between faults. Numeric arguments are randomised; the
/// others keep their defaults.
fn random_command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let mut pick = |count: usize| Some(rng.random_in_range(0, count.checked_sub(1)? as u64) as usize);
    let command = cast.commands[pick(cast.commands.len())?];
    let nodes: Vec<_> = command.at.iter().flat_map(|kind| cast.with(kind)).collect();
    let node = nodes[pick(nodes.len())?];
    let argument = |argument: &ArgumentSpec| {
        let number = argument.default.parse::<i64>().map(|_| rng.random_in_range(1, 99).to_string());
        (argument.name.to_owned(), number.unwrap_or_else(|_| argument.default.to_owned()))
    };
    let args = command.arguments.iter().map(argument).collect();
    Some(Input::Command { node, command: CommandCall { name: command.name.to_owned(), args } })
}

fn about(id: &'static str, title: &'static str, manifest: &Manifest, has_clients: bool) -> About {
    static STORY: [&[&StoryTemplate]; 3] = [node::STORY, properties::STORY, mistake::STORY];
    let fault_model = FaultModel {
        targets: kinds(manifest, false).leak(),
        // Unused, because `Program::faults` overrides this.
        tolerated: |_| Faults::ALL,
        required_settings: &[],
        prologues: &[],
        clusters: &[],
        command: random_command,
        length: 1_500 * MS,
        gap: 30 * MS,
    };
    About {
        group: msg!("Playground"),
        story: &STORY,
        judged: has_clients.then_some(Model::KeyValue),
        ..About::bare(id, title, fault_model)
    }
}
