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
    let mut met = vec![0; count];
    for (start, transaction) in (1..).zip(&history.transactions) {
        pause_sometimes(start).await;
        let most = best.as_ref().map_or(usize::MAX, |best| best.len() - 1);
        if most == 0 {
            break;
        }
        if earliest[start] < transaction.invoked {
            let search = Search { history, after: &after, earliest: &earliest, start, most };
            best = search.find(&mut met).or(best);
        }
    }
    let way = best?;
    let from = way.last()?.to;
    let to = way.first()?.from;
    let process = |number: u32| history.transactions[number as usize - 1].process;
    let (phenomenon, how) = if process(from) == process(to) {
        (Phenomenon::Process, Dependency::Process)
    } else {
        (Phenomenon::RealTime, Dependency::RealTime)
    };
    let closing = Edge { from, to, how, key: String::new() };
    Some(Anomaly { phenomenon, cycle: way.into_iter().cloned().chain([closing]).collect() })
}

/// Returns, for each transaction, the earliest time at which it or any transaction that depends on it ends.
fn earliest(history: &History, before: &[Vec<usize>]) -> Vec<u64> {
    let mut earliest = vec![u64::MAX; before.len()];
    let mut by_end: Vec<(u64, usize)> = history
        .transactions
        .iter()
        .zip(1..)
        .map(|(transaction, number)| (transaction.completed, number))
        .collect();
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
    /// The maximum number of edges in the path.
    most: usize,
}

impl<'a> Search<'a> {
    /// Returns the shortest path from `start` to a dependent transaction that ended before `start` began.
    /// `met` records which search last visited each transaction.
    fn find(&self, met: &mut [usize]) -> Option<Vec<&'a Edge>> {
        let began = self.history.transactions[self.start - 1].invoked;
        // The breadth-first queue. Each entry holds the path length, the last edge and the position of the
        // parent entry.
        let mut reached: Vec<(usize, &Edge, usize)> = Vec::new();
        let mut number = self.start;
        let mut edges = 0;
        let mut next = 0;
        while edges < self.most {
            for edge in &self.after[number] {
                let to = edge.to as usize;
                if met[to] != self.start && self.earliest[to] < began {
                    met[to] = self.start;
                    reached.push((edges + 1, *edge, next));
                    if self.history.transactions[to - 1].completed < began {
                        return Some(way(&reached));
                    }
                }
            }
            let (far, edge, _) = reached.get(next)?;
            number = edge.to as usize;
            edges = *far;
            next = next + 1;
        }
        None
    }
}

/// Returns the path to the last entry of `reached`. Each entry refers to its parent by 1-based position, with
/// 0 for the start.
fn way<'a>(reached: &[(usize, &'a Edge, usize)]) -> Vec<&'a Edge> {
    let mut way = Vec::new();
    let mut at = reached.len();
    while at > 0 {
        let (_, edge, before) = reached[at - 1];
        way.push(edge);
        at = before;
    }
    way.reverse();
    way
}
