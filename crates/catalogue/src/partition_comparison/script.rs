//! Scripts of client requests and network faults for the partition table, and their translation into lab
//! inputs.

use super::{ONE, TWO};
use netsplit_engine::scenario::Scenario;
use netsplit_kit::script::{cut, heal, run_command};
use netsplit_sim::{
    Input, MS, Micros, NodeId, Operation, Outcome, RunOutcome, SharedVec, Sim, StoryRecord, TimedInput,
    Trace, When, sorted_indices,
};

/// The value written before the partition.
pub const BEFORE: &str = "water";

/// The time of the first write, in µs. The next three constants mark the start and end of the partition and
/// the end of the run.
const CALM: Micros = 1_500 * MS;
pub const SPLIT: Micros = 2_000 * MS;
pub const HEALED: Micros = 5_000 * MS;
const OVER: Micros = 10_000 * MS;

/// The client that gets cut off. `OTHER` is the second client. In all these labs, the first three nodes are
/// servers.
const ALONE: NodeId = NodeId(3);
const OTHER: NodeId = NodeId(4);

/// A step in a script. Servers are numbered from 0.
#[derive(Clone, Copy)]
enum Step {
    /// A client writes a value through a server.
    Write(NodeId, u16, &'static str),
    /// A client reads through a server.
    Read(NodeId, u16),
    /// These servers and [`ALONE`] are cut off from all other nodes.
    Cut(&'static [u16]),
    Heal,
}
use Step::{Cut, Heal, Read, Write};

/// The timed steps of a run, and its end time.
pub struct Script {
    steps: Vec<(Micros, Step)>,
    pub over: Micros,
}

impl Script {
    /// The run that the table shows: both clients write during the partition.
    pub fn shown() -> Self {
        let steps = vec![
            (CALM, Write(ALONE, 0, BEFORE)),
            (SPLIT, Cut(&[0])),
            (SPLIT + 100 * MS, Write(ALONE, 0, ONE)),
            (SPLIT + 100 * MS, Write(OTHER, 1, TWO)),
            // Alternate between the two sides: a single copy could never flip back and forth between two
            // values.
            (SPLIT + 1_500 * MS, Read(ALONE, 0)),
            (SPLIT + 1_700 * MS, Read(OTHER, 1)),
            (SPLIT + 1_900 * MS, Read(ALONE, 0)),
            (HEALED, Heal),
            (HEALED + 4_000 * MS, Read(ALONE, 0)),
            (HEALED + 4_000 * MS, Read(OTHER, 1)),
        ];
        Script { steps, over: OVER }
    }

    /// Returns extra scripts that probe for linearizability violations, since the property must hold in every
    /// run.
    pub fn probes() -> impl Iterator<Item = Self> {
        let stale = [&[0], &[1], &[2]].into_iter().map(|alone| Script::stale_read(alone));
        stale.chain([20, 40, 60].into_iter().map(|ms| Script::partial_write(ms * MS)))
    }

    /// Writes only on the majority side, then checks whether the isolated server still returns the old value.
    fn stale_read(alone: &'static [u16]) -> Self {
        let steps = vec![
            (CALM, Write(ALONE, 0, BEFORE)),
            (SPLIT, Cut(alone)),
            (SPLIT + 100 * MS, Write(OTHER, (alone[0] + 1) % 3, TWO)),
            (SPLIT + 1_500 * MS, Read(ALONE, alone[0])),
        ];
        Script { steps, over: SPLIT + 2_000 * MS }
    }

    /// Starts a write and interrupts it with the partition `head_start` later. The server that took the write
    /// then briefly reaches a second server while the writing client performs a read. If that read returns
    /// the new value, the other client's later read must return it too.
    fn partial_write(head_start: Micros) -> Self {
        let glimpse = SPLIT + 700 * MS;
        let steps = vec![
            (CALM, Write(ALONE, 0, BEFORE)),
            (SPLIT - head_start, Write(ALONE, 0, ONE)),
            (SPLIT, Cut(&[0])),
            (glimpse, Heal),
            (glimpse, Cut(&[0, 1])),
            (glimpse, Read(ALONE, 0)),
            (glimpse + 90 * MS, Heal),
            (glimpse + 90 * MS, Cut(&[0])),
            (glimpse + 200 * MS, Read(OTHER, 2)),
        ];
        Script { steps, over: SPLIT + 2_000 * MS }
    }

    /// Converts the steps into timed inputs for a lab with `nodes` nodes.
    pub fn inputs(&self, clients: Clients, nodes: u16) -> impl Iterator<Item = (Micros, Input)> {
        self.steps.iter().map(move |(at, step)| (*at, clients.input(*step, nodes)))
    }
}

/// How the clients of a lab write and read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clients {
    /// The clients write and read the key `x`.
    KeyValue,
    /// Each client is a producer paired with a consumer. The last record in the log counts as the value of
    /// `x`, which the consumer reads by fetching the log from the beginning.
    Log,
}

/// Returns the consumer paired with `producer`.
fn consumer(producer: NodeId) -> NodeId {
    NodeId(producer.0 + 2)
}

impl Clients {
    fn input(self, step: Step, nodes: u16) -> Input {
        let name = |server: u16| format!("n{}", server + 1);
        match (step, self) {
            (Write(client, to, value), Clients::KeyValue) => {
                run_command(client, "write", &[("to", &name(to)), ("key", "x"), ("value", value)])
            }
            (Read(client, to), Clients::KeyValue) => {
                run_command(client, "read", &[("to", &name(to)), ("key", "x")])
            }
            (Write(client, _, value), Clients::Log) => run_command(client, "produce", &[("value", value)]),
            (Read(client, _), Clients::Log) => run_command(consumer(client), "seek", &[("offset", "0")]),
            (Cut(servers), _) => {
                let is_cut_off = |node: &NodeId| {
                    servers.contains(&node.0)
                        || *node == ALONE
                        || self == Clients::Log && *node == consumer(ALONE)
                };
                let (cut_off, others): (Vec<NodeId>, Vec<NodeId>) =
                    (0..nodes).map(NodeId).partition(is_cut_off);
                cut(&[&cut_off, &others])
            }
            (Heal, _) => heal(),
        }
    }

    /// Plays a scenario until `over` and returns the clients' history as writes and reads of `x`.
    pub fn play(self, scenario: &Scenario, over: Micros, world: &mut dyn Sim) -> SharedVec<Operation> {
        let mut trace = Trace::milestones_only();
        let mut run =
            |world: &mut dyn Sim, until| while world.run(until, Some(&mut trace)) == RunOutcome::Violated {};
        let mut commands = Vec::new();
        for TimedInput { when, input } in &scenario.inputs {
            run(world, *when);
            if let Input::Command { node, .. } = input {
                commands.push((*node, world.when()));
            }
            world.apply_input(input, None).expect("every lab of the table has these nodes and commands");
        }
        run(world, When::after_all_events_at(over));
        if self == Clients::KeyValue {
            return world.client_operations().clone();
        }
        let write = |produce: &Operation| Operation { f: "write", key: "x".to_owned(), ..produce.clone() };
        let reads =
            commands.into_iter().filter_map(|(node, when)| fetch(node, when, &trace, world.node_names()));
        let all: Vec<Operation> = world.client_operations().iter().map(write).chain(reads).collect();
        let by_call = sorted_indices(all.iter().map(|operation| operation.invoked));
        by_call.into_iter().map(|place| all[place].clone()).collect()
    }
}

/// Returns a consumer's first fetch after `asked` as a read operation. Consumers don't record operations, so
/// the fetch is looked up in the trace's story.
fn fetch(consumer: NodeId, asked: When, trace: &Trace, names: &[String]) -> Option<Operation> {
    let mut fetches =
        trace.story.iter().filter(|told| told.node == Some(consumer) && told.line.id == "isr.reads");
    let StoryRecord { when, line, .. } = fetches.find(|told| told.when.at > asked.at)?;
    Some(Operation {
        client: consumer,
        f: "read",
        key: "x".to_owned(),
        value: None,
        expected: None,
        invoked: asked.at,
        ended: Some((when.at, Outcome::Ok(line.args.last().map(|record| record.display_text(names))))),
        events: (asked.events, when.events),
    })
}
