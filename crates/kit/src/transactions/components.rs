//! Which transactions lie on cycles at all, so that the search for a short one looks nowhere else.

use super::Dependency;
use super::graph::Arrow;
use std::rc::Rc;

/// The strongly connected components of a graph, by Robert Tarjan's algorithm (*Depth-First Search and Linear Graph
/// Algorithms*, 1972), without recursion, since a run may be long.
///
/// Where no two anti-dependencies may follow each other, a transaction counts as two: come upon by one, and otherwise.
pub struct Components {
    apart: bool,
    /// By place, twice: the number of the component.
    of: Vec<u32>,
}

/// Not looked at yet.
const NEW: u32 = u32::MAX;

/// A transaction on the way that is being followed.
struct Step {
    state: usize,
    /// When it was first seen.
    number: u32,
    /// Its next arrow.
    next: usize,
}

impl Components {
    /// The components when only dependencies up to `most` are followed, `apart`: never two anti-dependencies in a row.
    pub fn new(arrows: &[Rc<Vec<Arrow>>], most: Dependency, apart: bool) -> Self {
        let mut search = Search {
            found: Components { apart, of: vec![NEW; 2 * arrows.len()] },
            most,
            low: vec![NEW; 2 * arrows.len()],
            open: Vec::new(),
            seen: 0,
        };
        for state in 0..2 * arrows.len() {
            // Without the rule, the second of each two is never come upon.
            if search.low[state] == NEW && (apart || state.is_multiple_of(2)) {
                search.from(state, arrows);
            }
        }
        search.found
    }

    /// Where one stands who has come to a place by such a dependency.
    fn state(&self, place: u32, how: Dependency) -> usize {
        2 * place as usize + usize::from(self.apart && how == Dependency::ReadWrite)
    }

    /// The component of a place that was come to by such a dependency.
    pub fn at(&self, place: u32, how: Dependency) -> u32 {
        self.of[self.state(place, how)]
    }

    /// Whether this arrow lies on a cycle. Where anti-dependencies are kept apart, it must be one.
    pub fn closed(&self, from: u32, arrow: &Arrow) -> bool {
        self.at(from, Dependency::WriteWrite) == self.at(arrow.to, arrow.edge.how)
    }
}

struct Search {
    found: Components,
    most: Dependency,
    /// The earliest that can be come back to from each, as far as is known.
    low: Vec<u32>,
    /// What has been seen and belongs to no component yet.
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
            let (state, number) = (*state, *number);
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

    /// Everything since `first` is one component.
    fn close(&mut self, first: usize, number: u32) {
        while let Some(state) = self.open.pop() {
            self.found.of[state] = number;
            if state == first {
                break;
            }
        }
    }
}
