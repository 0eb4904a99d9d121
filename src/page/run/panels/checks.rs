//! The guarantees in the *Break it* tab: each property in plain words, with its published name and status.

use super::fold_view;
use crate::page::widgets::prose::{sentence_view, text_with_glossary_tooltips_view};
use netsplit_catalogue::labs;
use netsplit_draw::class::class;
use netsplit_draw::numbers::{seconds, thousands};
use netsplit_engine::controls::{Msg, PlayerHandle, Question};
use netsplit_engine::player::{Player, queries};
use netsplit_engine::scenario::verdict::{
    causes_heading, describe_given_up, describe_missed_deadline, describe_status, holds_without_guarantee,
};
use netsplit_sim::{Cause, PropertyKind, PropertyStatus, Verdict};
use netsplit_text::{t, tn, tr};
use yew::prelude::*;

pub fn status_symbol_and_css_class(standing: PropertyStatus) -> (&'static str, &'static str) {
    match standing {
        PropertyStatus::Holds => ("✔", "ok"),
        PropertyStatus::Violated => ("✖", "bad"),
        PropertyStatus::Pending => ("…", "pending"),
        PropertyStatus::Unknown => ("?", "pending"),
    }
}

const NO_GUARANTEE: (&str, &str) = ("○", "pending");

/// A property that the settings give up gets no tick, because a tick reads as a guarantee.
pub fn verdict_symbol_and_css_class(verdict: &Verdict) -> (&'static str, &'static str) {
    if holds_without_guarantee(verdict) {
        NO_GUARANTEE
    } else {
        status_symbol_and_css_class(verdict.standing)
    }
}

/// The number of guarantees that are shown before the fold, unless more are violated.
const SHOWN: usize = 3;

/// Renders the properties, with the violated ones first.
pub fn guarantees_view((player, dispatch): &(PlayerHandle, Callback<Msg>)) -> Html {
    let player = player.get();
    let verdicts = player.lab().verdicts(player.world());
    let (mut sorted, rest): (Vec<&Verdict>, Vec<&Verdict>) =
        verdicts.iter().partition(|verdict| verdict.standing == PropertyStatus::Violated);
    let count = sorted.len().max(SHOWN).min(verdicts.len());
    sorted.extend(rest);
    let (shown, folded) = sorted.split_at(count);
    let is_a_rule_off =
        player.lab().params().any(|param| param.rule && player.world().setting(param.key) == Some(0));
    let list = |verdicts: &[&Verdict], detailed: bool| {
        let item = |verdict: &&Verdict| check(verdict, detailed, is_a_rule_off, &player, dispatch);
        html! { <ul class="checks">{ for verdicts.iter().map(item) }</ul> }
    };
    let more = tn!(
        folded.len() as u64,
        "and {n} more, checked after every event",
        "and {n} more, checked after every event"
    );
    let is_all_guaranteed = verdicts.iter().all(|verdict| verdict.given_up_by.is_empty())
        && !is_a_rule_off
        && player.world().broken_assumptions().is_empty();
    // A tick says that nothing is corrupted, which is also true of a system that has stopped.
    let heading = if is_all_guaranteed {
        t!("What it guarantees, even in an outage")
    } else {
        t!("What it checks, even in an outage")
    };
    html! {
        <section class="sect guarantees" aria-label={t!("Checks")}>
            <h3 title={t!("Checked after every event ({events} so far)", events = thousands(player.current_instant().events))}>{ heading }</h3>
            if verdicts.is_empty() { <p class="hint">{ t!("With these settings, the lab checks no properties.") }</p> }
            { broken_assumptions_view(&player) }
            { list(shown, false) }
            if !folded.is_empty() { { fold_view(more, false, list(folded, true)) } }
        </section>
    }
}

/// Says how the run has left the protocol's fault model, if it has. Some assumptions hold again after a repair.
pub fn broken_assumptions_view(player: &Player) -> Html {
    let lines = player.world().broken_assumptions();
    if lines.is_empty() {
        return Html::default();
    }
    let heading = if lines.len() == 1 { t!("Broken assumption") } else { t!("Broken assumptions") };
    html! {
        <div class="assumptions" role="note" aria-label={heading}>
            <b>{ heading }</b>
            { for lines.iter().map(|line| html! { <p>{ line.plain_text(player.node_titles()) }</p> }) }
            <p class="hint">{ t!("So a tick below is no guarantee.") }</p>
        </div>
    }
}

/// Splits a property's description into the statement and the reference in brackets at its end.
fn statement_and_source(about: &str) -> (&str, Option<&str>) {
    let parts = about.strip_suffix(')').and_then(|rest| rest.rsplit_once(". ("));
    parts.map_or((about, None), |(statement, source)| (&about[..=statement.len()], Some(source)))
}

/// Renders a property. The first few are meant to be taken in at a glance, so they aren't `detailed`.
fn check(
    verdict: &Verdict,
    detailed: bool,
    is_a_rule_off: bool,
    player: &Player,
    dispatch: &Callback<Msg>,
) -> Html {
    let names = player.node_titles();
    let glossary = labs::words_of(player.lab());
    let reports_every_wait = player.lab().capabilities.reports_every_wait;
    let is_true_now = reports_every_wait && !player.world().is_stuck() && verdict.awaited.is_none();
    // A lab's clients are often waiting for a moment, so this line would flicker while all is well.
    let is_wait_shown = match verdict.standing {
        PropertyStatus::Holds | PropertyStatus::Pending => reports_every_wait || !player.pace.is_playing(),
        PropertyStatus::Unknown => true,
        PropertyStatus::Violated => false,
    };
    // Few labs say which properties depend on a rule.
    let is_in_doubt = verdict.standing == PropertyStatus::Holds && is_a_rule_off;
    let (mark, class) = if is_in_doubt { NO_GUARANTEE } else { verdict_symbol_and_css_class(verdict) };
    let property = verdict.property;
    let (statement, source) = statement_and_source(tr(property.about));
    let (first, rest) = statement.split_at(statement.find(". ").map_or(statement.len(), |end| end + 1));
    html! {
        <li key={property.label.id()} class="law" data-check={property.label.id()} data-verdict={verdict.standing.as_str()}>
            <span class={class!("sign", class)} aria-hidden="true">{ mark }</span>
            if detailed {
                <p>{ text_with_glossary_tooltips_view(statement, glossary) }</p>
            } else {
                <p title={(!rest.is_empty()).then_some(statement)}>{ first }<span class="rest">{ rest }</span></p>
            }
            <p class="hint">
                <span>{ property.label.text() }</span>
                if let Some(source) = source { { " · " }{ source } }
                <span class={if verdict.standing == PropertyStatus::Holds && !is_in_doubt { "unseen" } else { class }}>{ " · " }{ status_in_words(verdict, is_in_doubt) }</span>
            </p>
            if let Some(text) = describe_given_up(verdict) { <p class="hint">{ text }</p> }
            { deadline(property.kind) }
            if let Some(awaited) = verdict.awaited.as_ref().filter(|_| is_wait_shown) {
                <p class="hint">{ awaited.plain_text(names) }</p>
            }
            if is_true_now && verdict.standing == PropertyStatus::Pending {
                <p class="hint">{ t!("The property holds for now, but the result isn't final until the deadline.") }</p>
            }
            { violation(verdict, player, dispatch) }
        </li>
    }
}

/// New work keeps moving a deadline, so *pending* would stay beside a property that has visibly been met.
fn status_in_words(verdict: &Verdict, is_in_doubt: bool) -> &'static str {
    if is_in_doubt || verdict.standing == PropertyStatus::Pending {
        t!("not violated so far")
    } else {
        describe_status(verdict)
    }
}

fn deadline(kind: PropertyKind) -> Html {
    match kind {
        PropertyKind::Safety => Html::default(),
        PropertyKind::Eventually(after) => {
            let time = if after >= 1_000_000 && after % 1_000_000 == 0 {
                format!("{} s", after / 1_000_000)
            } else {
                netsplit_sim::FormattedMs(after).to_string()
            };
            html! { <p class="hint">{ t!("Must hold no later than {time} after the last fault has \
            ended.", time) }</p> }
        }
    }
}

/// Renders what went wrong and why, if the property is violated.
fn violation(verdict: &Verdict, player: &Player, dispatch: &Callback<Msg>) -> Html {
    let names = player.node_titles();
    let cause =
        |cause: &Cause| html! { <span data-cause={cause.kind()}>{ " " }{ cause.plain_text(names) }</span> };
    let causes = causes_heading(player.lab(), &verdict.causes).map(
        |heading| html! { <p class="why"><b>{ heading }</b>{ for verdict.causes.iter().map(cause) }</p> },
    );
    let question = Question::Property(verdict.property.label.id());
    let ask = dispatch.reform(move |_: MouseEvent| Msg::Why(question));
    let ask = html! { <button type="button" class="btn" onclick={ask}>{ t!("Why?") }</button> };
    if let Some(text) = describe_missed_deadline(verdict, names) {
        return html! { <div class="violation"><p>{ text }</p>{ causes }{ ask }</div> };
    }
    let Some(violation) = &verdict.violation else { return Html::default() };
    let when = violation.when;
    let event = queries::event_behind(&player.timeline, violation);
    let onclick = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Msg::Seek(when));
            if let Some(event) = event {
                dispatch.emit(Msg::ReplayCauses(event));
            }
        })
    };
    let time = seconds(when.at);
    // The sentence is in the present tense, so the time comes first.
    let at = t!("At {time} s, in event {number}:", time, number = thousands(when.events));
    html! {
        <div class="violation">
            <p class="hint">{ at }</p>
            <p>{ sentence_view(&violation.line.sentence_parts(names), labs::words_of(player.lab())) }</p>
            { causes }
            <button type="button" class="btn" {onclick}>
                if event.is_some() { { t!("Replay what led to this") } } else { { t!("Go to {time} s", time) } }
            </button>
            { " " }{ ask }
        </div>
    }
}
