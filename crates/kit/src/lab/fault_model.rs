//! How a search tries to break a protocol, as data beside the protocol: which faults its properties promise to
//! withstand, and what people do meanwhile.

use super::Settings;
use crate::script::run_command;
use netsplit_sim::{ByzantineFault, CommandSpec, Input, MS, Micros, NodeId, RandomStream, Sim};
use netsplit_text::t;

/// What may go wrong. A lab's properties hold only under the faults that its protocol tolerates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "one switch a kind of fault")]
pub struct Faults {
    /// Crashes.
    pub crash: bool,
    /// Whether crashed nodes restart. If they don't, fewer than half of the nodes crash.
    pub restart: bool,
    /// Pauses.
    pub pause: bool,
    /// Cuts, also one-way ones.
    pub cut: bool,
    /// Loss, duplication and long delays.
    pub network: bool,
    /// How far a clock may be set off, µs.
    pub offset: Micros,
    /// How much a clock may drift, ppm. At 0, the search still tries the slight drift that every real clock has.
    pub drift: u32,
    /// How many nodes may lie, in any of the protocol's ways.
    pub liars: u16,
}

impl Faults {
    /// All of them, but for lies.
    pub const ALL: Faults = Faults {
        crash: true,
        restart: true,
        pause: true,
        cut: true,
        network: true,
        offset: 100 * MS,
        drift: 200_000,
        liars: 0,
    };

    /// What may go wrong, in words.
    pub fn describe(&self) -> String {
        let kinds = [
            (self.crash && self.restart, t!("crashes")),
            (self.crash && !self.restart, t!("permanent crashes")),
            (self.pause, t!("pauses")),
            (self.cut, t!("partitions")),
            (self.network, t!("unreliable message delivery")),
            (self.offset > 0, t!("clock offsets")),
            (self.drift > 0, t!("clock drift")),
            (self.liars > 0, t!("Byzantine faults")),
        ];
        kinds.into_iter().filter(|(may, _)| *may).map(|(_, word)| word).collect::<Vec<_>>().join(", ")
    }
}

/// Who takes part in a run.
#[derive(Clone, Debug)]
pub struct Participants {
    roles: Vec<&'static str>,
    lies: &'static [ByzantineFault],
    /// Their names, by id.
    pub names: Vec<String>,
    /// What they can be told to do.
    pub commands: Vec<&'static CommandSpec>,
}

impl Participants {
    /// The cast of a world.
    pub fn of(world: &dyn Sim) -> Self {
        let roles = world.frame().nodes.into_iter().map(|node| node.kind).collect();
        Participants {
            roles,
            lies: world.byzantine_faults(),
            names: world.node_names().to_vec(),
            commands: world.commands(),
        }
    }

    /// Everybody.
    pub fn all(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.roles.len()).map(NodeId::from)
    }

    /// Everybody with this role (see [`netsplit_sim::NodeSpec::role`]).
    pub fn with(&self, role: &str) -> Vec<NodeId> {
        self.all().filter(|node| self.roles[node.index()] == role).collect()
    }

    /// One of those with this role, if there are any.
    pub fn random_with_role(&self, role: &str, rng: &mut RandomStream) -> Option<NodeId> {
        let those = self.with(role);
        let last = those.len().checked_sub(1)?;
        those.get(rng.random_in_range(0, last as u64) as usize).copied()
    }

    /// The ways in which a node can lie, as [`Input::Byzantine`] has them.
    pub fn byzantine_faults(&self, node: NodeId) -> impl Iterator<Item = u8> {
        let role = self.roles[node.index()];
        (1..).zip(self.lies).filter(move |(_, lie)| lie.at.contains(&role)).map(|(place, _)| place)
    }

    /// A client asks a server for `x`, or writes it: one request in so many is a read.
    pub fn request(&self, reads: u64, rng: &mut RandomStream) -> Option<Input> {
        let server = self.random_with_role("server", rng)?;
        let value = rng.random_in_range(1, 999).to_string();
        let node = self.random_with_role("client", rng)?;
        let to = ("to", self.name(server));
        Some(if rng.random_in_range(0, reads - 1) == 0 {
            run_command(node, "read", &[to, ("key", "x")])
        } else {
            run_command(node, "write", &[to, ("key", "x"), ("value", &value)])
        })
    }

    /// A node's name.
    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }
}

/// What a run begins with, within these faults.
pub type Prologue = fn(&Participants, Faults) -> Vec<(Micros, Input)>;

/// How a search tries to break a lab.
pub struct FaultModel {
    /// The roles of the nodes that crash, pause and have bad clocks.
    pub targets: &'static [&'static str],
    /// The faults under which the properties are promised, with the settings of this world.
    pub tolerated: fn(&dyn Sim) -> Faults,
    /// Settings without which the absence of a rule (named first) cannot show.
    pub required_settings: &'static [(&'static str, Settings)],
    /// What every other run begins with when a rule (named first) is off, where chance alone would hardly get there.
    pub prologues: &'static [(&'static str, Prologue)],
    /// Settings that runs from the start take in turn, unless they were set: fewer nodes fail sooner. None = the lab's own.
    pub clusters: &'static [Settings],
    /// What people do in between: a command, or nothing.
    pub command: fn(&Participants, &mut RandomStream) -> Option<Input>,
    /// How long a run is, µs.
    pub length: Micros,
    /// How long, on average, until the next thing happens, µs.
    pub gap: Micros,
}
