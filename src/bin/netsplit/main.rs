//! The `netsplit` command, which runs, searches and draws labs without a browser.

mod check;
mod common;
mod exam;
mod experiment;
mod explore;
mod isolation;
mod judge;
mod lesson;
mod list;
mod open;
mod playground;
mod progress;
mod render;
mod run;
mod say;
mod split;
mod table;

use clap::builder::PossibleValuesParser;
use clap::{Parser, Subcommand};
use netsplit_core::languages;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  # List the labs
  netsplit list

  # See what happens in Raft when the leader crashes
  netsplit run raft --scenario leader-dies

  # Switch off one of Raft's rules and search for a run that goes wrong
  netsplit explore raft --bug vote_once

Run `netsplit help <COMMAND>` to see the options and examples for a command.";

/// Simulate distributed protocols, inject faults and check what goes wrong.
///
/// Each protocol comes as a lab, with settings, scenarios and properties to check. Runs are deterministic:
/// the same settings, seed and actions give the same run here and in the browser.
///
/// Every command exits with code 2 if its arguments are invalid or it can't read or write a file.
///
/// Long commands show their progress on standard error. If you press Ctrl-C, they say how far they got and exit
/// with code 130; `run`, `explore` and `experiment` also print their results so far.
#[derive(Parser)]
#[command(version, after_help = EXAMPLES)]
struct Cli {
    /// Language of the output (help and some messages are always in English).
    #[arg(long, global = true, value_name = "CODE", default_value = "en", value_parser = PossibleValuesParser::new(codes()))]
    language: String,
    #[command(subcommand)]
    command: Verb,
}

#[derive(Subcommand)]
enum Verb {
    /// List the labs, or describe one lab.
    ///
    /// For one lab, prints its settings with their defaults and ranges, the rules that you can switch off,
    /// and its scenarios, experiments, properties and milestones.
    List(list::Args),
    /// Measure a protocol over many simulated runs.
    ///
    /// Runs an experiment's trials and prints statistics beside the published results, where there are any.
    /// Without a name, lists the experiments and their parameters.
    Experiment(experiment::Args),
    /// Run a simulation and report what happened.
    ///
    /// Prints the run's milestones, such as the election of a leader, and whether each property holds.
    ///
    /// The exit code is 0 even if a property is violated. It is 2 if the run gets stuck or your JavaScript
    /// throws an error.
    Run(run::Args),
    /// Search for faults that make a protocol violate a property.
    ///
    /// Tries random schedules of faults and client requests. If a schedule violates a property, shrinks the
    /// schedule and prints its steps, with a link that replays them. Finding no violation doesn't prove that
    /// the protocol is correct.
    ///
    /// The exit code is 0 if no violation is found, 1 if one is found, and 2 if there is an error.
    Explore(explore::Args),
    /// Compare replication strategies during a network partition.
    ///
    /// Cuts one of three servers off for three seconds, while a client on each side writes to the same key.
    /// For each strategy, prints the replies that the clients got, the value after the network has healed,
    /// and whether this run or a few similar ones violated linearizability.
    Split(split::Args),
    /// Check whether a history of client operations is consistent.
    ///
    /// Reads the requests and responses that a database's clients recorded, for example in a Jepsen test or
    /// with `netsplit run --history`. Checks single operations against a consistency model, and transactions
    /// against an isolation level. Prints the verdict and any operations that don't fit.
    ///
    /// The exit code is 0 if the history is consistent, 1 if it isn't, 2 if there is an error, and 3 if the
    /// verdict is unknown.
    Judge(judge::Args),
    /// Find out what went wrong in your own program's log.
    ///
    /// Reads Raft logs in the style of MIT's course 6.5840, vector-clock logs, OpenTelemetry traces, Jepsen,
    /// Maelstrom and Porcupine histories, and Netsplit's own traces. The format is detected automatically;
    /// for any other format, use --regex.
    ///
    /// Prints a summary of each run in the file, with the problems found and their line numbers. With --find,
    /// --node, --topic, --from, --until or --why, prints the matching events instead.
    ///
    /// The exit code is 0 even if problems are found in the log.
    Open(open::Args),
    /// Find mistakes in lessons, scenario files and links.
    ///
    /// Prints each mistake and warning to standard error, with its file, line and column. Lessons are also
    /// played once from start to finish.
    ///
    /// The exit code is 0 if there are no mistakes (warnings don't count), 1 if there are mistakes, and 2 if
    /// a file can't be read.
    Check(check::Args),
    /// Print a lesson as text, or list the lessons.
    ///
    /// Plays the lesson from start to finish and prints each step's text and questions, with the simulated
    /// time in milliseconds.
    Lesson(lesson::Args),
    /// Generate an exam with a different variant for each student.
    ///
    /// Prints question sheets and solutions, or writes them to a folder in every format. Without --kinds,
    /// lists the kinds of exercise and what each level asks.
    ///
    /// The same seed and options give the same exam only with the same version of Netsplit, so keep the
    /// files.
    Exam(exam::Args),
    /// Print a JavaScript example or exercise, or list them all.
    ///
    /// Save the code in a `.js` file and edit it. You can then pass that file to `netsplit run`,
    /// `netsplit explore` or `netsplit render` in place of a lab.
    Playground(playground::Args),
    /// Draw a run or a log as an SVG figure.
    ///
    /// Draws the nodes and messages at one moment (the stage), a space-time diagram, or both.
    ///
    /// In place of a lab, you can also pass any log that `netsplit open` reads, or `-` to read a log from
    /// standard input.
    Render(render::Args),
}

/// The values that `--language` accepts.
fn codes() -> impl Iterator<Item = &'static str> {
    languages::names().map(|(code, _)| code)
}

fn main() -> ExitCode {
    let Cli { language, command } = Cli::parse();
    languages::learn_at_once(&language);
    progress::start();
    let result = match command {
        Verb::Experiment(args) => experiment::experiment(&args).map(fine),
        Verb::List(args) => list::list(&args).map(fine),
        Verb::Run(args) => run::run(&args).map(fine),
        Verb::Explore(args) => explore::explore(&args),
        Verb::Split(args) => Ok(fine(split::split(&args))),
        Verb::Lesson(args) => lesson::lesson(&args).map(fine),
        Verb::Exam(args) => exam::exam(&args).map(fine),
        Verb::Playground(args) => playground::playground(&args).map(fine),
        Verb::Open(args) => open::open(&args).map(fine),
        Verb::Render(args) => render::render(&args).map(fine),
        Verb::Check(args) => check::check(&args),
        Verb::Judge(args) => judge::judge(&args),
    };
    let interrupted = progress::finish();
    match result {
        Ok((output, code)) => say::print(&output, interrupted.unwrap_or(code)),
        Err(why) => {
            say::complain(format_args!("netsplit: {why}"));
            ExitCode::from(2)
        }
    }
}

/// Pairs a command's output with exit code 0.
fn fine(output: String) -> (String, ExitCode) {
    (output, ExitCode::SUCCESS)
}
