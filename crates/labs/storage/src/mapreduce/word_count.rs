//! The map and reduce functions for counting words (§2.1), which a user of MapReduce would write, and the
//! partitioning and grouping that the library does between them.

use netsplit_sim::{SortedMap, scramble_bits};
use serde::Serialize;
use std::cmp::Reverse;

/// Key/value pairs, such as `(the, 1) (the, 1)` before combining and `(the, 2)` afterwards.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Counts(pub Vec<(String, u32)>);

impl Counts {
    /// Formats each pair as text, such as `(the, 1)`.
    pub fn texts(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(word, count)| format!("({word}, {count})"))
    }

    /// Formats each key with its values, such as `(the, [1, 1])`, most frequent key first.
    pub fn grouped_texts(&self) -> impl Iterator<Item = String> {
        let mut groups: Vec<_> = group(self).into_iter().collect();
        groups.sort_by_key(|(_, counts)| Reverse(counts.iter().sum::<u32>()));
        groups.into_iter().map(|(word, counts)| match counts.split_at_checked(VALUES_SHOWN) {
            Some((first, [_, ..])) => format!("({word}, {}, …])", format!("{first:?}").trim_end_matches(']')),
            _ => format!("({word}, {counts:?})"),
        })
    }

    #[must_use]
    pub fn most_frequent_first(mut self) -> Self {
        self.0.sort_by(|(word, count), (other, other_count)| {
            other_count.cmp(count).then_with(|| word.cmp(other))
        });
        self
    }
}

/// The maximum number of values shown per key.
const VALUES_SHOWN: usize = 4;
/// How many characters fit beside a node or a message.
const WIDTH: usize = 26;

/// Joins as many of `texts` as fit beside a node, but always at least one.
pub fn abridged(mut texts: impl Iterator<Item = String>) -> String {
    let mut line = texts.next().unwrap_or_default();
    for text in texts {
        if line.chars().count() + text.chars().count() >= WIDTH {
            return line + " …";
        }
        line = line + " " + &text;
    }
    line
}

/// Splits `text` into lower-case words without punctuation. A single mark between two letters or digits is part of its
/// word, as in `it's`, `e-bike`, `3.5` and `shop/cart`.
pub fn words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    let is_part = |letter: char| letter.is_alphanumeric() || "'’-_./@:".contains(letter);
    for piece in text.split(|letter: char| !is_part(letter)).flat_map(|piece| piece.split("--")) {
        words.extend(
            piece.split("..").map(|word| word.trim_matches(|it: char| !it.is_alphanumeric()).to_lowercase()),
        );
    }
    words.retain(|word: &String| !word.is_empty());
    words
}

/// The map function: emits a count of 1 for each word.
pub fn map(split: &[String]) -> Counts {
    Counts(split.iter().map(|word| (word.clone(), 1)).collect())
}

/// Groups pairs by key, so that each key has a list of values (§3.1, step 5).
pub fn group(pairs: &Counts) -> SortedMap<String, Vec<u32>> {
    let mut groups: SortedMap<String, Vec<u32>> = SortedMap::default();
    for (word, count) in &pairs.0 {
        groups.get_or_insert_default(word.clone()).push(*count);
    }
    groups
}

/// The reduce function: adds up the counts of each word. It also serves as the combiner, which runs on the
/// mapper (§4.3).
pub fn reduce(pairs: &Counts) -> Counts {
    Counts(group(pairs).into_iter().map(|(word, counts)| (word, counts.iter().sum())).collect())
}

/// Returns the reduce task for a word. The result depends only on the word's hash, so all workers agree on
/// it.
pub fn partition(word: &str, parts: u64) -> u32 {
    let hash = word.bytes().fold(0, |hash, byte| scramble_bits(hash ^ u64::from(byte)));
    (hash % parts.max(1)) as u32
}
