//! Whether an entry can still be lost (§5.4.2, Figure 8).

use super::{Servers, objections, server_of};
use crate::examples::{those, timeouts};
use crate::raft::replication::BATCH_MAX;
use crate::raft::{Log, Message, Raft};
use netsplit_kit::lab::{Candidate, Question, Schedule};
use netsplit_kit::quorum::Tally;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId, Sim, Value};
use netsplit_text::t;

/// How many of the entries that aren't safe get a question.
const UNSAFE_MAX: usize = 10;

/// Asks about the entries that aren't safe, in every server's log, and about the last one that is.
pub fn questions(world: &dyn Sim) -> Vec<Question> {
    let servers = Servers::of(world);
    let is_sound = objections::are_rules_on(servers.world.config())
        && !servers.have_members_changed()
        && world.violation_count() == 0
        && world.broken_assumptions().is_empty()
        && objections::all(&servers).is_empty();
    let on_majority = |node: NodeId| {
        let log = &servers.disk(node).log;
        let is_stored = |index: &u64| servers.holders(log, *index).is_majority(servers.members.count());
        (1..=log.last_index()).rfind(is_stored)
    };
    let best =
        servers.members.iter().max_by_key(|it| (on_majority(*it), servers.rank(*it), servers.leads(*it)));
    let Some(owner) = best.filter(|_| is_sound) else { return Vec::new() };
    let log = &servers.disk(owner).log;
    let safe = (1..=log.last_index()).rfind(|index| why_safe(&servers, log, *index).is_some()).unwrap_or(0);
    let entries = unsafe_entries(&servers, owner, safe).into_iter().chain([(owner, safe)]);
    entries.filter_map(|(holder, index)| question(&servers, holder, index, log, safe)).collect()
}

/// Returns each entry that isn't among the first `safe` ones of `owner`, as a server that has it and its index.
fn unsafe_entries(servers: &Servers, owner: NodeId, safe: u64) -> Vec<(NodeId, u64)> {
    let mut distinct = Vec::new();
    let mut similar = Vec::new();
    let mut visited = Tally::default();
    for node in [owner].into_iter().chain(servers.members.without(owner).iter()) {
        let log = &servers.disk(node).log;
        let first = if node == owner { safe + 1 } else { 1 };
        let mut previous = None;
        for index in first..=log.last_index() {
            let holders = servers.holders(log, index);
            if holders.among(visited).count() > 0 {
                continue;
            }
            // An entry with its predecessor's term and holders adds little, so it is the first to be left out.
            let kind = (log.recorded(index).map(|entry| entry.term), holders);
            let list = if previous.replace(kind) == Some(kind) { &mut similar } else { &mut distinct };
            list.push((node, index));
        }
        visited.add(node);
    }
    distinct.into_iter().chain(similar).take(UNSAFE_MAX).collect()
}

/// Returns the most up-to-date server that lacks the entry.
fn rival(servers: &Servers, log: &Log, index: u64) -> Option<NodeId> {
    servers.members.except(servers.holders(log, index)).iter().max_by_key(|node| servers.rank(*node))
}

fn is_committed(servers: &Servers, log: &Log, index: u64) -> bool {
    servers.holders(log, index).iter().any(|node| servers.commit_index(node) >= index)
}

/// Says why no leader can ever overwrite the entry, if that is certain.
fn why_safe(servers: &Servers, log: &Log, index: u64) -> Option<String> {
    // A given commit index is only a claim.
    if is_committed(servers, log, index) && !servers.world.is_state_given() {
        return Some(t!("The entry is committed, so every future leader has it.").to_owned());
    }
    let term = log.recorded(index)?.term;
    let supporters = rival(servers, log, index).map_or_default(|it| servers.supporters(it));
    let guards = servers.members.except(supporters);
    // The guards ignore a leader from before the entry's term.
    let has_power = |node: NodeId| {
        servers.disk(node).current_term >= term
            && (servers.leads(node) || servers.votes_for(node).count() > 1)
    };
    let is_threat_in_flight = servers.world.messages_in_flight().any(|(id, message)| match message {
        Message::AppendEntries(append) if append.term >= term && !append.entries.is_empty() => {
            !guards.contains(id.from) || servers.disk(id.from).current_term != append.term
        }
        _ => false,
    });
    // Halfway through the repair of a long log, a guard can be less up to date than it is now.
    let is_long = guards.iter().any(|node| servers.disk(node).log.last_index() > BATCH_MAX as u64)
        && supporters.count() > 0;
    let is_open = supporters.is_majority(servers.members.count()) || supporters.iter().any(has_power);
    (!is_open && !is_threat_in_flight && !is_long).then(|| {
        if guards == servers.members {
            return t!("Every server has the entry, so every future leader has it too.").to_owned();
        }
        let voters = servers.cluster.names(guards);
        t!(
            "Every future leader has the entry, because a candidate without it gets no vote from {voters}.",
            voters
        )
    })
}

/// Says why no leader can ever commit the entry, if that is certain. `champion` is its most up-to-date holder.
fn why_doomed(servers: &Servers, champion: NodeId, index: u64, main: &Log, safe: u64) -> Option<String> {
    let log = &servers.disk(champion).log;
    let conflict = (1..=index.min(safe)).find(|index| log.fingerprint(*index) != main.fingerprint(*index));
    if let Some(index) = conflict {
        let term = main.recorded(index)?.term;
        return Some(t!(
            "Every future leader has entry {index} from term {term}, and no log can hold both entries.",
            index,
            term
        ));
    }
    let supporters = servers.supporters(champion);
    let has_power = |node: NodeId| servers.leads(node) || servers.votes_for(node).count() > 1;
    let is_long = |node: NodeId| servers.disk(node).log.last_index() > BATCH_MAX as u64;
    let is_open = supporters.is_majority(servers.members.count())
        || supporters.iter().any(has_power)
        || servers.members.iter().any(is_long)
        || !servers.entries_in_flight(Tally::default()).is_empty();
    (!is_open).then(|| {
        t!(
            "No future leader has the entry, because a candidate with it gets no vote from {voters}.",
            voters = servers.cluster.names(servers.members.except(supporters))
        )
    })
}

/// Makes a server the leader, and gives it an entry of its own term to commit.
fn takeover(servers: &Servers, node: NodeId) -> Schedule {
    let leaders = those(servers.members.without(node), |other| servers.leads(other));
    let lost = servers.entries_in_flight(leaders).into_iter().filter(|id| id.from != node);
    let mut schedule: Schedule = lost.map(|id| (0, Input::Drop(id))).collect();
    schedule
        .extend(leaders.iter().flat_map(|leader| [(0, Input::Crash(leader)), (0, Input::Restart(leader))]));
    schedule.extend(servers.cluster.repairs());
    for (at, timeout) in timeouts(node, 5, servers.election_time()) {
        schedule.push((at, timeout));
        schedule.push((at, run_command(node, "write", &[("key", "y"), ("value", "1")])));
    }
    schedule
}

/// `main` is the log that has the most entries on a majority, and its first `safe` entries can't be lost.
fn question(servers: &Servers, holder: NodeId, index: u64, main: &Log, safe: u64) -> Option<Question> {
    let log = servers.disk(holder).log.clone();
    let term = log.recorded(index)?.term;
    let electable = |it: &NodeId| servers.supporters(*it).is_majority(servers.members.count());
    let lost = match (why_safe(servers, &log, index), rival(servers, &log, index).filter(electable)) {
        (Some(reason), _) => Candidate::impossible(true, reason),
        (None, Some(rival)) => {
            let reason = t!(
                "{rival} lacks the entry, and can be elected by {voters}. It then overwrites the entry.",
                rival = servers.cluster.title(rival),
                voters = servers.cluster.names(servers.supporters(rival))
            );
            Candidate::possible(true, reason, vec![takeover(servers, rival)])
        }
        (None, None) => Candidate::possible(true, "", Vec::new()),
    };
    let reason = if is_committed(servers, &log, index) {
        t!("The entry is already committed.")
    } else {
        t!(
            "A leader that has the entry commits it, once a majority has stored an entry from that leader's term."
        )
    };
    let holders = servers.holders(&log, index);
    let champion = holders.iter().max_by_key(|it| (servers.rank(*it), servers.leads(*it)))?;
    let kept = match why_doomed(servers, champion, index, main, safe) {
        Some(reason) => Candidate::impossible(false, reason),
        None => Candidate::possible(false, reason, vec![takeover(servers, champion)]),
    };
    let is_in_main = log.fingerprint(index) == main.fingerprint(index);
    Some(Question {
        id: if is_in_main {
            format!("entry {index} lost")
        } else {
            format!("entry {index} from term {term} lost")
        },
        text: t!("Will entry {index} from term {term} be lost?", index, term),
        premise: Vec::new(),
        allows_repairs: true,
        candidates: vec![lost, kept],
        answer: Box::new(move |world| is_lost(world, &log, index).map(Value::Bool)),
        horizon: 80 * servers.election_time(),
    })
}

/// The entry's fate is settled once a server has committed it, or has committed another entry at or before its index.
fn is_lost(world: &dyn Sim, log: &Log, index: u64) -> Option<bool> {
    world.downcast::<Raft>().nodes().iter().find_map(|node| {
        let committed = server_of(node)?.commit_index.min(index);
        let differs = node.disk.log.fingerprint(committed) != log.fingerprint(committed);
        (differs || committed == index).then_some(differs)
    })
}
