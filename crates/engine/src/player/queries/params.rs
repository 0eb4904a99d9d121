//! The parameters that the reader can change.

use crate::player::timeline::Timeline;
use netsplit_sim::{Input, Param};

/// Returns the lab's parameters, without those that the run's product lacks and the run never sets.
pub fn offered_params(timeline: &Timeline) -> impl Iterator<Item = &'static Param> {
    let branch = timeline.current_branch();
    let is_set_later = move |param: &Param| {
        branch.inputs.iter().any(|timed| matches!(&timed.input, Input::Set { key, .. } if key == param.key))
    };
    let lab = timeline.lab();
    lab.params().filter(move |param| lab.offers(param.key, &branch.setup.settings) || is_set_later(param))
}
