//! Finds real-time violations: a transaction that ended before another began, yet must be ordered after it.
//!
//! Only cycles with a single real-time edge need to be considered. If a cycle has two such edges, the source
//! of one always ends before the target of the other begins, which gives a shorter cycle (Peter Fishburn,
//! *Intransitive Indifference with Unequal Indifference Intervals*, 1970).

use super::History;
use crate::slices::{pause, pause_sometimes};
use netsplit_kit::transactions::{Anomaly, Dependency, Edge, Graph, Phenomenon};

/// Returns the shortest cycle that is closed by a real-time edge. If both ends of that edge belong to the
/// same client, it is reported as process order.
pub async fn time_cycle(history: &History, graph: &Graph) -> Option<Anomaly> {
    let count = history.transactions.len() + 1;
    let mut after = vec![Vec::new(); count];
    let mut before = vec![Vec::new(); count];
    for edge in graph.edges() {
        after[edge.from as usize].push(edge);
        before[edge.to as usize].push(edge.from as usize);
    }
    pause().await;
    let earliest = earliest(history, &before);
    let mut best: Option<Vec<&Edge>> = None;
    let mut visited = vec![0; count];
    for (start, transaction) in (1..).zip(&history.transactions) {
        pause_sometimes(start).await;
        let edges_max = best.as_ref().map_or(usize::MAX, |best| best.len() - 1);
        if edges_max == 0 {
            break;
        }
        if earliest[start] < transaction.invoked {
            let search = Search { history, after: &after, earliest: &earliest, start, edges_max };
            best = search.find(&mut visited).or(best);
        }
    }
    let path = best?;
    let from = path.last()?.to;
    let to = path.first()?.from;
    let process = |number: u32| history.transactions[number as usize - 1].process;
    let (phenomenon, how) = if process(from) == process(to) {
        (Phenomenon::Process, Dependency::Process)
    } else {
        (Phenomenon::RealTime, Dependency::RealTime)
    };
    let closing = Edge { from, to, how, key: String::new() };
    Some(Anomaly { phenomenon, cycle: path.into_iter().cloned().chain([closing]).collect() })
}

/// Returns, for each transaction, the earliest time at which it or any transaction that depends on it ends.
fn earliest(history: &History, before: &[Vec<usize>]) -> Vec<u64> {
    let mut earliest = vec![u64::MAX; before.len()];
    let ends = history.transactions.iter().map(|transaction| transaction.completed);
    let mut by_end: Vec<(u64, usize)> = ends.zip(1..).collect();
    by_end.sort_unstable();
    for (end, number) in by_end.into_iter().filter(|(end, _)| *end != u64::MAX) {
        let mut open = vec![number];
        while let Some(number) = open.pop() {
            if earliest[number] == u64::MAX {
                earliest[number] = end;
                open.extend(&before[number]);
            }
        }
    }
    earliest
}

/// A search for a transaction that depends on `start` but ended before `start` began.
struct Search<'a> {
    history: &'a History,
    after: &'a [Vec<&'a Edge>],
    earliest: &'a [u64],
    start: usize,
    edges_max: usize,
}

impl<'a> Search<'a> {
    /// Returns the shortest path from `start` to a dependent transaction that ended before `start` began.
    /// `visited` records which search last visited each transaction.
    fn find(&self, visited: &mut [usize]) -> Option<Vec<&'a Edge>> {
        let began = self.history.transactions[self.start - 1].invoked;
        let mut reached: Vec<Visit> = Vec::new();
        let mut number = self.start;
        let mut edges = 0;
        let mut next = 0;
        while edges < self.edges_max {
            for edge in &self.after[number] {
                let to = edge.to as usize;
                if visited[to] != self.start && self.earliest[to] < began {
                    visited[to] = self.start;
                    reached.push(Visit { edge, depth: edges + 1, parent: next });
                    if self.history.transactions[to - 1].completed < began {
                        return Some(path(&reached));
                    }
                }
            }
            let visit = reached.get(next)?;
            number = visit.edge.to as usize;
            edges = visit.depth;
            next += 1;
        }
        None
    }
}

/// An entry of the breadth-first queue.
struct Visit<'a> {
    edge: &'a Edge,
    depth: usize,
    /// The parent's position in the queue, counted from 1, or 0 for the start.
    parent: usize,
}

/// Returns the path to the last entry of `reached`.
fn path<'a>(reached: &[Visit<'a>]) -> Vec<&'a Edge> {
    let mut path = Vec::new();
    let mut at = reached.len();
    while at > 0 {
        path.push(reached[at - 1].edge);
        at = reached[at - 1].parent;
    }
    path.reverse();
    path
}
