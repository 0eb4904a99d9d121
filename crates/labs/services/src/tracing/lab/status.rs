//! Says whether orders succeed, and how much of each one the collector gets to see.

use super::calls::{callees, can_succeed, can_time_out, reporters};
use super::live::World;
use crate::disruption::{aftermath, describe_faults};
use crate::tracing::customer::GIVES_UP;
use crate::tracing::{COLLECTOR, CUSTOMER, Config, Kind, SERVICES, WEB};
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::sentences;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status, format_decimal};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let (reporters, faults) = (reporters(world), describe_faults(world, &links(world)));
    let status = match () {
        () if !can_succeed(world) => failing(world, &faults, &coverage(world.config, &reporters)),
        () if !is_intact(world) => incomplete(world, &reporters, faults),
        () if can_time_out(world) => Status::new(Partial, t!("Slow orders can fail."), timeout_advice()),
        () => aftermath(world, GIVES_UP).unwrap_or_else(|| succeeding(world.config, &faults)),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, side, &reporters)).collect();
    Status { evidence: coverage(world.config, &reporters), sides, ..status }
}

/// Lists the calls before the reports, because a broken call matters more.
fn links(world: &World) -> Vec<(NodeId, NodeId)> {
    let calls = world.ids().flat_map(|caller| callees(caller).map(move |callee| (callee, caller)));
    let reports = world.running(Kind::Service).map(|service| (service, COLLECTOR));
    [(CUSTOMER, WEB)].into_iter().chain(calls).chain(reports).collect()
}

fn is_intact(world: &World) -> bool {
    reporters(world).len() == SERVICES.len() && world.network.config.loss == 0
}

fn coverage(config: &Config, reporters: &[NodeId]) -> String {
    if reporters.is_empty() || config.share == 0 && !config.tail {
        return t!("No new order is traced.").to_owned();
    }
    let (count, all) = (reporters.len() as u64, SERVICES.len());
    tn!(count, "{n} of {all} services reports spans.", "{n} of {all} services report spans.", all)
}

fn timeout_advice() -> &'static str {
    t!("Calls outlast their timeout. Raise it, or make the calls faster.")
}

fn failing(world: &World, faults: &str, coverage: &str) -> Status {
    let headline = if world.is_up(CUSTOMER) { t!("Every new order fails.") } else { t!("No orders arrive.") };
    let remedy = find_remedy(world, world.ids(), &can_succeed);
    let consequence = if remedy.inputs.is_empty() { timeout_advice() } else { coverage };
    let mut status = Status::new(Blocked, headline, sentences(&[faults, consequence]));
    remedy.add_to(&mut status);
    Status { unserved: world.running(Kind::Customer).collect(), ..status }
}

fn incomplete(world: &World, reporters: &[NodeId], faults: String) -> Status {
    let headline = match () {
        () if world.network.config.loss > 0 || can_time_out(world) => {
            t!("Orders can fail, and spans go missing.")
        }
        () if reporters.is_empty() => t!("New orders succeed, but no spans are collected."),
        () => t!("New orders succeed, but their traces have gaps."),
    };
    let mut status = Status::new(Partial, headline, faults);
    find_remedy(world, world.ids(), &is_intact).add_to(&mut status);
    Status { unserved: world.running(Kind::Service).filter(|it| !reporters.contains(it)).collect(), ..status }
}

fn succeeding(config: &Config, faults: &str) -> Status {
    let share = format_decimal(config.share as i64, 2);
    let tracing = match () {
        () if !config.context => {
            t!("Without context propagation, each call starts its own trace.").to_owned()
        }
        () if config.tail => t!("Tail sampling keeps only the slow and failed traces.").to_owned(),
        () if config.share == 10_000 => {
            t!("Each one leaves a complete trace of {count} spans.", count = SERVICES.len())
        }
        () if config.decision => t!("Head sampling traces {share}% of them, slow or not.", share),
        () => t!("Only {share}% of their spans are recorded.", share),
    };
    let skew = if config.off > 0 { t!("Clock skew shifts the timestamps.") } else { "" };
    Status::new(Working, t!("Orders succeed."), sentences(&[faults, &tracing, skew]))
}

fn side_note(world: &World, side: NodeSet, reporters: &[NodeId]) -> SideNote {
    match (side.contains(CUSTOMER), side.contains(COLLECTOR)) {
        (true, _) if can_succeed(world) => SideNote::new(side, true, t!("orders succeed")),
        (true, _) => SideNote::new(side, false, t!("orders fail")),
        (_, true) => {
            let (count, all) = (reporters.len(), SERVICES.len());
            SideNote::new(side, count == all, t!("gets {count} of {all} spans", count, all))
        }
        _ => SideNote::new(side, false, t!("cut off from the callers")),
    }
}
