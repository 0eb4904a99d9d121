//! A lab's header: the breadcrumb and the buttons that act on the whole run.

use crate::page::language::language_picker_view;
use crate::page::presentation::presenter_buttons_view;
use crate::page::theme;
use netsplit_core::controls::{Dialog, LessonAction, Msg, PlayerHandle};
use netsplit_draw::icons::{self, icon, logo};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// Renders the header. In presenter mode, `notes` is the label of the button that opens the notes window.
/// `lesson` holds the active lesson's title and a flag indicating whether all controls are shown.
pub fn lab_header_view(
    player: &PlayerHandle,
    notes: Option<&'static str>,
    lesson: Option<&(String, bool)>,
    dispatch: &Callback<Msg>,
) -> Html {
    let player = player.get();
    let about = player.lab().about;
    let scene = player.current_branch().setup.scene.and_then(|id| player.lab().titled(id));
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    let bare = lesson.is_some_and(|(_, tools)| !tools);
    let undoable = player.undo_description().map(|action| t!("Undo: {action}", action));
    html! {
        <header class="top">
            <a class="brand" href="#/" aria-label={t!("Netsplit home page")}>{ logo() }<span class="brand-name">{ "Netsplit" }</span></a>
            <nav class="crumb" aria-label={t!("You are here")}>
                if let Some((lesson, _)) = lesson {
                    <span class="wide-only">{ tr(about.title) }{ " / " }</span><h1>{ lesson.to_owned() }</h1>
                } else {
                    <span class="wide-only">{ tr(about.group) }{ " / " }</span><h1>{ tr(about.title) }</h1>
                }
                if let Some((_, title)) = scene { <span class="scene-name">{ " / " }{ tr(title) }</span> }
            </nav>
            <span class="grow"></span>
            if let Some((_, tools)) = lesson {
                <button class="btn" onclick={ask(Msg::Lesson(LessonAction::ToggleControls))} aria-pressed={tools.to_string()} aria-label={t!("All controls")} title={t!("Show the panels, settings, tools and space-time diagram")}>{ icon(icons::CONTROLS) }<span class="label">{ t!("All controls") }</span></button>
            }
            if !bare {
                <button class="btn ghost" aria-label={t!("Undo")} onclick={ask(Msg::Undo)} disabled={undoable.is_none()} title={undoable.clone().unwrap_or_default()}>{ icon(icons::UNDO) }<span class="label">{ t!("Undo") }</span></button>
                <button class="btn ghost" aria-label={t!("Start over")} onclick={ask(Msg::StartOver)}>{ icon(icons::RESTART) }<span class="label">{ t!("Start over") }</span></button>
            }
            if lesson.is_none() {
                <button class="btn ghost" aria-label={t!("New run")} onclick={ask(Msg::NewRun)} title={t!("Start again with a different random seed")}>{ icon(icons::DICE) }<span class="label">{ t!("New run") }</span></button>
            }
            { presenter_buttons_view(notes, dispatch) }
            if !bare {
                <span class="wide-only">{ language_picker_view() }</span>
                <button class="btn ghost square" onclick={Callback::from(|_: MouseEvent| theme::toggle_and_save())} aria-label={t!("Switch theme")} title={t!("Light or dark")}>{ icon(icons::THEME) }</button>
                <button class="btn ghost square wide-only" onclick={ask(Msg::Dialog(Some(Dialog::Help)))} aria-label={t!("Keyboard shortcuts")} title={t!("Shortcuts (?)")}>{ icon(icons::HELP) }</button>
                <button class="btn ghost square wide-only" onclick={ask(Msg::Dialog(Some(Dialog::Embed)))} aria-label={t!("Embed")} title={t!("Put this run on your own web page")}>{ icon(icons::EMBED) }</button>
            }
            <button class="btn primary" onclick={ask(Msg::Dialog(Some(Dialog::Share)))} aria-label={t!("Share this moment")}>{ icon(icons::SHARE) }<span class="label">{ t!("Share this moment") }</span></button>
        </header>
    }
}
