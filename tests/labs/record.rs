//! Formats a run for a golden file: the inputs and their effects. Story lines appear as IDs rather than text.

use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, MessageRecord, MessageRole, StoryLine, StoryRecord, Trace, Value,
    Verdict,
};
use netsplit_test_support::wordless::WORDS;
use std::collections::BTreeMap;
use std::fmt::Write;

/// Once a story line or message kind has occurred this many times since the last input, further occurrences
/// are only counted.
const OFTEN: usize = 8;

/// Returns the transcript of a run that was played [without words](netsplit_test_support::wordless).
pub fn record(lab: &Lab, trace: &Trace, names: &[String], verdicts: &[Verdict]) -> String {
    let mut record = Record { trace, names, routine: 0, seen: BTreeMap::new(), out: "boot\n".to_owned() };
    let inputs = InputFormat { lab, nodes: names };
    let mut marks = (1..).zip(trace.inputs.iter()).peekable();
    let mut story = trace.story.iter().peekable();
    for done in 0..=trace.events.len() as u64 {
        while let Some((number, mark)) = marks.next_if(|(_, mark)| mark.when.events == done) {
            record.tell_routine();
            record.seen.clear();
            let changes = if mark.applied { "" } else { "  (no effect)" };
            record.write(&format!("\n{}{changes}", inputs.print(&mark.input)));
            while let Some(told) = story.next_if(|told| told.event.is_none() && told.inputs == number) {
                record.write(&format!("{} {}", ms(told.when.at), record.line(&told.line)));
            }
        }
        let Some(event) = trace.event(done + 1) else { break };
        let told: Vec<_> =
            std::iter::from_fn(|| story.next_if(|told| told.event == Some(done + 1))).collect();
        record.event(done + 1, event, &told);
    }
    record.tell_routine();
    record.write("\nproperties");
    for verdict in verdicts {
        let violation = verdict.violation.as_ref().map(|violation| {
            format!(
                " at {} after event {}: {}",
                ms(violation.when.at).trim(),
                violation.when.events,
                record.line(&violation.line)
            )
        });
        record.write(&format!(
            "{}: {:?}{}",
            verdict.property.label.id(),
            verdict.standing,
            violation.unwrap_or_default()
        ));
    }
    record.out
}

struct Record<'a> {
    trace: &'a Trace,
    names: &'a [String],
    /// The number of routine events skipped since the last event that was written.
    routine: usize,
    /// How often each story line and message kind has occurred since the last input.
    seen: BTreeMap<&'static str, usize>,
    out: String,
}

/// Formats a time as right-aligned milliseconds with one decimal place.
fn ms(at: u64) -> String {
    format!("{:>7}.{}", at / 1_000, at % 1_000 / 100)
}

impl Record<'_> {
    fn write(&mut self, line: &str) {
        writeln!(self.out, "{line}").expect("a string can be written");
    }

    fn tell_routine(&mut self) {
        match std::mem::take(&mut self.routine) {
            0 => {}
            count => self.write(&format!("          … {count}")),
        }
    }

    /// Counts an occurrence of `what` and returns whether it is still rare enough to write out.
    fn is_rare(&mut self, what: &'static str) -> bool {
        let seen = self.seen.entry(what).or_default();
        *seen += 1;
        *seen <= OFTEN
    }

    fn event(&mut self, number: u64, event: &EventRecord, story: &[&StoryRecord]) {
        let sent: Vec<_> = self.trace.messages_sent_by(number).map(|(_, message)| message).collect();
        let received = match event.kind {
            EventKind::Deliver(message) => self.trace.message(message),
            _ => None,
        };
        let arrives = |message: &&&MessageRecord| !matches!(message.fate, DeliveryStatus::Lost(_));
        let messages =
            received.iter().chain(sent.iter().filter(arrives)).filter(|message| !message.style.routine);
        let happens =
            story.iter().map(|told| told.line.id).chain(messages.map(|message| message.style.kind.id()));
        // Avoid short-circuiting, because `is_rare` must count every item.
        if happens.filter(|what| self.is_rare(what)).count() == 0 {
            self.routine += 1;
            return;
        }
        self.tell_routine();
        let what = match (event.kind, received) {
            (_, Some(message)) => format!("← {}: {}", self.names[message.name.from.index()], said(message)),
            (EventKind::Timer(_), _) => "timer".to_owned(),
            (EventKind::Disconnect(peer), _) => format!("disconnect {}", self.names[peer.index()]),
            (other, _) => format!("{other:?}").to_lowercase(),
        };
        self.write(&format!("{} {} {what}", ms(event.at), self.names[event.node.index()]));
        for told in story {
            self.write(&format!("            {}", self.line(&told.line)));
        }
        self.sent(&sent);
    }

    /// Writes the sent messages, grouping identical ones on one line.
    fn sent(&mut self, sent: &[&MessageRecord]) {
        let mut groups: Vec<(String, Vec<&str>)> = Vec::new();
        for message in sent {
            let lost = match message.fate {
                DeliveryStatus::Lost(why) => format!("  ({why:?})"),
                DeliveryStatus::Flying | DeliveryStatus::Arrived(_) => String::new(),
            };
            let what = said(message) + &lost;
            let to = self.names[message.name.to.index()].as_str();
            match groups.iter_mut().find(|(known, _)| *known == what) {
                Some((_, receivers)) => receivers.push(to),
                None => groups.push((what, vec![to])),
            }
        }
        for (what, receivers) in groups {
            self.write(&format!("            → {}: {what}", receivers.join(" ")));
        }
    }

    /// Formats a story line as its ID, its arguments and its milestone, if any.
    fn line(&self, line: &StoryLine) -> String {
        let value = |value: &Value| match value.display_text(self.names) {
            text if matches!(value, Value::Time(_)) => text.replace(' ', ""),
            text if text.is_empty() || text.contains(' ') => format!("{text:?}"),
            text => text,
        };
        let values = line.args.iter().map(value);
        let milestone = line.milestone.map(|milestone| format!(" [{}]", milestone.id()));
        std::iter::once(line.id.to_owned()).chain(values).collect::<Vec<_>>().join(" ")
            + &milestone.unwrap_or_default()
    }
}

/// Formats a message as its kind followed by the rest of its label. Rejections are marked with a cross.
fn said(message: &MessageRecord) -> String {
    let kind = message.style.kind.id();
    let label = message.label.replace(WORDS, "");
    let label = label.trim_start_matches(kind).trim();
    let cross = if message.style.form == MessageRole::Rejection { "✗" } else { "" };
    [kind, label, cross].into_iter().filter(|piece| !piece.is_empty()).collect::<Vec<_>>().join(" ")
}
