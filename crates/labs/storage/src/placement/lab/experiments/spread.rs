//! Measures how evenly a hash ring distributes keys.

use crate::placement::schemes::hash;
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::Unit;
use netsplit_text::{msg, tn};

netsplit_sim::config! {
    pub struct Spread {
        points: u64 = 10, 1..=1_000, Unit::Count, live, "Points per node",
            "Number of points that each node has on the hash ring. The experiment compares several values.";
        nodes: u64 = 100, 2..=1_000, Unit::Count, live, "Nodes",
            "Number of nodes on the hash ring.";
    }
    pub mod trial;
}

impl Trial for Spread {
    const ABOUT: About = About {
        id: "spread",
        title: "How balanced is a hash ring?",
        about: "A node owns the arcs of the ring that end at its points. With one point per node, some nodes \
            get several times as many keys as others. With more points (virtual nodes), the shares even out: \
            four times as many points halve the standard deviation.",
        source: "Karger et al. 1997",
        measures: &[Measure {
            key: "deviation",
            label: msg!("Standard deviation of the shares"),
            kind: Kind::Numbers(""),
        }],
        axis: trial::points.key,
        heading: None,
        points: &[1, 10, 100],
        trials: 50,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let point = |nth: u64| (hash(seed, nth), (nth % self.nodes) as usize);
        let mut ring: Vec<(u64, usize)> = (0..self.points * self.nodes).map(point).collect();
        ring.sort_unstable();
        let mut shares = vec![0.0; self.nodes as usize];
        let before = ring.iter().cycle().skip(ring.len() - 1);
        for ((from, _), (to, node)) in before.zip(&ring) {
            shares[*node] += to.wrapping_sub(*from) as f64 / 18_446_744_073_709_551_616.0 * self.nodes as f64;
        }
        let variance =
            shares.iter().map(|share: &f64| (share - 1.0) * (share - 1.0)).sum::<f64>() / self.nodes as f64;
        vec![Sample::Counted(libm::round(libm::sqrt(variance) * 1e6) as u64)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let deviation = 1.0 / libm::sqrt(self.points as f64);
        Some(PublishedFigure::Mean(libm::round(deviation * 100.0) / 100.0))
    }

    fn label(&self) -> String {
        tn!(self.points, "{n} point", "{n} points")
    }
}
