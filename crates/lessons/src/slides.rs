//! Turns a lesson into pictures for a slide deck: one for each step, and a second one for each answer.

use crate::example::staging;
use crate::figure::Figure;
use crate::handout::{Asked, SheetMaker};
use crate::{Guide, OpenError, Said, plain};
use netsplit_draw::export::slide::{self, Paragraph, ParagraphKind, SlideFigure};
use netsplit_draw::export::{FigureContent, FigureOptions, SvgFile};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::EVENTS_MAX;
use netsplit_lesson_format::{Lesson, Step};
use std::rc::Rc;

/// A slide for a projector.
pub const PROJECTOR: FigureOptions = FigureOptions {
    what: FigureContent::Stage,
    size: (1280.0, 720.0),
    scale: 1.0,
    dark: false,
    big: true,
    is_outline: false,
    span: None,
};

/// Returns what a lesson hides or points at on the stage.
pub fn highlights(guide: &Guide) -> Highlights {
    Highlights {
        hidden: guide.hidden().to_vec(),
        pointed: guide.focus().to_vec(),
        rings: guide.rings().to_vec(),
        is_outline: guide.is_outline(),
        is_diagram: guide.is_stage_hidden(),
        ..guide.lesson().staging.as_ref().map_or_default(staging::highlights)
    }
}

/// Whether a projector shows the step's words above the stage. Our own lessons always have theirs beside it, because
/// a stage of another shape would rearrange their nodes.
pub fn has_caption_above(guide: &Guide) -> bool {
    let lesson = guide.lesson();
    lesson.staging.is_some() && lesson.steps.get(guide.step()).is_some_and(Step::is_brief)
}

/// Whether [`SlideMaker::advance`] could give a picture this name.
pub fn is_slide_name(name: &str) -> bool {
    let number = name.strip_prefix("step-").map(|rest| rest.strip_suffix("_answer").unwrap_or(rest));
    number.is_some_and(|number| number.len() >= 2 && number.bytes().all(|digit| digit.is_ascii_digit()))
}

/// Makes the pictures step by step, and keeps to the time slice.
pub struct SlideMaker {
    lesson: Rc<Lesson>,
    player: Player,
    sheets: SheetMaker<SlideFigure>,
    how: FigureOptions,
    /// What the author has chosen to show or to hide.
    chosen: Highlights,
    pub steps_done: usize,
}

impl SlideMaker {
    /// # Errors
    /// Fails if the lesson's lab, a setting or a `given` line is wrong.
    pub fn new(lesson: Rc<Lesson>, figure: &Figure, how: FigureOptions) -> Result<Self, OpenError> {
        let mut player = figure.player_of(&lesson)?;
        let mut sheets = SheetMaker::new(lesson.clone(), &mut player);
        sheets.shows_status = lesson.staging.is_some();
        Ok(SlideMaker {
            lesson,
            player,
            sheets,
            how,
            chosen: figure.highlights(Highlights::default()),
            steps_done: 0,
        })
    }

    pub fn is_finished(&self) -> bool {
        self.sheets.is_finished()
    }

    pub fn is_run_too_long(&self) -> bool {
        self.player.current_instant().events > EVENTS_MAX
    }

    /// Returns the next step's pictures, each with a file name without an extension, or none if the time slice ends
    /// first. The names sort in the order of the talk.
    pub fn advance(&mut self) -> Vec<(String, SvgFile)> {
        let how = self.how;
        let draw = |guide: &Guide, player: &Player| {
            let is_diagram = guide.prefers_diagram() || how.what != FigureContent::Stage;
            let light = highlights(guide).with_choices_of(&self.chosen);
            slide::figure(player, &light, is_diagram, has_caption_above(guide), &how)
        };
        let Some(sheet) = self.sheets.next(&mut self.player, draw) else { return Vec::new() };
        self.steps_done += 1;
        let digits = self.lesson.steps.len().to_string().len().max(2);
        let name = format!("step-{:0digits$}", self.steps_done);
        let picture = |words: &[Paragraph], figure| slide::slide(&self.lesson.title, words, figure, &how);

        let mut words = vec![(ParagraphKind::Strong, sheet.heading.clone().unwrap_or_default())];
        words.extend(prose(&sheet.said));
        let Some(asked) = &sheet.asked else { return vec![(name, picture(&words, &sheet.figure))] };
        words.extend(question(asked, false));
        let mut answer = question(asked, true);
        answer.extend(prose(&[Said::Paragraph(asked.answer.told.clone())]));
        answer.extend(prose(&asked.answer.said));
        let second = (format!("{name}_answer"), picture(&answer, &asked.answer.figure));
        vec![(name, picture(&words, &sheet.figure)), second]
    }
}

fn prose(said: &[Said]) -> Vec<Paragraph> {
    let lines: Vec<String> = said.iter().flat_map(Said::lines).collect();
    lines.join("\n").lines().map(|line| (ParagraphKind::Plain, line.to_owned())).collect()
}

fn question(asked: &Asked<SlideFigure>, is_answered: bool) -> Vec<Paragraph> {
    let mut words = vec![(ParagraphKind::Strong, plain(&asked.text))];
    for ((place, choice), letter) in asked.choices.iter().enumerate().zip(('a'..='z').cycle()) {
        let text = format!("{letter}) {}", plain(choice));
        words.push(match (is_answered, asked.answer.right.contains(&place)) {
            (false, _) => (ParagraphKind::OpenChoice, text),
            (true, true) => (ParagraphKind::RightChoice, text + "\u{a0}✓"),
            (true, false) => (ParagraphKind::WrongChoice, text),
        });
    }
    words
}
