//! Explains the parts of a card's body, and the cells in them.

use super::marks::{Mark, PADLOCK, PART, TEXT};
use super::words::{Context, Words, titled};
use crate::stage::card::{clock_error, duration, note_text};
use crate::stage::content::clock_entries::ClockEntries;
use netsplit_sim::{Cell, CellState, ClockDial, Gauge, Log, NodeId, Part, Row, Votes};
use netsplit_text::{t, tn};

/// Explains a part of the card called `node`, or one of the marks in it.
pub fn explain(part: &Part, node: &str, mark: &Mark, cx: &Context) -> Option<Words> {
    let time = cx.stage.moment.time_us;
    let remark =
        |text: &str| Words::quoting(text, t!("This remark describes {node} at the moment.", node), cx);
    Some(match (part, mark.family()) {
        (_, PADLOCK) => Words::new(
            t!("Padlock"),
            t!("Something at {node} is locked or held back, and has to wait until it is released.", node),
        ),
        (Part::Log(log), _) => in_log(log, node, mark, cx)?,
        (Part::Cells { cells, .. }, "cell") => loose_cell(cells, "", node, mark, cx),
        (Part::Row(row), "cell") => loose_cell(&row.cells, &row.name, node, mark, cx),
        (Part::Cells { cells, .. }, PART | TEXT) => Words::new(
            tn!(cells.len() as u64, "{n} item", "{n} items"),
            t!("Each cell here is one piece of data at {node}.", node),
        ),
        (Part::Document { .. }, PART | "cell" | "entry") => document(node, mark),
        (Part::Row(own), PART) => row(own, node, cx),
        (Part::Value(value, _), PART) => Words::quoting(
            value,
            t!("This is the current value at {node}, and it flashes when it changes.", node),
            cx,
        ),
        (Part::Note(note), PART) => remark(&note_text(note, time)),
        (Part::Tags { .. }, "soft") => remark(&mark.label()),
        (Part::Tags { tags, .. }, PART) => {
            remark(&tags.iter().map(|tag| note_text(tag, time)).collect::<Vec<_>>().join(" · "))
        }
        (Part::Divider(name), PART) => Words::quoting(
            name,
            t!("{node} is finished with the rows above this line, but not with those below it.", node),
            cx,
        ),
        (Part::Table(table), PART) => {
            let headings: Vec<&str> = table.columns.iter().map(|(heading, _)| heading.as_str()).collect();
            Words::new(
                headings.join(" · ").trim_start_matches(" · "),
                t!("This table shows what {node} stores, with one record in each line.", node),
            )
        }
        (Part::Tally(votes), PART) => tally(votes, node, cx),
        (Part::Gauge(own), PART) => gauge(own, time, cx),
        (Part::ClockFace(dial), PART) => clock_face(dial.as_ref(), node, time),
        (Part::Pieces(all), PART | "slot" | "solid" | "cell") => pieces(all, node, mark, cx),
        (Part::VectorClock { names, entries, .. }, "entry") => {
            let nth = cx.count_before(mark, &|other| other.family() == "entry");
            let owner = names.get(nth).cloned().unwrap_or_else(|| cx.name(NodeId::from(nth)));
            clock_entry(node, &owner, *entries.get(nth)?, mark)
        }
        (Part::VectorClock { .. }, PART) => vector_clock(node),
        _ => return None,
    })
}

fn in_log(log: &Log, node: &str, mark: &Mark, cx: &Context) -> Option<Words> {
    Some(match mark.family() {
        "cell" => {
            let index: Option<u64> = mark.attribute("data-index")?.parse().ok();
            let cell = log.cells.iter().find(|cell| cell.index == index)?;
            let sentence = match cell.state {
                CellState::Solid => t!("A solid entry is settled, as far as {node} knows.", node),
                CellState::Pending => {
                    t!("A dashed entry turns solid when {node} learns that it is settled.", node)
                }
                CellState::Lost => {
                    t!("This entry is struck out because {node} has lost or deleted it.", node)
                }
                CellState::Missing => t!("{node} is missing this entry.", node),
            };
            Words::quoting(&cell_title(cell), sentence, cx)
        }
        "slot" => Words::new(t!("Empty slot"), t!("{node} has no entry at this position.", node)),
        TEXT if mark.attribute("data-indices").is_some() => Words::new(
            t!("Index {index}", index = mark.label()),
            t!("An index is a position in the log. Entries at the same index line up on all cards."),
        ),
        TEXT => Words::new(
            t!("Earlier entries"),
            t!("{node} has earlier entries than its card has room to show.", node),
        ),
        "mark" | "solid" => {
            let nth = cx.count_before(mark, &|other| other.kind == mark.kind);
            let named = log.marks.iter().find(|own| own.label == mark.label() && !own.label.is_empty());
            let label = &named.or(log.marks.get(nth))?.label;
            let title = if label.is_empty() { t!("Mark in the log") } else { label };
            Words::new(
                title,
                t!("As far as {node} knows, this boundary has passed only the entries on its left.", node),
            )
            .defining(label, cx)
        }
        PART => Words::new(
            t!("The entries at {node}", node),
            t!("Each cell is one entry, and their order runs from left to right."),
        ),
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

fn loose_cell(cells: &[Cell], row: &str, node: &str, mark: &Mark, cx: &Context) -> Words {
    let cell = cells.get(cx.count_before(mark, &|other| other.family() == "cell"));
    let note = cell.and_then(|cell| cell.note.as_ref()).map_or("", |note| note.text.as_str());
    let title = titled(&cell.map_or_else(|| mark.label(), cell_title), note);
    let title = titled(row, &title);
    let sentence = match cell.map(|cell| cell.state).unwrap_or_default() {
        CellState::Solid => t!("This cell is one item that {node} holds or keeps track of.", node),
        CellState::Pending => {
            t!("A dashed cell stands for something that isn't at {node} yet, or isn't settled.", node)
        }
        CellState::Lost => {
            t!("This item is struck out because it is lost, or no longer counts at {node}.", node)
        }
        CellState::Missing => t!("A red cell marks something that is missing or blocked at {node}.", node),
    };
    Words::quoting(if title.is_empty() { t!("Empty slot") } else { &title }, sentence, cx)
}

fn document(node: &str, mark: &Mark) -> Words {
    let sentence = if mark.has("open") {
        t!("This gap is for text that hasn't reached {node} yet.", node)
    } else if mark.has("lost") {
        t!("This text is deleted, but {node} still keeps a record of it.", node)
    } else {
        t!("This is what {node} holds now, and the colours tell its pieces apart.", node)
    };
    Words::new(titled(node, &mark.label()), sentence)
}

fn row(row: &Row, node: &str, cx: &Context) -> Words {
    let cells: Vec<&str> = row.cells.iter().map(|cell| cell.text.as_str()).collect();
    let value = format!("{} {} {}", cells.join(", "), row.value, row.suffix);
    let sentence = if row.is_locked {
        t!("This row of {node} is locked or held back at the moment.", node)
    } else {
        t!("This row shows one part of the current state of {node}.", node)
    };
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

fn gauge(gauge: &Gauge, time: f64, cx: &Context) -> Words {
    let title = if gauge.label.is_empty() { t!("Progress") } else { &gauge.label };
    let sentence = match gauge.running {
        Some((_, end)) => {
            t!("This bar fills as time passes, and is full in {time}.", time = duration(end as f64 - time))
        }
        None => t!("This bar shows a share of a whole, which is {share}% now.", share = gauge.filled / 10),
    };
    Words::new(title, sentence).defining(&gauge.label, cx)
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
    let number = cx.count_before(mark, &|other| other.kind != PART) + 1;
    let sentence = match mark.family() {
        PART => t!("Each slot is one piece, and is filled once {node} has it.", node),
        "slot" => t!("{node} doesn't have piece {number} yet.", node, number),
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

fn clock_entry(node: &str, owner: &str, count: u32, mark: &Mark) -> Words {
    let title = t!("Vector clock entry for {owner}: {count}", owner, count);
    let sentence = if mark.has("frozen") {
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
    Some(match mark.family() {
        "entry" => {
            let nth = cx.count_before(mark, &|other| {
                other.family() == "entry" && other.attributes == mark.attributes
            });
            let owner = *ClockEntries::new(cx.stage.picture, moment.names.short.len()).nodes.get(nth)?;
            let count = moment.world.vector_clock(id).get(owner.index()).copied().unwrap_or(0);
            clock_entry(&node, &cx.name(owner), count, mark)
        }
        "deciding" => Words::new(t!("Deciding entry"), t!("This entry decides how the two clocks compare.")),
        "hollow" | TEXT => vector_clock(&node),
        _ => return None,
    })
}
