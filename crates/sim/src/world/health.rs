//! Crashes, restarts, pauses and resumes nodes.

use super::disks::DiskStall;
use super::inputs::templates;
use super::{Engine, OptionalTrace};
use crate::display::story::StoryTemplate;
use crate::display::value::{Health, Value};
use crate::ids::NodeId;
use crate::network::LinkKind;
use crate::queue::QueuedEvent;
use crate::site::Site;
use crate::trace::LossReason;

templates! {
    CRASHED "world.crashed" "A crash takes down {0}.";
    RESTARTED "world.restarted" "After the crash, {0} restarts.";
    SITE_CRASHED "world.crashed" "An outage takes down {1}.";
    SITE_RESTARTED "world.restarted" "After the outage, {1} restarts.";
    PAUSED "world.paused" "A process pause freezes {0}.";
    RESUMED "world.resumed" "After the pause, {0} handles its waiting messages and timers.";
}

impl Engine {
    pub(super) fn crash(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        let was_running = self.take_down(node, trace);
        if was_running {
            self.narrate_outage(node, [&CRASHED, &SITE_CRASHED], trace);
            self.show_to_monitors(node, trace);
        }
        was_running
    }

    /// Discards everything that a node doesn't have on disk. Returns `false` if the node has already crashed.
    pub(super) fn take_down(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        if self.protocol.health(node) == Health::Crashed {
            return false;
        }
        self.protocol.set_health(node, Health::Crashed);
        self.faults.crashed.insert(node);
        let runtime = &mut self.nodes[node.index()];
        if let Some(stall) = &mut runtime.stall {
            *stall = DiskStall::default();
        }
        for slot in &mut runtime.timers {
            slot.set = None;
            slot.queued = 0;
        }
        for key in std::mem::take(&mut runtime.backlog) {
            // A partition might have lost the message already, and its slot might hold another one by now.
            if let QueuedEvent::Flight(slot) = key.due
                && self.flights[slot as usize].as_ref().is_some_and(|flight| flight.seq == key.seq)
            {
                self.lose_message(slot, LossReason::Dead, trace);
            }
        }
        let links = self.protocol.link_kind();
        for peer in self.node_ids().filter(|peer| *peer != node) {
            if links == LinkKind::Stream || links == LinkKind::QuietStream && !self.network.blocks(node, peer)
            {
                self.schedule_disconnect(peer, node);
            }
        }
        self.record_appearance(node, trace);
        true
    }

    /// Runs the monitors for something that has happened to a node outside an event.
    pub(super) fn show_to_monitors(&mut self, node: NodeId, trace: &mut OptionalTrace) {
        for line in self.check_properties(node, self.history.len() as u32) {
            self.narrate(Some(node), line, trace);
        }
    }

    pub(super) fn restart(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        let crashed = self.protocol.health(node) == Health::Crashed;
        if crashed {
            // A node that was down from the beginning is only joining.
            if self.faults.crashed.contains(node) {
                self.faults.restarted.insert(node);
            }
            self.narrate_outage(node, [&RESTARTED, &SITE_RESTARTED], trace);
            self.start_node(node, trace);
        }
        crashed
    }

    pub(super) fn pause(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        if self.protocol.health(node) != Health::Up {
            return false;
        }
        self.protocol.set_health(node, Health::Paused);
        self.faults.paused.insert(node);
        self.record_appearance(node, trace);
        self.narrate_if_changed(true, &PAUSED, vec![node.into()], trace);
        if self.protocol.observes_pauses() {
            self.show_to_monitors(node, trace);
        }
        true
    }

    /// Resumes a paused node and requeues its backlog in order. An expired timer in the backlog doesn't fire
    /// if an earlier event in the backlog resets or cancels it.
    pub(super) fn resume(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        if self.protocol.health(node) != Health::Paused {
            return false;
        }
        self.protocol.set_health(node, Health::Up);
        for key in std::mem::take(&mut self.nodes[node.index()].backlog) {
            let seq = self.queue.next_seq();
            match key.due {
                QueuedEvent::Flight(slot) => match &mut self.flights[slot as usize] {
                    Some(flight) if flight.seq == key.seq => flight.seq = seq,
                    _ => continue,
                },
                QueuedEvent::Timer(_, index) => {
                    let slot = self.nodes[node.index()].timer_slot_mut(index);
                    let Some(set) = &mut slot.set else { continue };
                    set.seq = seq;
                    slot.queued_due = self.now;
                    slot.queued = seq;
                }
                QueuedEvent::Start(_) | QueuedEvent::Disconnect(..) => {}
            }
            self.queue.push(self.now, seq, key.due);
        }
        self.record_appearance(node, trace);
        self.narrate_if_changed(true, &RESUMED, vec![node.into()], trace);
        if self.protocol.observes_pauses() {
            self.show_to_monitors(node, trace);
        }
        true
    }

    /// Narrates a crash or a restart, with the second template if it completes that of a whole site.
    fn narrate_outage(
        &self,
        node: NodeId,
        templates: [&'static StoryTemplate; 2],
        trace: &mut OptionalTrace,
    ) {
        let place = (self.inputs as usize).wrapping_sub(1);
        let site = trace.as_deref().and_then(|trace| Site::struck_by(&self.sites, trace, place));
        let mut args = vec![node.into()];
        if let Some(site) = site {
            args.push(Value::Text(site.title.clone()));
        }
        self.narrate_if_changed(true, templates[usize::from(site.is_some())], args, trace);
    }
}
