//! The variants that the exercise *Is this variant safe?* asks about. A lab gets that exercise once it has
//! a safe variant. `UPDATE_GOLDEN=1` makes the tests search for the counterexamples.

use netsplit_kit::lab::Variants;

pub static VARIANTS: Variants =
    Variants { safe: &[], rules_off: &[], counterexamples: include_str!("counterexamples.txt") };
