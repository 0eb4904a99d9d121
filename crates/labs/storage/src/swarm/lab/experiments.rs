//! Measures how long it takes for all peers to get the file, as a function of the number of peers.

use crate::swarm::{Config, Peer};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Spread>()];

netsplit_sim::config! {
    pub struct Spread {
        peers: u64 = 5, 1..=30, Unit::Count, live, "Peers",
            "Number of peers that download the file.";
        together: bool = true, live, "Peers upload, too",
            "With this off, only the seed uploads.";
    }
    pub mod trial;
}

/// The time to upload one piece, in µs.
const UPLOAD: Micros = 50 * MS;
const PIECES: u64 = 20;
/// The time after which a trial is abandoned, in µs.
const TIME_LIMIT: Micros = 120_000 * MS;

impl Trial for Spread {
    const ABOUT: About = About {
        id: "download",
        title: "Distribution time",
        about: "The distribution time is how long it takes until every peer has the file. A single server \
            uploads every copy itself; in a swarm, the peers help.",
        source: "Cohen 2003, §1; a single server needs peers × pieces × time per piece",
        measures: &[Measure { key: "time", label: msg!("Distribution time"), kind: Kind::Times }],
        axis: trial::peers.key,
        heading: None,
        points: &[2, 5, 20],
        trials: 10,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            peers: self.peers,
            pieces: PIECES,
            upload: UPLOAD,
            period: 200 * MS,
            // With enough slots, the server is never idle.
            slots: if self.together { 4 } else { 10 },
            together: self.together,
            ..Config::default()
        };
        let network = NetworkConfig { delay_min: MS, delay_max: MS, ..NetworkConfig::default() };
        let mut world = World::<Peer>::new(config, network, seed).without_monitors();
        let step = 10 * MS;
        let all = |world: &World<Peer>| {
            world.nodes().iter().all(|slot| slot.disk.pieces.len() == slot.disk.torrent.count())
        };
        let done = (1..=TIME_LIMIT / step).map(|nth| nth * step).find(|at| {
            world.run(When::after_all_events_at(*at), None);
            all(&world)
        });
        vec![done.map_or(Sample::Never, Sample::After)]
    }

    /// A single server has to upload every piece to every peer, one upload at a time.
    fn published(&self, _: usize) -> Option<PublishedFigure> {
        (!self.together).then(|| PublishedFigure::Mean((self.peers * PIECES * UPLOAD) as f64 / 1e3))
    }

    fn label(&self) -> String {
        tn!(self.peers, "{n} peer", "{n} peers")
    }
}
