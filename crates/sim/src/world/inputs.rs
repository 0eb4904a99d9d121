//! Applies inputs (faults, commands and setting changes) to a world.

use super::disks::DiskStall;
use super::erased::HandlerCall;
use super::runtime::{ArmedTimer, SkewedClock};
use super::{Engine, OptionalTrace};
use crate::display::story::{StoryLine, StoryTemplate};
use crate::display::value::{Health, Value};
use crate::given_names::NameScope;
use crate::ids::{Micros, NodeId, NodeSet, names_in_words};
use crate::input::{CommandCall, Input, InputError, MessageId};
use crate::network::{Cut, LinkKind};
use crate::param::{Config, Param, SettingError};
use crate::queue::QueuedEvent;
use crate::rng::{DELAY_MAX, RandomStream};
use crate::site::Site;
use crate::trace::{DeliveryStatus, EventKind, InputRecord, LossReason, Trace};
use netsplit_text::{marked, t, tr};

macro_rules! templates {
    ($($name:ident $id:literal $text:literal;)*) => {
        $(static $name: crate::StoryTemplate = crate::StoryTemplate { id: $id, text: $text, milestone: None };)*
        pub(super) const STORY: &[&crate::StoryTemplate] = &[$(&$name),*];
    };
}
pub(super) use templates;

templates! {
    CRASHED "world.crashed" "A crash takes down {0}.";
    RESTARTED "world.restarted" "After the crash, {0} restarts.";
    SITE_CRASHED "world.crashed" "An outage takes down {1}.";
    SITE_RESTARTED "world.restarted" "After the outage, {1} restarts.";
    PAUSED "world.paused" "A process pause freezes {0}.";
    RESUMED "world.resumed" "After the pause, {0} handles its waiting messages and timers.";
    CUT "world.cut" "A partition separates {0} from {1}.";
    CUT_FIRST_OFF "world.cut" "A partition separates {0} from the rest.";
    CUT_SECOND_OFF "world.cut" "A partition separates {1} from the rest.";
    CUT_UNNAMED "world.cut" "A partition separates two groups of nodes.";
    CUT_MANY "world.cut-many" "A partition separates these groups: {0}.";
    CUT_ONE_WAY "world.cut-one-way" "One-way partition: {0} can no longer send to {1}.";
    CUT_FIRST_MUTE "world.cut-one-way" "One-way partition: {0} can't send to the rest.";
    CUT_SECOND_DEAF "world.cut-one-way" "One-way partition: the rest can't send to {1}.";
    CUT_ONE_WAY_UNNAMED "world.cut-one-way" "One-way partition: one group of nodes can't send to another.";
    CUT_STREAM "world.cut-stream" "{0} can no longer send to {1}. A TCP connection needs both directions, so they are cut off from each other.";
    HEALED "world.healed" "A partition heals.";
    HEALED_ALL "world.healed-all" "The network heals completely.";
    SKEWED "world.skewed" "{0}'s clock is now off by {1} and drifts by {2} ppm.";
    SET "world.set" "“{0}” is now {1}.";
    RULED "world.ruled" "From now on, some messages have special delays.";
    DISTANCE "world.distance" "Messages from {0} to {1} take about {2}.";
    UNRULED "world.unruled" "All messages have their usual delays again.";
    DROPPED "world.dropped" "A message from {0} to {1} is dropped.";
    DOUBLED "world.doubled" "A message from {0} to {1} is duplicated.";
    POSTPONED "world.postponed" "A message from {0} to {1} is delayed by {2}.";
    HELD "world.held" "From now on, messages wait until you deliver them.";
    RELEASED "world.released" "New messages are no longer held back.";
    BYZANTINE "world.byzantine" "From now on, {0} is Byzantine: {1}.";
    HONEST "world.honest" "From now on, {0} is honest again.";
    RESEEDED "world.reseeded" "From now on, random events use a new seed.";
}

/// If both sides of a partition take more names than this, its sentence names only the smaller side. If even that side
/// takes this many, it names neither, because nobody could read the list in time.
const NAMED_MAX: usize = 4;
const OFFSET_MICROS_MAX: u64 = 3_600_000_000;
const DRIFT_PPM_MAX: u32 = 500_000;

impl Engine {
    pub(super) fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len()).map(NodeId::from)
    }

    pub(super) fn params(&self) -> impl Iterator<Item = &'static Param> + use<> {
        self.protocol.params().iter().chain(crate::NetworkConfig::params())
    }

    /// See [`crate::Sim::apply_input`].
    pub fn apply_input(&mut self, input: &Input, mut trace: Option<&mut Trace>) -> Result<(), InputError> {
        let _names = NameScope::of(&self.given_names);
        let when = self.when();
        self.check_input(input)?;
        let index = self.inputs as usize;
        self.inputs += 1;
        if let Some(trace) = &mut trace {
            let is_by_hand = self.network.held;
            trace.inputs.push(InputRecord { when, input: input.clone(), applied: true, is_by_hand });
        }

        let applied = self.halt_reason.is_none() && self.apply(input, &mut trace);
        self.check_message_losses(&mut trace);
        self.reset_loop_guard(self.now);
        if applied {
            let has_own_deadline = self.times_each_request && matches!(input, Input::Work { .. });
            if !has_own_deadline {
                self.last_input_at = self.now;
            }
            self.input_times.note(input, self.now);
            self.faulty |= self.is_fault(input);
        } else if let Some(record) = trace.as_mut().and_then(|trace| trace.inputs.get_mut(index)) {
            record.applied = false;
        }
        if self.protocol.link_kind() == LinkKind::Fifo {
            self.reschedule_fifo_channels(&mut trace);
        }
        Ok(())
    }

    /// Whether an input counts as a fault. Commands, reseeding, distances and changes to protocol settings don't.
    fn is_fault(&self, input: &Input) -> bool {
        match input {
            Input::Command { .. } | Input::Work { .. } | Input::Reseed(_) => false,
            Input::Set { key, .. } => self.protocol.setting(key).is_none(),
            Input::Rule(rule) => !Site::is_distance(&self.sites, rule),
            _ => true,
        }
    }

    fn check_node(&self, node: NodeId) -> Result<(), InputError> {
        let count = self.protocol.node_count() as u16;
        if node.0 < count { Ok(()) } else { Err(InputError::NoNode(node.0, count)) }
    }

    /// Validates an input without applying it. Only a change of settings can affect whether a later input is
    /// valid.
    pub fn check_input(&self, input: &Input) -> Result<(), InputError> {
        let check_node = |node: NodeId| self.check_node(node);
        match input {
            Input::Crash(node)
            | Input::Restart(node)
            | Input::Pause(node)
            | Input::Resume(node)
            | Input::Wipe(node)
            | Input::Stall(node)
            | Input::Unstall(node)
            | Input::Timeout(node) => check_node(*node)?,
            Input::Byzantine(node, fault) => {
                check_node(*node)?;
                self.check_byzantine_fault(*node, *fault)?;
            }
            Input::Skew { node, offset, drift } => {
                check_node(*node)?;
                if offset.unsigned_abs() > OFFSET_MICROS_MAX || drift.unsigned_abs() > DRIFT_PPM_MAX {
                    return Err(InputError::Skew);
                }
            }
            Input::Cut { sides, .. } => {
                sides.iter().flat_map(NodeSet::iter).try_for_each(check_node)?;
                if sides.len() < 2 || sides.iter().any(NodeSet::is_empty) {
                    return Err(InputError::EmptySide);
                }
                let all: NodeSet = sides.iter().flat_map(NodeSet::iter).collect();
                if all.len() != sides.iter().map(NodeSet::len).sum::<usize>() {
                    return Err(InputError::NodeOnTwoSides);
                }
            }
            Input::Postpone(_, by) if *by > DELAY_MAX => return Err(InputError::Delay),
            Input::Drop(name) | Input::Duplicate(name) | Input::Postpone(name, _) | Input::Deliver(name) => {
                check_node(name.from)?;
                check_node(name.to)?;
            }
            Input::Rule(rule) if !rule.delay.is_within_limits() => return Err(InputError::Delay),
            Input::Rule(rule) => rule.from.iter().chain(rule.to.iter()).try_for_each(check_node)?,
            Input::Set { key, value } => self.check_setting(key, *value)?,
            Input::Command { node, command } | Input::Work { node, command } => {
                check_node(*node)?;
                let _names = NameScope::of(&self.given_names);
                self.protocol.check_command(command, &self.names)?;
            }
            Input::Heal(_) | Input::HealAll | Input::ClearRules | Input::Hold(_) | Input::Reseed(_) => {}
        }
        Ok(())
    }

    fn check_byzantine_fault(&self, node: NodeId, fault: u8) -> Result<(), InputError> {
        let role = self.infos[node.index()].role;
        let faults = self.protocol.byzantine_faults();
        if fault == 0 || faults.get(usize::from(fault) - 1).is_some_and(|fault| fault.at.contains(&role)) {
            return Ok(());
        }
        let ids: Vec<_> =
            faults.iter().filter(|fault| fault.at.contains(&role)).map(|fault| fault.id).collect();
        let available = if ids.is_empty() { t!("none").to_owned() } else { ids.join(", ") };
        Err(InputError::UnsupportedByzantineFault(self.names[node.index()].clone(), available))
    }

    fn check_setting(&self, key: &str, value: i64) -> Result<(), SettingError> {
        let Some(param) = self.param(key) else {
            return Err(SettingError::unknown(key, self.params().filter(|param| param.live)));
        };
        if !param.live {
            return Err(SettingError::NotLive { key: param.key });
        }
        param.check_range(value)?;
        let mut network = self.network.config.clone();
        network.set(key, value);
        match self.protocol.describe_setting_conflict(key, value).or_else(|| network.describe_conflict()) {
            Some(why) => Err(SettingError::Conflict(why)),
            None => Ok(()),
        }
    }

    /// Applies a validated input. Returns `false` if it had no effect.
    fn apply(&mut self, input: &Input, trace: &mut OptionalTrace) -> bool {
        match input {
            Input::Crash(node) => self.crash(*node, trace),
            Input::Restart(node) => self.restart(*node, trace),
            Input::Pause(node) => self.pause(*node, trace),
            // Only the end of the stall can resume a node that is waiting for its disk.
            Input::Resume(node) if self.is_blocked(*node) => self.unstall(*node, trace),
            Input::Resume(node) => self.resume(*node, trace),
            Input::Wipe(node) => self.wipe(*node, trace),
            Input::Stall(node) => self.stall(*node, trace),
            Input::Unstall(node) => self.unstall(*node, trace),
            Input::Timeout(node) => self.time_out(*node, trace),
            Input::Cut { sides, one_way } => self.cut(sides, *one_way, trace),
            Input::Heal(id) => {
                let cuts = self.network.cuts.len();
                self.network.cuts.retain(|cut| cut.id != *id);
                let healed = self.network.cuts.len() < cuts;
                self.narrate_if_changed(healed, &HEALED, Vec::new(), trace)
            }
            Input::HealAll => {
                let had_cuts = !std::mem::take(&mut self.network.cuts).is_empty();
                self.narrate_if_changed(had_cuts, &HEALED_ALL, Vec::new(), trace)
            }
            Input::Skew { node, offset, drift } => self.skew(*node, *offset, *drift, trace),
            Input::Command { node, command } | Input::Work { node, command } => {
                self.give_command(*node, command, trace)
            }
            Input::Set { key, value } => self.set(key, *value, trace),
            Input::Rule(rule) if Site::is_distance(&self.sites, rule) => {
                self.add_distance(rule);
                let args = vec![self.group(&rule.from), self.group(&rule.to), Value::Time(rule.median())];
                self.narrate_if_changed(true, &DISTANCE, args, trace)
            }
            Input::Rule(rule) => {
                self.network.rules.push(rule.clone());
                self.narrate_if_changed(true, &RULED, Vec::new(), trace)
            }
            Input::ClearRules => {
                let had_rules = !std::mem::take(&mut self.network.rules).is_empty();
                self.narrate_if_changed(had_rules, &UNRULED, Vec::new(), trace)
            }
            Input::Hold(held) => {
                let changed = self.network.held != *held;
                self.network.held = *held;
                self.narrate_if_changed(changed, if *held { &HELD } else { &RELEASED }, Vec::new(), trace)
            }
            Input::Byzantine(node, fault) => self.set_byzantine_fault(*node, *fault, trace),
            Input::Reseed(seed) => {
                self.seed = *seed;
                for (i, runtime) in self.nodes.iter_mut().enumerate() {
                    runtime.stream = RandomStream::new(*seed, NodeId::from(i));
                }
                self.narrate_if_changed(true, &RESEEDED, Vec::new(), trace)
            }
            Input::Drop(name) | Input::Duplicate(name) | Input::Postpone(name, _) | Input::Deliver(name) => {
                self.interfere(*name, input, trace)
            }
        }
    }

    /// Makes a node Byzantine, or honest again if `fault` is 0.
    fn set_byzantine_fault(&mut self, node: NodeId, fault: u8, trace: &mut OptionalTrace) -> bool {
        let before = self.protocol.byzantine_fault(node);
        self.protocol.set_byzantine_fault(node, fault);
        if fault != 0 {
            self.faults.byzantine.insert(node);
        }
        let after = self.protocol.byzantine_fault(node);
        let (template, args) = match after {
            Some(fault) => (&BYZANTINE, vec![node.into(), tr(fault.label).into()]),
            None => (&HONEST, vec![node.into()]),
        };
        self.narrate_if_changed(before != after, template, args, trace)
    }

    /// Returns `changed`.
    pub(super) fn narrate_if_changed(
        &self,
        changed: bool,
        template: &'static StoryTemplate,
        args: Vec<Value>,
        trace: &mut OptionalTrace,
    ) -> bool {
        if changed {
            let node = match args.first() {
                Some(Value::Node(node)) => Some(*node),
                _ => None,
            };
            self.narrate(node, StoryLine::new(template, args), trace);
        }
        changed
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

    /// Returns some nodes as a sentence names them: by their sites if it can.
    fn group(&self, nodes: &NodeSet) -> Value {
        Value::List(if Site::make_up(&self.sites, nodes) {
            vec![Value::Text(names_in_words(&Site::names(&self.sites, nodes, &|_| String::new())))]
        } else {
            nodes.iter().map(Value::Node).collect()
        })
    }

    /// Picks one of four templates for a cut: those that name both sides, only the first, only the second, and neither.
    fn cut_template(
        &self,
        [both, first, second, neither]: [&'static StoryTemplate; 4],
        one: &NodeSet,
        other: &NodeSet,
    ) -> &'static StoryTemplate {
        let named = one.len() + other.len();
        let are_sites = Site::make_up(&self.sites, one) && Site::make_up(&self.sites, other);
        if !are_sites && one.len().min(other.len()) >= NAMED_MAX {
            neither
        } else if are_sites || named <= NAMED_MAX || named < self.protocol.node_count() {
            both
        } else if one.len() <= other.len() {
            first
        } else {
            second
        }
    }

    /// Has a running node execute a command. Returns `false` if the node isn't running.
    pub(super) fn give_command(
        &mut self,
        node: NodeId,
        command: &CommandCall,
        trace: &mut OptionalTrace,
    ) -> bool {
        let store =
            |engine: &mut Self| engine.protocol.parse_and_store_command(command, &engine.names).is_ok();
        if self.protocol.health(node) != Health::Up || !store(self) {
            return false;
        }
        if self.health_for(node, HandlerCall::Command, trace) == Health::Paused {
            self.nodes[node.index()].stall.get_or_insert_default().command = Some(command.clone());
        } else {
            // Finding out whether the command writes uses it up.
            if self.nodes[node.index()].stall.is_some() {
                store(self);
            }
            self.run_handler(node, HandlerCall::Command, EventKind::Command, None, trace);
        }
        true
    }

    fn crash(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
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

    fn restart(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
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

    fn pause(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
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

    fn cut(&mut self, sides: &[NodeSet], one_way: bool, trace: &mut OptionalTrace) -> bool {
        self.faults.was_partitioned = true;
        self.network.cuts_made += 1;
        let id = self.network.cuts_made;
        let rest: NodeSet = sides[1..].iter().flat_map(NodeSet::iter).collect();
        let is_stream = matches!(self.protocol.link_kind(), LinkKind::Stream | LinkKind::QuietStream);
        // A one-way cut also blocks acknowledgements, so a stream breaks in both directions.
        let cut = if one_way && is_stream {
            Cut { id, sides: vec![sides[0].clone(), rest.clone()], one_way: false }
        } else {
            Cut { id, sides: sides.to_vec(), one_way }
        };

        let loses_messages = self.protocol.link_kind() != LinkKind::Fifo;
        let severed = |name: MessageId| loses_messages && cut.blocks(name.from, name.to);
        for slot in 0..self.flights.len() {
            if self.flights[slot].as_ref().is_some_and(|flight| severed(flight.name)) {
                self.lose_message(slot as u32, LossReason::Cut, trace);
            }
        }
        if self.protocol.link_kind() == LinkKind::Stream {
            for node in self.node_ids() {
                for peer in self.node_ids().filter(|peer| cut.blocks(node, *peer)) {
                    self.schedule_disconnect(node, peer);
                }
            }
        }
        self.network.cuts.push(cut);

        let group = |side: &NodeSet| self.group(side);
        let (template, args) = match sides {
            _ if one_way && is_stream => (&CUT_STREAM, vec![group(&sides[0]), group(&rest)]),
            _ if one_way => {
                let templates = [&CUT_ONE_WAY, &CUT_FIRST_MUTE, &CUT_SECOND_DEAF, &CUT_ONE_WAY_UNNAMED];
                (self.cut_template(templates, &sides[0], &rest), vec![group(&sides[0]), group(&rest)])
            }
            [one, other] => (
                self.cut_template([&CUT, &CUT_FIRST_OFF, &CUT_SECOND_OFF, &CUT_UNNAMED], one, other),
                vec![group(one), group(other)],
            ),
            _ => (&CUT_MANY, vec![Value::List(sides.iter().map(group).collect())]),
        };
        self.narrate_if_changed(true, template, args, trace)
    }

    /// Sets a node's clock. Running timers keep their remaining duration as measured by that clock.
    fn skew(&mut self, node: NodeId, offset: i64, drift: i32, trace: &mut OptionalTrace) -> bool {
        self.remember_risks();
        let now = self.now;
        let runtime = &mut self.nodes[node.index()];
        let old = runtime.skew;
        if (old.offset, old.drift) == (offset, drift) {
            return false;
        }
        runtime.skew = SkewedClock::new(now, offset, drift);
        let skew = runtime.skew;
        if now > 0 && skew.local_time(now) != old.local_time(now) {
            self.faults.clock_jumped.insert(node);
        }

        let running: Vec<_> =
            runtime.timers.iter().enumerate().filter_map(|(i, slot)| Some((i, slot.set?))).collect();
        for (index, timer) in running {
            let remaining = skew.true_duration(old.local_duration(timer.due.saturating_sub(now)));
            let whole = skew.true_duration(old.local_duration(timer.whole));
            let seq = self.queue.next_seq();
            self.arm_timer(node, index as u16, ArmedTimer { due: now + remaining, whole, seq, by: timer.by });
        }
        let args = vec![
            node.into(),
            Value::Text(format!("{} ms", marked(crate::format_decimal(offset, 3)))),
            Value::Int(drift.into()),
        ];
        self.narrate_if_changed(true, &SKEWED, args, trace)
    }

    fn set(&mut self, key: &str, value: i64, trace: &mut OptionalTrace) -> bool {
        self.remember_risks();
        self.note_choice(key);
        let before = self.setting(key);
        let held = self.protocol.holds_messages();
        if self.protocol.set_setting(key, value) {
            self.network.usual = self.protocol.delay_rules();
        } else {
            self.network.config.set(key, value);
        }
        if self.protocol.holds_messages() != held {
            self.network.held = !held;
        }
        let Some(param) = self.param(key) else { return false };
        let args = vec![tr(param.label).into(), Value::Text(param.format_with_unit(value))];
        self.narrate_if_changed(before != Some(value), &SET, args, trace)
    }

    /// Drops, duplicates, delays or delivers a message in flight.
    fn interfere(&mut self, name: MessageId, input: &Input, trace: &mut OptionalTrace) -> bool {
        let Some(slot) = self.find_in_flight_slot(name) else { return false };
        let mut args = vec![name.from.into(), name.to.into()];
        match input {
            Input::Drop(_) => {
                self.faults.was_message_lost = true;
                self.lose_message(slot, LossReason::Dropped, trace);
                // A stream only loses messages by breaking, so the receiver sees a disconnect too.
                if self.protocol.link_kind() == LinkKind::Stream {
                    self.schedule_disconnect(name.to, name.from);
                }
                self.narrate_if_changed(true, &DROPPED, args, trace)
            }
            Input::Duplicate(_) => {
                self.duplicate_message(slot, trace);
                self.narrate_if_changed(true, &DOUBLED, args, trace)
            }
            Input::Postpone(_, by) => {
                args.push(Value::Time(*by));
                self.narrate_if_changed(true, &POSTPONED, args, trace);
                let due = self.flights[slot as usize].as_ref().and_then(|flight| flight.due.checked_add(*by));
                self.faults.postponed_until = self.faults.postponed_until.max(due.unwrap_or(0));
                // A message that waits at a paused node was due in the past, and time must not go back there.
                self.move_arrival(slot, due.unwrap_or(Micros::MAX).max(self.now), trace)
            }
            _ => {
                // The adversary can't hold back a message that is delivered by hand.
                if let Some(flight) = &mut self.flights[slot as usize] {
                    flight.holds_left = 0;
                }
                self.move_arrival(slot, self.now, trace)
            }
        }
    }

    fn move_arrival(&mut self, slot: u32, due: Micros, trace: &mut OptionalTrace) -> bool {
        let Some(flight) = &self.flights[slot as usize] else { return false };
        let number = flight.number;
        let changed = due != flight.due;
        if changed && due != Micros::MAX {
            self.schedule_delivery(slot, due);
            if let Some(trace) = trace {
                trace.update_delivery(number, due, due, DeliveryStatus::Flying);
            }
        }
        changed
    }
}
