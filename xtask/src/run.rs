//! Runs other programs and reports each step.

use crate::{Failure, Outcome, failed};
use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

/// Returns the workspace root, which is the parent of `xtask/`.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("xtask/ is inside the workspace")
}

/// Creates a command that runs in the workspace root, with our tools first on `PATH`.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root()).env("PATH", tool_path());
    // `cargo run` sets these variables for xtask. If they were inherited, build scripts in nested builds
    // would see them change.
    for (name, _) in std::env::vars_os() {
        let name_text = name.to_string_lossy();
        if name_text.starts_with("CARGO_PKG_") || name_text.starts_with("CARGO_MANIFEST") {
            command.env_remove(&name);
        }
    }
    command
}

/// Creates a command for the same `cargo` that launched xtask, so that a toolchain override applies to every
/// step.
pub fn cargo(args: &[&str]) -> Command {
    let mut cargo = command(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(args);
    cargo
}

/// Creates an npm command. On Windows, npm is a batch file and must be invoked by its full name.
pub fn npm(args: &[&str]) -> Command {
    let mut npm = command(if cfg!(windows) { "npm.cmd" } else { "npm" });
    npm.args(args);
    npm
}

/// `PATH` with our tools first.
pub fn tool_path() -> std::ffi::OsString {
    let tools = [crate::tools::tools_root(), crate::tools::conda_root(), crate::tools::go_root()]
        .map(|root| root.join("bin"));
    let theirs = std::env::var_os("PATH").unwrap_or_default();
    let all: Vec<PathBuf> = tools.into_iter().chain(std::env::split_paths(&theirs)).collect();
    std::env::join_paths(all).expect("PATH was split from a valid PATH")
}

/// Formats a command as a user would type it.
pub fn shown(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or(command.get_program());
    let mut words = vec![program.to_string_lossy().into_owned()];
    words.extend(command.get_args().map(|arg| arg.to_string_lossy().into_owned()));
    words.join(" ")
}

/// The name and duration of each finished step.
static TIMINGS: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// Formats the duration of each step, as in `lints 14 s · docs 1 s`.
pub fn timings() -> String {
    TIMINGS.lock().expect("no step panics").join(" · ")
}

/// Runs a command as a named step, printing the step's name, output and duration.
pub fn step(what: &str, command: Command) -> Outcome {
    timed(what, command, Command::status)
}

/// Like [`step`], but also returns the last line that the command printed.
pub fn step_with_last_line(what: &str, command: Command) -> Outcome<String> {
    let mut last = String::new();
    timed(what, command, |command| {
        let mut child = command.stdout(Stdio::piped()).spawn()?;
        let output = child.stdout.take().map(BufReader::new);
        for line in output.into_iter().flat_map(BufRead::lines).map_while(Result::ok) {
            println!("{line}");
            last = line;
        }
        child.wait()
    })?;
    Ok(last)
}

fn timed(
    what: &str,
    mut command: Command,
    run: impl FnOnce(&mut Command) -> std::io::Result<ExitStatus>,
) -> Outcome {
    println!("\n── {what}: {}", shown(&command));
    let began = Instant::now();
    let status = match run(&mut command) {
        Ok(status) => status,
        Err(error) => return failed(format!("{what}: cannot start `{}`: {error}", shown(&command))),
    };
    let seconds = began.elapsed().as_secs_f64();
    if !status.success() {
        return failed(format!("{what} failed after {seconds:.1} s. To repeat it: {}", shown(&command)));
    }
    println!("── {what}: ok, {seconds:.1} s");
    TIMINGS.lock().expect("no step panics").push(format!("{what} {seconds:.0} s"));
    Ok(())
}

/// Succeeds if all steps did, and otherwise lists those that failed.
pub fn all_of(outcomes: impl IntoIterator<Item = Outcome>) -> Outcome {
    let failures = outcomes.into_iter().filter_map(Result::err);
    let messages: Vec<String> = failures.map(|failure| failure.to_string()).collect();
    if messages.is_empty() { Ok(()) } else { failed(messages.join("\n")) }
}

/// Runs two jobs at the same time, and returns the second one's result if both succeed.
pub fn in_parallel<A: Send, B>(
    first: impl FnOnce() -> Outcome<A> + Send,
    second: impl FnOnce() -> Outcome<B>,
) -> Outcome<B> {
    std::thread::scope(|scope| {
        let first = scope.spawn(first);
        let second = second();
        match (first.join().expect("a job returns its failure instead of panicking"), second) {
            (Err(first), Err(second)) => Err(Failure::Step(format!("{first}\n{second}"))),
            (first, second) => first.and(second),
        }
    })
}

/// Runs `job` on every item, with one thread for each core. The results are in the order of the items.
pub fn on_all_cores<T: Sync, R: Send>(items: &[T], job: impl Fn(&T) -> Outcome<R> + Sync) -> Outcome<Vec<R>> {
    let next = AtomicUsize::new(0);
    let results = Mutex::new(BTreeMap::new());
    let work = || {
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let Some(item) = items.get(index) else { return };
            let result = job(item);
            results.lock().expect("no job panics").insert(index, result);
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    results.into_inner().expect("no job panics").into_values().collect()
}

/// Runs a command and hides its standard error unless it fails.
pub fn run(mut command: Command) -> Outcome {
    let done = command.stdout(Stdio::inherit()).output();
    match done {
        Ok(done) if done.status.success() => Ok(()),
        Ok(done) => {
            failed(format!("`{}` failed:\n{}", shown(&command), String::from_utf8_lossy(&done.stderr)))
        }
        Err(error) => failed(format!("cannot start `{}`: {error}", shown(&command))),
    }
}

/// Runs a command quietly and returns its standard output, or `None` if the program is missing or fails.
pub fn output_of(mut command: Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
