//! Reports the progress of long-running commands on standard error, and handles Ctrl-C.
//!
//! A command announces each long task with [`begin`] or [`begin_counted`]. A background thread starts
//! reporting on the task only after it has run for a while, so quick commands show no progress.

#![expect(
    clippy::disallowed_types,
    reason = "real time decides when progress is shown, never what a run does"
)]

use crate::say;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;
use signal_hook::low_level::emulate_default_handler;
use std::io::IsTerminal;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// How long a task runs before it is first reported.
const QUIET: Duration = Duration::from_secs(2);
/// How often a terminal's progress line is redrawn.
const TICK: Duration = Duration::from_millis(100);
/// The time between two reports to a file or pipe, where each report needs a new line.
const LOG_INTERVAL: Duration = Duration::from_secs(10);

struct Task {
    /// What the task is doing, such as `searching`. It must read well after `interrupted while`.
    activity: String,
    /// The unit of work and its total, if known. `None` for a task that doesn't count its work.
    count: Option<(&'static str, Option<u64>)>,
    began: Instant,
    /// How long after `began` the next report is due.
    next_report: Duration,
}

static TASK: Mutex<Option<Task>> = Mutex::new(None);
static DONE: AtomicU64 = AtomicU64::new(0);
/// The number of the signal that interrupted the command, or 0.
static SIGNAL: LazyLock<Arc<AtomicUsize>> = LazyLock::new(Arc::default);

fn task() -> MutexGuard<'static, Option<Task>> {
    TASK.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Starts the thread that reports progress. After this call, the first Ctrl-C asks the command to stop, and a
/// second one ends the process.
pub fn start() {
    let is_armed = Arc::new(AtomicBool::new(false));
    for signal in [SIGINT, SIGTERM] {
        // If a handler can't be installed, the signal ends the process as it normally does.
        let _ = flag::register_conditional_default(signal, is_armed.clone());
        let _ = flag::register_usize(signal, SIGNAL.clone(), signal as usize);
    }
    std::thread::spawn(move || {
        loop {
            // `timeout` sends its signal twice in quick succession, which must count as one interruption.
            let was_interrupted = is_interrupted();
            std::thread::sleep(TICK);
            is_armed.store(was_interrupted, Ordering::Relaxed);
            tick();
        }
    });
}

/// Announces a task that can't stop halfway. An interruption ends the process.
pub fn begin(activity: impl Into<String>) {
    replace_task(activity.into(), None);
}

/// Announces a task that counts its work with [`advance`]. The task must stop soon after [`is_interrupted`]
/// becomes true, so that the command can print what it has found so far.
pub fn begin_counted(activity: impl Into<String>, unit: &'static str, total: Option<u64>) {
    replace_task(activity.into(), Some((unit, total)));
}

fn replace_task(activity: String, count: Option<(&'static str, Option<u64>)>) {
    let mut task = task();
    DONE.store(0, Ordering::Relaxed);
    *task = Some(Task { activity, count, began: Instant::now(), next_report: QUIET });
}

pub fn advance(amount: u64) {
    DONE.fetch_add(amount, Ordering::Relaxed);
}

/// Formats a command's JSON report, with `"interrupted": true` added if its results are partial.
pub fn json_report(mut report: serde_json::Value) -> String {
    if is_interrupted() {
        report["interrupted"] = true.into();
    }
    format!("{report:#}\n")
}

pub fn is_interrupted() -> bool {
    SIGNAL.load(Ordering::Relaxed) != 0
}

/// Removes the progress line, and calls `print` to write the command's output. If the command was interrupted, also says how
/// far it got and ends the process.
pub fn finish(print: impl FnOnce() -> ExitCode) -> ExitCode {
    // Holding the lock keeps the background thread from ending the process halfway through the output.
    let mut task = task();
    say::clear_status();
    let was_interrupted = is_interrupted();
    let code = print();
    if was_interrupted {
        exit_interrupted(task.as_ref());
    }
    *task = None;
    code
}

fn exit_interrupted(task: Option<&Task>) {
    if let Some(task) = task {
        say::complain(format_args!("netsplit: interrupted while {}", task.describe()));
    }
    // A shell only leaves a loop if the command died from the signal; an exit code of 130 isn't enough.
    let _ = emulate_default_handler(SIGNAL.load(Ordering::Relaxed) as i32);
}

fn tick() {
    let mut task = task();
    let stops_itself = task.as_ref().is_some_and(|task| task.count.is_some());
    if is_interrupted() && !stops_itself {
        exit_interrupted(task.as_ref());
    }
    let Some(task) = task.as_mut().filter(|task| task.began.elapsed() >= task.next_report) else { return };
    if std::io::stderr().is_terminal() {
        say::status(task.describe());
    } else {
        task.next_report += LOG_INTERVAL;
        say::complain(task.describe());
    }
}

impl Task {
    /// Describes the progress so far, as in `searching: 1200 of 100000 schedules (1%) after 3 s`.
    fn describe(&self) -> String {
        let activity = &self.activity;
        let seconds = self.began.elapsed().as_secs();
        let done = DONE.load(Ordering::Relaxed);
        match self.count {
            Some((unit, Some(total))) if total > 0 => {
                let percent = u128::from(done) * 100 / u128::from(total);
                format!("{activity}: {done} of {total} {unit} ({percent}%) after {seconds} s")
            }
            Some((unit, _)) => format!("{activity}: {done} {unit} after {seconds} s"),
            None => format!("{activity}, after {seconds} s"),
        }
    }
}
