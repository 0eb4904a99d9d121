//! A step that can't be compensated, such as handing a parcel to the carrier. Chris Richardson calls it the
//! *pivot transaction* (*Microservices Patterns*, 2018, chapter 4): a saga can be aborted before it, but
//! must run to completion after it. Every step that can be refused therefore has to come first.

use super::Context;
use super::parameters::{Config, Coordination};
use super::work::{Saga, Step};

/// With two-phase commit there is no such step: nothing leaves the shop before the decision.
pub fn is_irreversible(step: Step, config: &Config) -> bool {
    step == Step::Shipping && config.irreversible && config.way != Coordination::TwoPhaseCommit
}

/// Whether the order service has requested the pivot. Without a reply it can't tell whether the parcel has
/// left, so it must not abort the saga of its own accord.
pub fn is_requested(saga: Saga, cx: &Context) -> bool {
    cx.disk.steps_in_effect(saga).into_iter().any(|step| is_irreversible(step, cx.config))
}

/// Whether new sagas ship before they take the payment.
pub fn ships_early(config: &Config) -> bool {
    !config.pivot_last && config.way != Coordination::TwoPhaseCommit
}
