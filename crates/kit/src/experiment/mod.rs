//! Experiments: a lab run many times over a parameter, and what was published about it.
//!
//! An experiment is a table of parameters ([`netsplit_sim::config!`]) and a [`Trial`]: one run of the lab's own world that
//! ends in a number, or in a few. Everything else, from the options of the command line to the chart, follows from that.

mod plan;
mod possibility;
mod tally;

pub use plan::{Plan, PlanError, SEED, TRIALS};
pub use possibility::Possibility;
pub use tally::{Interval, Tally, wilson};

use netsplit_sim::{Config, Input, Micros, Param, Sim, Trace, When};
use netsplit_text::msg;

/// What one trial gives, of one measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sample {
    /// It took so long, µs.
    After(Micros),
    /// It had not happened when the trial gave up.
    Never,
    /// Whether it happened.
    Happened(bool),
    /// It was so much, in millionths.
    Counted(u64),
    /// In which of its ways it happened, a bit for each.
    Ways(u32),
}

/// Lets everything happen that is due next, if that is by `limit`; returns when it was.
///
/// A trial that waits for something goes from instant to instant by this. A run to a number of events is no good for it:
/// it ends just before the event after them, and so at that one's time.
pub fn advance(world: &mut dyn Sim, limit: Micros, trace: Option<&mut Trace>) -> Option<Micros> {
    let due = world.next_event_time().filter(|due| *due <= limit)?;
    world.run(When::after_all_events_at(due), trace);
    Some(due)
}

/// What [`messages`] gives.
pub const MESSAGES: &[Measure] =
    &[Measure { key: "messages", label: msg!("Messages"), kind: Kind::Numbers(msg!("messages")) }];

/// How many messages have been sent by `end`, if this is done at the start and nothing after it.
pub fn messages(world: &mut dyn Sim, first: Option<&Input>, end: Micros) -> Vec<Sample> {
    let mut trace = Trace::default();
    world.run(When::after_all_events_at(0), Some(&mut trace));
    if let Some(input) = first {
        world.apply_input(input, Some(&mut trace)).expect("an experiment does what can be done");
    }
    world.run(When::after_all_events_at(end), Some(&mut trace));
    vec![Sample::Counted(trace.messages.len() as u64 * 1_000_000)]
}

/// What a measure is of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// How long something takes: a cumulative distribution for each point of the axis, in ms.
    Times,
    /// How often something happens: a share for each point of the axis.
    Shares,
    /// How much there is of something: a mean for each point of the axis, in this unit (`cycles`; none of a ratio).
    Numbers(&'static str),
    /// Whether something can happen that has so many ways to: a cell of a table for each point of the axis.
    Ways(u32),
}

impl Kind {
    /// The unit in which its means and quantiles are.
    pub fn unit(self) -> &'static str {
        match self {
            Kind::Times => "ms",
            Kind::Shares | Kind::Ways(_) => "",
            Kind::Numbers(unit) => unit,
        }
    }

    /// How many of what trials give are one of its unit.
    fn scale(self) -> f64 {
        match self {
            Kind::Times => 1e3,
            Kind::Shares | Kind::Ways(_) => 1.0,
            Kind::Numbers(_) => 1e6,
        }
    }
}

/// Something that an experiment measures.
#[derive(Debug)]
pub struct Measure {
    /// Its name in files and on the command line: `residue`.
    pub key: &'static str,
    /// Its name on the page: `Time without a leader`.
    pub label: &'static str,
    /// What it is of.
    pub kind: Kind,
}

/// What was published about one point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PublishedFigure {
    /// A mean, in the measure's unit.
    Mean(f64),
    /// A median time, ms.
    Median(f64),
    /// A median time above this many ms.
    MedianOver(f64),
    /// A share, 0 to 1.
    Share(f64),
    /// Whether it can happen.
    Can(Possibility),
}

/// What an experiment says of itself.
pub struct About {
    /// Its name on the command line: `split-vote`.
    pub id: &'static str,
    /// Its name on the page: `Probability of a split vote`.
    pub title: &'static str,
    /// What is done in a trial and what to see in the result, in a few sentences for a learner.
    pub about: &'static str,
    /// Where what it is compared with was published.
    pub source: &'static str,
    /// What it measures, what matters most first. Either all of them are of [`Kind::Ways`] or none is.
    pub measures: &'static [Measure],
    /// The parameter that it runs over.
    pub axis: &'static str,
    /// What heads the points, where they are more than values of that parameter: a span of timeouts.
    pub heading: Option<&'static str>,
    /// The values of that parameter unless others are asked for, ascending.
    pub points: &'static [i64],
    /// Trials at each point unless asked otherwise.
    pub trials: u64,
}

/// One kind of trial, with its parameters.
pub trait Trial: Config {
    /// What the experiment says of itself.
    const ABOUT: About;

    /// Runs the trial of this seed: a sample of each measure, in their order. The same parameters and seed give the
    /// same samples, wherever and in whatever order trials run.
    fn run(&self, seed: u64) -> Vec<Sample>;

    /// What was published about exactly these parameters, of the measure at this place.
    fn published(&self, measure: usize) -> Option<PublishedFigure>;

    /// What the point with these parameters is called: `150–300 ms`.
    fn label(&self) -> String;
}

/// An experiment, whatever its trial.
pub struct Experiment {
    /// What it says of itself.
    pub about: &'static About,
    /// Its own parameters, the axis among them.
    pub params: fn() -> &'static [Param],
    calls: &'static dyn Calls,
}

impl PartialEq for Experiment {
    fn eq(&self, other: &Self) -> bool {
        self.about.id == other.about.id
    }
}

/// What can be asked about the values of an experiment's parameters, in the order of the table.
trait Calls: Sync {
    fn run(&self, values: &[i64], seed: u64) -> Vec<Sample>;
    fn published(&self, values: &[i64], measure: usize) -> Option<PublishedFigure>;
    fn label(&self, values: &[i64]) -> String;
    fn conflict(&self, values: &[i64]) -> Option<String>;
}

/// The calls of one trial.
struct Of<T>(std::marker::PhantomData<fn() -> T>);

fn with<T: Trial>(values: &[i64]) -> T {
    let mut trial = T::default();
    for (param, value) in T::params().iter().zip(values) {
        trial.set(param.key, *value);
    }
    trial
}

impl<T: Trial> Calls for Of<T> {
    fn run(&self, values: &[i64], seed: u64) -> Vec<Sample> {
        with::<T>(values).run(seed)
    }

    fn published(&self, values: &[i64], measure: usize) -> Option<PublishedFigure> {
        with::<T>(values).published(measure)
    }

    fn label(&self, values: &[i64]) -> String {
        with::<T>(values).label()
    }

    fn conflict(&self, values: &[i64]) -> Option<String> {
        with::<T>(values).describe_conflict()
    }
}

/// The experiment that consists of trials `T`.
pub const fn experiment<T: Trial>() -> Experiment {
    Experiment { about: &T::ABOUT, params: T::params, calls: &Of::<T>(std::marker::PhantomData) }
}
