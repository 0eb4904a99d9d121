//! `cargo xtask`: the project's own commands. Each command first installs any missing tools that it needs.

mod algorithm_html;
mod answers_html;
mod apt;
mod browsers;
mod bundles;
mod chapter_frame;
mod chapter_html;
mod chapters;
mod files;
mod guides;
mod modules;
mod new_lab;
mod offline;
mod page;
mod pictures;
mod record;
mod run;
mod search_index;
mod site;
mod site_files;
mod tools;
mod verify;
mod web;

use std::process::ExitCode;

const USAGE: &str = "\
cargo xtask <command>

  serve [--port N]              Serve the page at http://127.0.0.1:8080/ and rebuild it on every change
  serve --release               Serve the optimised page, whose saved files and embeds are small
  test                          Check formatting, and test the core and every lab, natively and in Chromium
  test --full                   Also run the lints and the slow tests, and test the published page in three browsers
  test --extras                 Test the exercises, the playground, programs and the log viewer
  test --thorough               Run all of these, with more random cases and every lab instead of a sample
  test --only native            Run the quick tests that need no browser
  test --only browser           Build the published page and run the full tier's browser tests
  test --only slow              Run only the steps that --full adds
  test --engine firefox|webkit  Run the browser tests in Firefox, or the tour in WebKit
  format                        Format the Rust, JavaScript and CSS
  check                         Check formatting, run the lints and build the documentation
  build                         Build the published page in dist/, for any static host
  site                          Build it, and open it in a browser as if it were at the address in NETSPLIT_SITE
  package                       Build an npm package and a zip archive in target/packages/
  shots [ROUTE…]                Save screenshots in two themes and three sizes to target/shots/
  lesson FILE [--port N]        Preview a lesson, and reload it whenever the file changes
  new-lab GROUP/NAME            Start a new protocol from a small working template
  pictures                      Redraw the labs' placeholders and stills in static/generated/
  record [PRODUCT [CASE…]]      Record real etcd, ZooKeeper and MongoDB clusters: see docs/contributing/real-servers.md
  record --random N --seed S    Draw N new cases for each product at random, and record them
  reword OLD NEW                Change an English string everywhere and mark its translations for review
  reword FILE                   Do the same for a file with pairs of lines: `- old text`, `+ new text`
  template                      Write target/messages.pot, the starting point for a new translation
  setup                         Install all tools in advance; otherwise each command installs what it needs
";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match dispatch(&args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failure::Usage(message)) => {
            eprintln!("xtask: {message}\n\n{USAGE}");
            ExitCode::from(2)
        }
        Err(Failure::Step(message)) => {
            eprintln!("\nxtask: {message}");
            ExitCode::FAILURE
        }
    }
}

pub enum Failure {
    /// The command line itself was wrong.
    Usage(String),
    /// A step failed; the message names the step and the remedy.
    Step(String),
}

impl std::fmt::Display for Failure {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (Self::Usage(message) | Self::Step(message)) = self;
        out.write_str(message)
    }
}

pub type Outcome<T = ()> = Result<T, Failure>;

/// Returns the error for a failed step, for use with `map_err` and `?`.
fn failed<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Failure::Step(message.into()))
}

fn dispatch(args: &[&str]) -> Outcome {
    match args {
        ["serve", rest @ ..] => web::serve(rest),
        ["build"] => web::build(),
        ["site"] => verify::site(),
        ["trunk-hook"] => page::finish_for_trunk(),
        ["package"] => web::package(),
        ["lesson", file, rest @ ..] => web::lesson(file, rest),
        ["test", options @ ..] => verify::test(options),
        ["format"] => verify::reformat(),
        ["check"] => verify::check(),
        ["setup"] => tools::setup(),
        ["new-lab", path] => new_lab::new_lab(path),
        ["pictures"] => pictures::draw(),
        ["record", rest @ ..] => record::record(rest),
        ["reword", ..] | ["template"] => wording(args),
        ["shots", routes @ ..] => verify::shots(routes),
        [] | ["help" | "--help" | "-h"] => {
            print!("{USAGE}");
            Ok(())
        }
        other => Err(Failure::Usage(format!("unknown command `{}`", other.join(" ")))),
    }
}

/// Runs `reword` or `template`. They live in a separate crate because no other command needs a Rust parser.
fn wording(args: &[&str]) -> Outcome {
    let mut wording = run::cargo(&["run", "--quiet", "--package", "netsplit-wording", "--"]);
    wording.args(args);
    run::step("wording", wording)
}
