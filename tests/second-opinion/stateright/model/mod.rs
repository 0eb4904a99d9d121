//! Adapts our protocols to stateright, so that an independent model checker can explore the same code that
//! the page runs.
//!
//! A state consists of every node (memory, disk and pending timers), the messages sent, and counts of the
//! adversary's actions. The adversary can deliver any message, fire any pending timer, crash or restart
//! nodes, and issue commands. Time isn't modelled; see `sim::run_one_handler`.

pub mod generals;
pub mod paxos;
pub mod two_phase;

use netsplit_sim::{Health, NodeEvent, NodeId, NodeSpec, NodeState, Protocol, run_one_handler};
use serde::Serialize;
use stateright::Property;
use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::hash::Hasher;
use std::rc::Rc;

/// The global state of a run. States share their parts, since an event changes only one node.
#[derive(Clone)]
pub struct Whole<P: Protocol> {
    /// The nodes, by id.
    pub nodes: Vec<Rc<Node<P>>>,
    /// The set of all messages ever sent. This is enough to model a network that can lose, delay, reorder and
    /// duplicate messages.
    pub messages: Vec<Rc<Sent<P>>>,
    /// Crashes so far.
    pub crashes: u8,
    /// Commands given so far.
    pub commands: u8,
}

/// The state of one node, including its timers.
#[derive(Clone)]
pub struct Node<P: Protocol> {
    /// The node's memory and disk.
    pub slot: NodeState<P>,
    /// The timers that are set.
    timers: Vec<P::Timer>,
    key: Key,
}

/// A message that was sent.
pub struct Sent<P: Protocol> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: P::Message,
    key: Key,
}

/// Returns the commands that can be issued under a configuration, each with its target node.
type Offers<P> = fn(&<P as Protocol>::Config) -> Vec<(NodeId, <P as Protocol>::Command)>;

/// The protocol configuration to explore, with its bounds and properties.
pub struct Model<P: Protocol>
where
    P::Config: Send + Sync,
{
    pub config: P::Config,
    /// The maximum number of crashes. `commands` limits commands in the same way.
    pub crashes: u8,
    pub commands: u8,
    /// The commands that the adversary can issue.
    pub offers: Offers<P>,
    /// Returns whether a state is within bounds. States outside the bounds aren't explored.
    pub within: fn(&Whole<P>) -> bool,
    pub promises: fn() -> Vec<Property<Model<P>>>,
    /// Whether the number of commands given is part of the state.
    pub counted: bool,
}

/// An action of the adversary. Messages, nodes, timers and commands are identified by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    Deliver(usize),
    Fire(usize, usize),
    Crash(usize),
    Restart(usize),
    Command(usize),
}

/// A content hash of a state or part of one. Stateright needs states that can be sent between threads, but
/// protocols use `Rc`, so the real states stay in a thread-local table and are looked up by this key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
pub struct Key(u64, u64);

thread_local! {
    static STATES: RefCell<BTreeMap<Key, Rc<dyn Any>>> = const { RefCell::new(BTreeMap::new()) };
}

/// Hashes the serialized form of `of` to 128 bits, which makes collisions negligible.
fn key_of(of: &impl Serialize) -> Key {
    let bytes = postcard::to_vec(of).expect("what protocols keep is plain data");
    let half = |seed| {
        let mut hash = twox_hash::XxHash64::with_seed(seed);
        hash.write(&bytes);
        hash.finish()
    };
    Key(half(1), half(2))
}

fn keep<P: Protocol>(whole: Whole<P>) -> Key {
    let nodes: Vec<Key> = whole.nodes.iter().map(|node| node.key).collect();
    let messages: Vec<Key> = whole.messages.iter().map(|sent| sent.key).collect();
    let key = key_of(&(nodes, messages, whole.crashes, whole.commands));
    STATES.with_borrow_mut(|states| {
        states.entry(key).or_insert_with(|| Rc::new(whole));
    });
    key
}

impl<P: Protocol> Model<P>
where
    P::Config: Send + Sync,
{
    /// Returns the state for `key`.
    pub fn whole(&self, key: Key) -> Rc<Whole<P>> {
        let find = || STATES.with_borrow(|states| states.get(&key).cloned());
        let found = find().or_else(|| {
            // This thread hasn't stored the initial state yet.
            keep(self.first());
            find()
        });
        let whole = found.expect("a thread meets only states that it made itself, and the first");
        whole.downcast().expect("one model at a time in a thread")
    }

    fn first(&self) -> Whole<P> {
        let specs: Vec<NodeSpec<P>> = P::roster(&self.config);
        let node = |spec: &NodeSpec<P>| {
            let slot = NodeState { state: None, disk: spec.disk.clone(), health: Health::Crashed, fault: 0 };
            Rc::new(Node { slot, timers: Vec::new(), key: Key::default() })
        };
        let nodes = specs.iter().map(node).collect();
        let mut whole = Whole { nodes, messages: Vec::new(), crashes: 0, commands: 0 };
        for (node, spec) in specs.iter().enumerate() {
            self.handle(&mut whole, node, Some(NodeEvent::Start(spec.kind)));
        }
        whole
    }

    /// Runs an event on a node and applies its effects. If `event` is `None`, the node crashes.
    fn handle(&self, whole: &mut Whole<P>, id: usize, event: Option<NodeEvent<P>>) {
        let node = Rc::make_mut(&mut whole.nodes[id]);
        let me = NodeId::from(id);
        match event {
            None => {
                node.slot.state = None;
                node.slot.health = Health::Crashed;
                node.timers.clear();
            }
            Some(event) => {
                let left = run_one_handler(me, &mut node.slot, &self.config, event);
                left.timers
                    .into_iter()
                    .for_each(|(timer, after)| set(&mut node.timers, timer, after.is_some()));
                left.sends.into_iter().for_each(|(to, message)| send(&mut whole.messages, me, to, message));
            }
        }
        node.key = key_of(&(&node.slot, &node.timers));
    }

    fn after(&self, whole: &mut Whole<P>, transition: Transition) {
        let (id, event) = match transition {
            Transition::Deliver(place) => {
                let sent = &whole.messages[place];
                (sent.to.index(), Some(NodeEvent::Message(sent.from, sent.message.clone())))
            }
            Transition::Fire(id, place) => {
                let timer = Rc::make_mut(&mut whole.nodes[id]).timers.remove(place);
                (id, Some(NodeEvent::Timer(timer)))
            }
            Transition::Crash(id) => {
                whole.crashes += 1;
                (id, None)
            }
            Transition::Restart(id) => (id, Some(NodeEvent::Start(P::roster(&self.config)[id].kind))),
            Transition::Command(place) => {
                whole.commands += u8::from(self.counted);
                let (node, command) = (self.offers)(&self.config).swap_remove(place);
                (node.index(), Some(NodeEvent::Command(command)))
            }
        };
        self.handle(whole, id, event);
    }

    /// Formats a sequence of transitions as readable text.
    pub fn story(&self, transitions: &[Transition]) -> String {
        let mut out = String::new();
        let mut whole = self.first();
        for transition in transitions {
            let _ = match *transition {
                Transition::Deliver(place) => {
                    let Sent { from, to, message, .. } = &*whole.messages[place];
                    writeln!(out, "{from:?} to {to:?}: {message:?}")
                }
                Transition::Fire(node, place) => {
                    writeln!(out, "{:?} of node {node}", whole.nodes[node].timers[place])
                }
                transition => writeln!(out, "{transition:?}"),
            };
            self.after(&mut whole, *transition);
        }
        out
    }
}

/// Sets or cancels a timer. Timers are kept in a canonical order, since the order in which they were set is
/// irrelevant.
fn set<T: Copy + PartialEq + Serialize>(timers: &mut Vec<T>, timer: T, on: bool) {
    timers.retain(|known| *known != timer);
    if on {
        timers.push(timer);
        timers.sort_by_cached_key(key_of);
    }
}

/// Adds a message to the set of sent messages.
fn send<P: Protocol>(messages: &mut Vec<Rc<Sent<P>>>, from: NodeId, to: NodeId, message: P::Message) {
    let key = key_of(&(from, to, &message));
    if let Err(place) = messages.binary_search_by_key(&key, |sent| sent.key) {
        messages.insert(place, Rc::new(Sent { from, to, message, key }));
    }
}

impl<P: Protocol> stateright::Model for Model<P>
where
    P::Config: Send + Sync,
{
    type State = Key;
    type Action = Transition;

    fn init_states(&self) -> Vec<Key> {
        vec![keep(self.first())]
    }

    fn actions(&self, state: &Key, transitions: &mut Vec<Transition>) {
        let whole = self.whole(*state);
        let up = |node: usize| whole.nodes[node].slot.state.is_some();
        let to_somebody = |place: &usize| up(whole.messages[*place].to.index());
        transitions.extend((0..whole.messages.len()).filter(to_somebody).map(Transition::Deliver));
        for node in 0..whole.nodes.len() {
            transitions
                .extend((0..whole.nodes[node].timers.len()).map(|place| Transition::Fire(node, place)));
            if !up(node) {
                transitions.push(Transition::Restart(node));
            } else if whole.crashes < self.crashes {
                transitions.push(Transition::Crash(node));
            }
        }
        if whole.commands < self.commands {
            transitions.extend((0..(self.offers)(&self.config).len()).map(Transition::Command));
        }
    }

    fn next_state(&self, last: &Key, transition: Transition) -> Option<Key> {
        let mut whole = (*self.whole(*last)).clone();
        self.after(&mut whole, transition);
        (self.within)(&whole).then(|| keep(whole))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        (self.promises)()
    }
}
