//! Topics and products that people ask about, and that no lab covers.
//!
//! Some lab usually mentions them in passing, so counting words can't tell that they are missing.

use super::query::Query;
use super::vocabulary::{Vocabulary, plain};
use crate::labs::NOT_MODELLED;
use netsplit_text::t;

/// Each line has a topic's names in English and German, between commas, and then the closest labs.
const TOPICS: &str = include_str!("gaps.txt");

/// Products whose parts the labs explain, each with the id of its page in [`crate::labs::systems`]. No single lab
/// behaves as they do.
const ONLY_DESCRIBED: [(&str, &str); 3] =
    [("CockroachDB", "cockroachdb"), ("Consul", "consul"), ("DynamoDB", "dynamodb")];

pub struct Gap {
    pub name: &'static str,
    is_product: bool,
    /// The addresses of the pages that come closest.
    pub closest: Vec<String>,
}

impl Gap {
    pub fn admission(&self) -> String {
        if self.is_product {
            t!("Netsplit doesn't model {product}.", product = self.name)
        } else {
            t!("Netsplit has no lab on “{topic}”.", topic = self.name)
        }
    }
}

pub fn in_query(query: &Query, vocabulary: &Vocabulary) -> Option<Gap> {
    let roots: Vec<String> = query.text.iter().map(|word| vocabulary.root(word)).collect();
    let is_mentioned = |name: &str| {
        let name = plain(name);
        // Comparing first letters spares most names the stemmer.
        let words: Vec<&str> = name.split_whitespace().collect();
        let is_same =
            |(word, root): (&&str, &String)| word.get(..1) == root.get(..1) && vocabulary.root(word) == *root;
        roots.windows(words.len().max(1)).any(|window| words.iter().zip(window).all(is_same))
    };
    let product = |name, href| Gap { name, is_product: true, closest: vec![href] };
    let modelled_loosely = NOT_MODELLED.into_iter().map(|(name, lab)| product(name, format!("#/{lab}")));
    let described = ONLY_DESCRIBED.into_iter().map(|(name, id)| product(name, format!("#/systems/{id}")));
    modelled_loosely.chain(described).chain(topics()).find(|gap| is_mentioned(gap.name))
}

/// Returns a gap for each name of each topic.
fn topics() -> impl Iterator<Item = Gap> {
    let lines = TOPICS.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.flat_map(|line| {
        let (names, labs) = line.split_once(':').unwrap_or((line, ""));
        names.split(", ").map(|name| {
            let closest = labs.split_whitespace().map(|lab| format!("#/{lab}")).collect();
            Gap { name, is_product: false, closest }
        })
    })
}

#[cfg(test)]
mod tests {
    use super::topics;
    use crate::labs::cards;

    #[test]
    fn the_closest_labs_exist() {
        for href in topics().flat_map(|gap| gap.closest) {
            assert!(cards().any(|card| href == format!("#/{}", card.id)), "{href}");
        }
    }
}
