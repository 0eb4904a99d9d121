//! Formats string literals in the project's style, wrapping long ones to the line width.

use crate::extract::occurrences;
use crate::source::{Literal, Source};
use std::collections::BTreeMap;

/// The maximum line width, as set in `.rustfmt.toml`.
const WIDTH: usize = 110;

/// The number of columns reserved for the `);` that follows a literal.
const AFTER: usize = 2;

/// Returns a file's code with the literals for `texts` wrapped wherever they exceed the line width. Call this
/// after rustfmt, which moves a literal to its own line if that is enough to make it fit.
pub fn wrap(source: &Source, texts: &[&str]) -> String {
    let mut code = source.code.clone();
    let occurrences = occurrences(std::slice::from_ref(source));
    let literals = occurrences.into_iter().flat_map(|found| [Some(found.text), found.plural]).flatten();
    let literals = literals.filter(|found| !found.range.is_empty() && texts.contains(&found.text.as_str()));
    // Edit back to front, so that earlier offsets stay valid. The map removes literals that were found twice.
    let literals: BTreeMap<usize, Literal> = literals.map(|found| (found.range.start, found)).collect();
    for Literal { text, range, .. } in literals.into_values().rev() {
        let written = literal(&text, &code, range.start);
        code.replace_range(range, &written);
    }
    code
}

/// Formats `text` as a wrapped string literal that starts at `offset` in `code`.
fn literal(text: &str, code: &str, offset: usize) -> String {
    let line = code[..offset].rsplit('\n').next().unwrap_or_default();
    let indent = line.len() - line.trim_start().len();
    let before = line.trim();
    // If the literal starts its line, align continuation lines with its first letter.
    let margin = if before.is_empty() { indent + 1 } else { indent + 4 };
    // Lines may exceed the limit in `html!`, in tables such as `story!` and after a label's id, because
    // rustfmt leaves those lines alone.
    let may_be_long = before.starts_with('<') || before.ends_with([',', '"']) || before.ends_with("\" =>");
    let mut column = line.chars().count() + 1;
    let mut out = String::from("\"");
    let escaped = escape(text);
    let mut rest = escaped.as_str();
    while !may_be_long && column + rest.chars().count() + 1 + AFTER > WIDTH {
        // Leave room for the trailing backslash.
        let Some(end) = last_space(rest, WIDTH.saturating_sub(column + 1)) else { break };
        out += &rest[..end];
        out += "\\\n";
        out += &" ".repeat(margin);
        rest = &rest[end..];
        column = margin;
    }
    out + rest + "\""
}

/// Returns the offset just after the last space within the first `letters` characters.
fn last_space(text: &str, letters: usize) -> Option<usize> {
    let end = text.char_indices().nth(letters).map_or(text.len(), |(end, _)| end);
    text[..end].rfind(' ').map(|space| space + 1)
}

pub fn escape(text: &str) -> String {
    text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_string_is_wrapped_except_in_a_story_table() {
        let text = "word ".repeat(30) + "\"end\"";
        let code = format!("static SCENE: Scene = Scene {{\n    about: {text:?},\n}};\n");
        let source = |code: String| Source::new("src/x.rs".to_owned(), code);
        let wrapped = wrap(&source(code.clone()), &[&text]);
        let lines: Vec<&str> = wrapped.lines().collect();
        assert!(lines.len() == 4 && lines.iter().all(|line| line.len() <= WIDTH), "{wrapped}");
        assert!(lines[1].ends_with("word \\") && lines[2].starts_with("        word"), "{wrapped}");
        let wrapped = source(wrapped);
        assert_eq!(occurrences(&[wrapped])[0].text.text, text);
        let table =
            code.replace("about: ", "SAYS \"x.says\" ").replace("static SCENE: Scene = Scene", "story!");
        assert_eq!(wrap(&source(table.clone()), &[&text]), table, "a table's lines may be long");
    }
}
