//! Plain-text tables.

use netsplit_text::t;
use std::fmt::Display;
use std::ops::Range;

/// Lays out rows in columns two spaces apart. The columns in `numbers` are right-aligned, and the others are
/// left-aligned.
pub fn table(rows: &[Vec<String>], numbers: Range<usize>) -> String {
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let cell = |(column, text): (usize, &String)| {
        let width = widths[column];
        if numbers.contains(&column) { format!("{text:>width$}") } else { format!("{text:<width$}") }
    };
    let line = |row: &Vec<String>| {
        let cells: Vec<String> = row.iter().enumerate().map(cell).collect();
        cells.join("  ").trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}

/// Formats a line of a summary, such as `events    120`.
pub fn field(name: &str, value: impl Display) -> String {
    // In German, this is the longest of the names.
    let width = t!("messages").chars().count().max(9);
    format!("{name:<width$} {value}").trim_end().to_owned() + "\n"
}
