//! The state that an example gives its nodes before they boot, such as `given n1 term=3 log=1,1,2`.

use crate::{Context, NodeId, NodeState, Properties, Renaming, SettingError, Value, parse_arguments};
use netsplit_text::{msg, t};
use std::fmt;

/// One node's part of a starting state. Its names and values are checked when a world is built.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenLine {
    node: String,
    /// `None` if the fields are malformed. That is reported later, when the node's real fields can be listed.
    fields: Option<Vec<(String, String)>>,
    /// Links and files keep the author's spelling.
    text: String,
}

impl GivenLine {
    /// Reads what follows the word `given`, such as `n1 term=3`.
    pub fn new(text: &str) -> Self {
        let (node, fields) = text.split_once(' ').unwrap_or((text, ""));
        GivenLine {
            node: node.to_owned(),
            fields: parse_arguments(fields.trim_start()),
            text: text.to_owned(),
        }
    }

    /// Reads a whole line, or returns `None` if it doesn't start with `given`.
    pub fn parse(line: &str) -> Option<Self> {
        line.strip_prefix("given ").map(GivenLine::new)
    }

    /// Returns a copy whose [node](GivenLine::node) and [fields](GivenLine::fields) use only short names.
    #[must_use]
    pub fn with_short_names(&self, names: &Renaming, own: &[StateField]) -> Self {
        let mut line = GivenLine::new(&names.first(&self.text));
        // The line that gives a name must say which node it means.
        if line.sets(&StateField::NAME) {
            line = self.clone();
        }
        for (key, text) in line.fields.iter_mut().flatten() {
            if own.iter().any(|field| field.key == *key && field.syntax.names_nodes()) {
                *text = names.all(text);
            }
        }
        line
    }

    /// Returns the node's name, such as `n1`.
    pub fn node(&self) -> &str {
        &self.node
    }

    /// Returns each field's key and the text of its value.
    pub fn fields(&self) -> &[(String, String)] {
        self.fields.as_deref().unwrap_or_default()
    }

    pub fn sets(&self, field: &StateField) -> bool {
        self.fields().iter().any(|(key, _)| key == field.key)
    }

    /// Returns what follows the word `given`.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Blames this line for a mistake.
    pub fn error(&self, why: String) -> SettingError {
        SettingError::Given(Box::new(self.clone()), why)
    }
}

impl fmt::Display for GivenLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "given {}", self.text)
    }
}

/// One part of a node's state that an example can give.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StateField {
    /// The name in `given` lines, such as `log`.
    pub key: &'static str,
    /// The untranslated label in the editor, such as `Log (the term of each entry)`.
    pub label: &'static str,
    /// The roles of the nodes that have this field (see [`NodeSpec::role`](crate::NodeSpec::role)). If the list
    /// is empty, all nodes have it.
    pub at: &'static [&'static str],
    pub syntax: FieldSyntax,
    /// Whether the value usually follows from other fields. If it does, *Set up* leaves the field empty, so that it
    /// goes on following them.
    pub is_derived: bool,
}

impl StateField {
    /// What a node is called on the page. Every lab has this field.
    pub const NAME: Self = StateField::new("name", msg!("Name"), &[], FieldSyntax::Text(16));
    /// Whether a node has crashed before the run begins. Every lab has this field.
    pub const HEALTH: Self =
        StateField::new("health", msg!("Health"), &[], FieldSyntax::Choice(&["up", "crashed"]));
    /// The [site](crate::Site) that a node is in. Every lab has this field.
    pub const SITE: Self = StateField::new("site", msg!("Site"), &[], FieldSyntax::Text(16));
    /// The fields of every lab.
    pub const COMMON: &'static [Self] = &[Self::NAME, Self::HEALTH, Self::SITE];

    /// The key of a field that names what a node stores: one text, or a list. See [`NodeId::item_name_or`].
    pub const ITEMS_KEY: &'static str = "items";
    /// The most characters in the name of an item or an event.
    pub const LABEL_MAX: u8 = 16;
    /// The syntax of such a name.
    pub const LABEL: FieldSyntax = FieldSyntax::Text(Self::LABEL_MAX);

    /// The names of a node's events, in order, for a lab whose diagram names them.
    pub const EVENTS: Self = StateField::new(
        "events",
        msg!("Event names (such as a,b,c)"),
        &[],
        FieldSyntax::List(&Self::LABEL, 40),
    );

    pub const fn new(
        key: &'static str,
        label: &'static str,
        at: &'static [&'static str],
        syntax: FieldSyntax,
    ) -> Self {
        StateField { key, label, at, syntax, is_derived: false }
    }

    /// Sets [`StateField::is_derived`].
    #[must_use]
    pub const fn derived(self) -> Self {
        StateField { is_derived: true, ..self }
    }

    /// Returns the fields of a node with this `role`: those of every lab, and then the protocol's `own`.
    pub fn all_for(role: &str, own: &'static [StateField]) -> impl Iterator<Item = &'static StateField> {
        let own = own.iter().filter(move |field| field.at.is_empty() || field.at.contains(&role));
        StateField::COMMON.iter().chain(own)
    }
}

/// How a field's value is written, and which [`Value`] it becomes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FieldSyntax {
    /// A whole number from 0 to this limit, as [`Value::Int`].
    Number(u32),
    /// At most this many characters, as [`Value::Text`].
    Text(u8),
    /// One of these words, as [`Value::Text`].
    Choice(&'static [&'static str]),
    /// The name of a node with this role, as [`Value::Node`].
    Node(&'static str),
    /// Two values around a colon, such as `4:X`, as a [`Value::List`] of two. The second can be a pair again.
    Pair(&'static FieldSyntax, &'static FieldSyntax),
    /// At most this many values between commas, as [`Value::List`]. Spaces also separate values, but not texts.
    List(&'static FieldSyntax, u8),
}

/// The nodes that a value can name: each one's name and role, indexed by id.
pub type NodeRoster<'a> = [(&'a str, &'static str)];

/// Whether an invisible character changes the direction of the text around it.
fn is_direction_mark(letter: char) -> bool {
    matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

impl FieldSyntax {
    /// Whether the value, or each of its items, starts with a node's name.
    pub fn names_nodes(self) -> bool {
        match self {
            FieldSyntax::Pair(first, _) | FieldSyntax::List(first, _) => first.names_nodes(),
            other => matches!(other, FieldSyntax::Node(_)),
        }
    }

    /// Parses a value, or returns `None` if `text` isn't one.
    pub fn parse(self, text: &str, nodes: &NodeRoster) -> Option<Value> {
        match self {
            FieldSyntax::Number(max) => text.parse::<u32>().ok().filter(|it| *it <= max).map(Value::from),
            FieldSyntax::Text(max) => {
                // Pasted text often has such marks, and nobody can see them to take them out.
                let text: String = text.chars().filter(|letter| !is_direction_mark(*letter)).collect();
                let fits = (1..=max.into()).contains(&text.chars().count());
                (fits && text.bytes().all(|byte| !byte.is_ascii_control())).then(|| text.into())
            }
            FieldSyntax::Choice(words) => {
                words.iter().find(|word| word.eq_ignore_ascii_case(text)).map(|word| (*word).into())
            }
            FieldSyntax::Node(role) => {
                nodes.iter().position(|node| *node == (text, role)).map(|node| Value::Node(node.into()))
            }
            FieldSyntax::Pair(first, second) => {
                let (before, after) = text.split_once(':')?;
                Some(Value::List(vec![first.parse(before, nodes)?, second.parse(after, nodes)?]))
            }
            FieldSyntax::List(item, max) => {
                let mut items = Vec::new();
                let is_text = matches!(item, FieldSyntax::Text(_));
                let pieces = text.split(|letter: char| letter == ',' || letter == ' ' && !is_text);
                for text in pieces.map(|text| text.trim_matches(' ')).filter(|text| !text.is_empty()) {
                    items.push(item.parse(text, nodes)?);
                }
                (items.len() <= max.into()).then_some(Value::List(items))
            }
        }
    }

    /// Shows the form of a value, such as `0…99:text, … (at most 8)`.
    pub fn describe(self, nodes: &NodeRoster) -> String {
        match self {
            FieldSyntax::Number(max) => t!("a number from 0 to {max}", max),
            FieldSyntax::Text(max) => t!("1 to {max} characters", max),
            FieldSyntax::Choice(words) => words.join(" | "),
            FieldSyntax::Node(role) => {
                let names: Vec<_> = nodes.iter().filter(|node| node.1 == role).map(|node| node.0).collect();
                names.join(" | ")
            }
            FieldSyntax::Pair(first, second) => t!(
                "{first}, then a colon, then {second}",
                first = first.describe(nodes),
                second = second.describe(nodes)
            ),
            FieldSyntax::List(item, max) => {
                t!("up to {max} items separated by commas, each {item}", max, item = item.describe(nodes))
            }
        }
    }
}

/// The values that a run's `given` lines hold. Each has the form that its field's syntax promises.
#[derive(Clone, Debug, Default)]
pub struct GivenState(Vec<(NodeId, &'static str, Value)>);

impl GivenState {
    /// Reads one `given` line. A later value replaces an earlier one, and an empty one is the same as none.
    ///
    /// # Errors
    /// Says what is wrong with the line, and what it should be.
    pub fn read(
        &mut self,
        line: &GivenLine,
        own: &'static [StateField],
        nodes: &NodeRoster,
    ) -> Result<(), String> {
        let name = line.node();
        let Some(node) = nodes.iter().position(|node| node.0 == name) else {
            let known = nodes.iter().map(|node| node.0).collect::<Vec<_>>().join(", ");
            return Err(t!("there is no node called `{name}`. This run has {known}", name, known));
        };
        let fields = || StateField::all_for(nodes[node].1, own);
        let known = || fields().map(|field| field.key).collect::<Vec<_>>().join("=… ");
        let usage = || t!("write `given {name} {known}=…`, with any of these fields", name, known = known());
        for (key, text) in line.fields.as_ref().ok_or_else(usage)? {
            let field = fields().find(|field| field.key == key).ok_or_else(usage)?;
            let unreadable = || {
                let wanted = field.syntax.describe(nodes);
                t!("`{key}` is `{found}`, but should be {wanted}", key, found = text, wanted)
            };
            let parsed = if text.is_empty() { Some(Value::None) } else { field.syntax.parse(text, nodes) };
            self.0.push((node.into(), field.key, parsed.ok_or_else(unreadable)?));
        }
        Ok(())
    }

    /// Whether anything but names and sites is given.
    pub fn has_state(&self) -> bool {
        let stateless = [StateField::NAME.key, StateField::SITE.key, StateField::ITEMS_KEY];
        self.0.iter().any(|(_, key, _)| !stateless.contains(key))
    }

    /// Returns a node's value for a field, or [`Value::None`].
    pub fn get(&self, node: NodeId, key: &str) -> &Value {
        let found = self.0.iter().rfind(|(other, other_key, _)| *other == node && *other_key == key);
        found.map_or(&Value::None, |(_, _, value)| value)
    }
}

/// A write from before the run, which explains to a checker where a given value has come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenWrite {
    pub key: String,
    pub value: String,
    /// If not, the write can take effect at any time, or never.
    pub is_complete: bool,
}

/// The state that a protocol lets examples give, and how its nodes start from it.
///
/// Every value that the fields' syntax allows must be playable without a panic, even if no real run could produce
/// it. The functions are called only if something besides names is given.
pub struct StartingState<P: Properties> {
    pub fields: fn(&P::Config) -> &'static [StateField],
    /// Says what is wrong with a node's values, if they fit their syntax but make no sense, and what to write instead.
    pub mistake: fn(&GivenState, NodeId, &P::Config) -> Option<String>,
    /// Writes the given state to the nodes' disks, and tells the monitors what has already happened. No node has
    /// booted yet.
    pub prepare: Prepare<P, P::Monitors, P::Config>,
    /// Takes the place of [`Protocol::start`](crate::Protocol::start) for each node's first boot, so that memory
    /// can be given too. After a crash, a node has only its disk.
    pub start: fn(P::Kind, &GivenState, &mut Context<P>) -> P,
    /// Returns the `given` lines that a setting stands for. The run's own lines come after them.
    pub preset: fn(&P::Config) -> Vec<GivenLine>,
    /// Returns the given values that clients might read.
    pub writes: fn(&GivenState, &P::Config) -> Vec<GivenWrite>,
}

type Prepare<P, Monitors, Config> = fn(&GivenState, &mut [NodeState<P>], &mut Monitors, &Config);

impl<P: Properties> StartingState<P> {
    /// For a protocol whose nodes can only be renamed or crashed.
    pub const NONE: Self = StartingState {
        fields: |_| &[],
        mistake: |_, _, _| None,
        prepare: |_, _, _, _| {},
        start: |kind, _, cx| P::start(kind, cx),
        preset: |_| Vec::new(),
        writes: |_, _| Vec::new(),
    };
}
