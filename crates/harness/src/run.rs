//! A finished run, as a story, a recording or a picture.

use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::{Scenario, ScenarioError, payload, transcript};
use netsplit_engine::search::SearchError;
use netsplit_sim::{PropertyStatus, Sim, Trace};
use std::fmt;

/// A run that was found or replayed. Print it to read its story.
pub struct Run {
    lab: &'static Lab,
    scenario: Scenario,
    world: Box<dyn Sim>,
    trace: Trace,
}

impl Run {
    pub(crate) fn replay(lab: &'static Lab, code: &str) -> Result<Self, SearchError> {
        let run = Run::play(lab, payload::decode(code, None)?)?;
        if run.scenario.is_repeated_by(&*run.world) {
            return Ok(run);
        }
        // The protocol has changed, so the recorded numbers of events no longer apply.
        Ok(Run::play(lab, run.scenario.replayed_in(lab))?)
    }

    fn play(lab: &'static Lab, scenario: Scenario) -> Result<Self, ScenarioError> {
        scenario.check(lab)?;
        let mut world = lab.build(&scenario.settings, scenario.seed)?;
        let mut trace = Trace::default();
        scenario.play(&mut *world, Some(&mut trace));
        Ok(Run { lab, scenario, world, trace })
    }

    /// Returns the short text from which [`Explorer::replay`](crate::Explorer::replay) reproduces this run.
    pub fn code(&self) -> String {
        payload::encode(&self.scenario, None)
    }

    /// Returns the names of the properties that the run violates.
    pub fn violated(&self) -> Vec<&'static str> {
        let verdicts = self.world.verdicts().into_iter();
        let violated = verdicts.filter(|verdict| verdict.standing == PropertyStatus::Violated);
        violated.map(|verdict| verdict.property.label.id()).collect()
    }

    /// Returns the run's events, messages, story and violations as JSON, which the page opens under *Your code*.
    /// Needs the feature `recording`.
    #[cfg(feature = "recording")]
    pub fn recording(&self) -> String {
        let player = netsplit_draw::text_export::play_scenario(self.lab, &self.scenario)
            .expect("the scenario has been played before");
        crate::recording::json(&player, &self.world.verdicts())
    }

    /// Draws the nodes at the end of the run, above the diagram of its messages. Needs the feature `svg`.
    ///
    /// # Errors
    /// Never fails.
    #[cfg(feature = "svg")]
    pub fn svg(&self) -> Result<String, netsplit_draw::export::FigureError> {
        use netsplit_draw::export::{self, FigureContent, FigureOptions};
        let player = netsplit_draw::text_export::play_scenario(self.lab, &self.scenario)
            .expect("the scenario has been played before");
        let options = FigureOptions {
            what: FigureContent::Both,
            size: (960.0, 360.0),
            scale: 1.0,
            dark: false,
            big: false,
            is_outline: false,
            span: None,
        };
        Ok(export::svg(&player, &options)?.svg)
    }
}

impl fmt::Display for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let story = transcript::print(self.lab, &self.trace, &*self.world);
        write!(f, "{story}\nTo see this run again, call .replay(\"{}\")", self.code())
    }
}

impl fmt::Debug for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
