//! People's own examples. An example is an ordinary lesson, whose text the page writes while they point and click.
//!
//! The text is the only thing that is stored. Every edit returns a new text, and leaves alone whatever it doesn't
//! understand.

mod ends;
pub mod link;
mod playthrough;
pub mod rewrite;
mod script;
mod sites;
pub mod staging;
mod start;
mod step;

pub use ends::Ends;
pub use playthrough::{Playthrough, run_of, run_of_lesson};
pub(crate) use start::explain;
pub use start::{NodeForm, Start};
pub use step::{Choice, Content, Step};

use crate::check::Finding;
use netsplit_engine::player::{Player, queries};
use netsplit_engine::scenario::Scenario;
use netsplit_lesson_format::{Lesson, Staging, normalise, read};
use netsplit_text::t;

/// The longest text, in bytes.
pub const TEXT_MAX: usize = 100_000;

const FENCE: &str = "```";
const DIRECTIVES: &str = "```netsplit";

/// The parts of an example's text.
#[derive(Clone, Debug, PartialEq)]
pub struct Example {
    /// The lines between the two `---`.
    front: Vec<String>,
    /// What those lines say about the picture.
    staging: Staging,
    title: String,
    /// The `given` lines, and the delays between sites.
    given: Vec<String>,
    pub steps: Vec<Step>,
    /// The summary, exactly as it was written.
    summary: String,
}

impl Example {
    /// Returns an example without steps.
    pub fn new(start: &Start) -> Self {
        let mut example = Example {
            front: Vec::new(),
            staging: Staging::default(),
            title: step::escape(t!("My example")),
            given: Vec::new(),
            steps: Vec::new(),
            summary: String::new(),
        };
        example.set_start(start);
        example
    }

    /// Splits a text into its parts.
    ///
    /// # Errors
    /// Returns the mistakes that keep the text from being read.
    pub fn read(text: &str) -> Result<Self, Vec<Finding>> {
        let lesson = read_lesson(text)?;
        let text = normalise(text);
        let mut lines: Vec<&str> = text.lines().collect();
        let mut rules = (0..lines.len()).filter(|line| lines[*line] == "---");
        let (start, body) = rules.next().zip(rules.next()).unwrap_or_default();
        let front = lines[..body].iter().skip(start + 1).map(|line| (*line).to_owned()).collect();
        let mut titles = (body..lines.len()).filter(|line| is_title(&lines, *line));
        let title_line = titles.next();
        let end = titles.next().unwrap_or(lines.len());
        let title = title_line.map_or("", |line| &lines[line][2..]).to_owned();
        let summary = lines[end..].join("\n");
        let start_lines = lesson.given.iter().chain(&lesson.delays).map(|(place, _)| place.line as usize - 1);
        // Blanking these lines leaves the numbers of the others as they are.
        for line in title_line.into_iter().chain(start_lines) {
            lines[line] = "";
        }
        let steps = step::split(&lesson, &lines[..end], body + 1);
        let given = lesson.given.iter().map(|(_, line)| format!("given {line}"));
        let delays = lesson.delays.iter().map(|(_, line)| format!("do {}", line.replace('{', "{{")));
        let given = given.chain(delays).collect();
        Ok(Example { front, staging: lesson.staging.unwrap_or_default(), title, given, steps, summary })
    }

    /// Returns the example's text.
    pub fn text(&self) -> String {
        let mut blocks = vec![format!("---\n{}\n---", self.front.join("\n"))];
        blocks.push(format!("# {}", if self.title.is_empty() { t!("My example") } else { &self.title }));
        blocks.extend(directive_block(&self.given));
        for (place, step) in self.steps.iter().enumerate() {
            blocks.extend(step.blocks(place == 0));
        }
        blocks.extend((!self.summary.is_empty()).then(|| self.summary.clone()));
        blocks.join("\n\n") + "\n"
    }

    pub fn title(&self) -> String {
        step::unescape(&self.title)
    }

    pub fn set_title(&mut self, title: &str) {
        self.title = step::escape(title);
    }

    /// Replaces the lab, the settings, the seed, the `given` lines and the delays. The steps stay as they are.
    pub fn set_start(&mut self, start: &Start) {
        self.remove_front_lines(&["lab", "settings", "seed"]);
        self.front.splice(..0, start.front_lines());
        self.given = [start.given_lines(), start.delay_lines()].concat();
    }

    pub fn staging(&self) -> Staging {
        self.staging.clone()
    }

    pub fn set_staging(&mut self, staging: Staging) {
        self.remove_front_lines(&["stage", "move"]);
        self.front.extend(staging.lines());
        self.staging = staging;
    }

    fn remove_front_lines(&mut self, names: &[&str]) {
        self.front.retain(|line| !names.contains(&line.split(':').next().unwrap_or_default().trim()));
    }

    /// Adds a step that leads to the player's instant, and returns its index. `ends` is the result of a
    /// [`Playthrough`] of this example.
    ///
    /// If the instant lies within a step, that step is divided. If it isn't on the example's way at all, the new step
    /// begins a run of its own.
    pub fn add_step(&mut self, ends: &Ends, player: &Player, content: Content) -> usize {
        let here = run_so_far(player);
        let lab = player.lab();
        if self.steps.is_empty() {
            self.front.retain(|line| !line.starts_with("scenario:"));
            self.set_start(&Start::of(lab, &here));
            // From now on, captions can refer to the picture.
            self.set_staging(self.staging());
            self.steps.push(Step::new(script::from_start(lab, &here), content));
            return 0;
        }
        let played = ends.instants().len().min(self.steps.len());
        let earlier = ends.instants().take(played).enumerate().filter(|(_, end)| end.at <= here.shown.at);
        let mut earlier = earlier.filter_map(|(step, _)| Some((step, ends.get(step)?)));
        let passed = earlier.rfind(|(_, end)| script::leads_to(end, &here));
        let place = passed.as_ref().map_or(0, |(step, _)| step + 1);
        let lines = match &passed {
            Some((_, end)) => script::between(lab, end, &here),
            None => script::from_start(lab, &here),
        };
        let next = self.steps.get_mut(place).zip(ends.get(place));
        match next {
            None if passed.is_some() => {}
            Some((next, end)) if script::leads_to(&here, &end) && next.can_be_divided() => {
                next.set_script(script::between(lab, &here, &end));
            }
            _ => {
                let last = played.checked_sub(1).and_then(|step| ends.get(step));
                self.steps.push(Step::new(script::in_new_run(lab, last.as_ref(), &here), content));
                return self.steps.len() - 1;
            }
        }
        self.steps.insert(place, Step::new(lines, content));
        place
    }

    /// Whether the step at `place` and the next one are about the same instant, so that they can change places.
    pub fn can_swap(&self, place: usize) -> bool {
        matches!(self.steps.get(place..place + 2), Some([first, second]) if first.can_swap_with(second))
    }

    /// Swaps what the step at `place` and the next one say, if time allows it.
    pub fn swap(&mut self, place: usize) {
        if self.can_swap(place)
            && let [first, second] = &mut self.steps[place..place + 2]
        {
            first.swap_content(second);
        }
    }

    /// Removes a step. Its actions move to the next one, whose instant therefore stays the same.
    pub fn remove(&mut self, place: usize) {
        if place < self.steps.len() {
            let removed = self.steps.remove(place);
            if let Some(next) = self.steps.get_mut(place) {
                next.take_over_script(&removed);
            }
        }
    }
}

/// Parses a lesson from somebody's text.
///
/// # Errors
/// Returns the mistakes, in the order of their lines.
pub fn read_lesson(text: &str) -> Result<Lesson, Vec<Finding>> {
    if text.len() > TEXT_MAX {
        let why = t!("the text is too long. Shorten it to {max} characters", max = TEXT_MAX);
        return Err(vec![Finding::error(Finding::START, why)]);
    }
    let (mut lesson, problems) = read(text);
    if problems.is_empty() {
        if lesson.title.is_empty() {
            t!("My example").clone_into(&mut lesson.title);
        }
        lesson.staging.get_or_insert_default();
        return Ok(lesson);
    }
    Err(problems.iter().map(|problem| Finding::error(problem.place, problem.wrong.to_string())).collect())
}

/// Returns the player's run up to the playhead, as a scenario that needs no scene.
pub fn run_so_far(player: &Player) -> Scenario {
    let inputs = player.timeline.applied_inputs().to_vec();
    Scenario { inputs, scene: None, goal: None, is_opening: false, ..queries::to_scenario(&player.timeline) }
}

fn is_title(lines: &[&str], line: usize) -> bool {
    let fences =
        || lines[..line].iter().filter(|line| line.starts_with(FENCE) || line.starts_with("~~~")).count();
    lines[line].starts_with("# ") && fences() % 2 == 0
}

fn directive_block(lines: &[String]) -> Option<String> {
    (!lines.is_empty()).then(|| format!("{DIRECTIVES}\n{}\n{FENCE}", lines.join("\n")))
}
