//! Says in a few words how the failures of a row end.

use crate::outcome::Harm;
use crate::trial::Trial;
use crate::{Failure, Kind, Outcome};
use netsplit_sim::{MS, Micros, ServiceState};
use netsplit_text::{shown, t};

/// Describes the `worst` outcome of a `failure`. The `trials` only say how long a recovery takes.
pub fn verdict(worst: &Outcome, failure: &Failure, trials: &[&Trial]) -> String {
    let service = match worst.harm {
        Harm::None => recovery(trials),
        Harm::Degraded if worst.has_failed_at_first => {
            t!("fails some requests, and then is degraded").to_owned()
        }
        Harm::Degraded if worst.sides == [Some(ServiceState::Working); 2] => {
            t!("works on both sides").to_owned()
        }
        Harm::Degraded => t!("is degraded").to_owned(),
        Harm::SlowRecovery => t!("recovers very slowly").to_owned(),
        Harm::Unknown => t!("can't tell").to_owned(),
        Harm::OneSide(side) => one_side(side, failure),
        Harm::Partial => t!("works only in part").to_owned(),
        Harm::Stopped => t!("stops").to_owned(),
    };
    match worst.violations.first() {
        _ if worst.is_data_lost() => t!("{service}, and loses data", service),
        Some(property) => t!("{service}, and violates {property}", service, property = property.label.text()),
        None => service,
    }
}

/// Gives the upper quartile of the waits. The median would hide the failures that hit the leader among the others.
fn recovery(trials: &[&Trial]) -> String {
    let mut interruptions: Vec<Micros> =
        trials.iter().filter_map(|trial| trial.outcome.interruption).collect();
    interruptions.sort_unstable();
    let Some(wait) = interruptions.get(3 * interruptions.len() / 4) else { return t!("works").to_owned() };
    let time = rough_time(*wait);
    let is_always_hit = interruptions.len() == trials.len();
    let loses_requests = trials.iter().any(|trial| trial.outcome.has_failed_at_first);
    match (is_always_hit, loses_requests) {
        (true, false) => t!("back in about {time}", time),
        (false, false) => t!("works, or is back in about {time}", time),
        (true, true) => t!("fails some requests for about {time}", time),
        (false, true) => t!("works, or fails some requests for about {time}", time),
    }
}

/// Rounds to one digit, because a few runs don't tell more. 15 is a step too, or 16 would seem twice as long as 14.
fn rough_time(time: Micros) -> String {
    let ms = time.div_ceil(MS).max(1);
    let unit = 10_u64.pow(ms.ilog10());
    let step = if ms / unit == 1 { unit.div_ceil(2) } else { unit };
    match (ms + step / 2) / step * step {
        rounded @ ..1_000 => format!("{rounded} ms"),
        1_500 => format!("{} s", shown(1.5, 1)),
        rounded => format!("{} s", rounded / 1_000),
    }
}

fn one_side(working: Option<usize>, failure: &Failure) -> String {
    match working {
        Some(side) if failure.kind == Kind::SiteSplit => {
            t!("works only in {site}", site = &failure.labels[side])
        }
        Some(1) if let Some(services) = &failure.tiebreaker => {
            t!("works only on the side with {services}", services)
        }
        Some(side) if failure.sides[side].len() > failure.sides[1 - side].len() => {
            t!("works only on the larger side").to_owned()
        }
        _ => t!("works only on one side").to_owned(),
    }
}
