//! The traitors' strategies. A traitor follows the algorithm's rounds, but can change or withhold the orders
//! that it sends.

use super::message::Plan;
use super::{COMMANDER, Context, story};
use netsplit_sim::{ByzantineFault, NodeId, narrate};
use netsplit_text::msg;

const GENERALS: &[&str] = &["commander", "lieutenant"];

/// The traitor sends no messages.
pub const SILENT: ByzantineFault = ByzantineFault {
    id: "silent",
    label: msg!("stays silent"),
    about: msg!("The traitor sends no messages."),
    at: GENERALS,
};

/// The traitor lies to odd-numbered lieutenants and tells the others the truth.
pub const TWO_FACED: ByzantineFault = ByzantineFault {
    id: "two-faced",
    label: msg!("equivocates"),
    about: msg!("The traitor lies to lieutenants with odd numbers and tells the others the truth."),
    at: GENERALS,
};

/// The traitor tells every lieutenant the opposite of the truth.
pub const OPPOSITE: ByzantineFault = ByzantineFault {
    id: "opposite",
    label: msg!("says the opposite"),
    about: msg!("The traitor tells every lieutenant the opposite of the truth."),
    at: GENERALS,
};

/// The traitor lies to the generals that the user chooses.
pub const AS_TOLD: ByzantineFault = ByzantineFault {
    id: "as-told",
    label: msg!("lies on command"),
    about: msg!(
        "You choose the traitor's victims: drag from the traitor to a general, or use “Choose a victim”. Do it \
         again to make the traitor stop lying to that general."
    ),
    at: GENERALS,
};

pub const BYZANTINE_FAULTS: &[ByzantineFault] = &[TWO_FACED, OPPOSITE, SILENT, AS_TOLD];

/// Returns the order that this general actually sends to `to` when a loyal general would send `plan`, or
/// `None` if this general sends nothing.
pub(super) fn reported_plan(to: NodeId, plan: Plan, cx: &mut Context) -> Option<Plan> {
    let lies = cx.has_byzantine_fault(&OPPOSITE)
        || cx.has_byzantine_fault(&TWO_FACED) && to.0 % 2 == 1
        || cx.has_byzantine_fault(&AS_TOLD) && cx.disk.victims.contains(to);
    // Assumption A4 (§4): a loyal general's signature can't be forged, and a signed order can't be altered.
    // So only the commander can issue two orders; a lieutenant can at most withhold one.
    let can_change = !cx.config.signed || !cx.config.signatures || cx.me == COMMANDER;
    match (cx.has_byzantine_fault(&SILENT), lies) {
        (true, _) => None,
        (_, false) => Some(plan),
        (_, true) if can_change => Some(plan.opposite()),
        (_, true) => {
            narrate!(cx, story::WITHHOLDS, to);
            None
        }
    }
}

/// Tells which listeners were sent the opposite of `plan`, in one sentence if all of them were.
pub(super) fn narrate_lies(deceived: &[NodeId], listeners: &[NodeId], plan: Plan, cx: &mut Context) {
    let (to_all, to_one) = match plan {
        Plan::Attack => (&story::TELLS_ALL_RETREAT, &story::SAYS_RETREAT),
        Plan::Retreat => (&story::TELLS_ALL_ATTACK, &story::SAYS_ATTACK),
    };
    if deceived.len() > 1 && deceived == listeners {
        narrate!(cx, to_all);
    } else {
        for &to in deceived {
            narrate!(cx, to_one, to);
        }
    }
}

/// Handles the user's command to start or stop lying to `victim`.
pub(super) fn toggle_victim(victim: NodeId, cx: &mut Context) {
    if !cx.has_byzantine_fault(&AS_TOLD) {
        narrate!(cx, story::IS_LOYAL);
        return;
    }
    if cx.disk.victims.contains(victim) {
        cx.disk.victims = cx.disk.victims.without(victim);
        narrate!(cx, story::STOPS_LYING, victim);
    } else {
        cx.disk.victims.add(victim);
        narrate!(cx, story::LIES_TO, victim);
    }
}
