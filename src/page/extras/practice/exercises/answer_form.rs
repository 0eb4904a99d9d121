//! The controls for answering one part of an exercise. Anything that can be done in a figure can also be done
//! here with a keyboard or a screen reader.

use super::run_field::RunField;
use netsplit_draw::class::class;
use netsplit_practice::draw::drag_label;
use netsplit_practice::{Draft, Form, Handle, Level};
use netsplit_text::t;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub enum Edit {
    Toggle(u32),
    ToggleNone,
    /// A click on the figure element with this name.
    Click(String),
    /// New text was typed into the input field at this index.
    Type(usize, String),
    DragTo(i64),
}

impl Edit {
    /// Applies the change to `draft`. Returns the id of the control to focus next, if the focus has to move.
    pub fn apply(self, form: &Form, draft: &mut Draft) -> Option<String> {
        match self {
            Edit::Toggle(option) => {
                draft.toggle(form, option);
                if let Form::Order(items) = form {
                    // The toggled item has moved, so focus the first item that hasn't been placed yet.
                    let unplaced = (0..items.len()).find(|item| !draft.answer.contains(&(*item as u32)));
                    return Some(control_id(unplaced.unwrap_or(option as usize)));
                }
            }
            Edit::ToggleNone => draft.toggle_none(),
            Edit::Click(name) => draft.click(form, &name),
            Edit::Type(index, text) => draft.typed[index] = text,
            Edit::DragTo(position) => draft.drag_to(form, position),
        }
        None
    }
}

/// Returns the element id of the control for the option or number field at `index`.
pub fn control_id(index: usize) -> String {
    format!("answer-{index}")
}

/// Returns instructions for answering, if any are needed. `is_in_figure` is true if the options can be
/// clicked in a figure.
pub fn hint(form: &Form, level: Level, is_in_figure: bool) -> Option<String> {
    Some(match form {
        Form::Numbers { .. } | Form::Run { .. } => return None,
        Form::One(_) if !is_in_figure => return None,
        Form::One(_) => t!("Choose one, here or in the figure.").to_owned(),
        Form::Many(_) if !level.allows_none() && !is_in_figure => return None,
        Form::Many(_) if !level.allows_none() => t!("You can choose here or in the figure.").to_owned(),
        Form::Many(_) if is_in_figure => t!("Choose all that apply, here or in the figure.").to_owned(),
        Form::Many(_) => t!("Choose all that apply.").to_owned(),
        Form::Order(_) => t!("Pick the items in order. To undo a choice, pick that item again.").to_owned(),
        Form::Arrows(_) => {
            t!("Tick the arrows here, or draw each one in the figure: pick its start, then its end.")
                .to_owned()
        }
        Form::Drag(drag) if drag.handle == Handle::Whole => {
            t!("Drag {name} in the figure, or use the slider.", name = drag.name)
        }
        Form::Drag(drag) => t!("Drag the end of {name} in the figure, or use the slider.", name = drag.name),
    })
}

/// Renders the answer controls. `wrong` holds, for each number field, the value that was marked wrong.
pub fn controls_view(
    form: &Form,
    level: Level,
    draft: &Draft,
    wrong: &[Option<u32>],
    edit: &Callback<Edit>,
) -> Html {
    let value = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
    match form {
        Form::One(_) | Form::Many(_) | Form::Arrows(_) => choices(form, level, draft, edit),
        Form::Order(items) => order(items, draft, edit),
        Form::Run { start } => html! {
            <>
                { choices(form, level, draft, edit) }
                <RunField key={start.clone()} start={start.clone()} link={draft.typed.concat()} edit={edit.clone()} />
            </>
        },
        Form::Numbers { labels, .. } => {
            let number = |(index, label): (usize, &String)| {
                let oninput = edit.reform(move |event| Edit::Type(index, value(event)));
                let is_wrong = wrong
                    .get(index)
                    .copied()
                    .flatten()
                    .is_some_and(|number| draft.typed[index].trim().parse() == Ok(number));
                html! {
                    <label class="number">
                        <span>{ label }</span>
                        <input id={control_id(index)} class="field" inputmode="numeric" autocomplete="off" aria-invalid={is_wrong.to_string()}
                            value={draft.typed[index].clone()} {oninput} />
                    </label>
                }
            };
            labels.iter().enumerate().map(number).collect()
        }
        Form::Drag(drag) => {
            let position = draft.answer.first().map_or_default(u32::to_string);
            let oninput = edit.reform(move |event| Edit::DragTo(value(event).parse().unwrap_or(0)));
            html! {
                <div class="slide">
                    <label for={control_id(0)}>{ drag_label(drag) }</label>
                    <input id={control_id(0)} type="range" min={drag.range.start().to_string()} max={drag.range.end().to_string()}
                        value={position.clone()} {oninput} />
                    <b aria-hidden="true">{ position }</b>
                </div>
            }
        }
    }
}

fn choices(form: &Form, level: Level, draft: &Draft, edit: &Callback<Edit>) -> Html {
    let kind = if matches!(form, Form::One(_) | Form::Run { .. }) { "radio" } else { "checkbox" };
    let choice = |index: usize, text: String, checked: bool, onchange: Callback<Event>| {
        html! {
            <label class={class!("pick", checked.then_some("chosen"))}>
                <input id={control_id(index)} type={kind} name="answer" {checked} {onchange} />{ text }
            </label>
        }
    };
    let options = form.options();
    let none = (matches!(form, Form::Many(_)) && level.allows_none()).then(|| {
        choice(options.len(), form.describe(&Vec::new()), draft.is_none, edit.reform(|_| Edit::ToggleNone))
    });
    let option = |(index, text): (u32, String)| {
        choice(index as usize, text, draft.answer.contains(&index), edit.reform(move |_| Edit::Toggle(index)))
    };
    (0..).zip(options).map(option).chain(none).collect()
}

/// Renders an ordering question. Items that have been placed appear first, in order, followed by the rest.
fn order(items: &[String], draft: &Draft, edit: &Callback<Edit>) -> Html {
    let unplaced = (0..items.len() as u32).filter(|item| !draft.answer.contains(item));
    let item = |(place, item): (usize, u32)| {
        let is_placed = place < draft.answer.len();
        let onclick = edit.reform(move |_| Edit::Toggle(item));
        html! {
            <button key={item} id={control_id(item as usize)} type="button" class={class!("pick", "ranked", is_placed.then_some("chosen"))}
                aria-pressed={is_placed.to_string()} {onclick}>
                <b>{ for is_placed.then_some(place + 1) }</b>{ " " }{ &items[item as usize] }
            </button>
        }
    };
    draft.answer.iter().copied().chain(unplaced).enumerate().map(item).collect()
}
