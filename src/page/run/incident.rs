//! The card that tells the true story behind a scene and offers its remedy. It heads the *Break it* panel, and
//! opens as a dialog where that panel is out of sight.

use crate::page::run::scene_description::scene_description;
use crate::page::widgets::lazy_view::{lazy_view, load_error_view};
use netsplit_catalogue::incidents;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::class::class;
use netsplit_engine::controls::{Dialog, Msg};
use netsplit_engine::player::{Player, queries};
use netsplit_kit::lab::{Incident, IncidentKind, RemedySource};
use netsplit_text::{t, tr};
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq)]
pub enum Place {
    Panel,
    Dialog,
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    /// The incident's index in the catalogue.
    index: usize,
    scene: Option<&'static str>,
    what_to_watch: String,
    has_reader_acted: bool,
    is_paused_at_violation: bool,
    place: Place,
    dispatch: Callback<Msg>,
}

static CARD: Lazy<fn(&Props) -> Html> =
    lazy!(incident_card: fn(&Props) -> Html = |props| html! { <IncidentCard ..props.clone() /> });

/// Renders the card, if the run began as an incident.
pub fn incident_view(player: &Player, place: Place, dispatch: &Callback<Msg>) -> Option<Html> {
    let branch = player.current_branch();
    let props = Props {
        index: incidents::index_of_run(player)?,
        scene: branch.setup.scene,
        what_to_watch: what_to_watch(player)?,
        has_reader_acted: branch.is_readers_own(),
        is_paused_at_violation: !player.pace.is_playing() && queries::is_at_violation(&player.timeline),
        place,
        dispatch: dispatch.clone(),
    };
    Some(html! { <div class="incident-place">{ lazy_view("incident", props, &CARD) }</div> })
}

/// Renders the button that opens the card as a dialog, if the run began as an incident.
pub fn incident_button(player: &Player, dispatch: &Callback<Msg>) -> Option<Html> {
    incidents::index_of_run(player)?;
    let onclick = dispatch.reform(|_: MouseEvent| Msg::Dialog(Some(Dialog::Incident)));
    Some(
        html! { <button type="button" class="btn small to-incident" {onclick}>{ t!("What happened?") }</button> },
    )
}

/// Renders the caption of an embed, if its run began as an incident.
pub fn incident_caption(player: &Player, dispatch: &Callback<Msg>) -> Option<Html> {
    let button = incident_button(player, dispatch)?;
    let scene = player.lab().scene(player.current_branch().setup.scene?)?;
    Some(html! {
        <section class="incident-caption" aria-label={t!("About this run")}>
            <b>{ tr(scene.title) }</b>{ button }<p>{ what_to_watch(player) }</p>
        </section>
    })
}

/// Returns the kind and the date of an incident.
pub fn dateline(incident: &Incident) -> String {
    let kind = match incident.kind {
        IncidentKind::Outage => t!("Incident"),
        IncidentKind::Bug => t!("Bug report"),
        IncidentKind::Warning => t!("Warning"),
    };
    incident.date.map_or_else(|| kind.to_owned(), |date| format!("{kind} · {}", tr(date)))
}

fn what_to_watch(player: &Player) -> Option<String> {
    let setup = &player.current_branch().setup;
    let scene = setup.lab.scene(setup.scene?)?;
    Some(player.names().with_titles(&scene_description(scene, setup)))
}

#[component]
fn IncidentCard(props: &Props) -> Html {
    let loaded = use_state(|| Ok(()));
    let load = {
        let loaded = loaded.setter();
        Callback::from(move |()| {
            let loaded = loaded.clone();
            spawn_local(async move { loaded.set(incidents::load().await) });
        })
    };
    let again = load.reform(drop);
    use_effect_with((), move |()| load.emit(()));
    match (incidents::all().get(props.index), &*loaded) {
        (Some(incident), _) => card(incident, props),
        (None, Err(why)) => load_error_view(why, again),
        (None, Ok(())) => html! { <p class="hint loading" role="status">{ t!("Loading…") }</p> },
    }
}

fn card(incident: &Incident, props: &Props) -> Html {
    let has_remedy = props.scene == Some(incident.remedy_scene);
    let remedy_heading = match incident.remedy_source {
        RemedySource::Report => t!("The report's remedy"),
        RemedySource::Ours => t!("Our remedy"),
    };
    let watch_heading = match (props.has_reader_acted, has_remedy) {
        (true, _) => t!("Without your changes"),
        (false, true) => t!("What changes with the remedy"),
        (false, false) => t!("What to watch"),
    };
    html! {
        <section class="sect incident" aria-label={t!("What happened")} data-incident={incident.scene} data-remedied={has_remedy.to_string()}>
            <h3>{ incident.name }</h3>
            <p class="dateline">{ dateline(incident) }</p>
            <p>
                { tr(incident.account) }{ " " }
                <a href={incident.report} target="_blank" rel="noopener">{ t!("Read the report") }<span aria-hidden="true">{ " ↗" }</span></a>
            </p>
            <div class="to-watch">
                <div aria-live="polite"><h4>{ watch_heading }</h4><p>{ &props.what_to_watch }</p></div>
                { buttons(incident, has_remedy, props) }
                if props.is_paused_at_violation && props.place == Place::Panel {
                    <p class="hint">{ t!("The run has paused at a violation. Press Play to see the rest.") }</p>
                }
            </div>
            <h4>{ remedy_heading }</h4>
            <p>{ tr(incident.remedy) }</p>
            <h4>{ t!("Where our model differs") }</h4>
            <p>{ tr(incident.differences) }</p>
        </section>
    }
}

fn buttons(incident: &Incident, has_remedy: bool, props: &Props) -> Html {
    let close_and = |msg: Msg| {
        let dispatch = props.dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Msg::Dialog(None));
            dispatch.emit(msg.clone());
        })
    };
    let (label, other_scene) = if has_remedy {
        (t!("Replay without the remedy"), incident.scene)
    } else {
        (t!("Try the remedy"), incident.remedy_scene)
    };
    let is_primary = props.place == Place::Panel && !has_remedy;
    html! {
        <div class="row">
            if props.place == Place::Dialog {
                <button type="button" class="btn primary" onclick={close_and(Msg::SetRunning(true))}>{ t!("Watch the run") }</button>
            }
            <button type="button" class={class!("btn", is_primary.then_some("primary"))} onclick={close_and(Msg::Scene(other_scene))}>{ label }</button>
        </div>
    }
}
