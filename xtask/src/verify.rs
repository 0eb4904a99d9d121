//! `cargo xtask test`: the tiers of tests.
//!
//! The quick tier is `cargo test`, plus a sample of the browser tests on the development build of the page. The slow
//! tier adds the lints, the tests that are marked `#[ignore]`, the published build and the other browsers. `--full`
//! runs both. The extras rarely change and need Wasmtime, so their tests are a tier of their own. `--thorough` runs
//! everything, with more cases and some further checks.

use crate::browsers::Browsers;
use crate::page::{self, Profile};
use crate::run::{all_of, cargo, command, in_parallel, root, step, step_with_last_line, timings};
use crate::{Failure, Outcome, tools, web};
use std::process::Command;
use std::time::{Instant, UNIX_EPOCH};

/// The environment variable that tells tests to try every case instead of a sample.
const THOROUGH: &str = "NETSPLIT_THOROUGH";
/// The environment variable that chooses the random schedules.
const SEED: &str = "NETSPLIT_SEED";
/// Selects the example that is outside the workspace.
const RAFT_RS: &str = "--manifest-path=examples/raft-rs/Cargo.toml";
const TEST: [&str; 3] = ["test", "--locked", "--no-fail-fast"];
/// Adds the extras and xtask to the core.
const EVERYTHING: [&str; 2] = ["--workspace", "--features=extras"];
/// The page, and the crates that have code which only the browser runs.
const BROWSER_PACKAGES: [&str; 4] =
    ["netsplit", "netsplit-catalogue", "netsplit-playground", "netsplit-wasi"];

/// `cargo xtask test [OPTIONS]`
pub fn test(options: &[&str]) -> Outcome {
    match options {
        [] | ["--extras"] => Browsers::Chromium.install_if_interactive()?,
        ["--full"] | ["--only", "slow" | "browser"] | ["--engine", _] => {
            Browsers::All.install_if_interactive()?;
        }
        _ => {}
    }
    let began = Instant::now();
    let summary = match options {
        [] => quick_tier()?,
        ["--full"] => quick_tier().and_then(|_| slow_tier())?,
        ["--extras"] => extras_tier()?,
        ["--thorough"] if std::env::var_os(THOROUGH).is_some() => thorough_tier()?,
        ["--thorough"] => return restart_thoroughly(),
        ["--only", "slow"] => slow_tier()?,
        ["--only", "native"] => format().and_then(|()| core_tests()).map(|()| String::new())?,
        ["--only", "browser"] => browser("chromium")?,
        ["--engine", engine @ ("firefox" | "webkit")] => browser(engine)?,
        _ => return Err(Failure::Usage(format!("`test` has no option `{}`", options.join(" ")))),
    };
    println!("\n{}\nall steps passed in {:.0} s\n{summary}", timings(), began.elapsed().as_secs_f64());
    Ok(())
}

/// Runs the quick tier. Like [`slow_tier`], returns the summary line of the browser tests.
fn quick_tier() -> Outcome<String> {
    format()?;
    tools::wasm_target()?;
    // `serve` might be running, so the tests have their own folder.
    let folder = root().join("target/tested-page");
    let prepare_page =
        || in_parallel(|| Browsers::Chromium.install(), || page::make(&folder, Profile::Serve));
    in_parallel(prepare_page, build_core)?;
    let mut sample = browser_tests(Browsers::Chromium)?;
    sample.arg("--quick").arg("--page").arg(folder);
    in_parallel(core_tests, || step_with_last_line("a sample of the browser tests", sample))
}

fn build_core() -> Outcome {
    step("building the core's tests", test_core(&["--no-run"]))
}

fn core_tests() -> Outcome {
    step("the core's tests", test_core(&[]))
}

/// Runs the slow tier, reusing what the quick tier has compiled.
fn slow_tier() -> Outcome<String> {
    tools::wasm_target()?;
    // The browser tests compare the page with the command line.
    build_core()?;
    // Much of the published build uses only one core, and browsers often wait, so the native steps fill the gaps.
    in_parallel(native_slow_steps, tests_of_published_page)
}

fn native_slow_steps() -> Outcome {
    lints()?;
    xtask_tests()?;
    slow_tests()
}

fn tests_of_published_page() -> Outcome<String> {
    build_pages()?;
    step_with_last_line("browser tests", browser_tests(Browsers::All)?)
}

/// The profile is the one that xtask itself was built with, so its libraries aren't compiled again.
fn xtask_tests() -> Outcome {
    step("xtask's tests", test_core(&["--package=xtask", "--profile=dev"]))
}

/// Runs the tests that are marked `#[ignore]`. They give way to the browser tests, which can time out.
fn slow_tests() -> Outcome {
    let mut tests = tools::cargo_when_idle(&TEST);
    tests.args(["--tests", "--", "--ignored"]);
    step("slow tests", tests)
}

/// Runs all tests of the extras, natively and on the published page.
fn extras_tier() -> Outcome<String> {
    tools::wasm_target()?;
    in_parallel(native_tests_of_extras, web::build)?;
    let mut in_browser = with_go(browser_tests(Browsers::Chromium)?)?;
    in_browser.arg("--extras");
    step_with_last_line("the extras' browser tests", in_browser)
}

fn native_tests_of_extras() -> Outcome {
    step("building the extras' tests", test_everything(&["--no-run"])?)?;
    let of_crates = ["--test=logs", "--test=playground", "--test=practice", "--test=programs"];
    let of_commands = ["--test=all", "extras::", "--", "--include-ignored"];
    let mut tests = test_everything(&of_crates)?;
    tests.args(["--", "--include-ignored"]);
    step("the extras' tests", tests)?;
    step("the extras' commands", test_everything(&of_commands)?)?;
    step("unit tests", test_everything(&["--tests", "tests::"])?)
}

/// Runs every test. Those in the browsers come last, because some of them need the command line with its extras.
/// This takes hours, so a part that fails doesn't stop the others.
fn thorough_tier() -> Outcome<String> {
    let mut summary = String::new();
    all_of([
        quick_tier().map(drop),
        in_parallel(|| all_of([lints(), slow_tests()]), build_pages),
        native_tests_of_extras(),
        all_browser_tests().map(|last_line| summary = last_line),
        second_opinion(),
        lints_of_each_feature(),
        raft_rs(),
        docs(),
    ])?;
    Ok(summary)
}

fn all_browser_tests() -> Outcome<String> {
    step_with_last_line("browser tests", with_go(browser_tests(Browsers::All)?)?)
}

fn second_opinion() -> Outcome {
    let options = ["--features=second-opinion", "--test=stateright", "--test=automerge"];
    step("second opinion", test_everything(&options)?)
}

fn lints_of_each_feature() -> Outcome {
    rust_lints("without the extras", "")?;
    step("lints with all features", clippy(&["--workspace", "--all-targets", "--all-features"]))?;
    for extra in ["logs", "playground", "practice", "programs", "raster"] {
        rust_lints(&format!("with only {extra}"), extra)?;
    }
    Ok(())
}

fn raft_rs() -> Outcome {
    step("format of examples/raft-rs", cargo(&["fmt", "--check", RAFT_RS]))?;
    // Not `--locked`: the example's lock file also lists our crates' dependencies, and must follow them.
    step("TiKV's Raft", cargo(&["test", RAFT_RS]))
}

/// Starts xtask again, so that every step inherits the `THOROUGH` environment variable.
fn restart_thoroughly() -> Outcome {
    let mut again = cargo(&["xtask", "test", "--thorough"]);
    // A new seed each time lets the weekly runs add up, instead of repeating the same schedules.
    let now = || UNIX_EPOCH.elapsed().unwrap_or_default().as_secs().to_string();
    let seed = std::env::var(SEED).unwrap_or_else(|_| now());
    println!("to repeat this run's random schedules, set {SEED}={seed}");
    again.env(THOROUGH, "1").env(SEED, &seed).env("PROPTEST_RNG_SEED", &seed);
    step("all tests, thoroughly", again)
}

/// `cargo xtask site`
pub fn site() -> Outcome {
    in_parallel(|| Browsers::Chromium.install(), web::build)?;
    step("the site in a browser", browser_script("xtask/scripts/check-site.mjs", Browsers::Chromium)?)
}

/// `cargo xtask check`
pub fn check() -> Outcome {
    format()?;
    lints()?;
    docs()?;
    dependencies()
}

/// Runs cargo-deny if it is installed. It takes minutes to compile and needs the internet, so no tier requires it.
fn dependencies() -> Outcome {
    if tools::installed("cargo-deny").is_none() {
        println!("\nThe dependencies weren't checked. For that, run: cargo install --locked cargo-deny");
        return Ok(());
    }
    step("dependencies", cargo(&["deny", "--locked", "--workspace", "check"]))
}

fn format() -> Outcome {
    tools::rustfmt()?;
    step("format", cargo(&["fmt", "--all", "--check"]))?;
    step("format of JavaScript and CSS", tools::biome(&["format"])?)
}

/// `cargo xtask format`
pub fn reformat() -> Outcome {
    tools::rustfmt()?;
    step("formatting Rust", cargo(&["fmt", "--all"]))?;
    step("formatting examples/raft-rs", cargo(&["fmt", RAFT_RS]))?;
    step("formatting JavaScript and CSS", tools::biome(&["format", "--write"])?)
}

/// Runs Biome, TypeScript and Clippy.
fn lints() -> Outcome {
    step("lints of JavaScript and CSS", tools::biome(&["lint", "--error-on-warnings"])?)?;
    for config in ["static/tsconfig.json", "static/tsconfig.workers.json", "xtask/scripts/tsconfig.json"] {
        step(&format!("types of JavaScript ({config})"), tools::typescript(config)?)?;
    }
    rust_lints("with the extras", "extras")
}

/// Runs Clippy on the native code, and then on the browser's. The page has no unit tests, so the first run leaves it out.
fn rust_lints(which: &str, features: &str) -> Outcome {
    tools::clippy()?;
    tools::wasm_target()?;
    step(&format!("lints {which}"), clippy(&["--workspace", "--all-targets", "--features", features]))?;
    let mut page = vec!["--target", tools::WASM_TARGET, "--no-deps", "--no-default-features"];
    page.extend(["--features=web,code-splitting", "--features", features]);
    page.extend(BROWSER_PACKAGES.into_iter().flat_map(|package| ["--package", package]));
    // The development build has already compiled the page's macros there.
    page.extend(["--target-dir=target", "--profile=serve"]);
    step(&format!("the page's lints {which}"), clippy(&page))
}

/// Clippy gives way to the published build, which the browser tests wait for.
fn clippy(options: &[&str]) -> Command {
    let mut clippy = tools::cargo_when_idle(&["clippy", "--locked"]);
    clippy.args(options).args(["--", "-D", "warnings"]);
    clippy
}

/// Fails on broken links in the documentation.
fn docs() -> Outcome {
    let mut docs = cargo(&["doc", "--locked", "--workspace", "--no-deps", "--lib", "--all-features"]);
    docs.env("RUSTDOCFLAGS", "-D warnings");
    step("docs", docs)
}

/// A plain `cargo test`. It also builds `target/debug/netsplit`, with which the browser tests compare the page.
fn test_core(options: &[&str]) -> Command {
    let mut test = cargo(&TEST);
    test.args(options);
    test
}

/// Like [`test_core`], with the extras and xtask.
fn test_everything(options: &[&str]) -> Outcome<Command> {
    let mut test = test_core(&EVERYTHING);
    test.args(options);
    with_go(test)
}

/// Installs Go if possible, and then forbids `tests` to skip what needs it.
fn with_go(mut tests: Command) -> Outcome<Command> {
    if tools::go()? {
        tests.env("NETSPLIT_REQUIRE_GO", "1");
    }
    Ok(tests)
}

/// Builds the published page and the Trunk version, while installing the tools that their tests need.
fn build_pages() -> Outcome {
    let install = || Browsers::All.install().and_then(|_| tools::mdbook_and_trunk());
    in_parallel(install, web::build)?;
    web::build_with_trunk()
}

/// Runs the full tier's browser tests that an engine supports.
fn browser(engine: &str) -> Outcome<String> {
    in_parallel(build_core, build_pages)?;
    let mut run = browser_tests(Browsers::All)?;
    run.env("ENGINE", engine);
    step_with_last_line("browser tests", run)
}

fn browser_tests(browsers: Browsers) -> Outcome<Command> {
    let mut run = browser_script("tests/browser/run.mjs", browsers)?;
    // Cargo puts the command line beside xtask, wherever `CARGO_TARGET_DIR` points.
    let xtask =
        std::env::current_exe().map_err(|error| Failure::Step(format!("cannot find xtask: {error}")))?;
    let command_line = format!("netsplit{}", std::env::consts::EXE_SUFFIX);
    run.env("NETSPLIT_BIN", xtask.with_file_name(command_line));
    Ok(run)
}

/// `cargo xtask shots`
pub fn shots(routes: &[&str]) -> Outcome {
    let folder = root().join("target/tested-page");
    page::make(&folder, Profile::Serve)?;
    let mut shots = browser_script("tests/browser/shots.mjs", Browsers::Chromium)?;
    shots.env("NETSPLIT_PAGE", folder).args(routes);
    step("screenshots", shots)
}

fn browser_script(script: &str, browsers: Browsers) -> Outcome<Command> {
    let mut node = command("node");
    node.arg(script);
    if let Some(chromium) = browsers.install()? {
        node.env("CHROMIUM", chromium);
    }
    Ok(node)
}
