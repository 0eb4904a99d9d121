//! A general's day: m + 1 rounds in which the order is sent and relayed, followed by a decision.

use super::message::{Path, Plan, Report};
use super::story;
use super::{COMMANDER, Context, Timer, byzantine, oral, signed};
use netsplit_sim::{MS, Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;

/// The time at which the first day begins.
const FIRST: Micros = 50 * MS;

/// A general's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct General {
    /// The current day, counted from 1.
    pub day: u64,
    /// The current round, counted from 1, or 0 between days.
    pub round: u64,
    /// The orders received today, keyed by the path that each one took.
    pub heard: SortedMap<Path, Plan>,
    /// The general's decision: the commander's own order, or the order that a lieutenant has inferred.
    pub obeys: Option<Plan>,
    /// Whether the general has regrouped and is waiting for the first day. Only the monitors read this.
    #[serde(skip)]
    pub is_regrouping: bool,
}

impl General {
    /// Schedules the first day, which starts at the same time for every general.
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::Round, FIRST);
        General::default()
    }

    /// Starts again after a round of silence, in which the messages that are still on their way expire.
    pub fn regroup(&mut self, cx: &mut Context) {
        *self = General { is_regrouping: true, ..General::default() };
        narrate!(cx, story::REGROUPS);
        cx.set_timer(Timer::Round, cx.config.round);
    }

    /// Handles the round timer: starts a new day, starts the next round or, after the last round, decides.
    pub fn on_round(&mut self, cx: &mut Context) {
        if self.round == 0 {
            ran!(cx, "new-day");
            *self = General { day: self.day + 1, round: 1, ..General::default() };
            if cx.me == COMMANDER {
                self.command(cx);
            }
        } else if self.round <= cx.config.traitors {
            ran!(cx, "end-round", self.round);
            ran!(cx, "next-round", cx.config.traitors);
            if cx.me != COMMANDER {
                self.relay(cx);
            }
            self.round += 1;
        } else {
            ran!(cx, "end-round", self.round);
            ran!(cx, "end-day");
            if cx.me != COMMANDER {
                self.decide(cx);
            }
            self.round = 0;
            cx.set_timer(Timer::Round, cx.config.pause);
            return;
        }
        cx.set_timer(Timer::Round, cx.config.round);
    }

    /// Step 1 of OM(m) and SM(m): the commander sends the order to every lieutenant. In SM(m), the order is
    /// signed.
    fn command(&mut self, cx: &mut Context) {
        let plan = Plan::from(cx.config.order);
        self.obeys = Some(plan);
        let sentence = match plan {
            Plan::Attack => &story::ORDERS_ATTACK,
            Plan::Retreat => &story::ORDERS_RETREAT,
        };
        narrate!(cx, sentence);
        let path = Path::from([COMMANDER]);
        announce(self.day, &path, plan, cx);
    }

    /// Relays each order received in this round to the lieutenants that aren't on its path yet.
    fn relay(&mut self, cx: &mut Context) {
        let told = if cx.config.signed {
            signed::new_orders(self)
        } else {
            oral::all_orders(self, cx.me, cx.config)
        };
        for (mut path, plan) in told {
            path.push(cx.me);
            announce(self.day, &path, plan, cx);
        }
    }

    /// Records a report. A report that arrives outside its round is dropped and counts as missing.
    pub fn on_report(&mut self, report: Report, cx: &mut Context) {
        ran!(cx, "on-order", report.plan, report.path_value());
        let is_on_time = (report.day, report.path.len() as u64) == (self.day, self.round);
        if is_on_time && cx.me != COMMANDER && !report.path.contains(&cx.me) {
            ran!(cx, "record", self.round);
            self.heard.insert(report.path, report.plan);
        } else {
            ran!(cx, "ignore");
        }
    }

    fn decide(&mut self, cx: &mut Context) {
        if cx.config.signed && cx.config.compare && signed::has_both(self) {
            narrate!(cx, story::TWO_ORDERS, COMMANDER);
        }
        if cx.config.signed {
            ran!(cx, "choose");
        } else if cx.config.compare {
            oral::report_majority(self, cx);
        }
        let plan = self.perceived_order(cx.me, cx.config);
        ran!(cx, "obey", plan);
        self.obeys = Some(plan);
        match (plan, self.missing_voters(cx.me, cx.config).first()) {
            (Plan::Attack, _) => narrate!(cx, story::ATTACKS),
            (Plan::Retreat, None) => narrate!(cx, story::RETREATS),
            (Plan::Retreat, Some(&silent)) => narrate!(cx, story::MISSES_VOTE, silent),
        }
    }

    /// Returns the generals whose silence counts as a vote to retreat. Only in OM(1) is each message one vote.
    pub fn missing_voters(&self, me: NodeId, config: &super::Config) -> Vec<NodeId> {
        if !config.compare || config.signed || config.traitors != 1 {
            return Vec::new();
        }
        let is_silent =
            |from: &NodeId| *from != me && self.heard.iter().all(|(path, _)| path.last() != Some(from));
        std::iter::once(COMMANDER).chain(config.lieutenants()).filter(is_silent).collect()
    }

    /// Returns the order that this lieutenant would obey, given the reports received so far.
    pub fn perceived_order(&self, me: NodeId, config: &super::Config) -> Plan {
        if !config.compare {
            return self.heard.get(&Path::from([COMMANDER])).copied().unwrap_or_default();
        }
        if config.signed { signed::choice(self) } else { oral::majority(self, me, config) }
    }
}

/// Sends `plan` to the lieutenants that aren't on its path. A traitor might send the opposite order, or nothing.
fn announce(day: u64, path: &Path, plan: Plan, cx: &mut Context) {
    let listeners: Vec<NodeId> = cx.config.lieutenants().filter(|to| !path.contains(to)).collect();
    let mut deceived = Vec::new();
    let mut told_truth = 0;
    for &to in &listeners {
        let Some(said) = byzantine::reported_plan(to, plan, cx) else { continue };
        cx.send(to, Report { path: path.clone(), plan: said, day });
        if said == plan {
            told_truth += 1;
        } else {
            deceived.push(to);
        }
    }
    if told_truth == listeners.len() {
        ran!(cx, if cx.me == COMMANDER { "command" } else { "relay" }, plan);
    }
    byzantine::narrate_lies(&deceived, &listeners, plan, cx);
}
