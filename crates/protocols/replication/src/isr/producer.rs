//! A producer sends one record at a time, and waits for the replicas that `acks` asks for.

use super::disk::Record;
use super::message::{Message, Refusal};
use super::metadata::Metadata;
use super::parameters::Acks;
use super::{Context, Timer, story};
use netsplit_kit::client::{Requests, set_wake_timer, wake_schedule};
use netsplit_sim::{NodeId, Outcome, narrate};
use serde::Serialize;
use std::rc::Rc;

/// The key under which the clients' history lists every record.
const PARTITION: &str = "partition";

/// The values of generated records: letters that no node's name begins with.
const LETTERS: &[u8] = b"xyzadefghijlmnoqrstuvw";

/// A producer's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Producer {
    /// Changes with each restart, when sequence numbers begin again.
    pub session: u32,
    /// The values that it has yet to write.
    pub requests: Requests<Rc<str>>,
    /// What it knows of the leader.
    pub metadata: Metadata,
    /// How many values it has generated.
    pub made: u32,
    /// The last record that was acknowledged.
    pub acknowledged: Option<Acknowledged>,
}

/// A record that was acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Acknowledged {
    /// Its offset.
    pub offset: u64,
    /// The record.
    pub record: Record,
}

impl Producer {
    /// Starts by looking for the leader.
    pub fn start(cx: &mut Context) -> Self {
        let session = cx.random(1, u32::MAX.into()) as u32;
        set_wake_timer(cx.config.rate, Timer::Workload, cx);
        let mut metadata = Metadata::default();
        metadata.ask(cx);
        Producer { session, requests: Requests::default(), metadata, made: 0, acknowledged: None }
    }

    /// Queues a record.
    pub fn enqueue(&mut self, value: Rc<str>, cx: &mut Context) {
        self.requests.push(value);
        if self.requests.outstanding().is_none() {
            self.send_next(cx);
        }
    }

    /// Handles a message.
    pub fn on_message(&mut self, message: Message, cx: &mut Context) {
        match message {
            Message::MetadataResponse { leader, leader_epoch } => {
                let found = self.metadata.on_response(leader, leader_epoch, cx);
                if found.is_some() {
                    self.send_next(cx);
                }
            }
            Message::ProduceResponse { record, result } => self.on_response(&record, result, cx),
            _ => {}
        }
    }

    /// Handles a timer.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            // The request timed out or was refused, so the leader might have changed.
            Timer::Request | Timer::Metadata => self.metadata.ask(cx),
            Timer::Workload => {
                if cx.random_bool(wake_schedule(cx.config.rate).1) {
                    let value = self.generate_value(cx);
                    self.enqueue(value, cx);
                }
                set_wake_timer(cx.config.rate, Timer::Workload, cx);
            }
            _ => {}
        }
    }

    /// Sends the next record, or the current one again, if it knows the leader.
    fn send_next(&mut self, cx: &mut Context) {
        let acks = cx.config.acks;
        loop {
            self.requests.begin(|value| cx.begin_operation("produce", PARTITION, Some(value)));
            let Some(record) = self.record(cx) else { return };
            let Some(leader) = self.metadata.leader else { return };
            if acks == Acks::Zero && self.metadata.is_old(cx) {
                // With acks=0, no response would tell it that the leader has changed.
                return self.metadata.ask(cx);
            }
            narrate!(cx, story::PRODUCES, &*record.value, leader);
            cx.send(leader, Message::Produce { acks, record });
            if acks != Acks::Zero {
                return cx.set_timer(Timer::Request, cx.config.request_timeout);
            }
            // With acks=0 there is no answer to wait for.
            self.finish(Outcome::Ok(None), cx);
        }
    }

    /// The record that it's currently sending.
    fn record(&self, cx: &Context) -> Option<Record> {
        let request = self.requests.outstanding()?;
        let (session, sequence, value) = (self.session, request.serial, request.what.clone());
        Some(Record { producer: cx.me, session, sequence, value })
    }

    /// Handles the leader's response to a record.
    fn on_response(&mut self, about: &Record, result: Result<u64, Refusal>, cx: &mut Context) {
        let Some(record) = self.record(cx).filter(|record| record.is(about)) else { return };
        match result {
            Ok(offset) => {
                narrate!(cx, story::ACKNOWLEDGED, &*record.value, offset);
                self.acknowledged = Some(Acknowledged { offset, record });
                self.finish(Outcome::Ok(Some(offset.to_string())), cx);
                self.send_next(cx);
            }
            Err(refusal) => {
                if matches!(refusal, Refusal::NotEnough | Refusal::NotEnoughAfter) {
                    narrate!(cx, story::REFUSED, &*record.value);
                }
                cx.set_timer(Timer::Request, cx.config.retry_backoff);
            }
        }
    }

    fn finish(&mut self, outcome: Outcome, cx: &mut Context) {
        if let Some(done) = self.requests.finish() {
            cx.cancel_timer(Timer::Request);
            cx.end_operation(done.operation, outcome);
        }
    }

    /// Generates a unique value: a letter, with a number once the letters have run out.
    fn generate_value(&mut self, cx: &Context) -> Rc<str> {
        let NodeId(me) = cx.me;
        let first = u64::from(me) - cx.config.brokers;
        let nth = u64::from(self.made) * cx.config.producers + first;
        self.made += 1;
        let count = LETTERS.len() as u64;
        let letter = char::from(LETTERS[(nth % count) as usize]);
        match nth / count {
            0 => letter.to_string().into(),
            round => format!("{letter}{}", round + 1).into(),
        }
    }
}
