//! Measures: what a run has meant for the system's users, as a number or a word. Less is always better.

mod reads;

use crate::lab::Lab;
use netsplit_kit::lab::MeasureSource;
use netsplit_sim::{Input, Label, Micros, Operation, Outcome, Sim, TimedInput, Trace, choice_name_to_id};
use netsplit_text::{capital, msg, shown, t, thousands, tr};

/// The id under which a lab can supply its own count of stale reads.
const STALE: &str = "stale";

const COMMON: [(&str, &str, Source); 6] = [
    ("failed", msg!("Failed requests"), Source::Failed),
    ("wait", msg!("Average wait"), Source::Wait),
    ("longest-wait", msg!("Longest wait"), Source::LongestWait),
    (STALE, msg!("Stale reads"), Source::Stale),
    ("read", msg!("Latest read"), Source::Read),
    ("messages", msg!("Messages"), Source::Messages),
];

#[derive(Clone, Debug, PartialEq)]
pub struct Measure {
    pub id: String,
    pub label: &'static str,
    source: Source,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Source {
    Failed,
    Wait,
    LongestWait,
    Stale,
    Read,
    Messages,
    /// How often the story marks a milestone, from a time on.
    Milestone(&'static str, Micros),
    Own(MeasureSource),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Reading {
    Count(u64),
    Time(Micros),
    Word {
        text: String,
        is_bad: bool,
    },
    /// What the measure waits for hasn't happened by the end.
    Never,
    /// The run has nothing to measure, such as no request.
    Nothing,
}

/// A run that has reached its end. The trace needs only its milestones.
#[derive(Clone, Copy)]
pub struct Evidence<'a> {
    pub lab: &'a Lab,
    pub world: &'a dyn Sim,
    pub trace: &'a Trace,
    pub inputs: &'a [TimedInput],
}

impl Measure {
    /// Returns the lab's own measures, and then the common ones.
    pub fn all(lab: &Lab) -> Vec<Measure> {
        let own = lab.about.trade_off.map_or_default(|it| it.measures);
        let common = COMMON.into_iter().filter(|(id, ..)| own.iter().all(|it| it.id != *id));
        let all = own.iter().map(|it| (it.id, it.label, Source::Own(it.source))).chain(common);
        all.map(|(id, label, source)| Measure { id: id.to_owned(), label: tr(label), source }).collect()
    }

    /// Looks a measure up by its id. A milestone with hyphens for its spaces is a measure too, which counts it.
    ///
    /// # Errors
    /// Lists the ids that the lab has.
    pub fn find(lab: &Lab, id: &str) -> Result<Measure, String> {
        let mut known = Measure::all(lab);
        for milestone in lab.about.sentences().filter_map(|template| template.milestone) {
            let count = Measure::of_milestone(milestone, 0);
            if known.iter().all(|it| it.id != count.id) {
                known.push(count);
            }
        }
        known.iter().find(|it| it.id.eq_ignore_ascii_case(id)).cloned().ok_or_else(|| {
            let known = known.iter().map(|it| it.id.as_str()).collect::<Vec<_>>().join(", ");
            let id: String = id.chars().take(40).collect();
            t!("there is no measure called `{id}`. Available measures: {known}", id, known)
        })
    }

    /// Counts a milestone, from the time `start` on.
    pub fn of_milestone(milestone: Label, start: Micros) -> Measure {
        let source = Source::Milestone(milestone.english(), start);
        Measure { id: choice_name_to_id(milestone.english()), label: milestone.text(), source }
    }

    pub fn is_time(&self) -> bool {
        matches!(
            self.source,
            Source::Wait
                | Source::LongestWait
                | Source::Own(MeasureSource::Time(_) | MeasureSource::Delay(_))
        )
    }

    pub fn is_word(&self) -> bool {
        self.source == Source::Read
    }

    /// Whether it is about the last instant, rather than the whole run.
    pub fn is_level(&self) -> bool {
        self.source == Source::Own(MeasureSource::Quantity)
    }

    /// Returns the label with the unit of the numbers.
    pub fn heading(&self) -> String {
        let label = capital(self.label);
        match self.source {
            Source::Milestone(..) => t!("{label} (times)", label),
            _ if self.is_time() => label + " (ms)",
            _ => label,
        }
    }

    pub fn read(&self, run: Evidence) -> Reading {
        let operations = || run.world.client_operations().iter();
        let now = run.world.when().at;
        // Leaving out the requests that have failed or are still open would flatter the worst runs.
        let waits = || operations().map(|it| it.ended.as_ref().map_or(now, |(at, _)| *at) - it.invoked);
        let requests = operations().count() as u64;
        match self.source {
            Source::Messages => Reading::Count(run.world.message_count()),
            Source::Milestone(milestone, start) => run.count_of(milestone, start),
            Source::Own(source) => self.read_own(source, run),
            _ if requests == 0 => Reading::Nothing,
            Source::Failed => Reading::Count(operations().filter(|it| has_failed(it)).count() as u64),
            Source::Wait => Reading::Time(waits().sum::<Micros>() / requests),
            Source::LongestWait => waits().max().map_or(Reading::Nothing, Reading::Time),
            Source::Stale => reads::count_stale(run.world),
            Source::Read => reads::latest(run),
        }
    }

    fn read_own(&self, source: MeasureSource, run: Evidence) -> Reading {
        match source {
            MeasureSource::Count(milestone) => run.count_of(milestone, 0),
            MeasureSource::Time(milestone) => {
                run.times_of(milestone).next().map_or(Reading::Never, Reading::Time)
            }
            MeasureSource::Delay(milestone) => run.delay_of(milestone),
            MeasureSource::Quantity => run.world.quantity(&self.id).map_or(Reading::Nothing, Reading::Count),
        }
    }
}

fn has_failed(operation: &Operation) -> bool {
    matches!(operation.ended, Some((_, Outcome::Fail(_) | Outcome::Unknown)))
}

impl Evidence<'_> {
    fn lines_of(&self, milestone: &str) -> impl Iterator<Item = &netsplit_sim::StoryRecord> {
        self.trace
            .story
            .iter()
            .filter(move |it| it.line.milestone.is_some_and(|label| label.english() == milestone))
    }

    fn times_of(&self, milestone: &str) -> impl Iterator<Item = Micros> {
        self.lines_of(milestone).map(|it| it.when.at)
    }

    fn count_of(&self, milestone: &str, start: Micros) -> Reading {
        Reading::Count(self.times_of(milestone).filter(|at| *at >= start).count() as u64)
    }

    /// Measures from the latest fault before the milestone, since an earlier one might have been harmless.
    fn delay_of(&self, milestone: &str) -> Reading {
        let is_fault = |it: &&TimedInput| {
            it.when.at <= self.world.when().at
                && matches!(
                    it.input,
                    Input::Crash(_) | Input::Pause(_) | Input::Wipe(_) | Input::Stall(_) | Input::Cut { .. }
                )
        };
        let faults = || self.inputs.iter().filter(is_fault).map(|it| it.when.at);
        let first = faults().next();
        match self.times_of(milestone).find(|at| first < Some(*at)) {
            Some(at) => Reading::Time(at - faults().rfind(|fault| *fault < at).unwrap_or(0)),
            None if first.is_some() => Reading::Never,
            None => Reading::Nothing,
        }
    }
}

impl Reading {
    /// Returns the number as it is shown, with a time in ms. Something that never happens takes for ever.
    pub fn number(&self) -> Option<f64> {
        match *self {
            Reading::Count(count) => Some(count as f64),
            Reading::Time(time @ ..9_950) => Some(((time + 50) / 100) as f64 / 10.0),
            Reading::Time(time) => Some(((time + 500) / 1_000) as f64),
            Reading::Never => Some(f64::INFINITY),
            Reading::Word { .. } | Reading::Nothing => None,
        }
    }

    /// The `limit` is in thousandths.
    pub fn is_below(&self, limit: u64) -> bool {
        self.number().is_some_and(|number| number < limit as f64 / 1_000.0)
    }

    pub fn text(&self) -> String {
        match (self, self.number()) {
            (Reading::Word { text, .. }, _) => text.clone(),
            (Reading::Never, _) => t!("not yet").to_owned(),
            (_, Some(number)) if number == libm::floor(number) => thousands(number as u64),
            (_, Some(number)) => shown(number, 1),
            (_, None) => "–".to_owned(),
        }
    }
}
