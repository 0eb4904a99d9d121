//! The story, and the roles at which the search aims its faults.

use crate::Server;
use crate::peer::Batch;
use crate::store::Store;
use netsplit_harness::prelude::*;
use netsplit_harness::sim::{Epoch, Glyph, GlyphShape, Label, NodeContext, Tone};
use raft::StateRole;

story! {
    BOOTS "raft-rs.boots" "{0} finds term {1} and a log of length {2} on its disk.";
    VOTES "raft-rs.votes" "{0} votes for n{1} in term {2}.";
    LEADS "raft-rs.leads" "{0} becomes the leader of term {1}.";
    APPENDS "raft-rs.appends" "{0} has entry {1} in memory.";
    PERSISTS "raft-rs.persists" "{0} has persisted term {1} and a log of length {2}.";
    COMMITS "raft-rs.commits" "{0} commits its log up to entry {1}.";
    PANICS "raft-rs.panics" "{0} panics: {1}";
}

pub fn narrate_changes(before: &Server, batch: &Batch, cx: &mut Context<Server>) {
    if batch.role == StateRole::Leader && before.role != StateRole::Leader {
        narrate!(cx, LEADS, before.store.term);
    }
    if let Some(entry) = batch.entries.last() {
        narrate!(cx, APPENDS, entry.index);
    }
    let Some(state) = &batch.hard_state else { return };
    if state.vote != raft::INVALID_ID && (state.term, state.vote) != (before.store.term, before.store.vote) {
        narrate!(cx, VOTES, state.vote, state.term);
    }
    if state.commit > before.store.commit {
        narrate!(cx, COMMITS, state.commit);
    }
}

pub fn narrate_write(new: &Store, cx: &mut Context<Server>) {
    if (new.term, new.log.last()) != (cx.disk.term, cx.disk.log.last()) {
        narrate!(cx, PERSISTS, new.term, new.log.len() as u64);
    }
}

impl ProtocolView for Server {
    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match node.state.map_or_default(|server| server.role) {
            StateRole::Follower => ("follower", GlyphShape::Plain, Tone::Follow),
            StateRole::PreCandidate => ("pre-candidate", GlyphShape::Hand, Tone::Candidate),
            StateRole::Candidate => ("candidate", GlyphShape::Hand, Tone::Candidate),
            StateRole::Leader => ("leader", GlyphShape::Crown, Tone::Lead),
        };
        let number = node.state.map_or(node.disk, |server| &server.store).term;
        Glyph {
            role: Label::untranslated(role),
            shape,
            tone,
            epoch: Some(Epoch { word: "term", mark: "T", number }),
        }
    }
}
