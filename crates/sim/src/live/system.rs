//! A world and its [`Service`](super::Service) without their types, so that the status is compiled only once.

use super::{Attempt, Condition, Description, Faults, Need, Observation, Progress, Repair, Request, Timing};
use crate::{NodeId, Sim};

pub trait System: Sim {
    /// Like [`Sim::future`].
    fn copy(&self) -> Box<dyn System>;
    fn faults(&self) -> Faults;
    /// Returns the offset (µs) and the drift (ppm) that a node's clock has by design.
    fn initial_skew(&self, node: NodeId) -> (i64, i32);
    fn needs(&self) -> Vec<Need>;
    fn request(&self, need: Need) -> Request;
    fn progress(&self, attempt: &Attempt) -> Progress;
    fn are_parts_exclusive(&self) -> bool;
    fn forecasts_work(&self) -> bool;
    fn timing(&self) -> Timing;
    fn events_max(&self) -> u64;
    fn condition(&self) -> Condition;
    fn repairs(&self) -> Vec<Repair>;
    fn reliance(&self, node: NodeId) -> Option<&'static str>;
    fn describe(&self, observation: &Observation) -> Description;
    fn is_condition_fixed(&self) -> bool;
    fn is_replicated(&self, node: NodeId) -> bool;
    fn gateway(&self) -> Option<NodeId>;
    fn is_background(&self, need: Need) -> bool;
    fn shortfall(&self, observation: &Observation) -> u64;
    fn discarded(&self) -> Option<String>;
    fn cluster(&self) -> String;
    fn risks(&self) -> String;
}
