//! Plans, which configure an experiment with parameter values, points, a trial count and a seed.

use super::{Experiment, Kind, Measure, PublishedFigure, Sample, Tally};
use netsplit_sim::{Param, SettingError, Unit};
use netsplit_text::{msg, t};

/// The parameter for the number of trials per point.
pub static TRIALS: Param = Param {
    key: "trials",
    label: msg!("Trials"),
    about: "Number of simulated runs for each point in the chart. More runs give more precise results.",
    unit: Unit::Count,
    min: 1,
    max: 1_000_000,
    default: 1_000,
    live: true,
    rule: false,
};

/// The parameter for the seed from which each trial's seed is derived.
pub static SEED: Param = Param {
    key: "seed",
    label: msg!("Seed"),
    about: "Starting value for the random numbers. The same seed and settings always give the same results.",
    unit: Unit::Count,
    min: 0,
    max: 999_999_999_999,
    default: 1,
    live: true,
    rule: false,
};

/// The maximum number of points in an experiment. A chart with more would be unreadable.
const POINTS_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlanError {
    #[error(transparent)]
    Setting(#[from] SettingError),
    /// The experiment has no such parameter.
    #[error("{}", t!("`{experiment}` has no setting called `{key}`. Available settings: {known}", key, experiment, known))]
    Unknown {
        key: String,
        /// The experiment's id.
        experiment: &'static str,
        /// A comma-separated list of the valid keys.
        known: String,
    },
    /// The axis has no points, or too many.
    #[error(
        "{}",
        t!(
            "`{key}` needs 1 to {most} values, separated by commas, but it has {found}",
            key,
            found,
            most = POINTS_MAX
        )
    )]
    Points {
        /// The key of the axis parameter.
        key: &'static str,
        /// The number of points given.
        found: usize,
    },
}

/// A fully configured experiment, ready to run.
#[derive(Clone)]
pub struct Plan {
    pub experiment: &'static Experiment,
    /// The parameter values, in table order. The value for the axis is ignored.
    values: Vec<i64>,
    /// The values of the axis parameter, in ascending order.
    points: Vec<i64>,
    /// The number of trials per point.
    pub trials: u64,
    pub seed: u64,
}

impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        let parts = |plan: &Self| (plan.experiment.about.id, plan.trials, plan.seed);
        parts(self) == parts(other) && self.values == other.values && self.points == other.points
    }
}

impl Plan {
    pub fn new(experiment: &'static Experiment) -> Self {
        Plan {
            values: (experiment.params)().iter().map(|param| param.default).collect(),
            points: experiment.about.points.to_vec(),
            trials: experiment.about.trials,
            seed: SEED.default as u64,
            experiment,
        }
    }

    /// Returns the parameters that can be set: the experiment's own, followed by `trials` and `seed`.
    pub fn params(&self) -> impl Iterator<Item = &'static Param> + use<> {
        (self.experiment.params)().iter().chain([&TRIALS, &SEED])
    }

    /// Returns the parameter that the experiment varies.
    pub fn axis(&self) -> &'static Param {
        let axis = self.experiment.about.axis;
        let found = (self.experiment.params)().iter().find(|param| param.key == axis);
        found.expect("the axis is one of the experiment's parameters")
    }

    /// Formats a parameter's value in its own unit. The axis is formatted as a comma-separated list of
    /// points.
    pub fn show(&self, param: &Param) -> String {
        if param.key == self.experiment.about.axis {
            return self.points.iter().map(|value| param.format_plain(*value)).collect::<Vec<_>>().join(", ");
        }
        param.format_plain(match param.key {
            "trials" => self.trials as i64,
            "seed" => self.seed as i64,
            key => self.value(key).unwrap_or(param.default),
        })
    }

    /// Sets a parameter from text in its own unit. The axis takes a comma-separated list of values.
    ///
    /// # Errors
    /// Fails if there is no such parameter or the value is invalid.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), PlanError> {
        let param = self.params().find(|param| param.key == key).ok_or_else(|| self.unknown(key))?;
        if key == self.experiment.about.axis {
            self.points = read_points(param, text)?;
            return Ok(());
        }
        let value = param.parse(text)?;
        match key {
            "trials" => self.trials = value as u64,
            "seed" => self.seed = value as u64,
            _ => self.put(key, value),
        }
        Ok(())
    }

    /// Checks that the parameter values are compatible with each other.
    ///
    /// # Errors
    /// Fails if the values conflict at any point on the axis.
    pub fn check(&self) -> Result<(), PlanError> {
        let conflict = |point: &i64| self.experiment.calls.conflict(&self.at(*point));
        match self.points.iter().find_map(conflict) {
            Some(why) => Err(SettingError::Conflict(why).into()),
            None => Ok(()),
        }
    }

    /// Returns the values of the axis parameter, in ascending order.
    pub fn points(&self) -> &[i64] {
        &self.points
    }

    /// Returns the total number of trials across all points.
    pub fn total(&self) -> u64 {
        self.points.len() as u64 * self.trials
    }

    pub fn measures(&self) -> &'static [Measure] {
        self.experiment.about.measures
    }

    /// Returns whether the result is a table of possibilities rather than numbers.
    pub fn is_table(&self) -> bool {
        self.measures().iter().any(|measure| matches!(measure.kind, Kind::Ways(_)))
    }

    /// Runs trial `number`, which must be less than [`Plan::total`], and returns the index of the trial's
    /// point along with its samples. Trials cycle through the points, and the n-th trial has the same seed at
    /// every point.
    pub fn run(&self, number: u64) -> (usize, Vec<Sample>) {
        let points = self.points.len() as u64;
        let place = (number % points) as usize;
        let nth = number / points;
        // Spread the seeds apart, so that plans with adjacent seeds don't share trials.
        let seed = self.seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).wrapping_add(nth);
        (place, self.experiment.calls.run(&self.at(self.points[place]), seed))
    }

    /// Returns an empty tally for each measure at each point.
    pub fn tallies(&self) -> Vec<Vec<Tally>> {
        let point: Vec<Tally> = self.measures().iter().map(|measure| Tally::of(measure.kind)).collect();
        vec![point; self.points.len()]
    }

    /// Runs trial `number` and adds its samples to the tallies for its point.
    pub fn add(&self, number: u64, tallies: &mut [Vec<Tally>]) {
        let (place, samples) = self.run(number);
        for (tally, sample) in tallies[place].iter_mut().zip(samples) {
            tally.add(sample);
        }
    }

    /// Returns the display label of a point.
    pub fn label(&self, point: i64) -> String {
        self.experiment.calls.label(&self.at(point))
    }

    /// Returns the published result for a point and the measure at index `measure`, if any.
    pub fn published(&self, point: i64, measure: usize) -> Option<PublishedFigure> {
        self.experiment.calls.published(&self.at(point), measure)
    }

    /// Returns the parameter values with the axis set to `point`.
    fn at(&self, point: i64) -> Vec<i64> {
        let mut values = self.values.clone();
        if let Some(place) = self.place(self.experiment.about.axis) {
            values[place] = point;
        }
        values
    }

    fn unknown(&self, key: &str) -> PlanError {
        let known = self.params().map(|param| param.key).collect::<Vec<_>>().join(", ");
        PlanError::Unknown { key: key.to_owned(), experiment: self.experiment.about.id, known }
    }

    fn place(&self, key: &str) -> Option<usize> {
        (self.experiment.params)().iter().position(|param| param.key == key)
    }

    fn value(&self, key: &str) -> Option<i64> {
        self.place(key).map(|place| self.values[place])
    }

    fn put(&mut self, key: &str, value: i64) {
        if let Some(place) = self.place(key) {
            self.values[place] = value;
        }
    }
}

/// Parses a comma-separated list of values, sorting them and removing duplicates.
fn read_points(param: &'static Param, text: &str) -> Result<Vec<i64>, PlanError> {
    let mut points: Vec<i64> = Vec::new();
    for part in text.split(',').filter(|part| !part.trim().is_empty()) {
        let value = param.parse(part)?;
        if let Err(place) = points.binary_search(&value) {
            points.insert(place, value);
        }
    }
    match points.len() {
        1..=POINTS_MAX => Ok(points),
        found => Err(PlanError::Points { key: param.key, found }),
    }
}
