//! The card under *Try to break it*, which shows a test's progress or its result.

use super::Event;
use super::form::{Form, describe_faults, form_view};
use super::job::Outcome;
use super::outcome::outcome_view;
use crate::page::run::search::panel::{self, Panel};
use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::memo::memo_view;
use netsplit_programs::lab::LabId;
use netsplit_programs::{Phase, Plans, Progress, Session, Verdict};
use netsplit_text::{t, tn};
use yew::{Callback, Html, html};

pub struct Card {
    pub lab: &'static LabId,
    pub form: Form,
    /// The test that `state` is about.
    pub session: Option<Session>,
    pub state: State,
    pub has_saved_failure: bool,
    pub is_copied: bool,
    /// Whether the stage had other settings than the test when that began.
    pub has_other_settings: bool,
}

pub enum State {
    Idle,
    Searching(Option<Progress>),
    /// The verdict is known, and the test goes on to shrink a failure or to look further after a pass.
    Decided(Outcome, Option<Progress>),
    Ended(Outcome),
    Stopped {
        passed: u64,
    },
    Refused(String),
}

impl State {
    fn as_str(&self) -> &'static str {
        match self {
            State::Idle => "asking",
            State::Searching(_) => "searching",
            State::Decided(outcome, _) if outcome.summary.verdict == Verdict::Pass => "searching",
            State::Decided(..) => "shrinking",
            State::Ended(outcome) => match outcome.summary.verdict {
                Verdict::Pass => "nothing",
                Verdict::Violation | Verdict::Error => "found",
                Verdict::Inconclusive => "inconclusive",
            },
            State::Stopped { .. } => "stopped",
            State::Refused(_) => "refused",
        }
    }
}

impl Card {
    /// The number of runs that have ended.
    pub fn run_count(&self) -> u64 {
        match (&self.state, &self.session) {
            (State::Searching(Some(now)), Some(session)) => now.seed.wrapping_sub(session.plans.first_seed()),
            (State::Decided(outcome, _) | State::Ended(outcome), _) => outcome.summary.runs,
            (State::Stopped { passed }, _) => *passed,
            _ => 0,
        }
    }
}

pub fn card_view(card: &Card, send: &Callback<Event>) -> Html {
    let is_open = !matches!(card.state, State::Idle);
    let is_busy = matches!(card.state, State::Searching(_) | State::Decided(..));
    let form = (card.form.clone(), card.has_saved_failure && is_open, send.clone());
    let title = t!("Tests your program with random requests and faults.");
    let now = html! {
        <>
            { state_view(card, send) }
            if is_busy { <p class="row">{ panel::button(t!("Cancel"), send.reform(|_| Event::Cancel)) }</p> }
        </>
    };
    let footer = html! {
        <>
            if card.has_saved_failure && !is_open {
                <button type="button" class="btn test-again" onclick={send.reform(|_| Event::TrySavedFailure)}>{ t!("Try the saved failure") }</button>
            }
            { memo_view(form, form_view) }
        </>
    };
    panel::view(Panel {
        class: Some("program-test"),
        phase: card.state.as_str(),
        runs: card.run_count(),
        start_button: panel::start_button(title, false, (!is_busy).then(|| send.reform(|_| Event::Start))),
        close: send.reform(|_| Event::Close),
        card: is_open.then(|| panel::Card { now, form: Html::default() }),
        footer,
    })
}

fn state_view(card: &Card, send: &Callback<Event>) -> Html {
    let Some(session) = &card.session else { return Html::default() };
    let subject = match &session.plans {
        Plans::Generated { options, .. } => describe_faults(options, card.lab),
        Plans::Saved(_) => t!("The test repeats the requests and faults of the saved failure.").to_owned(),
    };
    let has_other_delays = matches!(&session.plans, Plans::Generated { options, .. }
        if options.latency_distribution != card.lab.options.latency_distribution);
    let body = match &card.state {
        State::Searching(now) => progress_view(*now, &describe_progress(*now, card.run_count())),
        State::Decided(outcome, now) if outcome.summary.verdict == Verdict::Pass => {
            progress_view(*now, t!("The program has passed, and Netsplit is looking further."))
        }
        State::Decided(_, now) if session.plans.is_saved() => {
            progress_view(*now, t!("The program failed the test."))
        }
        State::Decided(found, now) => html! {
            <>
                { progress_view(*now, t!("The test found a violation, and is looking for the shortest run that shows it.")) }
                if let Some(failure) = &found.summary.failure { <p role="note">{ &failure.message }</p> }
            </>
        },
        State::Ended(outcome) => outcome_view(outcome, &session.plans, card.lab, card.is_copied, send),
        State::Stopped { passed: 0 } => {
            html! { <p role="status">{ t!("You stopped the test before its first verdict.") }</p> }
        }
        State::Stopped { passed } => html! {
            <p role="status">{ tn!(*passed, "You stopped the test after {n} run, which passed.", "You stopped the test after {n} runs, which all passed.") }</p>
        },
        State::Refused(why) => html! { <p class="problem" role="alert">{ error_text_view(why) }</p> },
        State::Idle => Html::default(),
    };
    html! {
        <>
            <p class="statement">{ subject }</p>
            if has_other_delays { <p class="hint">{ t!("In this test, the delays vary more than in the lab.") }</p> }
            if card.has_other_settings { <p class="hint">{ t!("The test doesn't use your network settings.") }</p> }
            { body }
        </>
    }
}

fn describe_progress(now: Option<Progress>, passed: u64) -> String {
    let run = passed + 1;
    match now.map(|now| now.phase) {
        None => t!("The program is starting.").to_owned(),
        Some(Phase::Requests) => t!("Run {run}: the clients are sending requests.", run),
        Some(_) => t!("Run {run}: the final checks are under way.", run),
    }
}

fn progress_view(now: Option<Progress>, words: &str) -> Html {
    let percent = now.map_or(0, |now| now.seconds_max.map_or(100, |most| 100 * now.seconds / most.max(1)));
    html! { <>{ panel::meter_view(percent) }<p class="num">{ words }</p></> }
}
