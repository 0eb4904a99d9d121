//! The terms of a lab's glossary that the reader knows in each step of a lesson, and a status and a picture that keep
//! to them.
//!
//! A term is known from the step that first writes it in emphasis, and in every lesson that needs this one. A name that is
//! spelt like code, as most messages are, needs no place in the glossary, and is known once it has been written.

use super::figure::leave_out_figures;
use super::guide::Guide;
use netsplit_catalogue::{labs, lessons};
use netsplit_engine::lab::Lab;
use netsplit_engine::moment::Moment;
use netsplit_engine::player::{Player, StatusReport, Wording};
use netsplit_engine::words::{Piece, contains, forms_in, split_at_forms};
use netsplit_lesson_format::{Block, Inline, Lesson, Step, plain};
use netsplit_sim::{Card, Figure, FingerTable, Gauge, IntervalChart, NodeId, Note, Part, Picture, Plot, Row};
use std::cell::RefCell;
use std::rc::Rc;

/// The glossary defines these too, but readers know them well enough from everyday life.
const EVERYDAY: &[&str] = &[
    "available",
    "bank",
    "client",
    "database",
    "event",
    "majority",
    "member",
    "message",
    "retry",
    "row",
    "server",
    "step",
    "transfer",
];
/// A term of this many letters also counts as part of a longer word. A shorter one would be there by chance.
const STEM_MIN: usize = 6;

/// Returns the text that the stage draws, without the hidden nodes, and in outline if the flag is set. The caller
/// supplies this, because lessons don't depend on the drawings.
pub type StageTexts = fn(&Moment, &[NodeId], bool) -> Vec<String>;

/// What the reader knows in one step.
#[derive(Clone)]
pub struct Vocabulary {
    /// The forms of each term in the glossary.
    forms: Rc<[Vec<&'static str>]>,
    is_known: Vec<bool>,
    /// The text that the reader has read, [`spaced`].
    written: String,
    /// The latest report and its rewording, because every frame asks for it.
    latest: RefCell<Option<[Rc<StatusReport>; 2]>>,
}

/// Returns the vocabulary of each step. There are none for an example, or if a lesson that this one needs is
/// missing, as in a saved file.
pub fn by_step(lesson: &Lesson, lab: &Lab) -> Vec<Rc<Vocabulary>> {
    if lesson.is_example() {
        return Vec::new();
    }
    let glossary = labs::words_of(lab);
    let mut known = Vocabulary {
        forms: forms_in(glossary).into(),
        is_known: glossary.iter().map(|(term, _)| EVERYDAY.contains(term)).collect(),
        written: String::new(),
        latest: RefCell::default(),
    };
    let mut needs = lesson.needs.clone();
    while let Some(id) = needs {
        let Some(earlier) = lessons::find(&id) else { return Vec::new() };
        let summary = earlier.summary.iter().flatten().flat_map(|section| &section.blocks);
        known.learn(&mut earlier.steps.iter().flat_map(lines_of).chain(summary.flat_map(Block::lines)));
        needs = earlier.needs;
    }
    let mut vocabularies = Vec::new();
    for step in &lesson.steps {
        known.learn(&mut lines_of(step));
        vocabularies.push(Rc::new(known.clone()));
    }
    vocabularies
}

fn lines_of(step: &Step) -> impl Iterator<Item = &Vec<Inline>> {
    step.moves.iter().flat_map(|one| one.what.lines())
}

/// Whether emphasised words introduce a term. *Commit* also introduces `committed`, and the other way round.
fn introduces(words: &str, term: &Vec<&str>) -> bool {
    let is_in = |long: &str, stem: &str| stem.len() >= STEM_MIN && contains(long, stem);
    terms_in(words, std::slice::from_ref(term)).next().is_some()
        || term.iter().any(|form| is_in(words, form) || !form.contains([' ', '-']) && is_in(form, words))
}

/// Returns the index of each term in `text`. A term in capitals, such as `W` or `STATE`, counts only in capitals.
fn terms_in<'a>(text: &'a str, forms: &'a [Vec<&'a str>]) -> impl Iterator<Item = usize> {
    split_at_forms(text, forms).into_iter().filter_map(move |piece| match piece {
        Piece::Word { text: written, place: term } => (has_small_letters(forms[term][0])
            || !has_small_letters(written.trim_end_matches('s')))
        .then_some(term),
        Piece::Plain(_) => None,
    })
}

fn has_small_letters(text: &str) -> bool {
    text.bytes().any(|letter| letter.is_ascii_lowercase())
}

/// Returns the names in `text` that are spelt like code, such as `FetchResponse`, `COMMIT-LD` and `find_successor`.
/// Shorter ones, such as `OK` and `T2`, are everyday words or name something on the stage.
fn code_names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-' && letter != '_')
        .flat_map(|compound| compound.split(move |letter| letter == '-' && has_small_letters(compound)))
        .filter(|word| word.bytes().filter(u8::is_ascii_alphabetic).count() > 2)
        .filter(|word| word.bytes().skip(1).any(|letter| letter.is_ascii_uppercase() || letter == b'_'))
}

/// Puts a space, and nothing else, before each word, so that `NEW-VIEW` is found in “a new view”, but `ACK` not in “back”.
fn spaced(text: &str) -> String {
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).flat_map(|word| [" ", word]).collect()
}

impl Vocabulary {
    fn learn(&mut self, lines: &mut dyn Iterator<Item = &Vec<Inline>>) {
        for line in lines {
            self.written += &spaced(&plain(line));
            for piece in line {
                if let Inline::Emphasis(words) | Inline::Strong(words) = piece {
                    for (term, is_known) in self.forms.iter().zip(&mut self.is_known) {
                        *is_known = *is_known || introduces(words, term);
                    }
                }
            }
        }
    }

    /// Returns the terms in `text` that haven't been introduced, as headwords, and the names that haven't been written.
    pub fn untaught_in<'a>(&self, text: &'a str) -> Vec<&'a str> {
        let terms = terms_in(text, &self.forms).filter(|term| !self.is_known[*term]);
        let mut untaught: Vec<&'a str> = terms.map(|term| self.forms[term][0]).collect();
        let is_new = |name: &&str| !contains(&self.written, &spaced(name.trim_end_matches('s')));
        untaught.extend(code_names_in(text).filter(is_new));
        untaught
    }

    /// Returns the text that the stage draws for a reader with this vocabulary.
    pub fn on_stage(self: &Rc<Self>, texts: StageTexts, guide: &Guide, player: &mut Player) -> Vec<String> {
        player.narrator.set_wording(Some(Rc::<Self>::clone(self)));
        let shown = texts(&player.moment(), guide.hidden(), guide.is_outline());
        player.narrator.set_wording(None);
        shown
    }
}

impl Wording for Vocabulary {
    fn covers(&self, text: &str) -> bool {
        self.untaught_in(text).is_empty()
    }

    fn status(&self, report: Rc<StatusReport>) -> Rc<StatusReport> {
        let mut latest = self.latest.borrow_mut();
        latest.take_if(|[own, _]| !Rc::ptr_eq(own, &report));
        let restricted = || Rc::new(report.restricted(&|text| self.covers(text)));
        let [_, plain] = latest.get_or_insert_with(|| [report.clone(), restricted()]);
        plain.clone()
    }

    fn picture(&self, picture: &mut Picture) {
        let keeps = |label: &str| self.covers(label);
        for card in &mut picture.cards {
            trim(card, &keeps);
        }
        for group in picture.groups.iter_mut().filter(|group| !self.covers(&group.label)) {
            group.label.clear();
            // Without its heading, a region that nodes join and leave would be a riddle.
            group.is_heading |= group.members.is_some();
        }
        leave_out_figures(picture, &|figure| !can_be_read(figure, &keeps));
        for figure in &mut picture.figures {
            trim_figure(figure, &keeps);
        }
    }
}

/// Whether a card makes no sense without its part `nth`.
fn is_essential(card: &Card, nth: usize) -> bool {
    card.subject().contains(&nth) || matches!(card.parts[nth], Part::Table(_))
}

/// Blanks what a card can do without, unless `keeps` accepts its label. The parts stay, so that nothing moves.
fn trim(card: &mut Card, keeps: &dyn Fn(&str) -> bool) {
    let pieces: Vec<&str> = card.status.split(" · ").filter(|piece| keeps(piece)).collect();
    card.status = pieces.join(" · ");
    for nth in 0..card.parts.len() {
        if !is_essential(card, nth) {
            trim_part(&mut card.parts[nth], keeps);
        }
    }
    for part in card.footer.iter_mut().chain(&mut card.header_tally) {
        trim_part(part, keeps);
    }
}

fn trim_part(part: &mut Part, keeps: &dyn Fn(&str) -> bool) {
    match part {
        Part::Row(row) => {
            if ![&row.name, &row.value, &row.suffix].into_iter().all(|label| keeps(label)) {
                *row = Row { is_large: row.is_large, ..Row::default() };
            }
        }
        Part::Note(note) => {
            if !keeps(&note.text) {
                *note = Note { has_two_lines: note.has_two_lines, ..Note::default() };
            }
        }
        Part::Gauge(gauge) => {
            if !keeps(&gauge.label) {
                *gauge = Gauge::default();
            }
        }
        Part::Tags { tags, .. } => tags.retain(|tag| keeps(&tag.text)),
        _ => {
            for label in labels_of(part) {
                if !keeps(label) {
                    label.clear();
                }
            }
        }
    }
}

/// Whether `keeps` accepts the title of a chart, and something that it shows.
fn can_be_read(figure: &Figure, keeps: &dyn Fn(&str) -> bool) -> bool {
    match figure {
        Figure::Plot(Plot { title, curves, .. }) => {
            keeps(title) && (curves.is_empty() || curves.iter().any(|curve| keeps(&curve.name)))
        }
        Figure::Intervals(IntervalChart { title, .. }) | Figure::FingerTable(FingerTable { title, .. }) => {
            keeps(title)
        }
        Figure::StateTree(tree) => tree.branches.iter().flatten().all(|branch| keeps(&branch.caption)),
        _ => true,
    }
}

/// Blanks a figure's captions, and removes its curves and arrows, unless `keeps` accepts their labels.
fn trim_figure(figure: &mut Figure, keeps: &dyn Fn(&str) -> bool) {
    let blank = |label: &mut String| {
        if !keeps(label) {
            label.clear();
        }
    };
    match figure {
        Figure::Note(Note { text, .. }) | Figure::LogAxis { name: text, .. } => blank(text),
        Figure::Chain { captions, cells } => {
            if !keeps(&captions[1].text) {
                cells.clear();
            }
            captions.iter_mut().map(|caption| &mut caption.text).for_each(blank);
        }
        Figure::Plot(plot) => {
            plot.curves.retain(|curve| keeps(&curve.name));
            plot.levels.retain(|(_, note)| keeps(&note.text));
        }
        Figure::Arrows(arrows) => arrows.retain(|arrow| keeps(&arrow.label.text)),
        Figure::Sequence(diagram) => diagram.phases.iter_mut().map(|phase| &mut phase.name).for_each(blank),
        Figure::BlockTree { tree, remarks, .. } => {
            tree.nodes.iter_mut().map(|block| &mut block.label).for_each(blank);
            remarks.retain(|(_, note)| keeps(&note.text));
        }
        _ => {}
    }
}

fn labels_of(part: &mut Part) -> Vec<&mut String> {
    match part {
        Part::Value(text, ..) | Part::Divider(text, _) => vec![text],
        Part::Log(log) => log.marks.iter_mut().map(|mark| &mut mark.label).collect(),
        Part::Tally(votes) => vec![&mut votes.label, &mut votes.short_label],
        _ => Vec::new(),
    }
}
