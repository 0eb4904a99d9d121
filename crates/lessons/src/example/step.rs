//! One step of an example: the script that leads to its instant, and what it says there.

use super::{DIRECTIVES, FENCE, directive_block};
use netsplit_lesson_format::{
    self as format, Action, Answers, Block, Inline, Lesson, Move, is_mistyped_rule,
};

/// What a step says.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Content {
    /// The caption or the question, as plain text.
    pub text: String,
    /// If there are any, the step is a question.
    pub choices: Vec<Choice>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    pub text: String,
    pub is_right: bool,
    /// Can be empty.
    pub feedback: String,
}

impl Content {
    pub fn caption(text: impl Into<String>) -> Self {
        Content { text: text.into(), choices: Vec::new() }
    }

    /// Whether this can be written as a step: it has a text and, as a question, two choices or more with a right one.
    pub fn is_complete(&self) -> bool {
        let is_answerable = self.choices.len() >= 2 && self.choices.iter().any(|choice| choice.is_right);
        let mut texts = self.choices.iter().map(|choice| &choice.text).chain([&self.text]);
        (self.choices.is_empty() || is_answerable) && texts.all(|text| !text.trim().is_empty())
    }

    fn question_lines(&self) -> Vec<String> {
        let line = |Choice { text, is_right, feedback }: &Choice| {
            let choice = format!("- [{}] {}", if *is_right { 'x' } else { ' ' }, escape(text));
            if feedback.trim().is_empty() { choice } else { format!("{choice} | {}", escape(feedback)) }
        };
        [format!("ask {}", escape(&self.text))].into_iter().chain(self.choices.iter().map(line)).collect()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The `##` line, if there is one.
    heading: Option<String>,
    /// The lines that change the run.
    script: Vec<String>,
    body: Body,
}

#[derive(Clone, Debug, PartialEq)]
enum Body {
    /// The script is followed by at most one caption or question.
    Plain(Content),
    /// The step's whole source, with the script in it, because it uses more of the format than the page can edit.
    Handwritten(String),
}

impl Step {
    pub(super) fn new(script: Vec<String>, content: Content) -> Self {
        Step { heading: None, script, body: Body::Plain(content) }
    }

    /// Returns what the step says, or `None` if it can be changed only in the text.
    pub fn content(&self) -> Option<&Content> {
        if let Body::Plain(content) = &self.body { Some(content) } else { None }
    }

    /// Changes what the step says, unless it can be changed only in the text.
    pub fn set_content(&mut self, content: Content) {
        if let Body::Plain(old) = &mut self.body {
            *old = content;
        }
    }

    /// Returns a line that tells the step from the others.
    pub fn label(&self) -> String {
        match (&self.body, &self.heading) {
            (Body::Plain(content), _) => content.text.clone(),
            (_, Some(heading)) => unescape(heading.trim_start_matches(['#', ' '])),
            (Body::Handwritten(source), None) => {
                let prose = source.split(FENCE).step_by(2).flat_map(str::lines);
                unescape(
                    prose.chain(source.lines().skip(1)).find(|line| !line.is_empty()).unwrap_or_default(),
                )
            }
        }
    }

    /// Whether the step starts a run of its own, in which the earlier steps' actions haven't happened.
    pub fn begins_new_run(&self) -> bool {
        self.script.iter().any(|line| line.starts_with("begin"))
    }

    pub(super) fn can_be_divided(&self) -> bool {
        self.content().is_some() && !self.begins_new_run()
    }

    pub(super) fn set_script(&mut self, script: Vec<String>) {
        self.script = script;
    }

    pub(super) fn can_swap_with(&self, next: &Step) -> bool {
        self.content().is_some() && next.content().is_some() && next.script.is_empty()
    }

    pub(super) fn swap_content(&mut self, other: &mut Step) {
        std::mem::swap(&mut self.heading, &mut other.heading);
        std::mem::swap(&mut self.body, &mut other.body);
    }

    pub(super) fn take_over_script(&mut self, earlier: &Step) {
        if self.script.first().is_some_and(|line| line.starts_with("begin")) {
            return;
        }
        self.script.splice(..0, earlier.script.iter().cloned());
        if let (Body::Handwritten(source), Some(block)) = (&mut self.body, directive_block(&earlier.script)) {
            *source = format!("{block}\n\n{source}");
        }
    }

    /// Returns the step's Markdown blocks.
    pub(super) fn blocks(&self, is_first: bool) -> Vec<String> {
        let mut blocks =
            Vec::from_iter(self.heading.clone().or_else(|| (!is_first).then(|| "---".to_owned())));
        match &self.body {
            Body::Handwritten(source) => blocks.push(source.clone()),
            Body::Plain(content) if content.choices.is_empty() => {
                blocks.extend(directive_block(&self.script));
                blocks.extend(Some(escape_caption(&content.text)).filter(|text| !text.is_empty()));
            }
            Body::Plain(content) => {
                blocks.extend(directive_block(&[self.script.clone(), content.question_lines()].concat()));
            }
        }
        blocks
    }
}

/// Finds the lesson's steps in its `lines`, of which those from the index `body` on hold the steps.
pub(super) fn split(lesson: &Lesson, lines: &[&str], body: usize) -> Vec<Step> {
    let steps: Vec<_> = lesson.steps.iter().filter(|step| !step.moves.is_empty()).collect();
    let start_of = |place: usize| match steps.get(place) {
        _ if place == 0 => body.min(lines.len()),
        Some(step) => (step.place.line as usize - 1).min(lines.len()),
        None => lines.len(),
    };
    let step = |(place, step)| read_step(step, &lines[start_of(place)..start_of(place + 1)], lines);
    steps.iter().copied().enumerate().map(step).collect()
}

fn read_step(step: &format::Step, own_lines: &[&str], all_lines: &[&str]) -> Step {
    let mut source = without_empty_blocks(own_lines);
    while matches!(source.first(), Some(&("" | "---"))) {
        source.remove(0);
    }
    let heading =
        source.first().is_some_and(|line| line.starts_with("##")).then(|| source.remove(0).to_owned());
    let mut script = Vec::new();
    for Move { place, what } in step.moves.iter().filter(|it| it.what.changes_run()) {
        script.extend(all_lines.get(place.line as usize - 1).map(|line| line.trim().to_owned()));
        if let Action::Begin { given, .. } = what {
            script.extend(given.iter().map(|line| format!("given {line}")));
        }
    }
    let rest: Vec<_> = step.moves.iter().map(|it| &it.what).skip_while(|it| it.changes_run()).collect();
    let has_more = source.iter().any(|line| line.trim().starts_with("//") || line.starts_with('#'));
    let content = plain_content(&rest).filter(|_| !has_more);
    let body = content.map_or_else(|| Body::Handwritten(source.join("\n").trim().to_owned()), Body::Plain);
    Step { heading, script, body }
}

/// Leaves out the blocks that held only `given` lines.
fn without_empty_blocks<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let mut kept: Vec<&str> = Vec::new();
    for line in lines {
        match kept.iter().rposition(|earlier| !earlier.trim().is_empty()) {
            Some(last) if *line == FENCE && kept[last] == DIRECTIVES => kept.truncate(last),
            _ => kept.push(line),
        }
    }
    kept
}

fn plain_content(actions: &[&Action]) -> Option<Content> {
    match actions {
        [] => Some(Content::default()),
        [Action::Say(Block::Paragraph(line))] => plain_text(line).map(Content::caption),
        [Action::Ask(format::Question { text, answers: Answers::Choose(choices) })] => {
            let choice = |choice: &format::Choice| {
                let text = plain_text(&choice.text)?;
                Some(Choice { text, is_right: choice.right, feedback: plain_text(&choice.feedback)? })
            };
            let choices = choices.iter().map(choice).collect::<Option<_>>()?;
            Some(Content { text: plain_text(text)?, choices })
        }
        _ => None,
    }
}

fn plain_text(line: &[Inline]) -> Option<String> {
    line.iter().map(|piece| if let Inline::Text(words) = piece { Some(&**words) } else { None }).collect()
}

/// Writes typed text as one line of Markdown that shows exactly that text.
pub(super) fn escape(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut out = String::new();
    for letter in line.chars() {
        let starts_block = match letter {
            '-' | '+' | '=' | '>' | '/' => out.is_empty(),
            '.' | ')' => !out.is_empty() && out.bytes().all(|byte| byte.is_ascii_digit()),
            _ => false,
        };
        match letter {
            '{' => out += "{{",
            // A choice ends at the first bar, even an escaped one.
            '|' => out += "&#124;",
            _ if starts_block || "\\*_`[<#&~".contains(letter) => out.extend(['\\', letter]),
            _ => out.push(letter),
        }
    }
    out
}

/// Like [`escape`]. On a line of its own, a dash would be taken for a mistyped `---`.
fn escape_caption(text: &str) -> String {
    let line = escape(text);
    if is_mistyped_rule(&line) {
        line.chars().map(|dash| format!("&#{};", u32::from(dash))).collect::<Vec<_>>().concat()
    } else {
        line
    }
}

pub(super) fn unescape(line: &str) -> String {
    let mut letters = line.replace("{{", "{").replace("&#124;", "|").chars().collect::<Vec<_>>().into_iter();
    std::iter::from_fn(|| letters.next().and_then(|it| if it == '\\' { letters.next() } else { Some(it) }))
        .collect()
}
