//! The graph of committed transactions, as it grows, and as a panel shows it.

use super::{Anomaly, Dependency, Edge};
use netsplit_sim::{GraphEdge, SharedMap, Tone};
use netsplit_text::t;
use std::rc::Rc;

/// Adya's direct serialization graph (§3.1): committed transactions, and arrows to those that must come after them.
/// Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// Where each transaction stands in the lists, in the order in which they were first heard of.
    places: SharedMap<u32, u32>,
    /// What depends on each, in order.
    pub(super) arrows: Vec<Rc<Vec<Arrow>>>,
}

/// An edge, and the place of the transaction that it leads to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Arrow {
    pub edge: Edge,
    pub to: u32,
}

impl Graph {
    /// Enters that one transaction depends on another; nothing changes if that is known, or if they are one.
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

    /// A transaction's place, which it gets if it has none.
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

    /// Everything that was entered.
    pub fn edges(&self) -> impl Iterator<Item = &Edge> {
        self.arrows.iter().flat_map(|arrows| arrows.iter()).map(|arrow| &arrow.edge)
    }

    /// The graph for a panel, with what is wrong lit and said in words. `look` names a transaction and gives its colour.
    /// An order in time is drawn only where it is part of what is wrong.
    pub fn picture(
        &self,
        title: &'static str,
        wrong: Option<&Anomaly>,
        look: impl Fn(u32) -> (String, Tone),
    ) -> netsplit_sim::DependencyGraph {
        let lit = |edge: &Edge| wrong.is_some_and(|anomaly| anomaly.cycle.contains(edge));
        let mut nodes = vec![(String::new(), Tone::Follow); self.arrows.len()];
        for (transaction, place) in self.places.iter() {
            nodes[*place as usize] = look(*transaction);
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
        netsplit_sim::DependencyGraph { title, nodes, edges, caption: told }
    }
}

impl Edge {
    /// What an arrow says, between the names at its ends: T1 *wrote x, read by* T2.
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
