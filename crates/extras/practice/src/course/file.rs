//! Reads and writes a course as a small Markdown file.

use super::line::{ListLine, Marker, is_dash, is_quote, plain, spaced};
use super::{Activity, Contents, Course, ENTRIES_MAX, Entry, WEEKS_MAX, Week};
use crate::homework::HomeworkError;
use crate::plan::{self, TITLE_MAX, excerpt};
use netsplit_text::t;
use std::fmt;

/// The maximum size of a course file. Its link has to stay below the limit for links.
pub const FILE_BYTES_MAX: usize = 140_000;

/// The first mistake in a course file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", t!("line {line} of the course: {why}", line = .line, why = .why))]
pub struct CourseError {
    /// The line number, from 1.
    pub line: usize,
    /// What is wrong and what to do, in the reader's language.
    pub why: String,
}

/// The part of the file that the next line belongs to.
#[derive(Clone, Copy, PartialEq)]
enum Section {
    BeforeTitle,
    FrontMatter,
    Body,
}

/// A course file that has been read up to some line.
struct Reader {
    course: Course,
    contents: Contents,
    section: Section,
    /// The names of the settings so far.
    settings: Vec<String>,
    /// The activity of the entries in the line above, whose IDs might continue.
    listing: Option<Activity>,
}

impl Reader {
    fn read_line(&mut self, line: &str, below: &str) -> Result<(), String> {
        let listing = self.listing.take();
        match self.section {
            _ if line.is_empty() => {}
            Section::BeforeTitle if is_fence(line) && self.settings.is_empty() => {
                self.section = Section::FrontMatter;
            }
            Section::FrontMatter if is_fence(line) => self.section = Section::BeforeTitle,
            Section::FrontMatter => self.read_setting(line)?,
            _ if is_rule(line) => {}
            Section::BeforeTitle => {
                let Some((1, text)) = heading(line, below) else { return Err(missing_title()) };
                self.course.title = title(text)?;
                self.section = Section::Body;
            }
            Section::Body => self.read_body_line(line, below, listing)?,
        }
        Ok(())
    }

    fn read_body_line(&mut self, line: &str, below: &str, listing: Option<Activity>) -> Result<(), String> {
        let list = ListLine::of(line);
        if let Some(text) = line.strip_prefix('\\') {
            self.add_prose(text);
        } else if !line.starts_with('#') && list.is_meant_as_entries(&self.contents) {
            self.add_entries(&list.entries().ok_or_else(|| unknown_entry(list.text))?)?;
        } else if let Some((level, text)) = heading(line, below) {
            self.add_week(level, text)?;
        } else if let Some(entries) = listing.and_then(|activity| list.continued(activity, &self.contents)) {
            self.add_entries(&entries)?;
        } else if is_setting(line) {
            return Err(t!(
                "move `{line}` to the top of the file, between two lines of `---`",
                line = excerpt(line)
            ));
        } else {
            self.add_prose(line);
        }
        Ok(())
    }

    fn read_setting(&mut self, line: &str) -> Result<(), String> {
        let (name, value) = line.split_once(':').unwrap_or((line, ""));
        let name = plain(name.trim().trim_matches(is_quote));
        let value = value.trim().trim_matches(is_quote);
        match name.as_str() {
            _ if self.settings.contains(&name) => {
                return Err(t!("`{name}` is given twice. Remove one of the two lines", name));
            }
            "seed" => self.course.seed = plan::parse_seed(value).map_err(|why| why.to_string())?,
            "starts" if is_date(&plain(value)) => self.course.starts = Some(plain(value)),
            _ if line.starts_with('#') => {
                return Err(
                    t!("the settings must end before this line. Add a line of `---` below them").to_owned()
                );
            }
            _ => {
                return Err(t!(
                    "can't read `{line}`. Write `starts: 2027-01-31` or `seed: 7`",
                    line = excerpt(line)
                ));
            }
        }
        self.settings.push(name);
        Ok(())
    }

    fn add_week(&mut self, level: usize, text: &str) -> Result<(), String> {
        if level != 2 {
            return Err(t!("start each week's title with `##` and a space").to_owned());
        }
        if self.course.weeks.len() == WEEKS_MAX {
            return Err(t!("a course can have at most {most} weeks. Split it into two", most = WEEKS_MAX));
        }
        self.course.weeks.push(Week { title: title(text)?, ..Week::default() });
        Ok(())
    }

    fn add_prose(&mut self, text: &str) {
        let course = &mut self.course;
        let paragraph = course.weeks.last_mut().map_or(&mut course.about, |week| &mut week.note);
        if !paragraph.is_empty() {
            paragraph.push(' ');
        }
        paragraph.push_str(text);
    }

    fn add_entries(&mut self, entries: &[Entry]) -> Result<(), String> {
        let no_week = || t!("this entry isn't in a week. Add a line such as `## Consensus` above it");
        let week = self.course.weeks.last_mut().ok_or_else(no_week)?;
        if week.entries.len() + entries.len() > ENTRIES_MAX {
            return Err(t!(
                "a week can have at most {most} entries. Move some to another week",
                most = ENTRIES_MAX
            ));
        }

        entries.iter().try_for_each(|entry| self.contents.check(entry))?;
        week.add(entries.to_vec());
        if entries.iter().any(|entry| !week.entries.contains(entry)) {
            return Err(HomeworkError::Challenges.to_string());
        }
        self.listing = entries.last().map(|entry| entry.activity);
        Ok(())
    }
}

impl Course {
    /// Parses a course file.
    ///
    /// # Errors
    /// Fails at the first line that is malformed or names something that doesn't exist.
    pub fn read(text: &str) -> Result<Self, CourseError> {
        let mut reader = Reader {
            course: Course::default(),
            contents: Contents::load(),
            section: Section::BeforeTitle,
            settings: Vec::new(),
            listing: None,
        };
        let lines: Vec<String> =
            text.replace("\r\n", "\n").split(['\n', '\r', '\u{2028}']).map(spaced).collect();
        for (line, number) in lines.iter().zip(1..) {
            let below = lines.get(number).map_or("", String::as_str);
            reader.read_line(line, below).map_err(|why| CourseError { line: number, why })?;
        }
        match reader.section {
            Section::Body => Ok(reader.course),
            _ => Err(CourseError { line: 1, why: missing_title() }),
        }
    }

    /// Sets the first day of week 1, or removes the dates if `date` isn't a valid date.
    pub fn set_start(&mut self, date: &str) {
        self.starts = is_date(date).then(|| date.to_owned());
    }
}

/// Returns whether a line is `---`, or the dash that a word processor has made of it.
fn is_fence(line: &str) -> bool {
    line.chars().all(is_dash)
}

/// Returns whether a line only separates or underlines other lines.
fn is_rule(line: &str) -> bool {
    let is_stroke = |c: char| is_dash(c) || "*_= ".contains(c);
    line.chars().all(is_stroke) && line.len() >= "---".len()
}

/// Returns the level and the text of a heading, which starts with `#` or is underlined. As in a lesson, exactly
/// `---` is no underline.
fn heading<'a>(line: &'a str, below: &str) -> Option<(usize, &'a str)> {
    let text = line.trim_start_matches('#');
    let is_underlined =
        |stroke: char, least: usize| below.len() >= least && below.chars().all(|c| c == stroke);
    match &line[..line.len() - text.len()] {
        "" if is_underlined('=', 3) => Some((1, line)),
        "" => is_underlined('-', 4).then_some((2, line)),
        marks => {
            let unclosed = text.trim_start().strip_suffix(marks).filter(|rest| rest.ends_with(' '));
            Some((marks.len(), unclosed.unwrap_or(text)))
        }
    }
}

fn is_setting(line: &str) -> bool {
    match line.split_once(':') {
        Some(("seed", seed)) => plan::parse_seed(seed).is_ok(),
        Some(("starts", date)) => is_date(date.trim()),
        _ => false,
    }
}

fn unknown_entry(line: &str) -> String {
    let words = Activity::ALL.map(Activity::keyword).join(", ");
    t!("can't read `{line}`. Write one of the words {words}, and then an ID", line = excerpt(line), words)
}

fn missing_title() -> String {
    t!("a course starts with its title. Add a line such as `# Distributed systems`").to_owned()
}

fn title(text: &str) -> Result<String, String> {
    if text.trim().chars().count() > TITLE_MAX {
        return Err(t!("this title is too long. Use at most {most} characters", most = TITLE_MAX));
    }
    Ok(text.trim().to_owned())
}

fn is_date(text: &str) -> bool {
    let number = |part: &str, digits| {
        if part.len() == digits && !part.starts_with('+') { part.parse::<u32>().ok() } else { None }
    };
    let [year, month, day] = text.split('-').collect::<Vec<_>>()[..] else { return false };
    let (Some(year), Some(month), Some(day)) = (number(year, 4), number(month, 2), number(day, 2)) else {
        return false;
    };

    let days = match month {
        2 if year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    };
    (1..=12).contains(&month) && (1..=days).contains(&day)
}

/// Puts a backslash before a line of prose that might be read as anything else.
fn escaped(line: &str) -> String {
    let list = ListLine::of(line);
    let is_plain = list.marker == Marker::None && list.activity().is_none() && !is_setting(line);
    if is_plain { line.to_owned() } else { format!("\\{line}") }
}

/// Escapes the prose in a link's file. Links write every entry with a dash, and older ones escape less.
pub(super) fn with_escaped_prose(text: &str) -> String {
    let Some((header, body)) = text.split_once("\n#") else { return text.to_owned() };
    let line =
        |line: &str| if line.starts_with(['#', '-', '*', '\\']) { line.to_owned() } else { escaped(line) };
    let lines: Vec<String> = format!("#{body}").split('\n').map(line).collect();
    format!("{header}\n{}", lines.join("\n"))
}

/// Writes a paragraph on one line.
fn write_paragraph(out: &mut fmt::Formatter, text: &str) -> fmt::Result {
    let line = spaced(text);
    if line.is_empty() { Ok(()) } else { write!(out, "\n{}\n", escaped(&line)) }
}

/// Writes the course's file.
impl fmt::Display for Course {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        writeln!(out, "---")?;
        if let Some(date) = &self.starts {
            writeln!(out, "starts: {date}")?;
        }
        writeln!(out, "seed: {}\n---\n\n# {}", self.seed, spaced(&self.title))?;
        write_paragraph(out, &self.about)?;
        for week in &self.weeks {
            writeln!(out, "\n## {}", spaced(&week.title))?;
            write_paragraph(out, &week.note)?;
            if !week.entries.is_empty() {
                writeln!(out)?;
            }
            for run in week.entries.chunk_by(|a, b| a.activity == b.activity) {
                let ids: Vec<&str> = run.iter().map(|entry| entry.id.as_str()).collect();
                writeln!(out, "- {} {}", run[0].activity.keyword(), ids.join(" "))?;
            }
        }
        Ok(())
    }
}
