//! Signed messages, §4: the algorithm SM(m). Nobody can change what a loyal general has signed, so under a loyal commander a traitor can only
//! keep quiet. A traitorous commander can sign two orders, and each accomplice can keep one of them from the loyal lieutenants for another
//! round. That is why m traitors take m + 1 rounds: an order with m + 1 signatures has passed a loyal general, who has told all the others.

use super::general::General;
use super::message::{Path, Plan};

/// Step 2 of SM(m): a lieutenant signs and passes on only orders that are new to him, each once. Repeating one would tell the others nothing.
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

/// Step 3 of SM(m): the order, if he has seen exactly one. Two different ones can only come from a treacherous commander; then all retreat, as
/// they do when none has come.
pub fn choice(general: &General) -> Plan {
    if has(general, Plan::Attack) && !has(general, Plan::Retreat) { Plan::Attack } else { Plan::Retreat }
}

/// Whether he holds both orders, each with the commander's signature.
pub fn has_both(general: &General) -> bool {
    has(general, Plan::Attack) && has(general, Plan::Retreat)
}

fn has(general: &General, plan: Plan) -> bool {
    general.heard.iter().any(|(_, heard)| *heard == plan)
}
