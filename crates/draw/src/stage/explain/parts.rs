//! Explains the parts of a card's body, and the cells in them. What they stand for is in the lab's legend.

use super::marks::Mark;
use super::words::{Context, Words, titled};
use crate::stage::card::{clock_error, duration, note_text};
use crate::stage::content::clock_entries::ClockEntries;
use crate::stage::primitives::kind::{ClockEntry, Kind};
use netsplit_sim::{Cell, CellState, ClockDial, Log, NodeId, Note, Part, Row, Votes};
use netsplit_text::t;

/// Explains a part of the card called `node`, or one of the marks in it.
pub fn explain(part: &Part, node: &str, mark: &Mark, cx: &Context) -> Option<Words> {
    let time = cx.stage.moment.time_us;
    let quoting = |text: &str, id| Words::quoting(text, cx.sentence(id, None, node), cx);
    let remark = |note: &Note| quoting(&note_text(note, time), note.legend);
    let cells_before = || cx.count_before(mark, &|other| matches!(other.kind, Kind::Cell(_)));
    let nth_cell = |cells: &[Cell], nth: usize, row: Option<&Row>| {
        cells.get(nth).map_or_else(|| Words::new(node, ""), |cell| loose_cell(cell, row, node, cx))
    };
    Some(match (part, mark.kind) {
        (Part::Log(log), _) => in_log(log, node, mark, cx)?,
        (Part::Cells { cells, .. }, Kind::Cell(_)) => nth_cell(cells, cells_before(), None),
        // A cell's note is drawn right after the cell.
        (Part::Cells { cells, .. }, Kind::Text) => nth_cell(cells, cells_before().saturating_sub(1), None),
        (Part::Row(row), Kind::Cell(_)) => nth_cell(&row.cells, cells_before(), Some(row)),
        (Part::Cells { .. } | Part::Tags { .. }, Kind::Part) => Words::new(node, ""),
        (Part::Document { stretches, .. }, Kind::Part | Kind::Cell(_) | Kind::Highlight) => {
            document(stretches, node, mark, cx)
        }
        (Part::Row(own), Kind::Part) => row(own, node, cx),
        (Part::Value(text, _, id) | Part::Divider(text, id), Kind::Part) => quoting(text, id),
        (Part::Note(note), Kind::Part) => remark(note),
        (Part::Tags { tags, .. }, Kind::Tag) => {
            let label = mark.label();
            let nth = cx.count_before(mark, &|other| other.kind == mark.kind);
            // A tag that is wrapped or cut short no longer has its own text.
            tags.get(nth).filter(|tag| tag.text == label).map_or_else(|| quoting(&label, ""), remark)
        }
        (Part::Table(table), Kind::Part) => {
            let headings: Vec<&str> = table.columns.iter().map(|(heading, _)| heading.as_str()).collect();
            Words::new(headings.join(" · ").trim_start_matches(" · "), cx.sentence(table.legend, None, node))
        }
        (Part::Tally(votes), Kind::Part) if !votes.legend.is_empty() => quoting(&votes.label, votes.legend),
        (Part::Tally(votes), Kind::Part) => tally(votes, node, cx),
        (Part::Gauge(gauge), Kind::Part) => {
            quoting(if gauge.label.is_empty() { t!("Progress") } else { &gauge.label }, gauge.legend)
        }
        (Part::ClockFace(dial), Kind::Part) => clock_face(dial.as_ref(), node, time),
        (Part::Pieces(all), Kind::Part | Kind::EmptySlot | Kind::Piece { .. }) => pieces(all, node, mark, cx),
        (Part::VectorClock { names, entries, .. }, Kind::ClockEntry(state)) => {
            let nth = cx.count_before(mark, &|other| other.is_like(mark.kind));
            let owner = names.get(nth).cloned().unwrap_or_else(|| cx.name(NodeId::from(nth)));
            clock_entry(node, &owner, *entries.get(nth)?, state)
        }
        (Part::VectorClock { .. }, Kind::Part) => vector_clock(node),
        _ => return None,
    })
}

fn in_log(log: &Log, node: &str, mark: &Mark, cx: &Context) -> Option<Words> {
    Some(match mark.kind {
        Kind::Cell(_) => {
            let index: Option<u64> = mark.attribute("data-index")?.parse().ok();
            let cell = log.cells.iter().find(|cell| cell.index == index)?;
            Words::quoting(&cell_title(cell), cx.sentence(cell.legend, state_name(cell), node), cx)
        }
        Kind::EmptySlot => Words::new(t!("Empty slot"), t!("{node} has no entry at this position.", node)),
        Kind::Text if mark.attribute("data-indices").is_some() => Words::new(
            t!("Index {index}", index = mark.label()),
            t!("An index is a position in the log. Entries at the same index line up on all cards."),
        ),
        Kind::Text => Words::new(
            t!("Earlier entries"),
            t!("{node} has earlier entries than its card has room to show.", node),
        ),
        Kind::LogMark | Kind::LogMarkLabel => {
            let nth = cx.count_before(mark, &|other| other.kind == mark.kind);
            let named = log.marks.iter().find(|own| own.label == mark.label() && !own.label.is_empty());
            let label = &named.or(log.marks.get(nth))?.label;
            let title = if label.is_empty() { t!("Mark in the log") } else { label };
            Words::new(title, "").defining(label, cx)
        }
        Kind::Part => Words::new(node, ""),
        _ => return None,
    })
}

pub fn cell_title(cell: &Cell) -> String {
    if cell.details.is_empty() || cell.details == cell.text {
        titled(&cell.above, &cell.text)
    } else {
        cell.details.clone()
    }
}

/// Returns what the legend calls a cell's state.
fn state_name(cell: &Cell) -> Option<&'static str> {
    match cell.state {
        CellState::Solid => None,
        CellState::Pending => Some("pending"),
        CellState::Lost => Some("lost"),
        CellState::Missing => Some("missing"),
    }
}

fn loose_cell(cell: &Cell, row: Option<&Row>, node: &str, cx: &Context) -> Words {
    let note = cell.note.as_ref().map_or("", |note| note.text.as_str());
    let title = titled(row.map_or("", |row| &row.name), &titled(&cell_title(cell), note));
    let id = row.filter(|_| cell.legend.is_empty()).map_or(cell.legend, |row| row.legend);
    let sentence = cx.sentence(id, state_name(cell), node);
    Words::quoting(if title.is_empty() { t!("Empty slot") } else { &title }, sentence, cx)
}

fn document(stretches: &[Cell], node: &str, mark: &Mark, cx: &Context) -> Words {
    let state = if let Kind::Cell(state) = mark.kind { state } else { CellState::Solid };
    // Only a highlighted word has a mark of its own, so the whole part stands for the plain text.
    let is_drawn = |cell: &Cell| match mark.texts.last() {
        Some(word) => cell.hue.is_some() && cell.text.contains(word),
        None => cell.hue.is_none(),
    };
    let named = stretches.iter().filter(|cell| !cell.legend.is_empty());
    let stretch = named.min_by_key(|cell| (cell.state != state, !is_drawn(cell)));
    let sentence = stretch.map(|cell| cx.sentence(cell.legend, state_name(cell), node));
    Words::new(titled(node, &mark.label()), sentence.unwrap_or_default())
}

fn row(row: &Row, node: &str, cx: &Context) -> Words {
    let cells: Vec<&str> = row.cells.iter().map(|cell| cell.text.as_str()).collect();
    let value = format!("{} {} {}", cells.join(", "), row.value, row.suffix);
    let sentence = cx.sentence(row.legend, row.is_locked.then_some("locked"), node);
    Words::quoting(&titled(&row.name, value.trim()), sentence, cx)
}

fn tally(votes: &Votes, node: &str, cx: &Context) -> Words {
    let Votes { yes, voters, needed, .. } = *votes;
    let sentence = match votes.outcome() {
        Some(true) => {
            t!("{node} has counted {yes} of {voters}, and needed {needed}.", node, yes, voters, needed)
        }
        Some(false) => {
            t!("{node} has been refused too often to reach {needed} of {voters}.", node, needed, voters)
        }
        None => t!(
            "{node} has counted {yes} of {voters}, and can't count a reply until it arrives.",
            node,
            yes,
            voters
        ),
    };
    let numbers = t!("{yes} of {voters}", yes, voters);
    Words::quoting(if votes.label.is_empty() { &numbers } else { &votes.label }, sentence, cx)
}

fn clock_face(dial: Option<&ClockDial>, node: &str, time: f64) -> Words {
    let title = t!("{node}'s clock", node);
    let Some(dial) = dial else { return Words::new(title, t!("This clock shows no time at the moment.")) };
    let error = duration(clock_error(dial, time).abs() as f64);
    Words::new(
        title,
        t!("The hand turns once a second, and the red wedge is the clock's error: {error}.", error),
    )
}

fn pieces(pieces: &[bool], node: &str, mark: &Mark, cx: &Context) -> Words {
    let count = pieces.iter().filter(|is_there| **is_there).count();
    let title = t!("{count} of {all} pieces", count, all = pieces.len());
    let number = cx.count_before(mark, &|other| other.kind != Kind::Part) + 1;
    let sentence = match mark.kind {
        Kind::Part => t!("Each slot is one piece, and is filled once {node} has it.", node),
        Kind::EmptySlot => t!("{node} doesn't have piece {number} yet.", node, number),
        _ => t!("{node} has piece {number}.", node, number),
    };
    Words::new(title, sentence)
}

fn vector_clock(node: &str) -> Words {
    Words::new(
        t!("{node}'s clock", node),
        t!(
            "A vector clock has one entry per node, which counts the events there \
             that {node} knows of.",
            node
        ),
    )
}

fn clock_entry(node: &str, owner: &str, count: u32, state: ClockEntry) -> Words {
    let title = t!("Vector clock entry for {owner}: {count}", owner, count);
    let sentence = if matches!(state, ClockEntry::Frozen | ClockEntry::FrozenOwn) {
        t!("This entry is dashed because no news of {owner} can reach {node} now.", owner, node)
    } else if node == owner {
        t!("{node} counts its own events in this entry.", node)
    } else {
        t!("This entry counts the events at {owner} that {node} knows of.", owner, node)
    };
    Words::new(title, sentence)
}

/// Explains a vector clock that the reader has switched on.
pub fn added_clock(mark: &Mark, cx: &Context) -> Option<Words> {
    let moment = cx.stage.moment;
    let short = mark.attribute("data-clock-of")?;
    let id = NodeId::from(moment.names.short.iter().position(|name| name == short)?);
    let node = cx.name(id);
    Some(match mark.kind {
        Kind::ClockEntry(state) => {
            let nth = cx
                .count_before(mark, &|other| other.is_like(mark.kind) && other.attributes == mark.attributes);
            let owner = *ClockEntries::new(cx.stage.picture, moment.names.short.len()).nodes.get(nth)?;
            let count = moment.world.vector_clock(id).get(owner.index()).copied().unwrap_or(0);
            clock_entry(&node, &cx.name(owner), count, state)
        }
        Kind::DecidingEntry => {
            Words::new(t!("Deciding entry"), t!("This entry decides how the two clocks compare."))
        }
        Kind::ClockCallout | Kind::Text => vector_clock(&node),
        _ => return None,
    })
}
