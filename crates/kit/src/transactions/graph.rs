//! The dependency graph of committed transactions, built incrementally and rendered for a panel.

use super::{Anomaly, Dependency, Edge};
use netsplit_sim::{GraphEdge, SharedMap, Tone};
use netsplit_text::t;
use std::rc::Rc;

/// Adya's direct serialization graph (§3.1). The nodes are committed transactions, and each arrow points to a
/// transaction that must come later. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// Maps each transaction to its index in `arrows`. Indices are assigned in order of first appearance.
    places: SharedMap<u32, u32>,
    /// The outgoing arrows of each transaction, sorted.
    pub(super) arrows: Vec<Rc<Vec<Arrow>>>,
}

/// An edge, together with the index of its target transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Arrow {
    pub edge: Edge,
    pub to: u32,
}

impl Graph {
    /// Records that one transaction depends on another. Duplicate edges and self-loops are ignored.
    pub fn add_dependency(&mut self, edge: Edge) {
        if edge.from == edge.to {
            return;
        }
        let [from, to] = [edge.from, edge.to].map(|transaction| self.enter(transaction));
        let arrow = Arrow { edge, to };
        let arrows = &mut self.arrows[from as usize];
        if let Err(place) = arrows.binary_search(&arrow) {
            Rc::make_mut(arrows).insert(place, arrow);
        }
    }

    /// Returns a transaction's index, assigning the next index if the transaction is new.
    fn enter(&mut self, transaction: u32) -> u32 {
        if let Some(place) = self.place(transaction) {
            return place;
        }
        let place = self.arrows.len() as u32;
        self.places.insert(transaction, place);
        self.arrows.push(Rc::default());
        place
    }

    pub(super) fn place(&self, transaction: u32) -> Option<u32> {
        self.places.get(&transaction).copied()
    }

    pub fn edges(&self) -> impl Iterator<Item = &Edge> {
        self.arrows.iter().flat_map(|arrows| arrows.iter()).map(|arrow| &arrow.edge)
    }

    /// Renders the graph for a panel, highlighting the anomaly `wrong` and explaining it in a caption. `look`
    /// returns a transaction's name and colour. Process and real-time edges are drawn only if they are part
    /// of the anomaly.
    pub fn picture(
        &self,
        title: &'static str,
        wrong: Option<&Anomaly>,
        look: impl Fn(u32) -> (String, Tone),
    ) -> netsplit_sim::DependencyGraph {
        let lit = |edge: &Edge| wrong.is_some_and(|anomaly| anomaly.cycle.contains(edge));
        let mut nodes = vec![(String::new(), Tone::Follow); self.arrows.len()];
        let mut transactions = vec![0; self.arrows.len()];
        for (transaction, place) in self.places.iter() {
            nodes[*place as usize] = look(*transaction);
            transactions[*place as usize] = *transaction;
        }
        let mut edges = Vec::new();
        for (from, arrows) in (0..).zip(&self.arrows) {
            for Arrow { edge, to } in &**arrows {
                if edge.how < Dependency::Process || lit(edge) {
                    edges.push(GraphEdge { ends: (from, *to as u16), label: edge.label(), lit: lit(edge) });
                }
            }
        }
        let told = wrong.map(|anomaly| anomaly.explain(|transaction| look(transaction).0));
        netsplit_sim::DependencyGraph { title, nodes, transactions, edges, caption: told }
    }
}

impl Edge {
    /// Returns the edge's label, worded to be read between the names of its two transactions: T1 *wrote x,
    /// read by* T2.
    pub fn label(&self) -> String {
        let key = &self.key;
        match self.how {
            Dependency::WriteWrite => t!("wrote {key} before", key),
            Dependency::WriteRead => t!("wrote {key}, read by", key),
            Dependency::ReadWrite => t!("missed {key} from", key),
            Dependency::Process => t!("before (same client)").to_owned(),
            Dependency::RealTime => t!("before (real time)").to_owned(),
        }
    }
}
