//! Installs missing tools at their pinned versions. Each command asks only for the tools that it uses.

use crate::browsers::Browsers;
use crate::run::{cargo, command, npm, output_of, root, shown, step};
use crate::{Outcome, failed};
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

/// The splitter's crate. Its version must be compatible with that of `wasm_split_helpers` in Cargo.lock.
const SPLITTER: &str = "wasm_split_cli_support";
const SPLITTER_VERSION: &str = "0.2.4";
/// Programs that only the full tests need, pinned to versions that are also available on conda-forge.
const FOR_TESTS: [Program; 2] = [
    Program {
        name: "mdbook",
        version: "0.5.2",
        why: "it builds one of the examples",
        // Leaves out the features for serving and watching a book.
        options: &["--no-default-features"],
    },
    Program { name: "trunk", version: "0.21.14", why: "a test opens the page that it builds", options: &[] },
];
const GO_PACKAGE: &str = "go-nocgo=1.26";
const NODE_MAJOR_MIN: u32 = 26;
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Where our cargo-installed tools live: shared between clones, but separate from the user's own.
pub fn tools_root() -> PathBuf {
    cargo_home().join("netsplit-tools")
}

/// Where the tools from conda-forge are installed.
pub fn conda_root() -> PathBuf {
    tools_root().join("conda")
}

/// Go has a folder of its own, because it's installed at the same time as the other tools.
pub fn go_root() -> PathBuf {
    tools_root().join("go")
}

fn cargo_home() -> PathBuf {
    if let Some(home) = std::env::var_os("CARGO_HOME") {
        return home.into();
    }
    std::env::home_dir().unwrap_or_default().join(".cargo")
}

/// `cargo xtask setup`
pub fn setup() -> Outcome {
    rustfmt()?;
    clippy()?;
    wasm_target()?;
    for_publishing()?;
    Browsers::All.install()?;
    mdbook_and_trunk()?;
    go()?;
    println!("set-up complete");
    Ok(())
}

pub fn rustfmt() -> Outcome {
    component("rustfmt", &["fmt", "--version"])
}

pub fn clippy() -> Outcome {
    component("clippy", &["clippy", "--version"])
}

/// Installs `bin/wasm-bindgen.rs`, unless the machine has a `wasm-bindgen` of the same version as the page's library.
pub fn wasm_bindgen() -> Outcome {
    let Some(package) = output_of(cargo(&["pkgid", "wasm-bindgen"])) else {
        return failed("cannot tell wasm-bindgen's version. To see why, run: cargo pkgid wasm-bindgen");
    };
    let version = package.rsplit('@').next().unwrap_or_default();
    if installed("wasm-bindgen").as_deref() == Some(version) {
        return Ok(());
    }
    let mut add = cargo_when_idle(&["install", "--quiet", "--locked", "--force", "--path=xtask"]);
    // A debug build reuses the libraries that were compiled for xtask itself.
    add.args(["--debug", "--features=bindgen", "--bin=wasm-bindgen", "--root"]).arg(tools_root());
    install(&format!("wasm-bindgen {version}"), "it connects the page to the browser", add)
}

/// Like [`cargo`], but at a low priority where the system allows that. Such a job uses the cores that another job
/// leaves idle, as the page's build does while it compiles its last crates.
pub fn cargo_when_idle(args: &[&str]) -> Command {
    let cargo = cargo(args);
    if cfg!(windows) || on_path("nice").is_none() {
        return cargo;
    }
    let mut nice = command("nice");
    nice.arg(cargo.get_program()).args(args);
    nice
}

/// Installs the tools that bind, split and shrink the published page.
pub fn for_publishing() -> Outcome {
    wasm_bindgen()?;
    script_packages()?;
    splitter()
}

/// Installs Biome, and returns the command that runs it.
pub fn biome(args: &[&str]) -> Outcome<Command> {
    script_packages()?;
    let mut biome = command("node");
    biome.arg("xtask/scripts/node_modules/@biomejs/biome/bin/biome").args(args);
    Ok(biome)
}

/// Installs TypeScript, and returns the command that checks the scripts that the file `config` lists.
pub fn typescript(config: &str) -> Outcome<Command> {
    script_packages()?;
    node_packages(
        "crates/extras/playground/vendor",
        "the playground's editor is checked against CodeMirror's types",
    )?;
    let mut typescript = command("node");
    typescript.args(["xtask/scripts/node_modules/typescript/bin/tsc", "--project", config]);
    Ok(typescript)
}

pub fn script_packages() -> Outcome {
    node_packages("xtask/scripts", "Biome and TypeScript check the page; binaryen and esbuild shrink it")
}

/// A program from crates.io, with the options to pass to `cargo install`.
struct Program {
    name: &'static str,
    version: &'static str,
    why: &'static str,
    options: &'static [&'static str],
}

impl Program {
    /// Whether the program is installed. The patch version may differ.
    fn is_installed(&self) -> bool {
        let series = |version: &str| version.rsplit_once('.').map(|(series, _)| series.to_owned());
        installed(self.name).is_some_and(|found| series(&found) == series(self.version))
    }
}

/// Installs mdBook and Trunk. Uses conda-forge if micromamba is available, because compiling them takes seven
/// minutes.
pub fn mdbook_and_trunk() -> Outcome {
    let missing: Vec<Program> = FOR_TESTS.into_iter().filter(|program| !program.is_installed()).collect();
    let Some(first) = missing.first() else { return Ok(()) };
    if on_path("micromamba").is_some() {
        let mut add = conda_create(conda_root());
        // micromamba replaces the whole folder, so also list the programs that are already installed.
        add.args(FOR_TESTS.map(|program| format!("{}={}", program.name, program.version)));
        if install(first.name, first.why, add).is_ok() {
            return Ok(());
        }
    }
    missing
        .iter()
        .try_for_each(|program| cargo_tool(program.name, program.version, program.why, program.options))
}

/// Installs Go if it's missing and micromamba is available. Returns whether the tests can use Go.
pub fn go() -> Outcome<bool> {
    let mut probe = command("go");
    probe.arg("version");
    if output_of(probe).is_some() {
        return Ok(true);
    }
    if on_path("micromamba").is_none() {
        println!(
            "\nThe tests of Go programs will be skipped. To run them, install Go from https://go.dev/dl/"
        );
        return Ok(false);
    }
    let mut add = conda_create(go_root());
    add.arg(GO_PACKAGE);
    install("Go", "tests run Go programs in the sandbox", add).map(|()| true)
}

pub fn conda_create(folder: PathBuf) -> Command {
    let mut create = command("micromamba");
    create.args(["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"]).arg(folder);
    create
}

fn say(what: &str, why: &str, command: &Command) {
    println!("\nset-up: {what} is missing ({why}); installing with: {}", shown(command));
}

pub fn install(what: &str, why: &str, command: Command) -> Outcome {
    say(what, why, &command);
    step(&format!("install {what}"), command)
}

fn component(name: &str, probe: &[&str]) -> Outcome {
    if output_of(cargo(probe)).is_some() {
        return Ok(());
    }
    let mut add = command("rustup");
    add.args(["component", "add", name]);
    install(name, "it checks the code", add)
}

/// Installs the WebAssembly target that the page is compiled for.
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

/// Installs a tool from crates.io.
fn cargo_tool(krate: &str, version: &str, why: &str, more: &[&str]) -> Outcome {
    let found = installed(krate);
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

/// Returns the version that a program reports, parsed from output such as `trunk 0.21.14` or `mdbook v0.5.4`.
pub fn installed(program: &str) -> Option<String> {
    let mut probe = command(program);
    probe.arg("--version");
    Some(output_of(probe)?.split_whitespace().nth(1)?.trim_start_matches('v').to_owned())
}

/// The libraries in which our tools spend their time.
const OPTIMISED: [&str; 3] = ["wasmparser", "wasm-encoder", "gimli"];

fn cargo_install(krate: &str, version: &str) -> Command {
    let root = tools_root();
    let root = root.to_string_lossy();
    let mut add = cargo_when_idle(&[
        "install",
        "--quiet",
        "--locked",
        "--root",
        &root,
        krate,
        "--version",
        version,
        "--force",
    ]);
    // Optimising a tool costs more time than it saves, except for the libraries that read and write
    // WebAssembly.
    add.env("CARGO_PROFILE_RELEASE_LTO", "off").env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
    add.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0").env_remove("CARGO_TARGET_DIR");
    for package in OPTIMISED {
        add.arg("--config").arg(format!("profile.release.package.{package}.opt-level=1"));
    }
    add
}

/// `wasm-split-cli` has no `--version`, so this looks in Cargo's list of installed crates.
fn splitter() -> Outcome {
    let installed = std::fs::read_to_string(tools_root().join(".crates.toml")).unwrap_or_default();
    if installed.contains(&format!("\"{SPLITTER} {SPLITTER_VERSION} ")) {
        return Ok(());
    }
    let mut add = cargo_install(SPLITTER, SPLITTER_VERSION);
    add.args(["--features", "build-binary"]);
    install(&format!("{SPLITTER} {SPLITTER_VERSION}"), "it splits the page into modules", add)
}

/// Installs the npm packages that a folder's `package-lock.json` pins.
pub fn node_packages(folder: &str, why: &str) -> Outcome {
    // Parallel steps can ask for the same folder, which `npm ci` empties first.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _guard = INSTALLING.lock().expect("no step panics");
    node()?;
    let stamp_path = root().join(folder).join("node_modules/.netsplit-lock");
    let lock = std::fs::read(root().join(folder).join("package-lock.json")).unwrap_or_default();
    if std::fs::read(&stamp_path).is_ok_and(|stamp| stamp == lock) {
        return Ok(());
    }
    if output_of(npm(&["--version"])).is_none() {
        return failed("npm is missing (it comes with Node.js; on Debian: apt-get install npm)");
    }
    let mut add = npm(&["ci", "--no-audit", "--no-fund", "--ignore-scripts"]);
    add.current_dir(root().join(folder));
    install(&format!("{folder}/node_modules"), why, add)?;
    match std::fs::write(&stamp_path, lock) {
        Ok(()) => Ok(()),
        Err(error) => failed(format!("cannot write {}: {error}", stamp_path.display())),
    }
}

pub fn node() -> Outcome {
    let mut probe = command("node");
    probe.arg("--version");
    let found = output_of(probe).unwrap_or_default();
    let major = found.trim_start_matches('v').split('.').next().and_then(|text| text.parse::<u32>().ok());
    let found = if found.is_empty() { "none".to_owned() } else { found };
    if major.is_none_or(|major| major < NODE_MAJOR_MIN) {
        return failed(format!(
            "Node.js {NODE_MAJOR_MIN} or newer is needed to serve and test the page (found: {found}). \
             Install it from https://nodejs.org/, or with: nvm install {NODE_MAJOR_MIN}"
        ));
    }
    Ok(())
}

pub fn on_path(program: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path).map(|folder| folder.join(program)).find(|file| file.is_file())
}
