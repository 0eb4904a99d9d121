//! The tree of all the steps that processes have taken. A world owns the path to each of its nodes' states, so a
//! branch is freed along with its last world.

use crate::cluster::Server;
use crate::runtime::{Crash, Output, ProcessInput};
use netsplit_wasi::Snapshot;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// The work that a step and the start of a process take, apart from the program's own fuel.
const STEP_WORK: u64 = 50_000;
const SPAWN_WORK: u64 = 5_000_000;
/// The fuel that a program can use in every step, indefinitely. It takes about 50 ms.
const SUSTAINED_FUEL: u64 = 50_000_000;
/// Typical sizes without the text. They are constants so that every machine counts the same.
const STEP_BYTES: u64 = 240;
const LINE_BYTES: u64 = 24;
/// A node shows only the beginning of a line, and Maelstrom's library logs every message in full.
const LOG_LINE_BYTES_MAX: usize = 400;

/// What a node has cost so far. This depends only on its inputs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Usage {
    pub memo_bytes: u64,
    /// The size of its latest process and its files.
    pub memory_bytes: u64,
    /// A leaky bucket of fuel.
    pub excess_fuel: u64,
    /// The work that it takes to repeat all steps since the disk was empty.
    pub work: u64,
}

pub struct Step {
    pub input: ProcessInput,
    /// Whether the node starts with an empty disk, so that earlier steps don't matter.
    pub is_first: bool,
    pub output: Result<Output, Crash>,
    usage: Usage,
}

/// A process after some inputs.
#[derive(Default)]
pub struct State {
    origin: Option<(Rc<State>, Rc<Step>)>,
    /// These steps outlive their states, because the simulator tries a handler on a copy if the disk has stalled.
    next: RefCell<Vec<(Rc<Step>, Weak<State>)>>,
    pub(super) checkpoint: RefCell<Option<Rc<dyn Snapshot>>>,
}

impl State {
    pub fn usage(&self) -> Usage {
        self.last_step().map_or_default(|step| step.usage)
    }

    pub(super) fn last_step(&self) -> Option<&Step> {
        self.origin.as_ref().map(|(_, step)| &**step)
    }

    pub(super) fn output(&self) -> Result<Output, Crash> {
        self.last_step().map_or_else(|| Ok(Output::default()), |step| step.output.clone())
    }

    /// The state before the last step, if that had any influence on this one.
    pub(super) fn previous(&self) -> Option<&Rc<State>> {
        self.origin.as_ref().filter(|(_, step)| !step.is_first).map(|(state, _)| state)
    }

    /// This state and all the previous ones.
    pub(super) fn lineage(self: &Rc<Self>) -> impl Iterator<Item = &Rc<State>> {
        std::iter::successors(Some(self), |state| state.previous())
    }

    pub(super) fn work_since(&self, earlier: Option<&Rc<State>>) -> u64 {
        self.usage().work - earlier.map_or(0, |state| state.usage().work)
    }

    pub(super) fn has_checkpoint(&self) -> bool {
        self.checkpoint.borrow().is_some()
    }

    /// Returns the state after `input`, if that step is known.
    pub(super) fn after(self: &Rc<Self>, input: &ProcessInput, is_first: bool) -> Option<Rc<State>> {
        let mut next = self.next.borrow_mut();
        let (step, known) =
            next.iter_mut().find(|(step, _)| step.is_first == is_first && step.input == *input)?;
        let state = known.upgrade().unwrap_or_else(|| self.child(step));
        *known = Rc::downgrade(&state);
        Some(state)
    }

    /// Adds a step, and returns the state after it.
    pub(super) fn record(
        self: &Rc<Self>,
        input: &ProcessInput,
        is_first: bool,
        mut output: Result<Output, Crash>,
        memory_bytes: u64,
    ) -> Rc<State> {
        let (fuel, output_bytes) = output.as_mut().map_or((0, 0), |output| (output.steps, compact(output)));
        let (overhead, input_bytes) = match input {
            ProcessInput::Spawn { .. } => (SPAWN_WORK, 0),
            ProcessInput::Step { line, .. } => (STEP_WORK, line.as_deref().map_or(0, str::len) as u64),
        };
        let before = self.usage();
        let usage = Usage {
            memo_bytes: before.memo_bytes + STEP_BYTES + input_bytes + output_bytes,
            memory_bytes,
            excess_fuel: (before.excess_fuel + fuel).saturating_sub(SUSTAINED_FUEL),
            work: overhead + fuel + if is_first { 0 } else { before.work },
        };
        let step = Rc::new(Step { input: input.clone(), is_first, output, usage });
        let state = self.child(&step);
        let mut next = self.next.borrow_mut();
        next.reserve_exact(1);
        next.push((step, Rc::downgrade(&state)));
        state
    }

    fn child(self: &Rc<Self>, step: &Rc<Step>) -> Rc<State> {
        let origin = Some((self.clone(), step.clone()));
        Rc::new(State { origin, next: RefCell::default(), checkpoint: RefCell::default() })
    }
}

/// Frees what no node looks at, and returns the size of the rest.
fn compact(output: &mut Output) -> u64 {
    for line in &mut output.log {
        line.truncate(line.floor_char_boundary(LOG_LINE_BYTES_MAX));
    }
    Server::drop_unseen_lines(&mut output.log);
    // A clone has no spare capacity.
    *output = Output::clone(output);
    output.lines.iter().chain(&output.log).map(|line| LINE_BYTES + line.len() as u64).sum()
}

impl Drop for State {
    /// Dropping a long path recursively would overflow the stack.
    fn drop(&mut self) {
        while let Some(mut parent) = self.origin.take().and_then(|(parent, _)| Rc::into_inner(parent)) {
            self.origin = parent.origin.take();
        }
    }
}

impl std::fmt::Debug for State {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.usage().fmt(f)
    }
}
