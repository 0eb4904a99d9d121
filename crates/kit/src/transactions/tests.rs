//! Tests the cycle search against a brute-force search, and checks how anomalies are described.

use super::Dependency::{Process, ReadWrite, RealTime, WriteRead, WriteWrite};
use super::{Anomaly, Dependency, Edge, Graph, Level, Phenomenon};
use netsplit_sim::Tone;
use proptest::prelude::*;
use std::collections::BTreeMap;

const KINDS: [Dependency; 5] = [WriteWrite, WriteRead, ReadWrite, Process, RealTime];

fn edge(from: u32, to: u32, how: Dependency, key: &str) -> Edge {
    Edge { from, to, how, key: key.to_owned() }
}

fn graph(edges: &[Edge]) -> Graph {
    let mut graph = Graph::default();
    for edge in edges {
        graph.add_dependency(edge.clone());
    }
    graph
}

/// Classifies a cycle directly from the definitions, independently of the code under test.
fn defined(cycle: &[&Edge]) -> Phenomenon {
    let word: String = cycle
        .iter()
        .map(|edge| match edge.how {
            WriteWrite => 'w',
            WriteRead => 'r',
            ReadWrite => 'a',
            Process => 'p',
            RealTime => 't',
        })
        .collect();
    let one_key = cycle.iter().all(|edge| edge.key == cycle[0].key);
    match word.matches('a').count() {
        _ if word.contains('t') => Phenomenon::RealTime,
        _ if word.contains('p') => Phenomenon::Process,
        0 if word.contains('r') => Phenomenon::G1c,
        0 => Phenomenon::G0,
        _ if one_key && !word.contains('r') => Phenomenon::LostUpdate,
        1 => Phenomenon::GSingle,
        _ if word.repeat(2).contains("aa") => Phenomenon::G2Item,
        _ => Phenomenon::GNonadjacent,
    }
}

/// Returns the length of the shortest cycle for each phenomenon, by enumerating all simple cycles.
fn every_cycle(edges: &[Edge]) -> BTreeMap<Phenomenon, usize> {
    fn on<'a>(edges: &'a [Edge], way: &mut Vec<&'a Edge>, found: &mut BTreeMap<Phenomenon, usize>) {
        let start = way[0].from;
        let end = way[way.len() - 1].to;
        if start == end {
            let length = found.entry(defined(way)).or_insert(usize::MAX);
            *length = way.len().min(*length);
            return;
        }
        for next in edges.iter().filter(|next| next.from == end) {
            if !way.iter().any(|edge| edge.to == next.to) {
                way.push(next);
                on(edges, way, found);
                way.pop();
            }
        }
    }
    let mut found = BTreeMap::new();
    for edge in edges {
        on(edges, &mut vec![edge], &mut found);
    }
    found
}

fn is_a_cycle(cycle: &[Edge]) -> bool {
    let next = cycle.iter().cycle().skip(1);
    cycle.iter().zip(next).all(|(edge, next)| edge.to == next.from)
}

fn some_edges() -> impl Strategy<Value = Vec<Edge>> {
    let one = (0_u32..5, 1_u32..5, 0_usize..12, prop::bool::ANY).prop_map(|(from, by, how, x)| {
        // Make process and real-time edges rare, or almost every cycle would contain one.
        let how = KINDS[if how < 10 { how % 3 } else { how - 7 }];
        edge(from, (from + by) % 5, how, if x { "x" } else { "y" })
    });
    prop::collection::vec(one, 0..14)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 4_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_cycle_search_agrees_with_brute_force(edges in some_edges()) {
        let found = graph(&edges).phenomena();
        let all = every_cycle(&edges);
        for Anomaly { phenomenon, cycle } in &found {
            prop_assert!(is_a_cycle(cycle) && cycle.iter().all(|edge| edges.contains(edge)));
            prop_assert_eq!(defined(&cycle.iter().collect::<Vec<_>>()), *phenomenon);
            prop_assert!(cycle.len() >= all[phenomenon]);
        }
        let found: BTreeMap<_, _> = found.iter().map(|found| (found.phenomenon, found.cycle.len())).collect();
        for (phenomenon, length) in &all {
            // Skip the phenomena from G-single to G2-item, because a more severe phenomenon can mask them.
            if *phenomenon < Phenomenon::GSingle || *phenomenon > Phenomenon::G2Item {
                prop_assert_eq!(found.get(phenomenon), Some(length), "{:?}", phenomenon);
            }
        }
        let strongest = |shown: &BTreeMap<Phenomenon, usize>| strongest_level(&shown.keys().copied());
        prop_assert_eq!(strongest(&found), strongest(&all));
    }

    /// Uses the graph as a run does, adding one edge at a time until an anomaly appears.
    #[test]
    fn a_new_edge_reports_the_most_severe_cycle_that_it_closes(edges in some_edges()) {
        let mut graph = Graph::default();
        for (last, edge) in edges.iter().enumerate() {
            graph.add_dependency(edge.clone());
            let all = every_cycle(&edges[..=last]);
            let closed = graph.closed_by(edge);
            prop_assert_eq!(closed.as_ref().map(|found| (found.phenomenon, found.cycle.len())), all.into_iter().next());
            if let Some(found) = closed {
                prop_assert!(is_a_cycle(&found.cycle) && found.cycle[0] == *edge);
                break;
            }
        }
    }
}

#[test]
fn phenomena_determine_the_strongest_isolation_level() {
    let strongest = |shown: &[Phenomenon]| strongest_level(&shown.iter().copied());
    assert_eq!(strongest(&[]), Some(Level::StrictSerializable));
    assert_eq!(strongest(&[Phenomenon::RealTime]), Some(Level::Serializable));
    assert_eq!(strongest(&[Phenomenon::G2Item]), Some(Level::SnapshotIsolation));
    assert_eq!(strongest(&[Phenomenon::GNonadjacent]), Some(Level::ReadCommitted));
    assert_eq!(strongest(&[Phenomenon::LostUpdate, Phenomenon::G2Item]), Some(Level::ReadCommitted));
    assert_eq!(strongest(&[Phenomenon::G1c]), Some(Level::ReadUncommitted));
    assert_eq!(strongest(&[Phenomenon::G0]), None);
}

#[test]
fn write_skew_is_described_in_words_and_drawn_as_a_graph() {
    let mut skew = graph(&[edge(1, 2, ReadWrite, "x"), edge(3, 1, WriteRead, "x")]);
    let last = edge(2, 1, ReadWrite, "y");
    skew.add_dependency(last.clone());
    skew.add_dependency(last.clone());
    assert_eq!(skew.edges().count(), 3, "what is known is not entered twice");
    let found = skew.closed_by(&last).expect("it closes a cycle");
    assert_eq!((found.phenomenon.name(), found.phenomenon.title()), ("G2-item", "write skew"));
    assert_eq!(found.describe(), "T2 didn't see T1's write to y, T1 didn't see T2's write to x");
    let drawn =
        skew.picture("Dependencies", Some(&found), |transaction| (format!("T{transaction}"), Tone::Follow));
    let lines = drawn.edges.iter().map(|edge| {
        let [from, to] = [edge.ends.0, edge.ends.1].map(|end| &*drawn.nodes[usize::from(end)].0);
        format!("{from} {} {to}{}", edge.label, if edge.lit { "!" } else { "" })
    });
    assert_eq!(
        lines.collect::<Vec<_>>(),
        ["T1 missed x from T2!", "T2 missed y from T1!", "T3 wrote x, read by T1"]
    );
    let wanted = format!("{}. No serial order", found.describe());
    assert!(drawn.caption.is_some_and(|told| told.starts_with(&wanted)));
}

/// The strongest level that allows all these phenomena.
fn strongest_level(shown: &(impl Iterator<Item = Phenomenon> + Clone)) -> Option<Level> {
    Level::ALL.into_iter().rfind(|level| !shown.clone().any(|phenomenon| level.forbids(phenomenon)))
}
