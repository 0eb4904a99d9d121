//! Rejects the inputs that a world can't apply.

use super::Engine;
use crate::given_names::NameScope;
use crate::ids::{NodeId, NodeSet};
use crate::input::{Input, InputError};
use crate::param::{Config, SettingError};
use crate::rng::DELAY_MAX;
use netsplit_text::t;

const OFFSET_MICROS_MAX: u64 = 3_600_000_000;
const DRIFT_PPM_MAX: u32 = 500_000;

impl Engine {
    fn check_node(&self, node: NodeId) -> Result<(), InputError> {
        let count = self.protocol.node_count() as u16;
        if node.0 < count { Ok(()) } else { Err(InputError::NoNode(node.0, count)) }
    }

    /// Validates an input without applying it. Only a change of settings can affect whether a later input is
    /// valid.
    pub fn check_input(&self, input: &Input) -> Result<(), InputError> {
        let check_node = |node: NodeId| self.check_node(node);
        match input {
            Input::Crash(node)
            | Input::Restart(node)
            | Input::Pause(node)
            | Input::Resume(node)
            | Input::Wipe(node)
            | Input::Stall(node)
            | Input::Unstall(node)
            | Input::Timeout(node) => check_node(*node)?,
            Input::Byzantine(node, fault) => {
                check_node(*node)?;
                self.check_byzantine_fault(*node, *fault)?;
            }
            Input::Skew { node, offset, drift } => {
                check_node(*node)?;
                if offset.unsigned_abs() > OFFSET_MICROS_MAX || drift.unsigned_abs() > DRIFT_PPM_MAX {
                    return Err(InputError::Skew);
                }
            }
            Input::Cut { sides, .. } => {
                sides.iter().flat_map(NodeSet::iter).try_for_each(check_node)?;
                if sides.len() < 2 || sides.iter().any(NodeSet::is_empty) {
                    return Err(InputError::EmptySide);
                }
                let all: NodeSet = sides.iter().flat_map(NodeSet::iter).collect();
                if all.len() != sides.iter().map(NodeSet::len).sum::<usize>() {
                    return Err(InputError::NodeOnTwoSides);
                }
            }
            Input::Postpone(_, by) if *by > DELAY_MAX => return Err(InputError::Delay),
            Input::Drop(name) | Input::Duplicate(name) | Input::Postpone(name, _) | Input::Deliver(name) => {
                check_node(name.from)?;
                check_node(name.to)?;
            }
            Input::Rule(rule) if !rule.delay.is_within_limits() => return Err(InputError::Delay),
            Input::Rule(rule) => rule.from.iter().chain(rule.to.iter()).try_for_each(check_node)?,
            Input::Set { key, value } => self.check_setting(key, *value)?,
            Input::Command { node, command } | Input::Work { node, command } => {
                check_node(*node)?;
                let _names = NameScope::of(&self.given_names);
                self.protocol.check_command(command, &self.names)?;
            }
            Input::Heal(_) | Input::HealAll | Input::ClearRules | Input::Hold(_) | Input::Reseed(_) => {}
        }
        Ok(())
    }

    fn check_byzantine_fault(&self, node: NodeId, fault: u8) -> Result<(), InputError> {
        let role = self.infos[node.index()].role;
        let faults = self.protocol.byzantine_faults();
        if fault == 0 || faults.get(usize::from(fault) - 1).is_some_and(|fault| fault.at.contains(&role)) {
            return Ok(());
        }
        let ids: Vec<_> =
            faults.iter().filter(|fault| fault.at.contains(&role)).map(|fault| fault.id).collect();
        let available = if ids.is_empty() { t!("none").to_owned() } else { ids.join(", ") };
        Err(InputError::UnsupportedByzantineFault(self.names[node.index()].clone(), available))
    }

    fn check_setting(&self, key: &str, value: i64) -> Result<(), SettingError> {
        let Some(param) = self.param(key) else {
            return Err(SettingError::unknown(key, self.params().filter(|param| param.live)));
        };
        if !param.live {
            return Err(SettingError::NotLive { key: param.key });
        }
        param.check_range(value)?;
        let mut network = self.network.config.clone();
        network.set(key, value);
        match self.protocol.describe_setting_conflict(key, value).or_else(|| network.describe_conflict()) {
            Some(why) => Err(SettingError::Conflict(why)),
            None => Ok(()),
        }
    }
}
