//! The guarantees of a saga, checked against the logs of all services. Every saga must eventually either
//! execute all of its steps or undo the executed ones in reverse order.

use super::disk::{Event, Record};
use super::message::Message;
use super::parameters::Coordination;
use super::work::{Purpose, Saga, Step};
use super::{Account, Config, Disk, ORDER_SERVICE, Shop, story};
use netsplit_sim::SharedMap;
use netsplit_sim::prelude::*;

/// The deadline for every saga to finish after the last fault, in µs.
const OVER_WITHIN: Micros = 5_000_000;
/// How long a message may go unanswered in the absence of faults, in µs. Some delay is normal, because sagas
/// wait for each other under two-phase commit.
const REPEATED_FOR: Micros = 3_000_000;

netsplit_sim::properties! {
    COMPLETED_OR_COMPENSATED "Completed Or Compensated":
        "Every saga eventually ends: either it completes all its steps, or it compensates for the ones that \
         it has executed.", eventually OVER_WITHIN;
    NOTHING_HALF_DONE "Nothing Half Done":
        "If a saga completes, all of its steps are in effect. If it's aborted, none of them remains in \
         effect.";
    IN_REVERSE "Undone In Reverse": "A saga's steps are undone in reverse order, the latest one first.";
    ONCE "Done Once": "No step of a saga takes effect more than once, even if its request is repeated.";
    UNDOABLE "Undo Always Possible": "When a saga is aborted, every step that it has executed can be undone.";
    DURABILITY "Durability":
        "A service never loses its books. They hold its opening balances and the result of every step or \
         compensation that it has committed. The order service keeps a saga's log for as long as it has \
         work to do for that saga.", durability;
}

#[derive(Clone, Copy, Debug, Default)]
struct SagaStatus {
    /// For each step, the number of executions that are currently in effect.
    effects: [u8; Step::ALL.len()],
    /// For each step, whether its service has lost an execution that was in effect.
    lost: [bool; Step::ALL.len()],
    aborted: bool,
    over: bool,
}

/// An order service that has lost its log starts another saga when a customer repeats an order.
#[derive(Clone, Copy, Debug, Default)]
struct OrderStatus {
    /// For each step, the saga that executed it last.
    executed: [Option<Saga>; Step::ALL.len()],
    completed: Option<Saga>,
    /// Whether the customer was told that the order is cancelled.
    is_cancelled: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    records_read: Vec<u64>,
    sagas: SharedMap<Saga, SagaStatus>,
    /// The orders, by serial number and customer.
    orders: SharedMap<(u32, NodeId), OrderStatus>,
    /// The sagas that haven't ended, each with the time at which the order service lost it, if it has.
    open: SortedMap<Saga, Option<Micros>>,
    /// A saga in the order service's outbox. Under two-phase commit, a saga ends before the services know that.
    unanswered: Option<Saga>,
    /// The newest saga that has changed each service's books.
    booked: [Option<Saga>; Step::ALL.len()],
    /// Whether each service's books showed any money or stock after its latest event.
    has_assets: [bool; Step::ALL.len()],
    /// The last saga that was refused because no lamp was left.
    sold_out: Option<Saga>,
}

impl Properties for Shop {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let place = node.index();
        let disk = &seen.nodes[place].disk;
        monitors.records_read.resize(seen.nodes.len(), 0);
        let (end, appended) = disk.log.appended_since(monitors.records_read[place]);
        monitors.records_read[place] = end;
        for record in appended {
            if node == ORDER_SERVICE {
                monitors.on_order_service_record(*record, report);
            } else {
                let sold_out = disk.books.get(Account::Shelf) == 0;
                monitors.on_service_record(node, *record, sold_out, report);
            }
            monitors.check_order(*record, report);
        }
        monitors.observe_answer(seen, report);

        if seen.is_wipe && node == ORDER_SERVICE {
            if let Some(saga) = monitors.saga_that_needs_log(seen) {
                report.add_violation(DURABILITY, &[node], sentence!(story::LOG_LOST, saga));
            }
            monitors.open.values_mut().for_each(|lost| *lost = lost.or(Some(seen.when.at)));
        } else if seen.is_wipe
            && let Some(step) = Step::of(node)
        {
            monitors.on_books_lost(step, report);
        }
        if node == ORDER_SERVICE {
            monitors.unanswered = disk.outbox.first().map(|entry| entry.saga);
        } else if let Some(step) = Step::of(node) {
            monitors.has_assets[step as usize] = disk.books.iter().any(|(_, amount)| amount != 0);
        }
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(&["order service", "service"]);
    }

    /// Disables the reverse-order property for two-phase commit, which undoes steps in no particular order.
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != IN_REVERSE || config.way != Coordination::TwoPhaseCommit
    }

    /// With random message loss, even a correct saga might need any number of attempts.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], _: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0
    }

    /// Returns whether every unfinished saga has a message pending and no message has gone unanswered for too
    /// long.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        let entries = || slots.iter().flat_map(|slot| &slot.disk.outbox);
        let continues = |saga: Saga| entries().any(|entry| entry.saga == saga);
        entries().all(|entry| entry.last_sent.saturating_sub(entry.first_sent) <= REPEATED_FOR)
            && open(&slots[ORDER_SERVICE.index()].disk).all(continues)
    }

    /// Covers the sagas that are no longer in the order service's log.
    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.open.iter().find_map(|(_, lost)| *lost)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (saga, _) = monitors.open.iter().next().filter(|_| property == COMPLETED_OR_COMPENSATED)?;
        Some(sentence!(story::UNFINISHED, *saga))
    }
}

fn open(disk: &Disk) -> impl Iterator<Item = Saga> {
    disk.sagas.iter().map(|(_, history)| history.saga).filter(|saga| !disk.is_over(*saga))
}

impl Monitors {
    /// A choreographed saga carries on without the order service once its first event is on its way.
    fn saga_that_needs_log(&self, seen: &MonitorContext<Shop>) -> Option<Saga> {
        let mut open = self.open.iter().map(|(saga, _)| *saga);
        if seen.config.way != Coordination::Choreography {
            return open.next().or(self.unanswered);
        }
        open.find(|open| {
            seen.nodes.iter().all(|node| node.disk.latest(*open).is_none())
                && !seen
                    .in_flight()
                    .any(|message| matches!(message, Message::Step { saga, .. } if saga == open))
        })
    }

    fn on_order_service_record(&mut self, Record { saga, event }: Record, report: &mut PropertyReport) {
        let status = self.sagas.get_or_insert_default(saga);
        status.aborted |= event == Event::Abort;
        status.over |= event == Event::End;
        check_nothing_half_done(*status, saga, ORDER_SERVICE, report);
        if event == Event::Begin {
            self.open.insert(saga, None);
        } else if event == Event::End {
            self.open.remove(&saga);
        }
    }

    /// Compares a saga with any other saga for the same order.
    fn check_order(&mut self, Record { saga, event }: Record, report: &mut PropertyReport) {
        let Purpose::Buy { customer, serial } = saga.purpose else { return };
        let order = self.orders.get_or_insert_default((serial, customer));
        let status = |saga| self.sagas.get(&saga).copied().unwrap_or_default();
        if let Event::Done(step) = event {
            let before = order.executed[step as usize].replace(saga);
            if before.is_some_and(|other| other != saga && status(other).effects[step as usize] > 0) {
                let line = sentence!(story::ORDER_TWICE, step.service(), saga);
                report.add_violation(ONCE, &[step.service()], line);
            }
        } else if event == Event::End && !status(saga).aborted {
            order.completed = Some(saga);
            check_cancellation(order, customer, report);
        }
    }

    fn observe_answer(&mut self, seen: &MonitorContext<Shop>, report: &mut PropertyReport) {
        let slot = &seen.nodes[seen.node.index()];
        let operations = &seen.operations;
        let answered = operations.ended.first().and_then(|number| operations.operation_by_number(*number));
        if let Some(Shop::Customer(customer)) = &slot.state
            && answered.is_some_and(|operation| matches!(operation.ended, Some((_, Outcome::Fail(_)))))
        {
            // The customer might have placed its next order already.
            let serial = slot.disk.begun - u32::from(customer.awaited.is_some());
            let order = self.orders.get_or_insert_default((serial, seen.node));
            order.is_cancelled = true;
            check_cancellation(order, seen.node, report);
        }
    }

    fn on_books_lost(&mut self, step: Step, report: &mut PropertyReport) {
        let Some(newest) = self.booked[step as usize].take() else {
            if self.has_assets[step as usize] {
                let line = sentence!(story::OPENING_LOST, step.service());
                report.add_violation(DURABILITY, &[step.service()], line);
            }
            return;
        };
        let line = sentence!(story::LOST, step.service(), newest);
        report.add_story_line(line.clone());
        report.add_violation(DURABILITY, &[step.service()], line);
        for &(saga, _) in self.sagas.clone().iter().filter(|(_, status)| status.effects[step as usize] > 0) {
            let status = self.sagas.get_or_insert_default(saga);
            status.lost[step as usize] = true;
            check_nothing_half_done(*status, saga, step.service(), report);
        }
    }

    fn on_service_record(
        &mut self,
        node: NodeId,
        Record { saga, event }: Record,
        sold_out: bool,
        report: &mut PropertyReport,
    ) {
        let status = self.sagas.get_or_insert_default(saga);
        match event {
            Event::Done(step) => {
                status.effects[step as usize] = status.effects[step as usize].saturating_add(1);
                status.lost[step as usize] = false;
                self.booked[step as usize] = Some(saga);
                if step == Step::Inventory {
                    // A lamp was left after all.
                    self.sold_out = None;
                }
                if status.effects[step as usize] > 1 {
                    report.add_violation(ONCE, &[node], sentence!(story::TWICE, node, saga));
                }
            }
            Event::Undone(step) if !status.lost[step as usize] => {
                let later = saga.later_steps(step).find(|later| status.effects[*later as usize] > 0);
                let effect = &mut status.effects[step as usize];
                if *effect > 0
                    && let Some(later) = later
                {
                    let later = later.service();
                    let line = sentence!(story::TOO_EARLY, node, saga, later);
                    report.add_violation(IN_REVERSE, &[node, later], line);
                }
                let is_restocked = step == Step::Inventory && *effect > 0;
                if is_restocked && let Some(refused) = self.sold_out.take() {
                    report.add_story_line(sentence!(story::IN_VAIN, refused, saga));
                }
                *effect = effect.saturating_sub(1);
            }
            Event::Refused(Step::Inventory) if sold_out => self.sold_out = Some(saga),
            // A service that has lost a step believes that it has nothing to undo.
            Event::Stuck(_) | Event::Undone(_) => {
                report.add_violation(UNDOABLE, &[node], sentence!(story::NOT_UNDONE, node, saga));
            }
            _ => {}
        }
        check_nothing_half_done(*status, saga, node, report);
    }
}

/// Nothing Half Done: checks every step of a finished saga.
fn check_nothing_half_done(status: SagaStatus, saga: Saga, node: NodeId, report: &mut PropertyReport) {
    let is_wrong = |step: &&Step| {
        let step = **step as usize;
        (status.effects[step] > 0) == status.aborted || status.lost[step]
    };
    if status.over
        && let Some(step) = saga.steps().iter().find(is_wrong)
    {
        let sentence = if status.aborted { &story::LEFT_OVER } else { &story::MISSING };
        let line = sentence!(sentence, saga, step.service());
        report.add_violation(NOTHING_HALF_DONE, &[node, step.service()], line);
    }
}

/// Nothing Half Done, as the customer sees it.
fn check_cancellation(order: &OrderStatus, customer: NodeId, report: &mut PropertyReport) {
    if order.is_cancelled
        && let Some(saga) = order.completed
    {
        let line = sentence!(story::NOT_CANCELLED, customer, saga);
        report.add_violation(NOTHING_HALF_DONE, &[customer], line);
    }
}
