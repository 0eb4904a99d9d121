//! Load and goodput, as an observer of all nodes sees them. The service alone can't tell whether a reply is
//! useful: that depends on whether its caller is still waiting when it arrives.

use super::{Caller, Crowd, Layer, Retries, callee_of, last_service, story};
use netsplit_sim::{MS, Micros, MonitorContext, NodeId, PropertyReport, SharedVec, SortedMap};

const SAMPLE_EVERY: Micros = 200 * MS;
/// The story mentions a streak of this many late replies, and then one of this many timely replies.
const STREAK: u32 = 10;
/// The story mentions it when there are this many calls per request.
const AMPLIFICATION: u32 = 10;

/// Totals since the start of the run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sample {
    /// When it was taken, µs.
    pub at: Micros,
    /// Requests by users.
    pub requests: u32,
    /// Calls sent to the service that does the work, including retries.
    pub calls: u32,
    /// Requests by users that got their reply.
    pub successes: u32,
    /// The service time that was set, µs.
    pub service_time: Micros,
}

/// A caller's counters, which start again from zero after a crash.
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
    totals: Sample,
    callers: SortedMap<NodeId, Counters>,
    /// Whether the story last said that the service's work is wasted.
    wasting: bool,
    /// Replies in a row that contradict what the story last said.
    streak: u32,
    amplification_told: bool,
}

impl Traffic {
    /// Takes in an event. Returns whether it was the timely arrival of a reply from the service.
    pub fn observe(&mut self, seen: &MonitorContext<Retries>, report: &mut PropertyReport) -> bool {
        let now = seen.when.at;
        if self.samples.last().is_none_or(|last| now >= last.at + SAMPLE_EVERY) {
            self.samples.push_with_downsampling(Sample {
                at: now,
                service_time: seen.config.work,
                ..self.totals
            });
        }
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

    fn count_calls(&mut self, new: u32, service: NodeId, report: &mut PropertyReport) {
        self.totals.calls += new;
        let Sample { requests, calls, .. } = self.totals;
        if !self.amplification_told && requests > 0 && calls >= AMPLIFICATION * requests {
            self.amplification_told = true;
            let facts = [service.into(), calls.into(), requests.into()];
            report.add_story_line(story::TEN_FOR_ONE.fill_placeholders(facts));
        }
    }

    fn count_reply(&mut self, late: bool, service: NodeId, report: &mut PropertyReport) {
        self.streak = if late == self.wasting { 0 } else { self.streak + 1 };
        if self.streak == STREAK {
            (self.wasting, self.streak) = (late, 0);
            let sentence = if late { &story::WASTED_WORK } else { &story::IN_TIME_AGAIN };
            report.add_story_line(sentence.fill_placeholders([service.into(), STREAK.into()]));
        }
    }
}
