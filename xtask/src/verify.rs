//! `cargo xtask test`: the steps, in the order in which they are quick to fail.

use crate::files::entries;
use crate::run::{cargo, command, note_time, root, step, took};
use crate::{Failure, Outcome, tools, web};
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::time::Instant;

/// The variable by which tests know that they are to try everything.
const THOROUGH: &str = "NETSPLIT_THOROUGH";

pub fn is_thorough() -> bool {
    std::env::var_os(THOROUGH).is_some()
}

/// `cargo xtask test`
pub fn test(only: Option<&str>) -> Outcome {
    let began = Instant::now();
    let browsers = match only {
        None => Some(everything()?),
        Some("native") => {
            format()?;
            native(|| ())?;
            None
        }
        Some("web") => {
            web::build()?;
            None
        }
        Some("browser") => Some(browser(None)?),
        Some(other) => {
            return Err(Failure::Usage(format!("--only takes native, web or browser, not `{other}`")));
        }
    };
    println!("\n{}\nall steps passed in {:.0} s", took(), began.elapsed().as_secs_f64());
    // How many tests passed in browsers closes a whole run.
    browsers.iter().for_each(|summary| println!("{summary}"));
    Ok(())
}

/// Two lanes: the native steps; and the page, then the tests in browsers. What compiles last in either keeps one core busy.
fn everything() -> Outcome<String> {
    format()?;
    tools::wasm_target()?;
    std::thread::scope(|lanes| {
        let (built, program) = mpsc::channel();
        let natively = lanes.spawn(move || native(|| built.send(()).unwrap_or_default()));
        let page = web::build().and_then(|()| if is_thorough() { web::build_with_trunk() } else { Ok(()) });
        // What runs natively is compared with what runs in the browser. Whatever fails before that program is there is told by its own lane.
        let browsers = page.and_then(|()| match program.recv() {
            Ok(()) => in_browsers(None, Some(command_line())),
            Err(_) => Ok(String::new()),
        });
        natively.join().expect(tools::TOLD).and(browsers)
    })
}

/// The program that the native tests have built for themselves.
fn command_line() -> PathBuf {
    root().join("target/debug").join(format!("netsplit{}", std::env::consts::EXE_SUFFIX))
}

/// `cargo xtask check`
pub fn check() -> Outcome {
    format()?;
    lints()?;
    docs()
}

/// With the page's features, too: it compiles natively as well, and so nothing is checked twice.
fn lints() -> Outcome {
    let lint =
        ["clippy", "--locked", "--workspace", "--all-targets", "--all-features", "--", "-D", "warnings"];
    step("lints", cargo(&lint))
}

/// First, because it is the quickest to fail; with the set-up that the lints need, too.
fn format() -> Outcome {
    tools::for_native()?;
    step("format", cargo(&["fmt", "--all", "--check"]))
}

/// The native steps; `built` is told when the tests and the command line are built.
fn native(built: impl FnOnce()) -> Outcome {
    lints()?;
    let groups = protocol_groups()?;
    let tests = || {
        let mut tests = cargo(&["test", "--locked", "--workspace", "--tests"]);
        tests.args(groups.iter().flat_map(|group| ["--exclude", group]));
        tests
    };
    let mut build = tests();
    build.arg("--no-run");
    step("building the native tests", build)?;
    built();
    step("native tests", tests())?;
    // A library is compiled once more for its unit tests. Those of the protocols run briefly, and compile far faster unoptimised.
    let mut plain = cargo(&["test", "--locked", "--lib", "--config", "profile.test.opt-level=0"]);
    plain.args(groups.iter().flat_map(|group| ["--package", group]));
    step("unit tests of the protocols", plain)?;
    if is_thorough() { docs() } else { Ok(()) }
}

/// Fails on broken links in the documentation.
fn docs() -> Outcome {
    let mut docs = cargo(&["doc", "--locked", "--workspace", "--no-deps", "--lib", "--all-features"]);
    docs.env("RUSTDOCFLAGS", "-D warnings");
    step("docs", docs)
}

/// The packages in `src/protocols`.
fn protocol_groups() -> Outcome<Vec<String>> {
    let folders = entries(&root().join("src/protocols"))?.into_iter().filter(|path| path.is_dir());
    Ok(folders.filter_map(|folder| Some(format!("netsplit-{}", folder.file_name()?.to_str()?))).collect())
}

/// `cargo xtask test --thorough`: the same command again, with the variable that the tests look for.
pub fn thoroughly() -> Outcome {
    let mut again = cargo(&["xtask", "test"]);
    again.env(THOROUGH, "1");
    step("all tests, thoroughly", again)
}

/// `cargo xtask test --engine firefox|webkit`: the browser tests as far as that engine runs them.
pub fn engine(name: &str) -> Outcome {
    if !["firefox", "webkit"].contains(&name) {
        return Err(Failure::Usage(format!("--engine takes firefox or webkit, not `{name}`")));
    }
    browser(Some(name)).map(|summary| println!("{summary}"))
}

fn browser(engine: Option<&str>) -> Outcome<String> {
    if !web::is_built() {
        web::build()?;
    }
    if is_thorough() && !web::trunk_page().is_dir() {
        web::build_with_trunk()?;
    }
    // What runs natively is compared with what runs in the browser.
    step("the command line", cargo(&["build", "--locked", "--profile", "test", "--bin", "netsplit"]))?;
    in_browsers(engine, None)
}

/// The browser tests, with a command line that is there, if it is known which. Gives their last line, which sums them up.
fn in_browsers(engine: Option<&str>, program: Option<PathBuf>) -> Outcome<String> {
    let mut run = in_browser("e2e/run.mjs")?;
    if let Some(engine) = engine {
        run.env("ENGINE", engine);
    }
    if let Some(program) = program {
        run.env("NETSPLIT_BIN", program);
    }
    let failed =
        || Failure::Step("browser tests failed. To repeat them: cargo xtask test --only browser".into());
    println!("\n── browser tests: node e2e/run.mjs");
    let began = Instant::now();
    let mut run = run.stdout(Stdio::piped()).spawn().map_err(|_| failed())?;
    let mut last = String::new();
    let output = run.stdout.take().map(BufReader::new);
    for line in output.into_iter().flat_map(BufRead::lines).map_while(Result::ok) {
        println!("{}", std::mem::replace(&mut last, line));
    }
    if run.wait().is_ok_and(|status| status.success()) {
        note_time("browser tests", began);
        return Ok(last);
    }
    println!("{last}");
    Err(failed())
}

/// `cargo xtask shots`
pub fn shots(routes: &[&str]) -> Outcome {
    if !web::is_built() {
        web::build()?;
    }
    let mut node = in_browser("e2e/shots.mjs")?;
    node.args(routes);
    step("screenshots", node)
}

/// A node script that drives the browser.
fn in_browser(script: &str) -> Outcome<Command> {
    let chromium = tools::for_browser()?;
    let mut node = command("node");
    node.arg(script);
    if let Some(chromium) = chromium {
        node.env("CHROMIUM", chromium);
    }
    Ok(node)
}
