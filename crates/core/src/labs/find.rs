//! Finding something by what people call it: a lab by a system that has it in it, a word of the field by its beginning.

/// Something that can be looked for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchEntry {
    /// What it is called, in all languages that count.
    pub title: String,
    /// Other words for it.
    pub also: String,
}

/// A text as it is compared: without capitals, umlauts as their letters, anything else than letters and digits as a space.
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

/// The places of what is meant by a query, the best first: all of its words begin words of a title, or of the other words. A
/// title that begins with the query comes first, then the order of the list.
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
        let (title, also) = (plain(&sought.title), plain(&sought.also));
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
    fn what_people_call_it_is_found() {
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
