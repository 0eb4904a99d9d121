//! Makes a lab of a module, so that the player can run it like any protocol.

mod id;
mod module;

pub use id::LabId;
pub use module::{Module, ModuleHash};

use crate::cluster::{Cluster, Links};
use netsplit_engine::lab::{Lab, UserModule};
use netsplit_kit::lab::{About, FaultModel, Faults};
use netsplit_sim::{Config, Param, SettingError, Sim, When};
use std::any::Any;

/// A [`Test`](crate::Test) takes the place of the engine's search, so only the targets matter.
const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[],
    command: |_, _| None,
    length: 0,
    gap: 0,
};

impl LabId {
    /// Creates the lab, if its module is [installed](Module::install). A lab is never freed.
    pub fn open(self) -> Option<&'static Lab> {
        let title = Module::find(self.module)?.name.clone().leak();
        let about = About::bare(self.to_string().leak(), title, FAULT_MODEL);
        let (about, id) = Box::leak(Box::new((about, self)));
        Some(Box::leak(Box::new(Lab::for_module(about, id))))
    }

    /// Returns the id of a module's lab.
    pub fn of(lab: &Lab) -> Option<&'static LabId> {
        let module: &dyn Any = lab.module()?;
        module.downcast_ref()
    }
}

impl UserModule for LabId {
    fn prepare(&self, world: &mut dyn Sim, until: When) -> u64 {
        Module::find(self.module).map_or(u64::MAX, |module| module.runtime().prepare(world, until))
    }

    fn build(&self, _settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError> {
        let module = Module::find(self.module).expect("a lab's module stays installed");
        Ok(Box::new(Cluster::world(&self.options, module.runtime(), seed)))
    }

    fn params(&self) -> &'static [Param] {
        Links::params()
    }
}
