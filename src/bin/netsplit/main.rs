//! The command line: everything the page can do, without the page.

#[path = "netsplit/check.rs"]
mod check;
#[path = "netsplit/common.rs"]
mod common;
#[path = "netsplit/exam.rs"]
mod exam;
#[path = "netsplit/experiment.rs"]
mod experiment;
#[path = "netsplit/explore.rs"]
mod explore;
#[path = "netsplit/isolation.rs"]
mod isolation;
#[path = "netsplit/judge.rs"]
mod judge;
#[path = "netsplit/lesson.rs"]
mod lesson;
#[path = "netsplit/list.rs"]
mod list;
#[path = "netsplit/open.rs"]
mod open;
#[path = "netsplit/playground.rs"]
mod playground;
#[path = "netsplit/render.rs"]
mod render;
#[path = "netsplit/run.rs"]
mod run;
#[path = "netsplit/say.rs"]
mod say;
#[path = "netsplit/split.rs"]
mod split;
#[path = "netsplit/table.rs"]
mod table;

use clap::builder::PossibleValuesParser;
use clap::{Parser, Subcommand};
use netsplit::languages;
use std::process::ExitCode;

/// Real protocols of distributed systems on one deterministic simulator.
#[derive(Parser)]
#[command(version, about)]
struct Cli {
    /// The language in which labs, lessons and figures speak
    #[arg(long, global = true, value_name = "CODE", default_value = "en", value_parser = PossibleValuesParser::new(codes()))]
    language: String,
    #[command(subcommand)]
    command: Verb,
}

#[derive(Subcommand)]
enum Verb {
    /// Lists the labs, or what one lab has: parameters, rules, scenarios, properties
    List(list::Args),
    /// Runs a lab many times over a parameter, beside what was published; alone, lists the experiments
    Experiment(experiment::Args),
    /// Runs a lab and prints digest, counts, milestones and verdicts
    Run(run::Args),
    /// Searches random fault schedules for one that violates a property, and makes it short
    Explore(explore::Args),
    /// Shows how every lab of copies bears the same split: who is answered, and what is there afterwards
    Split(split::Args),
    /// Judges a history of clients: linearizable, sequentially consistent, session guarantees, isolation of transactions
    Judge(judge::Args),
    /// Reads a log, a trace or a history from another program, and prints what went wrong in it
    Open(open::Args),
    /// Looks for errors in lessons, scenario files and links
    Check(check::Args),
    /// Prints a lesson as its reader meets it, with what happens when
    Lesson(lesson::Args),
    /// Makes exams and worksheets with different numbers for each student; without options, lists the kinds of exercise
    Exam(exam::Args),
    /// Prints a protocol in JavaScript to start from; alone, lists the examples and exercises
    Playground(playground::Args),
    /// Draws an instant of a run, or a log that `open` reads, as a figure for a book or slide (SVG)
    Render(render::Args),
}

/// The codes of the languages that there are.
fn codes() -> impl Iterator<Item = &'static str> {
    languages::names().map(|(code, _)| code)
}

fn main() -> ExitCode {
    let Cli { language, command } = Cli::parse();
    languages::learn_at_once(&language);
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
    match result {
        Ok((output, code)) => say::print(&output, code),
        Err(why) => {
            say::complain(format_args!("netsplit: {why}"));
            ExitCode::from(2)
        }
    }
}

/// Output of a command that has nothing to complain of.
fn fine(output: String) -> (String, ExitCode) {
    (output, ExitCode::SUCCESS)
}
