//! Formats a run as a readable transcript: each input, then a horizontal rule, then the events that followed.

use super::text::InputFormat;
use super::verdict::{describe_status, explanations};
use crate::lab::Lab;
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, FormattedMs, LossReason, MessageRecord, Micros, PropertyStatus,
    Sim, StoryRecord, Trace, Verdict,
};
use netsplit_text::{decimal_mark, t, tn, tr};

/// Returns the transcript of a run: its inputs, its non-routine events and the final status of each property.
pub fn print(lab: &Lab, trace: &Trace, world: &dyn Sim) -> String {
    let names = world.short_titles();
    let inputs = InputFormat { lab, nodes: world.node_names() };
    let mut writer = Writer { inputs, trace, names, routine: 0, out: String::new() };
    writer.heading(t!("boot"));
    let mut inputs_done = 0;
    let mut lines_done = 0;
    for events_done in 0..=trace.events.len() as u64 {
        while let Some(next) = trace.inputs.get(inputs_done).filter(|next| next.when.events == events_done) {
            inputs_done += 1;
            let mut heading = writer.inputs.print(&next.input);
            if !next.applied {
                heading += &format!("  ({})", t!("had no effect"));
            }
            writer.heading(&heading);
            while let Some(record) = trace.story.get(lines_done)
                && record.event.is_none()
                && record.inputs == inputs_done as u64
            {
                lines_done += 1;
                writer.line(&format!("{}  {}", clock(record.when.at), record.line.plain_text(names)));
            }
        }

        let number = events_done + 1;
        let Some(event) = trace.event(number) else { break };
        let story: Vec<_> =
            trace.story.iter_from(lines_done).take_while(|record| record.event == Some(number)).collect();
        lines_done += story.len();
        writer.event(number, event, &story);
    }

    let assumptions = world.broken_assumptions();
    if !assumptions.is_empty() {
        writer.heading(t!("broken assumptions"));
    }
    for line in assumptions {
        writer.line(&line.plain_text(names));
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
    fn line(&mut self, line: &str) {
        self.out += line.trim_end();
        self.out.push('\n');
    }

    fn heading(&mut self, what: &str) {
        self.flush_routine();
        if !self.out.is_empty() {
            self.line("");
        }
        self.line(what);
        self.line("----");
    }

    fn flush_routine(&mut self) {
        let count = std::mem::take(&mut self.routine);
        if count > 0 {
            let routine = tn!(count as u64, "{count} routine event", "{count} routine events", count);
            self.line(&format!("{MARGIN}  … {routine}"));
        }
    }

    fn event(&mut self, number: u64, event: &EventRecord, story: &[&StoryRecord]) {
        let sent: Vec<_> = self.trace.messages_sent_by(number).map(|(_, message)| message).collect();
        let received = match event.kind {
            EventKind::Deliver(message) => self.trace.message(message),
            _ => None,
        };
        let sends_news = sent.iter().any(|message| !message.style.routine && lost(message).is_empty());
        if story.is_empty() && !sends_news && received.is_none_or(|message| message.style.routine) {
            self.routine += 1;
            return;
        }
        self.flush_routine();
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
        self.line(&format!("{}  {node} {what}", clock(event.at)));
        for record in story {
            let milestone = record.line.milestone.map_or_default(|label| format!("  [{}]", label.text()));
            self.line(&format!("{MARGIN}    {}{milestone}", record.line.plain_text(self.names)));
        }
        self.sent(&sent);
    }

    /// Writes the sent messages, grouping those with the same label and outcome on one line.
    fn sent(&mut self, sent: &[&MessageRecord]) {
        let mut groups: Vec<(&MessageRecord, Vec<&str>)> = Vec::new();
        for message in sent {
            let to = self.names[message.name.to.index()].as_str();
            match groups
                .iter_mut()
                .find(|(first, _)| first.label == message.label && lost(first) == lost(message))
            {
                Some((_, receivers)) => receivers.push(to),
                None => groups.push((message, vec![to])),
            }
        }
        for (message, receivers) in groups {
            self.line(&format!(
                "{MARGIN}    → {}: {}  {}",
                receivers.join(" "),
                message.label,
                lost(message)
            ));
        }
    }

    fn verdicts(&mut self, verdicts: &[Verdict]) {
        self.heading(t!("properties"));
        for verdict in verdicts {
            let name = verdict.property.label.text();
            match (&verdict.violation, verdict.standing) {
                (Some(violation), PropertyStatus::Violated) => {
                    let status = t!(
                        "violated at {time}, event {number}: {line}",
                        time = FormattedMs(violation.when.at),
                        number = violation.when.events,
                        line = violation.line.plain_text(self.names)
                    );
                    self.line(&format!("{name}: {status}"));
                }
                _ => self.line(&format!("{name}: {}", describe_status(verdict))),
            }
            for text in explanations(self.inputs.lab, verdict, self.names) {
                self.line(&format!("  {text}"));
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
