//! A node of a program. Each event is a call into the sandbox, which returns the new state and a list of effects.

use crate::config::ProgramConfig;
use crate::manifest::Handler;
use crate::mistake::Mistake;
use crate::program::CLIENT;
use crate::sandbox::{self, Environment};
use crate::timers::{Timer, Timers};
use crate::view::{Look, message_label};
use netsplit_sim::{
    Context, LinkKind, MS, Micros, NodeId, NodeSpec, Outcome, Protocol, StagePosition, Value, narrate, story,
};
use netsplit_text::msg;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use std::rc::Rc;

story! {
    all STORY;
    SAYS "playground.says" "{0} {1}";
    BECOMES "playground.becomes" "{0} changes its role to {1}." => "role changed";
    RECEIVES "playground.receives" "{0} receives {1} from {2}.";
    SENDS "playground.sends" "{0} sends {1} to {2}.";
}

/// The maximum combined size of a node's memory and disk, as JSON.
pub const STATE_BYTES_MAX: usize = 32_000;
const MESSAGE_BYTES_MAX: usize = 8_000;
const EFFECTS_MAX: usize = 500;
/// The steps charged to the run's budget per effect; `BYTE_STEPS` is charged per byte. This bounds the memory
/// that a run needs outside the sandbox.
const EFFECT_STEPS: u64 = 2_000;
const BYTE_STEPS: u64 = 20;
/// The shortest timer delay. A timer that fired immediately could stop time from advancing.
const TIMER_MIN: Micros = MS;
const TIMER_MAX: Micros = 1_000_000_000 * MS;

/// A node's volatile state, which is lost in a crash.
#[derive(Clone, Debug, Serialize)]
pub struct Node {
    /// The fields of `node`, as JSON.
    pub memory: Rc<str>,
    /// The seed for the next handler that calls `node.random`. Other events leave it unchanged, so that
    /// adding a message to a protocol doesn't change the random numbers that the protocol draws.
    seed: u32,
    /// The open client operations. Each pair holds the operation's number in the JavaScript code and its
    /// number in the simulator.
    operations: Vec<(u32, u32)>,
    /// The open operations that are a compare-and-set, by their numbers in the JavaScript code.
    comparisons: Vec<u32>,
    timers: Timers,
    #[serde(skip)]
    pub look: Rc<Look>,
    /// The mistake made in the last event, if any, for the monitors to report.
    #[serde(skip)]
    pub mistake: Option<Rc<Mistake>>,
}

/// A node's persistent state, which survives a crash.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// `node.disk`, as JSON.
    pub json: Rc<str>,
    /// The next operation number. Numbers aren't reused after a restart, because a late reply might still
    /// carry an old one.
    next_operation: u32,
    /// The number of steps that this node has used. Counting them is no write to its disk.
    #[serde(skip)]
    pub steps: u64,
    #[serde(skip)]
    pub messages_sent: u64,
    #[serde(skip)]
    pub commands_handled: u64,
    /// The time of the node's last event on its own clock, for the picture. `None` until the node has booted.
    #[serde(skip)]
    pub last_event: Option<Micros>,
}

/// An entry of `on`, which names a timer or a type of message.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct HandlerName {
    pub name: &'static str,
    #[serde(skip)]
    index: u16,
}

impl HandlerName {
    /// Returns every entry of `on`, with its name.
    pub fn all(config: &ProgramConfig) -> Vec<(&'static str, HandlerName)> {
        let handlers = config.program.manifest.handlers.iter().zip(0..);
        handlers.map(|(handler, index)| (handler.name, HandlerName { name: handler.name, index })).collect()
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct Message {
    pub kind: HandlerName,
    pub json: Rc<str>,
}

#[derive(Debug)]
pub struct Command {
    /// The command's index in `commands`.
    pub index: usize,
    /// The command's arguments, as JSON.
    pub json: String,
}

/// A side effect requested by a handler. Handlers and nodes are identified by index.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Effect<'a> {
    Send(Vec<u16>, u16, #[serde(borrow)] &'a RawValue),
    /// The fields are the handler, the key, the delay and the data.
    Timer(u16, Option<String>, Micros, #[serde(borrow)] &'a RawValue),
    Cancel(u16, Option<String>),
    Say([String; 1]),
    /// Starts a client operation. The fields are its name, the key, the value to write and the value to expect.
    Invoke(&'a str, String, Option<String>, Option<String>),
    Respond(u32, Option<String>),
}

/// The reply of `handle` in `runtime.js`: memory, disk, effects, look, and a missing field that `look` has read.
type Handled<'a> = (&'a RawValue, &'a RawValue, Vec<Effect<'a>>, Look, Option<String>);

/// An event that triggers a handler.
struct Event<'a> {
    /// The key of the handler table in `runtime.js`.
    table: &'static str,
    index: usize,
    handler: Option<&'a Handler>,
    /// A message or a command's arguments, as JSON.
    payload: &'a str,
    from: Option<NodeId>,
}

impl Protocol for Node {
    type Kind = &'static str;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = ProgramConfig;
    type Disk = Disk;

    fn roster(config: &ProgramConfig) -> Vec<NodeSpec<Self>> {
        let nodes = &config.program.manifest.nodes;
        let has_servers = nodes.iter().any(|(_, kind)| *kind != CLIENT);
        let spec = |(name, kind): &(String, &'static str)| NodeSpec {
            name: name.clone(),
            kind: *kind,
            role: kind,
            place: if *kind == CLIENT && has_servers { StagePosition::Side } else { StagePosition::Ring },
            disk: Disk {
                json: "{}".into(),
                next_operation: 1,
                steps: 0,
                messages_sent: 0,
                commands_handled: 0,
                last_event: None,
            },
        };
        nodes.iter().map(spec).collect()
    }

    fn link_kind(config: &ProgramConfig) -> LinkKind {
        config.program.manifest.channels
    }

    fn is_write(before: &Disk, after: &Disk) -> bool {
        before.json != after.json
    }

    /// Only `node.disk` is lost. The other fields are the playground's own records.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = Disk { json: new.json.clone(), ..old };
    }

    fn start(_: &'static str, cx: &mut Context<Self>) -> Self {
        let program = cx.config.program;
        let mut node = Node {
            memory: "{}".into(),
            seed: draw_seed(cx),
            operations: Vec::new(),
            comparisons: Vec::new(),
            timers: Timers::default(),
            look: Rc::default(),
            mistake: None,
        };
        if let Some(mistake) = &program.load_mistake {
            node.mistake = Some(Rc::new(mistake.clone()));
        } else {
            let handler = program.manifest.start.as_ref();
            node.run(&Event { table: "start", index: 0, handler, payload: "{}", from: None }, cx);
        }
        node
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context<Self>) {
        let event = Event::on(message.kind, cx.config);
        self.run(&Event { payload: &message.json, from: Some(from), ..event }, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Self>) {
        let data = self.timers.fire(timer);
        let event = Event::on(timer.handler, cx.config);
        self.run(&Event { payload: data.as_deref().unwrap_or(event.payload), ..event }, cx);
    }

    fn on_command(&mut self, Command { index, json }: Command, cx: &mut Context<Self>) {
        cx.disk.commands_handled += 1;
        let handler = cx.config.program.manifest.commands.get(index);
        self.run(&Event { table: "command", index, handler, payload: &json, from: None }, cx);
    }
}

impl Event<'_> {
    fn on(name: HandlerName, config: &ProgramConfig) -> Self {
        let index = usize::from(name.index);
        Event {
            table: "on",
            index,
            handler: config.program.manifest.handlers.get(index),
            payload: "{}",
            from: None,
        }
    }
}

fn draw_seed(cx: &mut Context<Node>) -> u32 {
    cx.random(0, u32::MAX.into()) as u32
}

fn tampered() -> Mistake {
    Mistake::new("tampered", &[])
}

/// Returns the mistake named by `code` if `bytes` exceeds `limit`.
pub fn check_size(bytes: usize, limit: usize, code: &str) -> Result<(), Mistake> {
    if bytes > limit { Err(Mistake::new(code, &[&(limit / 1_000).to_string()])) } else { Ok(()) }
}

impl Node {
    fn run(&mut self, event: &Event, cx: &mut Context<Self>) {
        if let Err(mistake) = self.try_run(event, cx) {
            let mistake = mistake.naming_unknown_method(cx.config.program.source);
            self.mistake = Some(Rc::new(mistake.or_at_line(event.handler.map_or(0, |handler| handler.line))));
        }
    }

    fn try_run(&mut self, event: &Event, cx: &mut Context<Self>) -> Result<(), Mistake> {
        let Event { table, index, payload, from, .. } = *event;
        let mut request = cx.config.request("handle");
        request.word(table).number(index as i64).number(cx.me.0.into()).number(cx.disk.next_operation.into());
        request.json(&self.memory).json(&cx.disk.json).json(payload);
        request.number(from.map_or(-1, |from| from.0.into()));
        let environment = Environment { now: cx.now, seed: self.seed };
        let reply = sandbox::call(cx.config.program.source, request, environment);
        cx.disk.steps += u64::from(reply.steps);
        cx.disk.last_event = Some(cx.now);
        if reply.read_seed {
            self.seed = draw_seed(cx);
        }

        let json = reply.result.as_ref().map_err(Clone::clone)?;
        let (memory, disk, effects, look, missing): Handled =
            serde_json::from_str(json).map_err(|_| tampered())?;
        cx.config.program.note_missing_field(missing.as_deref());
        check_size(memory.get().len() + disk.get().len(), STATE_BYTES_MAX, "state-size")?;
        if effects.iter().map(Effect::count).sum::<usize>() > EFFECTS_MAX {
            return Err(Mistake::new("effects", &[&EFFECTS_MAX.to_string()]));
        }

        let look = look.fitted();
        let has_changed = replace(&mut self.memory, memory.get()) | replace(&mut cx.disk.json, disk.get());
        let is_narrated = has_changed && !cx.config.program.tells_own_story;
        if is_narrated && let (Some(from), Some(handler)) = (from, event.handler) {
            narrate!(cx, RECEIVES, message_label(handler.name, payload), from);
        }
        if table != "start"
            && look.role() != self.look.role()
            && let Some(role) = look.role()
        {
            narrate!(cx, BECOMES, role);
        }
        self.look = Rc::new(look);
        for effect in effects {
            self.apply(effect, is_narrated, cx)?;
        }
        Ok(())
    }

    fn apply(&mut self, effect: Effect, is_narrated: bool, cx: &mut Context<Self>) -> Result<(), Mistake> {
        let manifest = &cx.config.program.manifest;
        let handler = |index: u16| {
            let handler = manifest.handlers.get(usize::from(index));
            handler.map(|handler| HandlerName { name: handler.name, index }).ok_or_else(tampered)
        };
        check_size(effect.bytes(), MESSAGE_BYTES_MAX, "message-size")?;
        cx.disk.steps += effect.count() as u64 * (EFFECT_STEPS + effect.bytes() as u64 * BYTE_STEPS);
        match effect {
            Effect::Send(receivers, index, json) => {
                if receivers.iter().any(|to| usize::from(*to) >= manifest.nodes.len()) {
                    return Err(tampered());
                }
                let message = Message { kind: handler(index)?, json: json.get().into() };
                for to in &receivers {
                    cx.send(NodeId(*to), message.clone());
                }
                cx.disk.messages_sent += receivers.len() as u64;
                if is_narrated && !receivers.is_empty() {
                    let receivers = receivers.iter().map(|to| Value::Node(NodeId(*to)));
                    narrate!(
                        cx,
                        SENDS,
                        message_label(message.kind.name, &message.json),
                        Value::List(receivers.collect())
                    );
                }
            }
            Effect::Timer(index, key, delay, data) => {
                let timer = self.timers.set(handler(index)?, key.as_deref(), data.get())?;
                cx.set_timer(timer, delay.clamp(TIMER_MIN, TIMER_MAX));
            }
            Effect::Cancel(index, key) => {
                if let Some(timer) = self.timers.cancel(handler(index)?, key.as_deref()) {
                    cx.cancel_timer(timer);
                }
            }
            Effect::Say([sentence]) => narrate!(cx, SAYS, sentence),
            Effect::Invoke(name, key, value, expected) => {
                let number = match name {
                    "read" => cx.begin_operation("read", &key, None),
                    "write" => cx.begin_operation("write", &key, value.as_deref()),
                    _ => {
                        self.comparisons.push(cx.disk.next_operation);
                        cx.begin_compare_and_set(&key, expected, value.as_deref())
                    }
                };
                self.operations.push((cx.disk.next_operation, number));
                cx.disk.next_operation += 1;
                check_size(self.operations.len() * 8, STATE_BYTES_MAX, "state-size")?;
            }
            // Ignore a second response, since a duplicated message can easily cause one.
            Effect::Respond(operation, value) => {
                if let Some(index) = self.operations.iter().position(|(open, _)| *open == operation) {
                    let outcome = self.outcome(operation, value)?;
                    cx.end_operation(self.operations.remove(index).1, outcome);
                }
            }
        }
        Ok(())
    }

    /// Interprets the value that `node.respond` has given for an operation.
    fn outcome(&mut self, operation: u32, value: Option<String>) -> Result<Outcome, Mistake> {
        let Some(index) = self.comparisons.iter().position(|open| *open == operation) else {
            return Ok(Outcome::Ok(value));
        };
        self.comparisons.swap_remove(index);
        match value.as_deref().unwrap_or("undefined") {
            "true" => Ok(Outcome::Ok(None)),
            "false" => Ok(Outcome::Ok(Some(msg!(outcome: "refused").to_owned()))),
            other => Err(Mistake::new("cas-result", &[other])),
        }
    }
}

impl Effect<'_> {
    /// Returns the number of effects to charge for this one. A message counts once per receiver.
    fn count(&self) -> usize {
        if let Effect::Send(receivers, ..) = self { receivers.len().max(1) } else { 1 }
    }

    fn bytes(&self) -> usize {
        let length = |value: &Option<String>| value.as_ref().map_or(0, String::len);
        match self {
            Effect::Send(.., json) => json.get().len(),
            Effect::Say([sentence]) => sentence.len(),
            Effect::Invoke(_, key, value, expected) => key.len() + length(value) + length(expected),
            Effect::Respond(_, value) => length(value),
            Effect::Timer(_, key, _, data) => length(key) + data.get().len(),
            Effect::Cancel(_, key) => length(key),
        }
    }
}

/// Replaces `text` if it differs from `new`, and returns whether it did. An unchanged string stays shared
/// between snapshots.
pub fn replace(text: &mut Rc<str>, new: &str) -> bool {
    let differs = **text != *new;
    if differs {
        *text = new.into();
    }
    differs
}
