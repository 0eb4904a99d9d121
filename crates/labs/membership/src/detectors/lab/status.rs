//! Says whether the members' suspicions match the actual crashes.

use super::live::World;
use super::mistakes::{self, Cause, Mistake, are_all_heard, has_crashed, suspects, withdraws_suspicions};
use crate::detectors::{Method, param};
use netsplit_kit::remedy::{Remedy, find_remedy};
use netsplit_kit::script::set;
use netsplit_kit::status_words::sentences;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{NodeId, NodeSet, Status};
use netsplit_text::{t, tn};

/// The sides of a cut get no captions, because the cards say whom each member suspects.
pub fn status(world: &World) -> Status {
    let mistakes = mistakes::lasting(world);
    let actual = mistakes.iter().find(|it| is_lasting(**it) && suspects(world, it.observer, it.target));
    let status = match actual.or(mistakes.first()) {
        Some(mistake) => inaccurate(world, *mistake),
        None if world.running(()).next().is_none() => stopped(world),
        None => undetected(world)
            .or_else(|| passing_mistake(world))
            .or_else(|| overdue(world))
            .unwrap_or_else(|| accurate(world)),
    };
    let unserved: NodeSet = mistakes.iter().map(|mistake| mistake.observer).collect();
    Status { unserved, ..status }
}

fn stopped(world: &World) -> Status {
    let mut status = Status::new(Blocked, t!("No member is running."), t!("Failure detection has stopped."));
    find_remedy(world, world.ids(), &|after| after.running(()).next().is_some()).add_to(&mut status);
    status
}

/// Slow acks and short timeouts cause suspicions that come and go.
fn is_lasting(mistake: Mistake) -> bool {
    !matches!(mistake.cause, Cause::SlowAcks | Cause::ShortTimeout)
}

fn inaccurate(world: &World, mistake: Mistake) -> Status {
    let observer = world.title(mistake.observer);
    let target = world.title(mistake.target);
    let why = match mistake.cause {
        Cause::Pause => t!("{target} is only paused, but its silence looks like a crash.", target),
        Cause::Network => {
            t!("{observer} can't hear {target}, and a long silence looks like a crash.", target, observer)
        }
        Cause::SlowAcks => {
            t!("Acks from {target} reach {observer} too late. Lengthen the period.", target, observer)
        }
        Cause::ShortTimeout => {
            t!("The timeout expires before the next heartbeat is due. Lengthen the timeout.").to_owned()
        }
        Cause::NeverWithdrawn => t!("{target} is running, but a suspicion is never withdrawn.", target),
    };
    let headline = if is_lasting(mistake) && suspects(world, mistake.observer, mistake.target) {
        t!("False suspicion.")
    } else {
        t!("Expect false suspicions.")
    };
    let mut status = Status::new(Partial, headline, why);
    if !are_all_heard(world) {
        t!("A detector sees only silence, and can't tell what caused it.").clone_into(&mut status.evidence);
        find_remedy(world, world.ids().filter(|node| !has_crashed(world, *node)), &are_all_heard)
            .add_to(&mut status);
    }
    if !withdraws_suspicions(world.config) {
        let (text, rule) = match world.config.method {
            Method::Swim => (t!("Turn on “Refutation”."), param::refute),
            _ => (t!("Turn on “Trust again after a heartbeat”."), param::trust),
        };
        Remedy { text: text.to_owned(), inputs: vec![set(rule.on())] }.add_to(&mut status);
    }
    status
}

fn crashed(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|node| has_crashed(world, *node))
}

fn crashes_in_words(world: &World) -> String {
    match crashed(world).count() as u64 {
        1 => t!("{node} has crashed.", node = world.in_words(crashed(world))),
        count => tn!(count, "{n} member has crashed.", "{n} members have crashed."),
    }
}

fn undetected(world: &World) -> Option<Status> {
    crashed(world).find(|dead| world.running(()).any(|observer| !suspects(world, observer, *dead)))?;
    let how = match world.config.method {
        Method::Timeout => t!("A member notices only when its timeout expires.").to_owned(),
        Method::Accrual => {
            t!(
                "A member is suspected only when its silence drives φ up to {phi}.",
                phi = world.config.threshold
            )
        }
        Method::Swim => t!("A member notices only when a ping fails or the news reaches it.").to_owned(),
    };
    Some(Status::new(Recovering, t!("Detection is under way."), format!("{} {how}", crashes_in_words(world))))
}

fn passing_mistake(world: &World) -> Option<Status> {
    let is_suspected = |target: &NodeId| world.running(()).any(|observer| suspects(world, observer, *target));
    world.running(()).find(is_suspected)?;
    let detail = match world.config.method {
        Method::Swim => t!("A running member is suspected until its refutation has spread."),
        _ => t!("A running member is suspected until its next heartbeat arrives."),
    };
    Some(Status::new(Recovering, t!("False suspicion."), detail))
}

/// The silence from a fault that is over can still grow into a suspicion.
fn overdue(world: &World) -> Option<Status> {
    let repaired = world.last_change_at.filter(|_| world.config.method != Method::Swim)?;
    let has_missed_one = |observer: NodeId| {
        let mut peers = world.node(observer).state.into_iter().flat_map(|member| &member.peers);
        peers.any(|(node, peer)| {
            world.is_up(*node) && world.true_time(observer, peer.heard) + world.config.every < repaired
        })
    };
    world.running(()).any(has_missed_one).then(|| {
        let detail = t!("A running member might be suspected before its next heartbeat arrives.");
        Status::new(Recovering, t!("Heartbeats are overdue."), detail)
    })
}

fn accurate(world: &World) -> Status {
    let running = world.running(()).count() as u64;
    let (headline, detail) = if running == world.config.members {
        (t!("No member is suspected."), t!("All {count} are running.", count = running))
    } else {
        let noticed = tn!(
            running,
            "Only {n} member is left, and it has noticed.",
            "The other {n} have noticed and trust each other."
        );
        (t!("Every crash is detected."), format!("{} {noticed}", crashes_in_words(world)))
    };
    let is_cut = |one| world.running(()).any(|other| world.network.blocks(one, other));
    let caveat = if world.running(()).any(is_cut) {
        t!("Indirect probes can bypass the cut.")
    } else if !world.network.cuts.is_empty() {
        t!("Running members can still reach each other.")
    } else if world.network.config.loss > 0 {
        t!("Lost messages can cause false suspicions.")
    } else if world.config.method == Method::Accrual && running == world.config.members {
        t!("While a heartbeat is late, φ keeps rising.")
    } else {
        ""
    };
    Status::new(Working, headline, sentences(&[&detail, caveat]))
}
