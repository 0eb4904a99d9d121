//! Checking what is done in a run without running it.

use crate::labs::{Lab, Settings};
use netsplit_sim::{Input, InputError, SettingError, Sim};

/// A run in which no time passes: it refuses the inputs that the run itself would refuse, in the same order.
///
/// Whether an input can be done depends on the nodes that there are, which never change, and on the settings in force. So
/// settings are all that a dry run changes, and each input costs the same, however many came before it.
pub struct DryRun {
    lab: &'static Lab,
    world: Box<dyn Sim>,
}

impl DryRun {
    /// A dry run from its start.
    ///
    /// # Errors
    /// When the settings exclude each other, or one can't be.
    pub fn new(lab: &'static Lab, settings: &Settings, seed: u64) -> Result<Self, SettingError> {
        Ok(DryRun { lab, world: lab.build(settings, seed)? })
    }

    /// A dry run that goes on from a world as it stands.
    pub fn from(lab: &'static Lab, world: Box<dyn Sim>) -> Self {
        DryRun { lab, world }
    }

    /// The world, which has the settings in force.
    pub fn world(&self) -> &dyn Sim {
        &*self.world
    }

    /// Does the next thing. What is refused is left out.
    ///
    /// # Errors
    /// When it can't be done after what came before it, and why.
    pub fn input(&mut self, input: &Input) -> Result<(), InputError> {
        self.lab.check(&*self.world, input)?;
        if matches!(input, Input::Set { .. }) {
            self.world.apply_input(input, None)?;
        }
        Ok(())
    }
}
