//! Ben-Or's Protocol A, §2: the steps of a round. N processes, of which t may die.

use super::message::digit;
use super::{Config, Context, Message, Timer, Value, Vote, story};
use netsplit_sim::{NodeId, SortedMap, narrate};
use serde::Serialize;

/// A process has nothing in memory that is not on its disk.
#[derive(Clone, Debug, Serialize)]
pub struct Process;

/// What a process keeps.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// `x`: what it has.
    pub x: Value,
    /// What it gives way to: the value of the lowest-numbered other process that it has heard in this round.
    pub other: Value,
    /// What it has said in each step, from the first on; the last one is where it is.
    pub said: Vec<Vote>,
    /// What it has heard in this step, its own vote included.
    pub heard: SortedMap<NodeId, Vote>,
    /// What others have said in steps to which it has not come yet, in the order in which it came.
    early: Vec<(u64, NodeId, Vote)>,
    /// What it has decided, and in which round.
    pub decided: Option<(Value, u64)>,
}

impl Disk {
    /// A process that begins with this value.
    pub fn new(x: Value) -> Self {
        Disk { x, other: x, said: Vec::new(), heard: SortedMap::default(), early: Vec::new(), decided: None }
    }

    /// Which step it is in, counted through all rounds from 0.
    pub fn step(&self) -> u64 {
        (self.said.len() as u64).saturating_sub(1)
    }

    /// Which round it is in, from 1.
    pub fn round(&self) -> u64 {
        self.step() / 2 + 1
    }

    /// Whether it has decided this value.
    pub fn has_decided(&self, value: Value) -> bool {
        self.decided.is_some_and(|(decided, _)| decided == value)
    }

    /// The value with which it started a round that it has reached.
    pub(super) fn value_in(&self, round: u64) -> Value {
        self.said.get(2 * (round as usize - 1)).copied().flatten().unwrap_or(self.x)
    }

    /// Whose votes it has for this step and for later ones. Those for a later step are in the order of their arrival.
    pub(super) fn senders(&self) -> impl Iterator<Item = (u64, NodeId)> {
        let heard = self.heard.iter().map(|(from, _)| (self.step(), *from));
        heard.chain(self.early.iter().map(|(step, from, _)| (*step, *from)))
    }
}

impl Config {
    /// How many votes a process waits for, its own included: N − t.
    pub fn quorum(&self) -> u64 {
        self.processes - self.faults
    }

    /// The processes as they start: the last ones have the value 1.
    pub fn initial_disks(&self) -> impl Iterator<Item = Disk> {
        (0..self.processes).map(|place| Disk::new(place + self.ones >= self.processes))
    }
}

/// Step 2: a value that more than half of all N processes hold, if there is one. Any two majorities overlap, so no two processes can report
/// different values in the same round.
pub fn majority(heard: &[Vote], config: &Config) -> Vote {
    let count = |value| heard.iter().filter(|vote| **vote == Some(value)).count() as u64;
    let all = if config.majority { config.processes } else { heard.len() as u64 };
    [false, true].into_iter().find(|value| 2 * count(*value) > all)
}

/// What a process makes of the messages of the second kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReportOutcome {
    /// More than t processes report this majority, so every process hears at least one of these reports: it is safe to decide.
    Decides(Value),
    /// Only a few report this majority, and others might not hear of it: the process adopts the value without deciding.
    Takes(Value),
    /// No report of a majority: a coin chooses the next value, or without one, what another process had.
    Nothing,
}

/// Step 3: what the reports of a majority allow.
pub fn evaluate_reports(heard: &[Vote], config: &Config) -> ReportOutcome {
    let Some(value) = heard.iter().copied().flatten().next() else { return ReportOutcome::Nothing };
    let count = heard.iter().filter(|other| **other == Some(value)).count() as u64;
    let needed = if config.certain { config.faults } else { 0 };
    match count > needed {
        true => ReportOutcome::Decides(value),
        false if config.adopt => ReportOutcome::Takes(value),
        false => ReportOutcome::Nothing,
    }
}

impl Process {
    /// It goes on where it was.
    pub fn start(cx: &mut Context) -> Self {
        if cx.disk.said.is_empty() {
            say(Some(cx.disk.x), cx);
        } else {
            Process.repeat_vote(cx);
        }
        Process
    }

    /// Collects votes from N − t processes. Waiting for more could take for ever, because t of them may have crashed.
    pub fn on_vote(&mut self, from: NodeId, Message { step, vote, again }: Message, cx: &mut Context) {
        let own = cx.disk.step();
        if step > own {
            cx.disk.early.push((step, from, vote));
        } else if step == own {
            hear(from, vote, cx);
            go_on(cx);
        }
        // Whoever is behind says it again, and needs what others have said then.
        if again && step <= own {
            let vote = cx.disk.said[step as usize];
            cx.send(from, Message { step, vote, again: false });
        }
    }

    /// Nobody has answered for a while.
    pub fn repeat_vote(&mut self, cx: &mut Context) {
        if !is_done(cx) {
            let (step, vote) = (cx.disk.step(), cx.disk.said.last().copied().flatten());
            tell_all(Message { step, vote, again: true }, cx);
            cx.set_timer(Timer::Again, cx.config.patience);
        }
    }
}

/// Whoever has decided takes part in one more round, in which all others decide.
fn is_done(cx: &Context) -> bool {
    cx.disk.decided.is_some_and(|(_, round)| cx.disk.round() > round + 1)
}

fn tell_all(message: Message, cx: &mut Context) {
    let me = cx.me;
    for to in (0..cx.config.processes).map(|place| NodeId(place as u16)).filter(|to| *to != me) {
        cx.send(to, message);
    }
}

/// The next step begins: it says its vote, and hears it itself.
fn say(vote: Vote, cx: &mut Context) {
    cx.disk.said.push(vote);
    if is_done(cx) {
        cx.cancel_timer(Timer::Again);
        return;
    }
    let step = cx.disk.step();
    tell_all(Message { step, vote, again: false }, cx);
    cx.disk.heard = std::iter::once((cx.me, vote)).collect();
    let mut early = std::mem::take(&mut cx.disk.early);
    for (_, from, vote) in early.iter().filter(|(of, ..)| *of == step) {
        hear(*from, *vote, cx);
    }
    early.retain(|(of, ..)| *of > step);
    cx.disk.early = early;
    if !cx.config.by_hand {
        cx.set_timer(Timer::Again, cx.config.patience);
    }
    go_on(cx);
}

/// Those who come first count; nobody waits for more, and what comes later changes nothing.
fn hear(from: NodeId, vote: Vote, cx: &mut Context) {
    if (cx.disk.heard.len() as u64) < cx.config.quorum() {
        cx.disk.heard.insert(from, vote);
    }
}

/// Goes on to the next step when it has heard enough.
fn go_on(cx: &mut Context) {
    if (cx.disk.heard.len() as u64) < cx.config.quorum() || is_done(cx) {
        return;
    }
    let heard: Vec<Vote> = cx.disk.heard.iter().map(|(_, vote)| *vote).collect();
    if cx.disk.step().is_multiple_of(2) {
        let vote = majority(&heard, cx.config);
        let me = cx.me;
        let other = cx.disk.heard.iter().find(|(node, _)| *node != me).and_then(|(_, vote)| *vote);
        cx.disk.other = other.unwrap_or(cx.disk.x);
        if let Some(value) = vote {
            narrate!(cx, story::FINDS_MAJORITY, digit(value));
        }
        say(vote, cx);
        return;
    }
    let round = cx.disk.round();
    match evaluate_reports(&heard, cx.config) {
        ReportOutcome::Decides(value) => {
            cx.disk.x = value;
            if cx.disk.decided.is_none() {
                cx.disk.decided = Some((value, round));
                narrate!(cx, story::DECIDES, digit(value), round);
            }
        }
        ReportOutcome::Takes(value) => {
            narrate!(cx, story::TAKES, digit(value));
            cx.disk.x = value;
        }
        ReportOutcome::Nothing if cx.config.coin => {
            cx.disk.x = cx.random(0, 1) == 1;
            narrate!(cx, story::THROWS, digit(cx.disk.x));
        }
        ReportOutcome::Nothing => {
            cx.disk.x = cx.disk.other;
            narrate!(cx, story::GIVES_WAY, round, digit(cx.disk.x));
        }
    }
    say(Some(cx.disk.x), cx);
}
