//! The `netsplit playground` command, and the loading of protocols from `.js` files.

use super::Outcome;
use crate::table::table;
use crate::with_success;
use netsplit_catalogue::labs;
use netsplit_catalogue::lazy::lazy;
use netsplit_engine::extras::Playground;
use netsplit_engine::lab::Lab;
use netsplit_playground::samples::{self, EXERCISES};
use netsplit_playground::{Program, program_id};
use netsplit_text::{t, tr};

const EXAMPLES: &str = "\
Examples:
  # List the examples and exercises
  netsplit playground

  # Use an example as the starting point for your own protocol
  netsplit playground ping > mine.js

  # Run your protocol and follow it event by event
  netsplit run mine.js --until 1s --transcript";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// ID of the example or exercise to print; leave it out to list them all.
    #[arg(value_name = "ID")]
    name: Option<String>,
}

#[derive(clap::Subcommand)]
pub enum Verb {
    /// Print the JavaScript code of an example or exercise, or list them all.
    ///
    /// Save the code in a `.js` file and edit it. You can then pass that file to `netsplit run`,
    /// `netsplit explore` or `netsplit render` in place of a lab.
    Playground(Args),
}

pub fn run(verb: &Verb) -> Outcome {
    let Verb::Playground(args) = verb;
    playground(args).map(with_success)
}

/// Lets every command run the JavaScript protocols in links and scenario files.
pub fn register() {
    labs::register_playground(lazy!(playground: Playground = netsplit_playground::PLAYGROUND));
}

/// Returns the code of an example or exercise, or a list of them all.
fn playground(args: &Args) -> Result<String, String> {
    let Some(name) = &args.name else {
        let row = |kind: &str, id: &str, title: &str| [id, kind, tr(title)].map(str::to_owned).to_vec();
        let examples = samples::EXAMPLES.iter().map(|sample| row(t!("example"), sample.id, sample.title));
        let rows: Vec<_> = examples
            .chain(EXERCISES.iter().map(|sample| row(t!("exercise"), sample.id, sample.title)))
            .collect();
        return Ok(table(&rows, 0..0));
    };
    if let Some(example) = samples::example(name) {
        return Ok(example.source.to_owned());
    }
    let exercise = samples::exercise(name).ok_or_else(|| {
        format!("there is no example or exercise called `{name}`. `netsplit playground` lists them")
    })?;
    Ok(format!("{}\n{}", comment(tr(exercise.task)), exercise.start))
}

/// Formats text as a JavaScript comment, wrapping long lines.
fn comment(text: &str) -> String {
    let mut lines = vec!["//".to_owned()];
    for word in text.split_whitespace() {
        match lines.last_mut().filter(|line| line.len() + word.len() < 90) {
            Some(line) => *line += &format!(" {word}"),
            None => lines.push(format!("// {word}")),
        }
    }
    lines.join("\n") + "\n"
}

/// Loads a JavaScript protocol as a lab. If `exercise` is given, the protocol is treated as a solution to it.
pub fn read_protocol(path: &str, exercise: Option<&str>) -> Result<&'static Lab, String> {
    if let Some(id) = exercise.filter(|id| samples::exercise(id).is_none()) {
        let known: Vec<&str> = EXERCISES.iter().map(|exercise| exercise.id).collect();
        return Err(format!(
            "--exercise {id}: there is no such exercise. Choose one of these: {}",
            known.join(", ")
        ));
    }
    let source = crate::input::text(path)?;
    let lab = labs::find(&program_id(&source, exercise)).expect("any text is a program");
    match Program::of(lab).and_then(|program| program.load_mistake.as_ref()) {
        Some(mistake) => Err(format!("{path}: {mistake}")),
        None => Ok(lab),
    }
}
