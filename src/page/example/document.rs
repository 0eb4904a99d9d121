//! An example's text, and everything that follows from it.

use netsplit_catalogue::labs;
use netsplit_catalogue::route::{self, LessonSource};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::{Scenario, ScenarioError};
use netsplit_lessons::check::Finding;
use netsplit_lessons::example::{Ends, Example, Playthrough, Step, link, read_lesson};
use netsplit_text::t;

#[derive(Default)]
pub struct Document {
    pub text: String,
    /// `None` while a mistake keeps the example from starting.
    pub example: Option<Example>,
    pub mistakes: Vec<Finding>,
    /// The line on which each step begins, counted from 1.
    pub step_lines: Vec<u32>,
    playthrough: Option<Playthrough>,
    /// The short and the readable name of each node that an earlier text had, and this one lacks.
    lost_nodes: Vec<(String, String)>,
    /// Whether the ends of some steps have yet to be found.
    pub is_busy: bool,
}

impl Document {
    pub fn new(text: String, lab: &Lab) -> Self {
        let mut document = Document { text, ..Document::default() };
        document.mistakes = document.read(lab).err().unwrap_or_default();
        document.advance();
        document
    }

    /// Notes the nodes that have gone since the `earlier` text. Their names have gone with their `given` lines.
    pub fn note_lost_nodes(&mut self, earlier: Document) {
        let known = earlier.playthrough.iter().flat_map(Playthrough::nodes);
        self.lost_nodes = known.map(|(short, name)| (short.clone(), name.clone())).collect();
        self.lost_nodes.extend(earlier.lost_nodes);
        if let Some(playthrough) = &self.playthrough {
            self.lost_nodes.retain(|(lost, _)| playthrough.nodes().all(|(short, _)| short != lost));
        }
    }

    /// Describes a mistake to an author who sees the steps, and not the lines of the text.
    pub fn describe_by_step(&self, mistake: &Finding) -> Option<String> {
        let line = mistake.place.line;
        let step = self.step_at(line).filter(|_| self.example.is_some())? + 1;
        let text = self.text.lines().nth(line as usize - 1).unwrap_or_default();
        let is_used = |(short, name): &&(String, String)| {
            text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == short || word == name)
                || name.contains(' ') && text.contains(name)
        };
        Some(match self.lost_nodes.iter().find(is_used) {
            Some((_, name)) => {
                t!(
                    "Step {step} needs {name}, which you have removed. Bring it back, or change the step.",
                    step,
                    name
                )
            }
            None => t!("Step {step}: {why}.", step, why = mistake.why),
        })
    }

    fn read(&mut self, lab: &Lab) -> Result<(), Vec<Finding>> {
        let lesson = read_lesson(&self.text)?;
        if lesson.lab != lab.about.id {
            return Err(vec![Finding::error(lesson.places[0], other_lab(&lesson.lab))]);
        }
        let after_given = lesson.delays.last().or(lesson.given.last()).map_or(0, |(place, _)| place.line + 2);
        let steps = lesson.steps.iter().filter(|step| !step.moves.is_empty());
        self.step_lines = steps.map(|step| step.place.line.max(after_given)).collect();
        self.playthrough = Some(Playthrough::new(lesson).map_err(|why| vec![why])?);
        self.example = Some(Example::read(&self.text)?);
        self.is_busy = true;
        Ok(())
    }

    /// Plays on until the time slice is over.
    pub fn advance(&mut self) {
        let Some(playthrough) = self.playthrough.as_mut().filter(|_| self.is_busy) else { return };
        let result = playthrough.advance();
        self.is_busy = result == Ok(false);
        self.mistakes.extend(result.err());
    }

    pub fn start(&self) -> Option<&Scenario> {
        self.playthrough.as_ref().map(Playthrough::start)
    }

    /// Returns the run at the end of each step that has been played.
    pub fn ends(&self) -> Option<&Ends> {
        self.playthrough.as_ref().map(Playthrough::ends)
    }

    /// Returns how the stage looks after a step or, if that hasn't been played, after the latest one that has.
    pub fn highlights_after(&self, step: usize) -> Option<Highlights> {
        let all = self.playthrough.as_ref()?.highlights();
        all.get(step).or(all.last()).cloned()
    }

    pub fn steps(&self) -> &[Step] {
        self.example.as_ref().map_or(&[], |example| &example.steps)
    }

    /// Returns the address that plays the example, unless it has a mistake.
    pub fn lesson_address(&self) -> Option<String> {
        let source = || LessonSource::Text(link::encode(&self.text));
        self.mistakes.is_empty().then(|| route::lesson_source_address(&source(), 0))
    }

    /// Returns the step that a line belongs to, or `None` if the line says how the example starts.
    pub fn step_at(&self, line: u32) -> Option<usize> {
        self.step_lines.iter().rposition(|first| *first <= line)
    }
}

fn other_lab(id: &str) -> String {
    let known: Vec<_> = labs::cards().map(|card| card.id).collect();
    if known.contains(&id) {
        t!("another lab is open. Reload the page to switch to `{id}`", id)
    } else {
        ScenarioError::NoLab(id.chars().take(40).collect(), known.join(", ")).to_string()
    }
}
