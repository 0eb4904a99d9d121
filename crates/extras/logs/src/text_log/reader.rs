//! Builds one run from lines that are in order of time.

use super::facts::{Fact, Fault, Order};
use super::messages::Messages;
use super::monitor::Monitor;
use super::runner::{self, RunnerLine, TEST_FAILED, TestResult};
use super::time::SECOND;
use super::{Line, course};
use crate::builder::{Builder, printable};
use crate::{Axis, Finding, Format, ImportError, Run};
use netsplit_text::{t, tn};
use std::borrow::Cow;

pub const FATAL_ERROR: &str = "fatal-error";

pub struct Reader<'a> {
    format: Format,
    /// The name of the lane for lines that belong to no node.
    outside: &'static str,
    builder: Builder,
    messages: Messages<'a>,
    monitor: Monitor,
    test: TestResult,
    /// One entry for each of the run's findings of the kind [`FATAL_ERROR`].
    stops: Vec<Stops>,
}

/// The times at which one server stopped for the same reason, as it does in a crash loop.
struct Stops {
    lane: u16,
    /// The reason, as it was first given.
    said: String,
    count: u64,
    /// The index of the finding.
    finding: usize,
}

/// Returns whether two errors differ only in their numbers, such as times and indexes.
fn is_same_error(one: &str, other: &str) -> bool {
    let is_word = |character: &char| !character.is_ascii_digit();
    one.chars().filter(is_word).eq(other.chars().filter(is_word))
}

impl<'a> Reader<'a> {
    /// Creates the lanes in advance, because a line can mention a node that hasn't printed anything yet.
    pub fn new(format: Format, axis: Axis, lines: &[Line]) -> Result<Self, ImportError> {
        let mut builder = Builder::default();
        builder.run.axis = axis;
        for node in lines.iter().filter_map(|line| line.node.as_deref()) {
            builder.lane(node)?;
        }
        let is_test = lines.iter().any(|line| line.runner.is_some_and(RunnerLine::is_boundary));
        Ok(Reader {
            format,
            outside: if is_test { t!(lane: "test") } else { t!(lane: "log") },
            builder,
            messages: Messages::default(),
            monitor: Monitor::default(),
            test: TestResult::default(),
            stops: Vec::new(),
        })
    }

    pub fn read(&mut self, line: &Line<'a>) -> Result<(), ImportError> {
        let lane = match &line.node {
            Some(node) => self.builder.lane(node)?,
            None => self.builder.outside_lane(self.outside),
        };
        let event = self.builder.event(line.number, line.at.unwrap_or(0), lane, line.topic, line.text);
        self.builder.run.events[event as usize].is_unread = line.is_unread;
        if let Some(kind) = line.runner {
            if matches!(kind, RunnerLine::End | RunnerLine::FailedSummary | RunnerLine::PassedSummary) {
                self.monitor.end_test(event);
            }
            if self.builder.run.title.is_empty() && runner::is_panic(line.text.trim_start()) {
                self.fatal(event, line.text);
            } else {
                self.test.observe(&mut self.builder.run, event, kind);
            }
        }
        for fact in &line.facts {
            match fact {
                Fact::Sent { to, message } => {
                    if let Some(to) = self.peer(to, lane)? {
                        self.messages.send(&mut self.builder.run, event, to, *message);
                    }
                }
                Fact::Received { from, message } => {
                    if let Some(from) = self.peer(from, lane)? {
                        self.messages.receive(&mut self.builder.run, event, from, *message);
                    }
                }
                Fact::Fatal { reason } => self.fatal(event, reason),
                Fact::Order(order) => self.order(event, order)?,
                _ => self.monitor.observe(&mut self.builder, event, fact),
            }
        }
        Ok(())
    }

    /// Returns the lane at the other end of a message, if `name` is another node's.
    fn peer(&mut self, name: &str, own: u16) -> Result<Option<u16>, ImportError> {
        let is_node = self.format == Format::Etcd || self.format == Format::Course && course::is_node(name);
        let lane = if is_node { Some(self.builder.lane(name)?) } else { self.builder.known_lane(name) };
        Ok(lane.filter(|lane| *lane != own))
    }

    fn fatal(&mut self, event: u32, reason: &str) {
        let Run { findings, events, .. } = &mut self.builder.run;
        let own = &events[event as usize];
        let lane = own.lane;
        // A logger reports a panic, and then Go's runtime reports it again.
        let same_panic = findings.iter_mut().rfind(|finding| {
            let earlier = &events[finding.events.last().map_or(finding.at, |last| *last) as usize];
            finding.kind == FATAL_ERROR && earlier.lane == lane && own.at - earlier.at <= SECOND
        });
        if let Some(finding) = same_panic.filter(|_| runner::is_panic(reason.trim_start())) {
            finding.events.push(event);
        } else {
            self.report_stop(event, lane, &printable(reason.trim(), 200));
        }
        if Some(lane) != self.builder.run.outside_lane {
            self.monitor.fault(&mut self.builder, event, lane, Fault::Crash);
        }
    }

    fn report_stop(&mut self, event: u32, lane: u16, said: &str) {
        let run = &mut self.builder.run;
        // Lines that name no server might come from several.
        let is_server = Some(lane) != run.outside_lane;
        let earlier =
            self.stops.iter_mut().find(|it| is_server && it.lane == lane && is_same_error(&it.said, said));
        if let Some(stops) = earlier {
            stops.count += 1;
            let message = tn!(
                stops.count,
                "{node} stopped {n} time with a fatal error: {said}",
                "{node} stopped {n} times with a fatal error: {said}",
                node = run.lane(lane),
                said = stops.said
            );
            let finding = &mut run.findings[stops.finding];
            finding.message = message;
            finding.events.push(event);
            return;
        }
        let finding = run.findings.len();
        let message = t!("A server stopped with a fatal error: {said}", said);
        self.builder.report(Finding::new(FATAL_ERROR, vec![event], message, ""));
        if finding < self.builder.run.findings.len() {
            self.stops.push(Stops { lane, said: said.to_owned(), count: 1, finding });
        }
    }

    fn order(&mut self, event: u32, order: &Order) -> Result<(), ImportError> {
        let now = self.builder.now();
        let (fault, lanes) = match order {
            Order::Only(fault, servers) => (*fault, self.lanes(servers)?),
            Order::AllBut(fault, spared) => {
                if *fault == Fault::Reconnect {
                    self.builder.heal(now);
                }
                let mut spared = self.lanes(spared)?;
                let run = &self.builder.run;
                spared.extend(run.outside_lane);
                let is_meant = |lane: &u16| !spared.contains(lane) && !course::is_client(run.lane(*lane));
                (*fault, (0..run.lanes.len() as u16).filter(is_meant).collect())
            }
            Order::Partition(sides) => {
                let sides = sides.iter().map(|side| self.lanes(side)).collect::<Result<Vec<_>, _>>()?;
                self.builder.heal(now);
                self.builder.partition(&sides, now, None);
                // The tester connects each server to its own side.
                (Fault::Reconnect, sides.concat())
            }
        };
        for lane in lanes {
            self.monitor.fault(&mut self.builder, event, lane, fault);
        }
        Ok(())
    }

    fn lanes(&mut self, names: &[Cow<str>]) -> Result<Vec<u16>, ImportError> {
        names.iter().map(|name| self.builder.lane(name)).collect()
    }

    /// Adds a finding if this run's test failed, and returns whether it did.
    pub fn report_test_failure(&mut self, has_earlier_failed: bool) -> bool {
        let Some(event) = self.test.failure(has_earlier_failed) else { return false };
        let said = printable(self.builder.run.event(event).text.trim(), 200);
        self.builder.report(Finding::new(TEST_FAILED, vec![event], t!("The test failed: {said}", said), ""));
        true
    }

    pub fn finish(self) -> Run {
        let mut run = self.builder.finish();
        run.checks = self.monitor.checks(&run, self.format, &self.test.reports);
        // People open the log because their test failed, so that finding comes first.
        run.findings.sort_by_key(|finding| finding.kind != TEST_FAILED);
        run
    }
}
