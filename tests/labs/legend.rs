//! Checks that a lab's `legend.md` has a sentence for each kind of row and cell on its cards, and for nothing else.

use crate::stage::drawn_scenes;
use netsplit_catalogue::labs;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_lab_folders::{folder_of, root};
use netsplit_sim::{Cell, Gauge, LegendId, Part};
use netsplit_test_kit::live::{a_while, wait};
use netsplit_test_kit::status::{Dice, random_fault};
use netsplit_test_support::effort::{effort, first_seed};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

const WORDS_MAX: usize = 20;
/// What can follow an id, for a sentence about one state of a cell or a row.
const STATES: [&str; 4] = [" (pending)", " (lost)", " (missing)", " (locked)"];

/// Returns the id and the text of everything in a part that needs a sentence.
fn needs(part: &Part) -> Vec<(LegendId, &str)> {
    fn of_cell(cell: &Cell) -> (LegendId, &str) {
        (cell.legend, &cell.text)
    }
    let is_named = |(id, _): &(LegendId, &str)| !id.is_empty();
    match part {
        _ if part.is_blank() => Vec::new(),
        Part::Log(log) => log.cells.iter().map(of_cell).collect(),
        Part::Cells { cells, .. } => cells.iter().map(of_cell).collect(),
        Part::Document { stretches, .. } => {
            stretches.iter().filter(|cell| cell.text != ", ").map(of_cell).collect()
        }
        Part::Row(row) => {
            row.cells.iter().map(of_cell).filter(is_named).chain([(row.legend, row.name.as_str())]).collect()
        }
        Part::Value(text, _, id) | Part::Divider(text, id) => vec![(*id, text.as_str())],
        Part::Table(table) => vec![(table.legend, "a table")],
        Part::Gauge(gauge) if *gauge != Gauge::default() => vec![(gauge.legend, gauge.label.as_str())],
        // Most remarks explain themselves.
        Part::Note(note) => [(note.legend, note.text.as_str())].into_iter().filter(is_named).collect(),
        Part::Tags { tags, .. } => {
            tags.iter().map(|tag| (tag.legend, tag.text.as_str())).filter(is_named).collect()
        }
        // These mean the same in every lab, and an empty gauge only keeps room.
        Part::Tally(_) | Part::ClockFace(_) | Part::Pieces(_) | Part::VectorClock { .. } | Part::Gauge(_) => {
            Vec::new()
        }
    }
}

pub fn every_row_and_cell_has_a_sentence(lab: &'static Lab) {
    let legend = labs::legend_of(lab);
    let mut wrong = BTreeSet::new();
    let mut check = |player: &Player| {
        let Some(picture) = player.world().picture() else { return };
        for part in picture.cards.iter().flat_map(|card| card.parts.iter().chain(&card.footer)) {
            let unknown = needs(part).into_iter().filter(|(id, _)| legend.iter().all(|(own, _)| own != id));
            wrong.extend(unknown.map(|(id, text)| format!("`{text}` has the id {id:?}")));
        }
    };
    let mut dice = Dice(first_seed());
    for (scene, mut player) in drawn_scenes(lab) {
        let steps = effort(8, 60);
        for step in 0..=steps {
            player.seek_time(scene.until * step / steps);
            check(&player);
        }
        for _ in 0..effort(1, 4) {
            let fault = random_fault(player.world(), &mut dice);
            player.act(&fault).expect("the fault is valid");
            let time = dice.below(a_while(&player) / 4 + 1);
            wait(&mut player, time);
            check(&player);
        }
    }
    assert!(wrong.is_empty(), "legend.md has no sentence for these: {wrong:#?}");
}

/// Returns all the Rust source in a folder.
fn code_in(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(folder) => folder.flatten().map(|entry| code_in(&entry.path())).collect(),
        Err(_) if path.extension().is_some_and(|it| it == "rs") => {
            fs::read_to_string(path).expect("it is text")
        }
        Err(_) => String::new(),
    }
}

/// Some rows appear only with rare settings, so this looks for the ids in the code instead of in runs.
pub fn every_sentence_is_short_and_its_id_is_in_the_code(lab: &'static Lab) {
    let legend = labs::legend_of(lab);
    let code = code_in(&folder_of(lab.about.id).path) + &code_in(&root().join("crates/kit/src"));
    // A label can have the same text as an id.
    let code = code.replace("!(\"", "");
    let mut seen = BTreeSet::new();
    for (key, sentence) in legend {
        let id = STATES.iter().find_map(|state| key.strip_suffix(state)).unwrap_or(key);
        assert!(seen.insert(key), "`{key}` has two sentences");
        assert!(code.contains(&format!("{id:?}")), "nothing has the id `{id}`");
        assert!(legend.iter().any(|(own, _)| *own == id), "`{key}` needs a sentence for `{id}` too");
        assert!(sentence.split(' ').count() <= WORDS_MAX, "`{key}` has more than {WORDS_MAX} words");
        assert!(sentence.ends_with('.'), "`{key}` needs a full stop");
        assert!(!sentence.replace("{node}", "").contains('{'), "`{key}` has an unknown placeholder");
    }
}
