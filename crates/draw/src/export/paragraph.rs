//! Breaks the words of a caption or a slide into lines, in any script.

use crate::stage::primitives::text::Font;
use unicode_segmentation::UnicodeSegmentation;

/// A piece of a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    pub text: String,
    pub is_bold: bool,
}

pub type Line = Vec<Span>;

/// Returns a line without its emphasis.
pub fn text_of(line: &[Span]) -> String {
    line.iter().map(|span| span.text.as_str()).collect()
}

/// Returns a line that runs from right to left, with its names and its punctuation in their places. The marks around
/// it work in every program that shows SVG, unlike the attribute `direction`.
pub fn right_to_left(mut line: Line) -> Line {
    if let Some(first) = line.first_mut() {
        first.text.insert(0, '\u{202b}');
    }
    if let Some(last) = line.last_mut() {
        last.text = format!("{}\u{202c}", last.text.trim_end());
    }
    line
}

/// Breaks spans into lines of at most `room` px in the body font, and fills each line in turn.
pub fn filled(spans: &[Span], room: f64) -> Vec<Line> {
    lines(&words(spans, room), room)
}

/// Like [`filled`], but the lines have similar lengths.
pub fn balanced(spans: &[Span], room: f64) -> Vec<Line> {
    let words = words(spans, room);
    let fewest = lines(&words, room).len();
    let mut narrowed = (10..=20).map(|twentieths| lines(&words, room * f64::from(twentieths) / 20.0));
    narrowed.find(|lines| lines.len() == fewest).unwrap_or_default()
}

fn lines(words: &[Line], room: f64) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let mut left = 0.0;
    for word in words {
        if visible_width(word) > left || lines.is_empty() {
            lines.push(Vec::new());
            left = room;
        }
        left -= width(word);
        append(lines.last_mut().expect("a line has just been added"), word);
    }
    lines
}

/// Splits spans wherever a line can end (Unicode's annex 14). A word that is wider than `room` is split into its
/// syllables or letters, so that none of it is cut off.
fn words(spans: &[Span], room: f64) -> Vec<Line> {
    let text = text_of(spans).replace(|letter: char| letter.is_ascii_whitespace(), " ");
    let is_bold: Vec<bool> = spans.iter().flat_map(|span| span.text.bytes().map(|_| span.is_bold)).collect();
    let piece = |from: usize, to: usize| {
        let mut piece = Line::new();
        for (at, letter) in text[from..to].char_indices() {
            if !text[..from + at].ends_with(' ') && from + at > 0 || letter != ' ' {
                append(&mut piece, &[Span { text: letter.to_string(), is_bold: is_bold[from + at] }]);
            }
        }
        piece
    };
    let mut words = Vec::new();
    let mut start = 0;
    for (end, _) in unicode_linebreak::linebreaks(&text) {
        let is_too_wide = visible_width(&piece(start, end)) > room;
        let inner_ends = text[start..end].grapheme_indices(true).skip(1).map(|(at, _)| start + at);
        let inner_ends: Vec<usize> = inner_ends.filter(|at| is_too_wide && can_part(&text, *at)).collect();
        for end in inner_ends.into_iter().chain([end]) {
            words.push(piece(start, end));
            start = end;
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

/// Whether a word can be split between two letters. Thai and Lao write some vowels before their consonant and some
/// after it, and a line must not begin with a space.
fn can_part(text: &str, at: usize) -> bool {
    let (before, after) = text.split_at(at);
    !before.ends_with(|letter| matches!(letter, 'เ'..='ไ' | 'ເ'..='ໄ' | '\u{e31}'))
        && !after.starts_with([' ', 'ะ', 'า', 'ๆ', 'ະ', 'າ', 'ໆ'])
}

fn append(line: &mut Line, spans: &[Span]) {
    for span in spans {
        match line.last_mut() {
            Some(last) if last.is_bold == span.is_bold => last.text += &span.text,
            _ => line.push(span.clone()),
        }
    }
}

fn width(word: &[Span]) -> f64 {
    word.iter().map(|span| if span.is_bold { Font::Bold } else { Font::Body }.width(&span.text)).sum()
}

/// A space at the end of a line takes no room.
fn visible_width(word: &[Span]) -> f64 {
    let ends_in_space = word.last().is_some_and(|span| span.text.ends_with(' '));
    width(word) - if ends_in_space { Font::Body.width(" ") } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(pieces: &[(&str, bool)], room: f64) -> Vec<String> {
        let span = |(text, is_bold): &(&str, bool)| Span { text: (*text).to_owned(), is_bold: *is_bold };
        let spans: Vec<Span> = pieces.iter().map(span).collect();
        balanced(&spans, room).iter().map(|line| text_of(line)).collect()
    }

    #[test]
    fn a_bold_name_keeps_its_full_stop() {
        let room_without_stop = Font::Body.width("It kills") + Font::Bold.width("n1");
        let lines = texts(&[("It kills ", false), ("n1", true), (".", false)], room_without_stop);
        assert_eq!(lines, ["It kills ", "n1."]);
    }

    #[test]
    fn a_word_that_is_wider_than_a_line_loses_no_letter() {
        let word = "W".repeat(30);
        let lines = texts(&[(&word, false)], 100.0);
        assert!(lines.iter().all(|line| Font::Body.width(line) <= 100.0), "{lines:?}");
        assert_eq!(lines.concat(), word);
    }

    #[test]
    fn text_without_spaces_wraps_and_no_line_begins_with_what_belongs_to_the_one_before() {
        for text in [
            "東京が止まると合図も止まります。残った二台は時間切れになるまで待ち、そのあとvoteの投票で選びます。",
            "เมื่อผู้นำหยุดทำงานเซิร์ฟเวอร์อีกสองเครื่องจะเลือกผู้นำคนใหม่",
        ] {
            for room in (60..200).step_by(7).map(f64::from) {
                let lines = texts(&[(text, false)], room);
                assert_eq!(lines.concat(), text);
                for line in &lines {
                    assert!(Font::Body.width(line) <= room + 0.001, "{room}: {lines:?}");
                    assert!(!line.starts_with(['。', '、', 'o', 't', 'e', 'า', '\u{e48}']), "{lines:?}");
                    assert!(!line.ends_with(['เ', 'ใ']), "{lines:?}");
                }
            }
        }
    }
}
