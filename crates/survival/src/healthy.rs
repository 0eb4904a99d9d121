//! The runs without faults into which the failures are injected.

use crate::run::{Run, replay};
use netsplit_sim::{Input, MessageId, Micros, NodeSet, Operation, Outcome, Trace, When};

/// Each failure is tried this often, each time with another seed and at another point of a request.
pub const TRIALS: usize = 6;
/// A write in a burst is acknowledged within the time of this many requests.
const REQUESTS_PER_BURST: u64 = 3;

/// A run that has stopped in the middle of its work.
pub struct Healthy {
    pub run: Run,
    /// The messages that a server has sent in the last event, along with its acknowledgement of a write. If it
    /// crashes now, those for other servers might not have left it.
    pub unsent: Vec<MessageId>,
    /// Whether users wait for the lab's work. If not, only the main button starts any.
    is_awaited: bool,
}

impl Healthy {
    /// Lets a run become healthy, and stops it during a request: the later, the higher `turn` is.
    pub fn new(mut run: Run, turn: usize) -> Self {
        let longest_wait = run.let_recover().longest_wait.filter(|wait| *wait > 0);
        let usual = run.world.spans().map_or(run.usual_wait(), |spans| spans.usual);
        let is_awaited = longest_wait.is_some();
        press_main_button(&mut run);
        // No user waits for some work, such as the spreading of a rumour. It is in its stride in its middle third.
        let request_time = longest_wait.unwrap_or(usual / 3);
        if !is_awaited {
            run.wait(usual / 3);
        }
        // Some writes are only at risk in a burst: a follower that is busy fetching one write misses the next.
        if turn % 2 == 1 {
            run.request_for_all();
            if let Some((when, unsent)) = acknowledgement(&run, REQUESTS_PER_BURST * request_time, turn / 2) {
                run.wait_until(when);
                return Healthy { run, unsent, is_awaited };
            }
        }
        run.wait(request_time * (turn as u64 + 1) / TRIALS as u64);
        Healthy { run, unsent: Vec::new(), is_awaited }
    }

    /// Gives a copy of the run new work, which shows what a failure does to later requests.
    pub fn give_work(&self, copy: &mut Run) {
        copy.request_for_all();
        if !self.is_awaited {
            press_main_button(copy);
        }
    }
}

fn press_main_button(run: &mut Run) {
    let work = run.world.work().map(|work| work.input);
    // A button that changes a setting would change the question.
    run.request(work.filter(|input| !matches!(input, Input::Set { .. })));
}

/// Looks ahead for `time` µs, and finds the event in which a server acknowledges a write. `nth` chooses among the
/// clients. Returns the instant after that event, when the write is most at risk, and the messages that it sends.
fn acknowledgement(run: &Run, time: Micros, nth: usize) -> Option<(When, Vec<MessageId>)> {
    let now = run.world.when();
    let mut ahead = run.clone();
    ahead.wait(time);
    let operations = ahead.world.client_operations().iter();
    let writes = operations.filter(|it| it.began_in() >= now.events && is_acknowledged_write(it));
    let writes: Vec<&Operation> = writes.collect();
    let writers: NodeSet = writes.iter().map(|write| write.client).collect();
    let writer = writers.iter().nth(nth.checked_rem(writers.len())?)?;
    // Once every client has had its turn, a later write of the burst gets one.
    let write = writes.iter().filter(|write| write.client == writer).take(nth / writers.len() + 1).last()?;

    let mut trace = Trace::default();
    replay(run.lab, &ahead.scenario(), Some(&mut trace));
    let reply = trace.message_received_by(write.ended_in()).filter(|reply| reply.sent_by > now.events)?;
    let sent = trace.messages_sent_by(reply.sent_by).map(|(_, message)| message.name);
    Some((When { at: reply.sent, events: reply.sent_by }, sent.collect()))
}

fn is_acknowledged_write(operation: &Operation) -> bool {
    operation.value.is_some() && matches!(operation.ended, Some((_, Outcome::Ok(_))))
}
