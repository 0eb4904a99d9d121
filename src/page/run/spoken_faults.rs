//! Tells screen readers about faults and repairs, which other readers see on the stage.

use netsplit_engine::player::{Player, describe_recorded_input};
use netsplit_sim::Input;
use yew::prelude::*;

/// Only this many of the latest inputs are examined, because this happens in every frame.
const INPUTS_MAX: usize = 16;

/// Renders a live region with the latest faults. In the story's region, their consequences would replace them.
pub fn spoken_faults_view(player: &Player, is_speaking: bool) -> Html {
    // The faults that a seek passes aren't news.
    let text = (is_speaking && !player.timeline.is_catching_up()).then(|| latest_faults(player));
    html! { <div class="unseen" role="status" data-faults="">{ text }</div> }
}

fn latest_faults(player: &Player) -> String {
    let inputs = &player.trace().inputs;
    let end = inputs.first_index_where(|record| record.when > player.current_instant());
    let recent = (end.saturating_sub(INPUTS_MAX)..end).filter_map(|place| Some((place, inputs.get(place)?)));
    let faults = recent.filter(|(_, record)| record.applied && is_fault_or_repair(&record.input));
    let time = faults.clone().next_back().map(|(_, record)| record.when.at);
    let mut words = Vec::new();
    for (place, _) in faults.filter(|(_, record)| Some(record.when.at) == time) {
        let next = describe_recorded_input(player.trace(), place, player.names());
        // All the crashes of a site have the same words.
        if words.last() != Some(&next) {
            words.push(next);
        }
    }
    words.join(", ")
}

fn is_fault_or_repair(input: &Input) -> bool {
    !matches!(
        input,
        Input::Command { .. }
            | Input::Work { .. }
            | Input::Set { .. }
            | Input::Rule(_)
            | Input::ClearRules
            | Input::Deliver(_)
            | Input::Hold(_)
            | Input::Reseed(_)
    )
}
