//! What a simulator sees of a program: lines in, lines out, and one timer.

use crate::{Disk, Fault};

/// A loaded program, from which any number of processes can start.
pub trait Executable {
    /// Creates a process. None of its code runs before the first [`Process::step`].
    ///
    /// # Errors
    /// Fails if the engine can't instantiate the module.
    fn spawn(&self, environment: Environment) -> Result<Box<dyn Process>, Fault>;
}

/// Everything that a process depends on, apart from the arguments of its steps.
#[derive(Clone, Debug, Default)]
pub struct Environment {
    /// Decides the random bytes. Give each node, and each restart of a node, a seed of its own.
    pub seed: u64,
    /// The files that the process finds when it starts.
    pub disk: Disk,
    /// The command-line arguments, without the program's name.
    pub arguments: Vec<String>,
}

/// A running program, which is suspended between steps.
pub trait Process {
    /// Advances the clock to `now_us`, appends `line` and a newline to standard input, and runs the program until it
    /// waits again. Call it for each line, and without a line at [`Output::wake_at`].
    ///
    /// # Errors
    /// A fault ends the process, and every later step returns the same fault.
    fn step(&mut self, now_us: u64, line: Option<&str>) -> Result<Output, Fault>;

    /// After a fault, the lines that best explain it, from the log of the step that failed.
    fn final_log(&self) -> Vec<String> {
        Vec::new()
    }

    /// The files as they are now. As when a real process is killed, every completed write survives.
    fn disk(&self) -> Disk;

    /// Takes a snapshot: an independent process in the same state. Returns `None` if that isn't possible.
    fn fork(&self) -> Option<Box<dyn Process>>;

    /// The size of the process's memory, which is roughly what a fork costs.
    fn memory_bytes(&self) -> u64;
}

/// What a process did in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Output {
    /// The lines that it completed on standard output, without their newlines.
    pub lines: Vec<String>,
    /// The same for standard error. Of a very long log, only the end is kept.
    pub log: Vec<String>,
    /// When its next timer is due, in microseconds. This is always in the future, and replaces earlier values.
    pub wake_at: Option<u64>,
    /// The fuel that it used, which is the same on every engine.
    pub steps: u64,
}
