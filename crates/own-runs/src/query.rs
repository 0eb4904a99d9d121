//! Searching a run by text, node, topic and time.

use super::{Cone, Event, Run};
use netsplit_sim::{Causality, Micros, parse_fixed_point};
use netsplit_text::{t, unmarked};

/// Which events to show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Query {
    /// What their text must and must not contain.
    pub text: TextFilter,
    /// Lanes that are switched off.
    pub hidden_lanes: Vec<u16>,
    /// Topics that are switched off; `None` stands for events without a topic.
    pub hidden_topics: Vec<Option<u16>>,
    /// The earliest time, µs.
    pub from: Option<Micros>,
    /// The latest time, µs.
    pub until: Option<Micros>,
    /// Only the causal past of this event.
    pub causes_of: Option<u32>,
}

impl Query {
    /// The events that match, in order.
    pub fn matches(&self, run: &Run) -> Vec<u32> {
        let cone = self.causes_of.map(|event| Cone::of(run, event));
        let is_cause = |index, event: &Event| {
            cone.as_ref().is_none_or(|cone| {
                matches!(cone.relation(index, event.lane), Causality::Before | Causality::Same)
            })
        };
        let mut scratch = String::new();
        let matching = (0..).zip(&run.events).filter(|(index, event)| {
            self.is_switched_on(event)
                && (self.from.unwrap_or(0)..=self.until.unwrap_or(Micros::MAX)).contains(&event.at)
                && is_cause(*index, event)
                && self.text.accepts([run.lane(event.lane), &event.text], &mut scratch)
        });
        matching.map(|(index, _)| index).collect()
    }

    /// Whether the event's lane and topic are both switched on.
    pub fn is_switched_on(&self, event: &Event) -> bool {
        !self.hidden_lanes.contains(&event.lane) && !self.hidden_topics.contains(&event.topic)
    }
}

impl Run {
    /// The event in the line whose number was typed, or else in the nearest line before it.
    ///
    /// # Errors
    /// What to type instead.
    pub fn event_in_line(&self, typed: &str) -> Result<u32, String> {
        let lines = self.events.iter().map(|event| event.line);
        let (first, last) = (lines.clone().min().unwrap_or(0), lines.clone().max().unwrap_or(0));
        let wanted = typed.trim().parse().ok().filter(|line| (first..=last).contains(line));
        let nearest = wanted.and_then(|wanted| {
            lines.zip(0..).filter(|(line, _)| *line <= wanted).min_by_key(|(line, _)| wanted - line)
        });
        nearest
            .map(|(_, event)| event)
            .ok_or_else(|| t!("This run covers lines {first} to {last}.", first, last))
    }

    /// The first event at or after the time that was typed: `1500`, `1500 ms`, `1.5 s`, or `015000` as in a course log. For a
    /// run without times, a step.
    ///
    /// # Errors
    /// What to type instead.
    pub fn event_at_time(&self, typed: &str) -> Result<u32, String> {
        let typed = unmarked(typed.trim());
        let (number, places) = match (typed.strip_suffix("ms"), typed.strip_suffix('s')) {
            (Some(number), _) => (number, 3),
            (None, Some(number)) => (number, 6),
            _ => (
                &*typed,
                if typed.len() == 6 && typed.starts_with('0') && !typed.contains('.') { 2 } else { 3 },
            ),
        };
        let (first, last) = self.extent();
        let at = parse_fixed_point(number.trim(), places)
            .and_then(|at| Micros::try_from(at).ok())
            .filter(|at| *at <= last);
        let at = at.ok_or_else(|| {
            t!(
                "This run goes from {first} to {last}.",
                first = self.axis.label(first),
                last = self.axis.label(last)
            )
        })?;
        Ok(self.events.partition_point(|event| event.at < at).min(self.events.len() - 1) as u32)
    }
}

/// Words to search for, ignoring case: all of them must occur. `-word` must not occur, `"two words"` is a phrase, and
/// `one|other` is either.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextFilter {
    /// Each term with whether it's wanted.
    terms: Vec<(String, bool)>,
}

impl TextFilter {
    /// Reads what was typed into a search box.
    pub fn new(typed: &str) -> Self {
        let typed = typed.to_lowercase();
        let mut terms = Vec::new();
        let mut excludes_phrase = false;
        for (place, part) in typed.split('"').enumerate() {
            if place % 2 == 1 {
                terms.push((part.to_owned(), !excludes_phrase));
                continue;
            }
            excludes_phrase = part.ends_with('-');
            // An arrow (`->`) and a negative number are searched for as they are.
            terms.extend(part.trim_end_matches('-').split_whitespace().map(
                |word| match word.strip_prefix('-') {
                    Some(rest) if rest.starts_with(char::is_alphabetic) => (rest.to_owned(), false),
                    _ => (word.to_owned(), true),
                },
            ));
        }
        terms.retain(|(term, _)| !term.is_empty());
        TextFilter { terms }
    }

    /// Whether it accepts everything.
    pub fn is_empty(&self) -> bool {
        self.terms.is_empty()
    }

    fn accepts(&self, parts: [&str; 2], lower: &mut String) -> bool {
        if self.is_empty() {
            return true;
        }
        lower.clear();
        lower.extend([parts[0], "\n", parts[1]]);
        if lower.is_ascii() {
            lower.make_ascii_lowercase();
        } else {
            *lower = lower.to_lowercase();
        }
        let occurs = |term: &str| term.split('|').any(|choice| !choice.is_empty() && lower.contains(choice));
        self.terms.iter().all(|(term, is_wanted)| occurs(term) == *is_wanted)
    }
}
