//! Tokenises source files and finds their string literals.

use netsplit_lab_folders::{is_for_tests, root};
use netsplit_lab_text::FileKind;
use proc_macro2::{TokenStream, TokenTree};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// The folders that contain translatable text.
const SPEAKING: &[&str] = &["crates", "src"];
/// The parts of those folders that are never translated.
const SILENT: &[&str] =
    &["crates/harness", "crates/lab-folders", "crates/lab-text", "crates/text", "crates/catalogue/build.rs"];

#[derive(Debug)]
pub struct Source {
    /// The file's path, relative to the workspace root.
    pub path: String,
    pub code: String,
    /// The file's tokens, excluding test code. A lab's text file has none.
    pub tokens: Vec<TokenTree>,
}

/// A string literal, or a piece of a lab's text file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Literal {
    /// The unescaped value.
    pub text: String,
    /// The literal's byte range in the file, including any quotation marks.
    pub range: Range<usize>,
    /// Whether the literal is also a label's id. If so, rewording keeps the literal and adds the new text
    /// after it.
    pub is_id: bool,
}

/// Returns every Rust file that can contain translatable text, and the labs' text files, sorted by path.
pub fn sources() -> Vec<Source> {
    source_texts().into_iter().map(|(path, code)| Source::new(path, code)).collect()
}

/// Returns the path and the code of each of the [`sources`], without the slow step of tokenising them.
pub fn source_texts() -> Vec<(String, String)> {
    let mut files: Vec<PathBuf> =
        SPEAKING.iter().flat_map(|folder| rust_files(&root().join(folder))).collect();
    files.extend(netsplit_lab_text::all_files());
    files.sort();
    files
        .into_iter()
        .filter(|file| !SILENT.iter().any(|silent| file.starts_with(root().join(silent))))
        .map(|file| read(&file))
        .collect()
}

/// Returns a file's path within the project, and its text.
pub(crate) fn read(file: &Path) -> (String, String) {
    let path = project_path(file);
    let code = fs::read_to_string(file).unwrap_or_else(|why| panic!("{path}: {why}"));
    (path, code)
}

/// Returns a file's path relative to the workspace root. The catalogues name files with slashes, even on Windows.
fn project_path(file: &Path) -> String {
    file.strip_prefix(root()).expect("it is the project's").to_string_lossy().replace('\\', "/")
}

impl Source {
    /// Tokenises a file's code.
    ///
    /// # Panics
    /// Panics if the code can't be tokenised as Rust.
    pub fn new(path: String, code: String) -> Self {
        if FileKind::of(&path).is_some() {
            return Source { path, code, tokens: Vec::new() };
        }
        let tokens: TokenStream = code.parse().unwrap_or_else(|why| panic!("{path}: {why}"));
        Source { path, tokens: without_tests(tokens.into_iter().collect()), code }
    }

    pub fn is_rust(&self) -> bool {
        FileKind::of(&self.path).is_none()
    }
}

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let paths = WalkDir::new(folder).into_iter().flatten().map(DirEntry::into_path);
    paths.filter(|path| path.extension().is_some_and(|end| end == "rs") && !is_for_tests(path)).collect()
}

/// Removes the items marked `#[cfg(test)]`.
fn without_tests(tokens: Vec<TokenTree>) -> Vec<TokenTree> {
    let mut kept = Vec::new();
    let mut rest = tokens.into_iter();
    while let Some(token) = rest.next() {
        if matches!(&token, TokenTree::Group(group) if group.to_string().replace(' ', "") == "[cfg(test)]") {
            // The item ends with its braces, or with a semicolon.
            for skipped in rest.by_ref() {
                match skipped {
                    TokenTree::Group(group) if group.delimiter() == proc_macro2::Delimiter::Brace => break,
                    TokenTree::Punct(mark) if mark.as_char() == ';' => break,
                    _ => {}
                }
            }
        } else {
            kept.push(token);
        }
    }
    kept
}

/// Returns the tokens inside `token` if it is a bracketed group.
pub fn inside(token: Option<&TokenTree>) -> Option<Vec<TokenTree>> {
    match token? {
        TokenTree::Group(group) => Some(group.stream().into_iter().collect()),
        _ => None,
    }
}

/// Returns the token as a string literal, if it is one.
pub fn text(token: Option<&TokenTree>) -> Option<Literal> {
    let TokenTree::Literal(literal) = token? else { return None };
    let string = syn::parse_str::<syn::LitStr>(&literal.to_string()).ok()?;
    Some(Literal { text: string.value(), range: literal.span().byte_range(), is_id: false })
}

/// Returns whether the token is the identifier or punctuation character `word`.
pub fn is(token: Option<&TokenTree>, word: &str) -> bool {
    match token {
        Some(TokenTree::Ident(name)) => name == word,
        Some(TokenTree::Punct(mark)) => word.len() == 1 && word.starts_with(mark.as_char()),
        _ => false,
    }
}

/// Returns the token's name if it is an identifier.
pub fn name(token: Option<&TokenTree>) -> Option<String> {
    match token? {
        TokenTree::Ident(name) => Some(name.to_string()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_from_windows_gets_slashes() {
        assert_eq!(project_path(&root().join(r"crates/labs\time\src")), "crates/labs/time/src");
    }
}
