//! Phenomena as cycles, and the search for the shortest of each.

use super::components::Components;
use super::graph::Arrow;
use super::{Anomaly, Dependency, Edge, Graph, Phenomenon};

/// What a cycle is made of that shows a phenomenon.
struct Pattern {
    phenomenon: Phenomenon,
    /// The kind of dependency that it cannot do without: each cycle is looked for from one of these.
    mark: Dependency,
    turns: Turns,
}

/// Which anti-dependencies a cycle may have.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Turns {
    /// Any.
    Any,
    /// One.
    One,
    /// No two in a row.
    Apart,
    /// Two in a row, the first of which is where the search begins.
    Together,
}

/// After this number of arrows, the search for a pattern settles for the best cycle that it has. It starts from every edge in turn,
/// which could otherwise take the square of a large graph's size.
const ARROWS_MAX: usize = 3_000_000;

/// The most severe first. But for its mark, a cycle fits each pattern below the first that it fits.
const PATTERNS: [Pattern; 8] = [
    // Nothing but writes.
    Pattern { phenomenon: Phenomenon::G0, mark: Dependency::WriteWrite, turns: Turns::Any },
    // Writes, and reads of them.
    Pattern { phenomenon: Phenomenon::G1c, mark: Dependency::WriteRead, turns: Turns::Any },
    // Two read `x`, then both write it, and one of the writes is lost (Berenson, P4).
    Pattern { phenomenon: Phenomenon::LostUpdate, mark: Dependency::ReadWrite, turns: Turns::Any },
    // A single transaction missed a write.
    Pattern { phenomenon: Phenomenon::GSingle, mark: Dependency::ReadWrite, turns: Turns::One },
    // Never two missed writes in a row, as every cycle under snapshot isolation has them (Cerone and Gotsman).
    Pattern { phenomenon: Phenomenon::GNonadjacent, mark: Dependency::ReadWrite, turns: Turns::Apart },
    // What is left: somewhere two missed writes in a row.
    Pattern { phenomenon: Phenomenon::G2Item, mark: Dependency::ReadWrite, turns: Turns::Together },
    Pattern { phenomenon: Phenomenon::Process, mark: Dependency::Process, turns: Turns::Any },
    Pattern { phenomenon: Phenomenon::RealTime, mark: Dependency::RealTime, turns: Turns::Any },
];

impl Pattern {
    /// Whether a cycle on which `first` lies may go on by `next`.
    fn allows(&self, first: &Edge, next: &Edge) -> bool {
        match self.phenomenon {
            Phenomenon::LostUpdate => next.how != Dependency::WriteRead && next.key == first.key,
            _ => true,
        }
    }

    /// Where anti-dependencies are counted: whether one more may follow, and whether the next may then.
    fn step(&self, used: bool, how: Dependency) -> Option<bool> {
        let turn = how == Dependency::ReadWrite;
        match self.turns {
            Turns::Any | Turns::Together => Some(false),
            Turns::One => (!(used && turn)).then_some(used || turn),
            Turns::Apart => (!(used && turn)).then_some(turn),
        }
    }

    /// Whether a cycle may begin with one and end with the other.
    fn ends(&self, first: Dependency, last: Dependency) -> bool {
        let both = first == Dependency::ReadWrite && last == Dependency::ReadWrite;
        match self.turns {
            Turns::Any | Turns::One => true,
            Turns::Apart => !both,
            Turns::Together => both,
        }
    }
}

/// A place that the search has come to: from which entry of the list, by what, and whether anti-dependencies are used up.
struct Reached<'a> {
    place: u32,
    used: bool,
    before: usize,
    by: &'a Edge,
}

/// The phenomenon that a cycle shows.
fn shown_by(cycle: &[Edge]) -> Phenomenon {
    let has = |how| cycle.iter().any(|edge| edge.how == how);
    let turn = |edge: &Edge| edge.how == Dependency::ReadWrite;
    let next = cycle.iter().cycle().skip(1);
    match cycle.iter().filter(|edge| turn(edge)).count() {
        _ if has(Dependency::RealTime) => Phenomenon::RealTime,
        _ if has(Dependency::Process) => Phenomenon::Process,
        0 if has(Dependency::WriteRead) => Phenomenon::G1c,
        0 => Phenomenon::G0,
        // All wrote the same object. Two that each missed the other's write are one of these, whichever came last.
        _ if !has(Dependency::WriteRead) && cycle.iter().all(|edge| edge.key == cycle[0].key) => {
            Phenomenon::LostUpdate
        }
        1 => Phenomenon::GSingle,
        _ if cycle.iter().zip(next).any(|(edge, next)| turn(edge) && turn(next)) => Phenomenon::G2Item,
        _ => Phenomenon::GNonadjacent,
    }
}

impl Graph {
    /// The phenomena that it shows, each with its shortest cycle, the most severe first. A milder one may be left out
    /// where the short way round shows a more severe one. In a very large graph, a cycle might not be the shortest, and one
    /// with anti-dependencies might be missed.
    pub fn phenomena(&self) -> Vec<Anomaly> {
        let all = Components::new(&self.arrows, Dependency::RealTime, false);
        let any = (0..).zip(&self.arrows).any(|(from, arrows)| arrows.iter().any(|to| all.closed(from, to)));
        if any { PATTERNS.iter().filter_map(|pattern| self.shortest(pattern)).collect() } else { Vec::new() }
    }

    /// The most severe phenomenon of which this edge is a part: after each [`Graph::add_dependency`], what it has just closed.
    pub fn closed_by(&self, edge: &Edge) -> Option<Anomaly> {
        let (from, to) = (self.place(edge.from)?, self.place(edge.to)?);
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
        // Usually no way leads back at all.
        search(1, &PATTERNS[PATTERNS.len() - 1])?;
        (2..).zip(&PATTERNS).find_map(|(stamp, pattern)| {
            // Whatever has anti-dependencies and fits nothing above has two of them in a row somewhere.
            let turns = if pattern.turns == Turns::Together { Turns::Any } else { pattern.turns };
            let cycle = search(stamp, &Pattern { turns, ..*pattern })?;
            Some(Anomaly { phenomenon: shown_by(&cycle), cycle })
        })
    }

    /// The shortest cycle of a pattern.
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

/// The search for a way back, breadth first.
struct Way<'a, F> {
    graph: &'a Graph,
    pattern: &'a Pattern,
    first: &'a Edge,
    /// The places of that edge's ends.
    ends: (u32, u32),
    /// How many edges the cycle may have.
    most: usize,
    /// Where it is worth while to look.
    inside: F,
}

impl<F: Fn(&Arrow) -> bool> Way<'_, F> {
    /// The shortest cycle that begins with the first edge. `seen` says by which search each place was last come to,
    /// and `looked` counts arrows.
    fn find(&self, seen: &mut [u32], stamp: u32, looked: &mut usize) -> Option<Vec<Edge>> {
        let Way { pattern, first, ends, .. } = self;
        if first.how > pattern.mark || !pattern.allows(first, first) {
            return None;
        }
        let used = pattern.step(false, first.how)?;
        let mut reached = vec![Reached { place: ends.1, used, before: 0, by: first }];
        // How many edges lead to what is being looked at, and where in the list those end that have as many.
        let (mut edges, mut level) = (1, 1);
        let mut next = 0;
        while next < reached.len() && edges < self.most {
            let (place, used) = (reached[next].place, reached[next].used);
            for arrow in self.graph.arrows[place as usize].iter() {
                *looked += 1;
                let (by, how) = (&arrow.edge, arrow.edge.how);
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
                (edges, level) = (edges + 1, reached.len());
            }
        }
        None
    }
}

/// The way to an entry and one edge further, if it passes no transaction twice.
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
