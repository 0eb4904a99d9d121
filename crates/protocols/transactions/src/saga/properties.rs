//! The guarantees of a saga, checked against the logs of all services. Every saga must eventually either
//! execute all of its steps or undo the executed ones in reverse order.

use super::disk::{Event, Record};
use super::parameters::Coordination;
use super::work::{Saga, Step};
use super::{Account, Config, Disk, ORDER_SERVICE, Shop, story};
use netsplit_sim::{
    Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties, PropertyDescription,
    PropertyReport, SharedMap,
};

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
}

#[derive(Clone, Copy, Debug, Default)]
struct SagaStatus {
    /// For each step, the number of executions that are currently in effect.
    effects: [u8; Step::ALL.len()],
    aborted: bool,
    over: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The number of log records read so far from each node.
    seen: Vec<u64>,
    known: SharedMap<u32, SagaStatus>,
    /// The last saga that was refused because no lamp was left.
    sold_out: Option<Saga>,
}

impl Properties for Shop {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    /// Checks the new records in the node's log.
    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let (node, place) = (seen.node, seen.node.index());
        monitors.seen.resize(seen.nodes.len(), 0);
        let (now, news) = seen.nodes[place].disk.log.appended_since(monitors.seen[place]);
        monitors.seen[place] = now;
        for record in news {
            if node == ORDER_SERVICE {
                monitors.on_order_service_record(*record, report);
            } else {
                let sold_out = seen.nodes[place].disk.books.get(Account::Shelf) == 0;
                monitors.on_service_record(node, *record, sold_out, report);
            }
        }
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
        entries().all(|entry| entry.sent.1.saturating_sub(entry.sent.0) <= REPEATED_FOR)
            && open(&slots[ORDER_SERVICE.index()].disk).all(continues)
    }
}

fn open(disk: &Disk) -> impl Iterator<Item = Saga> {
    disk.sagas.iter().map(|(_, history)| history.saga).filter(|saga| !disk.is_over(*saga))
}

impl Monitors {
    fn on_order_service_record(&mut self, Record { saga, event }: Record, report: &mut PropertyReport) {
        let known = self.known.get_or_insert_default(saga.number);
        known.aborted |= event == Event::Abort;
        known.over |= event == Event::End;
        check_nothing_half_done(*known, saga, ORDER_SERVICE, report);
    }

    fn on_service_record(
        &mut self,
        node: NodeId,
        Record { saga, event }: Record,
        sold_out: bool,
        report: &mut PropertyReport,
    ) {
        let known = self.known.get_or_insert_default(saga.number);
        match event {
            Event::Done(step) => {
                known.effects[step as usize] += 1;
                // A lamp was left after all.
                self.sold_out.take_if(|_| step == Step::Inventory);
                if known.effects[step as usize] > 1 {
                    report.add_violation(
                        ONCE,
                        &[node],
                        story::TWICE.fill_placeholders([node.into(), saga.into()]),
                    );
                }
            }
            Event::Undone(step) => {
                let later = saga.later_steps(step).find(|later| known.effects[*later as usize] > 0);
                let effect = &mut known.effects[step as usize];
                if let (1.., Some(later)) = (*effect, later) {
                    let later = later.service();
                    let args = [node.into(), saga.into(), later.into()];
                    report.add_violation(
                        IN_REVERSE,
                        &[node, later],
                        story::TOO_EARLY.fill_placeholders(args),
                    );
                }
                let back = step == Step::Inventory && *effect > 0;
                if let Some(refused) = self.sold_out.take_if(|_| back) {
                    report.add_story_line(story::IN_VAIN.fill_placeholders([refused.into(), saga.into()]));
                }
                *effect = effect.saturating_sub(1);
            }
            Event::Refused(Step::Inventory) if sold_out => self.sold_out = Some(saga),
            Event::Stuck(_) => {
                report.add_violation(
                    UNDOABLE,
                    &[node],
                    story::NOT_UNDONE.fill_placeholders([node.into(), saga.into()]),
                );
            }
            _ => {}
        }
        check_nothing_half_done(*known, saga, node, report);
    }
}

/// Nothing Half Done: checks every step of a finished saga.
fn check_nothing_half_done(known: SagaStatus, saga: Saga, node: NodeId, report: &mut PropertyReport) {
    let wrong = |step: &&Step| (known.effects[**step as usize] > 0) == known.aborted;
    if let Some(step) = saga.steps().iter().find(wrong).filter(|_| known.over) {
        let sentence = if known.aborted { &story::LEFT_OVER } else { &story::MISSING };
        let line = sentence.fill_placeholders([saga.into(), step.service().into()]);
        report.add_violation(NOTHING_HALF_DONE, &[node, step.service()], line);
    }
}
