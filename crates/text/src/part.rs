//! A part of a catalogue as bytes, in which messages are found as they stand: nothing is decoded, nothing copied.
//!
//! First come numbers of four bytes, the lowest first: how many messages there are, their keys in order, and where the
//! texts of each begin. Then come the texts; between those for different numbers of things stands a `\0`.

use std::collections::BTreeMap;

/// A number as it is written.
type Number = [u8; 4];

fn number(written: Number) -> usize {
    u32::from_le_bytes(written) as usize
}

/// Writes a part, of messages by their keys, each with its text, or one for each grammatical number.
pub fn write_part(messages: &BTreeMap<u32, Vec<String>>) -> Vec<u8> {
    let (mut begins, mut all) = (Vec::new(), String::new());
    for texts in messages.values() {
        begins.push(all.len() as u32);
        all.push_str(&texts.join("\0"));
    }
    let numbers = [messages.len() as u32].into_iter().chain(messages.keys().copied()).chain(begins);
    numbers.flat_map(u32::to_le_bytes).chain(all.into_bytes()).collect()
}

/// A part that can be looked up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    keys: &'static [Number],
    begins: &'static [Number],
    texts: &'static str,
}

impl Part {
    /// The part that these bytes are, if they are one.
    pub fn read(bytes: &'static [u8]) -> Option<Self> {
        let (count, rest) = bytes.split_first_chunk()?;
        let count = number(*count);
        let (keys, rest) = numbers(rest, count)?;
        let (begins, texts) = numbers(rest, count)?;
        Some(Part { keys, begins, texts: std::str::from_utf8(texts).ok()? })
    }

    /// The text of a message for a grammatical number; its first one where there are fewer.
    pub fn find(&self, key: u32, form: usize) -> Option<&'static str> {
        let place = self.keys.binary_search_by_key(&key, |key| u32::from_le_bytes(*key)).ok()?;
        let begin = |place: usize| self.begins.get(place).map_or(self.texts.len(), |begin| number(*begin));
        let texts = self.texts.get(begin(place)..begin(place + 1))?;
        texts.split('\0').nth(form).or_else(|| texts.split('\0').next())
    }
}

/// So many numbers, and what stands behind them.
fn numbers(bytes: &'static [u8], count: usize) -> Option<(&'static [Number], &'static [u8])> {
    let (numbers, rest) = bytes.split_at_checked(count.checked_mul(size_of::<Number>())?)?;
    Some((numbers.as_chunks().0, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_found_again() {
        let texts = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
        let messages = BTreeMap::from([
            (u32::MAX, texts(&["Größe"])),
            (7, texts(&["{n} Ereignis", "{n} Ereignisse"])),
            (300, texts(&["Äpfel"])),
        ]);
        let written: &'static [u8] = write_part(&messages).leak();
        let part = Part::read(written).expect("it was written so");
        let found = [7, 300, u32::MAX].map(|key| part.find(key, 0));
        assert_eq!(found, ["{n} Ereignis", "Äpfel", "Größe"].map(Some));
        assert_eq!([1, 2].map(|form| part.find(7, form)), [Some("{n} Ereignisse"), Some("{n} Ereignis")]);
        assert!([0, 8, 301].iter().all(|key| part.find(*key, 0).is_none()));
        // What is cut off is no part, or lacks texts.
        for end in 0..written.len() {
            let cut = Part::read(&written[..end]);
            assert!(cut.is_none_or(|cut| cut.find(u32::MAX, 0) != Some("Größe")), "{end}");
        }
        let empty = Part::read(write_part(&BTreeMap::new()).leak()).expect("it was written so");
        assert!(empty.find(0, 0).is_none());
    }
}
