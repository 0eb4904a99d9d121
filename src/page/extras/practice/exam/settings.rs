//! The form for an exam's settings.

use super::field::Field;
use crate::page::extras::practice::exercises::lab_choice_view;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use netsplit_practice::plan::{self, INSTRUCTIONS_MAX, Item, POINTS, Plan, PlanError, TITLE_MAX, VARIANTS};
use netsplit_practice::{DEFAULT_LEVEL, Exam, Kind, Level, Points, kinds};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// An edit to an exam plan. Any typed text is carried as is, without being parsed.
pub enum Change {
    Title(String),
    Instructions(String),
    ToggleSides,
    Variants(String),
    Seed(String),
    /// Appends an exercise, or removes it if it is already in the plan.
    Toggle(&'static Kind, Level),
    Points(usize, String),
    MoveUp(usize),
}

impl Change {
    /// Applies the change. On error, the plan is left unchanged.
    pub fn apply(self, plan: &mut Plan) -> Result<(), PlanError> {
        match self {
            Change::Title(title) => plan.title = title,
            Change::Instructions(text) => plan.instructions = text,
            Change::ToggleSides => plan.is_double_sided = !plan.is_double_sided,
            Change::Variants(text) => plan.variants = plan::parse_number(t!("Variants"), &text, VARIANTS)?,
            Change::Seed(text) => plan.seed = plan::parse_seed(&text)?,
            Change::Toggle(kind, level) if has(plan, kind, level) => {
                plan.items.retain(|item| (item.kind, item.level) != (kind, level));
            }
            Change::Toggle(..) if plan.items.len() as u32 == *plan::ITEMS.end() => {
                return Err(PlanError::Items(plan.items.len() + 1));
            }
            Change::Toggle(kind, level) => plan.items.push(Item { kind, level, points: None }),
            Change::Points(index, text) => {
                plan.items[index].points = Some(plan::parse_number(t!("Points"), &text, POINTS)?);
            }
            Change::MoveUp(index) => plan.items.swap(index - 1, index),
        }
        Ok(())
    }
}

/// Returns a random seed that is too long for students to guess.
pub fn secret_seed() -> u64 {
    platform::random_seed(15)
}

fn has(plan: &Plan, kind: &Kind, level: Level) -> bool {
    plan.items.iter().any(|item| item.kind == kind && item.level == level)
}

pub fn view(plan: &Plan, error: Option<&str>, change: &Callback<Change>) -> Html {
    let new_seed = change.reform(|_| Change::Seed(secret_seed().to_string()));
    html! {
        <>
            <div class="exam-fields">
                <Field label={t!("Title")} value={plan.title.clone()} placeholder={t!("Distributed systems")} limit={TITLE_MAX}
                    on_commit={change.reform(Change::Title)} />
                <Field label={t!("Instructions")} value={Exam::without_variants(plan).instructions}
                    limit={INSTRUCTIONS_MAX} wraps=true on_commit={change.reform(Change::Instructions)} />
                <Field label={t!("Variants")} value={plan.variants.to_string()} on_commit={change.reform(Change::Variants)} />
                <Field label={t!("Seed")} value={plan.seed.to_string()} on_commit={change.reform(Change::Seed)} />
                <button type="button" class="btn" onclick={new_seed}>{ t!("New numbers") }</button>
            </div>
            <p class="exam-error" role="alert">{ for error.map(|why| error_text_view(&netsplit_text::capital(why))) }</p>
            { exercises_view(plan, change) }
            if !plan.items.is_empty() {
                <p class="exam-total">{ t!("Total: {points}", points = Points { halves: 2 * plan.items.iter().map(Item::worth).sum::<u32>() }) }</p>
                <label class="exam-sides">
                    <input type="checkbox" checked={plan.is_double_sided} onchange={change.reform(|_| Change::ToggleSides)} />
                    { t!("For double-sided printing: one exercise per page, and an even number of pages per variant") }
                </label>
            }
        </>
    }
}

/// Renders the controls for choosing the exercises, their order and their points.
pub fn exercises_view(plan: &Plan, change: &Callback<Change>) -> Html {
    let is_listed =
        |kind: &&Kind| kind.lab_title().is_none() || plan.items.iter().any(|item| item.kind == *kind);
    html! {
        <>
            <table class="exam-kinds">
                <thead><tr><th scope="col">{ t!("Exercises") }</th>{ for Level::ALL.map(|level| html! { <th scope="col">{ level.name() }</th> }) }</tr></thead>
                <tbody>
                    { for kinds::every().filter(is_listed).map(|kind| kind_row(kind, plan, change)) }
                    <tr>
                        <th scope="row">{ tr(kinds::safety::TITLE) }</th>
                        <td colspan="3">{ lab_choice_view(None, change.reform(|kind| Change::Toggle(kind, DEFAULT_LEVEL))) }</td>
                    </tr>
                </tbody>
            </table>
            if !plan.items.is_empty() {
                <h2>{ t!("Order and points") }</h2>
                <ol class="exam-items">{ for plan.items.iter().enumerate().map(|(index, item)| item_row(index, item, change)) }</ol>
            }
        </>
    }
}

fn name(kind: &Kind, level: Level) -> String {
    format!("{} · {}", kind.name(), level.name())
}

fn kind_row(kind: &'static Kind, plan: &Plan, change: &Callback<Change>) -> Html {
    let cell = |(level, about): (Level, &'static str)| {
        let onchange = change.reform(move |_| Change::Toggle(kind, level));
        html! {
            <td><label title={tr(about)}><input type="checkbox" aria-label={name(kind, level)} checked={has(plan, kind, level)} {onchange} /></label></td>
        }
    };
    html! { <tr><th scope="row">{ kind.name() }</th>{ for Level::ALL.into_iter().zip(kind.levels).map(cell) }</tr> }
}

fn item_row(index: usize, item: &Item, change: &Callback<Change>) -> Html {
    let exercise = name(item.kind, item.level);
    html! {
        <li>
            <span>{ format!("{}. {exercise}", index + 1) }</span>
            <Field label={t!("Points for {exercise}", exercise)} value={item.worth().to_string()}
                on_commit={change.reform(move |text| Change::Points(index, text))} />
            <button type="button" class="btn ghost" disabled={index == 0} aria-label={t!("Move up: {exercise}", exercise)}
                onclick={change.reform(move |_| Change::MoveUp(index))}>{ "↑" }</button>
        </li>
    }
}
