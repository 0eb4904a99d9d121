//! The binary format of a catalogue part. Messages are looked up in place, without decoding or copying.
//!
//! The header consists of little-endian 32-bit integers: the number of messages, their keys in ascending
//! order, and the offset of each message's text. The text of each message follows, with a `\0` between plural
//! forms.

use std::collections::BTreeMap;

/// A little-endian 32-bit integer.
type Number = [u8; 4];

fn number(written: Number) -> usize {
    u32::from_le_bytes(written) as usize
}

/// Encodes a catalogue part. `messages` maps each key to its translation, with one string per plural form.
pub fn write_part(messages: &BTreeMap<u32, Vec<String>>) -> Vec<u8> {
    let mut begins = Vec::new();
    let mut all = String::new();
    for texts in messages.values() {
        begins.push(all.len() as u32);
        all.push_str(&texts.join("\0"));
    }
    let numbers = [messages.len() as u32].into_iter().chain(messages.keys().copied()).chain(begins);
    numbers.flat_map(u32::to_le_bytes).chain(all.into_bytes()).collect()
}

/// A zero-copy view of an encoded catalogue part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    keys: &'static [Number],
    begins: &'static [Number],
    texts: &'static str,
}

impl Part {
    /// Parses an encoded part, or returns `None` if the bytes are malformed.
    pub fn read(bytes: &'static [u8]) -> Option<Self> {
        let (count, rest) = bytes.split_first_chunk()?;
        let count = number(*count);
        let (keys, rest) = numbers(rest, count)?;
        let (begins, texts) = numbers(rest, count)?;
        Some(Part { keys, begins, texts: std::str::from_utf8(texts).ok()? })
    }

    /// Returns the given plural form of a message, falling back to the first form if the message has too few
    /// forms.
    pub fn find(&self, key: u32, form: usize) -> Option<&'static str> {
        let place = self.keys.binary_search_by_key(&key, |key| u32::from_le_bytes(*key)).ok()?;
        let begin = |place: usize| self.begins.get(place).map_or(self.texts.len(), |begin| number(*begin));
        let texts = self.texts.get(begin(place)..begin(place + 1))?;
        texts.split('\0').nth(form).or_else(|| texts.split('\0').next())
    }
}

/// Splits `bytes` into `count` leading integers and the remaining bytes.
fn numbers(bytes: &'static [u8], count: usize) -> Option<(&'static [Number], &'static [u8])> {
    let (numbers, rest) = bytes.split_at_checked(count.checked_mul(size_of::<Number>())?)?;
    Some((numbers.as_chunks().0, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_catalogue_part_round_trips_and_truncation_causes_no_panic() {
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
        // A truncated part either fails to parse or is missing text.
        for end in 0..written.len() {
            let cut = Part::read(&written[..end]);
            assert!(cut.is_none_or(|cut| cut.find(u32::MAX, 0) != Some("Größe")), "{end}");
        }
        let empty = Part::read(write_part(&BTreeMap::new()).leak()).expect("it was written so");
        assert!(empty.find(0, 0).is_none());
    }
}
