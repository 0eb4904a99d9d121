//! Finds the transactions that lie on a cycle, so that the search for the shortest cycle can skip the rest.

use super::Dependency;
use super::graph::Arrow;
use std::rc::Rc;

/// The strongly connected components of a graph, computed with Robert Tarjan's algorithm (*Depth-First Search
/// and Linear Graph Algorithms*, 1972). The implementation is iterative because a run can be long.
///
/// When consecutive anti-dependencies are forbidden, each transaction has two states: reached through an
/// anti-dependency, and reached through any other edge.
pub struct Components {
    apart: bool,
    /// The component number of each state. There are two states per transaction.
    of: Vec<u32>,
}

/// Marks a state that hasn't been visited or assigned a component yet.
const NEW: u32 = u32::MAX;

/// A stack frame of the depth-first search.
struct Step {
    state: usize,
    /// The state's discovery index.
    number: u32,
    /// The index of the next outgoing arrow to follow.
    next: usize,
}

impl Components {
    /// Computes the components, following only dependencies up to `most`. If `apart` is set, a path must not
    /// contain two consecutive anti-dependencies.
    pub fn new(arrows: &[Rc<Vec<Arrow>>], most: Dependency, apart: bool) -> Self {
        let mut search = Search {
            found: Components { apart, of: vec![NEW; 2 * arrows.len()] },
            most,
            low: vec![NEW; 2 * arrows.len()],
            open: Vec::new(),
            seen: 0,
        };
        for state in 0..2 * arrows.len() {
            // Odd states are unreachable unless `apart` is set.
            if search.low[state] == NEW && (apart || state.is_multiple_of(2)) {
                search.from(state, arrows);
            }
        }
        search.found
    }

    /// Returns the state for the transaction at `place` when it is reached through a dependency of kind
    /// `how`.
    fn state(&self, place: u32, how: Dependency) -> usize {
        2 * place as usize + usize::from(self.apart && how == Dependency::ReadWrite)
    }

    /// Returns the component of the transaction at `place` when it is reached through a dependency of kind
    /// `how`.
    pub fn at(&self, place: u32, how: Dependency) -> u32 {
        self.of[self.state(place, how)]
    }

    /// Returns whether `arrow` lies on a cycle. If `apart` is set, `arrow` must be an anti-dependency.
    pub fn closed(&self, from: u32, arrow: &Arrow) -> bool {
        self.at(from, Dependency::WriteWrite) == self.at(arrow.to, arrow.edge.how)
    }
}

struct Search {
    found: Components,
    most: Dependency,
    /// The lowlink of each state: the lowest discovery index known to be reachable from that state.
    low: Vec<u32>,
    /// The stack of visited states that have no component yet.
    open: Vec<usize>,
    seen: u32,
}

impl Search {
    fn enter(&mut self, state: usize) -> Step {
        let number = self.seen;
        self.low[state] = number;
        self.seen += 1;
        self.open.push(state);
        Step { state, number, next: 0 }
    }

    fn from(&mut self, state: usize, arrows: &[Rc<Vec<Arrow>>]) {
        let mut way = vec![self.enter(state)];
        while let Some(Step { state, number, next }) = way.last_mut() {
            let state = *state;
            let number = *number;
            let Some(arrow) = arrows[state / 2].get(*next) else {
                way.pop();
                if self.low[state] == number {
                    self.close(state, number);
                }
                if let Some(before) = way.last() {
                    self.low[before.state] = self.low[before.state].min(self.low[state]);
                }
                continue;
            };
            *next += 1;
            let how = arrow.edge.how;
            let twice = self.found.apart && how == Dependency::ReadWrite && state % 2 == 1;
            if how > self.most || twice {
                continue;
            }
            let to = self.found.state(arrow.to, how);
            if self.low[to] == NEW {
                way.push(self.enter(to));
            } else if self.found.of[to] == NEW {
                self.low[state] = self.low[state].min(self.low[to]);
            }
        }
    }

    /// Pops the stack down to and including `first`, and assigns the popped states to component `number`.
    fn close(&mut self, first: usize, number: u32) {
        while let Some(state) = self.open.pop() {
            self.found.of[state] = number;
            if state == first {
                break;
            }
        }
    }
}
