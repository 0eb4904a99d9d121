//! The form that describes an exam.

use crate::platform;
use netsplit::practice::plan::{self, Item, POINTS, Plan, PlanError, TITLE_MAX, VARIANTS};
use netsplit::practice::{Kind, Level, kinds};
use netsplit_text::{t, tr};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A change to a plan, with what was typed.
pub enum Change {
    Title(String),
    Variants(String),
    Seed(String),
    /// Adds an exercise at the end, or takes it out.
    Toggle(&'static Kind, Level),
    Points(usize, String),
    MoveUp(usize),
}

impl Change {
    /// Changes the plan, or leaves it as it was and says why.
    pub fn apply(self, plan: &mut Plan) -> Result<(), PlanError> {
        match self {
            Change::Title(title) => plan.title = title.trim().to_owned(),
            Change::Variants(text) => plan.variants = plan::parse_number(t!("Variants"), &text, VARIANTS)?,
            Change::Seed(text) => plan.seed = plan::parse_seed(&text)?,
            Change::Toggle(kind, level) if has(plan, kind, level) => {
                plan.items.retain(|item| (item.kind, item.level) != (kind, level))
            }
            Change::Toggle(..) if plan.items.len() as u32 == *plan::ITEMS.end() => {
                return Err(PlanError::Items(plan.items.len() + 1));
            }
            Change::Toggle(kind, level) => plan.items.push(Item { kind, level, points: None }),
            Change::Points(index, text) => {
                plan.items[index].points = Some(plan::parse_number(t!("Points"), &text, POINTS)?)
            }
            Change::MoveUp(index) => plan.items.swap(index - 1, index),
        }
        Ok(())
    }
}

fn has(plan: &Plan, kind: &Kind, level: Level) -> bool {
    plan.items.iter().any(|item| item.kind == kind && item.level == level)
}

fn typed(change: &Callback<Change>, make: impl Fn(String) -> Change + 'static) -> Callback<Event> {
    change.reform(move |event: Event| make(event.target_unchecked_into::<HtmlInputElement>().value()))
}

pub fn view(plan: &Plan, error: Option<&PlanError>, change: &Callback<Change>) -> Html {
    let new_seed = change.reform(|_| Change::Seed(platform::random_seed().to_string()));
    html! {
        <>
            <div class="exam-fields">
                <label class="wide">
                    <span>{ t!("Title") }</span>
                    <input class="field" value={plan.title.clone()} placeholder={t!("Distributed systems")} maxlength={TITLE_MAX.to_string()}
                        onchange={typed(change, Change::Title)} />
                </label>
                <label>
                    <span>{ t!("Variants") }</span>
                    <input class="field" inputmode="numeric" value={plan.variants.to_string()} onchange={typed(change, Change::Variants)} />
                </label>
                <label>
                    <span>{ t!("Seed") }</span>
                    <input class="field" inputmode="numeric" value={plan.seed.to_string()} onchange={typed(change, Change::Seed)} />
                </label>
                <button type="button" class="btn" onclick={new_seed}>{ t!("New numbers") }</button>
            </div>
            <p class="exam-error" role="alert">{ for error.map(|why| netsplit_text::capital(&why.to_string())) }</p>
            <table class="exam-kinds">
                <thead><tr><th scope="col">{ t!("Exercises") }</th>{ for Level::ALL.map(|level| html! { <th scope="col">{ level.name() }</th> }) }</tr></thead>
                <tbody>{ for kinds::ALL.iter().map(|kind| kind_row(kind, plan, change)) }</tbody>
            </table>
            if !plan.items.is_empty() {
                <h2>{ t!("Order and points") }</h2>
                <ol class="exam-items">{ for plan.items.iter().enumerate().map(|(index, item)| item_row(index, item, change)) }</ol>
            }
        </>
    }
}

fn name(kind: &Kind, level: Level) -> String {
    format!("{} · {}", tr(kind.title), level.name())
}

fn kind_row(kind: &'static Kind, plan: &Plan, change: &Callback<Change>) -> Html {
    let cell = |(level, about): (Level, &'static str)| {
        let onchange = change.reform(move |_| Change::Toggle(kind, level));
        html! {
            <td><label title={tr(about)}><input type="checkbox" aria-label={name(kind, level)} checked={has(plan, kind, level)} {onchange} /></label></td>
        }
    };
    html! { <tr><th scope="row">{ tr(kind.title) }</th>{ for Level::ALL.into_iter().zip(kind.levels).map(cell) }</tr> }
}

fn item_row(index: usize, item: &Item, change: &Callback<Change>) -> Html {
    let exercise = name(item.kind, item.level);
    let points = item.points.unwrap_or(item.level.points()).to_string();
    html! {
        <li>
            <span>{ format!("{}. {exercise}", index + 1) }</span>
            <input class="field" inputmode="numeric" value={points} aria-label={t!("Points for {exercise}", exercise)}
                onchange={typed(change, move |text| Change::Points(index, text))} />
            <button type="button" class="btn ghost" disabled={index == 0} aria-label={t!("Move up: {exercise}", exercise)}
                onclick={change.reform(move |_| Change::MoveUp(index))}>{ "↑" }</button>
        </li>
    }
}
