//! A minimal Rust lexer that can strip comments and read `use` paths.

/// Replaces comments with spaces, preserving line numbers and string literals.
pub fn without_comments(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let (length, blank) = token(rest, first);
        let (taken, left) = rest.split_at(length);
        if blank {
            out.extend(taken.chars().map(|letter| if letter == '\n' { '\n' } else { ' ' }));
        } else {
            out.push_str(taken);
        }
        rest = left;
    }
    out
}

/// Returns each comment with its first line number. Consecutive comment lines are merged, up to an empty
/// comment line outside a code block.
pub fn comments(text: &str) -> Vec<(usize, String)> {
    let mut comments: Vec<(usize, String)> = Vec::new();
    // `next` is the line on which the previous comment would continue.
    let mut rest = text;
    let mut line = 1;
    let mut next = 0;
    while let Some(first) = rest.chars().next() {
        let (length, is_comment) = token(rest, first);
        let (taken, left) = rest.split_at(length);
        let words = taken.trim_start_matches(['/', '!', '*']).trim();
        match comments.last_mut() {
            Some((_, comment)) if is_comment && line == next => {
                comment.push(' ');
                comment.push_str(words);
            }
            _ if is_comment => comments.push((line, words.to_owned())),
            _ => {}
        }
        line += taken.matches('\n').count();
        let is_in_code = || comments.last().is_some_and(|(_, text)| text.matches("```").count() % 2 == 1);
        if is_comment && (!words.is_empty() || is_in_code()) {
            next = line + 1;
        } else if is_comment || !first.is_whitespace() {
            next = 0;
        }
        rest = left;
    }
    comments
}

/// Returns the length of the next token and whether it is a comment.
fn token(rest: &str, first: char) -> (usize, bool) {
    if rest.starts_with("//") {
        return (rest.find('\n').unwrap_or(rest.len()), true);
    }
    if rest.starts_with("/*") {
        return (rest.find("*/").map_or(rest.len(), |at| at + 2), true);
    }
    if let Some(inside) = rest.strip_prefix("r#\"") {
        return (inside.find("\"#").map_or(rest.len(), |at| at + 5), false);
    }
    match first {
        '"' => (1 + string_end(&rest[1..]), false),
        // Skip character literals that could be mistaken for the start of a string or comment. Lifetimes fall
        // through.
        '\'' if rest.starts_with("'\"'") => (3, false),
        '\'' if rest.starts_with("'\\") => (rest[2..].find('\'').map_or(1, |at| at + 3), false),
        _ => (first.len_utf8(), false),
    }
}

fn string_end(inside: &str) -> usize {
    let mut escaped = false;
    for (at, letter) in inside.char_indices() {
        match letter {
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            '"' => return at + 1,
            _ => {}
        }
    }
    inside.len()
}

/// Returns the first path segments in the text after `crate::`. For example, `{a::b, c::{d, e}}` gives `a`
/// and `c`.
pub fn first_segments(rest: &str) -> Vec<String> {
    let Some(group) = rest.strip_prefix('{') else {
        return vec![name(rest)];
    };
    let mut depth = 0;
    let mut starts = true;
    let mut names = Vec::new();
    for (at, letter) in group.char_indices() {
        match letter {
            '{' => depth += 1,
            '}' if depth == 0 => break,
            '}' => depth -= 1,
            ',' if depth == 0 => starts = true,
            letter if letter.is_whitespace() => {}
            _ if starts && depth == 0 => {
                names.push(name(&group[at..]));
                starts = false;
            }
            _ => {}
        }
    }
    names
}

fn name(text: &str) -> String {
    text.chars().take_while(|letter| letter.is_alphanumeric() || *letter == '_').collect()
}

/// Returns the line of each statement of the form `let (a, b) = (x, y);`, in code without comments.
pub fn packed_lets(code: &str) -> Vec<usize> {
    let statements = code.match_indices("let (").filter(|(at, _)| is_packed(&code[at + "let ".len()..]));
    statements.map(|(at, _)| code[..at].matches('\n').count() + 1).collect()
}

/// Returns whether the text after a `let` takes apart a tuple that it has only just built. A pattern that can
/// fail doesn't count, because `else` or a block follows it instead of a semicolon.
fn is_packed(statement: &str) -> bool {
    let Some((_, value)) = after_parentheses(statement).and_then(|rest| rest.split_once('=')) else {
        return false;
    };
    after_parentheses(value.trim_start()).is_some_and(|rest| rest.starts_with(';'))
}

/// Returns the text after the parentheses that `text` starts with.
fn after_parentheses(text: &str) -> Option<&str> {
    let mut rest = text.strip_prefix('(')?;
    let mut depth = 1;
    while depth > 0 {
        let first = rest.chars().next()?;
        let length =
            if rest.starts_with("'('") || rest.starts_with("')'") { 3 } else { token(rest, first).0 };
        depth += i32::from(first == '(') - i32::from(first == ')');
        rest = &rest[length..];
    }
    Some(rest)
}
