//! Enumerates every way in which a single traitor among the Byzantine generals can lie when messages are
//! unsigned.
//!
//! The algorithm fixes who sends a message to whom and when, so only the content of the traitor's messages
//! can vary. Each loyal lieutenant's decision is computed by the same code that the page runs.

use netsplit_consensus::generals::{COMMANDER, Config, General, Path, Plan};
use netsplit_sim::NodeId;
use stateright::{Model, Property};

/// A model of a group of generals, one of whom is a traitor.
pub struct War {
    pub generals: u64,
    pub traitor: NodeId,
}

impl War {
    fn config(&self) -> Config {
        Config { generals: self.generals, traitors: 1, ..Config::default() }
    }

    /// Returns the number of binary choices: a loyal commander's order, plus each message that the traitor
    /// sends.
    fn open(&self) -> usize {
        self.generals as usize - 1
    }

    /// Returns the order that the commander sends to lieutenant `to`.
    fn ordered(&self, choices: &[Plan], to: NodeId) -> Plan {
        choices[if self.traitor == COMMANDER { to.index() - 1 } else { 0 }]
    }

    /// Returns the order that lieutenant `from` relays to lieutenant `to`.
    fn passed_on(&self, choices: &[Plan], from: NodeId, to: NodeId) -> Plan {
        if from != self.traitor {
            return self.ordered(choices, from);
        }
        let others = self.config().lieutenants().filter(|other| *other != from);
        choices[1 + others.take_while(|other| *other != to).count()]
    }

    /// Returns the plan that the loyal lieutenant `me` decides on.
    fn decision(&self, choices: &[Plan], me: NodeId) -> Plan {
        let config = self.config();
        let mut general = General::default();
        general.heard.insert(Path::from([COMMANDER]), self.ordered(choices, me));
        for other in config.lieutenants().filter(|other| *other != me) {
            let said = self.passed_on(choices, other, me);
            general.heard.insert(Path::from([COMMANDER, other]), said);
        }
        general.perceived_order(me, &config)
    }

    /// Checks IC1 (all loyal lieutenants decide on the same plan) and IC2 (they obey the commander if the
    /// commander is loyal).
    fn holds(&self, choices: &[Plan]) -> bool {
        let loyal = self.config().lieutenants().filter(|lieutenant| *lieutenant != self.traitor);
        let decisions: Vec<Plan> = loyal.map(|me| self.decision(choices, me)).collect();
        let obeyed = self.traitor == COMMANDER || decisions.iter().all(|plan| *plan == choices[0]);
        obeyed && decisions.windows(2).all(|two| two[0] == two[1])
    }
}

impl Model for War {
    /// The choices made so far.
    type State = Vec<bool>;
    type Action = bool;

    fn init_states(&self) -> Vec<Self::State> {
        vec![Vec::new()]
    }

    fn actions(&self, chosen: &Self::State, choices: &mut Vec<bool>) {
        if chosen.len() < self.open() {
            choices.extend([false, true]);
        }
    }

    fn next_state(&self, chosen: &Self::State, choice: bool) -> Option<Self::State> {
        Some(chosen.iter().copied().chain([choice]).collect())
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("IC1 and IC2", |war: &War, chosen: &Vec<bool>| {
            let plan = |attack: &bool| if *attack { Plan::Attack } else { Plan::Retreat };
            chosen.len() < war.open() || war.holds(&chosen.iter().map(plan).collect::<Vec<_>>())
        })]
    }
}
