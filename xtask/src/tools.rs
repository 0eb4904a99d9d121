//! Set-up: every tool at its pinned version, installed when missing, left alone when there.

use crate::run::{cargo, command, npm, output_of, root, shown, step};
use crate::{Outcome, failed};
use std::path::PathBuf;
use std::process::Command;

/// That of `wasm_split_helpers` in Cargo.lock must go with it.
const SPLITTER: &str = "wasm_split_cli_support";
const SPLITTER_VERSION: &str = "0.2.4";
/// Programs that only tests need, at versions that conda-forge has too.
const FOR_TESTS: [Program; 2] = [
    // Serving and watching a book are not needed.
    Program {
        name: "mdbook",
        version: "0.5.2",
        why: "it builds one of examples/",
        options: &["--no-default-features"],
    },
    Program { name: "trunk", version: "0.21.14", why: "a test opens the page that it builds", options: &[] },
];
const NODE_MAJOR_MIN: u32 = 20;
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Where our cargo-installed tools live: shared between clones, apart from the person's own.
pub fn tools_root() -> PathBuf {
    cargo_home().join("netsplit-tools")
}

/// Where those of conda-forge are.
pub fn conda_root() -> PathBuf {
    tools_root().join("conda")
}

fn cargo_home() -> PathBuf {
    if let Some(home) = std::env::var_os("CARGO_HOME") {
        return home.into();
    }
    let home = std::env::var_os("HOME").or_else(|| std::env::var_os("USERPROFILE"));
    PathBuf::from(home.unwrap_or_default()).join(".cargo")
}

/// Everything: `cargo xtask setup`.
pub fn setup() -> Outcome {
    for_native()?;
    wasm_target()?;
    for_web()?;
    for_browser()?;
    println!("set-up complete");
    Ok(())
}

/// What formatting and lints need.
pub fn for_native() -> Outcome {
    component("rustfmt", &["fmt", "--version"])?;
    component("clippy", &["clippy", "--version"])
}

/// What building the page needs besides the compiler.
pub fn for_web() -> Outcome {
    node_packages()?;
    let why = "its version must be that of wasm-bindgen in Cargo.lock";
    // Its other programs, and the network, are for tests in browsers.
    let only = ["--no-default-features", "--bin", "wasm-bindgen"];
    cargo_tool("wasm-bindgen-cli", &locked_version("wasm-bindgen")?, why, &only)?;
    splitter()
}

/// What the browser tests need beyond that. Says where Chromium is through `CHROMIUM`.
pub fn for_browser() -> Outcome<Option<PathBuf>> {
    node_packages()?;
    std::thread::scope(|lanes| {
        let programs = lanes.spawn(for_tests);
        let browsers = browsers();
        programs.join().expect(TOLD).and(browsers)
    })
}

/// A program from crates.io, and the options that `cargo install` gets.
struct Program {
    name: &'static str,
    version: &'static str,
    why: &'static str,
    options: &'static [&'static str],
}

impl Program {
    /// Whether it is installed, in this version or one that differs only in its last number.
    fn is_installed(&self) -> bool {
        let series = |version: &str| version.rsplit_once('.').map(|(series, _)| series.to_owned());
        installed(self.name).is_some_and(|found| series(&found) == series(self.version))
    }
}

/// Takes them from conda-forge where there is micromamba, because compiling them takes seven minutes.
fn for_tests() -> Outcome {
    let is_needed = |program: &Program| program.name != "trunk" || crate::verify::is_thorough();
    let missing: Vec<Program> =
        FOR_TESTS.into_iter().filter(|program| is_needed(program) && !program.is_installed()).collect();
    let Some(first) = missing.first() else { return Ok(()) };
    if on_path("micromamba").is_some() {
        let mut add = command("micromamba");
        add.args(["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"]).arg(conda_root());
        // All of them: it replaces what was in the folder.
        add.args(FOR_TESTS.map(|program| format!("{}={}", program.name, program.version)));
        if install(first.name, first.why, add).is_ok() {
            return Ok(());
        }
    }
    missing
        .iter()
        .try_for_each(|program| cargo_tool(program.name, program.version, program.why, program.options))
}

/// Why a lane that installs ends in an [`Outcome`].
pub const TOLD: &str = "a failed set-up is told, not panicked about";

fn say(what: &str, why: &str, command: &Command) {
    println!("\nset-up: {what} is missing ({why}); installing with: {}", shown(command));
}

/// Installs with `command`; a failure names that command, to be repeated by hand.
fn install(what: &str, why: &str, command: Command) -> Outcome {
    say(what, why, &command);
    step(&format!("install {what}"), command)
}

fn component(name: &str, probe: &[&str]) -> Outcome {
    if output_of(cargo(probe)).is_some() {
        return Ok(());
    }
    let mut add = command("rustup");
    add.args(["component", "add", name]);
    install(name, "`cargo xtask test` runs it", add)
}

/// The compiler's target for the page.
pub fn wasm_target() -> Outcome {
    let mut probe = command("rustc");
    probe.args(["--print", "target-libdir", "--target", WASM_TARGET]);
    if output_of(probe).is_some_and(|libdir| PathBuf::from(libdir).is_dir()) {
        return Ok(());
    }
    let mut add = command("rustup");
    add.args(["target", "add", WASM_TARGET]);
    install(WASM_TARGET, "the page is compiled to WebAssembly", add)
}

/// A tool from crates.io, e.g. the crate `wasm-bindgen-cli` for the program `wasm-bindgen`.
fn cargo_tool(krate: &str, version: &str, why: &str, more: &[&str]) -> Outcome {
    let found = installed(krate.trim_end_matches("-cli"));
    if found.as_deref() == Some(version) {
        return Ok(());
    }
    let why = match found {
        Some(other) => format!("{why}; found {other}"),
        None => why.to_owned(),
    };
    let mut add = cargo_install(krate, version);
    add.args(more);
    install(&format!("{krate} {version}"), &why, add)
}

/// The version that a program tells of itself: `wasm-bindgen 0.2.129`, `mdbook v0.5.4`.
fn installed(program: &str) -> Option<String> {
    let mut probe = command(program);
    probe.arg("--version");
    Some(output_of(probe)?.split_whitespace().nth(1)?.trim_start_matches('v').to_owned())
}

/// The libraries in which our tools spend their time.
const OPTIMISED: [&str; 6] =
    ["walrus", "wasmparser", "wasm-encoder", "wasm-bindgen-cli-support", "gimli", "id-arena"];

fn cargo_install(krate: &str, version: &str) -> Command {
    let root = tools_root();
    let root = root.to_string_lossy();
    let mut add =
        cargo(&["install", "--quiet", "--locked", "--root", &root, krate, "--version", version, "--force"]);
    // Optimising them takes longer than all that they will ever do, but for what reads and writes modules.
    add.env("CARGO_PROFILE_RELEASE_LTO", "off").env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
    add.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0").env_remove("CARGO_TARGET_DIR");
    for package in OPTIMISED {
        add.arg("--config").arg(format!("profile.release.package.{package}.opt-level=1"));
    }
    add
}

/// The program `wasm-split-cli` does not tell its version, so cargo's list of what it installed does.
fn splitter() -> Outcome {
    let installed = std::fs::read_to_string(tools_root().join(".crates.toml")).unwrap_or_default();
    if installed.contains(&format!("\"{SPLITTER} {SPLITTER_VERSION} ")) {
        return Ok(());
    }
    let mut add = cargo_install(SPLITTER, SPLITTER_VERSION);
    add.args(["--features", "build-binary"]);
    install(&format!("{SPLITTER} {SPLITTER_VERSION}"), "it parts the page into modules", add)
}

/// The version of a crate in Cargo.lock.
fn locked_version(krate: &str) -> Outcome<String> {
    let path = root().join("Cargo.lock");
    let lock = match std::fs::read_to_string(&path) {
        Ok(lock) => lock,
        Err(error) => return failed(format!("cannot read {}: {error}", path.display())),
    };
    match version_in_lock(&lock, krate) {
        Some(version) => Ok(version.to_owned()),
        None => failed(format!("Cargo.lock names no crate `{krate}`")),
    }
}

fn version_in_lock<'a>(lock: &'a str, krate: &str) -> Option<&'a str> {
    let name_line = format!("name = \"{krate}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name_line);
    lines.nth(1)?.strip_prefix("version = \"")?.strip_suffix('"')
}

/// wasm-opt, playwright-core, axe and jsqr, as `e2e/package-lock.json` pins them.
fn node_packages() -> Outcome {
    node()?;
    let lock_path = root().join("e2e/package-lock.json");
    let stamp_path = root().join("e2e/node_modules/.netsplit-lock");
    let lock = std::fs::read(&lock_path).unwrap_or_default();
    if std::fs::read(&stamp_path).is_ok_and(|stamp| stamp == lock) {
        return Ok(());
    }
    let mut add = npm(&["ci", "--no-audit", "--no-fund", "--ignore-scripts"]);
    add.current_dir(root().join("e2e"));
    install(
        "e2e/node_modules",
        "wasm-opt (binaryen), playwright-core, axe and jsqr, pinned in e2e/package-lock.json",
        add,
    )?;
    match std::fs::write(&stamp_path, lock) {
        Ok(()) => Ok(()),
        Err(error) => failed(format!("cannot write {}: {error}", stamp_path.display())),
    }
}

fn node() -> Outcome {
    let mut probe = command("node");
    probe.arg("--version");
    let found = output_of(probe).unwrap_or_default();
    let major = found.trim_start_matches('v').split('.').next().and_then(|text| text.parse::<u32>().ok());
    let found = if found.is_empty() { "none".to_owned() } else { found };
    if major.is_none_or(|major| major < NODE_MAJOR_MIN) {
        return failed(format!(
            "Node.js {NODE_MAJOR_MIN} or newer is needed for wasm-opt and the browser tests (found: {found}). \
             Install it from https://nodejs.org/, or with: nvm install {NODE_MAJOR_MIN}"
        ));
    }
    if output_of(npm(&["--version"])).is_none() {
        return failed("npm is missing (it comes with Node.js; on Debian: apt-get install npm)");
    }
    Ok(())
}

/// A Chromium to test in: `$CHROMIUM`, an installed one, or a new one from apt or Playwright; and, where there is apt, the
/// other engines, which tests leave out where they are missing, and say so. `None` means Playwright's own, which it finds
/// by itself.
fn browsers() -> Outcome<Option<PathBuf>> {
    let named = std::env::var_os("CHROMIUM").map(PathBuf::from);
    if let Some(path) = named.as_ref().filter(|path| !path.is_file()) {
        return failed(format!("CHROMIUM names {}, which is not a file", path.display()));
    }
    let chromium = named.or_else(installed_chromium);
    if on_path("apt-get").is_some() {
        let others = ENGINES.into_iter().filter(|(program, _)| on_path(program).is_none());
        let others: Vec<&str> = others.map(|(_, package)| package).collect();
        // Not every Debian's child has all of them: Ubuntu's Firefox is a snap.
        if packages(&others).is_err() {
            for package in others.into_iter().filter(|package| packages(&[package]).is_err()) {
                println!("There is no {package} here: tests that need it are left out.");
            }
        }
        // Not every Debian's child has the one without windows.
        if chromium.is_none() && packages(&[WITHOUT_WINDOWS]).is_err() {
            packages(&["chromium"])?;
        }
        return match chromium.or_else(installed_chromium) {
            Some(path) => Ok(Some(path)),
            None => failed("apt-get installed no chromium. Install one and name it in CHROMIUM"),
        };
    }
    if chromium.is_none() {
        let mut add = command("node");
        add.args(["e2e/node_modules/playwright-core/cli.js", "install", "chromium"]);
        install("chromium", TESTED_IN, add)?;
    }
    Ok(chromium)
}

const TESTED_IN: &str = "the browser tests run in it";

/// Chromium without windows, a package of Debian's: the tests take a quarter less time in it.
const WITHOUT_WINDOWS: &str = "chromium-headless-shell";

/// What the tours in Firefox and WebKit need: programs, and Debian's packages that have them.
const ENGINES: [(&str, &str); 3] =
    [("firefox-esr", "firefox-esr"), ("WebKitWebDriver", "webkit2gtk-driver"), ("Xvfb", "xvfb")];

/// Debian's packages, if any are missing.
fn packages(missing: &[&str]) -> Outcome {
    if missing.is_empty() {
        return Ok(());
    }
    install("the list of packages", TESTED_IN, as_root(&["apt-get", "update", "-qq"])?)?;
    let add = [&["apt-get", "install", "-y", "-qq", "--no-install-recommends"], missing].concat();
    install(&missing.join(", "), TESTED_IN, as_root(&add)?)
}

/// A Chromium that is there already.
pub fn installed_chromium() -> Option<PathBuf> {
    let fixed = [
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    ];
    let named = [WITHOUT_WINDOWS, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    named
        .into_iter()
        .find_map(on_path)
        .or_else(|| fixed.into_iter().map(PathBuf::from).find(|path| path.is_file()))
}

fn on_path(program: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path).map(|folder| folder.join(program)).find(|file| file.is_file())
}

/// A command that needs root: as it is for root, else through sudo.
fn as_root(words: &[&str]) -> Outcome<Command> {
    let mut id = command("id");
    id.arg("-u");
    let is_root = output_of(id).as_deref() == Some("0");
    let words = match (is_root, on_path("sudo")) {
        (true, _) => words.to_vec(),
        (false, Some(_)) => [&["sudo"], words].concat(),
        (false, None) => return failed(format!("root is needed. As root, run: {}", words.join(" "))),
    };
    let mut command = command(words[0]);
    command.args(&words[1..]).env("DEBIAN_FRONTEND", "noninteractive");
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::version_in_lock;

    #[test]
    fn the_version_is_that_of_the_crate_named_exactly() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"1.0.0\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.129\"\n";
        assert_eq!(version_in_lock(lock, "wasm-bindgen"), Some("0.2.129"));
        assert_eq!(version_in_lock(lock, "yew"), None);
    }
}
