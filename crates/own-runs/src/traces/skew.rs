//! Finds clock skew between services from spans that fall outside their parents.

use super::ReadSpan;
use crate::builder::{Builder, TIME_MAX};
use crate::{Axis, Check, CheckStatus, Finding};
use netsplit_sim::{MS, Micros};
use netsplit_text::t;
use std::collections::BTreeMap;

/// The smallest clock offset worth reporting, in µs. Some SDKs round start times, and a server can close its
/// span just after replying.
const OFFSET_MIN: Micros = MS;

/// Reports the largest observable clock offset between each pair of services.
pub fn report(builder: &mut Builder, spans: &[ReadSpan]) {
    if builder.run.arrows.is_empty() {
        let detail =
            t!("No span has a parent in another service, so there are no clocks to compare.").to_owned();
        let name = t!("Clocks agree").to_owned();
        return builder.run.checks.push(Check { name, status: CheckStatus::Unknown, detail });
    }
    let mut largest: BTreeMap<(u16, u16, bool), (Micros, u32, u32)> = BTreeMap::new();
    for (bar, child) in builder.run.spans.iter().zip(spans) {
        let Some((place, parent)) = bar.parent.map(|place| (place, &spans[place as usize])) else { continue };
        let [caller, callee] = [place, bar.event].map(|event| builder.run.event(event).lane);
        // A client that has timed out doesn't wait for the child span to end.
        let has_waited = parent.is_client
            && !child.is_detached
            && !parent.has_failed
            && child.until - child.from <= parent.until - parent.from;
        let early = parent.from.saturating_sub(child.from);
        let late = child.until.saturating_sub(parent.until);
        let is_behind = early >= OFFSET_MIN;
        let is_ahead = has_waited && late >= OFFSET_MIN;
        if caller == callee || !(is_behind || is_ahead) {
            continue;
        }
        let offset = if is_behind { early } else { late };
        let worst = largest.entry((caller, callee, is_behind)).or_default();
        *worst = (*worst).max((offset, place, bar.event));
    }
    let status = if largest.is_empty() { CheckStatus::Holds } else { CheckStatus::Violated };
    let detail = t!("Netsplit detects clock skew when a child span falls outside its parent, so a small \
        skew can go unnoticed.")
    .to_owned();
    builder.run.checks.push(Check { name: t!("Clocks agree").to_owned(), status, detail });
    for ((caller, callee, is_behind), (offset, parent, child)) in largest {
        let caller = builder.run.lane(caller);
        let callee = builder.run.lane(callee);
        let offset = Axis::Time.label(offset.min(TIME_MAX));
        let message = if is_behind {
            t!(
                "Clock skew: a span in {callee} starts before its parent in {caller}, so {callee}'s clock \
                    is at least {offset} behind.",
                callee,
                caller,
                offset
            )
        } else {
            t!(
                "Clock skew: a span in {callee} ends after {caller} has received the response, so \
                    {callee}'s clock is probably at least {offset} ahead.",
                callee,
                caller,
                offset
            )
        };
        builder.report(Finding { at: child, ..Finding::new("clock-skew", vec![parent, child], message, "") });
    }
}
