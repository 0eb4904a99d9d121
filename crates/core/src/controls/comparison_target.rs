//! What a run is compared with, and the two runs that this makes.

use crate::labs::Settings;
use crate::player::Player;
use crate::scenario::pair::{counterpart, from_start};
use crate::scenario::{ScenarioError, find_lab, route};

/// What a run is compared with.
#[derive(Clone, Debug, PartialEq)]
pub enum ComparisonTarget {
    /// The same in the lab of this id, with these changes to its settings.
    Lab(&'static str, Settings),
    /// Another branch of the same player.
    Branch(usize),
}

impl ComparisonTarget {
    /// The address of the comparison of a player's run with this.
    ///
    /// # Errors
    /// When the other run cannot be.
    pub fn comparison_url(&self, player: &Player) -> Result<String, ScenarioError> {
        let runs = match self {
            ComparisonTarget::Lab(lab, changes) => {
                let run = player.to_scenario();
                let (right, _) = counterpart(&run, find_lab(lab)?, changes)?;
                [from_start(&run), right]
            }
            ComparisonTarget::Branch(branch) => player.branch_comparison_scenarios(*branch),
        };
        Ok(route::comparison_address(&runs))
    }
}
