//! Keyword search. Matches word prefixes in titles and in alternative terms, such as the names of real
//! systems that use a lab's protocol.

/// An item in the search index.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchEntry {
    /// The item's title in every language being searched.
    pub title: String,
    /// Alternative search terms for the item.
    pub also: String,
}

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn search_matches_word_prefixes_in_titles_and_synonyms() {
        let sought = |title: &str, also: &str| SearchEntry { title: title.into(), also: also.into() };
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
