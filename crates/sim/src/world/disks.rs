//! Disk faults: a wiped disk loses what was on it, and a stalled disk blocks the node's next write.
//!
//! A handler's write must be durable before its messages leave. So a node whose disk has stalled handles
//! events as usual until one would change the disk. That event then waits, and the node with it.

use super::erased::{HandlerCall, HandlerCallContext, Occasion};
use super::inputs::templates;
use super::{Engine, OptionalTrace};
use crate::display::story::StoryLine;
use crate::display::value::Health;
use crate::ids::NodeId;
use crate::input::CommandCall;
use crate::trace::{EventKind, StoryRecord};

templates! {
    WIPED "world.wiped" "{0}'s disk is wiped. When {0} restarts, it will remember nothing.";
    STALLED "world.stalled" "{0}'s disk stalls. {0} keeps running until it has to write.";
    BLOCKED "world.blocked" "{0} has to write to its stalled disk, and can do nothing else while it waits.";
    UNSTALLED "world.unstalled" "{0}'s disk works again.";
}

#[derive(Clone, Debug, Default)]
pub(crate) struct DiskStall {
    /// Whether the node is paused because it waits for a write, rather than by an input.
    pub is_blocking: bool,
    /// The command that made the node wait, if it was one. Any other event waits in the node's backlog.
    pub command: Option<CommandCall>,
}

impl Engine {
    /// Crashes a node and gives it an empty disk that works.
    pub(super) fn wipe(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        self.take_down(node, trace);
        self.nodes[node.index()].stall = None;
        self.protocol.wipe_disk(node);
        self.faults.wiped.insert(node);
        self.record_appearance(node, trace);
        self.narrate_if_changed(true, &WIPED, vec![node.into()], trace);
        self.occasion = Occasion::Wipe;
        self.show_to_monitors(node, trace);
        self.occasion = Occasion::Event;
        true
    }

    pub(super) fn stall(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        let stall = &mut self.nodes[node.index()].stall;
        let was_working = stall.is_none();
        stall.get_or_insert_default();
        self.narrate_if_changed(was_working, &STALLED, vec![node.into()], trace)
    }

    pub(super) fn unstall(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        let Some(stall) = self.nodes[node.index()].stall.take() else { return false };
        self.narrate_if_changed(true, &UNSTALLED, vec![node.into()], trace);
        if stall.is_blocking {
            self.resume(node, trace);
            if let Some(command) = stall.command {
                self.give_command(node, &command, trace);
            }
        }
        true
    }

    /// Whether a node is waiting for a write to its stalled disk.
    pub(super) fn is_blocked(&self, node: NodeId) -> bool {
        self.nodes[node.index()].stall.as_ref().is_some_and(|stall| stall.is_blocking)
    }

    /// Returns the health in which a node meets `call`. If the call would write to a stalled disk, this pauses
    /// the node first.
    #[inline]
    pub(super) fn health_for(
        &mut self,
        node: NodeId,
        call: HandlerCall,
        trace: &mut OptionalTrace,
    ) -> Health {
        if self.nodes[node.index()].stall.is_some() {
            self.block_if_writing(node, call, trace);
        }
        self.protocol.health(node)
    }

    #[cold]
    fn block_if_writing(&mut self, node: NodeId, call: HandlerCall, trace: &mut OptionalTrace) {
        let runtime = &self.nodes[node.index()];
        let mut stream = runtime.stream.clone();
        let local = HandlerCallContext {
            now: runtime.skew.local_time(self.now),
            timestamp: self.timestamp(node),
            delay_max: self.network.config.delay_max,
            sites: &self.sites,
            stream: &mut stream,
            next_operation: self.history.len() as u32,
            listening: false,
            timer_slots: &runtime.timers,
        };
        if self.protocol.health(node) != Health::Up || !self.protocol.would_write(node, call, local) {
            return;
        }
        self.protocol.set_health(node, Health::Paused);
        self.faults.paused.insert(node);
        let runtime = &mut self.nodes[node.index()];
        runtime.stall = Some(DiskStall { is_blocking: true, command: None });
        if self.protocol.clock_display().is_none() {
            runtime.clock.tick(node);
        }
        // Blocking counts as an event, because the node's state changes only with events and inputs.
        self.events += 1;
        self.record_event(node, EventKind::Blocked, None, trace);
        if let Some(trace) = trace {
            let when = self.when();
            let inputs = self.inputs;
            let event = Some(self.events);
            let line = StoryLine::new(&BLOCKED, vec![node.into()]);
            trace.push_story(StoryRecord { when, inputs, event, node: Some(node), line });
        }
        if self.protocol.observes_pauses() {
            self.show_to_monitors(node, trace);
        }
    }
}
