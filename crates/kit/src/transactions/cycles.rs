//! Defines phenomena as cycle patterns, and finds the shortest cycle for each pattern.

use super::components::Components;
use super::graph::Arrow;
use super::{Anomaly, Dependency, Edge, Graph, Phenomenon};

/// The shape of a cycle that exhibits a phenomenon.
struct Pattern {
    phenomenon: Phenomenon,
    /// The kind of dependency that the cycle must contain. The search starts from each edge of this kind.
    mark: Dependency,
    turns: Turns,
}

/// A constraint on the anti-dependencies in a cycle.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Turns {
    /// Any number of anti-dependencies.
    Any,
    /// Exactly one anti-dependency.
    One,
    /// No two consecutive anti-dependencies.
    Apart,
    /// Two consecutive anti-dependencies, one of which is the search's starting edge.
    Together,
}

/// After examining this many arrows, the search for a pattern settles for the best cycle so far. The search
/// starts from every edge in turn, so without a limit it could take quadratic time on a large graph.
const ARROWS_MAX: usize = 3_000_000;

/// The patterns, most severe first. A cycle that matches one pattern also matches the later patterns, except
/// that it may lack their required `mark`.
const PATTERNS: [Pattern; 8] = [
    // Only write dependencies.
    Pattern { phenomenon: Phenomenon::G0, mark: Dependency::WriteWrite, turns: Turns::Any },
    // Only write and read dependencies.
    Pattern { phenomenon: Phenomenon::G1c, mark: Dependency::WriteRead, turns: Turns::Any },
    // Two transactions read `x` and then both write it, so one write is lost (Berenson, P4).
    Pattern { phenomenon: Phenomenon::LostUpdate, mark: Dependency::ReadWrite, turns: Turns::Any },
    // A single transaction missed a write.
    Pattern { phenomenon: Phenomenon::GSingle, mark: Dependency::ReadWrite, turns: Turns::One },
    // The cycle has no two consecutive anti-dependencies, so snapshot isolation forbids it: every cycle that
    // this level allows has such a pair (Cerone and Gotsman).
    Pattern { phenomenon: Phenomenon::GNonadjacent, mark: Dependency::ReadWrite, turns: Turns::Apart },
    // The remaining case: the cycle has two consecutive anti-dependencies.
    Pattern { phenomenon: Phenomenon::G2Item, mark: Dependency::ReadWrite, turns: Turns::Together },
    Pattern { phenomenon: Phenomenon::Process, mark: Dependency::Process, turns: Turns::Any },
    Pattern { phenomenon: Phenomenon::RealTime, mark: Dependency::RealTime, turns: Turns::Any },
];

impl Pattern {
    /// Returns whether a cycle that contains `first` may continue with `next`.
    fn allows(&self, first: &Edge, next: &Edge) -> bool {
        match self.phenomenon {
            Phenomenon::LostUpdate => next.how != Dependency::WriteRead && next.key == first.key,
            _ => true,
        }
    }

    /// Returns the new value of `used` after following an edge of kind `how`, or `None` if the edge can't be
    /// followed. `used` is true while anti-dependencies are forbidden.
    fn step(&self, used: bool, how: Dependency) -> Option<bool> {
        let turn = how == Dependency::ReadWrite;
        match self.turns {
            Turns::Any | Turns::Together => Some(false),
            Turns::One => (!(used && turn)).then_some(used || turn),
            Turns::Apart => (!(used && turn)).then_some(turn),
        }
    }

    /// Returns whether a cycle may start with a dependency of kind `first` and end with one of kind `last`.
    fn ends(&self, first: Dependency, last: Dependency) -> bool {
        let both = first == Dependency::ReadWrite && last == Dependency::ReadWrite;
        match self.turns {
            Turns::Any | Turns::One => true,
            Turns::Apart => !both,
            Turns::Together => both,
        }
    }
}

/// An entry in the search queue: a transaction, whether an anti-dependency is forbidden next, and the entry
/// and edge that led here.
struct Reached<'a> {
    place: u32,
    used: bool,
    before: usize,
    by: &'a Edge,
}

/// Classifies a cycle as the phenomenon that it exhibits.
fn shown_by(cycle: &[Edge]) -> Phenomenon {
    let has = |how| cycle.iter().any(|edge| edge.how == how);
    let turn = |edge: &Edge| edge.how == Dependency::ReadWrite;
    let next = cycle.iter().cycle().skip(1);
    match cycle.iter().filter(|edge| turn(edge)).count() {
        _ if has(Dependency::RealTime) => Phenomenon::RealTime,
        _ if has(Dependency::Process) => Phenomenon::Process,
        0 if has(Dependency::WriteRead) => Phenomenon::G1c,
        0 => Phenomenon::G0,
        // All the transactions wrote the same object. This includes the case in which two transactions each
        // missed the other's write, regardless of which wrote last.
        _ if !has(Dependency::WriteRead) && cycle.iter().all(|edge| edge.key == cycle[0].key) => {
            Phenomenon::LostUpdate
        }
        1 => Phenomenon::GSingle,
        _ if cycle.iter().zip(next).any(|(edge, next)| turn(edge) && turn(next)) => Phenomenon::G2Item,
        _ => Phenomenon::GNonadjacent,
    }
}

impl Graph {
    /// Returns the phenomena in the graph, most severe first, each with its shortest cycle. A milder
    /// phenomenon may be omitted if a shorter cycle exhibits a more severe one. In a very large graph, a
    /// cycle might not be the shortest, and a cycle with anti-dependencies might be missed.
    pub fn phenomena(&self) -> Vec<Anomaly> {
        let all = Components::new(&self.arrows, Dependency::RealTime, false);
        let any = (0..).zip(&self.arrows).any(|(from, arrows)| arrows.iter().any(|to| all.closed(from, to)));
        if any { PATTERNS.iter().filter_map(|pattern| self.shortest(pattern)).collect() } else { Vec::new() }
    }

    /// Returns the most severe anomaly whose cycle contains `edge`. Call this after each
    /// [`Graph::add_dependency`] to find out whether the new edge closed a cycle.
    pub fn closed_by(&self, edge: &Edge) -> Option<Anomaly> {
        let from = self.place(edge.from)?;
        let to = self.place(edge.to)?;
        if from == to || self.arrows[to as usize].is_empty() {
            return None;
        }
        let mut seen = vec![0; 2 * self.arrows.len()];
        let mut search = |stamp, pattern: &Pattern| {
            let inside = |_: &Arrow| true;
            let search =
                Way { graph: self, pattern, first: edge, ends: (from, to), most: usize::MAX, inside };
            search.find(&mut seen, stamp, &mut 0)
        };
        // Usually there is no cycle at all, so try the most permissive pattern first.
        search(1, &PATTERNS[PATTERNS.len() - 1])?;
        (2..).zip(&PATTERNS).find_map(|(stamp, pattern)| {
            // A cycle with anti-dependencies that matched no earlier pattern must have two in a row
            // somewhere.
            let turns = if pattern.turns == Turns::Together { Turns::Any } else { pattern.turns };
            let cycle = search(stamp, &Pattern { turns, ..*pattern })?;
            Some(Anomaly { phenomenon: shown_by(&cycle), cycle })
        })
    }

    /// Finds the shortest cycle that matches `pattern`.
    fn shortest(&self, pattern: &Pattern) -> Option<Anomaly> {
        let apart = matches!(pattern.turns, Turns::One | Turns::Apart);
        let components = Components::new(&self.arrows, pattern.mark, apart);
        let mut seen = vec![0; 2 * self.arrows.len()];
        let mut best: Option<Vec<Edge>> = None;
        let mut looked = 0;
        let marks =
            (0..).zip(&self.arrows).flat_map(|(from, arrows)| arrows.iter().map(move |to| (from, to)));
        let marks = marks.filter(|(from, to)| to.edge.how == pattern.mark && components.closed(*from, to));
        for (stamp, (from, mark)) in (1..).zip(marks) {
            let most = best.as_ref().map_or(usize::MAX, |best| best.len() - 1);
            if most < 2 || looked > ARROWS_MAX {
                break;
            }
            let component = components.at(mark.to, pattern.mark);
            let inside = |arrow: &Arrow| components.at(arrow.to, arrow.edge.how) == component;
            let way = Way { graph: self, pattern, first: &mark.edge, ends: (from, mark.to), most, inside };
            let found = way.find(&mut seen, stamp, &mut looked);
            best = found.filter(|cycle| shown_by(cycle) == pattern.phenomenon).or(best);
        }
        best.map(|cycle| Anomaly { phenomenon: pattern.phenomenon, cycle })
    }
}

/// A breadth-first search for a path that closes a cycle with the edge `first`.
struct Way<'a, F> {
    graph: &'a Graph,
    pattern: &'a Pattern,
    first: &'a Edge,
    /// The indices of the source and target of `first`.
    ends: (u32, u32),
    /// The maximum number of edges in the cycle.
    most: usize,
    /// A predicate that selects the arrows worth following.
    inside: F,
}

impl<F: Fn(&Arrow) -> bool> Way<'_, F> {
    /// Finds the shortest cycle that starts with `first`. `seen` holds the stamp of the last search to visit
    /// each state, and `looked` counts the arrows examined.
    fn find(&self, seen: &mut [u32], stamp: u32, looked: &mut usize) -> Option<Vec<Edge>> {
        let Way { pattern, first, ends, .. } = self;
        if first.how > pattern.mark || !pattern.allows(first, first) {
            return None;
        }
        let used = pattern.step(false, first.how)?;
        let mut reached = vec![Reached { place: ends.1, used, before: 0, by: first }];
        // The path length at the current level, and the index in `reached` at which that level ends.
        let mut edges = 1;
        let mut level = 1;
        let mut next = 0;
        while next < reached.len() && edges < self.most {
            let place = reached[next].place;
            let used = reached[next].used;
            for arrow in self.graph.arrows[place as usize].iter() {
                *looked += 1;
                let by = &arrow.edge;
                let how = arrow.edge.how;
                if how > pattern.mark || !pattern.allows(first, by) {
                    continue;
                }
                let Some(used) = pattern.step(used, how) else { continue };
                if arrow.to == ends.0 {
                    if pattern.ends(first.how, how) {
                        return cycle(&reached, next, by);
                    }
                    continue;
                }
                let state = 2 * arrow.to as usize + usize::from(used);
                if seen[state] != stamp && (self.inside)(arrow) {
                    seen[state] = stamp;
                    reached.push(Reached { place: arrow.to, used, before: next, by });
                }
            }
            next += 1;
            if next == level {
                edges += 1;
                level = reached.len();
            }
        }
        None
    }
}

/// Reconstructs the path to entry `at` and appends `last`. Returns `None` if the cycle visits a transaction
/// twice.
fn cycle(reached: &[Reached<'_>], mut at: usize, last: &Edge) -> Option<Vec<Edge>> {
    let mut cycle = vec![last.clone()];
    while at != 0 {
        cycle.push(reached[at].by.clone());
        at = reached[at].before;
    }
    cycle.push(reached[0].by.clone());
    cycle.reverse();
    let twice = |(i, edge): (usize, &Edge)| cycle[..i].iter().any(|other| other.from == edge.from);
    (!cycle.iter().enumerate().any(twice)).then_some(cycle)
}
