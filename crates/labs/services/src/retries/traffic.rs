//! Measures load and goodput by observing all nodes. The service alone can't tell whether a reply is useful,
//! because that depends on whether the caller is still waiting when the reply arrives.

use super::{Caller, Crowd, Layer, Retries, callee_of, last_service, story};
use netsplit_sim::{MS, Micros, MonitorContext, NodeId, PropertyReport, SharedVec, SortedMap, sentence};

const SAMPLE_EVERY: Micros = 200 * MS;
/// The story reports wasted work after this many consecutive late replies, and recovery after this many
/// consecutive timely ones.
const STREAK: u32 = 10;
/// The time between recent samples, in µs, and how many of them are kept.
pub const RECENT_EVERY: Micros = 100 * MS;
const RECENT: u64 = 40;
/// The number of calls per request at which the story reports retry amplification.
const AMPLIFICATION: u32 = 10;

/// A sample of the running totals since the start of the run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sample {
    /// When the sample was taken, in µs.
    pub at: Micros,
    pub requests: u32,
    /// The number of calls sent to the service that does the work, including retries.
    pub calls: u32,
    /// The number of user requests that got a reply in time.
    pub successes: u32,
    /// The service time setting when the sample was taken, in µs.
    pub service_time: Micros,
    pub is_shedding: bool,
}

/// A caller's counters, which reset to zero after a crash.
#[derive(Clone, Copy, Debug, Default)]
struct Counters {
    made: u32,
    sent: u32,
    timely: u32,
    late: u32,
}

#[derive(Clone, Debug, Default)]
pub struct Traffic {
    pub samples: SharedVec<Sample>,
    /// The latest samples, which are evenly spaced and never thinned out.
    recent: Vec<Sample>,
    totals: Sample,
    pub last_retry_at: Option<Micros>,
    callers: SortedMap<NodeId, Counters>,
    /// Whether the story's latest report was that the service's work is being wasted.
    wasting: bool,
    /// The number of consecutive replies that contradict the story's latest report.
    streak: u32,
    amplification_told: bool,
}

impl Traffic {
    /// Updates the totals after an event. Returns whether the event was the timely arrival of a reply from
    /// the service.
    pub fn observe(&mut self, seen: &MonitorContext<Retries>, report: &mut PropertyReport) -> bool {
        let now = seen.when.at;
        self.totals =
            Sample { at: now, service_time: seen.config.work, is_shedding: seen.config.skip, ..self.totals };
        if self.samples.last().is_none_or(|last| now >= last.at + SAMPLE_EVERY) {
            self.samples.push_with_downsampling(self.totals);
        }
        self.sample_recent(now);
        let (caller, is_crowd) = match &seen.nodes[seen.node.index()].state {
            Some(Retries::Crowd(Crowd { caller, .. })) => (caller, true),
            Some(Retries::Layer(Layer { caller })) => (caller, false),
            _ => {
                self.callers.remove(&seen.node);
                return false;
            }
        };
        let Caller { made, sent, timely, late, .. } = *caller;
        let counters = self.callers.get_or_insert_default(seen.node);
        let before = std::mem::replace(counters, Counters { made, sent, timely, late });
        if sent > before.sent && made == before.made {
            self.last_retry_at = Some(now);
        }
        if is_crowd {
            self.totals.requests += made - before.made;
            self.totals.successes += timely - before.timely;
        }
        let service = last_service(seen.config);
        if callee_of(seen.node, seen.config) != service {
            return false;
        }
        self.count_calls(sent - before.sent, service, report);
        if timely > before.timely || late > before.late {
            self.count_reply(late > before.late, service, report);
        }
        timely > before.timely
    }

    fn sample_recent(&mut self, now: Micros) {
        let next = self.recent.last().map_or(0, |it| it.at / RECENT_EVERY + 1);
        let last = now / RECENT_EVERY;
        for step in next.max(last.saturating_sub(RECENT))..=last {
            if self.recent.len() as u64 == RECENT {
                self.recent.remove(0);
            }
            self.recent.push(Sample { at: step * RECENT_EVERY, ..self.totals });
        }
    }

    /// Returns the recent samples, and `more` that will follow if no further event happens.
    pub fn recent_and_next(&self, more: usize) -> SharedVec<Sample> {
        let steps = (self.totals.at / RECENT_EVERY + 1..).take(more);
        let next = steps.map(|step| Sample { at: step * RECENT_EVERY, ..self.totals });
        self.recent.iter().copied().chain(next).collect()
    }

    /// Whether the service's replies have been coming too late.
    pub fn is_wasting(&self) -> bool {
        self.wasting
    }

    fn count_calls(&mut self, new: u32, service: NodeId, report: &mut PropertyReport) {
        self.totals.calls += new;
        let Sample { requests, calls, .. } = self.totals;
        if !self.amplification_told && requests > 0 && calls >= AMPLIFICATION * requests {
            self.amplification_told = true;
            report.add_story_line(sentence!(story::TEN_FOR_ONE, service, calls, requests));
        }
    }

    fn count_reply(&mut self, late: bool, service: NodeId, report: &mut PropertyReport) {
        self.streak = if late == self.wasting { 0 } else { self.streak + 1 };
        if self.streak == STREAK {
            self.wasting = late;
            self.streak = 0;
            let sentence = if late { &story::WASTED_WORK } else { &story::IN_TIME_AGAIN };
            report.add_story_line(sentence!(sentence, service, STREAK));
        }
    }
}
