//! Proposal numbers, as used in Paxos.

use netsplit_sim::{Epoch, NodeId};
use netsplit_text::msg;

/// Returns this proposer's next number above `highest`. Proposers draw from disjoint sets, so no two
/// proposals ever share a number (Lamport 2001, §2.5). With two proposers, for example, the first uses the
/// odd numbers.
pub fn next(highest: u64, me: NodeId, proposers: u64) -> u64 {
    let mine = u64::from(me.0) + 1;
    let round = (highest + proposers - mine) / proposers;
    round * proposers + mine
}

/// Wraps a proposal number in an `Epoch` for display.
pub fn number(n: u64) -> Epoch {
    Epoch { word: msg!("number"), mark: "#", number: n }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_proposers_have_a_number_in_common() {
        let numbers = |me| [0, 1, 2, 3, 4, 5, 6, 7].map(|highest| next(highest, NodeId(me), 3));
        assert_eq!(numbers(0), [1, 4, 4, 4, 7, 7, 7, 10]);
        assert_eq!(numbers(1), [2, 2, 5, 5, 5, 8, 8, 8]);
        assert_eq!(numbers(2), [3, 3, 3, 6, 6, 6, 9, 9]);
    }
}
