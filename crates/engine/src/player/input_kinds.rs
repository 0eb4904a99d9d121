//! The kinds of input that the player's parts tell apart.

use netsplit_sim::{Input, TimedInput};

pub fn is_work(timed: &TimedInput) -> bool {
    matches!(timed.input, Input::Work { .. })
}

/// Whether an input begins or ends a fault, or changes a setting.
pub fn is_disturbance(input: &Input) -> bool {
    input.command().is_none() && !matches!(input, Input::Hold(_) | Input::Deliver(_) | Input::Reseed(_))
}

pub fn is_repair(input: &Input) -> bool {
    matches!(
        input,
        Input::Restart(_) | Input::Resume(_) | Input::Unstall(_) | Input::Heal(_) | Input::HealAll
    )
}
