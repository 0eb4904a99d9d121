//! The parts of a card, read from what `look` has returned. An absent value gives a blank part of the same
//! height, so that the card keeps its size.

use super::field::{Field, last, one_line};
use super::names::Names;
use crate::manifest::NODES_MAX;
use crate::mistake::Mistake;
use netsplit_sim::{Cell, CellState, Gauge, Log, LogMark, Note, Part, Row, STOPWATCH, Table, Tone, Votes};
use netsplit_text::t;

pub const TEXT_CHARS_MAX: usize = 60;
pub const NAME_CHARS_MAX: usize = 24;
const CELL_CHARS_MAX: usize = 12;
const CELLS_MAX: usize = 200;
const ROWS_MAX: usize = 8;
const PIECES_MAX: usize = 64;
const VOTERS_MAX: u64 = 1_000;
const DOCUMENT_CHARS_MAX: usize = 300;
const TAGS_MAX: usize = 12;
const MARKS_MAX: usize = 3;
pub const INDEX_MAX: u64 = 1_000_000_000;
const TONES: [(&str, Tone); 7] = [
    ("good", Tone::Good),
    ("warning", Tone::Candidate),
    ("bad", Tone::Bad),
    ("leader", Tone::Lead),
    ("follower", Tone::Follow),
    ("client", Tone::Client),
    ("byzantine", Tone::Byzantine),
];
/// The fields that say how a cell is drawn, rather than what is in it.
const CELL_STYLE: [&str; 7] = ["term", "index", "colour", "color", "pending", "lost", "missing"];

/// Reads the field `tone` of an object.
pub fn tone(field: &Field) -> Result<Option<Tone>, Mistake> {
    field.get("tone").choice(&TONES)
}

/// Reads the field `colour` of an object, in either spelling.
pub fn colour(field: &Field) -> Result<Option<u64>, Mistake> {
    field.get("colour").or(field.get("color")).count(INDEX_MAX)
}

/// Reads any value as text, or an object with `text` and the other fields in `known`.
fn styled(field: &Field, known: &[&str], chars_max: usize) -> Result<Note, Mistake> {
    if field.is_absent() {
        return Ok(Note::default());
    }
    if !field.entries().iter().any(|(name, _)| name == "text") {
        return Ok(Note::new(field.text(chars_max)));
    }
    field.check_object(known, "")?;
    Ok(Note { tone: tone(field)?, ..Note::new(field.get("text").text(chars_max)) })
}

/// Reads any value as text, or `{ text, tone }` as text in a colour.
pub fn words(field: &Field, chars_max: usize) -> Result<Note, Mistake> {
    // `locked` does nothing here, but a program can use the same value in a row.
    styled(field, &["text", "tone", "locked"], chars_max)
}

/// Like [`words`], but `since` adds a stopwatch after the text.
pub fn note(field: &Field) -> Result<Note, Mistake> {
    let mut note = styled(field, &["text", "tone", "locked", "since", "until"], TEXT_CHARS_MAX)?;
    if field.has("text") && field.has("since") {
        note.text = format!("{} {STOPWATCH}", note.text);
        note.since = Some(field.get("since").time()?);
        note.until = field.get("until").optional_time()?;
    }
    Ok(note)
}

pub fn badges(field: &Field) -> Part {
    let tags =
        field.one_or_more().iter().take(3).map(|badge| Note::toned(badge.text(16), Tone::Follow)).collect();
    Part::Tags { tags, lines: 1 }
}

pub fn tags(field: &Field) -> Result<Vec<Note>, Mistake> {
    field.one_or_more().iter().take(TAGS_MAX).map(note).collect()
}

/// Reads a text, or a list of stretches that are written like cells.
pub fn document(field: &Field) -> Result<Vec<Cell>, Mistake> {
    let mut stretches = Vec::new();
    for stretch in field.one_or_more().iter().take(CELLS_MAX) {
        let text = stretch
            .shorthand("text", &["text", "above", "colour", "color", "lost"])?
            .lines(DOCUMENT_CHARS_MAX);
        let state = if stretch.has("lost") { CellState::Lost } else { CellState::Solid };
        let above = stretch.get("above").text(CELL_CHARS_MAX);
        stretches.push(Cell {
            text,
            above,
            hue: colour(stretch)?.filter(|hue| *hue > 0),
            state,
            ..Cell::default()
        });
    }
    Ok(stretches)
}

/// Reads a cell. An object without `text` shows its other values, so that a log can be returned as it is.
pub fn cell(field: &Field) -> Result<Cell, Mistake> {
    let is_content = |(name, _): &(String, Field)| !CELL_STYLE.contains(&name.as_str());
    let values: Vec<String> = match field.get("text").present() {
        Some(text) => vec![text.text(TEXT_CHARS_MAX)],
        None if !field.is_object() => vec![field.text(TEXT_CHARS_MAX)],
        None => field.entries().iter().filter(|one| is_content(one)).map(|(_, one)| one.text(24)).collect(),
    };
    let details = one_line(&values.join(" "), TEXT_CHARS_MAX);
    let term = field.get("term").count(INDEX_MAX)?;
    let state = match () {
        () if field.has("missing") => CellState::Missing,
        () if field.has("lost") => CellState::Lost,
        () if field.has("pending") => CellState::Pending,
        () => CellState::Solid,
    };
    let text = one_line(&details, CELL_CHARS_MAX);
    // Without `text`, these fields are part of the contents.
    let extra = |name| field.get(name).present().filter(|_| field.has("text"));
    let above = extra("above").map(|above| above.text(CELL_CHARS_MAX));
    Ok(Cell {
        // A program has no field for this, and writes a vector clock in brackets.
        has_vector_clock: above.as_ref().is_some_and(|above| above.starts_with('[')),
        above: above.or(term.map(|term| format!("T{term}"))).unwrap_or_default(),
        hue: Some(colour(field)?.or(term).unwrap_or(1)).filter(|hue| *hue > 0),
        state,
        index: field.get("index").count(INDEX_MAX)?.filter(|index| *index > 0),
        note: extra("note").map(|note| words(&note, CELL_CHARS_MAX)).transpose()?,
        details: if text == details { String::new() } else { details },
        text,
        legend: "",
    })
}

pub fn cells(field: &Field) -> Result<Vec<Cell>, Mistake> {
    field.items(r#"["a", "b"]"#)?.iter().take(CELLS_MAX).map(cell).collect()
}

/// Reads a log. If `commit` is given, the entries after that many are pending.
pub fn log(field: &Field, commit: &Field, marks: &Field) -> Result<Part, Mistake> {
    let commit = commit.count(INDEX_MAX)?;
    let entries = field.items(r#"[{ term: 1, text: "x=5" }]"#)?.into_iter().zip(1..).collect();
    let mut log = Log::default();
    for (entry, index) in last(entries, Log::TAIL as usize) {
        if let Some(entry) = Field::present(entry) {
            let mut cell = Cell { index: Some(index), ..cell(&entry)? };
            if commit.is_some_and(|commit| index > commit) && cell.state == CellState::Solid {
                cell.state = CellState::Pending;
            }
            log.cells.push(cell);
        }
    }
    log.marks.extend(commit.map(|after| LogMark { after, label: String::new() }));
    for (name, mark) in marks.named("{ applied: 2 }")?.iter().take(MARKS_MAX) {
        log.marks.extend(mark.count(INDEX_MAX)?.map(|after| LogMark { after, label: one_line(name, 16) }));
    }
    Ok(Part::Log(log))
}

/// Reads rows, and adds blank ones until there are as many as in `first`.
pub fn rows(field: &Field, first: &Field) -> Result<Vec<Part>, Mistake> {
    const KNOWN: [&str; 6] = ["text", "tone", "locked", "large", "suffix", "cells"];
    let first = first.entries();
    let is_large = |nth: usize| first.get(nth).is_some_and(|(_, value)| value.get("large").is_true());
    let mut rows = Vec::new();
    for (nth, (name, value)) in field.named("{ balance: 100 }")?.iter().take(ROWS_MAX).enumerate() {
        let mut row = Row {
            is_large: is_large(nth),
            is_locked: value.has("locked"),
            ..Row::new(one_line(name, NAME_CHARS_MAX), "")
        };
        if value.entries().iter().any(|(name, field)| name == "text" || name == "cells" && field.is_list()) {
            value.check_object(&KNOWN, "")?;
            row.value = value.get("text").text(TEXT_CHARS_MAX);
            row.suffix = value.get("suffix").text(CELL_CHARS_MAX);
            row.tone = tone(value)?;
            row.cells = cells(&value.get("cells"))?;
            row.is_large |= value.has("large");
        } else {
            // In a row, `false` is a value like any other.
            row.value = value.text(TEXT_CHARS_MAX);
        }
        rows.push(row);
    }
    for nth in rows.len()..first.len().clamp(1, ROWS_MAX) {
        rows.push(Row { is_large: is_large(nth), ..Row::default() });
    }
    Ok(rows.into_iter().map(Part::Row).collect())
}

pub fn tally(field: &Field) -> Result<Part, Mistake> {
    const EXAMPLE: &str = "{ yes: 2, of: 5 }";
    if field.is_absent() {
        return Ok(Part::Note(Note::default()));
    }
    field.check_object(&["yes", "no", "of", "needed", "label"], EXAMPLE)?;
    let count = |name: &str, max: u64| match field.get(name) {
        // Programs tend to collect votes in a set or an array.
        voters if voters.is_list() => Ok(Some((voters.items("")?.len() as u64).min(max))),
        number => number.count(max),
    };
    let voters = count("of", VOTERS_MAX)?.ok_or_else(|| field.wrong(EXAMPLE))?;
    let yes = count("yes", voters)?.unwrap_or(0);
    let no = count("no", voters)?.unwrap_or(0);
    let needed = count("needed", voters)?.unwrap_or(voters / 2 + 1);
    let label = field.get("label").text(NAME_CHARS_MAX);
    let words =
        if label.is_empty() { t!("{yes} of {voters}", yes, voters) } else { format!("{label}: {yes}") };
    Ok(Part::Tally(Votes::new(words, yes, no, voters, needed)))
}

pub fn gauge(field: &Field) -> Result<Part, Mistake> {
    const EXAMPLE: &str = "{ value: 3, of: 8 }";
    let mut running = None;
    if field.is_object() {
        field.check_object(&["value", "of", "from", "until", "label", "colour", "color"], EXAMPLE)?;
    }
    let share = if field.has("until") {
        running = Some((field.get("from").time()?, field.get("until").time()?));
        0.0
    } else if field.is_object() {
        field.get("value").number("3")? / field.get("of").present().map_or(Ok(1.0), |of| of.number("8"))?
    } else if field.is_absent() {
        0.0
    } else {
        field.number(EXAMPLE)?
    };
    let filled = (share.clamp(0.0, 1.0) * 1_000.0) as u32;
    let label = field.get("label").text(NAME_CHARS_MAX);
    Ok(Part::Gauge(Gauge { filled, running, hue: colour(field)?.filter(|hue| *hue > 0), label, legend: "" }))
}

pub fn pieces(field: &Field) -> Result<Part, Mistake> {
    let is_there = |piece: &Field| !piece.is_absent() && piece.text(2) != "0";
    Ok(Part::Pieces(field.items("[true, false]")?.iter().take(PIECES_MAX).map(is_there).collect()))
}

/// Reads a table with equally wide columns. It always has room for four lines.
pub fn table(field: &Field) -> Result<Part, Mistake> {
    const LINES: usize = 4;
    const COLUMNS_MAX: usize = 6;
    field.check_object(&["columns", "rows"], r#"{ columns: ["key", "value"], rows: [["x", 1]] }"#)?;
    let headings = field.get("columns").items(r#"["key", "value"]"#)?;
    let share = (100 / headings.len().clamp(1, COLUMNS_MAX)) as u8;
    let columns = headings.iter().take(COLUMNS_MAX).map(|name| (name.text(NAME_CHARS_MAX), share)).collect();
    let mut lines = vec![Vec::new(); LINES];
    let mut lock = None;
    for (line, row) in field.get("rows").present_items(r#"[["x", 1]]"#)?.iter().take(LINES).enumerate() {
        for (column, cell) in row.items(r#"["x", 1]"#)?.iter().take(COLUMNS_MAX).enumerate() {
            lines[line].push(words(cell, NAME_CHARS_MAX)?);
            lock = lock.or(cell.has("locked").then_some((line, column)));
        }
    }
    Ok(Part::Table(Table { columns, lines, lock, legend: "" }))
}

/// Reads a vector clock, given as an array or as an object with an entry for some of the nodes in `names`.
pub fn vector_clock(field: &Field, names: &Names) -> Result<Vec<u32>, Mistake> {
    let entries = if field.is_object() || field.is_absent() {
        field.check_object(names.all(), "")?;
        names.all().iter().map(|name| field.get(name)).collect()
    } else {
        field.items("[2, 0, 1]")?
    };
    let entry = |entry: &Field| Ok(entry.count(u32::MAX.into())?.unwrap_or(0) as u32);
    entries.iter().take(NODES_MAX).map(entry).collect()
}
