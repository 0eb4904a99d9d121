//! Finds hand-ins in text that has been through a mail program, which wraps, quotes and encodes long links.
//!
//! The whole text is searched, whatever its structure, so a mailbox or several pasted mails lose no hand-in.

use super::hand_in::{HandIn, Refusal};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// A mail can have a link as text, as HTML, as that link's target and in an attachment.
const COPIES_MAX: usize = 4;
const LINK: &str = "#/homework?";
const NAME: &str = "hand-in";
/// The `=` after [`NAME`], also as a link scanner and as HTML write it.
const EQUALS: [&str; 5] = ["=", "%3D", "%3d", "&#61;", "&#x3D;"];
/// What can interrupt a link, apart from spaces and tags.
const FILLERS: [&str; 4] = [">", "&gt;", "&nbsp;", "&shy;"];
/// The HTML elements that lay out a mail's lines.
const LAYOUT_TAGS: [&str; 9] = ["wbr", "br", "p", "div", "span", "font", "pre", "blockquote", "o:p"];

/// Returns the code of each hand-in in a text, and a refusal for each link that has lost its answers.
///
/// # Errors
/// Fails if there is no hand-in, or if there are more than `most`.
pub fn codes_in(text: &str, most: usize) -> Result<Vec<Result<String, Refusal>>, Refusal> {
    let mut found = Found { items: Vec::new(), whole: BTreeSet::new(), copies: 0, most };
    found.search(text)?;
    for part in base64_parts(text) {
        found.search(&part)?;
    }
    if found.items.iter().any(Result::is_ok) { Ok(found.items) } else { Err(Refusal::NoHandIn) }
}

struct Found {
    items: Vec<Result<String, Refusal>>,
    /// The intact codes.
    whole: BTreeSet<String>,
    /// How many codes have been looked at.
    copies: usize,
    most: usize,
}

impl Found {
    fn search(&mut self, text: &str) -> Result<(), Refusal> {
        let joined = Joined::of(&without_quoted_printable(text));
        let mut starts: Vec<usize> =
            [LINK, NAME].iter().flat_map(|word| joined.text.match_indices(word)).map(|(at, _)| at).collect();
        starts.sort_unstable();
        starts.push(joined.text.len());

        let mut last_code = None;
        for (&start, &end) in starts.iter().zip(&starts[1..]) {
            let line = joined.line_at(start);
            if let Some(begin) = joined.code_begin(start) {
                self.copies += 1;
                let (code, is_whole) = joined.code(begin, end);
                let is_new = match last_code.replace((line, code)) {
                    _ if is_whole => self.whole.insert(code.to_owned()),
                    last => last != Some((line, code)),
                };
                self.items.extend(is_new.then(|| Ok(code.to_owned())));
            } else if joined.text[start..].starts_with(LINK) {
                let is_continued = joined.text[..end].ends_with(['&', ';']) || joined.line_at(end) == line;
                let has_answers = is_continued && joined.code_begin(end).is_some();
                // A web page might show a shortened link beside the whole one.
                let is_beside_code = last_code.is_some_and(|(last, _)| last == line);
                let refusal = Err(Refusal::NoAnswers(line));
                if !has_answers && !is_beside_code && self.items.last() != Some(&refusal) {
                    self.items.push(refusal);
                }
            }
            if self.items.len() > self.most || self.copies > COPIES_MAX * self.most {
                return Err(Refusal::TooMany(self.most));
            }
        }
        Ok(())
    }
}

/// A text without anything that a mail program can put into the middle of a link.
#[derive(Default)]
struct Joined {
    text: String,
    /// The offsets at which something was removed, each with the number of line breaks up to there.
    gaps: Vec<(usize, usize)>,
}

impl Joined {
    fn of(mut rest: &str) -> Self {
        let mut joined = Joined::default();
        let mut line_breaks = 0;
        while let Some(next) = rest.chars().next() {
            let Some(length) = gap_length(rest, next) else {
                joined.text.push(next);
                rest = &rest[1..];
                continue;
            };
            line_breaks += rest[..length].matches('\n').count();
            joined.gaps.pop_if(|(at, _)| *at == joined.text.len());
            joined.gaps.push((joined.text.len(), line_breaks));
            rest = &rest[length..];
        }
        joined
    }

    fn gaps_up_to(&self, offset: usize) -> usize {
        self.gaps.partition_point(|(at, _)| *at <= offset)
    }

    fn line_at(&self, offset: usize) -> usize {
        1 + self.gaps[..self.gaps_up_to(offset)].last().map_or(0, |(_, line_breaks)| *line_breaks)
    }

    /// Returns where the code begins, if `hand-in=` stands at `offset`.
    fn code_begin(&self, offset: usize) -> Option<usize> {
        let rest = self.text[offset..].strip_prefix(NAME)?;
        EQUALS.iter().find_map(|equals| rest.strip_prefix(equals)).map(|code| self.text.len() - code.len())
    }

    /// Returns the code between two offsets, and whether it is intact. Words that follow a code look like more
    /// of it, so only its own data can tell where it ends.
    fn code(&self, begin: usize, end: usize) -> (&str, bool) {
        let letters = self.text[begin..end].split(|c| !HandIn::is_in_code(c)).next().unwrap_or_default();
        let bytes = URL_SAFE_NO_PAD.decode(&letters[..letters.len() / 4 * 4]).unwrap_or_default();
        let whole = HandIn::code_length(&bytes).and_then(|length| letters.get(..length));
        if let Some(code) = whole.filter(|code| HandIn::is_intact(code)) {
            return (code, true);
        }
        let first_gap = self.gaps.get(self.gaps_up_to(begin)).map_or(end, |(at, _)| *at);
        (letters.get(..first_gap - begin).unwrap_or(letters), false)
    }
}

/// Returns the length of the space, quotation mark or tag with which a text starts. Links are ASCII.
fn gap_length(text: &str, first: char) -> Option<usize> {
    match first {
        '<' => {
            let tag = text[1..].split(['<', '>']).next()?;
            let name = tag.trim_start_matches('/').split([' ', '/', '\r', '\n']).next()?;
            let is_layout = LAYOUT_TAGS.iter().any(|known| known.eq_ignore_ascii_case(name));
            (is_layout && !tag.contains(NAME)).then_some(1 + tag.len())
        }
        '>' | '&' => FILLERS.iter().find(|filler| text.starts_with(**filler)).map(|filler| filler.len()),
        _ => (!first.is_ascii_graphic()).then(|| first.len_utf8()),
    }
}

/// Undoes what quoted-printable does to a link. A full decoder would spoil the plain links in the same text, since
/// it takes the `=Ab` of `hand-in=Ab…` for a byte.
fn without_quoted_printable(text: &str) -> Cow<'_, str> {
    if !text.contains("=3D") {
        return text.into();
    }
    let pieces = text.replace("=\r\n", "=\n");
    let mut decoded = String::new();
    for piece in pieces.split("=\n") {
        if decoded.ends_with(NAME) && !piece.starts_with('=') {
            decoded.push('=');
        }
        decoded.push_str(piece);
    }
    decoded.replace("=20", " ").replace("=C2=A0", " ").replace("=3D", "=").into()
}

/// Returns the bodies and the attachments that are encoded in base64.
fn base64_parts(text: &str) -> Vec<String> {
    let is_header = |line: &str| {
        line.split_once(':').is_some_and(|(name, value)| {
            name.eq_ignore_ascii_case("Content-Transfer-Encoding")
                && value.trim().eq_ignore_ascii_case("base64")
        })
    };
    let is_base64 = |line: &&str| {
        !line.is_empty() && line.chars().all(|c| c.is_ascii_alphanumeric() || "+/=".contains(c))
    };
    let mut lines = text.lines().map(str::trim);
    let mut parts = Vec::new();
    while lines.any(is_header) && lines.any(str::is_empty) {
        let encoded: String =
            lines.by_ref().skip_while(|line| line.is_empty()).take_while(is_base64).collect();
        // Only the uncompressed files of an attached archive would be found.
        let bytes = STANDARD.decode(encoded).ok().filter(|bytes| !bytes.starts_with(b"PK\x03\x04"));
        parts.extend(bytes.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()));
    }
    parts
}
