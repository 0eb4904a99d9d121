//! The runtime for tests, which never go back in time.

use super::{Crash, History, Instance, Output, ProcessInput, Program, Runtime};
use netsplit_sim::NodeId;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Keeps only the live processes, so its memory doesn't grow with the run. It serves one world at a time, and
/// that world must not be forked.
pub struct Forward {
    program: Program,
    instances: RefCell<BTreeMap<NodeId, (Instance, History)>>,
}

impl Forward {
    pub fn new(program: Program) -> Self {
        Forward { program, instances: RefCell::default() }
    }
}

impl Runtime for Forward {
    fn apply(&self, node: NodeId, history: &mut History, input: &ProcessInput) -> Result<Output, Crash> {
        let mut instances = self.instances.borrow_mut();
        let (instance, known) = instances.entry(node).or_default();
        assert!(
            history.is_empty() || known.hash == history.hash,
            "a world that is forked needs a `Rewindable` runtime"
        );
        known.clone_from(history);
        known.push(input);
        instance.apply(&self.program, input, history.is_empty())
    }
}
