//! The limits of a challenge or a task: what the reader is allowed to do on the way to its goal.

use crate::lab::Lab;
use netsplit_kit::lab::Challenge;
use netsplit_sim::{Input, NodeId, NodeSet, Sim};
use netsplit_text::{t, tn, tr};

/// A kind of action that a limit can allow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionKind {
    Kill,
    Pause,
    /// Wiping or stalling a disk.
    Disk,
    Split,
    /// Dropping, delaying, holding or delivering messages.
    Message,
    Duplicate,
    /// Setting a clock, or firing a timer early.
    Clock,
    Byzantine,
    Command,
    Setting,
}

impl ActionKind {
    const NAMED: [(&str, ActionKind); 10] = [
        ("kill", ActionKind::Kill),
        ("pause", ActionKind::Pause),
        ("disk", ActionKind::Disk),
        ("split", ActionKind::Split),
        ("message", ActionKind::Message),
        ("duplicate", ActionKind::Duplicate),
        ("clock", ActionKind::Clock),
        ("byzantine", ActionKind::Byzantine),
        ("command", ActionKind::Command),
        ("setting", ActionKind::Setting),
    ];

    /// Returns `None` for an action that only ends a fault, which is always allowed.
    fn of(input: &Input) -> Option<Self> {
        Some(match input {
            Input::Restart(_)
            | Input::Resume(_)
            | Input::Unstall(_)
            | Input::Heal(_)
            | Input::HealAll
            | Input::ClearRules
            | Input::Hold(false)
            | Input::Byzantine(_, 0) => return None,
            Input::Crash(_) => ActionKind::Kill,
            Input::Pause(_) => ActionKind::Pause,
            Input::Wipe(_) | Input::Stall(_) => ActionKind::Disk,
            Input::Cut { .. } => ActionKind::Split,
            Input::Rule(_) | Input::Drop(_) | Input::Postpone(..) | Input::Deliver(_) | Input::Hold(true) => {
                ActionKind::Message
            }
            Input::Duplicate(_) => ActionKind::Duplicate,
            Input::Skew { .. } | Input::Timeout(_) => ActionKind::Clock,
            Input::Byzantine(..) => ActionKind::Byzantine,
            Input::Command { .. } | Input::Work { .. } => ActionKind::Command,
            Input::Set { .. } | Input::Reseed(_) => ActionKind::Setting,
        })
    }
}

/// A mistake in the text of a limit.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LimitError {
    #[error("{}", t!(
        "`{word}` is neither a kind of action nor a command. Available kinds: {known}",
        word = .0,
        known = ActionKind::NAMED.map(|(name, _)| name).join(", ")
    ))]
    Kind(String),
    #[error("{}", t!("there is no node called `{name}` to spare", name = .0))]
    Node(String),
}

/// The default allows everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    forbidden: Vec<ActionKind>,
    /// The names of the commands that can be given, even if the others can't.
    commands: Vec<&'static str>,
    /// The keys of the settings that can be changed, even if the others can't.
    adjustable: Vec<&'static str>,
    /// The nodes that no fault is allowed to strike. They still take commands, because that is how a service is used.
    spared: NodeSet,
    /// The most nodes that the reader can act on, not counting the spared ones.
    victims: Option<u16>,
}

/// The limit that an action has broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokenLimit {
    Kind(ActionKind),
    /// The setting with this label was changed.
    Setting(&'static str),
    Spared(NodeId),
    Victims(u16),
}

impl Limits {
    /// `allowed` lists kinds of action, and single commands of `world`, by name. If it is empty, every action is allowed.
    ///
    /// # Errors
    /// Fails if a word is neither.
    pub fn new(
        world: &dyn Sim,
        allowed: &str,
        spared: NodeSet,
        victims: Option<u16>,
    ) -> Result<Self, LimitError> {
        let mut limits = Limits { spared, victims, ..Limits::default() };
        if words(allowed).next().is_some() {
            limits.forbidden = ActionKind::NAMED.map(|(_, kind)| kind).to_vec();
        }
        for word in words(allowed) {
            if let Some((_, kind)) =
                ActionKind::NAMED.iter().find(|(name, _)| name.eq_ignore_ascii_case(word))
            {
                limits.forbidden.retain(|other| other != kind);
            } else {
                let command = world.commands().into_iter().find(|spec| spec.name.eq_ignore_ascii_case(word));
                limits.commands.push(command.ok_or_else(|| LimitError::Kind(word.to_owned()))?.name);
            }
        }
        Ok(limits)
    }

    /// Returns the limits of a challenge that is played in `world`. Changing a setting would make most challenges
    /// trivial, so each has to name the settings that it is about.
    ///
    /// # Errors
    /// Fails if the challenge names a kind or a node that doesn't exist.
    pub fn of_challenge(challenge: &Challenge, world: &dyn Sim) -> Result<Self, LimitError> {
        let written = challenge.limits;
        let node = |word: &str| {
            let found = world.node_names().iter().position(|name| name == word);
            found.map(NodeId::from).ok_or_else(|| LimitError::Node(word.to_owned()))
        };
        let spared = words(written.spared).map(node).collect::<Result<_, _>>()?;
        let mut limits = Limits::new(world, written.allowed, spared, written.victims)?;
        limits.forbidden.push(ActionKind::Setting);
        limits.adjustable = words(written.adjustable).collect();
        Ok(limits)
    }

    /// Returns the first limit that `actions` break, in a run of `lab` with `node_count` nodes.
    pub fn first_broken<'a>(
        &self,
        lab: &Lab,
        node_count: usize,
        actions: impl IntoIterator<Item = &'a Input>,
    ) -> Option<BrokenLimit> {
        let mut victims = NodeSet::default();
        for action in actions {
            let Some(kind) = ActionKind::of(action) else { continue };
            if self.forbidden.contains(&kind) {
                match action {
                    Input::Command { command, .. } if self.commands.contains(&command.name.as_str()) => {}
                    Input::Set { key, .. } if self.adjustable.contains(&key.as_str()) => {}
                    Input::Set { key, .. } if let Ok(param) = lab.param(key) => {
                        return Some(BrokenLimit::Setting(param.label));
                    }
                    _ => return Some(BrokenLimit::Kind(kind)),
                }
            }
            for node in self.targets(action, node_count) {
                if !self.spared.contains(node) {
                    victims.insert(node);
                } else if kind != ActionKind::Command {
                    return Some(BrokenLimit::Spared(node));
                }
            }
            if let Some(most) = self.victims.filter(|most| victims.len() > usize::from(*most)) {
                return Some(BrokenLimit::Victims(most));
            }
        }
        None
    }

    /// Returns the nodes that an action strikes.
    fn targets(&self, action: &Input, node_count: usize) -> Vec<NodeId> {
        let everyone = || (0..node_count).map(NodeId::from).collect::<NodeSet>();
        match action {
            Input::Crash(node)
            | Input::Pause(node)
            | Input::Wipe(node)
            | Input::Stall(node)
            | Input::Timeout(node)
            | Input::Byzantine(node, _)
            | Input::Skew { node, .. }
            | Input::Command { node, .. }
            | Input::Work { node, .. } => vec![*node],
            Input::Cut { sides, .. } => self.cut_off(sides),
            Input::Drop(message)
            | Input::Duplicate(message)
            | Input::Postpone(message, _)
            | Input::Deliver(message) => {
                self.cut_off(&[message.from, message.to].map(|end| vec![end].into()))
            }
            Input::Rule(rule) => {
                let ends = [&rule.from, &rule.to];
                self.cut_off(&ends.map(|end| if end.is_empty() { everyone() } else { end.clone() }))
            }
            Input::Hold(true) => everyone().iter().collect(),
            _ => Vec::new(),
        }
    }

    /// A fault of the network strikes every side but the largest, which stands for the rest of the system. Between
    /// sides of equal size, the reader gets the benefit of the doubt.
    fn cut_off(&self, sides: &[NodeSet]) -> Vec<NodeId> {
        let weight = |side: &NodeSet| (side.len(), side.iter().any(|node| self.spared.contains(node)));
        let rest = sides.iter().max_by_key(|side| weight(side));
        sides.iter().filter(|side| Some(*side) != rest).flat_map(NodeSet::iter).collect()
    }
}

fn words(list: &str) -> impl Iterator<Item = &str> {
    list.split(|letter: char| letter == ',' || letter.is_whitespace()).filter(|word| !word.is_empty())
}

impl BrokenLimit {
    /// Says why the run doesn't count. `titles` are the nodes' names on the stage.
    pub fn describe(self, titles: &[String]) -> String {
        let sentence = match self {
            BrokenLimit::Kind(ActionKind::Kill) => t!("This run kills a node, which the task doesn't allow."),
            BrokenLimit::Kind(ActionKind::Pause) => {
                t!("This run pauses a node, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Disk) => {
                t!("This run wipes or stalls a disk, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Split) => {
                t!("This run splits the network, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Message) => {
                t!("This run interferes with a message, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Duplicate) => {
                t!("This run duplicates a message, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Clock) => {
                t!("This run changes a clock or a timer, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Byzantine) => {
                t!("This run makes a node Byzantine, which the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Command) => {
                t!("This run gives a command that the task doesn't allow.")
            }
            BrokenLimit::Kind(ActionKind::Setting) => {
                t!("This run changes a setting, which the task doesn't allow.")
            }
            BrokenLimit::Setting(label) => &t!(
                "This run changes the setting “{setting}”, which the task doesn't allow.",
                setting = tr(label)
            ),
            BrokenLimit::Spared(node) => &t!(
                "This run interferes with {node}, which the task doesn't allow.",
                node = titles[node.index()]
            ),
            BrokenLimit::Victims(most) => &tn!(
                most.into(),
                "This run interferes with more than {n} node, which the task doesn't allow.",
                "This run interferes with more than {n} nodes, which the task doesn't allow."
            ),
        };
        sentence.to_owned()
    }
}
