//! The conditions IC1 and IC2 (§1), checked among the loyal generals as they decide.

use super::{COMMANDER, General, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{
    Health, MonitorContext, NodeId, NodeState, Properties, PropertyDescription, PropertyReport,
};

netsplit_sim::properties! {
    IC1 "IC1":
        "No two loyal lieutenants decide differently.";
    IC2 "IC2":
        "Every loyal lieutenant carries out the order of a loyal commander.";
}

/// The state that the property monitors keep between events.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    day: u64,
    /// The generals that have crashed, or were paused when a round ended. They miss every later round, so
    /// they count among the m traitors.
    stopped: Tally,
    /// The generals that count as traitors today: those in `stopped` and those that have had a Byzantine
    /// fault today.
    traitors: Tally,
}

fn decided(slot: &NodeState<General>, day: u64) -> Option<super::Plan> {
    let general = slot.state.as_ref().filter(|general| general.day == day && general.round == 0)?;
    general.obeys
}

impl Properties for General {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let day = seen.nodes[seen.node.index()].state.as_ref().map_or(0, |general| general.day);
        if day > monitors.day {
            (monitors.day, monitors.traitors) = (day, monitors.stopped);
        }
        let round =
            |slot: &NodeState<General>| slot.state.as_ref().map(|general| (general.day, general.round));
        let current = round(&seen.nodes[seen.node.index()]).filter(|_| !monitors.stopped.contains(seen.node));
        for (place, slot) in seen.nodes.iter().enumerate() {
            let misses_round =
                slot.health == Health::Paused && current.is_some_and(|now| round(slot) != Some(now));
            if slot.health == Health::Crashed || misses_round {
                monitors.stopped.add(NodeId::from(place));
            }
            if slot.fault > 0 || monitors.stopped.contains(NodeId::from(place)) {
                monitors.traitors.add(NodeId::from(place));
            }
        }
        let own = decided(&seen.nodes[seen.node.index()], monitors.day);
        let Some(own) = own.filter(|_| seen.node != COMMANDER && !monitors.traitors.contains(seen.node))
        else {
            return;
        };
        let loyal = seen.nodes.iter().enumerate().skip(1).map(|(place, slot)| (NodeId::from(place), slot));
        let loyal = loyal.filter(|(node, _)| !monitors.traitors.contains(*node));
        let other =
            loyal.into_iter().find(|(_, slot)| decided(slot, monitors.day).is_some_and(|plan| plan != own));
        if let Some((other, _)) = other {
            report.add_violation(
                IC1,
                &[seen.node, other],
                story::DISAGREE.fill_placeholders([seen.node.into(), other.into()]),
            );
        }
        let order = seen.nodes[COMMANDER.index()].state.as_ref().and_then(|commander| commander.obeys);
        if !monitors.traitors.contains(COMMANDER) && order.is_some_and(|order| order != own) {
            report.add_violation(
                IC2,
                &[seen.node],
                story::DISOBEYS.fill_placeholders([seen.node.into(), COMMANDER.into()]),
            );
        }
    }
}
