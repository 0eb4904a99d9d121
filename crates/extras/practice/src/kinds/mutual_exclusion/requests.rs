//! Competing requests in the Ricart-Agrawala algorithm: the textbook's rules, and the same steps in the lab.

use super::costs::Algorithm;
use super::{name, quiet};
use crate::ExerciseFigure;
use crate::dice::Dice;
use crate::figure::Table;
use crate::kinds::scripted::{command, deliver_next};
use crate::kinds::selection::except;
use crate::run::Run;
use netsplit_engine::lab::Lab;
use netsplit_sim::{Input, MS};
use netsplit_text::t;

/// How long a process stays in the critical section. All steps together take less time.
const STAY_MS: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Request(usize),
    /// One process's request reaches another process.
    Arrive {
        from: usize,
        to: usize,
    },
}

#[derive(Clone)]
pub struct Requests {
    lab: &'static Lab,
    pub count: usize,
    /// The process that has entered the critical section before the first step.
    pub holder: Option<usize>,
    pub steps: Vec<Step>,
}

impl Requests {
    /// Lets `waiting` of `count` processes make a request. Some of the requests reach other such processes.
    pub fn random(
        lab: &'static Lab,
        count: usize,
        waiting: usize,
        has_holder: bool,
        dice: &mut Dice,
    ) -> Option<Self> {
        let processes = dice.shuffled(0..count);
        let requesters = &processes[..waiting];
        let holder = has_holder.then(|| processes[count - 1]);
        let mut steps = Vec::new();
        let mut pending = Vec::new();
        let mut remaining = requesters.to_vec();
        while steps.len() < waiting + 5 {
            if !remaining.is_empty() && (pending.is_empty() || dice.chance(35)) {
                let from = remaining.pop()?;
                steps.push(Step::Request(from));
                pending.extend(except(requesters, &[from]).into_iter().map(|to| Step::Arrive { from, to }));
            } else {
                let step = dice.pick(&pending)?;
                pending.retain(|other| *other != step);
                steps.push(step);
            }
        }
        remaining.is_empty().then_some(Requests { lab, count, holder, steps })
    }

    /// Returns the timestamp and the process of each request, earliest first.
    pub fn queue(&self) -> Vec<(u32, usize)> {
        // A holder's request has timestamp 1, so it has moved every other clock to 2.
        let mut clocks = vec![if self.holder.is_some() { 2 } else { 0 }; self.count];
        let mut stamps = vec![0; self.count];
        let mut queue = Vec::new();
        for step in &self.steps {
            match *step {
                Step::Request(process) => {
                    clocks[process] += 1;
                    stamps[process] = clocks[process];
                    queue.push((clocks[process], process));
                }
                Step::Arrive { from, to } => clocks[to] = clocks[to].max(stamps[from]) + 1,
            }
        }
        queue.sort_unstable();
        queue
    }

    pub fn request_of(&self, process: usize) -> Option<(u32, usize)> {
        self.queue().into_iter().find(|(_, owner)| *owner == process)
    }

    pub fn up_to(&self, step: usize) -> Self {
        Requests { steps: self.steps[..step].to_vec(), ..*self }
    }

    pub fn followed_by(&self, steps: impl IntoIterator<Item = Step>) -> Self {
        Requests { steps: self.steps.iter().copied().chain(steps).collect(), ..*self }
    }

    /// Returns whether `to` would defer its reply if the request of `from` arrived now.
    pub fn defers(&self, from: usize, to: usize) -> bool {
        self.holder == Some(to) || self.request_of(to).is_some_and(|own| Some(own) < self.request_of(from))
    }

    pub fn explain_reply(&self, from: usize, to: usize, defers: bool) -> String {
        let sender = name(from);
        let receiver = name(to);
        let other = self.request_of(from).map_or_default(request_text);
        match (self.request_of(to).map(request_text), defers) {
            (None, true) => t!(
                "{receiver} is in the critical section, so it defers its reply to {sender}.",
                receiver,
                sender
            ),
            (None, false) => t!(
                "{receiver} has made no request so far, so it replies to {sender} immediately.",
                receiver,
                sender
            ),
            (Some(own), true) => t!(
                "{receiver} defers its reply, because its own request {own} comes before {other}.",
                receiver,
                own,
                other
            ),
            (Some(own), false) => t!(
                "{receiver} replies immediately, because its own request {own} comes after {other}.",
                receiver,
                own,
                other
            ),
        }
    }

    pub fn state_table(&self) -> ExerciseFigure {
        let row = |process: usize| match self.request_of(process) {
            Some((timestamp, _)) => vec![name(process), t!("waiting").to_owned(), timestamp.to_string()],
            None if self.holder == Some(process) => {
                vec![name(process), t!("in the critical section").to_owned(), String::new()]
            }
            None => vec![name(process), t!("idle").to_owned(), String::new()],
        };
        let columns = [t!("Process"), t!("Status"), t!("Timestamp")];
        Table::figure(t!("The processes and their requests"), &columns, (0..self.count).map(row))
    }

    pub fn step_table(&self) -> ExerciseFigure {
        let row = |(number, step): (u32, &Step)| {
            let event = match *step {
                Step::Request(process) => t!("{process} makes a request", process = name(process)),
                Step::Arrive { from, to } => {
                    t!("{to} receives {from}'s request", from = name(from), to = name(to))
                }
            };
            vec![number.to_string(), event]
        };
        Table::figure(
            t!("The events of the run"),
            &[t!("Step"), t!("Event")],
            (1..).zip(&self.steps).map(row),
        )
    }

    pub fn play(&self) -> Run {
        let mut run = quiet(self.lab, Algorithm::RicartAgrawala, self.count, 10, STAY_MS);
        if let Some(holder) = self.holder {
            command(&mut run, holder, "print", &[]);
            run.advance(30 * MS);
        }
        run.apply(Input::Hold(true));
        for step in &self.steps {
            run.advance(10 * MS);
            match *step {
                Step::Request(process) => command(&mut run, process, "print", &[]),
                // A reply can be ahead of the request on the FIFO channel. Its receiver already has a timestamp.
                Step::Arrive { from, to } => {
                    while deliver_next(&mut run, from, to).style.kind.id() != "REQUEST" {}
                }
            }
        }
        run
    }

    /// Plays the steps, and continues until every request has been served.
    pub fn play_to_the_end(&self) -> Run {
        let mut run = self.play();
        run.apply(Input::Hold(false));
        run.advance(self.count as u64 * u64::from(STAY_MS + 20) * MS);
        run
    }
}

/// Formats a request as the lab does, for example `(3, P1)`.
pub fn request_text((timestamp, process): (u32, usize)) -> String {
    format!("({timestamp}, {})", name(process))
}
