//! The line over the stage of a run that was opened with a rule switched off, as the end of a lesson does.

use crate::page::search::search_button;
use netsplit_core::controls::Msg;
use netsplit_core::player::Player;
use netsplit_sim::Param;
use netsplit_text::{t, tr};
use yew::prelude::*;

/// The rule that the run began without, while it is still off. A scenario or challenge explains its own settings.
pub fn rule(player: &Player) -> Option<&'static Param> {
    let setup = &player.current_branch().setup;
    if setup.scene.is_some() || setup.goal.is_some() {
        return None;
    }
    let off =
        setup.settings.iter().filter(|(key, value)| *value == 0 && player.world().setting(key) == Some(0));
    off.filter_map(|(key, _)| setup.lab.param(key).ok()).find(|param| param.rule && param.default != 0)
}

/// Names that rule, and offers the search for what goes wrong without it.
pub fn line(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let Some(rule) = rule(player) else { return Html::default() };
    html! {
        <div class="goal-place rule-off" data-rule-off={rule.key}>
            <p>{ t!("The rule “{rule}” is switched off.", rule = tr(rule.label)) }</p>
            { search_button(dispatch) }
        </div>
    }
}
