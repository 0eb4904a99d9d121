//! Finding what comments quote.

/// A quotation of more words is a copied sentence.
const WORDS_MAX: usize = 4;

/// How quotations begin and end.
const MARKS: [(char, char); 5] = [('“', '”'), ('„', '“'), ('"', '"'), ('‘', '’'), ('\'', '\'')];

/// The first quotation in a comment that is too long. Code in backticks doesn't count.
pub fn quotation(comment: &str) -> Option<String> {
    let text = without_code(comment);
    let long = |quoted: &&str| {
        quoted.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count() > WORDS_MAX
    };
    MARKS.iter().find_map(|marks| between(&text, *marks).into_iter().find(long)).map(str::to_owned)
}

/// What stands between two marks. One inside a word, or at its end without a partner, is an apostrophe.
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
        let (fence, code) = ("`".repeat(more + 1), &after[more..]);
        out.push_str(before);
        rest = code.split_once(&fence).map_or(code, |(_, after)| after);
    }
    out + rest
}
