//! A document as each node has it, where people write: a field for the text, and buttons for what else stands in it.

use super::protocol_panels::epoch_colour_css_class;
use gloo_events::EventListener;
use netsplit_core::controls::text_editing::{
    caret_position_after_change, diff_to_edit_commands, text_field_letters_after_edit, visible_text,
};
use netsplit_core::controls::{Msg, PlayerHandle};
use netsplit_core::player::links::isolate_node_input;
use netsplit_draw::class::class;
use netsplit_draw::describe::name;
use netsplit_draw::icons::{self, icon};
use netsplit_sim::{
    CommandCall, DocumentCharacter, DocumentField, DocumentReplica, Input, NodeId, SortedSet,
};
use netsplit_text::{t, tr};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A text of up to so many letters is also shown as it is stored.
const STORED_MAX: usize = 200;

/// Properties of [`DocumentEditor`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The player.
    pub player: PlayerHandle,
    /// The document.
    pub sheet: DocumentReplica,
    /// To the page.
    pub dispatch: Callback<Msg>,
}

/// What the field shows, and what is happening to it.
#[derive(Default)]
struct Field {
    /// The letters in it.
    letters: Rc<[DocumentCharacter]>,
    /// What the field said when something was typed that is on its way to the document, and which letters were deleted.
    typed: Option<(String, SortedSet<u64>)>,
    /// Whether a letter is being put together, as in Chinese: then the field is left alone.
    composing: bool,
}

/// A node's copy, where one can write.
#[component]
pub fn DocumentEditor(props: &Props) -> Html {
    let area = use_node_ref();
    let field = use_mut_ref(Field::default);
    let DocumentReplica { node, letters, undo, redo, first, entries } = &props.sheet;
    let node = *node;
    let act = {
        let (dispatch, first) = (props.dispatch.clone(), first.clone());
        Callback::from(move |commands: Vec<CommandCall>| {
            let inputs = commands.into_iter().map(|command| Input::Command { node, command });
            dispatch.emit(Msg::ActAll(first.clone().into_iter().chain(inputs).collect()));
        })
    };
    // What was typed is taken when all that was asked for before has been done and drawn: see `Field::meet`.
    let redraw = use_force_update();
    let oninput = {
        let (field, redraw) = (field.clone(), redraw.clone());
        Callback::from(move |event: InputEvent| {
            field.borrow_mut().composing = event.is_composing();
            redraw.force_update();
        })
    };
    {
        let (area, field) = (area.clone(), field.clone());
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
        let (area, letters, act) = (area.clone(), letters.clone(), act.clone());
        use_effect(move || {
            let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
            let commands = field.borrow_mut().sync_with_document(&area, &letters, node);
            if !commands.is_empty() {
                act.emit(commands);
                // What is refused changes nothing: the field has to hear of that, too.
                redraw.force_update();
            }
        });
    }
    let player = props.player.get();
    let who = name(player.node_names(), node);
    let entry = |DocumentField { name, value, presses }: &DocumentField| {
        let press = |(label, command): &(String, CommandCall)| {
            let command = command.clone();
            let onclick = act.reform(move |_: MouseEvent| vec![command.clone()]);
            html! { <button key={label.clone()} type="button" class="btn small" {onclick}>{ label }</button> }
        };
        html! {
            <div key={*name} role="group" aria-label={tr(name)}>
                <dt>{ tr(name) }</dt><dd>{ value.display_text(player.node_names()) }</dd><span>{ for presses.iter().map(press) }</span>
            </div>
        }
    };
    let colour = epoch_colour_css_class(u64::from(node.0) + 1);
    // The page has an *Undo* of its own, which takes back whatever was done to the run.
    let step = |command: &'static str, label: &'static str, path: &'static str, possible: bool| {
        let onclick = act.reform(move |_: MouseEvent| vec![CommandCall::new(command, &[])]);
        html! { <button type="button" class="btn small square" disabled={!possible} {onclick} aria-label={label} title={label}>{ icon(path) }</button> }
    };
    html! {
        <section class="sheet" aria-label={t!("Document on {who}", who)}>
            <h3><i class={class!("writer", colour)}></i>{ who }{ connection(&props.player, node, &props.dispatch) }
                { step("undo", t!("Undo edit"), icons::UNDO, *undo) }{ step("redo", t!("Redo edit"), icons::REDO, *redo) }
            </h3>
            <div class="sheet-text">
                <div class="sheet-ink" aria-hidden="true">{ author_colours_view(letters) }</div>
                <textarea ref={area} {oninput} onkeydown={keys(&act)} aria-label={t!("Text on {who}", who)} rows="1"
                    placeholder={t!("Type here…")} autocomplete="off" spellcheck="false" />
            </div>
            { stored(letters) }
            <dl>{ for entries.iter().map(entry) }</dl>
        </section>
    }
}

impl Field {
    /// Syncs the text field with the document. Returns the commands for anything typed; otherwise copies the
    /// document's text into the field and keeps the caret and selection on their letters.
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
        if let Some((said, deleted)) = self.typed.take() {
            self.letters = text_field_letters_after_edit(&self.letters, &deleted, letters, node).into();
            // What the document has refused is not asked for again.
            is_new = said != text;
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
                .map(|place| units(&now, caret_position_after_change(&self.letters, letters, place)));
            area.set_value(&now);
            // Fails only for fields that have no selection.
            let _ = area.set_selection_range(start, end);
        }
        self.letters = letters.clone();
        Vec::new()
    }
}

/// What is selected, in letters. Browsers count UTF-16 units.
fn selected(area: &HtmlTextAreaElement, text: &str) -> (usize, usize) {
    let letters = |place: Option<u32>| {
        let mut left = place.map_or(usize::MAX, |place| place as usize);
        let fits = |letter: &char| {
            let rest = left.checked_sub(letter.len_utf16());
            left = rest.unwrap_or(0);
            rest.is_some()
        };
        text.chars().take_while(fits).count()
    };
    (letters(area.selection_start().ok().flatten()), letters(area.selection_end().ok().flatten()))
}

/// So many letters in UTF-16 units.
fn units(text: &str, letters: usize) -> u32 {
    text.chars().take(letters).map(|letter| letter.len_utf16() as u32).sum()
}

/// The keys of undo and redo: the browser's own know only what was typed in this field.
fn keys(act: &Callback<Vec<CommandCall>>) -> Callback<KeyboardEvent> {
    let act = act.clone();
    Callback::from(move |event: KeyboardEvent| {
        // Other keys of the page do not work while one writes.
        event.stop_propagation();
        if !(event.ctrl_key() || event.meta_key()) {
            return;
        }
        let name = match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
            ("z", false) => "undo",
            ("z", true) | ("y", _) => "redo",
            _ => return,
        };
        event.prevent_default();
        act.emit(vec![CommandCall::new(name, &[])]);
    })
}

/// Whether a node is cut off from all others, and the button that changes it.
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

/// The text once more, behind the field: who wrote what.
fn author_colours_view(letters: &[DocumentCharacter]) -> Html {
    let shown: Vec<&DocumentCharacter> = letters.iter().filter(|letter| letter.shown).collect();
    let part = |part: &[&DocumentCharacter]| {
        let text: String = part.iter().map(|letter| letter.letter).collect();
        html! { <span class={epoch_colour_css_class(u64::from(part[0].by.0) + 1)}>{ text }</span> }
    };
    // A last line that is empty has its height, too.
    html! { <>{ for shown.chunk_by(|one, next| one.by == next.by).map(part) }{ "\u{200b}" }</> }
}

/// The text as it is stored, if letters in it are deleted.
fn stored(letters: &[DocumentCharacter]) -> Html {
    if letters.len() > STORED_MAX || letters.iter().all(|letter| letter.shown) {
        return Html::default();
    }
    let part = |part: &[DocumentCharacter]| {
        let text: String =
            part.iter().map(|letter| if letter.letter == '\n' { '/' } else { letter.letter }).collect();
        if part[0].shown {
            html! { <span>{ text }</span> }
        } else {
            html! { <del>{ text }</del> }
        }
    };
    html! {
        <p class="stored"><b>{ t!("Text and tombstones:") }</b>{ " " }{ for letters.chunk_by(|one, next| one.shown == next.shown).map(part) }</p>
    }
}
