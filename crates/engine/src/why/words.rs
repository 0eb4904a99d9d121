//! Puts the causes of an outcome into words.

use super::actions::Action;
use super::blame::Blame;
use super::case::Case;
use super::outcome::Outcome;
use netsplit_sim::{
    CardForm, FormattedMs, Input, MS, MessageId, NodeId, NodeSet, ServiceState, Site, names_in_words,
};
use netsplit_text::{t, tn, tr};
use std::mem::discriminant;

/// A headline with more clauses than this names only one, and leaves the rest to the steps.
const CLAUSES_MAX: usize = 4;

pub fn headline(case: &Case, blame: &Blame) -> String {
    let all = blame.causes();
    let clauses = clauses(case, &all);
    match (&case.subject.outcome, clauses.len()) {
        (Outcome::Input, _) if !all.iter().any(|action| case.actions[*action].is_readers) => {
            t!("This is part of the scenario.").to_owned()
        }
        (_, 0) if case.is_working() => case.subject.conclusion.clone(),
        (_, 0) if blame.left_out.is_empty() => t!("This happens without faults.").to_owned(),
        (_, 0) => t!("This would have happened anyway.").to_owned(),
        // The question can quote good news, such as that a job will still finish, and no fault is the reason for that.
        (Outcome::State(ServiceState::Recovering, _), 1..=CLAUSES_MAX) => {
            t!("The system is recovering because {causes}.", causes = names_in_words(&clauses))
        }
        (_, 1..=CLAUSES_MAX) => t!("Because {causes}.", causes = names_in_words(&clauses)),
        _ => summary(case, &all),
    }
}

/// Names one of many causes. A protocol is built for crashes and partitions, so any other cause says more.
fn summary(case: &Case, causes: &[usize]) -> String {
    let is_unusual = |action: &&usize| {
        matches!(
            case.actions[**action].input(),
            None | Some(Input::Set { .. } | Input::Wipe(_) | Input::Byzantine(..))
        )
    };
    let main = *causes.iter().find(is_unusual).unwrap_or(&causes[0]);
    tn!(
        causes.len() as u64 - 1,
        "Because {cause}, combined with {n} other action.",
        "Because {cause}, combined with {n} other actions.",
        cause = names_in_words(&clauses(case, &[main]))
    )
}

pub fn detail(case: &Case, blame: &Blame) -> String {
    let mut sentences = vec![outlook(case), relation(case, blame)];
    sentences.extend(otherwise(case, blame));
    if !blame.aggravating.is_empty() {
        let causes = names_in_words(&clauses(case, &blame.aggravating));
        sentences.push(t!("The disruption is worse because {causes}.", causes));
    }
    sentences.extend(case.weak_defaults.as_ref().map(|settings| settings.plain_text(&case.names)));
    sentences.retain(|sentence| !sentence.is_empty());
    sentences.join(" ")
}

/// Returns the lab's evidence about a recovery, which says why the faults don't stop the system for good.
fn outlook(case: &Case) -> String {
    let subject = &case.subject;
    let is_recovering = matches!(subject.outcome, Outcome::State(ServiceState::Recovering, _));
    if is_recovering && subject.headline.is_some() { subject.conclusion.clone() } else { String::new() }
}

/// Says whether the causes act together, or each on its own.
fn relation(case: &Case, blame: &Blame) -> String {
    match &blame.sets[..] {
        [] => anyway(case, blame),
        _ if without_site_repeats(case, &blame.causes()).len() == 1 => String::new(),
        [_] => t!("These causes act together.").to_owned(),
        _ if !blame.is_each_enough => String::new(),
        // Each set leads to the same state, but not always to the headline that the question quotes.
        sets if case.subject.outage.is_some() => {
            if sets.iter().all(|set| set.len() == 1) {
                t!("Each would have caused a disruption on its own.").to_owned()
            } else {
                t!("Some of these would have caused a disruption without the others.").to_owned()
            }
        }
        [one, other] if one.len() + other.len() == 2 => t!("Either would have been enough.").to_owned(),
        sets if sets.iter().all(|set| set.len() == 1) => {
            t!("Any one of these would have been enough.").to_owned()
        }
        sets if sets.len() > 2 || sets.iter().any(|set| set.len() > CLAUSES_MAX) => {
            t!("Some of these would have been enough.").to_owned()
        }
        sets => {
            let enough = |set: &Vec<usize>| {
                t!("It's enough that {causes}.", causes = names_in_words(&clauses(case, set)))
            };
            sets.iter().map(enough).collect::<Vec<_>>().join(" ")
        }
    }
}

/// Names the faults that a working system survives, or says what the replay without any faults showed.
fn anyway(case: &Case, blame: &Blame) -> String {
    let faults = clauses(case, &case.present_faults());
    match (&case.subject.outcome, &blame.ending.status) {
        _ if blame.left_out.is_empty() => String::new(),
        _ if case.is_working() && !case.actions.iter().any(Action::is_visible_fault) => String::new(),
        _ if case.is_working() && faults.is_empty() => {
            t!("The system would have worked anyway, with or without the faults.").to_owned()
        }
        // The state says nothing about new work, which the same faults might stop.
        (Outcome::State(ServiceState::Finished, _), _) if case.is_working() => {
            t!("Although {causes}, the protocol has finished its job.", causes = names_in_words(&faults))
        }
        _ if case.is_working() && case.has_broken_assumptions => t!(
            "Although {causes}, the protocol works for now, but that isn't guaranteed.",
            causes = names_in_words(&faults)
        ),
        _ if case.is_working() => {
            t!("Although {causes}, the protocol still does its job.", causes = names_in_words(&faults))
        }
        (outcome, Some(status)) if outcome.matches(status) => {
            t!("In a replay with no faults, the status is “{status}”", status = status.text())
        }
        _ => t!("In a replay with no faults, something similar happens.").to_owned(),
    }
}

/// Says what the replay without the causes showed.
fn otherwise(case: &Case, blame: &Blame) -> Option<String> {
    let ending = &blame.ending;
    if blame.sets.is_empty() || !ending.is_complete || ending.has_outcome {
        return None;
    }
    Some(match case.subject.outcome {
        Outcome::State(state, _) => {
            let status = ending.status.as_ref()?;
            let is_partitioned = !status.sides.is_empty();
            // The detail is about a run that the reader isn't in, so it's only used to tell two apart.
            let is_similar = status.state == state
                || status.state == ServiceState::Finished && !status.unserved.is_empty();
            let status = if is_similar { status.text() } else { status.headline.clone() };
            if case.subject.outage.as_ref().is_some_and(|it| it.text().starts_with(&status)) {
                return None;
            }
            let status = status.trim_end_matches('.');
            // The replay lacked all the causes, and says nothing about leaving out only one.
            let are_several = without_site_repeats(case, &blame.causes()).len() > 1;
            if are_several && is_partitioned {
                t!("With none of them, a partition would remain, and the status would be “{status}”.", status)
            } else if are_several {
                t!("With none of them, the status would have been “{status}”.", status)
            } else {
                t!("Otherwise, the status would have been “{status}”.", status)
            }
        }
        Outcome::Violation(_) | Outcome::MissedDeadline(_) => {
            t!("Otherwise, the property wouldn't have been violated at this point.").to_owned()
        }
        Outcome::Waiting { client, .. } => t!(
            "Otherwise, {client} would have had a reply within {time}.",
            client = case.names[client.index()],
            time = FormattedMs(ending.response_time?.next_multiple_of(MS))
        ),
        Outcome::Sentence(_) | Outcome::Input => {
            t!("Otherwise, this wouldn't have happened at this point.").to_owned()
        }
    })
}

/// Returns the actions with these indices. Of those that strike a site in one go, the first speaks for all.
pub fn without_site_repeats<'a>(case: &'a Case, indices: &[usize]) -> Vec<&'a Action> {
    let numbered = case.actions.iter().enumerate();
    let mut actions: Vec<_> =
        numbered.filter(|(index, _)| indices.contains(index)).map(|(_, it)| it).collect();
    actions.dedup_by(|next, one| {
        let is_same_kind = one.victim().is_some() == next.victim().is_some();
        let site = case.site_struck_by(one);
        one.at == next.at && is_same_kind && site.is_some() && site == case.site_struck_by(next)
    });
    actions
}

/// See [`Site::names`].
pub fn names_of(case: &Case, nodes: &NodeSet) -> Vec<String> {
    Site::names(case.sites(), nodes, &|node| case.names[node.index()].clone())
}

pub fn nodes_in_words(case: &Case, nodes: &NodeSet) -> String {
    names_in_words(&names_of(case, nodes))
}

/// Returns the nodes that an action strikes, if one clause can name several such nodes. A site that was struck in one
/// go counts as a whole, even if fewer of its nodes would have been enough.
fn targets(case: &Case, action: &Action) -> Vec<NodeId> {
    match action.input() {
        _ if let Some(site) = case.site_struck_by(action) => site.nodes.iter().collect(),
        Some(
            Input::Crash(node) | Input::Restart(node) | Input::Pause(node) | Input::Byzantine(node, 1..),
        ) => {
            vec![*node]
        }
        _ => Vec::new(),
    }
}

/// Returns clauses that can follow *because*. Actions of one kind share a clause, except that an action
/// has its own, with its time, if it occurs twice in the `set` or isn't the latest of its kind.
fn clauses(case: &Case, set: &[usize]) -> Vec<String> {
    let actions = || set.iter().map(|action| &case.actions[*action]);
    let kind = |action: &Action| (action.input().map(discriminant), action.is_readers);
    let is_repeated = |action: &Action| {
        let is_same = |other: &&Action| other.input() == action.input();
        let is_latest = case.actions.iter().rfind(is_same).is_some_and(|last| std::ptr::eq(last, action));
        action.input().is_some() && (!is_latest || actions().filter(is_same).count() > 1)
    };
    let mut clauses = Vec::new();
    for action in actions() {
        let is_alike = |other: &&Action| {
            std::ptr::eq(*other, action)
                || kind(other) == kind(action) && !is_repeated(other) && !is_repeated(action)
        };
        let alike = || actions().filter(is_alike);
        let nodes = alike().flat_map(|other| targets(case, other)).collect();
        for input in action.inputs() {
            let count = alike().count() as u64;
            let own = action.is_readers.then(|| readers_clause(case, &input, &nodes, count)).flatten();
            let mut clause = own.unwrap_or_else(|| clause(case, &input, &nodes, count));
            if is_repeated(action) {
                clause = t!(
                    "{action} (at {time})",
                    action = clause,
                    time = FormattedMs(action.at - action.at % MS)
                );
            }
            if !clauses.contains(&clause) {
                clauses.push(clause);
            }
        }
    }
    clauses
}

/// Like [`clause`], for the actions that readers take most often.
fn readers_clause(case: &Case, input: &Input, nodes: &NodeSet, count: u64) -> Option<String> {
    let nodes = nodes_in_words(case, nodes);
    let name = |node: &NodeId| &case.names[node.index()];
    Some(match input {
        Input::Crash(_) => t!("you killed {nodes}", nodes),
        Input::Restart(_) => t!("you restarted {nodes}", nodes),
        Input::Pause(_) => t!("you paused {nodes}", nodes),
        Input::Byzantine(_, 1..) => t!("you made {nodes} Byzantine", nodes),
        Input::Resume(node) => t!("you resumed {node}", node = name(node)),
        Input::Wipe(node) => t!("you wiped {node}'s disk", node = name(node)),
        Input::Stall(node) => t!("you stalled {node}'s disk", node = name(node)),
        Input::Skew { node, .. } => t!("you set {node}'s clock", node = name(node)),
        Input::Cut { .. } if count == 1 => t!("you split the network").to_owned(),
        Input::Cut { .. } => {
            tn!(count, "you partitioned the network {n} time", "you partitioned the network {n} times")
        }
        Input::Heal(_) | Input::HealAll => t!("you healed the partition").to_owned(),
        Input::Drop(_) => tn!(count, "you dropped {n} message", "you dropped {n} messages"),
        Input::Set { key, value: 0 } => {
            let rule = case.setup.lab.param(key).ok().filter(|param| param.rule)?;
            t!("you turned off the “{rule}” rule", rule = tr(rule.label))
        }
        _ => return None,
    })
}

/// Describes `count` inputs of the same kind as `input`, which together strike `nodes`.
fn clause(case: &Case, input: &Input, nodes: &NodeSet, count: u64) -> String {
    let struck = names_of(case, nodes).len() as u64;
    let nodes = nodes_in_words(case, nodes);
    let name = |node: &NodeId| &case.names[node.index()];
    match input {
        Input::Crash(_) => tn!(struck, "{nodes} was killed", "{nodes} were killed", nodes),
        Input::Restart(_) => tn!(struck, "{nodes} was restarted", "{nodes} were restarted", nodes),
        Input::Pause(_) => tn!(struck, "{nodes} was paused", "{nodes} were paused", nodes),
        Input::Byzantine(node, 0) => t!("{node} became honest again", node = name(node)),
        Input::Byzantine(..) => {
            tn!(struck, "{nodes} was made Byzantine", "{nodes} were made Byzantine", nodes)
        }
        Input::Resume(node) => t!("{node} was resumed", node = name(node)),
        Input::Wipe(node) => t!("{node} lost its disk", node = name(node)),
        Input::Stall(node) => t!("{node}'s disk was stalled", node = name(node)),
        Input::Unstall(node) => t!("{node}'s disk recovered", node = name(node)),
        Input::Timeout(node) => t!("{node} was made to time out", node = name(node)),
        Input::Skew { node, .. } => t!("{node}'s clock was changed", node = name(node)),
        Input::Cut { .. } if count == 1 => t!("the network was partitioned").to_owned(),
        Input::Cut { .. } => tn!(count, "there was {n} partition", "there were {n} partitions"),
        Input::Heal(_) | Input::HealAll => t!("the partition healed").to_owned(),
        Input::Drop(MessageId { from, to, .. }) if count == 1 => {
            t!("a message from {from} to {to} was dropped", from = name(from), to = name(to))
        }
        Input::Drop(_) => tn!(count, "{n} message was dropped", "{n} messages were dropped"),
        Input::Duplicate(_) => tn!(count, "{n} message was duplicated", "{n} messages were duplicated"),
        Input::Postpone(..) => tn!(count, "{n} message was delayed", "{n} messages were delayed"),
        Input::Hold(true) => t!("messages were held back").to_owned(),
        Input::Hold(false) | Input::Deliver(_) => t!("messages were released").to_owned(),
        Input::Rule(_) | Input::Reseed(_) => t!("the latency of some messages changed").to_owned(),
        Input::ClearRules => t!("the delays returned to normal").to_owned(),
        Input::Command { node, command } | Input::Work { node, command } => {
            t!(
                "{node} was given the “{command}” command",
                node = name(node),
                command = command_label(case, &command.name)
            )
        }
        Input::Set { key, value } => match case.setup.lab.param(key) {
            Ok(rule) if rule.rule && *value == 0 => t!("the rule “{rule}” was off", rule = tr(rule.label)),
            Ok(param) => t!(
                "“{name}” was set to {value}",
                name = tr(param.label),
                value = param.format_with_unit(*value)
            ),
            Err(_) => t!("{key} changed", key),
        },
    }
}

fn command_label<'a>(case: &Case, name: &'a str) -> &'a str {
    let commands = case.snapshots[0].0.commands();
    commands.iter().find(|command| command.name == name).map_or(name, |command| tr(command.label))
}

/// Clients that merely stay with their servers mustn't be counted as nodes.
fn side_in_words(case: &Case, side: &NodeSet) -> String {
    if !case.setup.lab.capabilities.partitions_only_servers {
        return nodes_in_words(case, side);
    }
    let picture = case.snapshots[0].0.picture().unwrap_or_default();
    let is_node =
        |node: &NodeId| picture.cards.get(node.index()).is_some_and(|card| card.form != CardForm::Person);
    let nodes: NodeSet = side.iter().filter(is_node).collect();
    nodes_in_words(case, if nodes.is_empty() { side } else { &nodes })
}

/// Whether side `nth` is the larger of two that include every node. Its nodes aren't listed, because a node that the
/// reader has added since then counts as one of them.
fn is_the_rest(case: &Case, sides: &[NodeSet], nth: usize) -> bool {
    let all = case.names.len();
    matches!(sides, [one, other] if one.len() + other.len() == all) && 2 * sides[nth].len() > all
}

/// Describes an action as a step.
pub fn action_sentence(case: &Case, action: &Action) -> String {
    let site = case.site_struck_by(action);
    let name = |node: &NodeId| site.map_or(&case.names[node.index()], |site| &site.title);
    let sentence = |input: &Input| match (input, action.is_readers) {
        (Input::Crash(node), true) => t!("You kill {node}.", node = name(node)),
        (Input::Crash(node), false) if site.is_some() => {
            t!("An outage takes down {site}.", site = name(node))
        }
        (Input::Restart(node), false) if site.is_some() => {
            t!("After the outage, {site} restarts.", site = name(node))
        }
        (Input::Crash(node), false) => t!("A crash takes down {node}.", node = name(node)),
        (Input::Restart(node), true) => t!("You restart {node}.", node = name(node)),
        (Input::Pause(node), true) => t!("You pause {node}.", node = name(node)),
        (Input::Heal(_) | Input::HealAll, true) => t!("You heal the partition.").to_owned(),
        (Input::Cut { sides, one_way: false }, true) if sides.len() == 2 => {
            let small = usize::from(sides[1].len() < sides[0].len());
            let [nodes, others] = [small, 1 - small].map(|side| side_in_words(case, &sides[side]));
            if is_the_rest(case, sides, 1 - small) && !Site::make_up(case.sites(), &sides[1 - small]) {
                t!("You cut {nodes} off from the rest.", nodes)
            } else {
                t!("You cut {nodes} off from {others}.", nodes, others)
            }
        }
        (Input::Cut { sides, one_way: true }, true) if is_the_rest(case, sides, 1) => {
            t!("You block messages from {nodes} to the rest.", nodes = side_in_words(case, &sides[0]))
        }
        (Input::Cut { sides, one_way: true }, true) if is_the_rest(case, sides, 0) => {
            t!("You block messages from the rest to {nodes}.", nodes = side_in_words(case, &sides[1]))
        }
        (Input::Command { node, command }, _) => {
            t!(
                "{node} is given the “{command}” command.",
                node = name(node),
                command = command_label(case, &command.name)
            )
        }
        (Input::Set { key, value }, _) if let Ok(param) = case.setup.lab.param(key) => {
            if param.rule && *value == 0 {
                t!("The rule “{rule}” is switched off.", rule = tr(param.label))
            } else {
                t!(
                    "“{name}” is set to {value}.",
                    name = tr(param.label),
                    value = param.format_with_unit(*value)
                )
            }
        }
        _ => {
            let mut story = case.trace.story_lines(0..usize::MAX).map(|(_, record)| record);
            let own =
                story.find(|it| it.event.is_none() && (it.inputs as usize).checked_sub(1) == action.place());
            own.map_or_default(|record| record.line.plain_text(&case.names))
        }
    };
    action.inputs().iter().map(sentence).collect::<Vec<_>>().join(" ")
}
