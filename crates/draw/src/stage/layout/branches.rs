//! Gives each branch of a block tree a row, both on the stage and in the panel.

use netsplit_sim::{BlockBranchStatus, BlockTreeNode};

/// Returns the row of each block, counted from the top.
pub fn rows(nodes: &[BlockTreeNode]) -> Vec<usize> {
    // Assign each block to a branch, and record each branch's first and last level. Branch 0 is the main
    // chain.
    let mut branches: Vec<(u64, u64)> = vec![(0, u64::MAX)];
    // The end of the top row. A block that extends it is no fork, even if few nodes have seen it yet.
    let mut top = nodes.iter().rposition(|node| node.status == BlockBranchStatus::Main);
    let mut on: Vec<usize> = Vec::with_capacity(nodes.len());
    for (nth, node) in nodes.iter().enumerate() {
        let parent = node.parent.map(|parent| parent as usize);
        let goes_on = parent
            .map(|parent| (on[parent], nodes[parent].level))
            .filter(|(branch, level)| *branch > 0 && branches[*branch].1 == *level);
        on.push(match goes_on {
            _ if node.status == BlockBranchStatus::Main => 0,
            _ if node.status == BlockBranchStatus::Side && parent.is_some() && parent == top => {
                top = Some(nth);
                0
            }
            Some((branch, _)) => {
                branches[branch].1 = node.level;
                branch
            }
            None => {
                branches.push((node.level, node.level));
                branches.len() - 1
            }
        });
    }
    // Put each branch in the first row where it fits with a gap before it.
    let mut taken: Vec<Vec<(u64, u64)>> = vec![vec![branches[0]]];
    let mut row_of = vec![0];
    for (first, last) in branches.iter().skip(1) {
        let is_free = |row: &Vec<(u64, u64)>| {
            row.iter().all(|(from, to)| *last < *from || first.saturating_sub(1) > *to)
        };
        let row = taken.iter().position(is_free).unwrap_or(taken.len());
        if row == taken.len() {
            taken.push(Vec::new());
        }
        taken[row].push((*first, *last));
        row_of.push(row);
    }
    on.into_iter().map(|branch| row_of[branch]).collect()
}
