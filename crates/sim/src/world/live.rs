//! Lets a lab look at its world, and at a copy that runs ahead.

use super::{Engine, World};
use crate::live::{Faults, System, default_delay_max};
use crate::network::TOTAL_LOSS;
use crate::{
    Attempt, Condition, DelayRule, Description, Fault, Health, Input, LinkKind, LiveContext, MessageId,
    Micros, Need, NodeId, Observation, Progress, ProtocolView, Repair, Request, Service, SortedMap, Timing,
};

/// When a run's inputs came. Nodes can't see this, so it isn't part of the digest.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct InputTimes {
    commands_given: u64,
    last_command_at: Option<Micros>,
    pub last_change_at: Option<Micros>,
}

impl InputTimes {
    /// Notes an input that had an effect.
    pub fn note(&mut self, input: &Input, now: Micros) {
        match input {
            Input::Command { .. } | Input::Work { .. } => {
                self.commands_given += 1;
                self.last_command_at = Some(now);
            }
            Input::Hold(_) | Input::Deliver(_) | Input::Reseed(_) => {}
            _ => self.last_change_at = Some(now),
        }
    }
}

impl Engine {
    /// See [`Sim::held_messages`](crate::Sim::held_messages).
    pub(super) fn held_messages(&self) -> Vec<MessageId> {
        let held = self.flights.iter().flatten().filter(|flight| flight.due == Micros::MAX);
        let by_age: SortedMap<u64, MessageId> = held.map(|flight| (flight.number, flight.name)).collect();
        by_age.into_iter().map(|(_, name)| name).collect()
    }

    pub(super) fn messages_in_flight(&self) -> Vec<MessageId> {
        self.flights.iter().flatten().map(|flight| flight.name).collect()
    }

    fn slowest_delay(&self) -> Micros {
        let rules =
            self.network.effective_rules().iter().chain(&self.network.distances).chain(&self.network.usual);
        rules.map(DelayRule::longest_likely).fold(self.network.config.delay_max, Micros::max)
    }

    fn current_faults(&self, system: &dyn System, first: &[NodeId]) -> Faults {
        let offsets = self.nodes.iter().map(|node| node.skew.offset.unsigned_abs());
        let moving = self.flights.iter().flatten().filter(|flight| flight.due != Micros::MAX);
        let flight_times = moving.map(|flight| flight.due.saturating_sub(self.now));
        Faults {
            in_force: self.faults_in_force(system, first),
            cuts: self.network.cuts.clone(),
            wiped: self.faults.wiped.clone(),
            changed_at: self.input_times.last_change_at,
            slowest_delay: self.slowest_delay(),
            longest_holdup: offsets.chain(flight_times).max().unwrap_or(0),
        }
    }

    /// Lists first the faults that people most likely want to undo.
    fn faults_in_force(&self, system: &dyn System, first: &[NodeId]) -> Vec<Fault> {
        let network = &self.network;
        let usual_delay = default_delay_max();
        // Only datagrams are lost or duplicated, whatever the settings say.
        let is_unreliable = self.protocol.link_kind() == LinkKind::Datagram;
        // The duplicate of a lost message still arrives.
        let loss = network.config.loss * (TOTAL_LOSS - network.config.duplicate) / TOTAL_LOSS;
        let is_lossy = is_unreliable && loss > 0;
        let mut faults = Vec::new();
        faults.extend((!network.cuts.is_empty()).then_some(Fault::Partition));
        faults.extend(is_lossy.then_some(Fault::Loss(loss as i64)));
        faults.extend(
            network.effective_rules().iter().map(DelayRule::longest_likely).max().map(Fault::SlowLinks),
        );
        let others = (0..self.nodes.len()).map(NodeId::from).filter(|node| !first.contains(node));
        for node in first.iter().copied().chain(others) {
            faults.extend(self.faults_of(node, system.initial_skew(node)).into_iter().flatten());
        }
        faults.extend(
            (network.config.delay_max > usual_delay).then_some(Fault::Delays(network.config.delay_max)),
        );
        faults.extend((is_unreliable && network.config.duplicate > 0).then_some(Fault::Duplication));
        for param in self.protocol.params().iter().filter(|param| param.live) {
            let replaced = self.defaults.iter().rfind(|(key, _)| key == param.key);
            let default = replaced.map_or(param.default, |(_, default)| *default);
            let value = self.protocol.setting(param.key).filter(|value| *value != default);
            faults.extend(value.map(|value| Fault::Setting { param, value, default }));
        }
        faults
    }

    fn faults_of(&self, node: NodeId, initial_skew: (i64, i32)) -> [Option<Fault>; 4] {
        let runtime = &self.nodes[node.index()];
        let outage = match self.protocol.health(node) {
            // A spare that has never run hasn't failed.
            Health::Crashed if self.faults.crashed.contains(node) => Some(Fault::Crash(node)),
            Health::Paused if !self.is_blocked(node) => Some(Fault::Pause(node)),
            _ => None,
        };
        [
            runtime.stall.is_some().then_some(Fault::Stall(node)),
            outage,
            self.protocol.byzantine_fault(node).is_some().then_some(Fault::Byzantine(node)),
            ((runtime.skew.offset, runtime.skew.drift) != initial_skew).then_some(Fault::Skew(node)),
        ]
    }
}

fn service<P: ProtocolView>() -> Service<P> {
    P::LIVE.service.expect("only a lab with a service is observed")
}

impl<P: ProtocolView> System for World<P> {
    fn copy(&self) -> Box<dyn System> {
        Box::new(self.released())
    }

    fn faults(&self) -> Faults {
        self.engine().current_faults(self, &(service::<P>().restart_first)(&self.live_context()))
    }

    fn initial_skew(&self, node: NodeId) -> (i64, i32) {
        P::initial_clock_skew(node, self.live_context().config)
    }

    fn needs(&self) -> Vec<Need> {
        (service::<P>().needs)(&self.live_context())
    }

    fn request(&self, need: Need) -> Request {
        (service::<P>().request)(&self.live_context(), need)
    }

    fn progress(&self, attempt: &Attempt) -> Progress {
        (service::<P>().progress)(&self.live_context(), attempt)
    }

    fn are_parts_exclusive(&self) -> bool {
        service::<P>().are_parts_exclusive
    }

    fn forecasts_work(&self) -> bool {
        (service::<P>().forecasts_work)(&self.live_context())
    }

    fn timing(&self) -> Timing {
        (service::<P>().timing)(&self.live_context())
    }

    fn events_max(&self) -> u64 {
        (service::<P>().events_max)(&self.live_context())
    }

    fn condition(&self) -> Condition {
        (service::<P>().condition)(&self.live_context())
    }

    fn repairs(&self) -> Vec<Repair> {
        (service::<P>().repairs)(&self.live_context())
    }

    fn reliance(&self, node: NodeId) -> Option<&'static str> {
        let world = self.live_context();
        (service::<P>().reliance)(world.node(node).kind, world.config)
    }

    fn describe(&self, observation: &Observation) -> Description {
        (service::<P>().describe)(&self.live_context(), observation)
    }

    fn is_condition_fixed(&self) -> bool {
        (service::<P>().is_condition_fixed)(&self.live_context())
    }

    fn is_replicated(&self, node: NodeId) -> bool {
        (service::<P>().is_replicated)(self.live_context().node(node).kind)
    }

    fn gateway(&self) -> Option<NodeId> {
        service::<P>().gateway
    }

    fn is_background(&self, need: Need) -> bool {
        (service::<P>().is_background)(need)
    }

    fn shortfall(&self, observation: &Observation) -> u64 {
        (service::<P>().shortfall)(&self.live_context(), observation)
    }

    fn discarded(&self) -> Option<String> {
        (service::<P>().discarded)(&self.live_context())
    }

    fn cluster(&self) -> String {
        (service::<P>().cluster)(&self.live_context())
    }

    fn risks(&self) -> String {
        (service::<P>().risks)(&self.live_context())
    }
}

impl<P: ProtocolView> World<P> {
    pub fn live_context(&self) -> LiveContext<'_, P> {
        let InputTimes { commands_given, last_command_at, last_change_at } = self.0.input_times;
        LiveContext {
            now: self.0.now,
            commands_given,
            last_command_at,
            last_change_at,
            world: self,
            picture: self.picture_context(),
        }
    }

    /// See [`Sim::future`](crate::Sim::future).
    pub(crate) fn released(&self) -> Self {
        let mut copy = self.clone();
        copy.0.network.held = false;
        for message in self.engine().held_messages() {
            copy.apply_input(&Input::Deliver(message), None)
                .expect("a held message runs between known nodes");
        }
        copy
    }

    pub(crate) fn slowest_delay(&self) -> Micros {
        self.engine().slowest_delay()
    }

    pub(crate) fn is_disk_stalled(&self, node: NodeId) -> bool {
        self.0.nodes[node.index()].stall.is_some()
    }
}
