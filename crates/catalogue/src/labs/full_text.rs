//! Searches the text of the chapters, in the index that `xtask/src/chapter_html.rs` writes.

use super::find::plain;
use std::cmp::Reverse;

/// The number of words that a snippet has before the match, and in total.
const SNIPPET_WORDS: (usize, usize) = (4, 24);

pub struct Section {
    /// The address, relative to Netsplit's page.
    pub address: String,
    /// The chapter's title, followed by the section's heading.
    pub title: String,
    text: String,
    title_words: String,
    text_words: String,
}

/// Normalises text and puts one space before each word, so that a search for such text matches only at the
/// start of a word.
fn words(text: &str) -> String {
    plain(text).split_whitespace().flat_map(|word| [" ", word]).collect()
}

fn each_word(phrase: &str) -> Vec<String> {
    phrase.split_whitespace().map(words).collect()
}

/// Reads an index, which has a line for each section: its address, title and text, separated by tabs.
pub fn read(index: &str) -> Vec<Section> {
    let section = |line: &str| {
        let mut fields = line.split('\t').map(str::to_owned);
        let address = fields.next()?;
        let title = fields.next()?;
        let text = fields.next()?;
        Some(Section { title_words: words(&title), text_words: words(&text), address, title, text })
    };
    index.lines().filter_map(section).collect()
}

/// Returns the sections that have every word of the query. Matches in the title come first, followed by the
/// sections that have the whole phrase most often.
pub fn find<'a>(query: &str, sections: &'a [Section]) -> Vec<&'a Section> {
    let phrase = words(query);
    let sought = each_word(&phrase);
    let has_all = |it: &&Section| {
        !sought.is_empty()
            && sought.iter().all(|word| it.title_words.contains(word) || it.text_words.contains(word))
    };
    let mut found: Vec<&Section> = sections.iter().filter(has_all).collect();
    found.sort_by_cached_key(|it| {
        let is_in_title = sought.iter().all(|word| it.title_words.contains(word));
        Reverse(if is_in_title { usize::MAX } else { it.text_words.matches(&phrase).count() })
    });
    found
}

impl Section {
    /// Returns the text around the query, or around its longest word, or else the start of the section.
    pub fn snippet(&self, query: &str) -> String {
        let phrase = words(query);
        let longest = || {
            let present = each_word(&phrase).into_iter().filter(|word| self.text_words.contains(word));
            self.text_words.find(&present.max_by_key(String::len)?)
        };
        let at = self.text_words.find(&phrase).or_else(longest).unwrap_or(0);
        let written: Vec<&str> = self.text.split_whitespace().collect();
        let mut passed = 0;
        let matched = written.iter().position(|word| {
            passed += words(word).len();
            passed > at
        });
        let start = matched.unwrap_or(0).saturating_sub(SNIPPET_WORDS.0);
        let end = written.len().min(start + SNIPPET_WORDS.1);
        let ellipsis = |is_cut| if is_cut { "…" } else { "" };
        [ellipsis(start > 0), &written[start..end].join(" "), ellipsis(end < written.len())].concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn titles_rank_above_phrases_and_phrases_above_scattered_words() {
        let sections = read(
            "a\tA\tA vote can split.\nb\tB\tFor €5, a two-phase run ends in a split vote.\nc\tSplit votes\tThey happen.",
        );
        let found = |query| find(query, &sections).iter().map(|it| &*it.address).collect::<String>();
        assert_eq!(["Split vot", "plit", " "].map(found), ["cba", "", ""]);
        assert_eq!(sections[1].snippet("split vote"), "…run ends in a split vote.");
    }
}
