//! Makes a lab of a module, so that the player can run it like any protocol.

mod id;
mod module;
mod pace;
mod replay;
mod settings;

pub use id::{LabId, NODES_MAX};
pub use module::{Module, ModuleHash};

use crate::cluster::{Cluster, Command, Node};
use crate::display::sentences::{SENTENCES, STALE};
use crate::partitions;
use netsplit_engine::lab::{Lab, Playhead, UserModule};
use netsplit_kit::lab::{About, FaultModel, Faults};
use netsplit_sim::{
    NodeSet, Param, SettingError, Sim, StoryTemplate, TimedInput, Trace, Violation, When, World,
    configure_from, network_param,
};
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

static STORY: [&[&StoryTemplate]; 1] = [SENTENCES];

impl LabId {
    /// Creates the lab, if its module is [installed](Module::install). A lab is never freed.
    pub fn open(self) -> Option<&'static Lab> {
        let title = Module::find(self.module)?.name.clone().leak();
        let about = About { story: &STORY, ..About::bare(self.to_string().leak(), title, FAULT_MODEL) };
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
    fn build(&self, settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError> {
        let module = self.installed()?;
        let test = Cluster::world(&self.options, module.runtime(), seed);
        let usual = test.network_config();
        let delays = [
            network_param::delay_min.micros(usual.delay_min),
            network_param::delay_max.micros(usual.delay_max),
        ];
        let settings = [&delays.map(|delay| delay.to_pair()), settings].concat();
        let (cluster, network) = configure_from(test.config().clone(), &settings)?;
        Ok(Box::new(World::<Node>::new(cluster, network, seed)))
    }

    fn prepare(&self, world: &mut dyn Sim, until: When) -> u64 {
        Module::find(self.module).map_or(u64::MAX, |module| module.runtime().prepare(world, until))
    }

    fn params(&self) -> &'static [Param] {
        settings::params(&self.options)
    }

    fn speed(&self, playhead: &Playhead) -> (f64, f64) {
        pace::speed(&self.options, playhead)
    }

    fn witnesses(&self, violation: &Violation, trace: &Trace) -> Vec<u64> {
        let mut events = crate::monitor::witnesses(&violation.line);
        let stale = trace.story.iter().rev().filter(|record| {
            record.line.id == STALE.0.id
                && record.line.named_nodes().any(|node| violation.nodes.contains(&node))
        });
        let is_during_operation = |event: &u64| {
            events.chunks(2).any(|span| matches!(span, [began, ended] if (began..ended).contains(&event)))
        };
        let misleading = stale.filter_map(|record| record.event).find(is_during_operation);
        events.extend(misleading);
        events
    }

    fn test_inputs<'a>(&self, inputs: &'a [TimedInput]) -> &'a [TimedInput] {
        &inputs[..inputs.iter().position(|timed| Command::ends_test(&timed.input)).unwrap_or(0)]
    }

    fn adjust_cut(&self, on_stage: &NodeSet, sides: &mut [NodeSet]) {
        partitions::adjust(&self.options, on_stage, sides);
    }
}
