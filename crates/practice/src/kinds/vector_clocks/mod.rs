//! Exercises on assigning Lamport and vector timestamps to the events of a space-time diagram.

mod construct;
mod stamp;

use super::selection::sample;
use super::space_time::{Clock, Diagram, Event, PROCESSES, Played, vector_text};
use crate::dice::Dice;
use crate::{Exercise, Kind, Level};
use netsplit_catalogue::route::Evidence;
use netsplit_engine::lab::Lab;
use netsplit_text::{msg, t};
use std::cmp::Ordering;
use std::rc::Rc;

pub static KIND: Kind = Kind {
    id: "vector-clocks",
    title: msg!("Lamport clocks and vector clocks"),
    levels: [
        msg!("Work out the timestamps of two events that receive a message."),
        msg!("Work out timestamps from an unlabelled space-time diagram."),
        msg!("Change a run so that an event gets a given timestamp."),
    ],
    rules: &[
        msg!(
            "At every event, a process adds 1 to its Lamport clock and to its own entry in its vector clock. \
             The results are the event's timestamps."
        ),
        msg!("A message carries the timestamps of the event that sent it."),
        msg!(
            "When a process receives a message, it first takes the maximum of its clock and the message's \
             timestamp, and then adds 1. For vectors, the maximum is taken entry by entry."
        ),
    ],
    labs: &["clocks"],
    evidence: Evidence::Stage,
    lessons: &["before"],
    generate,
};

fn generate(labs: &[&'static Lab], level: Level, dice: &mut Dice) -> Option<Exercise> {
    match level {
        Level::Recognise => recognise(labs[0], dice),
        Level::Apply => apply(labs[0], dice),
        Level::Construct => construct::exercise(labs[0], dice),
    }
}

fn setting() -> String {
    t!("Processes A, B and C each keep a Lamport clock and a vector clock [A,B,C]. All clocks start at 0 \
         and tick by 1 at every event: internal, send or receive. An event is timestamped after the tick. \
         Time runs in the direction of each process's arrow.")
    .to_owned()
}

/// Builds an exercise in which two receive events lack timestamps. Each is the last event on its lane, so no
/// later timestamp gives the answer away.
fn recognise(lab: &Lab, dice: &mut Dice) -> Option<Exercise> {
    let diagram = Diagram::random(dice, 3, 4)?;
    let mut asked = diagram.last_events();
    asked.retain(|event| diagram.sender(*event).is_some());
    let asked = &sample(&asked, 2, dice)[..];
    let clocks = diagram.clocks();
    if asked.len() < 2
        || !needs_both_maxima(&diagram, asked)
        || clocks[asked[0]].lamport == clocks[asked[1]].lamport
    {
        return None;
    }
    let played = Rc::new(Played::new(lab, diagram));
    let note = |event| {
        let Clock { lamport, vector } = played.clock(event);
        if asked.contains(&event) { "?".to_owned() } else { format!("{lamport} {}", vector_text(&vector)) }
    };
    let labels = t!("Each label gives the event's Lamport timestamp and then its vector timestamp.");
    let vectors = asked.iter().map(|event| stamp::vector(&played, *event, &[*event]));
    Some(Exercise {
        setting: vec![setting(), labels.to_owned()],
        figures: vec![played.diagram.figure(note)],
        parts: [stamp::lamport(&played, asked, asked, 2)].into_iter().chain(vectors).collect(),
    })
}

fn apply(lab: &Lab, dice: &mut Dice) -> Option<Exercise> {
    let diagram = Diagram::random(dice, 4, 4)?;
    let receipts: Vec<Event> = diagram.events().filter(|event| diagram.sender(*event).is_some()).collect();
    let asked = &receipts[1..];
    if !needs_both_maxima(&diagram, asked) || !asked.iter().any(|event| brings_hearsay(&diagram, *event)) {
        return None;
    }
    let played = Rc::new(Played::new(lab, diagram));
    let lamport = stamp::lamport(&played, asked, &receipts, 3);
    let vectors = asked.iter().map(|event| stamp::vector(&played, *event, &receipts));
    Some(Exercise {
        setting: vec![setting()],
        figures: vec![played.diagram.figure(|_| String::new())],
        parts: [lamport].into_iter().chain(vectors).collect(),
    })
}

/// Returns whether these receive events expose both common mistakes: always copying the message's timestamp,
/// and always ignoring it.
fn needs_both_maxima(diagram: &Diagram, receipts: &[Event]) -> bool {
    let clocks = diagram.clocks();
    let any = |holds: &dyn Fn(Event, Clock, Clock) -> bool| {
        receipts.iter().any(|&event| {
            let [own, carried] = diagram.inputs(event, |cause| clocks[cause]);
            holds(event, own, carried)
        })
    };
    let keeps_entry = |event: Event, own: Clock, carried: Clock| {
        (0..PROCESSES.len()).any(|it| it != diagram.processes[event] && own.vector[it] > carried.vector[it])
    };
    [Ordering::Less, Ordering::Greater]
        .iter()
        .all(|order| any(&|_, own, carried| own.lamport.cmp(&carried.lamport) == *order))
        && any(&keeps_entry)
}

/// Returns whether a message raises the vector entry for the third process as well as the entry for the
/// sender.
fn brings_hearsay(diagram: &Diagram, receipt: Event) -> bool {
    let clocks = diagram.clocks();
    let [own, carried] = diagram.inputs(receipt, |cause| clocks[cause]);
    own.vector.iter().zip(carried.vector).filter(|(own, carried)| *own < carried).count() == 2
}
