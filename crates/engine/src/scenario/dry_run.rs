//! Validates a run's inputs without simulating the run.

use crate::lab::{Lab, RejectedInput, Settings};
use netsplit_sim::{Input, SettingError, Sim};

/// A run in which no time passes. It rejects the same inputs as the real run, in the same order.
///
/// An input's validity depends only on the set of nodes, which never changes, and on the current settings. A
/// dry run therefore applies only changes to settings, and the cost of checking an input doesn't depend on
/// how many inputs came before it.
pub struct DryRun {
    lab: &'static Lab,
    world: Box<dyn Sim>,
}

impl DryRun {
    /// Starts a dry run from time 0.
    ///
    /// # Errors
    /// Fails if a setting is invalid or conflicts with another.
    pub fn new(lab: &'static Lab, settings: &Settings, seed: u64) -> Result<Self, SettingError> {
        Ok(DryRun { lab, world: lab.build(settings, seed)? })
    }

    /// Starts a dry run from the current state of `world`.
    pub fn from(lab: &'static Lab, world: Box<dyn Sim>) -> Self {
        DryRun { lab, world }
    }

    /// Returns the world, which holds the current settings.
    pub fn world(&self) -> &dyn Sim {
        &*self.world
    }

    /// Checks the next input and applies it if it changes a setting. A rejected input has no effect.
    ///
    /// # Errors
    /// Fails if the input is invalid after the preceding inputs.
    pub fn input(&mut self, input: &Input) -> Result<(), RejectedInput> {
        self.lab.check(&*self.world, input)?;
        if matches!(input, Input::Set { .. }) {
            self.world.apply_input(input, None)?;
        }
        Ok(())
    }
}
