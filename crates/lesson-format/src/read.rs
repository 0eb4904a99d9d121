//! Parses a lesson from its Markdown source.

use crate::prose::{self, Style};
use crate::source::{DIRECTIVES, Source, ends_sentence};
use crate::{Action, Block, Inline, Lesson, Move, Problem, ProblemKind, SourcePos, Step};
use crate::{directive, front, given, spelling, summary, task};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag, TagEnd};

/// Parses a lesson, and returns it together with any errors and their positions. Parsing continues after an
/// error.
pub fn read(text: &str) -> (Lesson, Vec<Problem>) {
    let (mut lesson, mut problems) = Reader::read(text, &mut directive::read);
    given::move_to_start(&mut lesson, &mut problems);
    lesson.steps.retain(|step| !step.moves.is_empty());
    if !lesson.given.is_empty() || lesson.is_example() && !lesson.settings.is_empty() {
        // A given state or a setting is an example by itself, even without a title or a step.
        problems.retain(|problem| problem.wrong != ProblemKind::NoTitle);
    } else if lesson.steps.is_empty() && (lesson.seed.is_none() || !lesson.topic.is_empty()) {
        // A new example has a seed but no topic, and its front matter alone describes a run.
        problems.push(Problem { place: START, wrong: ProblemKind::NoSteps });
    }
    if lesson.steps.is_empty() {
        lesson.steps.push(Step::default());
    }
    problems.extend(lesson.steps.iter().filter_map(task::misplaced_move));
    problems.sort_by_key(|problem| problem.place);
    (lesson, problems)
}

const START: SourcePos = SourcePos { line: 1, column: 1 };

/// Parses a `netsplit` block, given its text and the number of its first line, and adds its moves and errors.
type ReadBlock<'f> = &'f mut dyn FnMut(&str, u32, &mut Vec<Move>, &mut Vec<Problem>);

/// The kind of block that the parser is currently in.
#[derive(PartialEq)]
enum Inside {
    Nothing,
    Title,
    Heading,
    Paragraph,
    List,
    Directives,
    Code,
    /// Code without a fence, or a caption that has been indented.
    Indented,
    /// A block that is being skipped after an error, with the current nesting depth.
    Skipped {
        depth: u32,
    },
}

/// The parser for the Markdown that lessons and chapters share.
pub struct Reader<'t> {
    text: &'t str,
    read_block: ReadBlock<'t>,
    /// The byte offset at which each line starts.
    lines: Vec<usize>,
    lesson: Lesson,
    problems: Vec<Problem>,
    inside: Inside,
    place: SourcePos,
    style: Style,
    line: Vec<Inline>,
    items: Vec<Vec<Inline>>,
    /// The raw text of the current code block.
    code: String,
    code_first_line: u32,
    has_front_matter: bool,
    /// The number of steps before the summary, or `None` if the summary hasn't started.
    summary: Option<usize>,
}

impl<'t> Reader<'t> {
    /// Parses `text` into steps, which can be empty.
    pub fn read(text: &str, read_block: ReadBlock) -> (Lesson, Vec<Problem>) {
        let source = Source::new(text);
        let text = source.markdown();
        let mut reader = Reader::new(&text, read_block);
        if let Some(front) = source.front {
            reader.has_front_matter = true;
            let lines = (1..).zip(&source.lines).take(front.end).skip(front.start);
            front::read(lines, &mut reader.lesson, &mut reader.problems);
        }
        reader.problems.extend(source.problems);
        for (event, range) in Parser::new(&text).into_offset_iter() {
            let start = range.start;
            let place = reader.place(start);
            if let Err(wrong) = reader.event(&event, start) {
                reader.problems.push(Problem { place, wrong });
            }
        }
        reader.end()
    }

    fn new(text: &'t str, read_block: ReadBlock<'t>) -> Self {
        let after = text.match_indices('\n').map(|(at, _)| at + 1);
        Reader {
            text,
            read_block,
            lines: std::iter::once(0).chain(after).collect(),
            lesson: Lesson::default(),
            problems: Vec::new(),
            inside: Inside::Nothing,
            place: SourcePos::default(),
            style: Style::default(),
            line: Vec::new(),
            items: Vec::new(),
            code: String::new(),
            code_first_line: 0,
            has_front_matter: false,
            summary: None,
        }
    }

    fn place(&self, offset: usize) -> SourcePos {
        let line = self.lines.partition_point(|begin| *begin <= offset);
        let before = &self.text[self.lines[line - 1]..offset];
        SourcePos { line: line as u32, column: before.chars().count() as u32 + 1 }
    }

    fn event(&mut self, event: &Event, start: usize) -> Result<(), ProblemKind> {
        if let Inside::Skipped { depth } = &mut self.inside {
            match event {
                Event::Start(_) => *depth += 1,
                Event::End(_) if *depth == 1 => self.inside = Inside::Nothing,
                Event::End(_) => *depth -= 1,
                _ => {}
            }
            return Ok(());
        }
        match event {
            Event::Start(tag) if self.begin(tag, start)? => Ok(()),
            Event::End(tag) if self.finish(*tag) => Ok(()),
            Event::Rule => {
                self.begin_step(None, start);
                Ok(())
            }
            Event::Text(text)
                if matches!(self.inside, Inside::Directives | Inside::Code | Inside::Indented) =>
            {
                if self.code.is_empty() {
                    self.code_first_line = self.place(start).line;
                }
                self.code += text;
                Ok(())
            }
            event if prose::add(event, &mut self.style, &mut self.line)? => Ok(()),
            event => {
                if matches!(event, Event::Start(_)) {
                    self.inside = Inside::Skipped { depth: 1 };
                }
                Err(ProblemKind::Markup(prose::name(event)))
            }
        }
    }

    /// Handles an opening tag. Returns `false` if the tag doesn't start a supported block.
    fn begin(&mut self, tag: &Tag, start: usize) -> Result<bool, ProblemKind> {
        let inside = match tag {
            Tag::Heading { level: HeadingLevel::H1, .. } => Inside::Title,
            Tag::Heading { .. } => Inside::Heading,
            Tag::Paragraph if self.inside == Inside::List => return Ok(true),
            Tag::Paragraph => Inside::Paragraph,
            Tag::List(_) if self.inside == Inside::Nothing => Inside::List,
            Tag::Item => return Ok(true),
            Tag::CodeBlock(CodeBlockKind::Fenced(word)) if &**word == DIRECTIVES => Inside::Directives,
            Tag::CodeBlock(CodeBlockKind::Indented) if self.inside == Inside::Nothing => Inside::Indented,
            Tag::CodeBlock(_) if self.inside == Inside::Nothing => Inside::Code,
            _ => return Ok(false),
        };
        self.place = self.place(start);
        self.inside = inside;
        if self.inside == Inside::Title && self.summary.is_some() {
            self.inside = Inside::Skipped { depth: 1 };
            return Err(ProblemKind::ThirdTitle);
        }
        Ok(true)
    }

    /// Handles a closing tag. Returns `false` if the tag doesn't end a supported block.
    fn finish(&mut self, tag: TagEnd) -> bool {
        match tag {
            TagEnd::Item => {
                let item = self.take_line();
                self.items.push(item);
                return true;
            }
            TagEnd::Paragraph if self.inside == Inside::List => return true,
            TagEnd::Paragraph => {
                let line = self.take_line();
                self.say(Block::Paragraph(line));
            }
            TagEnd::List(_) => {
                let items = std::mem::take(&mut self.items);
                self.say(Block::List(items));
            }
            TagEnd::Heading(_) => self.heading(),
            TagEnd::CodeBlock => self.end_verbatim(),
            _ => return false,
        }
        self.inside = Inside::Nothing;
        true
    }

    fn heading(&mut self) {
        let words = prose::plain(&self.take_line());
        if self.inside == Inside::Title {
            if self.lesson.title.is_empty() {
                self.lesson.title = words;
                return;
            }
            self.summary = Some(self.lesson.steps.len());
        }
        let offset = self.lines[self.place.line as usize - 1];
        self.begin_step(Some(words), offset);
    }

    fn take_line(&mut self) -> Vec<Inline> {
        prose::joined(std::mem::take(&mut self.line))
    }

    fn begin_step(&mut self, heading: Option<String>, offset: usize) {
        let place = self.place(offset);
        self.lesson.steps.push(Step { heading, moves: Vec::new(), place });
    }

    /// Returns the moves of the current step, starting the first step if necessary.
    fn moves(&mut self) -> &mut Vec<Move> {
        if self.lesson.steps.is_empty() {
            self.lesson.steps.push(Step { heading: None, moves: Vec::new(), place: self.place });
        }
        let last = self.lesson.steps.len() - 1;
        &mut self.lesson.steps[last].moves
    }

    fn say(&mut self, block: Block) {
        let place = self.place;
        self.moves().push(Move { place, what: Action::Say(block) });
    }

    /// Finishes a code block, adding it as preformatted text or parsing it as directives.
    fn end_verbatim(&mut self) {
        let text = std::mem::take(&mut self.code);
        let first = std::mem::take(&mut self.code_first_line);
        if self.inside != Inside::Directives {
            return self.end_code(text.trim_end());
        }
        let mut moves = Vec::new();
        (self.read_block)(&text, first, &mut moves, &mut self.problems);
        self.moves().extend(moves);
    }

    fn end_code(&mut self, text: &str) {
        let is_caption = self.inside == Inside::Indented && ends_sentence(text);
        if is_caption
            && let Ok(line) = prose::line(&text.lines().map(str::trim).collect::<Vec<_>>().join(" "))
        {
            return self.say(Block::Paragraph(line));
        }
        let is_reported = self.problems.iter().any(|problem| problem.place.line == self.place.line);
        if is_mostly_directives(text) && !is_reported {
            self.problems.push(Problem { place: self.place, wrong: ProblemKind::ForeignBlock });
        }
        self.say(Block::Code(text.to_owned()));
    }

    fn end(mut self) -> (Lesson, Vec<Problem>) {
        if let Some(steps) = self.summary {
            self.lesson.summary = summary::from_steps(self.lesson.steps.split_off(steps), &mut self.problems);
        }
        if !self.has_front_matter {
            self.problems.push(Problem { place: START, wrong: ProblemKind::NoFront });
        }
        if self.lesson.title.is_empty() {
            self.problems.push(Problem { place: START, wrong: ProblemKind::NoTitle });
        }
        (self.lesson, self.problems)
    }
}

/// A line or two of any pseudocode can begin with `do` or `begin`.
fn is_mostly_directives(code: &str) -> bool {
    let lines = code
        .lines()
        .map(spelling::directive)
        .filter(|line| !line.is_empty() && line != DIRECTIVES && !line.starts_with("//"));
    let lines: Vec<String> = lines.collect();
    let mut problems = Vec::new();
    directive::read(&lines.join("\n"), 1, &mut Vec::new(), &mut problems);
    2 * problems.len() < lines.len()
}
