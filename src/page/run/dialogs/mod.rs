//! Modal dialogs, built on the native `<dialog>` element. The element traps focus, closes on Escape and
//! restores focus afterwards.

mod command;
mod compare;
mod embed;
mod export;
mod font;
mod help;
mod partition;
pub mod qr;
pub mod save;
mod share;
pub mod share_example;
mod skew;
mod switches;

use super::experiments::ExperimentsDialog;
use super::incident::{Place, incident_view};
use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::lazy_view::lazy_view;
use crate::page::widgets::theme;
use crate::platform::site_files;
use compare::ComparisonForm;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::class::class;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::controls::{Dialog, Msg, PlayerHandle};
use netsplit_text::{t, tr};
use share_example::{EditedExample, SHARE_EXAMPLE, is_example};
use std::rc::Rc;
use web_sys::{HtmlDialogElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct Props {
    pub open: Option<Dialog>,
    /// The error message to show below the dialog's form, if any.
    pub problem: Option<String>,
    pub player: PlayerHandle,
    /// The other run of a comparison, to include in the shared link.
    pub beside: Option<PlayerHandle>,
    /// The URL of the active lesson or of the example in the editor, if any.
    pub lesson: Option<String>,
    pub edited: Option<EditedExample>,
    /// What the stage shows and hides, for the dialogs that save a picture of it.
    pub light: Option<Rc<Highlights>>,
    pub dispatch: Callback<Msg>,
}

pub fn active_dialog_view(props: &Props) -> Html {
    let open = props.open.is_some().then(|| lazy_view("dialog", props.clone(), &OPEN));
    html! { <div class="dialogs">{ for open }</div> }
}

static OPEN: Lazy<fn(&Props) -> Html> = lazy!(dialogs: fn(&Props) -> Html = open);

fn open(props: &Props) -> Html {
    let Some(dialog) = &props.open else { return Html::default() };
    let player = props.player.clone();
    let dispatch = props.dispatch.clone();
    let has_example = props.edited.is_some() || props.lesson.as_deref().is_some_and(is_example);
    let (title, body) = match dialog.clone() {
        Dialog::Split => {
            (t!("Split the network"), html! { <partition::PartitionForm {player} {dispatch} /> })
        }
        Dialog::Command(name, node) => {
            let command = player.get().world().commands().into_iter().find(|command| command.name == name);
            let Some(command) = command else { return Html::default() };
            (tr(command.label), html! { <command::CommandForm {player} {name} {node} {dispatch} /> })
        }
        Dialog::Skew(node) => {
            (t!("Set the clock"), html! { <skew::ClockSkewForm {player} {node} {dispatch} /> })
        }
        Dialog::Experiments => {
            let lab = player.get().lab();
            (t!("Run experiments"), html! { <ExperimentsDialog {lab} /> })
        }
        Dialog::Compare => (t!("Compare"), html! { <ComparisonForm {player} {dispatch} /> }),
        // A saved file or an embed can't make files, and shares an example like any other lesson.
        Dialog::Share if has_example && site_files::are_available() => {
            let shown =
                share_example::Props { edited: props.edited.clone(), lesson: props.lesson.clone(), dispatch };
            (t!("Share this example"), lazy_view("example", shown, &SHARE_EXAMPLE))
        }
        Dialog::Share => {
            let beside = props.beside.clone();
            let lesson = props.lesson.clone();
            (
                t!("Share this moment"),
                html! { <share::ShareLinkForm {player} {beside} {lesson} {dispatch} /> },
            )
        }
        Dialog::Export => {
            let light = props.light.clone().unwrap_or_default();
            let shown = export::Props { player, beside: props.beside.clone(), light, dark: theme::is_dark() };
            (t!("Export"), lazy_view("export", shown, &export::EXPORT))
        }
        Dialog::Animation => {
            let light = props.light.clone().unwrap_or_default();
            let lesson = props.lesson.clone();
            let shown = export::animation::Props { player, lesson, light, dark: theme::is_dark() };
            (t!("Animation"), lazy_view("animation", shown, &export::animation::ANIMATION))
        }
        Dialog::Embed => {
            let shown = embed::Props { player, lesson: props.lesson.clone() };
            (t!("Embed"), lazy_view("embed", shown, &embed::EMBED))
        }
        Dialog::Incident => {
            (t!("What happened?"), incident_view(&player.get(), Place::Dialog, &dispatch).unwrap_or_default())
        }
        Dialog::Help => (t!("Shortcuts"), help::keyboard_help_view()),
    };
    let close = props.dispatch.reform(|()| Msg::Dialog(None));
    html! { <Frame {title} wide={matches!(dialog, Dialog::Experiments | Dialog::Embed)} problem={props.problem.clone()} {close}>{ body }</Frame> }
}

/// Renders a labelled list to choose from.
fn menu(label: &'static str, options: Vec<&'static str>, chosen: usize, choose: Callback<usize>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        choose.emit(event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize);
    });
    // An option that has been picked by hand ignores `selected`. A new key replaces it when something else picks it.
    html! {
        <label class="line">{ label }
            <select class="field" {onchange}>
                { for options.into_iter().enumerate().map(|(i, option)| html! { <option key={2 * i + usize::from(i == chosen)} selected={i == chosen}>{ option }</option> }) }
            </select>
        </label>
    }
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    title: &'static str,
    /// Whether the dialog takes up all the available width.
    wide: bool,
    problem: Option<String>,
    close: Callback<()>,
    children: Html,
}

#[component]
fn Frame(props: &FrameProps) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let dialog = node.cast::<HtmlDialogElement>();
        if let Some(dialog) = &dialog {
            let _ = dialog.show_modal();
            // The browser has scrolled to the focused button, which can be at the end of a long dialog.
            dialog.set_scroll_top(0);
        }
        // The browser returns the focus to the button that opened a dialog only if it is closed, not removed.
        move || dialog.iter().for_each(HtmlDialogElement::close)
    });
    let onclose = props.close.reform(|_: Event| ());
    let click = props.close.reform(|_: MouseEvent| ());
    html! {
        <dialog ref={node} class={class!(props.wide.then_some("wide"))} aria-labelledby="dialog-title" {onclose}>
            <div class="dialog-head"><h2 id="dialog-title">{ props.title }</h2><button class="btn ghost" onclick={click} aria-label={t!("Close")}>{ "✕" }</button></div>
            { props.children.clone() }
            <div role="alert">{ for props.problem.iter().map(|problem| html! { <p class="problem">{ error_text_view(problem) }</p> }) }</div>
        </dialog>
    }
}
