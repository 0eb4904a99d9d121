//! Questions that ask which events are related to a given one.

use super::evidence::Evidence;
use crate::practice::dice::Dice;
use crate::practice::kinds::space_time::{Clock, Diagram, Event, PROCESSES, Played};
use crate::practice::words::list;
use crate::practice::{Answer, Form, Part, Verdict};
use crate::sim::Causality;
use netsplit_text::t;
use std::cmp::Ordering;
use std::rc::Rc;

/// Which of the `options` have this `relation` to the `event`?
pub struct Question {
    event: Event,
    relation: Causality,
    /// Events of the other two processes.
    options: Vec<Event>,
}

impl Question {
    /// A question about `order` and one about concurrency, for two different `events`.
    pub fn pair(diagram: &Diagram, events: &[Event], order: Causality, dice: &mut Dice) -> Option<[Self; 2]> {
        let clocks = diagram.clocks();
        let mut find = |relation, taken: Option<Event>| {
            let about = |&event: &Event| {
                let options =
                    events.iter().copied().filter(|it| diagram.processes[*it] != diagram.processes[event]);
                Question { event, relation, options: options.collect() }
            };
            let mut questions = dice.shuffled(events).into_iter().map(about);
            questions.find(|it| Some(it.event) != taken && it.is_instructive(diagram, &clocks))
        };
        let first = find(order, None)?;
        let second = find(Causality::Concurrent, Some(first.event))?;
        Some([first, second])
    }

    /// Several options are right and several are wrong, but not just those of one process, and comparing
    /// Lamport timestamps gives another answer.
    fn is_instructive(&self, diagram: &Diagram, clocks: &[Clock]) -> bool {
        let by_lamport = |option: &Event| match clocks[*option].lamport.cmp(&clocks[self.event].lamport) {
            Ordering::Less => Causality::Before,
            Ordering::Equal => Causality::Concurrent,
            Ordering::Greater => Causality::After,
        };
        let right = self.select(|option| diagram.relation(*option, self.event));
        let per_process = self.options.len() as u32 / 2;
        let is_one_process = right.iter().copied().eq(0..per_process)
            || right.iter().copied().eq(per_process..2 * per_process);
        (2..=self.options.len() - 2).contains(&right.len())
            && !is_one_process
            && right != self.select(by_lamport)
    }

    /// Whether the event influences some option only by way of a third process.
    pub fn needs_third_process(&self, diagram: &Diagram) -> bool {
        let mut chains =
            self.options.iter().filter_map(|option| Some((option, diagram.chain(self.event, *option)?)));
        chains.any(|(option, chain)| {
            let ends = [diagram.processes[self.event], diagram.processes[*option]];
            chain.iter().any(|link| !ends.contains(&diagram.processes[*link]))
        })
    }

    fn select(&self, relation: impl Fn(&Event) -> Causality) -> Answer {
        (0..)
            .zip(&self.options)
            .filter(|(_, option)| relation(option) == self.relation)
            .map(|it| it.0)
            .collect()
    }

    pub fn part(self, played: &Rc<Played>, evidence: Evidence, points: u32) -> Part {
        let (event, options) = (played.diagram.name(self.event), played.diagram.names(&self.options));
        let others = list(PROCESSES.iter().filter(|it| **it != played.diagram.process_name(self.event)));
        let key = self.select(|option| evidence.relation(played, *option, self.event));
        let mut reasoning = evidence.steps(played, self.event, &self.options, self.relation);
        reasoning.push(self.conclusion(&played.diagram, &key));
        let played = played.clone();
        Part {
            question: match (evidence, self.relation) {
                (Evidence::Chains, Causality::Before) => {
                    t!("Which events of {others} happened before {event}?", others, event)
                }
                (Evidence::Chains, Causality::After) => {
                    t!("For which events e of {others} in the diagram does {event} → e hold?", others, event)
                }
                (Evidence::Chains, _) => {
                    t!("Which events in the diagram are concurrent with {event}?", event)
                }
                (Evidence::Vectors, Causality::Before) => {
                    t!("Which events of {others} in the table happened before {event}?", others, event)
                }
                (Evidence::Vectors, _) => t!("Which events in the table are concurrent with {event}?", event),
            },
            form: Form::Many(options),
            focus: vec![event],
            points,
            accepted: vec![key],
            reasoning,
            judge: Rc::new(move |answer| self.judge(&played, evidence, answer)),
        }
    }

    fn conclusion(&self, diagram: &Diagram, answer: &Answer) -> String {
        let events = list(answer.iter().map(|index| diagram.name(self.options[*index as usize])));
        let event = diagram.name(self.event);
        match self.relation {
            Causality::Before => {
                t!("Of these events, only {events} could have influenced {event}.", events, event)
            }
            Causality::After => {
                t!("Of these events, {event} could have influenced only {events}.", event, events)
            }
            _ => t!(
                "{events} are concurrent with {event}: they can't have influenced it, and it can't have \
                 influenced them.",
                events,
                event
            ),
        }
    }

    fn judge(&self, played: &Played, evidence: Evidence, answer: &Answer) -> Verdict {
        let right = self.select(|option| played.relation(*option, self.event));
        match (0..).zip(&self.options).find(|(index, _)| answer.contains(index) != right.contains(index)) {
            Some((_, &option)) => {
                played.verdict(false, evidence.explain(played, option, self.event), &[option, self.event])
            }
            None => played.verdict(
                true,
                self.conclusion(&played.diagram, answer),
                &[&self.options[..], &[self.event]].concat(),
            ),
        }
    }
}
