//! Finds the moment in our own Raft lab that best matches a moment in a student's log.

use super::monitor::{COMMIT_GOES_BACK, DIFFERENT_COMMANDS, TWO_LEADERS, TWO_VOTES};
use super::reader::FATAL_ERROR;
use crate::{NodeState, Run};
use netsplit_sim::{Health, Tone};
use netsplit_text::t;

/// A moment in the lab that students can compare with their own run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterpart {
    pub label: &'static str,
    /// A description of what the lab shows at that moment.
    pub description: &'static str,
    pub address: String,
}

/// Chooses the counterpart of an event in a course log, based on the finding that includes the event or,
/// failing that, on the servers' states. Returns `None` if the lab has no such moment.
pub fn counterpart(run: &Run, event: u32) -> Option<Counterpart> {
    let states: Vec<NodeState> = (0..run.nodes().len() as u16).map(|lane| run.state(lane, event)).collect();
    let count =
        |tone| states.iter().filter(|state| state.glyph.tone == tone && state.health == Health::Up).count();
    let is_leader_cut_off =
        states.iter().any(|state| state.glyph.tone == Tone::Lead && state.is_disconnected);
    let finding = run.findings.iter().find(|finding| finding.events.contains(&event));
    let split_vote = (
        "split-vote",
        212,
        t!("In our lab, several candidates split the vote in one term, and each \
            server votes only once."),
    );
    let (scenario, ms, description) = match finding.map(|finding| finding.kind) {
        Some(TWO_LEADERS | TWO_VOTES) => split_vote,
        Some(DIFFERENT_COMMANDS) => (
            "figure-8",
            620,
            t!("Our lab recreates the paper's Figure 8: an entry from an earlier term is safely \
                 overwritten, since it was never committed."),
        ),
        Some(COMMIT_GOES_BACK) => (
            "figure-7",
            178,
            t!("In our lab, the leader advances its commit index while it repairs its \
                followers' logs."),
        ),
        Some(FATAL_ERROR) if !has_leader_crashed(run, event) => return None,
        _ if count(Tone::Lead) > 1 || is_leader_cut_off => (
            "leader-in-minority",
            718,
            t!("In our lab, a partition cuts off the leader, and the majority elects another in a higher \
                term."),
        ),
        _ if count(Tone::Lead) == 0 && has_leader_crashed(run, event) => (
            "leader-dies",
            716,
            t!("In our lab, the leader crashes and the other servers elect a new \
                one."),
        ),
        _ if count(Tone::Candidate) > 1 => split_vote,
        _ if count(Tone::Lead) == 0 && count(Tone::Candidate) == 0 => return None,
        _ if count(Tone::Lead) == 0 => (
            "leader-dies",
            281,
            t!("In our lab, a candidate wins an ordinary \
            election and becomes the leader."),
        ),
        _ => (
            "leader-dies",
            398,
            t!("In our lab, the leader commits an entry once it is replicated on a \
            majority."),
        ),
    };
    Some(Counterpart {
        label: t!("Show the same in Raft"),
        description,
        address: format!("#/raft?scenario={scenario}&at={ms}"),
    })
}

/// Returns whether, at `event`, the server that led last is down, and went down as the leader.
fn has_leader_crashed(run: &Run, event: u32) -> bool {
    let latest_leaders = run.states.iter().filter_map(|changes| {
        let past = &changes[..changes.partition_point(|(changed, _)| *changed <= event)];
        let last = past.iter().rposition(|(_, state)| state.glyph.tone == Tone::Lead)?;
        Some((past[last].0, &past[last + 1..]))
    });
    let Some((_, since)) = latest_leaders.max_by_key(|(led_at, _)| *led_at) else { return false };
    !since.is_empty() && since.iter().all(|(_, state)| state.health == Health::Crashed)
}
