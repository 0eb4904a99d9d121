//! The transport: play, pause, steps, the scrubber, the pace, branches.

use super::memo::memo_view_by_version;
use netsplit_core::controls::{Msg, PlayerHandle, describe_pruned_history};
use netsplit_core::player::{Player, SpeedMode, StepSize};
use netsplit_draw::class::class;
use netsplit_draw::icons::{self, icon};
use netsplit_draw::numbers::{clock, fixed, number, shown};
use netsplit_sim::format_decimal;
use netsplit_text::t;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The transport of one run, or of several at the same time, the first of which stands for all; `time` is what is
/// shown, µs.
pub fn playback_controls_view(runs: &[PlayerHandle], time: f64, dispatch: &Callback<Msg>) -> Html {
    let player = runs[0].get();
    let running = player.is_playing();
    let button = |name: &'static str, class: &'static str, path: &'static str, msg: Msg| {
        let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
        html! { <button class={class!("round", class)} aria-label={name} title={name} {onclick}>{ icon(path) }</button> }
    };
    let step = |story: Msg, event: Msg| {
        dispatch.reform(move |click: MouseEvent| if click.alt_key() { event.clone() } else { story.clone() })
    };
    let play = if running {
        button(t!("Pause"), "play", icons::PAUSE, Msg::SetRunning(false))
    } else {
        button(t!("Play"), "play", icons::PLAY, Msg::SetRunning(true))
    };
    let back = step(Msg::Back(StepSize::Story), Msg::Back(StepSize::Event));
    let forward = step(Msg::Forward(StepSize::Story), Msg::Forward(StepSize::Event));
    html! {
        <div class="transport" role="group" aria-label={t!("Playback")}>
            { button(t!("Previous milestone"), "wide", icons::PREVIOUS, Msg::Back(StepSize::Milestone)) }
            <button class="round" aria-label={t!("Step back")} title={t!("Step back (Alt: one event)")} onclick={back}>{ icon(icons::BACK) }</button>
            { play }
            <button class="round" aria-label={t!("Step forward")} title={t!("Step forward (Alt: one event)")} onclick={forward}>{ icon(icons::FORWARD) }</button>
            { button(t!("Next milestone"), "wide", icons::NEXT, Msg::Forward(StepSize::Milestone)) }
            <output class="clock mono" aria-label={t!("Simulated time")}>{ clock(time) }</output>
            { scrubber(runs, time, dispatch) }
            { pace_control(player.pace(), &pace_words(&player), dispatch) }
            { branches(&player, dispatch) }
        </div>
    }
}

/// The scale of the scrubber, µs: doubles when it is full.
fn scale(edge: u64) -> u64 {
    let mut scale = 2_000_000;
    while scale <= edge {
        scale *= 2;
    }
    scale
}

/// The scrubber with its milestone marks.
fn scrubber(runs: &[PlayerHandle], time: f64, dispatch: &Callback<Msg>) -> Html {
    let edge = runs.iter().map(|run| run.get().recording_end().at).max().unwrap_or_default();
    let scale = scale(edge);
    let seek = dispatch.reform(|ms: f64| Msg::SeekTime((ms * 1_000.0).max(0.0) as u64));
    let ms = time / 1_000.0;
    let version = runs.iter().fold(0, |sum: u64, run| sum.wrapping_add(run.revision()));
    let marked = runs.to_vec();
    let marks_view = move || html! { { for marked.iter().map(|run| marks(&run.get(), scale)) } };
    let end = format_decimal((edge / 1_000) as i64, 0);
    // In a long run the track is thin where only an outline is kept.
    let outline = runs
        .iter()
        .filter_map(|run| run.get().current_branch().whole_run_trace().details_start_time())
        .max()
        .unwrap_or(0);
    let share = |time: f64| number(time / scale as f64 * 1000.0, 3);
    html! {
        <div class="scrub" title={runs.iter().find_map(|run| describe_pruned_history(&run.get()))}>
            { memo_view_by_version((version, scale), marks_view) }
            <svg class="track" preserveAspectRatio="none" viewBox="0 0 1000 4" aria-hidden="true">
                <rect class="whole" width="1000" height="4" />
                <rect class="recorded" width={share(edge as f64)} height="4" />
                <rect class="played" width={share(time)} height="4" />
                <rect class="outline" width={share(outline as f64)} height="2" />
            </svg>
            <TimeSlider scale={scale / 1_000} {ms} spoken={t!("{time} ms of {end} ms", time = fixed(ms, 0), end)} {seek} />
        </div>
    }
}

/// Gives up the focus after a click, where the page is shown to a room: the slider would take a clicker's keys for itself.
fn leave() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        if matches!(slider.closest(".presenting"), Ok(Some(_))) {
            let _ = slider.blur();
        }
    })
}

/// Properties of [`TimeSlider`].
#[derive(Properties, PartialEq)]
struct RailProps {
    /// The time at its end, and the time shown, ms.
    scale: u64,
    ms: f64,
    /// The time shown, in words.
    spoken: String,
    /// Hears which time is asked for, ms.
    seek: Callback<f64>,
}

/// A finger has moved along the scrubber when it has moved so far sideways, CSS pixels.
const ALONG: i32 = 5;

/// What is moved along the scrubber. Where a finger comes down the browser puts the time at once; but it may only pass, to scroll
/// the page around a lab. So it counts when the finger has moved along, or is lifted.
#[component]
fn TimeSlider(props: &RailProps) -> Html {
    // Where a finger came down that has not moved along yet.
    let resting = use_mut_ref(|| None::<i32>);
    let asked = |input: HtmlInputElement| input.value_as_number();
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
        let (resting, seek) = (resting.clone(), props.seek.clone());
        Callback::from(move |event: PointerEvent| {
            if resting.borrow_mut().take().is_some() {
                seek.emit(asked(event.target_unchecked_into()));
            }
        })
    };
    // The page scrolls: nothing was asked for, and the browser puts nothing back.
    let cancel = {
        let (resting, ms) = (resting.clone(), props.ms);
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
                seek.emit(asked(event.target_unchecked_into()));
            }
        })
    };
    html! {
        <input type="range" aria-label={t!("Time")} min="0" max={props.scale.to_string()} step="any" value={fixed(props.ms, 3)}
            aria-valuetext={props.spoken.clone()} onpointerdown={down} onpointermove={moved} onpointerup={up} onpointercancel={cancel} oninput={input} onclick={leave()} />
    }
}

/// Milestones and faults on the scrubber; at most so many, or they would say nothing.
const MARKS_MAX: usize = 60;

fn marks(player: &Player, scale: u64) -> Html {
    let (trace, edge) = (player.current_branch().whole_run_trace(), player.recording_end());
    let place = |at: u64| number(at as f64 / scale as f64 * 1000.0, 3);
    // From the newest back, so that a long run costs no more than a short one.
    let milestones = trace.story_lines(0..trace.story_index_after(edge)).rev();
    let milestones = milestones.filter(|(_, line)| line.line.milestone.is_some());
    let milestones = milestones.map(|(_, line)| (line.when.at, "milestone"));
    let faults = trace.inputs.iter().rev().filter(|mark| mark.when <= edge && mark.applied);
    let faults = faults.map(|mark| (mark.when.at, "fault"));
    let violations = player
        .current_branch()
        .violations
        .iter()
        .filter(|when| **when <= edge)
        .map(|when| (when.at, "violation"));
    let all = milestones.take(MARKS_MAX).chain(faults.take(MARKS_MAX)).chain(violations);
    html! {
        <svg class="marks" preserveAspectRatio="none" viewBox="0 0 1000 12" aria-hidden="true">
            { for all.enumerate().map(|(i, (at, class))| html! {
                <line key={i} class={class} x1={place(at)} x2={place(at)} y1="0" y2="12" />
            }) }
        </svg>
    }
}

/// The speed slider, and the button that returns to following.
fn pace_control(pace: SpeedMode, shown: &str, dispatch: &Callback<Msg>) -> Html {
    let exponent = match pace {
        SpeedMode::Automatic => -1.9,
        SpeedMode::Fixed(exponent) => exponent,
    };
    let change = dispatch.reform(|event: InputEvent| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        Msg::Pace(SpeedMode::Fixed(if value.is_finite() { value.clamp(-3.0, 2.0) } else { 0.0 }))
    });
    let follow = dispatch.reform(|_: MouseEvent| Msg::Pace(SpeedMode::Automatic));
    let following = pace == SpeedMode::Automatic;
    html! {
        <div class="pace">
            <button class={class!("btn", "small", following.then_some("on"))} aria-pressed={following.to_string()} onclick={follow}
                title={t!("Slows down when something is happening and speeds up in between")}>{ t!("Auto") }</button>
            <span class="factor mono">{ shown }</span>
            <input type="range" aria-label={t!("Speed")} min="-3" max="2" step="0.1" value={number(exponent, 3)}
                aria-valuetext={shown.to_owned()} oninput={change} onclick={leave()} />
        </div>
    }
}

/// The pace in words: the speed that is reached, marked where that is all this machine can do.
fn pace_words(player: &Player) -> String {
    if player.is_throttled() {
        return format!("≤{}", speed_text(player.speed(), SpeedMode::Automatic));
    }
    speed_text(player.speed(), player.pace())
}

/// A factor as people say it: `1/80×`, `2×`.
pub fn speed_text(factor: f64, pace: SpeedMode) -> String {
    let factor = match pace {
        SpeedMode::Fixed(exponent) => libm::pow(10.0, exponent),
        SpeedMode::Automatic if factor <= 0.0 => return "–".to_owned(),
        SpeedMode::Automatic => factor,
    };
    if factor < 0.95 { format!("1/{}×", fixed(1.0 / factor, 0)) } else { format!("{}×", fixed(factor, 0)) }
}

/// The branches, when there is more than one.
fn branches(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let change = dispatch.reform(|event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Msg::Branch(usize::try_from(chosen).unwrap_or_default())
    });
    let option = |(i, branch): (usize, &netsplit_core::player::Branch)| {
        html! { <option key={i} data-branch={branch.name.clone()} selected={i == player.current_branch_index()}>{ branch.name.clone() }</option> }
    };
    html! {
        <div class="branches">
            if player.branches().len() > 1 {
                <span class="branch-icon">{ icon(icons::BRANCH) }</span>
                <select class="field" aria-label={t!("Branch")} title={player.current_branch().name.clone()} onchange={change}>
                    { for player.branches().iter().enumerate().map(option) }
                </select>
            }
        </div>
    }
}

/// That the past is shown, how long ago it was, and the way back.
pub fn rewound_notice_view(player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    let player = player.get();
    let past =
        player.is_rewound().then(|| (player.recording_end().at - player.current_instant().at) as f64 / 1e6);
    let back = dispatch.reform(|_: MouseEvent| Msg::SeekToEnd);
    let ago = |seconds: f64| {
        let time = format!("{} s", shown(seconds, if seconds < 0.1 { 3 } else { 1 }));
        let said = t!("{time} ago", time);
        // Where there is little room the time stands alone.
        let (before, after) = said.split_once(&time).unwrap_or_default();
        let word = |word: &str| {
            let word = Some(word.to_owned()).filter(|word| !word.is_empty());
            word.map(|word| html! { <span class="wide-only">{ word }</span> })
        };
        html! { <>{ " · " }{ for word(before) }{ &time }{ for word(after) }</> }
    };
    html! {
        if let Some(seconds) = past {
            <span class="then">
                <span class="chip past"><b>{ t!("Past") }</b>{ ago(seconds) }</span>
                <button class="btn small" onclick={back}>{ t!("Back to now") }</button>
            </span>
        }
    }
}
