//! Formats a run as a readable transcript: each input, then a horizontal rule, then the events that followed.

use super::text::InputFormat;
use super::verdict::{describe_status, explanations};
use crate::lab::Lab;
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, FormattedMs, LossReason, MessageRecord, Micros, PropertyStatus,
    Sim, StoryRecord, Trace, Verdict,
};
use netsplit_text::{decimal_mark, t, tn, tr};
use std::fmt::Write;

/// Returns the transcript of a run: its inputs, its non-routine events and the final status of each property.
pub fn print(lab: &Lab, trace: &Trace, world: &dyn Sim) -> String {
    let names = world.node_names();
    let mut writer =
        Writer { inputs: InputFormat { lab, nodes: names }, trace, names, routine: 0, out: String::new() };
    writer.head(t!("boot"));
    let mut mark = 0;
    let mut line = 0;
    for done in 0..=trace.events.len() as u64 {
        while let Some(next) = trace.inputs.get(mark).filter(|next| next.when.events == done) {
            mark += 1;
            let mut head = writer.inputs.print(&next.input);
            if !next.applied {
                head += &format!("  ({})", t!("had no effect"));
            }
            writer.head(&head);
            let own = |told: &&StoryRecord| told.event.is_none() && told.inputs == mark as u64;
            while let Some(told) = trace.story.get(line).filter(own) {
                line += 1;
                writer.fault(told);
            }
        }
        let Some(event) = trace.event(done + 1) else { break };
        let first = line;
        while trace.story.get(line).is_some_and(|told| told.event == Some(done + 1)) {
            line += 1;
        }
        writer.event(done + 1, event, trace.story.iter_from(first).take(line - first));
    }
    let assumptions = world.broken_assumptions();
    if !assumptions.is_empty() {
        writer.head(t!("broken assumptions"));
    }
    for line in assumptions {
        writer.say(&line.plain_text(names));
    }
    writer.verdicts(&lab.verdicts(world));
    writer.out
}

struct Writer<'a> {
    inputs: InputFormat<'a>,
    trace: &'a Trace,
    names: &'a [String],
    /// The number of routine events skipped since the last event was written.
    routine: usize,
    out: String,
}

/// Formats a time in ms with one decimal place, right-aligned.
fn clock(at: Micros) -> String {
    format!("{:>7}{}{}", at / 1_000, decimal_mark(), at % 1_000 / 100)
}

/// Padding of the same width as the output of [`clock`].
const MARGIN: &str = "         ";

impl Writer<'_> {
    fn say(&mut self, line: &str) {
        // Writing to a string cannot fail.
        let _ = writeln!(self.out, "{}", line.trim_end());
    }

    fn head(&mut self, what: &str) {
        self.tell_routine();
        if !self.out.is_empty() {
            self.say("");
        }
        self.say(what);
        self.say("----");
    }

    fn tell_routine(&mut self) {
        let count = std::mem::take(&mut self.routine);
        if count > 0 {
            let routine = tn!(count as u64, "{count} routine event", "{count} routine events", count);
            self.say(&format!("{MARGIN}  … {routine}"));
        }
    }

    fn fault(&mut self, told: &StoryRecord) {
        let line = told.line.plain_text(self.names);
        self.say(&format!("{}  {line}", clock(told.when.at)));
    }

    fn event<'s>(&mut self, number: u64, event: &EventRecord, story: impl Iterator<Item = &'s StoryRecord>) {
        let story: Vec<_> = story.collect();
        let sent: Vec<_> = self.trace.messages_sent_by(number).map(|(_, message)| message).collect();
        let received = match event.kind {
            EventKind::Deliver(message) => self.trace.message(message),
            _ => None,
        };
        let plain = |message: &MessageRecord| message.style.routine;
        let nothing = |message: &MessageRecord| plain(message) || !lost(message).is_empty();
        if story.is_empty() && sent.iter().copied().all(nothing) && received.is_none_or(plain) {
            self.routine += 1;
            return;
        }
        self.tell_routine();
        let node = &self.names[event.node.index()];
        let what = match (event.kind, received) {
            (_, Some(message)) => format!("← {}: {}", self.names[message.name.from.index()], message.label),
            (EventKind::Timer(timer), _) => tr(timer).to_owned(),
            (EventKind::Start, _) => t!(verb: "starts").to_owned(),
            (EventKind::Command, _) => t!("command").to_owned(),
            (EventKind::Disconnect(peer), _) => {
                t!("is disconnected from {node}", node = self.names[peer.index()])
            }
            (EventKind::Blocked, _) => t!("waits for its disk").to_owned(),
            (EventKind::Deliver(_), None) => "← …".to_owned(),
        };
        self.say(&format!("{}  {node} {what}", clock(event.at)));
        for told in story {
            let milestone =
                told.line.milestone.map(|label| format!("  [{}]", label.text())).unwrap_or_default();
            self.say(&format!("{MARGIN}    {}{milestone}", told.line.plain_text(self.names)));
        }
        self.sent(&sent);
    }

    /// Writes the sent messages, grouping those with the same label and outcome on one line.
    fn sent(&mut self, sent: &[&MessageRecord]) {
        let mut groups: Vec<(&MessageRecord, Vec<&str>)> = Vec::new();
        for message in sent {
            let to = self.names[message.name.to.index()].as_str();
            let same = |group: &&mut (&MessageRecord, Vec<&str>)| {
                group.0.label == message.label && lost(group.0) == lost(message)
            };
            match groups.iter_mut().find(same) {
                Some((_, receivers)) => receivers.push(to),
                None => groups.push((message, vec![to])),
            }
        }
        for (message, receivers) in groups {
            self.say(&format!("{MARGIN}    → {}: {}  {}", receivers.join(" "), message.label, lost(message)));
        }
    }

    fn verdicts(&mut self, verdicts: &[Verdict]) {
        self.head(t!("properties"));
        for verdict in verdicts {
            let name = verdict.property.label.text();
            match (&verdict.violation, verdict.standing) {
                (Some(violation), PropertyStatus::Violated) => {
                    let said = t!(
                        "violated at {time}, event {number}: {line}",
                        time = FormattedMs(violation.when.at),
                        number = violation.when.events,
                        line = violation.line.plain_text(self.names)
                    );
                    self.say(&format!("{name}: {said}"));
                }
                _ => self.say(&format!("{name}: {}", describe_status(verdict))),
            }
            for text in explanations(self.inputs.lab, verdict, self.names) {
                self.say(&format!("  {text}"));
            }
        }
    }
}

/// Returns the reason why a message was lost, or an empty string if it wasn't.
fn lost(message: &MessageRecord) -> &'static str {
    match message.fate {
        DeliveryStatus::Lost(LossReason::Cut) => t!("(network partition)"),
        DeliveryStatus::Lost(LossReason::Dead) => t!("(receiver is down)"),
        DeliveryStatus::Lost(LossReason::Network) => t!("(lost)"),
        DeliveryStatus::Lost(LossReason::Dropped) => t!("(dropped)"),
        DeliveryStatus::Flying | DeliveryStatus::Arrived(_) => "",
    }
}
