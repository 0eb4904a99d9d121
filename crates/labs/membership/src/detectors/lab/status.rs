//! Says whether the members' suspicions match the actual crashes.

use super::live::World;
use super::mistakes::{
    cause, crashed, detection_time, false_suspect, has_lasting_suspicion, has_lately_erred,
    has_noticed_every_crash, outdated_suspicion,
};
use crate::detectors::{Member, Method};
use netsplit_kit::reach::is_responsive;
use netsplit_sim::ServiceState::{Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Fault, Need, Observation, Progress, Request, Service, Status, Timing,
};
use netsplit_text::{t, tn};

/// A member needs to suspect every member that has crashed.
const COMPLETENESS: u32 = 0;
/// It also needs to trust all the others.
const ACCURACY: u32 = 1;
/// Larger groups send too many messages for a forecast.
const FORECAST_MEMBERS_MAX: u64 = 20;

pub const SERVICE: Service<Member> =
    Service { progress, condition, describe, ..Service::new(needs, |_, _| Request::default(), timing) };

fn needs(world: &World) -> Vec<Need> {
    let members = world.ids().filter(|member| is_responsive(world, *member));
    members.flat_map(|user| [COMPLETENESS, ACCURACY].map(|part| Need { user, part })).collect()
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let Need { user, part } = attempt.need;
    Progress::served_if(if part == COMPLETENESS {
        has_noticed_every_crash(world, user)
    } else {
        !has_lasting_suspicion(world, user)
    })
}

fn timing(world: &World) -> Timing {
    Timing { hops: 2, work: world.config.every, timeout: detection_time(world.config) }
}

fn condition(world: &World) -> Condition {
    if passing_trouble(world).is_some() { Condition::Impaired } else { Condition::Normal }
}

/// The sides of a cut get no captions, because the cards say whom each member suspects.
fn describe(world: &World, observation: &Observation) -> Description {
    match observation.state {
        Partial if observation.unmet.iter().all(|need| need.part == ACCURACY) => {
            // The general sentence names these faults, which would pass for a pause or a slow link.
            let is_general =
                observation.causes.iter().any(|it| matches!(it, Fault::Stall(_) | Fault::Loss(_)));
            let why = cause(world, observation.causes.contains(&Fault::Partition)).filter(|_| !is_general);
            inaccurate(
                !observation.unmet.is_empty() && false_suspect(world).is_some(),
                why.unwrap_or_default(),
            )
        }
        Recovering => with_rule(passing_trouble(world).unwrap_or_default()),
        Working => with_rule(accurate(world)),
        _ => Description::default(),
    }
}

fn with_rule(words: Description) -> Description {
    let evidence = t!(
        "A running member keeps giving signs of life, whereas a crashed one stays silent and is suspected."
    );
    Description { evidence: evidence.to_owned(), ..words }
}

/// Goes by what the members believe now.
pub fn status_of_large_group(world: &World) -> Option<Status> {
    if world.config.members <= FORECAST_MEMBERS_MAX || world.running(()).next().is_none() {
        return None;
    }
    let is_mistaken = false_suspect(world).is_some();
    // SWIM's indirect probes might get round a cut.
    let why = cause(world, is_mistaken || world.config.method != Method::Swim);
    let (state, words) = match (why, passing_trouble(world)) {
        (Some(why), _) => (Partial, inaccurate(is_mistaken, why)),
        (None, Some(words)) => (Recovering, words),
        (None, None) => (Working, accurate(world)),
    };
    Some(Status { evidence: words.evidence, ..Status::new(state, words.headline, words.reason) })
}

fn inaccurate(is_mistaken: bool, why: String) -> Description {
    let headline = if is_mistaken { t!("False suspicion.") } else { t!("Expect false suspicions.") };
    let evidence = t!("A detector sees only silence, and can't tell what caused it.").to_owned();
    Description { evidence, ..Description::new(headline, why) }
}

/// Describes how the members' beliefs differ from the truth, if they do or lately did.
fn passing_trouble(world: &World) -> Option<Description> {
    if !world.running(()).all(|observer| has_noticed_every_crash(world, observer)) {
        return Some(undetected(world));
    }
    if let Some((observer, target)) = outdated_suspicion(world) {
        let why = t!(
            "{target} is reachable again, but {observer} needs a heartbeat to know.",
            target = world.title(target),
            observer = world.title(observer)
        );
        return Some(Description::new(t!("Outdated suspicion."), why));
    }
    let why = match (false_suspect(world), world.config.method) {
        (Some(_), Method::Swim) => t!("A running member is suspected until its refutation has spread."),
        (Some(_), _) => t!("A running member is suspected until its next heartbeat arrives."),
        (None, _) if has_lately_erred(world) => t!("A running member was suspected a moment ago."),
        (None, _) => return None,
    };
    Some(Description::new(t!("False suspicion."), why))
}

fn crashes_in_words(world: &World) -> String {
    match crashed(world).count() as u64 {
        1 => t!("{node} has crashed.", node = world.in_words(crashed(world))),
        count => tn!(count, "{n} member has crashed.", "{n} members have crashed."),
    }
}

fn undetected(world: &World) -> Description {
    let how = match world.config.method {
        Method::Timeout => t!("A member notices a crash only when its timeout expires.").to_owned(),
        Method::Accrual => {
            t!("A member notices a crash only when φ reaches {phi}.", phi = world.config.threshold)
        }
        Method::Swim => t!("A member notices a crash by a failed ping or by gossip.").to_owned(),
    };
    Description::new(t!("Detection is under way."), how)
}

fn accurate(world: &World) -> Description {
    let running = world.running(()).count() as u64;
    if running < world.config.members {
        return Description::new(t!("Every crash is detected."), crashes_in_words(world));
    }
    let is_cut = world.config.method == Method::Swim && !world.network.cuts.is_empty();
    let reason = if is_cut {
        t!("Indirect probes can bypass the cut.").to_owned()
    } else {
        t!("All {count} are running.", count = running)
    };
    Description::new(t!("No member is suspected."), reason)
}
