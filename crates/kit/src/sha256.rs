//! SHA-256 of texts, so that whoever reads one can check its hash with `sha256sum`.

use serde::{Serialize, Serializer};
use sha2::{Digest, Sha256};
use std::fmt;

/// The SHA-256 of a text, in four parts: numbers are compared sooner than bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hash([u64; 4]);

impl Hash {
    /// The hash of a text.
    pub fn of(text: &str) -> Self {
        Hash::from_bytes(Sha256::digest(text.as_bytes()).into())
    }

    fn from_bytes(bytes: [u8; 32]) -> Self {
        let part = |place: usize| {
            bytes[8 * place..8 * place + 8].iter().fold(0, |all, byte| all << 8 | u64::from(*byte))
        };
        Hash([part(0), part(1), part(2), part(3)])
    }

    /// Its first eight digits as a number.
    pub fn first_digits(&self) -> u32 {
        (self.0[0] >> 32) as u32
    }

    /// Whether they are lower than this.
    pub fn begins_below(&self, limit: u32) -> bool {
        self.first_digits() < limit
    }

    /// Its first six digits.
    pub fn short(&self) -> String {
        format!("{:06x}", self.first_digits() >> 8)
    }
}

impl Serialize for Hash {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.map(u64::to_be_bytes).serialize(serializer)
    }
}

impl fmt::Display for Hash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|part| write!(f, "{part:016x}"))
    }
}

/// Many hashes of texts that begin alike and end in a number: what they have in common is hashed once.
pub struct NonceSearch(Sha256);

impl NonceSearch {
    /// What they begin with.
    pub fn new(begin: &str) -> Self {
        NonceSearch(Sha256::new_with_prefix(begin.as_bytes()))
    }

    /// The hash of the text that ends in this number.
    pub fn with(&self, number: u64) -> Hash {
        // The digits, from the last place of as many as the largest number has.
        let mut digits = [0; 20];
        let (mut first, mut rest) = (digits.len(), number);
        loop {
            first -= 1;
            digits[first] = b'0' + (rest % 10) as u8;
            rest /= 10;
            if rest == 0 {
                break;
            }
        }
        Hash::from_bytes(self.0.clone().chain_update(&digits[first..]).finalize().into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// FIPS 180-4's example, as `printf abc | sha256sum` prints it.
    #[test]
    fn it_is_what_sha256sum_says() {
        let known = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(Hash::of("abc").to_string(), known);
    }

    #[test]
    fn a_search_hashes_the_whole_text() {
        let search = NonceSearch::new("nonce=");
        for number in [0, 7, 10, 1_234_567, u64::MAX] {
            assert_eq!(search.with(number), Hash::of(&format!("nonce={number}")));
        }
    }
}
