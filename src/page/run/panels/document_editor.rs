//! An editor for each node's replica of a document: a text area, plus buttons for the document's other
//! fields.

use super::protocol_panels::epoch_colour_css_class;
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::keyboard::key_press;
use gloo_events::EventListener;
use netsplit_draw::class::class;
use netsplit_draw::describe::name;
use netsplit_engine::controls::text_editing::{
    caret_position_after_change, diff_to_edit_commands, text_field_letters_after_edit, visible_text,
};
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_engine::player::network_links::isolate_node_input;
use netsplit_sim::{
    CommandCall, DocumentCharacter, DocumentField, DocumentReplica, Input, NodeId, SortedSet,
};
use netsplit_text::{t, tr};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Tombstones are shown only for texts of up to this many characters.
const STORED_MAX: usize = 200;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub player: PlayerHandle,
    pub sheet: DocumentReplica,
    pub dispatch: Callback<Msg>,
}

/// The state of the text area, including any edit in progress.
#[derive(Default)]
struct Field {
    /// The document characters that the text area currently shows.
    letters: Rc<[DocumentCharacter]>,
    /// An edit that has been sent to the document but not yet synced back: the text after the edit, and the
    /// ids of the deleted characters.
    typed: Option<(String, SortedSet<u64>)>,
    /// Whether an input method (IME) is composing a character. The text area must not be modified during
    /// composition.
    composing: bool,
}

#[component]
pub fn DocumentEditor(props: &Props) -> Html {
    let area = use_node_ref();
    let field = use_mut_ref(Field::default);
    let DocumentReplica { node, letters, undo, redo, first, entries } = &props.sheet;
    let node = *node;
    let act = {
        let dispatch = props.dispatch.clone();
        let first = first.clone();
        Callback::from(move |commands: Vec<CommandCall>| {
            let inputs = commands.into_iter().map(|command| Input::Command { node, command });
            dispatch.emit(Msg::ActAll(first.clone().into_iter().chain(inputs).collect()));
        })
    };
    // Typed text is read only after earlier commands have been applied and the result has been rendered. See
    // `Field::sync_with_document`.
    let redraw = use_force_update();
    let oninput = {
        let field = field.clone();
        let redraw = redraw.clone();
        Callback::from(move |event: InputEvent| {
            field.borrow_mut().composing = event.is_composing();
            redraw.force_update();
        })
    };

    {
        let area = area.clone();
        let field = field.clone();
        let redraw = redraw.clone();
        use_effect_with((), move |()| {
            let ended = area.cast::<HtmlTextAreaElement>().map(|area| {
                EventListener::new(&area, "compositionend", move |_| {
                    field.borrow_mut().composing = false;
                    redraw.force_update();
                })
            });
            move || drop(ended)
        });
    }
    {
        let area = area.clone();
        let letters = letters.clone();
        let act = act.clone();
        use_effect(move || {
            let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
            let commands = field.borrow_mut().sync_with_document(&area, &letters, node);
            if !commands.is_empty() {
                act.emit(commands);
                // A rejected edit leaves the document unchanged, so force a render to resync the text area.
                redraw.force_update();
            }
        });
    }

    let player = props.player.get();
    let who = name(player.node_titles(), node);
    // These buttons undo and redo document edits. The page has a separate *Undo* for actions on the run.
    let step = |command: &'static str, label: &'static str, path: &'static str, possible: bool| {
        let onclick = act.reform(move |_: MouseEvent| vec![CommandCall::new(command, &[])]);
        html! { <button type="button" class="btn small square" disabled={!possible} {onclick} aria-label={label} title={label}>{ icon(path) }</button> }
    };
    html! {
        <section class="sheet" aria-label={t!("Document on {who}", who)}>
            <h3><i class={class!("writer", epoch_colour_css_class(u64::from(node.0) + 1))}></i>{ who }{ connection(&props.player, node, &props.dispatch) }
                { step("undo", t!("Undo edit"), icons::UNDO, *undo) }{ step("redo", t!("Redo edit"), icons::REDO, *redo) }
            </h3>
            <div class="sheet-text">
                <div class="sheet-ink" translate="no" aria-hidden="true">{ author_colours_view(letters) }</div>
                <textarea ref={area} {oninput} onkeydown={keys(&act)} aria-label={t!("Text on {who}", who)} rows="1"
                    placeholder={t!("Type here…")} autocomplete="off" spellcheck="false" />
            </div>
            { tombstones_view(letters) }
            <dl>{ for entries.iter().map(|entry| entry_view(entry, player.node_titles(), &act)) }</dl>
        </section>
    }
}

fn entry_view(entry: &DocumentField, titles: &[String], act: &Callback<Vec<CommandCall>>) -> Html {
    let DocumentField { name, value, presses } = entry;
    let button = |(label, command): &(String, CommandCall)| {
        let command = command.clone();
        let onclick = act.reform(move |_: MouseEvent| vec![command.clone()]);
        html! { <button key={label.clone()} type="button" class="btn small" {onclick}>{ label }</button> }
    };
    html! {
        <div key={*name} role="group" aria-label={tr(name)}>
            <dt>{ tr(name) }</dt><dd>{ value.display_text(titles) }</dd><span>{ for presses.iter().map(button) }</span>
        </div>
    }
}

impl Field {
    /// Syncs the text area with the document. If the reader has typed something, returns the commands for
    /// that edit. Otherwise, copies the document's text into the text area, keeping the caret and selection
    /// on the same characters.
    fn sync_with_document(
        &mut self,
        area: &HtmlTextAreaElement,
        letters: &Rc<[DocumentCharacter]>,
        node: NodeId,
    ) -> Vec<CommandCall> {
        if self.composing {
            return Vec::new();
        }
        let text = area.value();
        let mut is_new = true;
        if let Some((sent, deleted)) = self.typed.take() {
            self.letters = text_field_letters_after_edit(&self.letters, &deleted, letters, node).into();
            // Don't resend an edit that the document has rejected.
            is_new = sent != text;
        }
        let (start, end) = selected(area, &text);
        if is_new && text != visible_text(&self.letters) {
            let (commands, deleted) = diff_to_edit_commands(&self.letters, letters, &text, end);
            self.typed = Some((text, deleted));
            return commands;
        }
        let now = visible_text(letters);
        if text != now {
            let [start, end] = [start, end]
                .map(|place| utf16_len(&now, caret_position_after_change(&self.letters, letters, place)));
            area.set_value(&now);
            // This fails only for input types that don't support selection.
            let _ = area.set_selection_range(start, end);
        }
        self.letters = letters.clone();
        Vec::new()
    }
}

/// Returns the selection's start and end as character offsets. The browser reports them in UTF-16 code units.
fn selected(area: &HtmlTextAreaElement, text: &str) -> (usize, usize) {
    let letters = |place: Option<u32>| {
        let limit = place.map_or(usize::MAX, |place| place as usize);
        let ends = text.chars().scan(0_usize, |units, letter| {
            *units += letter.len_utf16();
            Some(*units)
        });
        ends.take_while(|end| *end <= limit).count()
    };
    (letters(area.selection_start().ok().flatten()), letters(area.selection_end().ok().flatten()))
}

fn utf16_len(text: &str, letters: usize) -> u32 {
    text.chars().take(letters).map(|letter| letter.len_utf16() as u32).sum()
}

/// Handles the undo and redo shortcuts. The browser's built-in undo only covers text typed into this text
/// area.
fn keys(act: &Callback<Vec<CommandCall>>) -> Callback<KeyboardEvent> {
    let act = act.clone();
    Callback::from(move |event: KeyboardEvent| {
        // Suppress the page's keyboard shortcuts while the reader is typing.
        event.stop_propagation();
        let press = key_press(&event);
        if !press.is_command() {
            return;
        }
        let name = match (press.shortcut().as_str(), press.shift) {
            ("z", false) => "undo",
            ("z", true) | ("y", _) => "redo",
            _ => return,
        };
        event.prevent_default();
        act.emit(vec![CommandCall::new(name, &[])]);
    })
}

/// Shows whether a node is offline, with a button that disconnects or reconnects it.
fn connection(player: &PlayerHandle, node: NodeId, dispatch: &Callback<Msg>) -> Html {
    let player = player.get();
    let frame = player.frame();
    let alone = |side: &netsplit_sim::NodeSet| side.iter().eq([node]);
    let cuts: Vec<Input> =
        frame.cuts.iter().filter(|cut| cut.sides.iter().any(alone)).map(|cut| Input::Heal(cut.id)).collect();
    let (label, inputs) = if cuts.is_empty() {
        (t!("Go offline"), isolate_node_input(node, player.node_names().len()).into_iter().collect())
    } else {
        (t!("Go online"), cuts.clone())
    };
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::ActAll(inputs.clone()));
    html! { <>
        <span class="hint">{ (!cuts.is_empty()).then(|| t!("offline")) }</span>
        <button type="button" class="btn small" {onclick}>{ label }</button>
    </> }
}

/// Renders a copy of the text, coloured by author, that sits behind the text area.
fn author_colours_view(letters: &[DocumentCharacter]) -> Html {
    let shown: Vec<&DocumentCharacter> = letters.iter().filter(|letter| letter.shown).collect();
    let span = |run: &[&DocumentCharacter]| {
        let text: String = run.iter().map(|letter| letter.letter).collect();
        html! { <span class={epoch_colour_css_class(u64::from(run[0].by.0) + 1)}>{ text }</span> }
    };
    // The zero-width space keeps an empty last line from collapsing.
    html! { <>{ for shown.chunk_by(|one, next| one.by == next.by).map(span) }{ "\u{200b}" }</> }
}

fn tombstones_view(letters: &[DocumentCharacter]) -> Html {
    if letters.len() > STORED_MAX || letters.iter().all(|letter| letter.shown) {
        return Html::default();
    }
    let span = |run: &[DocumentCharacter]| {
        let text: String =
            run.iter().map(|letter| if letter.letter == '\n' { '/' } else { letter.letter }).collect();
        if run[0].shown {
            html! { <span>{ text }</span> }
        } else {
            html! { <del>{ text }</del> }
        }
    };
    html! {
        <p class="stored"><b>{ t!("Text and tombstones:") }</b>{ " " }{ for letters.chunk_by(|one, next| one.shown == next.shown).map(span) }</p>
    }
}
