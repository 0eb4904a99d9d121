//! What the readers of JSON files share: finding a value's line, and saving what can be saved of a file that breaks off.

use serde_json::value::RawValue;

/// Finds the line numbers of parts of one text.
pub struct LineNumbers<'a> {
    text: &'a str,
    /// The offsets of all line breaks.
    breaks: Vec<usize>,
}

impl<'a> LineNumbers<'a> {
    pub fn new(text: &'a str) -> Self {
        LineNumbers { text, breaks: text.match_indices('\n').map(|(at, _)| at).collect() }
    }

    /// The line in which `part`, a slice of the text, begins.
    pub fn of(&self, part: &str) -> u32 {
        let offset = part.as_ptr().addr().saturating_sub(self.text.as_ptr().addr());
        self.breaks.partition_point(|at| *at < offset) as u32 + 1
    }
}

/// Reads one element of an array, which was kept raw so that a damaged one doesn't spoil the others.
pub fn element<'a, T: serde::Deserialize<'a>>(raw: &'a RawValue) -> Option<T> {
    serde_json::from_str(raw.get()).ok()
}

/// The brackets of a JSON or EDN text that are outside strings and comments, with their offsets. A string ends with its line at the
/// latest, so that a lost quotation mark doesn't spoil the rest.
pub fn brackets(text: &str) -> impl Iterator<Item = (usize, u8)> {
    let (mut in_string, mut in_comment, mut escaped) = (false, false, false);
    text.bytes().enumerate().filter(move |(_, byte)| {
        match (std::mem::take(&mut escaped), byte) {
            (_, b'\n') => (in_string, in_comment) = (false, false),
            _ if in_comment => {}
            (false, b';') => in_comment = !in_string,
            (false, b'\\') => escaped = true,
            (false, b'"') => in_string = !in_string,
            (false, b'{' | b'[' | b'(' | b')' | b']' | b'}') => return !in_string,
            _ => {}
        }
        false
    })
}

/// For JSON that is damaged or breaks off: the text up to the last object that ends before the damage, with the open
/// brackets closed. `None` if the first value of the text is intact, or nothing can be saved.
pub fn repaired(text: &str) -> Option<String> {
    let error =
        serde_json::Deserializer::from_str(text).into_iter::<serde::de::IgnoredAny>().next()?.err()?;
    let before: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    let intact = super::head(text, before + error.column().saturating_sub(usize::from(!error.is_eof())));
    let end = brackets(intact).filter(|(_, bracket)| *bracket == b'}').last()?.0 + 1;
    let mut open = Vec::new();
    for (_, bracket) in brackets(&intact[..end]) {
        match bracket {
            b'{' => open.push('}'),
            b'[' => open.push(']'),
            _ => drop(open.pop()),
        }
    }
    Some(intact[..end].chars().chain(open.into_iter().rev()).collect())
}
