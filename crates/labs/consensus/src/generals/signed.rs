//! Signed messages (§4): the algorithm SM(m). An order signed by a loyal general can't be altered, so under a
//! loyal commander a traitor can only stay silent. A traitorous commander can sign two orders, and each
//! accomplice can hide one of them from the loyal lieutenants for another round. That is why tolerating m
//! traitors takes m + 1 rounds: an order with m + 1 signatures has passed through a loyal general, who has
//! relayed it to all the others.

use super::general::General;
use super::message::{Path, Plan};

/// Step 2 of SM(m): returns the orders to sign and relay. A lieutenant relays each order only the first time
/// it arrives, because a repeat would add no information.
pub fn new_orders(general: &General) -> Vec<(Path, Plan)> {
    let round = general.round as usize;
    let is_known = |plan| general.heard.iter().any(|(path, known)| path.len() < round && *known == plan);
    let last = general.heard.iter().filter(|(path, _)| path.len() == round);
    let mut new: Vec<(Path, Plan)> = Vec::new();
    for (path, plan) in last {
        if !is_known(*plan) && !new.iter().any(|(_, other)| other == plan) {
            new.push((path.clone(), *plan));
        }
    }
    new
}

/// Step 3 of SM(m): returns the order if the lieutenant has seen exactly one, and RETREAT otherwise. Two
/// different orders can only come from a traitorous commander.
pub fn choice(general: &General) -> Plan {
    if has(general, Plan::Attack) && !has(general, Plan::Retreat) { Plan::Attack } else { Plan::Retreat }
}

/// Returns whether the lieutenant holds both orders, each with the commander's signature.
pub fn has_both(general: &General) -> bool {
    has(general, Plan::Attack) && has(general, Plan::Retreat)
}

fn has(general: &General, plan: Plan) -> bool {
    general.heard.iter().any(|(_, heard)| *heard == plan)
}
