//! Transactions in an order that time contradicts: one had ended before another began, yet must come after it.
//!
//! One order in time is enough for that. Where a cycle has two, of the intervals between them one always lies before the
//! other (Peter Fishburn, *Intransitive Indifference with Unequal Indifference Intervals*, 1970), which makes a shorter one.

use super::History;
use netsplit_kit::transactions::{Anomaly, Dependency, Edge, Graph, Phenomenon};

/// The shortest cycle that closes by the order in time; the client's own order, if both are the same client's.
pub fn time_cycle(history: &History, graph: &Graph) -> Option<Anomaly> {
    let count = history.transactions.len() + 1;
    let (mut after, mut before) = (vec![Vec::new(); count], vec![Vec::new(); count]);
    for edge in graph.edges() {
        after[edge.from as usize].push(edge);
        before[edge.to as usize].push(edge.from as usize);
    }
    let earliest = earliest(history, &before);
    let mut best: Option<Vec<&Edge>> = None;
    let mut met = vec![0; count];
    for (start, transaction) in (1..).zip(&history.transactions) {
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
    let (from, to) = (way.last()?.to, way.first()?.from);
    let process = |number: u32| history.transactions[number as usize - 1].process;
    let (phenomenon, how) = if process(from) == process(to) {
        (Phenomenon::Process, Dependency::Process)
    } else {
        (Phenomenon::RealTime, Dependency::RealTime)
    };
    let closing = Edge { from, to, how, key: String::new() };
    Some(Anomaly { phenomenon, cycle: way.into_iter().cloned().chain([closing]).collect() })
}

/// When the first of those had ended that depend on each transaction, or itself.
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

/// The search for one that depends on the start, and had ended before that began.
struct Search<'a> {
    history: &'a History,
    after: &'a [Vec<&'a Edge>],
    earliest: &'a [u64],
    start: usize,
    /// How many edges the way there may have.
    most: usize,
}

impl<'a> Search<'a> {
    /// The shortest way there. `met` says by which search each transaction was last come to.
    fn find(&self, met: &mut [usize]) -> Option<Vec<&'a Edge>> {
        let began = self.history.transactions[self.start - 1].invoked;
        // What has been come to: by how many edges, by which last, and from which entry of this list.
        let mut reached: Vec<(usize, &Edge, usize)> = Vec::new();
        let (mut number, mut edges, mut next) = (self.start, 0, 0);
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
            (number, edges, next) = (edge.to as usize, *far, next + 1);
        }
        None
    }
}

/// The way to the last entry. An entry names the one that it was come from by its place, from 1; 0 = the start.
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
