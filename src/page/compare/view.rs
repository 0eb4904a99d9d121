//! Layout of the comparison page: a header, a toolbar, the two runs and their shared playback controls.

use super::{ComparePage, Event};
use crate::page::dialogs::{Props as Asked, active_dialog_view};
use crate::page::memo::{memo_view, memo_view_by_version};
use crate::page::playback_bar::playback_controls_view;
use crate::page::presentation::presenter_buttons_view;
use crate::page::stage_overlay::toolbar_view;
use crate::page::theme;
use netsplit_core::controls::{Dialog, Msg, Notice, Playback, PlayerHandle, Selection, caption_of_run};
use netsplit_core::player::Side;
use netsplit_draw::class::class;
use netsplit_draw::icons::{self, icon, logo};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// Builds the page title from the titles of the two labs, such as `Two-phase commit vs Three-phase commit`.
pub fn comparison_title([left, right]: [&str; 2]) -> String {
    if left == right {
        t!("{lab}: two runs", lab = tr(left))
    } else {
        t!("{left} vs {right}", left = tr(left), right = tr(right))
    }
}

impl ComparePage {
    pub(super) fn page_view(&self, ctx: &Context<Self>) -> Html {
        let playback = &self.playback;
        let beside = playback.current_player(playback.side.other()).clone();
        let asked = Asked {
            open: self.dialog.clone(),
            problem: self.problem(),
            player: playback.current_player(playback.side).clone(),
            beside: Some(beside).filter(|_| self.dialog == Some(Dialog::Share)),
            lesson: None,
            dispatch: self.dispatch[playback.side as usize].clone(),
        };
        html! {
            <div ref={self.root.clone()} class={class!("compare", self.shown.is_presenting().then_some("presenting"))} tabindex="-1" id="lab">
                { self.header() }
                <main>
                    <div class="compare-tools">{ self.tools() }{ self.words(ctx) }</div>
                    <div class="sides">{ for Side::BOTH.into_iter().map(|side| self.side_view(ctx, side)) }</div>
                    { playback_controls_view(playback.players_for_controls(), playback.playhead_time_us(), &self.dispatch[0]) }
                </main>
                { memo_view(asked, active_dialog_view) }
                { self.shown.blackout_view() }
                <div class="unseen" role="status" aria-live="polite">{ playback.screen_reader_text() }</div>
            </div>
        }
    }

    fn header(&self) -> Html {
        let slow = Side::BOTH.map(|side| self.playback.player_at_last_panel_refresh(side).clone());
        let dispatch = self.dispatch[0].clone();
        let (notes, version) = (self.shown.notes_button_text(), self.shown.memo_key());
        memo_view_by_version((self.playback.revision_at_last_panel_refresh(), version), move || {
            header(&slow, notes, &dispatch)
        })
    }

    fn tools(&self) -> Html {
        let Playback { side, selection, tool, .. } = self.playback;
        let player = self.playback.player_at_last_panel_refresh(side).clone();
        let dispatch = self.dispatch[side as usize].clone();
        let version = Selection::to_memo_key(selection) << 3 | (tool as u64) << 1 | side as u64;
        memo_view_by_version((self.playback.revision_at_last_panel_refresh(), version), move || {
            toolbar_view(&player, tool, selection, &dispatch)
        })
    }

    /// Returns the error to show inside the open dialog. Errors go there because the dialog covers the rest
    /// of the page.
    fn problem(&self) -> Option<String> {
        let notice =
            self.playback.notice.as_ref().filter(|notice| notice.is_error() && self.dialog.is_some());
        notice.map(|notice| notice.text().to_owned())
    }

    /// Renders the current notice or, if there is none, the caption of the comparison.
    fn words(&self, ctx: &Context<Self>) -> Html {
        let Some(notice) = self.playback.notice.as_ref().filter(|_| self.problem().is_none()) else {
            // In presenter mode the caption would give away the outcome, so it appears only in the speaker
            // notes.
            let caption = if self.shown.is_presenting() {
                String::new()
            } else {
                caption_of_run(&self.playback.player())
            };
            return html! { <div class="said-place"><p class="hint">{ caption }</p></div> };
        };
        let undo = self.dispatch[0].reform(|_: MouseEvent| Msg::Undo);
        let close = ctx.link().callback(|_: MouseEvent| Event::CloseNotice);
        let bad = notice.is_error();
        html! {
            <div class="said-place">
                <div key={notice.text()} class={class!("banner", bad.then_some("bad"), notice.is_transient().then_some("passing"))} role={if bad { "alert" } else { "status" }}>
                    <p>{ notice.text() }</p>
                    <span>if let Notice::ActionEffect(_) = notice { <button class="btn small" onclick={undo}>{ t!("Undo") }</button> }</span>
                    <button class="btn ghost small" aria-label={t!("Dismiss")} onclick={close}>{ "✕" }</button>
                </div>
            </div>
        }
    }
}

/// Renders the header: the title, the buttons that act on both runs and, in presenter mode, the speaker notes
/// button.
fn header([left, right]: &[PlayerHandle; 2], notes: Option<&'static str>, dispatch: &Callback<Msg>) -> Html {
    let (left, right) = (left.get(), right.get());
    let about = left.lab().about;
    let scene = left.current_branch().setup.scene.and_then(|id| left.lab().titled(id));
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    let undoable = left.undo_description().map(|action| t!("Undo: {action}", action));
    let button = |label: &'static str, path: &'static str, msg: Msg, class: &'static str| {
        html! { <button class={class!("btn", class)} aria-label={label} onclick={ask(msg)}>{ icon(path) }<span class="label">{ label }</span></button> }
    };
    html! {
        <header class="top">
            <a class="brand" href="#/" aria-label={t!("Netsplit home page")}>{ logo() }<span class="brand-name">{ "Netsplit" }</span></a>
            <nav class="crumb" aria-label={t!("You are here")}>
                <span class="wide-only">{ tr(about.group) }{ " / " }</span><h1>{ comparison_title([about.title, right.lab().about.title]) }</h1>
                if let Some((_, title)) = scene { <span class="scene-name">{ " / " }{ tr(title) }</span> }
            </nav>
            <span class="grow"></span>
            <button class="btn ghost" aria-label={t!("Undo")} onclick={ask(Msg::Undo)} disabled={undoable.is_none()} title={undoable.clone().unwrap_or_default()}>{ icon(icons::UNDO) }<span class="label">{ t!("Undo") }</span></button>
            { button(t!("Start over"), icons::RESTART, Msg::StartOver, "ghost") }
            { button(t!("New run"), icons::DICE, Msg::NewRun, "ghost") }
            { button(t!("Compare…"), icons::COMPARE, Msg::Dialog(Some(Dialog::Compare)), "ghost") }
            { presenter_buttons_view(notes, dispatch) }
            <button class="btn ghost square" onclick={Callback::from(|_: MouseEvent| theme::toggle_and_save())} aria-label={t!("Switch theme")} title={t!("Light or dark")}>{ icon(icons::THEME) }</button>
            { button(t!("Share this moment"), icons::SHARE, Msg::Dialog(Some(Dialog::Share)), "primary") }
        </header>
    }
}
