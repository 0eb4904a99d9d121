//! The playback bar: the play, pause and step buttons, the scrubber, the speed control and the branch
//! selector.

use super::timeline::{marks_view, stretches_view};
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::memo::{memo_view, memo_view_by_version};
use crate::page::widgets::menu::Menu;
use netsplit_draw::class::class;
use netsplit_draw::numbers::{clock, fixed, number, shown};
use netsplit_engine::controls::{Msg, Playback, PlayerHandle, Tool, describe_pruned_history};
use netsplit_engine::player::queries::TimeAxis;
use netsplit_engine::player::{Player, SpeedMode, StepSize};
use netsplit_sim::{LogicalClockDisplay, When, format_decimal};
use netsplit_text::t;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Renders the playback controls for one or more synchronised runs. The controls reflect the state of the
/// first run.
pub fn playback_controls_view(playback: &Playback, dispatch: &Callback<Msg>) -> Html {
    let runs = playback.players_for_controls();
    let time = playback.playhead_time_us();
    let player = runs[0].get();
    let has_vectors = playback.shows_vector_clocks
        || matches!(
            player.world().clock_display(),
            Some(LogicalClockDisplay::Vector | LogicalClockDisplay::Both)
        );
    let is_hurrying = player.pace.is_hurrying(&player.timeline);
    let button = |name: &'static str, class: &'static str, path: &'static str, msg: Msg| {
        let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
        html! { <button class={class!("round", class)} aria-label={name} title={name} {onclick}>{ icon(path) }</button> }
    };
    let step = |story: Msg, event: Msg| {
        dispatch.reform(move |click: MouseEvent| if click.alt_key() { event.clone() } else { story.clone() })
    };
    let back = step(Msg::Back(StepSize::Story), Msg::Back(StepSize::Event));
    let forward = step(Msg::Forward(StepSize::Story), Msg::Forward(StepSize::Event));
    html! {
        <div class="transport" role="group" aria-label={t!("Playback")}>
            { button(t!("Previous milestone"), "wide", icons::PREVIOUS, Msg::Back(StepSize::Milestone)) }
            <button class="round step" aria-label={t!("Step back")} title={t!("Step back (Alt: one event)")} onclick={back}>{ icon(icons::BACK) }</button>
            { play_button_view(player.pace.is_playing(), dispatch) }
            <button class="round step" aria-label={t!("Step forward")} title={t!("Step forward (Alt: one event)")} onclick={forward}>{ icon(icons::FORWARD) }</button>
            { button(t!("Next milestone"), "wide", icons::NEXT, Msg::Forward(StepSize::Milestone)) }
            <output class={class!("clock mono", is_hurrying.then_some("hurrying"))} aria-label={t!("Simulated time")}>{ clock(time) }</output>
            { scrubber(runs, time, is_still_killing(playback), dispatch) }
            { branches(&player, dispatch) }
            <Menu class="speed" name={t!("Speed")} label={Html::from(t!("Speed"))}>{ speed_control_view(&player, dispatch) }</Menu>
            <button class="btn clocks" aria-pressed={has_vectors.to_string()} onclick={dispatch.reform(|_| Msg::ToggleVectorClocks)}>{ t!("Vector clocks") }</button>
        </div>
    }
}

/// Whether the reader has picked up *Kill* and used it, so that its hint has made way for the story.
fn is_still_killing(playback: &Playback) -> bool {
    playback.tool == Tool::Kill && playback.default_tool != Tool::Kill && playback.tool_to_explain().is_none()
}

pub fn play_button_view(is_playing: bool, dispatch: &Callback<Msg>) -> Html {
    let (name, path) = if is_playing { (t!("Pause"), icons::PAUSE) } else { (t!("Play"), icons::PLAY) };
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::SetRunning(!is_playing));
    html! { <button class="round play" aria-label={name} title={name} {onclick}>{ icon(path) }</button> }
}

/// The time span that the scrubber covers at first in a run without a scenario, in µs.
const SPAN_MIN: u64 = 2_000_000;
/// This many steps by hand take up as much of the scrubber as its whole time span.
const STEPS_PER_SPAN: u64 = 16;

/// Returns the time span that the scrubber covers, in µs. It starts at the length of the scenario, and
/// doubles whenever the recording fills it.
fn scale(player: &Player, edge: u64) -> u64 {
    let scene = player.current_branch().setup.scene.and_then(|id| player.lab().scene(id));
    // The margin keeps the span from doubling at the very moment at which the scenario ends.
    let mut scale =
        scene.map_or(SPAN_MIN, |scene| (scene.until + scene.until / 25 + 1).next_multiple_of(1_000));
    while scale <= edge {
        scale *= 2;
    }
    scale
}

/// Renders the scrubber with its colours and marks. A passing reminder covers less here than anywhere else.
fn scrubber(runs: &[PlayerHandle], time: f64, is_still_killing: bool, dispatch: &Callback<Msg>) -> Html {
    let edge = runs.iter().map(|run| run.get().timeline.recording_end().at).max().unwrap_or_default();
    let player = runs[0].get();
    let span = scale(&player, edge);
    let mut axis = TimeAxis::of(&player.timeline);
    axis.column = span / STEPS_PER_SPAN;
    let scale = span + axis.columns() * axis.column;
    let position = axis.playhead(&player.timeline);
    let recorded = axis.instant(When::after_all_events_at(edge));
    let seek = {
        let axis = axis.clone();
        dispatch.reform(move |ms: f64| match axis.instant_at((ms * 1_000.0).max(0.0) as u64) {
            When { at, events: u64::MAX } => Msg::SeekTime(at),
            step => Msg::Seek(step),
        })
    };
    let step = axis.stands_still_at(time as u64).then(|| dispatch.clone());
    let version = runs.iter().fold(0, |sum: u64, run| sum.wrapping_add(run.revision()));
    let marked = runs.to_vec();
    let marks = {
        let axis = axis.clone();
        move || html! { { for marked.iter().enumerate().map(|(nth, run)| marks_view(&run.get(), &axis, scale, nth == 0)) } }
    };
    let stretches: Vec<_> = runs.iter().map(|run| run.get().stretches()).collect();
    let end = format_decimal((edge / 1_000) as i64, 0);
    // The track is drawn thinner over the part of a long run whose details have been pruned.
    let outline = runs
        .iter()
        .filter_map(|run| run.get().current_branch().whole_run_trace().details_start_time())
        .max()
        .unwrap_or(0);
    let share = |time: f64| number(time / scale as f64 * 1000.0, 3);
    html! {
        <div class="scrub" title={runs.iter().find_map(|run| describe_pruned_history(&run.get()))}>
            <svg class="track" preserveAspectRatio="none" viewBox="0 0 1000 4" aria-hidden="true">
                <rect class="whole" width="1000" height="4" />
                <rect class="recorded" width={share(recorded as f64)} height="4" />
            </svg>
            { memo_view((stretches, axis, scale), stretches_view) }
            <svg class="track" preserveAspectRatio="none" viewBox="0 0 1000 4" aria-hidden="true">
                <rect class="outline" width={share(outline as f64)} height="1" />
            </svg>
            { memo_view_by_version((version, scale), marks) }
            <TimeSlider scale={scale / 1_000} ms={position / 1_000.0} {seek} {step}
                spoken={t!("{time} ms of {end} ms", time = fixed(time / 1_000.0, 0), end)} />
            if is_still_killing { <span class="armed">{ t!("Kill is still on. Press it again to stop.") }</span> }
        </div>
    }
}

/// Returns a click handler that takes the focus away from a slider when the page is in presenter mode. A
/// focused slider would swallow key presses from a presentation remote.
fn leave() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        if matches!(slider.closest(".presenting"), Ok(Some(_))) {
            let _ = slider.blur();
        }
    })
}

#[derive(Properties, PartialEq)]
struct RailProps {
    /// The slider's maximum value, in ms. The `ms` field holds the time shown.
    scale: u64,
    ms: f64,
    /// The current time as text for screen readers.
    spoken: String,
    /// Called with the time to seek to, in ms.
    seek: Callback<f64>,
    /// Set among steps by hand, where the slider's own increments would never leave a step's column.
    step: Option<Callback<Msg>>,
}

fn step_with_arrows(dispatch: Callback<Msg>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let msg = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => Msg::Back(StepSize::Event),
            "ArrowRight" | "ArrowUp" => Msg::Forward(StepSize::Event),
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        dispatch.emit(msg);
    })
}

/// How far a touch must move horizontally to count as scrubbing, in CSS pixels.
const ALONG: i32 = 5;

/// The scrubber's slider. The browser moves the thumb as soon as a finger touches the slider, but the reader
/// might only be scrolling the page. Seeking is therefore deferred until the finger moves sideways or is
/// lifted.
#[component]
fn TimeSlider(props: &RailProps) -> Html {
    // The x position at which the current touch began. It is cleared once the touch moves sideways.
    let resting = use_mut_ref(|| None::<i32>);
    let value_of = |input: HtmlInputElement| input.value_as_number();
    let down = {
        let resting = resting.clone();
        Callback::from(move |event: PointerEvent| {
            *resting.borrow_mut() = (event.pointer_type() == "touch").then(|| event.client_x());
        })
    };
    let moved = {
        let resting = resting.clone();
        Callback::from(move |event: PointerEvent| {
            resting.borrow_mut().take_if(|from| (event.client_x() - *from).abs() > ALONG);
        })
    };
    let up = {
        let resting = resting.clone();
        let seek = props.seek.clone();
        Callback::from(move |event: PointerEvent| {
            if resting.borrow_mut().take().is_some() {
                seek.emit(value_of(event.target_unchecked_into()));
            }
        })
    };
    // The touch turned into a page scroll. Restore the slider's value, because the browser won't.
    let cancel = {
        let resting = resting.clone();
        let ms = props.ms;
        Callback::from(move |event: PointerEvent| {
            if resting.borrow_mut().take().is_some() {
                event.target_unchecked_into::<HtmlInputElement>().set_value_as_number(ms);
            }
        })
    };
    let input = {
        let seek = props.seek.clone();
        Callback::from(move |event: InputEvent| {
            if resting.borrow().is_none() {
                seek.emit(value_of(event.target_unchecked_into()));
            }
        })
    };
    html! {
        <input type="range" onkeydown={props.step.clone().map(step_with_arrows)} aria-label={t!("Time")} min="0" max={props.scale.to_string()} step="any" value={fixed(props.ms, 3)}
            aria-valuetext={props.spoken.clone()} onpointerdown={down} onpointermove={moved} onpointerup={up} onpointercancel={cancel} oninput={input} onclick={leave()} />
    }
}

/// Renders the speed slider, *By hand* and, once the reader has moved the slider, the button that returns to automatic speed.
pub fn speed_control_view(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let pace = player.pace.mode();
    let shown = pace_words(player);
    let exponent = match pace {
        SpeedMode::Automatic => -1.9,
        SpeedMode::Fixed(exponent) => exponent,
    };
    let change = dispatch.reform(|event: InputEvent| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        Msg::Pace(SpeedMode::Fixed(if value.is_finite() { value.clamp(-3.0, 2.0) } else { 0.0 }))
    });
    let follow = dispatch.reform(|_: MouseEvent| Msg::Pace(SpeedMode::Automatic));
    let is_automatic = pace == SpeedMode::Automatic;
    let label = if is_automatic && !player.pace.is_throttled() { t!("Speed: auto") } else { &shown };
    let is_by_hand = player.world().holds_messages();
    let label = if is_by_hand { t!("Speed") } else { label };
    html! {
        <div class="pace">
            <span class="factor num" title={shown.clone()}>{ label }</span>
            if !is_automatic {
                <button class="btn small" onclick={follow}
                    title={t!("Slows down when something is happening and speeds up in between")}>{ t!("Auto") }</button>
            }
            <input type="range" aria-label={t!("Speed")} min="-3" max="2" step="0.1" value={number(exponent, 3)}
                aria-valuetext={shown.clone()} oninput={change} onclick={leave()} />
            <button class="btn small" aria-pressed={is_by_hand.to_string()} onclick={dispatch.reform(move |_| Msg::ByHand(!is_by_hand))}
                title={t!("Time stands still, and each message waits for you to deliver or drop it.")}>{ t!("By hand") }</button>
        </div>
    }
}

/// Formats the playback speed. If the machine can't keep up, shows the actual speed prefixed with `≤`.
fn pace_words(player: &Player) -> String {
    if player.pace.is_throttled() {
        return format!("≤{}", speed_text(player.pace.speed(), SpeedMode::Automatic));
    }
    speed_text(player.pace.speed(), player.pace.mode())
}

/// Formats a speed factor, such as `1/80×` or `2×`.
pub fn speed_text(factor: f64, pace: SpeedMode) -> String {
    let factor = match pace {
        SpeedMode::Fixed(exponent) => libm::pow(10.0, exponent),
        SpeedMode::Automatic if factor <= 0.0 => return "–".to_owned(),
        SpeedMode::Automatic => factor,
    };
    if factor < 0.95 { format!("1/{}×", fixed(1.0 / factor, 0)) } else { format!("{}×", fixed(factor, 0)) }
}

/// Renders the branch selector if there is more than one branch.
fn branches(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let change = dispatch.reform(|event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Msg::Branch(usize::try_from(chosen).unwrap_or_default())
    });
    let option = |(i, branch): (usize, &netsplit_engine::player::Branch)| {
        html! { <option key={i} data-branch={branch.name.clone()} selected={i == player.timeline.branches.current_index()}>{ branch.name.clone() }</option> }
    };
    html! {
        <div class="branches">
            if player.timeline.branches.all().len() > 1 {
                <span class="branch-icon">{ icon(icons::BRANCH) }</span>
                <select class="field" aria-label={t!("Branch")} title={player.current_branch().name.clone()} onchange={change}>
                    { for player.timeline.branches.all().iter().enumerate().map(option) }
                </select>
            }
        </div>
    }
}

/// If the run has been rewound, renders a notice that says how far back the playhead is, along with a button
/// that returns to the present.
pub fn rewound_notice_view(player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    let player = player.get();
    let past = player
        .timeline
        .is_rewound()
        .then(|| (player.timeline.recording_end().at - player.current_instant().at) as f64 / 1e6);
    let back = dispatch.reform(|_: MouseEvent| Msg::SeekToEnd);
    let ago = |seconds: f64| {
        let time = if seconds < 0.001 {
            format!("{} ms", shown(seconds * 1e3, 2))
        } else {
            format!("{} s", shown(seconds, if seconds < 0.1 { 3 } else { 1 }))
        };
        let text = t!("{time} ago", time);
        // On narrow screens, show only the duration and hide the words around it.
        let (before, after) = text.split_once(&time).unwrap_or_default();
        let word = |word: &str| {
            let word = Some(word.to_owned()).filter(|word| !word.is_empty());
            word.map(|word| html! { <span class="wide-only">{ word }</span> })
        };
        html! { <>{ " · " }{ for word(before) }{ &time }{ for word(after) }</> }
    };
    html! {
        if let Some(seconds) = past {
            <span class="then">
                <span class="chip past"><b>{ t!("Past") }</b>if seconds > 0.0 { { ago(seconds) } }</span>
                <button class="btn small" onclick={back}>{ t!("Back to now") }</button>
            </span>
        }
    }
}
