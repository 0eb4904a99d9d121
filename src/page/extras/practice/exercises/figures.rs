//! Draws an exercise's figures with the reader's answers, and handles clicks and drags on the figures.

use super::answer_form::Edit;
use crate::page::widgets::markup::element_view;
use crate::platform;
use netsplit_practice::draw::figure::{Marks, NARROW, WIDE, figure_view, tick_at};
use netsplit_practice::{Answer, Attempt, Draft, ExerciseFigure, Form, Handle, Part};
use netsplit_text::t;
use web_sys::Element;
use yew::prelude::*;

/// The media query for small screens, where figures are laid out at a width of [`NARROW`] pixels.
pub const PHONE: &str = "(max-width: 720px)";

/// Returns the exercise's figures and marks, updated with the answers given so far.
pub fn figures_with_work(attempt: &Attempt, draft: &Draft) -> (Vec<ExerciseFigure>, Marks) {
    let mut figures = attempt.exercise().figures.clone();
    let mut marks = Marks::default();
    let count = attempt.reached().count();
    for (index, (part, state)) in attempt.reached().enumerate() {
        let answer = state.right_answer().unwrap_or(&draft.answer);
        let is_latest = index + 1 == count;
        // Later parts refer to the original figure, so don't apply drags from earlier parts.
        if is_latest || !matches!(part.form, Form::Drag(_)) {
            for figure in &mut figures {
                figure.show_answer(&part.form, answer);
            }
        }
        let typed = state
            .right_answer()
            .map_or_else(|| draft.typed.clone(), |answer| answer.iter().map(u32::to_string).collect());
        marks.notes.extend(written_numbers(part, &typed));
        if is_latest {
            mark_choices(part, answer, &mut marks);
            marks.blamed = state
                .latest
                .iter()
                .filter(|(_, verdict)| !verdict.is_right)
                .flat_map(|(_, verdict)| names_in(&verdict.explanation))
                .collect();
        }
    }
    if let Some(part) = attempt.current() {
        mark_controls(part, draft, &mut marks);
    }
    (figures, marks)
}

/// Returns an exercise's figures and marks for the draft of a single part, without any verdict.
pub fn figures_with_draft(
    figures: &[ExerciseFigure],
    part: &Part,
    draft: &Draft,
) -> (Vec<ExerciseFigure>, Marks) {
    let mut figures = figures.to_vec();
    let mut marks = Marks::default();
    for figure in &mut figures {
        figure.show_answer(&part.form, &draft.answer);
    }
    marks.notes.extend(written_numbers(part, &draft.typed));
    mark_choices(part, &draft.answer, &mut marks);
    mark_controls(part, draft, &mut marks);
    (figures, marks)
}

/// Marks the elements that the reader can click or drag to answer `part`.
fn mark_controls(part: &Part, draft: &Draft, marks: &mut Marks) {
    marks.options = part.form.clickable().to_vec();
    marks.chosen.extend(draft.tail.map(|node| marks.options[node].clone()));
    marks.drag = if let Form::Drag(drag) = &part.form { Some(drag.clone()) } else { None };
}

/// Returns the numbers that the reader typed, as annotations for a figure. Each number goes beside the
/// element named by its label. If there are several numbers and only one focused element, they are instead
/// shown as a vector beside that element.
fn written_numbers(part: &Part, typed: &[String]) -> Vec<(String, String)> {
    let Form::Numbers { labels, .. } = &part.form else { return Vec::new() };
    let entry = |text: &String| {
        text.trim().parse::<u8>().map_or_else(|_| "?".to_owned(), |number| number.to_string())
    };
    let entries: Vec<String> = typed.iter().map(entry).collect();
    match &part.focus[..] {
        [name] if labels.len() > 1 => vec![(name.clone(), format!("[{}]", entries.join(",")))],
        _ => labels.iter().cloned().zip(entries).collect(),
    }
}

/// Returns the words in `text` that could name figure elements. Unlike ordinary words and numbers, names such
/// as `n2` and `B3` contain both a letter and a digit.
fn names_in(text: &str) -> impl Iterator<Item = String> {
    let is_name =
        |word: &&str| word.starts_with(char::is_alphabetic) && word.contains(|c: char| c.is_ascii_digit());
    text.split(|c: char| !c.is_alphanumeric()).filter(is_name).map(str::to_owned)
}

fn mark_choices(part: &Part, answer: &Answer, marks: &mut Marks) {
    marks.focus.clone_from(&part.focus);
    if let Form::One(options) | Form::Many(options) | Form::Order(options) = &part.form {
        marks.chosen = answer.iter().map(|index| options[*index as usize].clone()).collect();
    }
    if let Form::Order(_) = part.form {
        marks.notes.extend(marks.chosen.iter().cloned().zip((1..).map(|place: u32| place.to_string())));
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub figure: ExerciseFigure,
    pub marks: Marks,
    pub edit: Callback<Edit>,
}

/// A figure whose elements can be clicked and dragged.
#[component]
pub fn InteractiveFigure(Props { figure, marks, edit }: &Props) -> Html {
    let width = if platform::media(PHONE) { NARROW } else { WIDE };
    let frame = use_node_ref();
    // During a drag, the offset from the pointer to the dragged element's handle.
    let grab = use_mut_ref(|| None::<f64>);
    let pointed_at = {
        let frame = frame.clone();
        let figure = figure.clone();
        move |event: &PointerEvent| {
            let area = frame.cast::<Element>()?.first_element_child()?.get_bounding_client_rect();
            let x = f64::from(event.client_x()) - area.left();
            let y = f64::from(event.client_y()) - area.top();
            tick_at(&figure, width, (x / area.width(), y / area.height()))
        }
    };
    let onpointerdown = {
        let frame = frame.clone();
        let grab = grab.clone();
        let pointed_at = pointed_at.clone();
        let dragged = marks.drag.clone().and_then(|drag| Some((figure.position(&drag)?, drag)));
        move |event: PointerEvent| {
            let Some((position, drag)) =
                dragged.as_ref().filter(|(_, drag)| name_under(&event).as_ref() == Some(&drag.name))
            else {
                return;
            };
            let keeps_distance = drag.handle == Handle::Whole;
            *grab.borrow_mut() =
                pointed_at(&event).map(|at| if keeps_distance { f64::from(*position) - at } else { 0.0 });
            let _ = frame.cast::<Element>().map(|frame| frame.set_pointer_capture(event.pointer_id()));
        }
    };
    let onpointermove = {
        let grab = grab.clone();
        edit.filter_reform(move |event: PointerEvent| {
            Some(Edit::DragTo(libm::round((*grab.borrow())? + pointed_at(&event)?) as i64))
        })
    };
    let onpointermove = move |event| _ = onpointermove.emit(event);
    let release = Callback::from(move |_: PointerEvent| *grab.borrow_mut() = None);
    let onclick = edit.filter_reform(|event: MouseEvent| name_under(&event).map(Edit::Click));
    let is_table = matches!(figure, ExerciseFigure::Table(_));
    html! {
        <figure>
            // A wide table scrolls, so it must be focusable for keyboard users.
            <div ref={frame} class="figure-frame" tabindex={is_table.then_some("0")} onclick={move |event| _ = onclick.emit(event)}
                {onpointerdown} {onpointermove} onpointerup={release.clone()} onpointercancel={release}>
                { element_view(figure_view(figure, marks, width)) }
            </div>
            if !is_table {
                <details class="in-words">
                    <summary>{ t!("The figure in words") }</summary>
                    <ul>{ for figure.description().into_iter().map(|line| html! { <li>{ line }</li> }) }</ul>
                </details>
            }
        </figure>
    }
}

/// Returns the name of the figure element that `event` targets.
fn name_under(event: &MouseEvent) -> Option<String> {
    event.target_dyn_into::<Element>()?.closest("[data-name]").ok()??.get_attribute("data-name")
}
