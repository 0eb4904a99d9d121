//! Saves the branches that a link leaves out, for a reader who comes back to the run.

use super::{Branch, Setup, Timeline};
use crate::scenario::{Scenario, payload};
use netsplit_sim::When;
use serde::{Deserialize, Serialize};

/// The first byte of the saved text.
const FORMAT: u8 = 1;

#[derive(Serialize, Deserialize)]
struct SavedBranch {
    /// The link's payload, or `None` for the current branch.
    run: Option<String>,
    name: String,
    parent: Option<(usize, When)>,
    returns_to: Option<usize>,
    recording_end: When,
    has_work: bool,
}

/// Returns the text from which [`restore_branches`] restores the other branches, if there are any.
pub fn save_branches(timeline: &Timeline) -> Option<String> {
    let save = |(index, branch): (usize, &Branch)| SavedBranch {
        run: (index != timeline.branches.current_index())
            .then(|| payload::encode(&Scenario { shown: branch.cursor, ..branch.scenario() }, None)),
        name: branch.name.clone(),
        parent: branch.parent,
        returns_to: branch.returns_to,
        recording_end: branch.recording_end,
        has_work: branch.work.is_some(),
    };
    let all = Some(timeline.branches.all()).filter(|all| all.len() > 1)?;
    let saved: Vec<SavedBranch> = all.iter().enumerate().map(save).collect();
    Some(payload::encode_with_checksum([vec![FORMAT], postcard::to_vec(&saved).ok()?].concat()))
}

/// Puts the saved branches around the only one, which was opened from the link to the same run. They are
/// computed when the reader turns to them. Changes nothing and returns `None` if the text doesn't fit.
pub fn restore_branches(timeline: &mut Timeline, text: &str) -> Option<()> {
    let bytes = payload::decode_checked(text).ok().filter(|_| timeline.branches.all().len() == 1)?;
    let saved: Vec<SavedBranch> = postcard::from_bytes(&bytes[1..]).ok()?;
    let place = saved.iter().position(|branch| branch.run.is_none())?;
    let others = saved.iter().filter(|branch| branch.run.is_some()).map(|branch| reopen(timeline, branch));
    let others = others.collect::<Option<Vec<Branch>>>()?;
    saved[place].describe(timeline.branches.current_mut());
    timeline.branches.surround(others, place);
    Some(())
}

fn reopen(timeline: &Timeline, saved: &SavedBranch) -> Option<Branch> {
    let run = payload::decode(saved.run.as_ref()?, None).ok()?;
    if run.lab != timeline.lab().about.id || run.check(timeline.lab()).is_err() {
        return None;
    }
    let mut branch = Branch::new(Setup::from_scenario(timeline.lab(), &run), run.inputs).ok()?;
    saved.describe(&mut branch);
    branch.cursor = run.shown;
    branch.recording_end = saved.recording_end;
    if saved.has_work {
        branch.start_work(saved.recording_end.at);
    }
    branch.snapshots.free();
    Some(branch)
}

impl SavedBranch {
    fn describe(&self, branch: &mut Branch) {
        branch.name.clone_from(&self.name);
        branch.parent = self.parent;
        branch.returns_to = self.returns_to;
    }
}
