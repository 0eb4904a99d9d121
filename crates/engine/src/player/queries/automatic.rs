//! Tells the lab's ongoing work from the reader's actions, so that it isn't mistaken for their effect.

use crate::player::input_kinds::is_work;
use crate::player::timeline::Timeline;
use netsplit_sim::{EventKind, EventRecord, StoryRecord};

/// How many causes are followed back from a line, which bounds a frame's work.
const CAUSES_MAX: usize = 32;

/// Whether the reader has acted, and a line is about work that the lab has given itself since their latest request.
pub fn is_about_automatic_request(timeline: &Timeline, told: &StoryRecord) -> bool {
    let Some(command) = command_behind(timeline, told) else { return false };
    let inputs = timeline.applied_inputs();
    let since = inputs.iter().rev().take_while(|timed| timed.when.at >= command.at);
    let is_work_alone = since.clone().filter(|timed| timed.input.command().is_some()).all(is_work);
    // A paused node takes its commands later, and then the time doesn't tell whose they are.
    let is_given_then = since.last().is_some_and(|timed| timed.when.at == command.at);
    let latest_action = || inputs.iter().rfind(|timed| !is_work(timed));
    is_work_alone && is_given_then && latest_action().is_some_and(|timed| timeline.is_by_reader(timed))
}

/// Returns the command that led to a line. Timeouts and routine messages would lead to unrelated commands.
fn command_behind<'a>(timeline: &'a Timeline, told: &StoryRecord) -> Option<&'a EventRecord> {
    let trace = timeline.trace();
    let delay = timeline.world().network_config().delay_max;
    let cause_of = |event: &&'a EventRecord| {
        let cause = trace.event(event.cause?)?;
        let is_sequel = match event.kind {
            EventKind::Deliver(number) => !trace.message(number)?.style.routine,
            EventKind::Timer(_) => event.at <= cause.at + delay,
            _ => false,
        };
        is_sequel.then_some(cause)
    };
    let first = std::iter::successors(trace.event(told.event?), cause_of).take(CAUSES_MAX).last();
    first.filter(|event| event.kind == EventKind::Command)
}
