//! A program's tree of global states.

use crate::mistake::Mistake;
use crate::picture::field::{Field, last};
use crate::picture::parts::{self, NAME_CHARS_MAX};
use netsplit_sim::{Note, TreeLevel, TreeState};

const EXAMPLE: &str = r#"{ cause: "n1 votes", states: ["commit", "abort"], taken: 0 }"#;
/// The stage shows no more than these.
const LEVELS_MAX: usize = 2;

pub fn levels(field: &Field) -> Result<Vec<TreeLevel>, Mistake> {
    last(field.present_items(&format!("[{EXAMPLE}]"))?, LEVELS_MAX).iter().map(level).collect()
}

fn level(field: &Field) -> Result<TreeLevel, Mistake> {
    field.check_object(&["cause", "states", "taken"], EXAMPLE)?;
    let states = field.get("states").items(r#"["commit", "abort"]"#)?;
    // Fewer than three states are centred.
    let columns: &[usize] = match states.len() {
        0 | 1 => &[1],
        2 => &[0, 2],
        _ => &[0, 1, 2],
    };
    let taken = field.get("taken").count(columns.len() as u64 - 1)?.map(|nth| columns[nth as usize]);
    let taken = taken.or((states.len() == 1).then_some(1));
    let mut level =
        TreeLevel { cause: field.get("cause").text(NAME_CHARS_MAX), taken, ..TreeLevel::default() };
    for (state, column) in states.iter().zip(columns).filter(|(state, _)| !state.is_absent()) {
        let text = state.shorthand("text", &["text", "tone", "note"])?.text(NAME_CHARS_MAX);
        let title = Note { tone: parts::tone(state)?, ..Note::new(text) };
        level.states[*column] = Some(TreeState { title, caption: state.get("note").text(NAME_CHARS_MAX) });
    }
    Ok(level)
}
