//! Finds quotations in comments.

/// The maximum number of words in a quotation. Anything longer counts as a copied sentence.
const WORDS_MAX: usize = 4;

/// Pairs of opening and closing quotation marks.
const MARKS: [(char, char); 5] = [('“', '”'), ('„', '“'), ('"', '"'), ('‘', '’'), ('\'', '\'')];

/// Returns the first overlong quotation in `comment`, ignoring code in backticks.
pub fn quotation(comment: &str) -> Option<String> {
    let text = without_code(comment);
    let long = |quoted: &&str| {
        quoted.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count() > WORDS_MAX
    };
    MARKS.iter().find_map(|marks| between(&text, *marks).into_iter().find(long)).map(str::to_owned)
}

/// Returns the pieces of text between matching marks. A mark inside a word, or an unmatched one at the end of
/// a word, is treated as an apostrophe.
fn between(text: &str, (open, close): (char, char)) -> Vec<&str> {
    let mut found = Vec::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(open) {
        rest = after;
        let begins = !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_whitespace);
        let ends = |at: usize| !after[at + close.len_utf8()..].starts_with(char::is_alphanumeric);
        let end = after.match_indices(close).map(|(at, _)| at).find(|at| ends(*at));
        if let Some(end) = end.filter(|_| begins) {
            found.push(&after[..end]);
            rest = &after[end + close.len_utf8()..];
        }
    }
    found
}

fn without_code(comment: &str) -> String {
    let mut out = String::new();
    let mut rest = comment;
    while let Some((before, after)) = rest.split_once('`') {
        let more = after.len() - after.trim_start_matches('`').len();
        let fence = "`".repeat(more + 1);
        let code = &after[more..];
        out.push_str(before);
        rest = code.split_once(&fence).map_or(code, |(_, after)| after);
    }
    out + rest
}
