//! Keyword search. Matches word prefixes in titles and in alternative terms, such as the names of real
//! systems that use a lab's protocol.

use std::cmp::Reverse;

/// An item in the search index.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchEntry {
    /// The item's title in every language being searched.
    pub title: String,
    /// Alternative search terms for the item.
    pub also: String,
    /// The title and keywords of the lab that the item belongs to, if any. Only [`answer`] looks at them.
    pub topic: String,
    pub is_lesson: bool,
}

/// Words that make a query a question, and say nothing about its subject.
const FILLER: &str = "a about an and are be can could do does for from happen happens how i if in is it my of on or \
    should the to we what when where which who why will with work works would you \
    bei das dem den der die ein eine funktioniert ich ist kann man mit passiert und von wann warum was wenn wie";
/// Words that share this many first letters count as forms of one word.
const STEM: usize = 5;

/// Normalises text for matching: converts it to lower case, strips umlauts and replaces non-alphanumeric
/// characters with spaces.
pub fn plain(text: &str) -> String {
    let letter = |letter: char| match letter {
        'ä' => 'a',
        'ö' => 'o',
        'ü' => 'u',
        letter if letter.is_alphanumeric() => letter,
        _ => ' ',
    };
    text.to_lowercase().chars().map(letter).collect()
}

/// Returns the indices of the entries that match `query`, best match first. Every query word must be a prefix
/// of a word in the entry's title or alternative terms. Titles that start with the query rank highest, and
/// ties keep their original order.
pub fn find(query: &str, all: &[SearchEntry]) -> Vec<usize> {
    let query = plain(query);
    let query = query.split_whitespace().collect::<Vec<_>>();
    if query.is_empty() {
        return Vec::new();
    }
    let has = |text: &str| {
        let words: Vec<&str> = text.split(' ').collect();
        query.iter().all(|part| words.iter().any(|word| word.starts_with(part)))
    };
    let rank = |sought: &SearchEntry| {
        let title = plain(&sought.title);
        let also = plain(&sought.also);
        match () {
            () if title.starts_with(&query.join(" ")) => Some(0),
            () if has(&title) => Some(1),
            () if has(&format!("{title} {also}")) => Some(2),
            () => None,
        }
    };
    let ranks: Vec<Option<u8>> = all.iter().map(rank).collect();
    let mut found: Vec<usize> = (0..all.len()).filter(|place| ranks[*place].is_some()).collect();
    found.sort_by_key(|place| ranks[*place]);
    found
}

/// Returns the indices of the entries that might answer a question, best first, or none if `query` isn't a question.
/// The best entry is followed by a lesson on its topic.
pub fn answer(query: &str, all: &[SearchEntry]) -> Vec<usize> {
    let text = plain(query);
    let is_filler = |word: &&str| FILLER.split(' ').any(|filler| filler == *word);
    let (filler, words): (Vec<&str>, Vec<&str>) = text.split_whitespace().partition(is_filler);
    if filler.is_empty() && !query.contains('?') {
        return Vec::new();
    }
    let scores = scores(&words, all);
    let best = scores.iter().copied().max().unwrap_or(0);
    let is_good = |place: &usize| scores[*place] > best / 2;
    let mut found: Vec<usize> = (0..all.len()).filter(is_good).collect();
    found.sort_by_key(|place| Reverse(scores[*place]));

    let Some(&first) = found.first() else { return found };
    let lessons =
        (0..all.len()).filter(|place| all[*place].is_lesson && all[*place].topic == all[first].topic);
    if let Some(lesson) = lessons.min_by_key(|place| Reverse(scores[*place]))
        && lesson != first
        && !all[first].topic.is_empty()
    {
        found.retain(|place| *place != lesson);
        found.insert(1, lesson);
    }
    found
}

/// Scores each entry by the words that it has. A rare word counts for more, and so does one in the title.
fn scores(words: &[&str], all: &[SearchEntry]) -> Vec<u32> {
    let texts =
        |entry: &SearchEntry| (plain(&entry.title), plain(&format!("{} {}", entry.also, entry.topic)));
    let texts: Vec<(String, String)> = all.iter().map(texts).collect();
    let mut scores = vec![0; all.len()];
    for word in words {
        let has = |text: &str| text.split_whitespace().any(|other| is_same_word(word, other));
        let weight = |(title, rest): &(String, String)| if has(title) { 3 } else { 2 * u32::from(has(rest)) };
        let weights: Vec<u32> = texts.iter().map(weight).collect();
        let count = weights.iter().filter(|weight| **weight > 0).count();
        let rarity = 1 + (all.len() / count.max(1)).max(1).ilog2();
        for (score, weight) in scores.iter_mut().zip(weights) {
            *score += weight * rarity;
        }
    }
    scores
}

fn is_same_word(one: &str, other: &str) -> bool {
    let shared = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    shared >= STEM || one.trim_end_matches('s') == other.trim_end_matches('s')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_finds_the_matching_scenario_and_then_its_lesson() {
        let entry = |title: &str, topic: &str, is_lesson| SearchEntry {
            title: title.into(),
            topic: topic.into(),
            is_lesson,
            ..SearchEntry::default()
        };
        let all = [
            entry("Leader election", "Raft etcd", true),
            entry("In-sync replicas", "Kafka", true),
            entry("The leader crashes", "Raft etcd", false),
            entry("acks=all with one replica left", "Kafka", false),
            entry("acks=1: acknowledged, then lost", "Kafka", false),
            entry("The leader crashes", "Kafka", false),
        ];
        assert_eq!(answer("what does kafka acks=1 lose?", &all)[..2], [4, 1]);
        assert_eq!(answer("What happens if an etcd leader crashed", &all)[..2], [2, 0]);
        assert_eq!(answer("kafka banana", &all), [0; 0], "keywords aren't a question");
        assert_eq!(answer("what is a banana?", &all), [0; 0]);
    }

    #[test]
    fn search_matches_word_prefixes_in_titles_and_synonyms() {
        let sought = |title: &str, also: &str| SearchEntry {
            title: title.into(),
            also: also.into(),
            ..SearchEntry::default()
        };
        let all = [
            sought("Quorum (N, R, W)", "dynamo cassandra"),
            sought("The leader dies", ""),
            sought("leader Anführer", "a server that decides"),
            sought("51 % attack", ""),
            sought("Überweisung", ""),
        ];
        assert_eq!(find("cassandra", &all), [0]);
        assert_eq!(find("LEADER", &all), [2, 1], "what begins so comes first");
        assert_eq!(find("dies lead", &all), [1]);
        assert_eq!(find("51 %", &all), [3]);
        assert_eq!(find("uber", &all), [4]);
        assert!(find(" ", &all).is_empty() && find("eader", &all).is_empty());
    }
}
