//! Spelling suggestions for mistyped names.

/// Returns the known name closest to `name`, provided that at most about a third of the letters differ.
pub fn nearest<'n>(name: &str, known: impl IntoIterator<Item = &'n str>) -> Option<&'n str> {
    let most = name.chars().count().max(3) / 3;
    let near = known.into_iter().map(|other| (distance(name, other), other));
    near.filter(|(distance, _)| *distance <= most)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, other)| other)
}

/// Returns the edit distance between two names, counting insertions, deletions and substitutions (Levenshtein
/// 1965).
fn distance(one: &str, other: &str) -> usize {
    let other: Vec<char> = other.chars().collect();
    // `row[i]` is the distance between the part of `one` read so far and the first `i` letters of `other`.
    let mut row: Vec<usize> = (0..=other.len()).collect();
    for (read, letter) in (1..).zip(one.chars()) {
        let mut before = std::mem::replace(&mut row[0], read);
        for (i, wanted) in other.iter().enumerate() {
            let exchanged = before + usize::from(letter != *wanted);
            before = row[i + 1];
            row[i + 1] = exchanged.min(before + 1).min(row[i] + 1);
        }
    }
    row[other.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn computes_the_edit_distance_in_both_directions() {
        for (one, other, apart) in [
            ("heel", "heal", 1),
            ("kil", "kill", 1),
            ("", "cut", 3),
            ("restrat", "restart", 2),
            ("hold", "hold", 0),
        ] {
            assert_eq!((distance(one, other), distance(other, one)), (apart, apart), "{one} {other}");
        }
    }

    #[test]
    fn only_a_similar_word_is_suggested() {
        let known = ["kill", "heal", "n1"];
        assert_eq!(nearest("heel", known), Some("heal"));
        assert_eq!(nearest("n9", known), Some("n1"));
        assert_eq!(nearest("jump", known), None);
    }
}
