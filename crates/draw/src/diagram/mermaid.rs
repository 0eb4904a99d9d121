//! Writes a diagram as a Mermaid sequence diagram.

use super::rows::{Arrow, End, Row, arrival};
use super::{Diagram, figure};
use crate::stage::content::look::Highlights;
use netsplit_engine::player::Player;
use netsplit_sim::Micros;
use netsplit_text::t;

/// Mermaid has no width to keep to, but nobody can read more lanes than this.
const LANES_MAX: usize = 16;
/// Mermaid refuses a text of more than 50,000 characters.
const LENGTH_MAX: usize = 49_000;

/// Returns the run up to its playhead, or the part of that within `span`, in µs.
pub fn write(player: &Player, light: &Highlights, span: Option<(Micros, Micros)>) -> String {
    let mut diagram = figure::story(player, light, span, LANES_MAX);
    loop {
        let text = text(&diagram);
        if text.len() <= LENGTH_MAX || diagram.rows.len() <= 2 {
            return text;
        }
        diagram.leave_out((diagram.rows.len() / 8).max(2));
    }
}

fn text(diagram: &Diagram) -> String {
    let lanes = &diagram.lanes;
    let mut lines: Vec<String> = Vec::new();
    // Names stay out of the ids, where Mermaid allows no escapes.
    lines.extend(
        lanes.iter().zip(1..).map(|(lane, id)| format!("participant p{id} as {}", escaped(&lane.title))),
    );
    let note = |first: usize, last: usize, text: &str| {
        let others = if last > first { format!(",p{}", last + 1) } else { String::new() };
        format!("Note over p{}{others}: {}", first + 1, escaped(text))
    };
    for row in diagram.rows.iter().filter(|_| !lanes.is_empty()) {
        match row {
            Row::Arrows(arrows) => lines.extend(arrows.iter().map(message)),
            // Mermaid draws every arrow level.
            Row::Arrivals(arrows) => {
                lines.extend(arrows.iter().map(|it| note(it.to, it.to, &arrival(it, lanes))));
            }
            Row::Notes(notes) => {
                let worded = notes.iter().filter(|it| !it.text.is_empty());
                lines.extend(worded.map(|it| note(it.lane, it.lane, &it.text)));
            }
            Row::Band(band) => lines.push(note(0, lanes.len() - 1, &band.text)),
        }
    }
    lines.iter().fold("sequenceDiagram\n".to_owned(), |all, line| all + "    " + line + "\n")
}

fn message(arrow: &Arrow) -> String {
    let line = if arrow.is_reply { "--" } else { "-" };
    let (head, label) = match arrow.end {
        End::Lost(_) => ("x", t!("{label} · lost", label = arrow.label)),
        End::Open => (")", t!("{label} · on its way", label = arrow.label)),
        End::Arrived if arrow.is_slanted => (")", t!("{label} · arrives later", label = arrow.label)),
        End::Arrived => (">>", arrow.label.clone()),
    };
    format!("p{}{line}{head}p{}: {}", arrow.from + 1, arrow.to + 1, escaped(&label))
}

fn entity(letter: char) -> String {
    format!("#{};", u32::from(letter))
}

/// Writes every character that Mermaid, HTML or Markdown could read as markup as an entity.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    for letter in text.trim().chars() {
        match letter {
            _ if letter.is_control() || letter.is_whitespace() => out.push(' '),
            _ if letter.is_ascii_alphanumeric()
                || !letter.is_ascii()
                || ",.?!+-=/()[]'|".contains(letter) =>
            {
                out.push(letter);
            }
            _ => out += &entity(letter),
        }
    }
    // Mermaid needs some text after a colon.
    if out.trim().is_empty() { entity('\u{a0}') } else { out }
}
