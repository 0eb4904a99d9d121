//! The status of both commit labs. It tells blocking, which keeps accounts locked, from faults that only abort
//! transfers.

mod three_phase;

use super::forecast::{
    Forecast, World, asked_about, banks, coordinators, doomed, doubt, has_majority, reached_banks, reaches,
};
use netsplit_kit::quorum::majority;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Margin, NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let forecast = Forecast::of(world);
    let mut status = match (forecast.coordinator_of_all(world), unreliability(world)) {
        _ if let Some(warning) = three_phase::disagreement(world, &forecast) => warning,
        (None, _) if !forecast.stuck.is_empty() => in_doubt(world, &forecast),
        (None, _) => out_of_service(world, &forecast),
        (Some(_), Some(reason)) => Status::new(Partial, t!("Some transfers might abort."), reason),
        (Some(_), None) if !forecast.late.is_empty() => {
            let detail = format!("{} {}", late(world, &forecast), t!("New transfers can then commit."));
            Status::new(Recovering, t!("In doubt."), detail)
        }
        (Some(_), None) if let Some(tx) = doomed(world) => {
            let detail = t!("{tx} is missing a Yes vote, so it has to abort. New transfers can commit.", tx);
            Status::new(Recovering, t!("Recovering."), detail)
        }
        (Some(node), None) if let Some(tx) = asked_about(world, node).next() => {
            let detail =
                t!("{coordinator} has to ask the banks how {tx} ended.", coordinator = world.title(node), tx);
            Status::new(Recovering, t!("Recovering."), detail)
        }
        (Some(coordinator), None) => available(world, coordinator),
    };
    if matches!(status.state, Blocked | Partial) {
        let remedy = find_remedy(world, banks(world).chain(coordinators(world)), &|after| {
            banks(after).all(|bank| is_responsive(after, bank))
                && unreliability(after).is_none()
                && Forecast::of(after).coordinator_of_all(after).is_some()
        });
        remedy.add_to(&mut status);
        three_phase::qualify_remedy(world, &forecast, &mut status);
    }
    Status {
        evidence: three_phase::why_divided(world, &forecast).unwrap_or_else(|| evidence(world, &forecast)),
        unserved: banks(world).filter(|bank| world.is_up(*bank) && !forecast.serves(*bank)).collect(),
        sides: world.sides().into_iter().map(|side| side_note(world, &forecast, side)).collect(),
        ..status
    }
}

fn working_coordinators(world: &World) -> impl Iterator<Item = NodeId> {
    coordinators(world).filter(|node| is_responsive(world, *node))
}

/// Returns the coordinator that can decide and reaches the most banks.
fn best_placed(world: &World) -> Option<NodeId> {
    let able = working_coordinators(world).filter(|node| has_majority(world, *node));
    able.min_by_key(|node| std::cmp::Reverse(reached_banks(world, *node).count()))
}

/// Says why a transfer can fail even though its processes are running and connected.
fn unreliability(world: &World) -> Option<&'static str> {
    if world.config.vote_timeout < 2 * world.network.config.delay_max {
        Some(t!("The coordinator might time out before a vote comes back. Increase the vote timeout."))
    } else {
        (world.network.config.loss > 0).then(|| t!("Messages are getting lost, so some votes never arrive."))
    }
}

fn available(world: &World, coordinator: NodeId) -> Status {
    let config = world.config;
    let among: NodeSet = working_coordinators(world).collect();
    let reached = among.iter().filter(|other| reaches(world, coordinator, *other)).count() as u64;
    let spare = reached.saturating_sub(majority(config.coordinators));
    let (crashes, risk) = if config.replicated && !world.network.cuts.is_empty() {
        (None, t!("It also reaches a majority of the coordinators.").to_owned())
    } else if config.replicated && spare > 0 {
        (
            Some(spare),
            tn!(
                spare,
                "The coordinators can survive {n} crash.",
                "The coordinators can survive {n} crashes."
            ),
        )
    } else if config.replicated || !config.wait_in_doubt && among.len() == 1 {
        (Some(0), t!("If that coordinator crashes, commits stop.").to_owned())
    } else if !world.network.cuts.is_empty() {
        (None, t!("The partition doesn't affect its transfers.").to_owned())
    } else if let Some(risk) = three_phase::risk(config) {
        (None, risk.to_owned())
    } else if config.wait_in_doubt {
        ((among.len() == 1).then_some(0), t!("A crash mid-vote can block a bank.").to_owned())
    } else {
        (None, t!("A bank that doesn't hear the decision aborts on its own.").to_owned())
    };
    let reach = t!("{coordinator} reaches every bank.", coordinator = world.title(coordinator));
    Status {
        margin: crashes.map(|crashes| Margin { crashes, among }),
        ..Status::new(
            Working,
            t!("Transfers can commit."),
            sentences(&[&outages(world, coordinators(world)), &reach, &risk]),
        )
    }
}

fn in_doubt(world: &World, forecast: &Forecast) -> Status {
    let count = forecast.stuck.len() as u64;
    let banks = names(world, forecast.stuck.iter());
    let parts: Option<Vec<_>> = forecast.stuck.iter().map(|bank| doubt(world, bank)).collect();
    let detail = if let Some(reason) = three_phase::why_stuck(world, forecast) {
        reason
    } else if parts.is_some_and(|parts| parts.iter().all(|part| part.locked)) {
        tn!(
            count,
            "{banks} voted Yes and can't decide alone, so it stays locked.",
            "{banks} voted Yes and can't decide alone, so they stay locked.",
            banks
        )
    } else {
        t!("After voting Yes, {banks} will be stuck in doubt.", banks)
    };
    if forecast.groups.is_empty() {
        Status::new(Blocked, t!("Blocked."), detail)
    } else {
        Status::new(Partial, t!("Partly blocked."), detail)
    }
}

fn late(world: &World, forecast: &Forecast) -> String {
    let banks = names(world, forecast.late.iter());
    if let Some(outcome) = three_phase::termination(world, forecast) {
        outcome
    } else if world.config.wait_in_doubt {
        t!("{banks} voted Yes and will eventually hear the decision.", banks)
    } else {
        t!("{banks} voted Yes and will wait for the decision only until the timeout.", banks)
    }
}

/// Explains why transfers fail although no bank is blocked.
fn out_of_service(world: &World, forecast: &Forecast) -> Status {
    let Some(coordinator) = best_placed(world) else { return without_coordinator(world, forecast) };
    let missing: NodeSet = banks(world).filter(|bank| !reaches(world, coordinator, *bank)).collect();
    let is_broke = banks(world).all(|bank| world.node(bank).disk.balance <= 0);
    let coordinator = world.title(coordinator);
    let banks = names(world, missing.iter());
    let state = if forecast.groups.is_empty() { Blocked } else { Partial };
    let detail = if is_broke {
        t!("Every account is empty, so the paying bank votes No.").to_owned()
    } else if missing.is_empty() {
        unreliability(world).unwrap_or(t!("The coordinator times out waiting for votes.")).to_owned()
    } else if !world.config.all_yes && !world.config.replicated {
        let detail = t!(
            "{coordinator} gets no vote from {banks} and treats the silence as a Yes.",
            coordinator,
            banks
        );
        return Status::new(state, t!("Atomicity is at risk."), detail);
    } else {
        let is_cut = missing.iter().any(|bank| is_responsive(world, bank));
        let cause = if is_cut && missing.len() as u64 == world.config.participants {
            t!("{coordinator} is cut off.", coordinator)
        } else if is_cut {
            t!("{coordinator} can't reach {banks}.", coordinator, banks)
        } else {
            outages(world, missing.iter())
        };
        let is_locked = |bank: &NodeId| doubt(world, *bank).is_some_and(|part| part.locked);
        let locked: Vec<_> = forecast.late.iter().filter(is_locked).collect();
        let effect = if is_cut && !missing.iter().all(|bank| is_responsive(world, bank)) {
            // Two remedies leave no room for more.
            outages(world, missing.iter())
        } else if let Some(outcome) = three_phase::termination(world, forecast) {
            outcome
        } else if locked.is_empty() || !world.config.wait_in_doubt {
            t!("A commit needs every vote.").to_owned()
        } else {
            let count = locked.len() as u64;
            let banks = names(world, locked);
            tn!(
                count,
                "{banks} stays locked until it learns the decision.",
                "{banks} stay locked until they learn the decision.",
                banks
            )
        };
        format!("{cause} {effect}")
    };
    Status::new(
        state,
        if state == Blocked { t!("New transfers abort.") } else { t!("Some transfers abort.") },
        detail,
    )
}

fn without_coordinator(world: &World, forecast: &Forecast) -> Status {
    if working_coordinators(world).next().is_some() {
        let all = world.config.coordinators;
        let needed = majority(world.config.coordinators);
        let detail = t!(
            "At least {needed} of the {all} coordinators must be working and connected to each other.",
            needed,
            all
        );
        return Status::new(Blocked, t!("No transfer can commit."), detail);
    }
    if !world.network.cuts.is_empty()
        && let Some(outcome) = three_phase::termination(world, forecast)
    {
        // Two remedies and a broken assumption leave room for little else.
        return Status::new(Blocked, outages(world, world.ids()), outcome);
    }
    let banks = if !forecast.late.is_empty() {
        late(world, forecast)
    } else if world.network.cuts.is_empty() && banks(world).any(|bank| world.is_up(bank)) {
        t!("No running bank will be stuck in doubt.").to_owned()
    } else {
        String::new()
    };
    Status::new(Blocked, t!("No new transfer can start."), sentences(&[&outages(world, world.ids()), &banks]))
}

fn side_note(world: &World, forecast: &Forecast, nodes: NodeSet) -> SideNote {
    let is_working = nodes.iter().any(|node| forecast.serves(node));
    let is_near = |coordinator| nodes.iter().any(|node| reaches(world, coordinator, node));
    let text = if is_working {
        t!("can commit transfers")
    } else if nodes.iter().any(|node| forecast.stuck.contains(node) && doubt(world, node).is_some()) {
        t!("in doubt: must wait")
    } else if !coordinators(world).any(is_near) {
        t!("gets no new transfers")
    } else if !banks(world).any(|bank| nodes.contains(bank)) {
        t!("no bank access")
    } else if world.config.replicated || !world.config.all_yes {
        t!("can't finish transfers")
    } else {
        t!("new transfers abort")
    };
    SideNote::new(nodes, is_working, text)
}

fn evidence(world: &World, forecast: &Forecast) -> String {
    if let Some((bank, part)) = forecast.stuck.iter().find_map(|bank| Some((bank, doubt(world, bank)?))) {
        let bank = world.title(bank);
        let tx = part.tx;
        return t!("{bank} voted Yes on {tx} and can't get the decision from any node it asks.", bank, tx);
    }
    best_placed(world).map_or_else(
        || outages(world, coordinators(world)),
        |node| {
            t!(
                "{coordinator} can get a vote from {count} of the {all} banks.",
                coordinator = world.title(node),
                count = reached_banks(world, node).count(),
                all = world.config.participants
            )
        },
    )
}
