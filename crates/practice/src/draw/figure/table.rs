//! A table.

use super::Marks;
use crate::figure::{Cell, Table};
use yew::prelude::*;

/// The number of shading colours in the style sheet.
const SHADES: u32 = 6;

pub fn view(table: &Table, marks: &Marks) -> Html {
    let heading = |name: &String, scope: &'static str| {
        if name.is_empty() {
            return html! { <td></td> };
        }
        html! { <th {scope} class={marks.class("", name)} data-name={name.clone()}>{ name }</th> }
    };
    let cell = |cell: &Cell| {
        html! { <td class={cell.shade.map(|shade| format!("shade-{}", shade % SHADES))}>{ &cell.text }</td> }
    };
    let row = |(name, cells): &(String, Vec<Cell>)| {
        html! { <tr class={marks.class("", name)} data-name={name.clone()}>{ heading(name, "row") }{ for cells.iter().map(cell) }</tr> }
    };
    html! {
        <table class="exercise-table">
            <caption>{ &table.caption }</caption>
            <thead><tr>{ for table.columns.iter().map(|name| heading(name, "col")) }</tr></thead>
            <tbody>{ for table.rows.iter().map(row) }</tbody>
        </table>
    }
}
