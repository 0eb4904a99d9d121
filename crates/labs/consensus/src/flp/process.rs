//! The steps of a round of Ben-Or's Protocol A (§2), for N processes of which up to t may crash.

use super::instance::{Instance, join};
use super::message::{digit, digits};
use super::{Config, Context, Message, Timer, Value, Vote, story};
use netsplit_sim::{NodeId, SortedMap, narrate, ran};
use serde::Serialize;
use std::cmp::Ordering;

/// A process. It has no volatile state: everything is stored on disk.
#[derive(Clone, Debug, Serialize)]
pub struct Process;

/// A process's persistent state.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// The value with which the process starts each instance.
    pub input: Value,
    /// The process's current value.
    pub x: Value,
    /// The value to adopt if no proposal arrives and the coin is off. It comes from the lowest-numbered of
    /// the other processes heard from in this round.
    pub other: Value,
    /// The process's own vote in each step so far. The last entry belongs to the current step.
    pub said: Vec<Vote>,
    /// The votes received in the current step, including the process's own.
    pub heard: SortedMap<NodeId, Vote>,
    /// Votes for steps that the process hasn't reached yet, in order of arrival.
    early: Vec<EarlyVote>,
    /// The decided value and the round in which it was decided.
    pub decided: Option<(Value, u64)>,
    pub instance: Instance,
}

#[derive(Clone, Debug, Serialize)]
struct EarlyVote {
    step: u64,
    from: NodeId,
    vote: Vote,
}

impl Disk {
    pub fn new(x: Value) -> Self {
        Disk {
            input: x,
            x,
            other: x,
            said: Vec::new(),
            heard: SortedMap::default(),
            early: Vec::new(),
            decided: None,
            instance: Instance(0),
        }
    }

    /// Returns the current step, counted from 0 across all rounds.
    pub fn step(&self) -> u64 {
        (self.said.len() as u64).saturating_sub(1)
    }

    /// Returns the current round, counted from 1.
    pub fn round(&self) -> u64 {
        self.step() / 2 + 1
    }

    pub fn has_decided(&self, value: Value) -> bool {
        self.decided.is_some_and(|(decided, _)| decided == value)
    }

    /// Returns the value with which the process started `round`. The process must have reached that round.
    pub(super) fn value_in(&self, round: u64) -> Value {
        self.said.get(2 * (round as usize - 1)).copied().flatten().unwrap_or(self.x)
    }

    /// Returns the step and sender of every vote held for the current step or a later one. Votes for later
    /// steps are in order of arrival.
    pub(super) fn senders(&self) -> impl Iterator<Item = (u64, NodeId)> {
        let heard = self.heard.iter().map(|(from, _)| (self.step(), *from));
        heard.chain(self.early.iter().map(|early| (early.step, early.from)))
    }
}

impl Config {
    /// Returns N − t, the number of votes that a process waits for, including its own.
    pub fn quorum(&self) -> u64 {
        self.processes - self.faults
    }

    pub fn initial_disks(&self) -> impl Iterator<Item = Disk> {
        (0..self.processes as usize).map(|place| Disk::new(self.initial_value(place)))
    }

    /// The last `ones` processes start with the value 1.
    fn initial_value(&self, place: usize) -> Value {
        place as u64 + self.ones >= self.processes
    }
}

/// Step 2: returns the value that more than half of all N processes reported, if any. Any two majorities
/// overlap, so two processes can't propose different values in the same round.
pub fn majority(heard: &[Vote], config: &Config) -> Vote {
    let count = |value| heard.iter().filter(|vote| **vote == Some(value)).count() as u64;
    let all = if config.majority { config.processes } else { heard.len() as u64 };
    [false, true].into_iter().find(|value| 2 * count(*value) > all)
}

/// The conclusion that a process draws from the phase 2 messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReportOutcome {
    /// More than t processes proposed this value, so every process receives at least one of those proposals
    /// and it is safe to decide.
    Decides(Value),
    /// At most t of the received messages propose this value, so other processes might miss it. This process
    /// adopts the value without deciding.
    Takes(Value),
    /// There is no proposal to adopt. The process flips a coin for its next value or, with the coin off,
    /// takes another process's value.
    Nothing,
}

/// Step 3: determines whether the proposals received allow the process to decide a value or only to adopt it.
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
    /// Starts the first round, or resumes the current step after a restart.
    pub fn start(cx: &mut Context) -> Self {
        if cx.disk.said.is_empty() {
            say(Some(cx.disk.x), cx);
        } else {
            Process.repeat_vote(cx);
        }
        Process
    }

    /// Collects votes from N − t processes. Waiting for more could take for ever, because t of them may have crashed.
    pub fn on_vote(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        let Message { step, vote, again, instance } = message;
        if instance < cx.disk.instance {
            // The reply makes the sender join this instance.
            let first = Message { step: 0, vote: cx.disk.said[0], again: false, instance: cx.disk.instance };
            ran!(cx, "invite");
            return cx.send(from, first);
        }
        if instance > cx.disk.instance {
            join(instance, cx);
        }
        let own = cx.disk.step();
        ran!(cx, "on-vote", message.round(), step % 2 + 1);
        match step.cmp(&own) {
            Ordering::Greater => {
                ran!(cx, "keep");
                cx.disk.early.push(EarlyVote { step, from, vote });
            }
            Ordering::Equal => {
                ran!(cx, "count");
                hear(from, vote, cx);
                go_on(cx);
            }
            Ordering::Less => ran!(cx, "too-late"),
        }
        // A resent vote may come from a process that has fallen behind, so reply with our own vote for that
        // step.
        if again && step <= own {
            ran!(cx, "answer");
            let vote = cx.disk.said[step as usize];
            cx.send(from, Message { step, vote, again: false, instance: cx.disk.instance });
        }
    }

    pub fn on_timeout(&mut self, cx: &mut Context) {
        if cx.disk.decided.is_none() {
            narrate!(cx, story::WAITS, cx.disk.heard.len(), cx.config.quorum());
        }
        self.repeat_vote(cx);
    }

    /// Resends the latest vote to all other processes and restarts the timer, unless this process has
    /// finished.
    pub fn repeat_vote(&mut self, cx: &mut Context) {
        if !is_done(cx) {
            ran!(cx, "resend");
            let step = cx.disk.step();
            let vote = cx.disk.said.last().copied().flatten();
            tell_all(Message { step, vote, again: true, instance: cx.disk.instance }, cx);
            cx.set_timer(Timer::Again, cx.config.patience);
        }
    }
}

/// Returns whether the process can stop. After deciding, it takes part in one more round so that all the
/// others can decide too.
fn is_done(cx: &Context) -> bool {
    cx.disk.decided.is_some_and(|(_, round)| cx.disk.round() > round + 1)
}

fn tell_all(message: Message, cx: &mut Context) {
    let me = cx.me;
    for to in (0..cx.config.processes).map(|place| NodeId(place as u16)).filter(|to| *to != me) {
        cx.send(to, message);
    }
}

/// Starts the next step, and goes on if its votes have already arrived.
fn say(vote: Vote, cx: &mut Context) {
    begin_step(vote, cx);
    go_on(cx);
}

/// Broadcasts `vote` and counts it as the first vote received.
fn begin_step(vote: Vote, cx: &mut Context) {
    cx.disk.said.push(vote);
    if is_done(cx) {
        ran!(cx, "stop");
        cx.cancel_timer(Timer::Again);
        return;
    }
    let step = cx.disk.step();
    if step.is_multiple_of(2) {
        ran!(cx, "begin", cx.disk.round());
        ran!(cx, "report", vote.map(digit));
    }
    tell_all(Message { step, vote, again: false, instance: cx.disk.instance }, cx);
    cx.disk.heard = std::iter::once((cx.me, vote)).collect();
    let mut early = std::mem::take(&mut cx.disk.early);
    for EarlyVote { from, vote, .. } in early.iter().filter(|early| early.step == step) {
        hear(*from, *vote, cx);
    }
    early.retain(|early| early.step > step);
    cx.disk.early = early;
    if !cx.config.by_hand {
        cx.set_timer(Timer::Again, cx.config.patience);
    }
}

/// Records a vote. Only the first N − t votes of a step count; later ones are ignored.
fn hear(from: NodeId, vote: Vote, cx: &mut Context) {
    if (cx.disk.heard.len() as u64) < cx.config.quorum() {
        cx.disk.heard.insert(from, vote);
    }
}

/// Advances to the next step once N − t votes have arrived. A process that catches up can take very many steps.
fn go_on(cx: &mut Context) {
    while cx.disk.heard.len() as u64 >= cx.config.quorum() && !is_done(cx) {
        let vote = finish_step(cx);
        begin_step(vote, cx);
    }
}

/// Evaluates the votes of a step, and returns this process's vote in the next one.
fn finish_step(cx: &mut Context) -> Vote {
    let heard: Vec<Vote> = cx.disk.heard.iter().map(|(_, vote)| *vote).collect();
    if cx.disk.step().is_multiple_of(2) {
        ran!(cx, "on-reports", digits(&heard));
        ran!(cx, "check-majority");
        let vote = majority(&heard, cx.config);
        let me = cx.me;
        let other = cx.disk.heard.iter().find(|(node, _)| *node != me).and_then(|(_, vote)| *vote);
        cx.disk.other = other.unwrap_or(cx.disk.x);
        if let Some(value) = vote {
            ran!(cx, "propose", digit(value) => story::FINDS_MAJORITY, digit(value));
        } else {
            ran!(cx, "not-sure");
        }
        return vote;
    }
    let round = cx.disk.round();
    ran!(cx, "on-proposals", digits(&heard));
    ran!(cx, "check-proposals");
    match evaluate_reports(&heard, cx.config) {
        ReportOutcome::Decides(value) => {
            ran!(cx, "take", digit(value));
            cx.disk.x = value;
            if cx.disk.decided.is_none() {
                cx.disk.decided = Some((value, round));
                ran!(cx, "decide" => story::DECIDES, digit(value), round);
            }
        }
        ReportOutcome::Takes(value) => {
            ran!(cx, "adopt", digit(value) => story::TAKES, digit(value));
            cx.disk.x = value;
        }
        ReportOutcome::Nothing if cx.config.coin => {
            cx.disk.x = cx.random(0, 1) == 1;
            ran!(cx, "flip", digit(cx.disk.x) => story::THROWS, digit(cx.disk.x));
        }
        ReportOutcome::Nothing => {
            cx.disk.x = cx.disk.other;
            ran!(cx, "give-way", digit(cx.disk.x) => story::GIVES_WAY, round, digit(cx.disk.x));
        }
    }
    ran!(cx, "next-round");
    Some(cx.disk.x)
}
