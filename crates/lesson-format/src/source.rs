//! Tidies a lesson's text line by line, before Markdown gets to misread it. Every line keeps its number.
//!
//! Afterwards, the header's and the steps' `---`, the headings and the fences of our blocks each have one spelling.

use crate::{Problem, ProblemKind, ScriptLine, SourcePos, front, spelling, words};
use std::ops::Range;

/// The info string that marks a fenced code block as containing directives.
pub const DIRECTIVES: &str = "netsplit";
const RULE: &str = "---";
const FENCE: &str = "```";
const DASHES: &str = "-‐‑‒–—―−－";
/// What people type when they can't find the backtick.
const FENCE_LOOKALIKES: &str = "`~´'‘’\"“”｀";

/// Returns the text in the one spelling that the page writes. It means the same, and has the same lines. A text
/// with a slip stays as it is, so that reading it reports the slip.
pub fn normalise(text: &str) -> String {
    let source = Source::new(text);
    if source.problems.is_empty() { source.lines.join("\n") } else { text.to_owned() }
}

/// Whether a line is a dash that a word processor has made of `---`, or too few hyphens.
pub fn is_mistyped_rule(line: &str) -> bool {
    let is_dashes = line.chars().all(|letter| DASHES.contains(letter) || letter == ' ');
    is_dashes && (!line.is_ascii() || matches!(line, "-" | "--"))
}

pub struct Source {
    pub lines: Vec<String>,
    /// The indices of the lines between the front matter's two `---`.
    pub front: Option<Range<usize>>,
    pub problems: Vec<Problem>,
    /// The indices of the lines that end a step.
    rules: Vec<usize>,
    /// The indentation of the latest fence or `---`. The text below it can have as much without becoming code.
    margin: usize,
    has_title: bool,
}

impl Source {
    pub fn new(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let lines = text.split(['\n', '\r']).map(str::to_owned).collect();
        let mut source = Source {
            lines,
            front: None,
            problems: Vec::new(),
            rules: Vec::new(),
            margin: 0,
            has_title: false,
        };
        let mut next = source.front_matter().unwrap_or(0);
        while next < source.lines.len() {
            next = source.element(next);
        }
        source
    }

    /// Returns the text for the Markdown parser, which has blank lines in place of the front matter.
    pub fn markdown(&self) -> String {
        let mut lines: Vec<&str> = self.lines.iter().map(String::as_str).collect();
        if let Some(front) = &self.front {
            lines[..=front.end].fill("");
        }
        for rule in &self.rules {
            // Hyphens directly below a caption would turn it into a heading.
            lines[*rule] = "***";
        }
        lines.join("\n")
    }

    /// Returns a line without the spaces around it. Beyond the end, lines are blank.
    fn bare(&self, index: usize) -> &str {
        self.lines.get(index).map_or("", |line| words::trim(line))
    }

    fn indentation(&self, index: usize) -> usize {
        self.lines[index].chars().take_while(|letter| words::is_blank(*letter)).count()
    }

    fn without_margin(&self, index: usize) -> String {
        self.lines[index].chars().skip(self.indentation(index).min(self.margin)).collect()
    }

    fn refuse(&mut self, index: usize, wrong: ProblemKind) {
        self.problems.push(Problem { place: SourcePos { line: index as u32 + 1, column: 1 }, wrong });
    }

    /// Tidies the front matter, if there is any, and returns the index of the next line.
    fn front_matter(&mut self) -> Option<usize> {
        let is_rule = |index: &usize| self.bare(*index) == RULE || is_mistyped_rule(self.bare(*index));
        let start = (0..self.lines.len()).find(|index| !self.bare(*index).is_empty()).filter(is_rule)?;
        let end = (start + 1..self.lines.len()).find(is_rule)?;
        self.margin = self.indentation(end);
        for index in 0..=end {
            let line = self.bare(index).to_owned();
            if is_mistyped_rule(&line) {
                self.refuse(index, ProblemKind::Dash(line.clone()));
            }
            self.lines[index] = match line.split_once(':') {
                Some((name, value)) => format!("{}:{value}", words::trim(name).to_lowercase()),
                None => line,
            };
        }
        self.front = Some(start + 1..end);
        Some(end + 1)
    }

    /// Tidies the line or the block that starts at `index`, and returns the index of the next line.
    fn element(&mut self, index: usize) -> usize {
        let line = self.bare(index).to_owned();
        if let Some((fence, info)) = opening_fence(&line) {
            self.margin = self.indentation(index);
            let name = info.trim_matches(|letter: char| !letter.is_alphanumeric()).to_lowercase();
            if name == DIRECTIVES {
                return self.directives(index);
            }
            if name.starts_with(DIRECTIVES) {
                self.refuse(index, ProblemKind::ForeignBlock);
            }
            return self.code(index, fence);
        }
        if line == RULE {
            self.margin = self.indentation(index);
            self.rules.push(index);
            self.lines[index] = line;
        } else if let Some(heading) = self.heading(index) {
            self.has_title |= heading.starts_with("# ");
            self.lines[index] = heading;
        } else {
            if let Some(wrong) = self.slip_in_prose(index) {
                self.refuse(index, wrong);
            }
            self.without_margin(index).trim_end_matches(words::is_blank).clone_into(&mut self.lines[index]);
        }
        index + 1
    }

    fn directives(&mut self, start: usize) -> usize {
        self.lines[start] = format!("{FENCE}{DIRECTIVES}");
        for index in start + 1..self.lines.len() {
            let line = self.bare(index);
            match opening_fence(line) {
                Some((_, "")) => {
                    FENCE.clone_into(&mut self.lines[index]);
                    return index + 1;
                }
                fence if fence.is_some() || line == RULE => {
                    self.refuse(start, ProblemKind::Unclosed);
                    FENCE.clone_into(&mut self.lines[index - 1]);
                    return index;
                }
                _ if line.is_empty() => self.lines[index].clear(),
                _ => self.lines[index] = " ".repeat(self.indentation(index)) + &spelling::directive(line),
            }
        }
        self.lines.len()
    }

    /// Skips a block of somebody's own code.
    fn code(&mut self, start: usize, fence: &str) -> usize {
        self.lines[start] = self.without_margin(start);
        for index in start + 1..self.lines.len() {
            let is_end = matches!(opening_fence(self.bare(index)), Some((end, "")) if end.starts_with(fence));
            if is_end && self.indentation(index) < self.margin + 4 {
                fence.clone_into(&mut self.lines[index]);
                return index + 1;
            }
            self.lines[index] = self.without_margin(index);
        }
        self.lines.len()
    }

    /// Returns the line as a heading with `#`, if it is one. An underline is removed.
    fn heading(&mut self, index: usize) -> Option<String> {
        let line = self.bare(index);
        let text = line.trim_start_matches('#');
        let hashes = &line[..line.len() - text.len()];
        if hashes.is_empty() {
            return self.underlined_heading(index);
        }
        // A single `#` might also begin a hashtag, or a comment in indented code.
        let is_expected = hashes.len() > 1 || !self.has_title;
        let is_spaced = text.starts_with(char::is_whitespace);
        let is_plain = is_spaced && !self.without_margin(index).starts_with(['\t', ' ']);
        (is_plain || is_expected && (is_spaced || text.starts_with(char::is_uppercase)))
            .then(|| format!("{hashes} {}", words::trim(text)))
    }

    fn underlined_heading(&mut self, index: usize) -> Option<String> {
        let underline = self.bare(index + 1);
        let hashes = match underline.chars().next()? {
            '=' if underline.bytes().all(|byte| byte == b'=') => "#",
            '-' if underline.len() > RULE.len() && underline.bytes().all(|byte| byte == b'-') => "##",
            _ => return None,
        };
        let line = self.without_margin(index);
        if !self.starts_paragraph(index) || !line.starts_with(char::is_alphabetic) {
            return None;
        }
        self.lines[index + 1].clear();
        Some(format!("{hashes} {}", words::trim(&line)))
    }

    fn starts_paragraph(&self, index: usize) -> bool {
        let above = index.checked_sub(1).map_or("", |above| self.bare(above));
        matches!(above, "" | RULE | FENCE) || above.starts_with('#')
    }

    /// Says why a line can't be meant as a caption.
    fn slip_in_prose(&self, index: usize) -> Option<ProblemKind> {
        let line = self.bare(index);
        if is_mistyped_rule(line) {
            return Some(ProblemKind::Dash(line.to_owned()));
        }
        let name = line.trim_start_matches(|letter| FENCE_LOOKALIKES.contains(letter));
        let is_lookalike = name.len() < line.len() && words::trim(name).eq_ignore_ascii_case(DIRECTIVES);
        if is_lookalike || line.strip_suffix(DIRECTIVES).is_some_and(|before| before.ends_with(FENCE)) {
            return Some(ProblemKind::ForeignBlock);
        }
        let follows_sentence = line.strip_suffix(RULE).is_some_and(|before| ends_sentence(before.trim_end()));
        let begins_line =
            line.strip_prefix("--- ").is_some_and(|after| after.contains(char::is_alphanumeric));
        if follows_sentence || begins_line && self.starts_paragraph(index) {
            return Some(ProblemKind::RuleInText);
        }
        let is_field = line.split_once(':').is_some_and(|(name, _)| front::NAMES.contains(&name));
        if is_field && !self.has_title && self.front.is_some() && !ends_sentence(line) {
            return Some(ProblemKind::LateField(line.to_owned()));
        }
        // The page writes a caption between blank lines, and it can have any words.
        let above = index.checked_sub(1).map_or("", |above| self.bare(above));
        let is_alone = above.is_empty() && self.bare(index + 1).is_empty();
        let is_in_sentence = !self.starts_paragraph(index) && !ends_sentence(above);
        (!is_alone && !is_in_sentence && is_surely_directive(line))
            .then(|| ProblemKind::OutsideBlock(line.to_owned()))
    }
}

/// Splits a line that opens or closes a code block into its fence and its info string.
fn opening_fence(line: &str) -> Option<(&str, &str)> {
    let mark = line.chars().next().filter(|mark| "`~".contains(*mark))?;
    let info = line.trim_start_matches(mark);
    let fence = &line[..line.len() - info.len()];
    (fence.len() >= FENCE.len() && !(mark == '`' && info.contains('`'))).then(|| (fence, words::trim(info)))
}

pub fn ends_sentence(text: &str) -> bool {
    text.trim_end_matches(['"', '”', '“', ')', '*']).ends_with(['.', '?', '!', '…', '。', '？', '！'])
}

/// A caption can begin with one of our words too, but then it has a capital, a full stop or only ordinary words.
fn is_surely_directive(line: &str) -> bool {
    if !line.starts_with(['d', 'g', 'w']) || ends_sentence(line) {
        return false;
    }
    match ScriptLine::read(&spelling::directive(line)) {
        Ok(ScriptLine::Wait(_)) => true,
        Ok(ScriptLine::WaitFor(condition)) => condition.contains(" within "),
        Ok(ScriptLine::Given(state)) => state.contains('='),
        Ok(ScriptLine::Do(action)) => {
            action.contains(|letter: char| letter.is_ascii_digit() || letter == '{')
        }
        _ => false,
    }
}
