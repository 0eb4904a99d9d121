//! Berenson et al. 1995, Table 4: which phenomena each isolation level allows. `experiments` reproduces the
//! table by running random transactions.

use crate::acid::{Level, Phenomenon};
use netsplit_kit::experiment::Possibility;

const NOT: Possibility = Possibility::No;
const SOME: Possibility = Possibility::Sometimes;
const POSS: Possibility = Possibility::Yes;

/// A row for each of [`Level::ALL`], with a cell for each of [`Phenomenon::ALL`].
pub const PUBLISHED: [[Possibility; Phenomenon::ALL.len()]; Level::ALL.len()] = [
    [NOT, POSS, POSS, POSS, POSS, POSS, POSS, POSS],
    [NOT, NOT, POSS, POSS, POSS, POSS, POSS, POSS],
    [NOT, NOT, NOT, SOME, SOME, POSS, POSS, SOME],
    [NOT, NOT, NOT, NOT, NOT, POSS, NOT, NOT],
    [NOT, NOT, NOT, NOT, NOT, SOME, NOT, POSS],
    [NOT, NOT, NOT, NOT, NOT, NOT, NOT, NOT],
];
