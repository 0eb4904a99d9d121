//! The header of a page that plays a run: a lab, a lesson or a comparison.

use super::playback_bar::speed_control_view;
use super::presentation::presenter_buttons_view;
use crate::page::header::{HeaderExtras, header_view};
use crate::page::widgets::icons::{self, icon};
use crate::platform::{self, saved_file};
use netsplit_engine::controls::{Dialog, Msg};
use netsplit_engine::player::{Player, StepSize};
use netsplit_text::t;
use yew::prelude::*;

/// The kind of page, which decides the entries of the menu.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RunPage {
    Lab,
    Lesson,
    /// A lesson that hides the lab's controls.
    GuidedLesson,
    Comparison,
}

pub struct RunHeader {
    pub page: RunPage,
    pub title: String,
    /// In presenter mode, the label of the button that opens the notes window.
    pub notes: Option<&'static str>,
    /// Buttons that go before *Present*.
    pub buttons: Html,
    /// Entries at the top of the menu.
    pub menu: Html,
    /// Whether *Undo* would take back a change in the example's editor.
    pub can_editor_undo: bool,
    /// Whether the page has a topic's bar.
    pub has_topic: bool,
}

pub fn run_header_view(header: RunHeader, player: &Player, dispatch: &Callback<Msg>) -> Html {
    let share = dispatch.reform(|_: MouseEvent| Msg::Dialog(Some(Dialog::Share)));
    let skip = Callback::from(|event: MouseEvent| {
        // Following the link would change the route.
        event.prevent_default();
        platform::focus_first(&[".stage-view [tabindex='0']", "#lab"]);
    });
    let is_listed = player.lab().capabilities.is_listed;
    header_view(HeaderExtras {
        skip_link: html! { <a class="skip" href="#lab" onclick={skip}>{ t!("Skip to the stage") }</a> },
        title: Some(header.title),
        is_own_code: !is_listed,
        is_shared: header.has_topic || header.page == RunPage::Lab && is_listed,
        buttons: html! {
            <>
                { header.buttons }
                { presenter_buttons_view(header.notes, dispatch) }
                <button class="btn primary share" onclick={share} aria-label={t!("Share this moment")}>{ t!("Share") }</button>
            </>
        },
        menu: html! { <>{ header.menu }{ menu_entries(header.page, header.can_editor_undo, player, dispatch) }</> },
    })
}

fn menu_entries(page: RunPage, can_editor_undo: bool, player: &Player, dispatch: &Callback<Msg>) -> Html {
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    let entry = |path: &'static str, label: &'static str, msg: Msg| {
        html! { <button type="button" onclick={ask(msg)}>{ icon(path) }{ label }</button> }
    };
    let open = |dialog: Dialog| Msg::Dialog(Some(dialog));
    let undoable = player
        .timeline
        .history
        .last_action()
        .filter(|_| !can_editor_undo)
        .map(|action| t!("Undo: {action}", action));
    html! {
        <>
            <div class="menu-group">
                if page != RunPage::GuidedLesson {
                    <button type="button" onclick={ask(Msg::Undo)} disabled={undoable.is_none() && !can_editor_undo} title={undoable.clone()}>{ icon(icons::UNDO) }{ t!("Undo") }</button>
                }
                { entry(icons::RESTART, t!("Start over"), Msg::StartOver) }
                if matches!(page, RunPage::Lab | RunPage::Comparison) { { entry(icons::DICE, t!("New run"), Msg::NewRun) } }
            </div>
            if page != RunPage::GuidedLesson {
                <div class="menu-group">
                    { entry(icons::PREVIOUS, t!("Previous milestone"), Msg::Back(StepSize::Milestone)) }
                    { entry(icons::NEXT, t!("Next milestone"), Msg::Forward(StepSize::Milestone)) }
                    { speed_control_view(player, dispatch) }
                </div>
            }
            <div class="menu-group">
                if page == RunPage::Comparison {
                    { entry(icons::COMPARE, t!("Compare…"), open(Dialog::Compare)) }
                } else if !saved_file::is_open() && player.lab().capabilities.has_complete_links {
                    { entry(icons::EMBED, t!("Embed"), open(Dialog::Embed)) }
                }
                if matches!(page, RunPage::Lab | RunPage::Comparison) {
                    { entry(icons::OUTLINE, t!("Switch between cards and outline"), Msg::ToggleOutline) }
                }
                { entry(icons::HELP, t!("Keyboard shortcuts"), open(Dialog::Help)) }
            </div>
        </>
    }
}
