//! What differs between the scripts in which people write their own captions and names.

/// The unit in which a letter's share of a word is given.
const WORD: usize = 30;

/// Returns a letter's share of a word, if its script puts no spaces between words.
fn share_of_word(letter: char) -> Option<usize> {
    match letter {
        // Thai, Lao, Tibetan, Burmese and Khmer
        '\u{e00}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' => Some(6),
        // Japanese syllables
        '\u{3040}'..='\u{30ff}' | '\u{ff66}'..='\u{ff9f}' => Some(10),
        // Chinese characters
        '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}' => Some(18),
        // Their punctuation
        '\u{3001}'..='\u{303f}' | '\u{ff01}'..='\u{ff0f}' | '\u{ff1a}'..='\u{ff20}' => Some(0),
        _ => None,
    }
}

/// Counts words, as a measure of reading time. In a script without spaces, the count is estimated from the letters.
pub fn word_count(text: &str) -> usize {
    let is_gap = |letter: char| letter.is_whitespace() || share_of_word(letter).is_some();
    let spaced = text.split(is_gap).filter(|word| !word.is_empty()).count();
    spaced + text.chars().filter_map(share_of_word).sum::<usize>().div_ceil(WORD)
}

/// Whether a letter fills a whole square, as in Chinese, Japanese and Korean.
pub fn is_wide(letter: char) -> bool {
    matches!(
        letter,
        '\u{2e80}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{ff01}'..='\u{ff60}' | '\u{20000}'..='\u{3ffff}'
    )
}

/// Whether most of a text's words run from right to left. In a tie, the last word decides. The first letter, which
/// browsers go by, often belongs to a name in another script.
pub fn is_right_to_left(text: &str) -> bool {
    let is_leftward = |letter: char| matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    let is_word = |word: &&str| word.contains(char::is_alphabetic) && !word.contains(char::is_numeric);
    let mut votes =
        text.split_whitespace().filter(is_word).map(|word| if word.contains(is_leftward) { 1 } else { -1 });
    2 * votes.clone().sum::<i32>() + votes.next_back().unwrap_or(0) > 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_has_about_as_many_words_in_every_script() {
        assert_eq!(word_count("When the leader stops, the other two servers elect a new leader."), 12);
        for sentence in [
            "リーダーが止まると、残りの二台のサーバーが新しいリーダーを選びます。",
            "领导者停止后，另外两台服务器会选出新的领导者。",
            "เมื่อผู้นำหยุดทำงาน เซิร์ฟเวอร์อีกสองเครื่องจะเลือกผู้นำคนใหม่",
        ] {
            assert!((10..=14).contains(&word_count(sentence)), "{}: {sentence}", word_count(sentence));
        }
        assert_eq!(word_count("领导者 停止 后"), word_count("领导者停止后"));
    }

    #[test]
    fn a_name_in_another_script_does_not_turn_a_sentence_round() {
        assert!(["Raft ينتخب قائدا جديدا.", "n1 מנצח.", "Tokyo يفوز."].map(is_right_to_left) == [true; 3]);
        assert!(["القاهرة wins.", "The leader is القاهرة.", "300", ""].map(is_right_to_left) == [false; 4]);
    }
}
