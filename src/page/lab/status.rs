//! Reminders that the run isn't in its usual state: the network is degraded, a seek is under way, or the
//! playhead is in the past.

use crate::page::run::playback_bar::rewound_notice_view;
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_engine::player::queries;
use netsplit_sim::Input;
use netsplit_text::{marked, t};
use yew::prelude::*;

pub fn run_status_view((handle, dispatch): &(PlayerHandle, Callback<Msg>)) -> Html {
    let player = handle.get();
    let value = |key: &str| {
        let param = player.lab().param(key).ok().zip(player.world().setting(key));
        param.map_or_default(|(param, value)| marked(param.format_plain(value)))
    };
    let repairs = queries::inputs_that_heal(&player.timeline);
    let chip = |setting: &str, name: &'static str, value: String| {
        let is_injected =
            repairs.iter().any(|input| matches!(input, Input::Set { key, .. } if key == setting));
        is_injected.then(|| html! { <span class="chip injected">{ name }{ " " }<b>{ value }</b></span> })
    };
    let least = value("delay_min");
    let most = value("delay_max");
    let delay = if least == most { format!("{most} ms") } else { format!("{least}–{most} ms") };
    let here = player.current_instant();
    html! {
        <>
            <div class="chips">
                { chip("delay_max", t!(noun: "Delay"), delay) }
                if repairs.contains(&Input::ClearRules) { <span class="chip injected">{ t!("Slow links") }</span> }
                { chip("loss", t!("Loss"), value("loss") + "%") }
                { chip("duplicate", t!("Duplication"), value("duplicate") + "%") }
            </div>
            // The playground says this beside its editor.
            if player.is_computing() && !player.lab().capabilities.is_editable {
                <span class="then">
                    <span class="chip past" role="status">{ t!("Computing the run…") }</span>
                    if player.timeline.is_catching_up() {
                        <button class="btn small" onclick={dispatch.reform(move |_| Msg::Seek(here))}>{ t!("Stop here") }</button>
                    }
                </span>
            } else {
                { rewound_notice_view(handle, dispatch) }
            }
        </>
    }
}
