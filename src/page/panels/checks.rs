//! The checks panel, which lists each property with its statement and status.

use crate::page::prose::{sentence_view, text_with_glossary_tooltips_view};
use crate::page::search::search_card_view;
use netsplit_core::controls::search::SearchState;
use netsplit_core::controls::{Msg, PlayerHandle};
use netsplit_core::player::Player;
use netsplit_draw::class::class;
use netsplit_draw::describe::name;
use netsplit_draw::numbers::{seconds, thousands};
use netsplit_draw::words::Glossary;
use netsplit_sim::{PropertyKind, PropertyStatus, Verdict};
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::prelude::*;

pub fn status_symbol_and_css_class(standing: PropertyStatus) -> (&'static str, &'static str) {
    match standing {
        PropertyStatus::Holds => ("✔", "ok"),
        PropertyStatus::Violated => ("✖", "bad"),
        PropertyStatus::Pending => ("…", "pending"),
        PropertyStatus::Unknown => ("?", "pending"),
    }
}

/// Properties of the checks panel.
#[derive(PartialEq)]
pub struct ChecksProps {
    pub player: PlayerHandle,
    /// The state of the violation search.
    pub search: Rc<SearchState>,
    /// Sends a message to the page.
    pub dispatch: Callback<Msg>,
}

/// Renders the search card and the list of properties.
pub fn property_checks_view(props: &ChecksProps) -> Html {
    let player = props.player.get();
    let verdicts = player.world().verdicts();
    let events = player.current_instant().events;
    html! {
        <>
        if !verdicts.is_empty() || props.search.open { { search_card_view(&props.search, &player, &props.dispatch) } }
        <section class="sect" aria-label={t!("Checks")}>
            <h3>{ t!("Checked after every event ({events} so far)", events = thousands(events)) }</h3>
            if verdicts.is_empty() { <p class="hint">{ t!("With these settings, the lab checks no properties.") }</p> }
            <ul class="checks">
                { for verdicts.iter().map(|verdict| check(verdict, &player, &props.dispatch)) }
            </ul>
        </section>
        </>
    }
}

fn check(verdict: &Verdict, player: &Player, dispatch: &Callback<Msg>) -> Html {
    let (names, glossary) = (player.node_names(), player.lab().words());
    // A running playground program is the only kind of protocol that always reports what it is waiting for,
    // so only then does `None` mean that the property currently holds.
    let is_true_now =
        player.lab().program().is_some() && !player.world().is_stuck() && verdict.awaited.is_none();
    let (mark, class) = status_symbol_and_css_class(verdict.standing);
    let property = verdict.property;
    html! {
        <li key={property.label.id()} class="law" data-check={property.label.id()} data-verdict={verdict.standing.as_str()}>
            <div class="inv"><span class={class} aria-hidden="true">{ mark }</span>
                <b>{ property.label.text() }</b><span class={class!("verdict", class)}>{ tr(verdict.standing.as_str()) }</span></div>
            <p class="statement">{ text_with_glossary_tooltips_view(tr(property.about), glossary) }</p>
            { deadline(property.kind) }
            if let (Some(awaited), None) = (&verdict.awaited, &verdict.violation) {
                <p class="statement">{ awaited.plain_text(names) }</p>
            }
            if is_true_now && verdict.standing == PropertyStatus::Pending {
                <p class="statement">{ t!("The property holds for now, but the result isn't final until the deadline.") }</p>
            }
            { violation(verdict, names, glossary, dispatch) }
        </li>
    }
}

fn deadline(kind: PropertyKind) -> Html {
    match kind {
        PropertyKind::Safety => Html::default(),
        PropertyKind::Eventually(after) => {
            let time = netsplit_sim::FormattedMs(after);
            html! { <p class="statement">{ t!("Must hold no later than {time} after the last fault has \
            ended.", time) }</p> }
        }
    }
}

fn violation(verdict: &Verdict, names: &[String], glossary: Glossary, dispatch: &Callback<Msg>) -> Html {
    let Some(violation) = &verdict.violation else { return Html::default() };
    let when = violation.when;
    let onclick = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Msg::Seek(when));
            dispatch.emit(Msg::ReplayCauses(when.events));
        })
    };
    let at = t!("{time} s, event {number}", time = seconds(when.at), number = thousands(when.events));
    let nodes: Vec<&str> = violation.nodes.iter().map(|node| name(names, *node)).collect();
    html! {
        <div class="violation">
            <p>{ sentence_view(&violation.line.sentence_parts(names), glossary) }</p>
            <dl class="kv">
                <dt>{ t!("at") }</dt><dd>{ at }</dd>
                <dt>{ t!("nodes") }</dt><dd>{ nodes.join(" ") }</dd>
            </dl>
            <button type="button" class="btn" {onclick}>{ t!("Replay what led to this") }</button>
        </div>
    }
}
