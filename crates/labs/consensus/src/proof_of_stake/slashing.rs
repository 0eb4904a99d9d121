//! The two commandments (§2, Figure 2). A validator must not cast two different votes for the same target
//! height, or two votes such that the span of one lies strictly within the span of the other. Two conflicting
//! checkpoints can't both be finalized unless validators with a third of the deposits break a commandment.

use super::{Block, Context, Evidence, Vote, story};
use netsplit_sim::{narrate, ran};

/// Returns whether two votes prove that their validator has broken a commandment.
pub fn is_slashable(one: &Vote, other: &Vote) -> bool {
    one.by == other.by
        && one != other
        && (one.target_height == other.target_height || surrounds(one, other) || surrounds(other, one))
}

fn surrounds(outer: &Vote, inner: &Vote) -> bool {
    outer.source_height < inner.source_height && inner.target_height < outer.target_height
}

/// Compares a new vote with the known ones, and keeps any pair that breaks a commandment as evidence. A
/// validator never collects evidence against itself.
pub fn collect_evidence(vote: Vote, cx: &mut Context) {
    if !cx.config.slashing || vote.by == cx.me || cx.disk.evidence.contains(&vote.by) {
        return;
    }
    let rival = cx.disk.votes.cast_by(vote.by).copied().find(|other| is_slashable(&vote, other));
    let Some(other) = rival else { return };
    cx.disk.evidence.insert(vote.by, Evidence(other, vote));
    if vote.target_height == other.target_height {
        ran!(cx, "double-vote", vote.target_height => story::DOUBLE_VOTE, vote.by, vote.target_height);
    } else {
        let (outer, inner) = if surrounds(&vote, &other) { (vote, other) } else { (other, vote) };
        let from = outer.source_height;
        let to = outer.target_height;
        ran!(cx, "surround-vote");
        narrate!(cx, story::SURROUND_VOTE, vote.by, from, to, inner.source_height, inner.target_height);
    }
}

/// Adds the proposer's evidence to its new block, which slashes each culprit's whole stake (§2).
pub fn slash(block: &mut Block, cx: &mut Context) {
    for (culprit, evidence) in cx.disk.evidence.clone() {
        let stake = block.stake(culprit, cx.config);
        if stake > 0 {
            ran!(cx, "slash", culprit);
            block.evidence.push(evidence);
            *block.penalties.get_or_insert_default(culprit) += stake;
            narrate!(cx, story::SLASHES, culprit, block.height);
        }
    }
}
