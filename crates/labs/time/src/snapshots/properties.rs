//! Checks each snapshot against the payments that were really made.

use super::cut::{GlobalState, Snapshot, Transfer};
use super::story::{self, euros};
use super::{Bank, Config, Disk, Message, OPENING_BALANCE, Payment, param};
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_sim::prelude::*;

netsplit_sim::properties! {
    CONSISTENT_CUT "Consistent Cut":
        "A payment that is received before the cut was also sent before the cut. The cut consists of the \
         moments at which the banks record their balances. (§4)";
    MONEY_ADDS_UP "Money Adds Up":
        "A snapshot counts all the money exactly once. The recorded balances and channels add up to \
         the money that the banks started with. (§3.1)";
    TERMINATION "Termination":
        "Every snapshot eventually completes. Each bank records its balance and receives a marker on each of \
         its incoming channels. (§3.3)", eventually 2_000 * MS;
    DURABILITY "Durability":
        "Money is neither lost nor created. It's always in one bank or in a payment that is on its way.",
        durability;
}

/// The most global states that are remembered for one snapshot.
const STATES_MAX: usize = 64;

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// How many of each bank's transfers have been observed.
    observed: Vec<u32>,
    /// The payments that are on their way, or that cross a cut which is still of interest.
    transfers: Vec<Transfer>,
    /// Oldest first.
    unfinished: Vec<Snapshot>,
    /// The snapshot that was completed last.
    finished: Option<Snapshot>,
    pub finished_at: Option<Micros>,
    /// The highest number of any snapshot.
    started: u32,
    /// How many of that snapshot's markers were in flight at the last check.
    markers_in_flight: usize,
    /// A message is lost between events, so the story tells of a lost marker in the next one.
    is_loss_untold: bool,
    /// Each bank's balance after its latest event.
    balances: Vec<u64>,
    unreceived: DurabilityMonitor<Payment>,
    /// The money with which an example starts.
    given_total: Option<u64>,
}

impl Properties for Bank {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let disk = &seen.nodes[seen.node.index()].disk;
        monitors.observed.resize(seen.nodes.len(), 0);
        let before = std::mem::replace(&mut monitors.observed[seen.node.index()], disk.transfers);
        if before < disk.transfers
            && let Some(payment) = disk.last
        {
            if payment.to == seen.node && !monitors.unreceived.items().any(|other| *other == payment) {
                let line = sentence!(story::PAID_TWICE, payment.from, payment.to, euros(payment.amount));
                report.add_violation(DURABILITY, &[seen.node], line);
            }
            monitors.observe_payment(payment, disk, seen);
            if seen.faulty {
                monitors.check_payments(seen, report);
            }
        }
        monitors.observe_recordings(disk, seen, report);
        monitors.count_markers(seen);
        if seen.nodes[seen.node.index()].state.is_some()
            && std::mem::take(&mut monitors.is_loss_untold)
            && let Some(snapshot) = monitors.unfinished.last().filter(|snapshot| snapshot.is_stuck)
        {
            report.add_story_line(sentence!(story::MARKER_LOST, snapshot.number));
        }

        monitors.balances.resize(seen.nodes.len(), OPENING_BALANCE);
        let balance = std::mem::replace(&mut monitors.balances[seen.node.index()], disk.balance);
        if seen.is_wipe && balance > 0 {
            let line = sentence!(story::BALANCE_LOST, seen.node, euros(balance));
            report.add_violation(DURABILITY, &[seen.node], line);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_payments(seen, report);
        monitors.check_markers(seen);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        matches!(property, CONSISTENT_CUT | DURABILITY) || !config.by_hand
    }

    /// Without markers, nothing keeps a cut consistent.
    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == CONSISTENT_CUT && config.by_hand
    }

    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        config.fifo || network.loss == 0
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.unfinished.first().map(|snapshot| snapshot.started)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let snapshot = monitors.unfinished.first().filter(|_| property == TERMINATION)?;
        Some(sentence!(story::UNFINISHED, snapshot.number))
    }

    /// Processes never fail, and channels deliver every message exactly once (§2).
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(ALL_ROLES);
        let need_delivery: &[usize] = if config.by_hand {
            &[DURABILITY]
        } else {
            &[CONSISTENT_CUT, MONEY_ADDS_UP, TERMINATION, DURABILITY]
        };
        run.only_for(need_delivery, |run| {
            run.assume_no_crashes(ALL_ROLES);
            run.assume_no_message_loss();
            run.assume_no_duplicates();
        });
        if config.by_hand {
            run.give_up(&[CONSISTENT_CUT], &[param::by_hand.key]);
        }
    }
}

impl Monitors {
    /// Starts from an example's balances, and from its payments in transit.
    pub(super) fn given(banks: &[NodeState<Bank>], payments: &[Payment]) -> Self {
        let mut monitors = Monitors {
            observed: banks.iter().map(|bank| bank.disk.transfers).collect(),
            balances: banks.iter().map(|bank| bank.disk.balance).collect(),
            ..Monitors::default()
        };
        for &payment in payments {
            monitors.unreceived.watch(payment);
            monitors.transfers.push(Transfer { payment, sent_after: 0, received_after: None });
        }
        let amounts = payments.iter().map(|payment| &payment.amount);
        monitors.given_total = Some(amounts.chain(&monitors.balances).sum());
        monitors
    }

    /// Returns the money with which the run began.
    pub fn opening_total(&self, config: &Config) -> u64 {
        self.given_total.unwrap_or(config.banks * OPENING_BALANCE)
    }

    /// Returns the snapshot to show: the one that the reader is still making by hand, or else the newest.
    pub fn current(&self, config: &Config) -> Option<&Snapshot> {
        if config.by_hand {
            return self.unfinished.first().or(self.finished.as_ref());
        }
        self.unfinished.last().into_iter().chain(&self.finished).max_by_key(|snapshot| snapshot.number)
    }

    pub fn finished(&self) -> Option<&Snapshot> {
        self.finished.as_ref()
    }

    /// Returns the payments that are on their way.
    pub fn in_flight(&self) -> impl Iterator<Item = Payment> {
        self.transfers.iter().filter(|one| one.received_after.is_none()).map(|one| one.payment)
    }

    /// Returns the money in the banks and on its way.
    pub fn money(&self, banks: &[NodeState<Bank>]) -> u64 {
        let balances = banks.iter().map(|bank| bank.disk.balance);
        balances.chain(self.in_flight().map(|payment| payment.amount)).sum()
    }

    /// Returns the payments that cross a cut forwards.
    pub fn in_transit(&self, cut: u32) -> impl Iterator<Item = Payment> {
        self.transfers.iter().filter(move |one| one.is_in_transit(cut)).map(|one| one.payment)
    }

    /// Returns the payments that cross a cut backwards.
    pub fn orphans(&self, cut: u32) -> impl Iterator<Item = Payment> {
        self.transfers.iter().filter(move |one| one.is_orphan(cut)).map(|one| one.payment)
    }

    fn observe_payment(&mut self, payment: Payment, disk: &Disk, seen: &MonitorContext<Bank>) {
        let after = disk.latest_snapshot();
        if payment.from == seen.node {
            self.unreceived.watch(payment);
            self.transfers.push(Transfer { payment, sent_after: after, received_after: None });
        } else if let Some(transfer) = self.transfers.iter_mut().find(|one| one.payment == payment) {
            self.unreceived.release(|other| *other == payment);
            transfer.received_after.get_or_insert(after);
            let kept = self.unfinished.first().into_iter().chain(&self.finished);
            let oldest = kept.map(|snapshot| snapshot.number).min().unwrap_or(1);
            self.transfers.retain(|transfer| transfer.matters_from(oldest));
        }

        if self.unfinished.iter().any(|snapshot| snapshot.occurred.is_some()) {
            let now = self.true_state(seen);
            for snapshot in &mut self.unfinished {
                snapshot.occurred.take_if(|states| states.len() == STATES_MAX);
                if let Some(states) = &mut snapshot.occurred {
                    states.push(now.clone());
                }
            }
        }
    }

    /// Banks never send a payment again, so its message is its only copy.
    fn check_payments(&mut self, seen: &MonitorContext<Bank>, report: &mut PropertyReport) {
        let find = |payment: &Payment| {
            Copies::Gone
                .or_in_flight(seen, |message| matches!(message, Message::Payment(other) if other == payment))
        };
        self.unreceived.check(seen.node, find, DURABILITY, report);
        if self.unreceived.has_lost() {
            // A lost payment isn't in transit across any cut.
            self.transfers.retain(|one| one.received_after.is_some() || find(&one.payment) != Copies::Gone);
        }
    }

    fn count_markers(&mut self, seen: &MonitorContext<Bank>) {
        let newest = self.started;
        let markers =
            seen.in_flight().filter(|it| matches!(it, Message::Marker { snapshot } if *snapshot == newest));
        self.markers_in_flight = markers.count();
    }

    /// Notices if a marker is among the messages that have just been lost, unless it might have had a duplicate.
    fn check_markers(&mut self, seen: &MonitorContext<Bank>) {
        let before = self.markers_in_flight;
        self.count_markers(seen);
        if self.markers_in_flight < before
            && !seen.faults.was_message_duplicated
            && let Some(snapshot) = self.unfinished.last_mut()
            && snapshot.number == self.started
            && !snapshot.is_stuck
        {
            snapshot.is_stuck = true;
            self.is_loss_untold = true;
        }
    }

    fn true_state(&self, seen: &MonitorContext<Bank>) -> GlobalState {
        GlobalState::new(
            seen.nodes.iter().map(|bank| bank.disk.balance).collect(),
            self.in_flight().map(|payment| (payment.from, payment.to, payment.amount)),
        )
    }

    fn observe_recordings(&mut self, disk: &Disk, seen: &MonitorContext<Bank>, report: &mut PropertyReport) {
        for recording in &disk.recordings {
            let number = recording.snapshot;
            if number > self.started {
                self.started = number;
                let parts = vec![None; seen.nodes.len()];
                let occurred = Some(vec![self.true_state(seen)]);
                self.unfinished.push(Snapshot {
                    number,
                    started: seen.when.at,
                    parts,
                    cut: Vec::new(),
                    occurred,
                    is_stuck: false,
                });
            }

            let Some(place) = self.unfinished.iter().position(|one| one.number == number) else { continue };
            let is_new = self.unfinished[place].parts[seen.node.index()].replace(recording.clone()).is_none();
            if is_new {
                if self.unfinished[place].is_stuck && number == self.started {
                    report.add_story_line(sentence!(story::JOINS_STUCK, seen.node, number));
                    self.is_loss_untold = false;
                }
                self.unfinished[place].cut.push((seen.node, seen.when.at));
                if self.unfinished[place].has_cut() {
                    self.check_cut(&self.unfinished[place], seen.config, report);
                }
            }
            if self.unfinished[place].is_complete() {
                let snapshot = self.unfinished.remove(place);
                if !seen.config.by_hand {
                    check_money(&snapshot, self.opening_total(seen.config), report);
                }
                self.finished_at = Some(seen.when.at);
                self.finished = Some(Snapshot { occurred: None, ..snapshot });
            }
        }
    }

    /// Judges a cut as soon as the last bank has recorded its balance.
    fn check_cut(&self, snapshot: &Snapshot, config: &Config, report: &mut PropertyReport) {
        if let Some(Payment { from, to, amount, .. }) = self.orphans(snapshot.number).next() {
            let line = sentence!(story::INCONSISTENT, from, to, story::money(amount));
            if config.by_hand {
                report.add_story_line(line.clone());
            }
            report.add_violation(CONSISTENT_CUT, &[from, to], line);
        } else if config.by_hand {
            let in_banks = euros(snapshot.recorded().in_banks());
            report.add_story_line(match self.in_transit(snapshot.number).map(|one| one.amount).sum() {
                0 => sentence!(story::CONSISTENT, in_banks),
                rest => sentence!(story::CONSISTENT_IN_TRANSIT, in_banks, story::money(rest)),
            });
        }
    }
}

impl Durable for Payment {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        let Payment { from, to, amount, .. } = *self;
        let line = sentence!(story::PAYMENT_LOST, from, to, euros(amount));
        Loss { nodes: vec![from, to], line }
    }
}

fn check_money(snapshot: &Snapshot, expected: u64, report: &mut PropertyReport) {
    let state = snapshot.recorded();
    let sums = [state.in_banks(), state.in_channels(), state.total()];
    report.add_story_line(story::COMPLETE.fill_placeholders(sums.map(|sum| euros(sum).into())));
    if state.total() != expected {
        let line = sentence!(story::WRONG_TOTAL, snapshot.number, euros(state.total()), euros(expected));
        report.add_violation(MONEY_ADDS_UP, &[], line);
    } else if snapshot.occurred.as_ref().is_some_and(|states| !states.contains(&state)) {
        report.add_story_line(sentence!(story::NEVER_HAPPENED, euros(expected)));
    }
}
