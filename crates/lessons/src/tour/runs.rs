//! The runs that a tour plays. Of the visitor's settings, only the choice of a product carries over to them.

use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::{Scenario, ScenarioError, preset};
use netsplit_kit::lab::Product;
use netsplit_lesson_format::start::NewRun;
use netsplit_sim::When;

pub(super) struct Runs {
    lab: &'static Lab,
    opening: Scenario,
}

impl Runs {
    /// Returns `None` if the lab's opening is invalid.
    pub fn new(lab: &'static Lab) -> Option<Self> {
        Some(Runs { lab, opening: preset::from_opening(lab).ok()? })
    }

    /// Returns the setup in which the first invitation is on offer to this visitor.
    pub fn opening_setup(&self, visitor: &Player) -> Setup {
        Setup::from_scenario(self.lab, &self.opening_scenario(visitor))
    }

    /// Returns the opening as a newcomer first sees it.
    pub fn opening(&self, visitor: &Player) -> Result<Player, ScenarioError> {
        self.open(self.opening_scenario(visitor))
    }

    /// Returns the opening at the end of its scene, so that none of the scene's inputs are still to come.
    pub fn after_opening(&self, visitor: &Player) -> Result<Player, ScenarioError> {
        let scene = self.lab.about.opening.scene.and_then(|id| self.lab.scene(id));
        let mut run = self.opening(visitor)?;
        run.seek(When::after_all_events_at(scene.map_or(0, |scene| scene.until)));
        Ok(run)
    }

    pub fn new_run(&self, written: &NewRun, visitor: &Player) -> Result<Player, ScenarioError> {
        let scenario = match written {
            NewRun::Scene(id) => preset::from_scene(self.lab, id)?,
            NewRun::Settings { settings: written, seed } => {
                let mut settings = Settings::new();
                for (key, value) in written {
                    settings.set(key, self.lab.param(key)?.parse(value)?);
                }
                Scenario { settings, seed: *seed, ..preset::fresh(self.lab) }
            }
        };
        self.open(with_visitors_product(scenario, visitor))
    }

    /// A product's link opens on its defaults, and not on the lab's opening scene.
    fn opening_scenario(&self, visitor: &Player) -> Scenario {
        match chosen_product(visitor) {
            Some(_) => with_visitors_product(preset::fresh(self.lab), visitor),
            None => self.opening.clone(),
        }
    }

    fn open(&self, mut scenario: Scenario) -> Result<Player, ScenarioError> {
        scenario.shown = Setup::from_scenario(self.lab, &scenario).opening_for_reader(&scenario.inputs);
        let (mut run, _) = Player::from_scenario(self.lab, &scenario)?;
        run.timeline.start_work();
        Ok(run)
    }
}

fn chosen_product(visitor: &Player) -> Option<i64> {
    visitor.current_branch().setup.settings.get(Product::KEY).filter(|choice| *choice > 0)
}

fn with_visitors_product(mut scenario: Scenario, visitor: &Player) -> Scenario {
    if let Some(choice) = chosen_product(visitor) {
        scenario.settings.set(Product::KEY, choice);
    }
    scenario
}
