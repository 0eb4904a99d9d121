//! Where a program's processes live.
//!
//! The simulator copies nodes freely, and a process is far too large for that. So a node holds only its
//! [`History`], and asks the runtime what a process with that history does next.

mod forward;
mod rewindable;

pub use forward::Forward;
pub use netsplit_wasi::Output;
pub use rewindable::Rewindable;
pub(crate) use rewindable::Usage;

use netsplit_sim::{Health, Micros, NodeId};
use netsplit_text::t;
use netsplit_wasi::{Environment, Executable, Fault, Process, Snapshot};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;
use twox_hash::XxHash64;

pub trait Runtime {
    /// Gives `input` to the process of `node`, which has had the inputs of `history`.
    ///
    /// # Errors
    /// Fails if the process can't start, or has ended.
    fn apply(&self, node: NodeId, history: &mut History, input: &ProcessInput) -> Result<Output, Crash>;

    /// Returns `Some` if the processes run by themselves, rather than only during [`Runtime::apply`].
    fn real_time(&self) -> Option<&dyn RealTime> {
        None
    }
}

/// Keeps the simulator in step with processes that run in real time.
pub trait RealTime {
    /// Waits for output, but no longer than `until`. Returns the time, and the nodes that have output to collect.
    fn wait(&self, until: Micros) -> (Micros, Vec<NodeId>);

    /// How far simulated time has fallen behind real time, because the machine couldn't keep up.
    fn lag(&self) -> Micros;

    /// Kills, pauses or resumes a process.
    fn set_health(&self, node: NodeId, health: Health);
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessInput {
    /// Starts a new process, with the files of the previous one.
    Spawn { seed: u64 },
    /// Lets the process run, with or without a new line to read.
    Step { now: Micros, line: Option<Rc<str>> },
}

/// The inputs that a node has had since its disk was empty.
#[derive(Clone, Debug, Default, Serialize)]
pub struct History {
    hash: u64,
    /// Where these inputs have led in the memo of a [`Rewindable`] runtime.
    #[serde(skip)]
    state: Option<Rc<rewindable::State>>,
}

impl History {
    fn is_empty(&self) -> bool {
        self.hash == 0
    }

    /// Empties the history, but keeps the earlier steps in the memo.
    pub(crate) fn wiped(self) -> Self {
        History { hash: 0, ..self }
    }

    pub(crate) fn usage(&self) -> Option<Usage> {
        self.state.as_ref().map(|state| state.usage())
    }

    pub(crate) fn push(&mut self, input: &ProcessInput) {
        let (number, text) = match input {
            ProcessInput::Spawn { seed } => (seed, "spawn"),
            ProcessInput::Step { now, line } => (now, line.as_deref().unwrap_or_default()),
        };
        self.hash = XxHash64::oneshot(XxHash64::oneshot(self.hash, &number.to_le_bytes()), text.as_bytes());
    }
}

/// Why a process can't go on.
#[derive(Clone, Debug)]
pub struct Crash {
    pub message: String,
    /// What the process logged at the end.
    pub log: Vec<String>,
}

impl From<String> for Crash {
    fn from(message: String) -> Self {
        Crash { message, log: Vec::new() }
    }
}

impl From<Fault> for Crash {
    fn from(fault: Fault) -> Self {
        fault.to_string().into()
    }
}

pub(crate) fn too_much_memory(limit_mb: u64) -> String {
    t!(
        "Together, the nodes use more than {size} MB for memory and files, which is too much for the page.",
        size = limit_mb
    )
}

/// A deterministic executable and its command-line arguments.
#[derive(Clone)]
pub struct Program {
    pub executable: Arc<dyn Executable>,
    pub arguments: Vec<String>,
}

/// A node's successive processes, each of which inherits the files.
#[derive(Default)]
struct Instance {
    process: Option<Box<dyn Process>>,
}

impl Instance {
    fn apply(&mut self, program: &Program, input: &ProcessInput, is_first: bool) -> Result<Output, Crash> {
        if is_first {
            self.process = None;
        }
        match (input, &mut self.process) {
            (ProcessInput::Spawn { seed }, process) => {
                let disk = process.take().map_or_default(|old| old.disk());
                let environment = Environment { seed: *seed, disk, arguments: program.arguments.clone() };
                *process = Some(program.executable.spawn(environment)?);
                Ok(Output::default())
            }
            (ProcessInput::Step { now, line }, Some(process)) => process
                .step(*now, line.as_deref())
                .map_err(|fault| Crash { log: process.final_log(), ..fault.into() }),
            (ProcessInput::Step { .. }, None) => Ok(Output::default()),
        }
    }

    /// Applies an input that has succeeded before, however long it takes now.
    fn repeat(&mut self, program: &Program, input: &ProcessInput, is_first: bool) -> Result<Output, Crash> {
        match (input, &mut self.process) {
            (ProcessInput::Step { now, line }, Some(process)) if !is_first => {
                Ok(process.repeat_step(*now, line.as_deref())?)
            }
            _ => self.apply(program, input, is_first),
        }
    }

    fn restore(&mut self, program: &Program, snapshot: &dyn Snapshot) -> Result<(), Fault> {
        let process =
            self.process.take().map_or_else(|| program.executable.spawn(Environment::default()), Ok)?;
        self.process.insert(process).restore(snapshot)
    }

    fn memory_bytes(&self) -> u64 {
        self.process.as_ref().map_or(0, |process| process.memory_bytes())
    }
}
