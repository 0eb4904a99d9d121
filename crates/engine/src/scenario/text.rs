//! A readable one-line text format for inputs, used in scenario files, transcripts and lessons.
//!
//! `kill n1` · `restart n1` · `pause n1` · `resume n1` · `wipe n1` · `stall n1` · `unstall n1` ·
//! `cut n1 n2 | n3 n4 n5` · `cut-one-way n1 | n2` ·
//! `heal` ·
//! `heal 2` · `skew n1 offset=5 drift=200` (ms, ppm) · `c1 write to=n3 key=x value=5` · `set loss 2.5` ·
//! `slow from=n1 to=n2,n3 kind=Ping min=10 max=20` (ms) · `usual-delays` · `drop n1>n2#5` ·
//! `duplicate n1>n2#5` ·
//! `delay n1>n2#5 10` (ms) · `deliver n1>n2#5` · `hold` · `release` ·
//! `byzantine n1 silent` (one of the lab's Byzantine faults) · `honest n1` · `reseed 7` ·
//! `ongoing c1 write key=x value=5` (a command that the lab gave by itself)

use super::nearest::nearest;
use crate::lab::Lab;
use netsplit_sim::{
    CommandCall, DELAY_MAX, DelayDistribution, DelayRule, Input, MS, MessageId, Micros, NodeId, NodeSet,
    SettingError, format_decimal,
};
use netsplit_text::{msg, t, tr};

#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum TextError {
    #[error("{}", t!("this line is empty. Write an action, such as `kill n1`"))]
    Empty,
    #[error("{}", t!("there is no node called `{name}`. This run has {known}", name = .0, known = .1))]
    NoNode(String, String),
    /// The first word looks like a misspelt action. The second field is the suggested spelling.
    #[error("{}", t!("`{name}` isn't an action. Try `{meant}`", name = .0, meant = .1))]
    NotAnAction(String, &'static str),
    /// The first word is neither an action nor a node.
    #[error("{}", t!(
        "`{name}` is neither an action nor a node. Actions: {actions}. Nodes: {nodes}",
        name = .0,
        actions = ACTIONS.join(", "),
        nodes = .1
    ))]
    Neither(String, String),
    /// An argument is missing or malformed.
    #[error("{}", t!("can't read `{line}`. Expected: {form}", line = .0, form = tr(.1)))]
    Form(String, &'static str),
    /// The line names a Byzantine fault that this lab doesn't have.
    #[error("{}", t!("`{line}` doesn't name a Byzantine fault of this lab. Available faults: {ways}", line = .0, ways = .1))]
    ByzantineFault(String, String),
    #[error(transparent)]
    Setting(#[from] SettingError),
}

/// The keywords that can start a line. A line can also start with a node's name, followed by a command.
pub const ACTIONS: &[&str] = &[
    "kill",
    "restart",
    "pause",
    "resume",
    "wipe",
    "stall",
    "unstall",
    "cut",
    "cut-one-way",
    "heal",
    "set",
    "slow",
    "usual-delays",
    "skew",
    "drop",
    "duplicate",
    "delay",
    "deliver",
    "hold",
    "release",
    "byzantine",
    "honest",
    "reseed",
    "ongoing",
];

/// Parses and formats inputs using the node names of a particular run.
pub struct InputFormat<'a> {
    /// The lab, used to look up parameters and Byzantine faults.
    pub lab: &'a Lab,
    /// The node names, indexed by id.
    pub nodes: &'a [String],
}

impl InputFormat<'_> {
    fn name(&self, node: NodeId) -> &str {
        self.nodes.get(node.index()).map_or("?", String::as_str)
    }

    fn node(&self, name: &str) -> Result<NodeId, TextError> {
        let found = self.nodes.iter().position(|known| known == name);
        found.map(NodeId::from).ok_or_else(|| TextError::NoNode(name.to_owned(), self.nodes.join(", ")))
    }

    fn set(&self, names: &str) -> Result<NodeSet, TextError> {
        names.split([' ', ',']).filter(|name| !name.is_empty()).map(|name| self.node(name)).collect()
    }

    fn group(&self, nodes: &NodeSet, between: &str) -> String {
        nodes.iter().map(|node| self.name(node)).collect::<Vec<_>>().join(between)
    }

    fn message(&self, name: &MessageId) -> String {
        let copy = if name.copy == 0 { String::new() } else { format!(".{}", name.copy) };
        format!("{}>{}#{}{copy}", self.name(name.from), self.name(name.to), name.nth)
    }

    fn parse_message(&self, text: &str) -> Result<MessageId, TextError> {
        let form = || {
            let form = msg!("`n1>n2#5` for the fifth message from n1 to n2");
            TextError::Form(text.to_owned(), form)
        };
        let (from, rest) = text.split_once('>').ok_or_else(form)?;
        let (to, number) = rest.split_once('#').ok_or_else(form)?;
        let (nth, copy) = number.split_once('.').unwrap_or((number, "0"));
        Ok(MessageId {
            from: self.node(from)?,
            to: self.node(to)?,
            nth: nth.parse().map_err(|_| form())?,
            copy: copy.parse().map_err(|_| form())?,
        })
    }

    pub fn print(&self, input: &Input) -> String {
        let node = |word: &str, node: &NodeId| format!("{word} {}", self.name(*node));
        match input {
            Input::Crash(n) => node("kill", n),
            Input::Restart(n) => node("restart", n),
            Input::Pause(n) => node("pause", n),
            Input::Resume(n) => node("resume", n),
            Input::Wipe(n) => node("wipe", n),
            Input::Stall(n) => node("stall", n),
            Input::Unstall(n) => node("unstall", n),
            Input::Cut { sides, one_way } => {
                let sides = sides.iter().map(|side| self.group(side, " ")).collect::<Vec<_>>().join(" | ");
                format!("{} {sides}", if *one_way { "cut-one-way" } else { "cut" })
            }
            Input::Heal(id) => format!("heal {id}"),
            Input::HealAll => "heal".to_owned(),
            Input::Skew { node, offset, drift } => {
                format!("skew {} offset={} drift={drift}", self.name(*node), format_decimal(*offset, 3))
            }
            Input::Command { node, command } => {
                let args: Vec<String> =
                    command.args.iter().map(|(key, value)| format!(" {key}={}", spelled(value))).collect();
                format!("{} {}{}", self.name(*node), command.name, args.concat())
            }
            Input::Work { node, command } => {
                format!("ongoing {}", self.print(&Input::Command { node: *node, command: command.clone() }))
            }
            Input::Set { key, value } => {
                let value = self
                    .lab
                    .param(key)
                    .map_or_else(|_| value.to_string(), |param| param.format_plain(*value));
                format!("set {key} {value}")
            }
            Input::Rule(rule) => self.print_rule(rule),
            Input::ClearRules => "usual-delays".to_owned(),
            Input::Drop(m) => format!("drop {}", self.message(m)),
            Input::Duplicate(m) => format!("duplicate {}", self.message(m)),
            Input::Postpone(m, by) => format!("delay {} {}", self.message(m), format_decimal(*by as i64, 3)),
            Input::Deliver(m) => format!("deliver {}", self.message(m)),
            Input::Hold(true) => "hold".to_owned(),
            Input::Hold(false) => "release".to_owned(),
            Input::Byzantine(n, 0) => node("honest", n),
            Input::Byzantine(n, fault) => {
                let way =
                    self.lab.byzantine_faults().get(usize::from(*fault) - 1).map_or("?", |fault| fault.id);
                format!("{} {way}", node("byzantine", n))
            }
            Input::Reseed(seed) => format!("reseed {seed}"),
        }
    }

    fn print_rule(&self, rule: &DelayRule) -> String {
        let mut line = "slow".to_owned();
        for (word, set) in [("from", &rule.from), ("to", &rule.to)] {
            if !set.is_empty() {
                line += &format!(" {word}={}", self.group(set, ","));
            }
        }
        if let Some(kind) = &rule.kind {
            line += &format!(" kind={}", kind.replace(' ', "_"));
        }
        let ms = |time: Micros| format_decimal(time as i64, 3);
        line + &match rule.delay {
            DelayDistribution::Uniform { min, max } => format!(" min={} max={}", ms(min), ms(max)),
            DelayDistribution::Exponential { mean } => format!(" mean={}", ms(mean)),
            DelayDistribution::Pareto { min, alpha_milli } => {
                format!(" min={} shape={}", ms(min), format_decimal(i64::from(alpha_milli), 3))
            }
            DelayDistribution::Mixture { share_milli, min, alpha_milli, mean } => {
                let [share, shape] =
                    [share_milli, alpha_milli].map(|milli| format_decimal(i64::from(milli), 3));
                format!(" share={share} min={} shape={shape} mean={}", ms(min), ms(mean))
            }
        }
    }

    /// Parses a line of text as an input.
    ///
    /// # Errors
    /// Fails if the line isn't a valid input. The error describes the expected syntax.
    pub fn parse(&self, line: &str) -> Result<Input, TextError> {
        let line = line.trim();
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        let rest = rest.trim();
        Ok(match word {
            "" => return Err(TextError::Empty),
            "kill" => Input::Crash(self.node(rest)?),
            "restart" => Input::Restart(self.node(rest)?),
            "pause" => Input::Pause(self.node(rest)?),
            "resume" => Input::Resume(self.node(rest)?),
            "wipe" => Input::Wipe(self.node(rest)?),
            "stall" => Input::Stall(self.node(rest)?),
            "unstall" => Input::Unstall(self.node(rest)?),
            "byzantine" => self.parse_byzantine_fault(line, rest)?,
            "honest" => Input::Byzantine(self.node(rest)?, 0),
            "hold" => Input::Hold(true),
            "release" => Input::Hold(false),
            "usual-delays" => Input::ClearRules,
            "heal" if rest.is_empty() => Input::HealAll,
            "heal" => Input::Heal(number(line, rest, msg!("`heal` or `heal 2`"))?),
            "reseed" => Input::Reseed(number(line, rest, "`reseed 7`")?),
            "cut" | "cut-one-way" => Input::Cut {
                sides: rest.split('|').map(|side| self.set(side)).collect::<Result<_, _>>()?,
                one_way: word == "cut-one-way",
            },
            "ongoing" => {
                let (node, command) = rest.split_once(' ').unwrap_or((rest, ""));
                Input::Work { node: self.node(node)?, command: Self::parse_command(line, command.trim())? }
            }
            "set" => self.parse_set(line, rest)?,
            "skew" => self.parse_skew(line, rest)?,
            "slow" => Input::Rule(self.parse_rule(line, rest)?),
            "drop" => Input::Drop(self.parse_message(rest)?),
            "duplicate" => Input::Duplicate(self.parse_message(rest)?),
            "deliver" => Input::Deliver(self.parse_message(rest)?),
            "delay" => {
                let form = msg!("`delay n1>n2#5 10`, with the message and the delay in ms");
                let (message, by) = rest.split_once(' ').ok_or(TextError::Form(line.to_owned(), form))?;
                Input::Postpone(self.parse_message(message)?, ms(line, by, form)?)
            }
            name => {
                let node = self.node(name).map_err(|why| self.meant(name).unwrap_or(why))?;
                Input::Command { node, command: Self::parse_command(line, rest)? }
            }
        })
    }

    /// Returns a more helpful error for an unrecognised first word, or `None` if the word looks like a
    /// misspelt node name.
    fn meant(&self, word: &str) -> Option<TextError> {
        let nodes = self.nodes.iter().map(String::as_str);
        match nearest(word, nodes.chain(ACTIONS.iter().copied())) {
            None => Some(TextError::Neither(word.to_owned(), self.nodes.join(", "))),
            Some(name) => {
                let action = ACTIONS.iter().find(|action| **action == name)?;
                Some(TextError::NotAnAction(word.to_owned(), action))
            }
        }
    }

    fn parse_set(&self, line: &str, rest: &str) -> Result<Input, TextError> {
        let form = || TextError::Form(line.to_owned(), msg!("`set loss 2.5`, with a setting and its value"));
        let (key, value) = rest.split_once(' ').ok_or_else(form)?;
        let value = self.lab.param(key)?.parse(value)?;
        Ok(Input::Set { key: key.to_owned(), value })
    }

    fn parse_byzantine_fault(&self, line: &str, rest: &str) -> Result<Input, TextError> {
        let (node, way) = rest.split_once(' ').unwrap_or((rest, ""));
        let node = self.node(node)?;
        let place = self.lab.byzantine_faults().iter().position(|fault| fault.id == way.trim());
        place.map(|place| Input::Byzantine(node, place as u8 + 1)).ok_or_else(|| {
            let ways =
                self.lab.byzantine_faults().iter().map(|fault| fault.id).collect::<Vec<_>>().join(", ");
            let ways = if ways.is_empty() { t!("none").to_owned() } else { ways };
            TextError::ByzantineFault(line.to_owned(), ways)
        })
    }

    fn parse_skew(&self, line: &str, rest: &str) -> Result<Input, TextError> {
        let form = msg!("`skew n1 offset=5 drift=200`, in ms and ppm");
        let (node, pairs) = rest.split_once(' ').unwrap_or((rest, ""));
        let mut offset = 0;
        let mut drift = 0;
        for (key, value) in words(line, pairs.trim_start(), form)? {
            match key.as_str() {
                "offset" => {
                    let (sign, size) = value.strip_prefix('-').map_or((1, &*value), |size| (-1, size));
                    offset = sign * ms(line, size, form)? as i64;
                }
                "drift" => drift = number(line, &value, form)?,
                _ => return Err(TextError::Form(line.to_owned(), form)),
            }
        }
        Ok(Input::Skew { node: self.node(node)?, offset, drift })
    }

    fn parse_rule(&self, line: &str, rest: &str) -> Result<DelayRule, TextError> {
        let form = msg!(
            "`slow from=n1 to=n2,n3 kind=Ping min=10 max=20`, in ms; or, for other distributions, `mean=10`, \
             `min=10 shape=2` or `share=5 min=10 shape=2 mean=5`"
        );
        let pairs = words(line, rest, form)?;
        let get = |key| pairs.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str());
        let time = |key| get(key).map(|value| ms(line, value, form)).transpose();
        let set = |key| get(key).map_or_else(|| Ok(NodeSet::default()), |names| self.set(names));
        // `shape` and `share` have three decimal places, so they can be parsed like times.
        let shape = time("shape")?;
        let share = time("share")?;
        let delay = match (time("mean")?, time("min")?, time("max")?, shape, share) {
            (Some(mean), None, None, None, None) => DelayDistribution::Exponential { mean },
            (None, Some(min), Some(max), None, None) if min <= max => DelayDistribution::Uniform { min, max },
            (None, Some(min), None, Some(shape), None) => {
                DelayDistribution::Pareto { min, alpha_milli: shape as u32 }
            }
            (Some(mean), Some(min), None, Some(shape), Some(share)) => {
                DelayDistribution::Mixture { share_milli: share as u32, min, alpha_milli: shape as u32, mean }
            }
            _ => return Err(TextError::Form(line.to_owned(), form)),
        };
        let kind = get("kind").map(|kind| kind.replace('_', " "));
        Ok(DelayRule { from: set("from")?, to: set("to")?, kind, delay })
    }

    fn parse_command(line: &str, rest: &str) -> Result<CommandCall, TextError> {
        let form = msg!("`c1 write to=n3 key=x value=5`, with a node, its command and the arguments");
        let (name, pairs) = rest.split_once(' ').unwrap_or((rest, ""));
        if name.is_empty() {
            return Err(TextError::Form(line.to_owned(), form));
        }
        let args = words(line, pairs.trim_start(), form)?;
        Ok(CommandCall { name: name.to_owned(), args })
    }
}

/// Formats an argument's value, quoting it if it would otherwise be misread, as in `"two words"`. Inside
/// quotes, backslashes, quotes and newlines are escaped.
fn spelled(value: &str) -> String {
    if !value.is_empty() && !value.starts_with('"') && !value.contains(char::is_whitespace) {
        return value.to_owned();
    }
    format!("\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

/// Parses the `name=value` pairs of a line, with values in the format written by [`spelled`].
fn words(line: &str, mut rest: &str, form: &'static str) -> Result<Vec<(String, String)>, TextError> {
    let wrong = || TextError::Form(line.to_owned(), form);
    let mut pairs = Vec::new();
    while !rest.is_empty() {
        let (key, value) = rest.split_once('=').ok_or_else(wrong)?;
        let (value, after) = if let Some(quoted) = value.strip_prefix('"') {
            unquoted(quoted).ok_or_else(wrong)?
        } else {
            let (value, after) = value.split_at(value.find(char::is_whitespace).unwrap_or(value.len()));
            (value.to_owned(), after)
        };
        let apart = after.is_empty() || after.starts_with(char::is_whitespace);
        if !apart || key.contains(char::is_whitespace) {
            return Err(wrong());
        }
        pairs.push((key.to_owned(), value));
        rest = after.trim_start();
    }
    Ok(pairs)
}

/// Unescapes `text` up to its closing quote. Returns the value and the text after the quote.
fn unquoted(text: &str) -> Option<(String, &str)> {
    let mut value = String::new();
    let mut letters = text.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '"' => return Some((value, &text[at + 1..])),
            '\\' => value.push(match letters.next()?.1 {
                'n' => '\n',
                other => other,
            }),
            other => value.push(other),
        }
    }
    None
}

fn number<T: std::str::FromStr>(line: &str, text: &str, form: &'static str) -> Result<T, TextError> {
    text.parse().map_err(|_| TextError::Form(line.to_owned(), form))
}

/// Parses milliseconds with up to three decimal places into µs. The maximum is one day.
fn ms(line: &str, text: &str, form: &'static str) -> Result<Micros, TextError> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let wrong = || TextError::Form(line.to_owned(), form);
    if rest.len() > 3 {
        return Err(wrong());
    }
    let whole: Micros = number(line, whole, form)?;
    let rest: Micros = number(line, &format!("{rest:0<3}"), form)?;
    let time = whole.checked_mul(MS).and_then(|whole| whole.checked_add(rest));
    time.filter(|time| *time <= DELAY_MAX).ok_or_else(wrong)
}
