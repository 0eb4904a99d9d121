//! SHA-256 hashes of text, which a reader can verify with `sha256sum`.

use serde::{Serialize, Serializer};
use sha2::{Digest, Sha256};
use std::fmt;

/// A SHA-256 hash, stored as four words because words are faster to compare than bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hash([u64; 4]);

impl Hash {
    /// Hashes the UTF-8 bytes of `text`.
    pub fn of(text: &str) -> Self {
        Hash::from_bytes(Sha256::digest(text.as_bytes()).into())
    }

    fn from_bytes(bytes: [u8; 32]) -> Self {
        let part = |place: usize| {
            bytes[8 * place..8 * place + 8].iter().fold(0, |all, byte| all << 8 | u64::from(*byte))
        };
        Hash([part(0), part(1), part(2), part(3)])
    }

    /// Returns the first eight hex digits as a number.
    pub fn first_digits(&self) -> u32 {
        (self.0[0] >> 32) as u32
    }

    /// Returns whether the first eight hex digits, read as a number, are below `limit`.
    pub fn begins_below(&self, limit: u32) -> bool {
        self.first_digits() < limit
    }

    /// Returns the first six hex digits.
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

/// Hashes many strings that consist of a common prefix followed by a number. The prefix is hashed only once.
pub struct NonceSearch(Sha256);

impl NonceSearch {
    /// Starts a search with `begin` as the common prefix.
    pub fn new(begin: &str) -> Self {
        NonceSearch(Sha256::new_with_prefix(begin.as_bytes()))
    }

    /// Returns the hash of the prefix followed by `number` in decimal.
    pub fn with(&self, number: u64) -> Hash {
        // Write the digits right to left into a buffer that is large enough for any `u64`.
        let mut digits = [0; 20];
        let mut first = digits.len();
        let mut rest = number;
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
    fn the_hash_of_abc_matches_the_fips_example() {
        let known = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(Hash::of("abc").to_string(), known);
    }

    #[test]
    fn a_nonce_search_hashes_the_prefix_followed_by_the_nonce() {
        let search = NonceSearch::new("nonce=");
        for number in [0, 7, 10, 1_234_567, u64::MAX] {
            assert_eq!(search.with(number), Hash::of(&format!("nonce={number}")));
        }
    }
}
