//! The status: how close the clocks are, and which of them are left to drift.

use super::accuracy::{
    can_ask, drift, falsetickers, has_quorum, offered_offset, outlook, recent_peak, skew, usual_skew,
};
use super::live::World;
use crate::clock_sync::{Kind, MASTER, Method, param};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::remedy::{Remedy, after};
use netsplit_kit::script::set;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Recovering, Working};
use netsplit_sim::{FormattedMs, MS, Margin, NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let clocks = outlook(world);
    let status = match clocks.unserved.iter().next() {
        Some(first) => unsynchronised(world, &clocks, first),
        None if clocks.served.is_empty() => Status::new(Blocked, t!("No computer is running."), ""),
        None => synchronised(world, &clocks.served),
    };
    let mut status = clocks.complete(status, world, world.ids(), &outlook);
    if status.remedy.is_empty() && !clocks.unserved.is_empty() {
        other_remedy(world).add_to(&mut status);
    }
    Status {
        sides: world.sides().into_iter().filter_map(|side| side_note(&clocks, side)).collect(),
        ..status
    }
}

fn synchronised(world: &World, computers: &NodeSet) -> Status {
    let limit = usual_skew(world, computers);
    let bound = FormattedMs(limit);
    let is_berkeley = world.config.method == Method::Berkeley;
    let faults = sentences(&[&outages(world, world.ids()), &wrong_servers(world), network_fault(world)]);
    if skew(world, computers) > limit {
        let detail = t!("A clock is more than {bound} off, but polling will correct it.", bound);
        return Status::new(Recovering, t!("Synchronising."), sentences(&[&detail, &faults]));
    }
    let accuracy = if is_berkeley {
        t!("The clocks are within {bound} of each other.", bound)
    } else if let Some(peak) = recent_peak(world, computers).filter(|peak| *peak > limit) {
        let peak = FormattedMs(peak.next_multiple_of(10 * MS));
        t!("Polling has reduced the largest offset from {peak} to {bound} or less.", peak, bound)
    } else {
        t!("Every running computer is within {bound} of the true time.", bound)
    };
    let margin = (faults.is_empty() && world.config.time_servers() > 1).then(|| Margin {
        crashes: world.config.time_servers() - servers_needed(world),
        among: world.running(Kind::TimeServer).collect(),
    });
    let remark = margin.as_ref().map_or(faults, |Margin { crashes: count, .. }| {
        tn!(*count, "NTP tolerates {count} server crash.", "NTP tolerates {count} server crashes.", count)
    });
    Status { margin, ..Status::new(Working, t!("Synchronised."), sentences(&[&accuracy, &remark])) }
}

fn servers_needed(world: &World) -> u64 {
    if world.config.majority { world.config.time_servers().div_ceil(2) } else { 1 }
}

fn network_fault(world: &World) -> &'static str {
    if !world.network.cuts.is_empty() {
        t!("Enough replies arrive despite the partition.")
    } else if world.network.config.loss > 0 {
        t!("Some polls are lost.")
    } else {
        ""
    }
}

fn wrong_servers(world: &World) -> String {
    let wrong = falsetickers(world);
    if wrong.is_empty() {
        return String::new();
    }
    let count = wrong.len() as u64;
    let nodes = names(world, wrong);
    tn!(count, "{nodes} is a falseticker.", "{nodes} are falsetickers.", nodes)
}

fn unsynchronised(world: &World, clocks: &Outlook, first: NodeId) -> Status {
    let count = clocks.unserved.len() as u64;
    let nodes = names(world, clocks.unserved.iter());
    let rate = FormattedMs((drift(world, &clocks.unserved) + MS / 2) / MS * MS);
    let headline = if world.config.every > 0 && offered_offset(world, first).is_some() {
        tn!(count, "{nodes} gets the wrong time.", "{nodes} get the wrong time.", nodes)
    } else if rate.0 == 0 {
        tn!(count, "{nodes} isn't kept in sync.", "{nodes} aren't kept in sync.", nodes)
    } else if clocks.served.is_empty() && count > 1 {
        t!("The clocks are drifting by up to {rate} a second.", rate)
    } else {
        tn!(
            count,
            "{nodes} is drifting by {rate} a second.",
            "{nodes} are drifting by up to {rate} a second.",
            nodes,
            rate
        )
    };
    let evidence = match world.config.method {
        _ if world.config.every == 0 => t!("Automatic polling is off.").to_owned(),
        Method::Berkeley => master_obstacle(world, clocks).to_owned(),
        Method::Cristian | Method::Ntp => server_obstacle(world, first),
    };
    let detail = sentences(&[&outages(world, world.ids()), &evidence]);
    Status { evidence, ..Status::new(clocks.state(), headline, detail) }
}

fn master_obstacle(world: &World, clocks: &Outlook) -> &'static str {
    if world.nodes.len() == 1 {
        t!("There is no other clock to compare with.")
    } else if !is_responsive(world, MASTER) {
        t!("Only the master corrects clocks.")
    } else if !has_quorum(world) {
        t!("The master can't reach a majority.")
    } else if clocks.served.is_empty() {
        t!("Too few readings agree to within γ.")
    } else {
        t!("The master corrects only the clocks that it can reach.")
    }
}

fn server_obstacle(world: &World, computer: NodeId) -> String {
    let count =
        world.running(Kind::TimeServer).filter(|server| can_ask(world, computer, *server)).count() as u64;
    let needed = servers_needed(world);
    match count {
        0 if world.running(Kind::TimeServer).next().is_none() => t!("Polls get no reply.").to_owned(),
        0 => t!("Polls can't reach a server.").to_owned(),
        _ if count < needed => t!("A poll needs {needed} replies, but gets only {count}.", needed, count),
        _ if offered_offset(world, computer).is_none() => t!("The replies disagree.").to_owned(),
        _ => wrong_servers(world),
    }
}

/// Says what to do when neither a restart nor a heal is enough.
fn other_remedy(world: &World) -> Remedy {
    let (text, setting) = match world.config.method {
        _ if world.config.every == 0 => (t!("Set the poll interval to 1 s."), param::every.ms(1_000)),
        Method::Berkeley => (t!("Raise the tolerance γ to 5 s."), param::gamma.ms(5_000)),
        Method::Cristian | Method::Ntp => (t!("Turn on “Trust the majority”."), param::majority.on()),
    };
    let inputs = vec![set(setting)];
    let changed = after(world, &inputs);
    let changed = changed.live_context();
    let clocks = outlook(&changed);
    let rest = clocks.complete(Status::new(Blocked, "", text), &changed, world.ids(), &outlook);
    if clocks.unserved.is_empty() || !rest.remedy.is_empty() {
        return Remedy { text: rest.detail, inputs: [inputs, rest.remedy].concat() };
    }
    let text = if falsetickers(world).is_empty() {
        t!("Start a new run.")
    } else {
        t!("Correct the server's clock.")
    };
    Remedy { text: text.to_owned(), inputs: Vec::new() }
}

fn side_note(clocks: &Outlook, side: NodeSet) -> Option<SideNote> {
    let has = |computers: &NodeSet| computers.iter().any(|computer| side.contains(computer));
    let (is_working, text) = match (has(&clocks.served), has(&clocks.unserved)) {
        (true, false) => (true, t!("stays in sync")),
        (true, true) => (false, t!("partly in sync")),
        (false, true) => (false, t!("not kept in sync")),
        (false, false) => return None,
    };
    Some(SideNote::new(side, is_working, text))
}
