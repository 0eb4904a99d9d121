//! The parts of a card, read from what `look` has returned. An absent value gives a blank part of the same
//! height, so that the card keeps its size.

use super::field::{Field, last, one_line};
use crate::mistake::Mistake;
use netsplit_sim::{Cell, CellState, Gauge, Log, LogMark, Note, Part, Row, Tone, Votes};

pub const TEXT_CHARS_MAX: usize = 60;
pub const NAME_CHARS_MAX: usize = 24;
const CELL_CHARS_MAX: usize = 12;
const CELLS_MAX: usize = 200;
const ROWS_MAX: usize = 8;
const PIECES_MAX: usize = 64;
const VOTERS_MAX: u64 = 1_000;
const CLOCK_ENTRIES_MAX: usize = 16;
const INDEX_MAX: u64 = 1_000_000_000;
const TONES: [(&str, Tone); 3] = [("good", Tone::Good), ("warning", Tone::Candidate), ("bad", Tone::Bad)];
/// The fields that say how a cell is drawn, rather than what is in it.
const CELL_STYLE: [&str; 6] = ["term", "index", "colour", "color", "pending", "lost"];

/// Reads any value as text, or `{ text, tone }` as text in a colour.
pub fn note(field: &Field) -> Result<Note, Mistake> {
    if field.is_absent() {
        return Ok(Note::default());
    }
    if !field.entries().iter().any(|(name, _)| name == "text") {
        return Ok(Note::new(field.text(TEXT_CHARS_MAX)));
    }
    field.check_object(&["text", "tone", "locked"], "")?;
    Ok(Note { tone: field.get("tone").choice(&TONES)?, ..Note::new(field.get("text").text(TEXT_CHARS_MAX)) })
}

pub fn badges(field: &Field) -> Result<Part, Mistake> {
    let badges = if field.is_list() { field.items("")? } else { vec![field.clone()] };
    let tag = |badge: Field| Note::toned(badge.text(16), Tone::Follow);
    let tags = badges.into_iter().filter_map(Field::present).take(3).map(tag).collect();
    Ok(Part::Tags { tags, lines: 1 })
}

/// Reads a cell. An object without `text` shows its other values, so that a log can be returned as it is.
fn cell(field: &Field) -> Result<Cell, Mistake> {
    let is_content = |(name, _): &(String, Field)| !CELL_STYLE.contains(&name.as_str());
    let values: Vec<String> = match field.get("text").present() {
        Some(text) => vec![text.text(TEXT_CHARS_MAX)],
        None if !field.is_object() => vec![field.text(TEXT_CHARS_MAX)],
        None => field.entries().iter().filter(|one| is_content(one)).map(|(_, one)| one.text(24)).collect(),
    };
    let details = one_line(&values.join(" "), TEXT_CHARS_MAX);
    let term = field.get("term").count(INDEX_MAX)?;
    let colour = field.get("colour").count(INDEX_MAX)?.or(field.get("color").count(INDEX_MAX)?);
    let state = match () {
        () if !field.get("lost").is_absent() => CellState::Lost,
        () if !field.get("pending").is_absent() => CellState::Pending,
        () => CellState::Solid,
    };
    let text = one_line(&details, CELL_CHARS_MAX);
    Ok(Cell {
        above: term.map(|term| format!("T{term}")).unwrap_or_default(),
        hue: Some(colour.or(term).unwrap_or(1)).filter(|hue| *hue > 0),
        state,
        index: field.get("index").count(INDEX_MAX)?.filter(|index| *index > 0),
        note: None,
        details: if text == details { String::new() } else { details },
        text,
    })
}

pub fn cells(field: &Field) -> Result<Vec<Cell>, Mistake> {
    field.items(r#"["a", "b"]"#)?.iter().take(CELLS_MAX).map(cell).collect()
}

/// Reads a log. If `commit` is given, the entries after that many are pending.
pub fn log(field: &Field, commit: &Field) -> Result<Part, Mistake> {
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
    Ok(Part::Log(log))
}

/// Reads rows, and adds blank ones until there are as many as in `first`.
pub fn rows(field: &Field, first: &Field) -> Result<Vec<Part>, Mistake> {
    if !field.is_object() && !field.is_absent() {
        return Err(field.wrong("{ balance: 100 }"));
    }
    let mut rows = Vec::new();
    for (name, value) in field.entries().iter().take(ROWS_MAX) {
        // In a row, `false` is a value like any other.
        let words = if value.is_absent() { Note::new(value.text(TEXT_CHARS_MAX)) } else { note(value)? };
        let is_locked = !value.get("locked").is_absent();
        rows.push(Row {
            tone: words.tone,
            is_locked,
            ..Row::new(one_line(name, NAME_CHARS_MAX), words.text)
        });
    }
    rows.resize(rows.len().max(first.entries().len()).clamp(1, ROWS_MAX), Row::default());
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
    Ok(Part::Tally(Votes {
        yes: count("yes", voters)?.unwrap_or(0),
        no: count("no", voters)?.unwrap_or(0),
        voters,
        needed: count("needed", voters)?.unwrap_or(voters / 2 + 1),
        label: field.get("label").text(NAME_CHARS_MAX),
    }))
}

pub fn gauge(field: &Field) -> Result<Part, Mistake> {
    const EXAMPLE: &str = "{ value: 3, of: 8 }";
    let share = if field.is_object() {
        field.check_object(&["value", "of", "label"], EXAMPLE)?;
        field.get("value").number("3")? / field.get("of").present().map_or(Ok(1.0), |of| of.number("8"))?
    } else if field.is_absent() {
        0.0
    } else {
        field.number(EXAMPLE)?
    };
    let (filled, label) = ((share.clamp(0.0, 1.0) * 1_000.0) as u32, field.get("label").text(NAME_CHARS_MAX));
    Ok(Part::Gauge(Gauge { filled, label, ..Gauge::default() }))
}

pub fn pieces(field: &Field) -> Result<Part, Mistake> {
    let is_there = |piece: &Field| !piece.is_absent() && piece.text(2) != "0";
    Ok(Part::Pieces(field.items("[true, false]")?.iter().take(PIECES_MAX).map(is_there).collect()))
}

/// Reads a vector clock, given as an array or as an object with an entry for some of the nodes in `names`.
pub fn vector_clock(field: &Field, names: &[&str]) -> Result<Vec<u32>, Mistake> {
    let entries = if field.is_object() || field.is_absent() {
        field.check_object(names, "")?;
        names.iter().map(|name| field.get(name)).collect()
    } else {
        field.items("[2, 0, 1]")?
    };
    let entry = |entry: &Field| Ok(entry.count(u32::MAX.into())?.unwrap_or(0) as u32);
    entries.iter().take(CLOCK_ENTRIES_MAX).map(entry).collect()
}
