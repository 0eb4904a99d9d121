//! Questions that ask for one more message. It joins two internal events, so that no event is renamed.

use super::{Diagram, Event, Message, Played};
use crate::labs::Lab;
use crate::practice::{Answer, Form, Judge, Verdict};
use netsplit_text::t;
use std::rc::Rc;

/// How the reader is told to answer.
pub fn instruction() -> &'static str {
    t!("Choose two internal events on different processes: the earlier one sends the message, and the later \
        one receives it.")
}

fn options(diagram: &Diagram) -> Vec<Event> {
    diagram.events_by_name().filter(|event| diagram.is_internal(*event)).collect()
}

pub fn form(diagram: &Diagram) -> Form {
    Form::Many(diagram.names(&options(diagram)))
}

/// The answers that stand for these messages.
pub fn answers(diagram: &Diagram, messages: &[Message]) -> Vec<Answer> {
    let options = options(diagram);
    let answer = |&(from, to): &Message| {
        (0..).zip(&options).filter(|(_, event)| [from, to].contains(event)).map(|(index, _)| index).collect()
    };
    messages.iter().map(answer).collect()
}

/// Plays the diagram with the reader's message, and lets `check` mark that run.
pub fn judge(lab: &'static Lab, diagram: &Diagram, check: impl Fn(&Played) -> Verdict + 'static) -> Judge {
    let (diagram, options) = (diagram.clone(), options(diagram));
    Rc::new(move |answer| {
        let chosen: Vec<Event> = answer.iter().map(|index| options[*index as usize]).collect();
        let flaw = match chosen[..] {
            [one, other] if diagram.processes[one] != diagram.processes[other] => {
                return check(&Played::new(lab, diagram.with_message((one.min(other), one.max(other)))));
            }
            [one, other] => t!(
                "{one} and {other} are on the same process, so a message between them would tell it nothing \
                 new.",
                one = diagram.name(one),
                other = diagram.name(other)
            ),
            _ => {
                t!("A message joins exactly two events: one sends it, and the other receives it.").to_owned()
            }
        };
        Played::new(lab, diagram.clone()).verdict(false, flaw, &[])
    })
}
