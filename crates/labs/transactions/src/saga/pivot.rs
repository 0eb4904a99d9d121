//! A step that can't be compensated, such as handing a parcel to the carrier. Chris Richardson calls it the
//! *pivot transaction* (*Microservices Patterns*, 2018, chapter 4). A saga can be aborted before the pivot
//! but must run to completion after it, so every step that can be refused has to come first.

use super::Context;
use super::parameters::{Config, Coordination};
use super::work::{Saga, Step};

/// Returns whether the step can't be undone. Two-phase commit has no such step, because nothing leaves the
/// shop before the decision.
pub fn is_irreversible(step: Step, config: &Config) -> bool {
    step == Step::Shipping && config.irreversible && config.way != Coordination::TwoPhaseCommit
}

/// Returns whether the order service has requested the pivot. While the reply is outstanding, the parcel
/// might already have left, so the order service must not abort the saga on its own.
pub fn is_requested(saga: Saga, cx: &Context) -> bool {
    cx.disk.steps_in_effect(saga).into_iter().any(|step| is_irreversible(step, cx.config))
}

/// Whether new sagas ship before they take the payment.
pub fn ships_early(config: &Config) -> bool {
    !config.pivot_last && config.way != Coordination::TwoPhaseCommit
}
