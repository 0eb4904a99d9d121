//! The search card, which shows a search's parameters, progress and result.

use super::panel::{self, Card, Panel};
use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::memo::memo_view;
use netsplit_catalogue::labs;
use netsplit_draw::class::class;
use netsplit_draw::numbers::{shown, thousands};
use netsplit_engine::controls::Msg;
use netsplit_engine::controls::search::{
    FoundFailure, SearchCardAction, SearchPhase, SearchRequest, SearchState, describe,
};
use netsplit_engine::lab::{Backend, Lab};
use netsplit_engine::player::Player;
use netsplit_text::{msg, spoken, t, tn, tr};
use std::ops::RangeInclusive;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub fn search_button(lab: &Lab, dispatch: &Callback<Msg>) -> Html {
    let disabled = lab.backend().load_error().is_some();
    let title = t!("Tries thousands of fault schedules to find a violation.");
    panel::start_button(title, disabled, Some(ask(dispatch, SearchCardAction::OpenAndStart)))
}

fn ask(dispatch: &Callback<Msg>, ask: SearchCardAction) -> Callback<MouseEvent> {
    dispatch.reform(move |_: MouseEvent| Msg::Search(ask.clone()))
}

/// Renders the search button, followed by the search card if the card is open.
pub fn search_card_view(search: &SearchState, player: &Player, dispatch: &Callback<Msg>) -> Html {
    let card = search.open.then(|| Card {
        now: now(search, player.lab(), dispatch),
        form: memo_view(Form::of(search, player, dispatch), form),
    });
    panel::view(Panel {
        class: None,
        phase: search.phase.as_str(),
        runs: search.schedule_and_event_counts().0,
        start_button: search_button(player.lab(), dispatch),
        close: ask(dispatch, SearchCardAction::Close),
        card,
        footer: Html::default(),
    })
}

/// Renders the search's progress or its result.
fn now(search: &SearchState, lab: &Lab, dispatch: &Callback<Msg>) -> Html {
    let run = search.searched_scenario();
    let searched = search.searched_lab().unwrap_or(lab);
    let subject =
        run.as_ref().map_or_default(|run| describe::describe_searched_run(searched, run, search.request()));
    let network = run.and_then(|run| describe::describe_custom_network(lab, &run));
    let body = match &search.phase {
        SearchPhase::NotStarted => return Html::default(),
        SearchPhase::Searching => {
            html! { <>{ panel::meter_view(search.progress_percent()) }{ figures(search) }</> }
        }
        SearchPhase::Shrinking(found) => shrinking(found),
        SearchPhase::Found { failure: finding, is_fully_shrunk: whole } => {
            found(searched, search, finding, *whole, dispatch)
        }
        SearchPhase::NothingFound { late } => {
            let words = describe::describe_nothing_found(search, lab.about.title, *late);
            // An exercise's faults can't be changed.
            let can_narrow = *late && lab.capabilities.is_editable && lab.backend().exercise().is_none();
            html! {
                <>
                    if search.has_passed() { { passing_remark(lab.backend()) } }
                    <p><span class="ok" aria-hidden="true">{ "✔ " }</span>{ words }</p>
                    { panel::continue_view(search.request().seed, ask(dispatch, SearchCardAction::ContinueWithNextSeed)) }
                    if can_narrow {
                        <p class="hint">{ t!("A rare bug can take more schedules to find. Increase “Seconds”, or export “faults” with just one kind of fault to focus the search.") }</p>
                    }
                </>
            }
        }
        SearchPhase::Stopped => html! { <p>{ describe::describe_stopped(search) }</p> },
        SearchPhase::Refused(why) => html! { <p class="problem">{ error_text_view(why) }</p> },
    };
    let assumed = describe::describe_setting_overrides(lab, search.setting_overrides());
    html! {
        <>
            <p class="statement">{ subject }</p>
            if let Some(network) = network { <p class="hint">{ network }</p> }
            if let Some(assumed) = assumed { <p class="hint">{ assumed }</p> }
            { body }
        </>
    }
}

/// Explains what it means to pass the search, if the lab has something to say. If its code solves an exercise,
/// also links to the next exercise.
fn passing_remark(backend: &dyn Backend) -> Html {
    let exercises = labs::playground().map_or_default(|playground| (playground.exercises)());
    let next = exercises.iter().skip_while(|one| backend.exercise() != Some(one.id)).nth(1);
    html! {
        <>
            if let Some(remark) = backend.passing_remark() { <p><b>{ tr(remark) }</b></p> }
            if let Some(next) = next {
                <p class="row"><a class="btn primary" href={format!("#/playground?exercise={}", next.id)}>{ t!("Next exercise") }</a></p>
            }
        </>
    }
}

/// Renders how many schedules and events have been tried, both in total and per second.
fn figures(search: &SearchState) -> Html {
    let (runs, events) = search.schedule_and_event_counts();
    let rate =
        |count: u64| describe::format_approximate_count((count as f64 / search.seconds.max(0.1)) as u64);
    let hands = match search.workers {
        0 => t!("this page alone").to_owned(),
        workers => tn!(workers as u64, "{n} worker", "{n} workers"),
    };
    let row = |name: &'static str, value: String| html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <dl class="kv hunt-figures">
            { row(t!("schedules"), format!("{} · {} /s", thousands(runs), rate(runs))) }
            { row(t!("events"), format!("{} · {} /s", describe::format_approximate_count(events), rate(events))) }
            { row(t!("by"), t!("{hands}, {time} s", hands, time = shown(search.seconds, 1))) }
        </dl>
    }
}

fn shrinking(found: &FoundFailure) -> Html {
    let words = tn!(
        found.first.into(),
        "Violated: {property}. Shrinking the schedule: {left} of {n} action left, {tried} versions tried.",
        "Violated: {property}. Shrinking the schedule: {left} of {n} actions left, {tried} versions tried.",
        property = &found.failure.name,
        left = found.failure.inputs,
        tried = thousands(found.tried),
    );
    html! { <><p class="num">{ words }</p><p class="hint">{ &found.failure.stage_text }</p></> }
}

fn found(
    lab: &Lab,
    search: &SearchState,
    finding: &FoundFailure,
    whole: bool,
    dispatch: &Callback<Msg>,
) -> Html {
    let settings = search.searched_scenario().map_or_default(|run| {
        describe::describe_changed_settings(lab, &run, &finding.failure, search.setting_overrides())
    });
    let steps: Vec<Html> = finding.steps.iter().map(|(at, text)| panel::step_view(*at, text)).collect();
    html! {
        <>
            <p class="hunt-found"><span class="bad" aria-hidden="true">{ "✖ " }</span>{ describe::describe_failure(&finding.failure) }</p>
            if !steps.is_empty() { { panel::steps_view(steps) } }
            if !settings.is_empty() {
                <p>{ t!("The search made this new run as small as it could. Your own run is kept as a branch.") }</p>
                <p class="hint">{ t!("Changed settings: {settings}", settings = settings.join(", ")) }</p>
            }
            if whole {
                <p>{ t!("The replay starts by itself, and you can play it again.") }</p>
            }
            <p class="row">
                { panel::play_button(ask(dispatch, SearchCardAction::PlayAndCloseDrawer)) }
                { panel::button(t!("Copy link"), ask(dispatch, SearchCardAction::CopyLink)) }
                { panel::button(t!("Save scenario"), ask(dispatch, SearchCardAction::SaveScenario)) }
            </p>
            { panel::copied_view(search.copied) }
            <p class="hint num">{ describe::describe_discovery_and_shrinking(finding, whole) }</p>
        </>
    }
}

/// The data needed to render the search form. The run itself is left out, because it keeps changing while the
/// reader types.
#[derive(PartialEq)]
struct Form {
    wish: SearchRequest,
    busy: bool,
    found: bool,
    faults: String,
    dispatch: Callback<Msg>,
}

impl Form {
    fn of(search: &SearchState, player: &Player, dispatch: &Callback<Msg>) -> Self {
        Form {
            wish: search.form.clone(),
            busy: search.is_running(),
            found: search.found_failure().is_some(),
            faults: player.lab().tolerated_faults(player.world()).describe(),
            dispatch: dispatch.clone(),
        }
    }
}

fn form(from: &Form) -> Html {
    let Form { wish, busy, found, faults, dispatch } = from;
    let busy = *busy;
    let found = *found;
    let radio = |group: &'static str, label: &'static str, on: bool, wish: SearchRequest| {
        let onchange =
            dispatch.reform(move |_: Event| Msg::Search(SearchCardAction::EditRequest(wish.clone())));
        html! { <label><input type="radio" name={group} checked={on} {onchange} />{ label }</label> }
    };
    let with = |change: fn(&mut SearchRequest)| {
        let mut wish = wish.clone();
        change(&mut wish);
        wish
    };
    let submit = {
        let dispatch = dispatch.clone();
        let action = if busy { SearchCardAction::Cancel } else { SearchCardAction::Restart };
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            dispatch.emit(Msg::Search(action.clone()));
        })
    };
    html! {
        <form class="hunt-form" onsubmit={submit}>
            <fieldset disabled={busy}>
                <legend class="unseen">{ t!("What to search") }</legend>
                <div class="hunt-choice" role="radiogroup" aria-label={t!("Starting point")}>
                    { radio("hunt-from", t!("From the start"), !wish.from_shown, with(|wish| wish.from_shown = false)) }
                    { radio("hunt-from", t!("From this moment"), wish.from_shown, with(|wish| wish.from_shown = true)) }
                </div>
                <div class="hunt-choice" role="radiogroup" aria-label={t!("Which faults")}>
                    { radio("hunt-faults", t!("Faults the protocol tolerates"), !wish.any_fault, with(|wish| wish.any_fault = false)) }
                    { radio("hunt-faults", t!("Any fault"), wish.any_fault, with(|wish| wish.any_fault = true)) }
                </div>
                <p class="hint">{ t!("Tolerated: {faults}.", faults) }</p>
                <div class="hunt-limits">
                    { number(msg!("Schedules"), wish.runs, 1..=RUNS_MAX, wish, |wish, value| wish.runs = value, dispatch) }
                    { number(msg!("Seconds"), wish.seconds, 1..=SECONDS_MAX, wish, |wish, value| wish.seconds = value, dispatch) }
                    { number(msg!("Seed"), wish.seed, 0..=u64::MAX, wish, |wish, value| wish.seed = value, dispatch) }
                </div>
            </fieldset>
            <p class="row"><button type="submit" id="hunt-go" class={class!("btn", (!busy && !found).then_some("primary"))}>{ if busy { t!("Cancel") } else { t!("Search") } }</button></p>
        </form>
    }
}

/// The maximum number of schedules in one search.
const RUNS_MAX: u64 = 1_000_000_000;
const SECONDS_MAX: u64 = 86_400;

fn number(
    label: &'static str,
    value: u64,
    allowed: RangeInclusive<u64>,
    wish: &SearchRequest,
    set: fn(&mut SearchRequest, u64),
    dispatch: &Callback<Msg>,
) -> Html {
    let wish = wish.clone();
    let onchange = dispatch.reform(move |event: Event| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        let text = field.value();
        match text.replace([spoken().marks.1, ' '], "").parse() {
            Ok(value) if allowed.contains(&value) => {
                let mut wish = wish.clone();
                set(&mut wish, value);
                Msg::Search(SearchCardAction::EditRequest(wish))
            }
            _ => {
                field.set_value(&value.to_string());
                Msg::ShowError(t!(
                    "{field}: `{text}` isn't valid. Enter a whole number from {least} to {most}.",
                    field = tr(label),
                    text,
                    least = allowed.start(),
                    most = thousands(*allowed.end()),
                ))
            }
        }
    });
    html! { <label>{ tr(label) }<input class="field num" inputmode="numeric" value={value.to_string()} {onchange} /></label> }
}
