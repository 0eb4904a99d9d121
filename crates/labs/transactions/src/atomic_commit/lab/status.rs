//! The status of both commit labs. It tells blocking, which keeps accounts locked, from faults that only abort
//! transfers.

mod fate;
mod three_phase;

use self::fate::Fate;
use super::commands::VOTE_YES;
use super::processes::{
    World, active, banks, coordinators, doubt, has_majority, reached_banks, reaches, round_trip, transfer,
    undecided,
};
use crate::atomic_commit::{Commit, Config, Decision, Kind, Tx, param};
use crate::status::{is_held_up, separate_needs};
use netsplit_kit::quorum::majority;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::{run_command, set};
use netsplit_kit::status_words::{names, outages};
use netsplit_sim::ServiceState::{Blocked, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Margin, Micros, Need, NodeId, NodeSet, Observation, Outcome, Progress,
    Request, Service, SideNote, Timing,
};
use netsplit_text::{t, tn};

/// Every bank wants to take part in a transfer that commits.
pub const SERVICE: Service<Commit> = Service {
    progress,
    are_parts_exclusive: true,
    condition,
    reliance,
    describe,
    ..Service::new(|world| separate_needs(world, banks(world)), request, timing)
};

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    match kind {
        Kind::Coordinator if config.is_three_phase() && config.elect && !config.quorum => {
            Some(t!("Participants can still finish open transactions."))
        }
        Kind::Coordinator => Some(t!("Only a coordinator can collect the votes.")),
        Kind::Participant => config.all_yes.then(|| t!("A commit needs every participant's vote.")),
    }
}

/// A transaction that isn't among this many of the newest is taken to be old.
const OPERATIONS_SEARCHED: usize = 200;

/// Two transfers that begin together can deadlock. So random ones stop, and one that has just begun stands in for
/// a new one. The mark is the number of its operation.
fn request(world: &World, Need { user, .. }: Need) -> Request {
    // Setting the rate again would count as a new change, which every open transfer would seem to date from.
    let mut inputs = Vec::from_iter((world.config.rate > 0).then(|| set(param::rate.per_second(0))));
    // A No is no fault. Its abort would count against whichever participant happened to share the transaction.
    inputs.extend(refusing(world).map(|bank| run_command(bank, VOTE_YES, &[])));
    if let Some(operation) = fresh_transfer(world, user) {
        return Request { inputs, mark: operation.into() };
    }
    if let Some((coordinator, partner)) = best_route(world, user) {
        let is_poorer = world.node(user).disk.balance < world.node(partner).disk.balance;
        let [from, to] = if is_poorer { [partner, user] } else { [user, partner] };
        inputs.push(transfer(world, coordinator, from, &[to], 1));
    }
    Request { inputs, mark: world.operations().len() as u64 }
}

/// Returns the number of a transaction's operation, and how long its client has been waiting, in µs.
fn operation_of(world: &World, tx: Tx) -> Option<(u32, Micros)> {
    let (_, number) = *world.node(tx.coordinator).disk.asked.iter().find(|(asked, _)| *asked == tx)?;
    Some((number, world.now - world.operations().get(number as usize)?.invoked))
}

fn fresh_transfer(world: &World, bank: NodeId) -> Option<u32> {
    working_coordinators(world).flat_map(|node| active(world, node)).find_map(|run| {
        let (operation, age) = operation_of(world, run.tx)?;
        let members = run.transfer.participants();
        let can_commit = members.iter().all(|member| {
            reaches(world, run.tx.coordinator, member)
                && world.node(member).disk.decision(run.tx) != Some(Decision::Abort)
        });
        (members.contains(bank) && can_commit && age <= round_trip(world)).then_some(operation)
    })
}

/// Picks the most promising coordinator and partner for a bank. Those that look equally good take turns.
fn best_route(world: &World, bank: NodeId) -> Option<(NodeId, NodeId)> {
    let partners = |node| banks(world).filter(move |other| *other != bank).map(move |other| (node, other));
    let mut routes: Vec<(NodeId, NodeId)> = working_coordinators(world).flat_map(partners).collect();
    let turn = (world.commands_given as usize).checked_rem(routes.len())?;
    routes.rotate_left(turn);
    routes.into_iter().max_by_key(|&(node, partner)| {
        let latest = world.latest_operation(node).and_then(|operation| operation.ended.as_ref());
        [
            has_majority(world, node),
            reaches(world, node, bank),
            reaches(world, node, partner),
            doubt(world, partner).is_none(),
            !matches!(latest, Some((_, Outcome::Fail(_)))),
        ]
    })
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let transfers = world.operations().iter_from(attempt.mark as usize);
    Progress::of(transfers.filter_map(|transfer| transfer.ended.as_ref()).map(|(_, outcome)| outcome))
}

/// A transfer can wait for the locks of the one before.
fn timing(world: &World) -> Timing {
    let config = world.config;
    Timing {
        hops: if config.is_three_phase() || config.replicated { 9 } else { 5 },
        work: 4 * config.send_gap * (config.participants + config.coordinators),
        timeout: config.longest_timeout(),
    }
}

/// Some transfers abort unless one coordinator reliably reaches all banks. A disruption also lasts for as long as a
/// transaction that it has held up, even if the next transfer won't have to wait long.
fn condition(world: &World) -> Condition {
    let is_whole =
        coordinator_of_all(world).is_some() && !is_impatient(world) && world.network.config.loss == 0;
    if is_whole && leftover(world).is_none() { Condition::Normal } else { Condition::Impaired }
}

/// Returns a transaction that a fault has held up, and a process that hasn't finished it. Banks come first.
fn leftover(world: &World) -> Option<(NodeId, Tx)> {
    let Timing { hops, work, .. } = timing(world);
    let usual = hops * world.slowest_delay() + work;
    let doubts = banks(world).filter_map(|bank| Some((bank, doubt(world, bank)?.tx)));
    let coordinator = coordinator_of_all(world).into_iter();
    let open = coordinator.flat_map(|node| undecided(world, node).map(move |tx| (node, tx)));
    doubts.chain(open).find(|(_, tx)| is_held_up(world, began(world, *tx), usual))
}

/// Returns the true time at which a transaction began, in µs.
fn began(world: &World, tx: Tx) -> Micros {
    let name = tx.to_string();
    let mut newest = world.operations().iter().rev().take(OPERATIONS_SEARCHED);
    newest.find(|operation| operation.key == name).map_or(0, |operation| operation.invoked)
}

fn describe_leftover(world: &World) -> String {
    let Some((node, tx)) = leftover(world) else { return String::new() };
    let is_bank = doubt(world, node).is_some();
    let node = world.title(node);
    if is_bank {
        t!("{node} is still waiting for the decision on {tx}.", node, tx)
    } else {
        t!("{node} doesn't know the outcome of {tx} yet.", node, tx)
    }
}

fn describe(world: &World, observation: &Observation) -> Description {
    // With lost messages, luck decides what becomes of a bank in doubt.
    let is_foreseeable = world.network.config.loss == 0;
    let fate = if is_foreseeable && observation.state != Working { Fate::of(world) } else { Fate::default() };
    let are_all_banks_out = !banks(world).any(|bank| is_responsive(world, bank));
    let description = match (observation.state, coordinator_of_all(world)) {
        _ if let Some(warning) = three_phase::disagreement(world, &fate) => warning,
        (Working, Some(_)) => available(world),
        (Recovering, _) if fate.late.is_empty() => Description::new("", describe_leftover(world)),
        (Recovering, _) => Description::new(t!("In doubt."), late(world, &fate)),
        (state, _) if !fate.stuck.is_empty() => in_doubt(world, &fate, state == Blocked),
        (_, Some(_)) if is_impatient(world) => {
            Description::new("", t!("The coordinator might time out before a vote comes back."))
        }
        (state, None) if is_foreseeable || are_all_banks_out => {
            out_of_service(world, &fate, state == Blocked)
        }
        _ => Description::default(),
    };
    Description {
        evidence: three_phase::why_divided(world, &fate)
            .or_else(|| three_phase::termination(world, &fate))
            .unwrap_or_else(|| evidence(world, &fate)),
        sides: world.sides().into_iter().map(|side| side_note(world, observation, &fate, side)).collect(),
        ..description
    }
}

fn worded(world: &World, with_accounts: &'static str, without: &'static str) -> &'static str {
    if world.config.accounts { with_accounts } else { without }
}

/// Returns the participants that have been told to vote No.
fn refusing(world: &World) -> impl Iterator<Item = NodeId> {
    banks(world).filter(|bank| matches!(world.node(*bank).state, Some(Commit::Participant(it)) if it.refuses))
}

fn working_coordinators(world: &World) -> impl Iterator<Item = NodeId> {
    coordinators(world).filter(|node| is_responsive(world, *node))
}

/// Returns the coordinator that can decide and reaches the most banks.
fn best_placed(world: &World) -> Option<NodeId> {
    let able = working_coordinators(world).filter(|node| has_majority(world, *node));
    able.min_by_key(|node| std::cmp::Reverse(reached_banks(world, *node).count()))
}

fn coordinator_of_all(world: &World) -> Option<NodeId> {
    best_placed(world).filter(|node| reached_banks(world, *node).count() as u64 == world.config.participants)
}

fn is_impatient(world: &World) -> bool {
    world.config.vote_timeout < 2 * world.network.config.delay_max
}

fn available(world: &World) -> Description {
    let config = world.config;
    let among: NodeSet = working_coordinators(world).collect();
    let spare = (among.len() as u64).saturating_sub(majority(config.coordinators));
    let are_links_sound = world.network.cuts.is_empty() && world.network.rules.is_empty();
    let (crashes, risk) = if config.replicated && !are_links_sound {
        (None, String::new())
    } else if config.replicated && spare > 0 {
        (
            Some(spare),
            tn!(
                spare,
                "The coordinators can survive {n} crash.",
                "The coordinators can survive {n} crashes."
            ),
        )
    } else if config.replicated {
        (Some(0), t!("The next coordinator crash would stop commits.").to_owned())
    } else if let Some(risk) = three_phase::risk(config) {
        (None, risk.to_owned())
    } else if config.wait_in_doubt {
        (
            (among.len() == 1).then_some(0),
            worded(
                world,
                t!("A crash mid-vote can block a bank."),
                t!("A crash mid-vote can block a participant."),
            )
            .to_owned(),
        )
    } else {
        (None, t!("A participant that doesn't hear the decision aborts on its own.").to_owned())
    };
    let margin = crashes.map(|crashes| Margin { crashes, among });
    if let Some(abort) = latest_abort(world).filter(|_| refusing(world).next().is_none()) {
        let outlook = worded(world, t!("New transfers can commit."), t!("New transactions can commit."));
        return Description::new(outlook, abort);
    }
    let reason = match refusing(world).count() as u64 {
        0 => risk,
        count => tn!(
            count,
            "But {nodes} will vote No, so its next transaction will abort.",
            "But {nodes} will vote No, so their next transaction will abort.",
            nodes = names(world, refusing(world))
        ),
    };
    Description {
        margin,
        ..Description::new(worded(world, t!("Transfers can commit."), t!("Transactions can commit.")), reason)
    }
}

/// Says that the newest transaction aborts, if it does. With random transactions, the status would flicker.
fn latest_abort(world: &World) -> Option<String> {
    let coordinator = world.operations().last().filter(|_| world.config.rate == 0)?.client;
    let tx = Tx { coordinator, number: world.node(coordinator).disk.begun };
    world.ids().find(|node| world.node(*node).disk.decision(tx) == Some(Decision::Abort))?;
    match world.monitors.replies(coordinator, tx).and_then(|replies| replies.no.iter().next()) {
        Some(bank) => Some(t!("{tx} is aborted, because {node} voted No.", tx, node = world.title(bank))),
        // Among the banks, the next transfer soon takes its place.
        None => (!world.config.accounts).then(|| t!("{tx} is aborted.", tx)),
    }
}

fn in_doubt(world: &World, fate: &Fate, is_blocked: bool) -> Description {
    let is_locked = |bank| doubt(world, bank).is_some_and(|part| part.locked);
    let banks = names(world, fate.stuck.iter());
    let reason = if let Some(reason) = three_phase::why_stuck(world, fate) {
        reason
    } else if fate.stuck.iter().all(is_locked) {
        tn!(
            fate.stuck.len() as u64,
            "{banks} voted Yes and can't decide alone. It stays locked.",
            "{banks} voted Yes and can't decide alone. They stay locked.",
            banks
        )
    } else {
        t!("After voting Yes, {banks} will be stuck in doubt.", banks)
    };
    Description::new(if is_blocked { t!("Blocked.") } else { t!("Partly blocked.") }, reason)
}

fn late(world: &World, fate: &Fate) -> String {
    let banks = names(world, fate.late.iter());
    if let Some(outcome) = three_phase::termination(world, fate) {
        outcome
    } else if world.config.wait_in_doubt {
        t!("{banks} voted Yes and will eventually hear the decision.", banks)
    } else {
        t!("{banks} voted Yes, but will give up after the timeout.", banks)
    }
}

/// Explains why transfers fail although no bank is blocked.
fn out_of_service(world: &World, fate: &Fate, is_blocked: bool) -> Description {
    let config = world.config;
    if working_coordinators(world).next().is_none() {
        Description::new(
            worded(world, t!("No new transfer can start."), t!("No new transaction can start.")),
            three_phase::termination(world, fate).unwrap_or_default(),
        )
    } else if best_placed(world).is_none() {
        let why = t!(
            "Fewer than {needed} of the {all} coordinators can work together.",
            needed = majority(config.coordinators),
            all = config.coordinators
        );
        Description::new(worded(world, t!("No transfer can commit."), t!("No transaction can commit.")), why)
    } else if config.all_yes || config.replicated {
        let headline = if is_blocked {
            worded(world, t!("New transfers abort."), t!("New transactions abort."))
        } else {
            worded(world, t!("Some transfers abort."), t!("Some transactions abort."))
        };
        Description::new(headline, "")
    } else {
        Description::new(t!("Atomicity is at risk."), t!("The coordinator treats a missing vote as a Yes."))
    }
}

fn side_note(world: &World, observation: &Observation, fate: &Fate, nodes: NodeSet) -> SideNote {
    let served = observation.served();
    let can_coordinate = |node| {
        has_majority(world, node)
            && reached_banks(world, node).filter(|bank| served.contains(*bank)).count() > 1
    };
    let is_working = served.iter().any(|bank| nodes.contains(bank))
        || coordinators(world).any(|node| nodes.contains(node) && can_coordinate(node));
    let is_near = |coordinator| nodes.iter().any(|node| reaches(world, coordinator, node));
    let text = if is_working {
        worded(world, t!("can commit transfers"), t!("can commit transactions"))
    } else if nodes.iter().any(|node| fate.stuck.contains(node) && doubt(world, node).is_some()) {
        t!("in doubt: must wait")
    } else if !coordinators(world).any(is_near) {
        worded(world, t!("gets no new transfers"), t!("gets no new transactions"))
    } else if !banks(world).any(|bank| nodes.contains(bank)) {
        worded(world, t!("no bank access"), t!("reaches no participant"))
    } else if world.config.replicated || !world.config.all_yes {
        worded(world, t!("can't finish transfers"), t!("can't finish transactions"))
    } else {
        worded(world, t!("new transfers abort"), t!("new transactions abort"))
    };
    SideNote::new(nodes, is_working, text)
}

fn evidence(world: &World, fate: &Fate) -> String {
    if let Some((bank, part)) = fate.stuck.iter().find_map(|bank| Some((bank, doubt(world, bank)?))) {
        let bank = world.title(bank);
        let tx = part.tx;
        return t!("{bank} voted Yes on {tx} and can't get the decision from any node it asks.", bank, tx);
    }
    best_placed(world).map_or_else(
        || outages(world, coordinators(world)),
        |node| {
            t!(
                "{coordinator} can get a vote from {count} of the {all} participants.",
                coordinator = world.title(node),
                count = reached_banks(world, node).count(),
                all = world.config.participants
            )
        },
    )
}
