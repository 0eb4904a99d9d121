//! Measures how many requests fail while a bad canary is being watched.

use crate::deployment::{BALANCER, Config, Deployment, Strategy};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<BadCanary>()];

netsplit_sim::config! {
    pub struct BadCanary {
        servers: u64 = 4, 2..=12, Unit::Count, live, "Servers",
            "Total number of servers. One of them is the canary.";
        bad: u64 = 2_000, 0..=10_000, Unit::Percent, live, "New version's error rate",
            "Share of the new version's requests that fail.";
        time: u64 = 10_000_000, 1_000_000..=600_000_000, Unit::Ms, live, "Bake time",
            "How long the canary is watched.";
    }
    pub mod trial;
}

/// Requests per second.
const RATE: u64 = 50;

impl Trial for BadCanary {
    const ABOUT: About = About {
        id: "hurt",
        title: "The cost of a bad canary",
        about: "The servers share 50 requests per second equally, and one server is the canary. The more \
            servers there are, the fewer requests the canary gets, and the fewer fail.",
        source: "Beyer et al., The Site Reliability Workbook, 2018, chapter 16: canarying releases",
        measures: &[Measure {
            key: "failed",
            label: msg!("Failed requests"),
            kind: Kind::Numbers(msg!("requests")),
        }],
        axis: trial::servers.key,
        heading: None,
        points: &[2, 5, 10],
        trials: 60,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            strategy: Strategy::Canary,
            by_itself: false,
            servers: self.servers,
            rate: RATE * 100,
            bad: self.bad,
            // The canary is never withdrawn, so it serves for the whole time.
            judge: false,
            watch: self.time,
            // Messages take no time here, so none can be overtaken.
            linger: false,
            boot: 10 * MS,
            work: MS,
            ..Config::default()
        };
        let network = NetworkConfig { delay_min: 0, delay_max: 0, ..NetworkConfig::default() };
        let mut world = World::<Deployment>::new(config, network, seed).without_monitors();
        let begin: Micros = 500 * MS;
        world.run(When::after_all_events_at(begin), None);
        let release = netsplit_kit::script::run_command(BALANCER, "release", &[]);
        world.apply_input(&release, None).expect("the balancer runs");
        // Run for the bake time, during which the canary restarts and the balancer checks the rollout ten
        // times a second.
        world.run(When::after_all_events_at(begin + self.time), None);
        let failed = match &world.nodes()[0].state {
            Some(Deployment::People(people)) => people.failed,
            _ => 0,
        };
        vec![Sample::Counted(u64::from(failed) * 1_000_000)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let seconds = self.time as f64 / 1e6;
        let share = 1.0 / self.servers as f64;
        Some(PublishedFigure::Mean(RATE as f64 * seconds * share * self.bad as f64 / 1e4))
    }

    fn label(&self) -> String {
        tn!(self.servers, "1 of {n} servers", "1 of {n} servers")
    }
}
