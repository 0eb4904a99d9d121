//! The results table for experiments that test which outcomes are possible. The cells update as trials
//! complete.

use netsplit_draw::experiments::numbers::{Drawn, Row, words};
use netsplit_kit::experiment::{Measure, Plan, Possibility};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// Renders a table with a row for each point and a column for each measure.
pub fn outcome_table_view(plan: &Plan, rows: &[Row]) -> Html {
    let about = plan.experiment.about;
    let head = |measure: &Measure| html! { <th key={measure.key} scope="col">{ tr(measure.label) }</th> };
    let row = |(i, row): (usize, &Row)| {
        let cells = plan.measures().iter().zip(&row.drawn).map(cell);
        html! { <tr key={i} data-point={row.label.clone()}><th scope="row">{ &row.label }</th>{ for cells }</tr> }
    };
    html! {
        <>
            // Focusable, so that a table that overflows can be scrolled with the keyboard.
            <div class="scroll-x" tabindex="0" role="group" aria-label={t!("Table of possible outcomes")}>
                <table class="ledger possibilities" aria-label={tr(about.title)}>
                    <thead><tr><th scope="col">{ tr(about.heading.unwrap_or(plan.axis().label)) }</th>{ for plan.measures().iter().map(head) }</tr></thead>
                    <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <p class="hint">{ t!("An outcome counts as not possible if no trial produced it. The result from {source} is in brackets (✓ same, ≠ different).", source = about.source) }</p>
        </>
    }
}

/// Renders a cell with the observed outcome above the published one.
fn cell((measure, drawn): (&Measure, &Drawn)) -> Html {
    let look = drawn.found.map(|found| match found {
        Possibility::No => "never",
        Possibility::Sometimes => "sometimes",
        Possibility::Yes => "can",
    });
    let agrees = drawn.found.and_then(|found| found.agrees(drawn.published));
    let sign = agrees.map(|agrees| if agrees { "✓ " } else { "≠ " });
    let published = drawn.published.map(|figure| format!("({})", words(figure, measure.kind)));
    html! {
        <td key={measure.key} class={look} data-agrees={agrees.map(|agrees| agrees.to_string())}>
            <span class="found">{ &drawn.said }</span>
            { " " }
            <span class="published">{ sign }{ published }</span>
        </td>
    }
}
