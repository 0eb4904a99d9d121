//! Applies inputs (faults, commands and setting changes) to a world.

use super::erased::HandlerCall;
use super::runtime::{ArmedTimer, SkewedClock};
use super::{Engine, OptionalTrace};
use crate::display::story::{StoryLine, StoryTemplate};
use crate::display::value::{Health, Value};
use crate::given_names::NameScope;
use crate::ids::{NodeId, NodeSet, names_in_words};
use crate::input::{CommandCall, Input, InputError};
use crate::network::LinkKind;
use crate::param::{Config, Param};
use crate::rng::RandomStream;
use crate::site::Site;
use crate::trace::{EventKind, InputRecord, Trace};
use netsplit_text::{marked, tr};

macro_rules! templates {
    ($($name:ident $id:literal $text:literal;)*) => {
        $(static $name: crate::StoryTemplate = crate::StoryTemplate { id: $id, text: $text, milestone: None };)*
        pub(super) const STORY: &[&crate::StoryTemplate] = &[$(&$name),*];
    };
}
pub(super) use templates;

templates! {
    SKEWED "world.skewed" "{0}'s clock is now off by {1} and drifts by {2} ppm.";
    SET "world.set" "“{0}” is now {1}.";
    HELD "world.held" "From now on, messages wait until you deliver them.";
    RELEASED "world.released" "New messages are no longer held back.";
    BYZANTINE "world.byzantine" "From now on, {0} is Byzantine: {1}.";
    HONEST "world.honest" "From now on, {0} is honest again.";
    RESEEDED "world.reseeded" "From now on, random events use a new seed.";
}

/// The most nodes that a sentence about a fault names, because nobody could read a longer list in time.
pub(super) const NAMED_MAX: usize = 4;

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
            Input::Heal(id) => self.heal(*id, trace),
            Input::HealAll => self.heal_all(trace),
            Input::Skew { node, offset, drift } => self.skew(*node, *offset, *drift, trace),
            Input::Command { node, command } | Input::Work { node, command } => {
                self.give_command(*node, command, trace)
            }
            Input::Set { key, value } => self.set(key, *value, trace),
            Input::Rule(rule) => self.add_delay_rule(rule, trace),
            Input::ClearRules => self.clear_delay_rules(trace),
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

    /// Returns some nodes as a sentence names them: by their sites if it can.
    pub(super) fn group(&self, nodes: &NodeSet) -> Value {
        Value::List(if Site::make_up(&self.sites, nodes) {
            vec![Value::Text(names_in_words(&Site::names(&self.sites, nodes, &|_| String::new())))]
        } else {
            nodes.iter().map(Value::Node).collect()
        })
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
}
