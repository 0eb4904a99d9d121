//! Writes the marks as CSV (RFC 4180). Students choose their IDs and their files' names, so no cell that
//! comes from them may act as a formula.

use super::marking::Marking;
use super::student::StudentId;
use netsplit_text::{decimal_mark, marked, t};

/// Returns every mark, for a person to open in a spreadsheet. Files that couldn't be marked get a row too.
///
/// A spreadsheet that writes decimals with a comma expects semicolons between the cells, so both follow the
/// teacher's language. The byte order mark tells Excel that the file is in UTF-8.
pub fn spreadsheet(marking: &Marking) -> String {
    let homework = marking.homework();
    let titles = homework.task_titles();
    let tasks = titles.iter().enumerate().map(|(index, title)| format!("{}. {title}", index + 1));
    let first = [t!("Student ID"), t!("Points"), t!("Out of")].map(str::to_owned);
    let headings = first.into_iter().chain(tasks).chain([t!("File"), t!("Remark")].map(str::to_owned));
    let mut rows: Vec<Vec<String>> = vec![headings.map(|heading| text(&heading)).collect()];

    for entry in marking.marked() {
        let points = [entry.marks.total(), homework.worth()].into_iter().chain(entry.marks.by_task());
        let mut row = vec![verbatim(&entry.hand_in.student)];
        row.extend(points.map(|points| marked(points.number())));
        row.extend([text(&entry.sources.join(" | ")), text(entry.note().unwrap_or_default())]);
        rows.push(row);
    }
    for file in marking.refused() {
        let mut row = vec![file.student.as_ref().map_or_default(verbatim)];
        row.resize(3 + titles.len(), String::new());
        row.extend([text(&file.source), text(&file.why.to_string())]);
        rows.push(row);
    }
    format!("\u{feff}{}", lines(&rows, if decimal_mark() == ',' { ";" } else { "," }))
}

/// Returns each student's total, for a gradebook to import. The file is the same in every language. It has no
/// room for remarks, so show [`Marking::gradebook_warnings`] wherever it is offered.
pub fn gradebook(marking: &Marking) -> String {
    let mut rows = vec![vec!["id".to_owned(), "points".to_owned()]];
    let counted = marking.marked().iter().filter(|it| it.status.counts());
    rows.extend(counted.map(|it| vec![text(it.hand_in.student.as_str()), it.marks.total().number()]));
    lines(&rows, ",")
}

fn lines(rows: &[Vec<String>], separator: &str) -> String {
    rows.iter().map(|row| row.join(separator) + "\r\n").collect()
}

/// Writes an ID so that a spreadsheet keeps it as it is. Quotation marks alone wouldn't stop `007` from
/// becoming 7, or `mar1` from becoming a date, but a formula that holds only a string does.
fn verbatim(student: &StudentId) -> String {
    let id = student.as_str();
    let is_harmless = id.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:".contains(c));
    if is_harmless { format!("\"=\"\"{id}\"\"\"") } else { text(id) }
}

/// Quotes a cell, and puts an apostrophe before anything that could start a formula. That includes the
/// places where a spreadsheet would start a new cell if it guessed the wrong separator.
fn text(cell: &str) -> String {
    let mut out = String::from('"');
    let mut could_start_cell = true;
    for c in cell.chars().map(|c| if c.is_control() { ' ' } else { c }) {
        if could_start_cell && "=+-@＝＋－＠".contains(c) {
            out.push('\'');
        }
        let is_padding = c == '"' || c.is_whitespace();
        could_start_cell = matches!(c, ',' | ';') || (could_start_cell && is_padding);
        out.push(c);
        if c == '"' {
            out.push(c);
        }
    }
    out + "\""
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_starts_a_formula_with_either_separator() {
        for (cell, written) in [
            ("Ann-Marie_7.txt", r#""Ann-Marie_7.txt""#),
            ("=1+1", r#""'=1+1""#),
            ("\t@SUM(A1)", r#"" '@SUM(A1)""#),
            ("a;+b,-c", r#""a;'+b,'-c""#),
            ("a\";\"=b\r\nc", r#""a"";""'=b  c""#),
        ] {
            assert_eq!(text(cell), written);
        }
    }

    #[test]
    fn only_harmless_ids_are_wrapped_in_a_formula() {
        let cell = |id| verbatim(&StudentId::parse(id).expect("it is an ID"));
        assert_eq!(cell("00123"), r#""=""00123""""#);
        assert_eq!(cell("\"&cmd|'/c'!A1&\""), r#""""&cmd|'/c'!a1&""""#);
        assert_eq!(cell("=A1"), r#""'=a1""#);
    }
}
