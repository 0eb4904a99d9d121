//! A readable one-line text format for inputs, used in scenario files, transcripts and lessons.
//!
//! `kill n1` · `restart n1` · `pause n1` · `resume n1` · `wipe n1` · `stall n1` · `unstall n1` ·
//! `cut n1 n2 | n3 n4 n5` · `cut-one-way n1 | n2` · `isolate n1` ·
//! `heal` ·
//! `heal 2` · `skew n1 offset=5 drift=200` (ms, ppm) · `c1 write to=n3 key=x value=5` · `set loss 2.5` ·
//! `slow from=n1 to=n2,n3 kind=Ping min=10 max=20` (ms) · `usual-delays` · `drop n1>n2#5` ·
//! `duplicate n1>n2#5` ·
//! `delay n1>n2#5 10` (ms) · `deliver n1>n2#5` · `hold` · `release` · `timeout n1` ·
//! `byzantine n1 silent` (one of the lab's Byzantine faults) · `honest n1` · `reseed 7` ·
//! `ongoing c1 write key=x value=5` (a command that the lab gave by itself)

use super::nearest::nearest;
use crate::lab::Lab;
use netsplit_sim::{
    CommandCall, DELAY_MAX, DelayDistribution, DelayRule, Input, MS, MessageId, Micros, NodeId, NodeSet,
    SettingError, format_decimal, parse_arguments, quote_argument,
};
use netsplit_text::{msg, t, tr};

#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum TextError {
    #[error("{}", t!("this line is empty. Write an action, such as `kill n1`"))]
    Empty,
    #[error("{}", t!("there is no node called `{name}`. This run has {known}", name = .0, known = .1))]
    NoNode(String, String),
    #[error("{}", t!(
        "there is no node or site called `{name}`. Nodes: {nodes}. Sites: {sites}",
        name = .0,
        nodes = .1,
        sites = .2
    ))]
    NoNodeOrSite(String, String, String),
    #[error("{}", t!("a `given` line must come before anything else happens. Move it to the top"))]
    LateGiven,
    /// The first word looks like a misspelt action. The second field is the suggested spelling.
    #[error("{}", t!("`{name}` isn't an action. Try `{meant}`", name = .0, meant = .1))]
    NotAnAction(String, &'static str),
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
    #[error("{}", t!("`{line}` doesn't name a Byzantine fault of this lab. Available faults: {ways}", line = .0, ways = .1))]
    ByzantineFault(String, String),
    #[error("{}", t!("`{name}` is given twice. Give it only once", name = .0))]
    Twice(String),
    /// An action has an argument that would be ignored. The second field lists those that it takes.
    #[error("{}", t!("there is no argument called `{name}` here. Available arguments: {known}", name = .0, known = .1))]
    NoArgument(String, String),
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
    "isolate",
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
    "timeout",
    "byzantine",
    "honest",
    "reseed",
    "ongoing",
];

/// The actions that take nodes as arguments.
pub const NODE_ACTIONS: [&str; 14] = [
    "kill",
    "restart",
    "pause",
    "resume",
    "wipe",
    "stall",
    "unstall",
    "timeout",
    "byzantine",
    "honest",
    "skew",
    "cut",
    "cut-one-way",
    "isolate",
];

/// The arguments of `slow`.
pub const SLOW_ARGUMENTS: [&str; 8] = ["from", "to", "kind", "min", "max", "mean", "shape", "share"];

/// Returns the one of `known` that `word` stands for, which might have other capitals, or else `word` itself.
pub fn known_word<'w>(word: &'w str, known: impl IntoIterator<Item = &'w str>) -> &'w str {
    let similar = known.into_iter().filter(|known| known.eq_ignore_ascii_case(word));
    similar.min_by_key(|known| *known != word).unwrap_or(word)
}

/// Parses a setting as somebody has typed it, and returns its key and its raw value.
///
/// # Errors
/// Fails if the lab has no such setting or value.
pub fn parse_setting(lab: &Lab, key: &str, value: &str) -> Result<(&'static str, i64), SettingError> {
    let param = lab.param(known_word(key, lab.params().map(|param| param.key)))?;
    let value = param.parse(value).or_else(|why| param.parse(&value.to_lowercase()).map_err(|_| why))?;
    Ok((param.key, value))
}

/// Parses and formats inputs using the node names of a particular run.
pub struct InputFormat<'a> {
    pub lab: &'a Lab,
    /// The node names, indexed by id.
    pub nodes: &'a [String],
}

impl InputFormat<'_> {
    fn name(&self, node: NodeId) -> &str {
        self.nodes.get(node.index()).map_or("?", String::as_str)
    }

    fn node(&self, name: &str) -> Result<NodeId, TextError> {
        let index = self.nodes.iter().position(|node| node == name);
        index.map(NodeId::from).ok_or_else(|| TextError::NoNode(name.to_owned(), self.nodes.join(", ")))
    }

    fn node_set(&self, names: &str) -> Result<NodeSet, TextError> {
        names.split([' ', ',']).filter(|name| !name.is_empty()).map(|name| self.node(name)).collect()
    }

    fn names_of(&self, nodes: &NodeSet, separator: &str) -> String {
        nodes.iter().map(|node| self.name(node)).collect::<Vec<_>>().join(separator)
    }

    fn message(&self, name: &MessageId) -> String {
        let copy = if name.copy == 0 { String::new() } else { format!(".{}", name.copy) };
        format!("{}>{}#{}{copy}", self.name(name.from), self.name(name.to), name.nth)
    }

    fn parse_message(&self, text: &str) -> Result<MessageId, TextError> {
        let syntax = Syntax { line: text, form: msg!("`n1>n2#5` for the fifth message from n1 to n2") };
        let (from, rest) = syntax.split(text, '>')?;
        let (to, number) = syntax.split(rest, '#')?;
        let (nth, copy) = number.split_once('.').unwrap_or((number, "0"));
        Ok(MessageId {
            from: self.node(from)?,
            to: self.node(to)?,
            nth: syntax.number(nth)?,
            copy: syntax.number(copy)?,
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
            Input::Timeout(n) => node("timeout", n),
            Input::Cut { sides, one_way } => {
                let sides = sides.iter().map(|side| self.names_of(side, " ")).collect::<Vec<_>>().join(" | ");
                format!("{} {sides}", if *one_way { "cut-one-way" } else { "cut" })
            }
            Input::Heal(id) => format!("heal {id}"),
            Input::HealAll => "heal".to_owned(),
            Input::Skew { node, offset, drift } => {
                format!("skew {} offset={} drift={drift}", self.name(*node), format_decimal(*offset, 3))
            }
            Input::Command { node, command } => {
                let args: Vec<String> = command
                    .args
                    .iter()
                    .map(|(key, value)| format!(" {key}={}", quote_argument(value)))
                    .collect();
                format!("{} {}{}", self.name(*node), command.name, args.concat())
            }
            Input::Work { node, command } => {
                format!("ongoing {}", self.print(&Input::Command { node: *node, command: command.clone() }))
            }
            Input::Set { key, value } => match self.lab.param(key) {
                Ok(param) => format!("set {key} {}", param.format_plain(*value)),
                Err(_) => format!("set {key} {value}"),
            },
            Input::Rule(rule) => self.print_rule(rule),
            Input::ClearRules => "usual-delays".to_owned(),
            Input::Drop(m) => format!("drop {}", self.message(m)),
            Input::Duplicate(m) => format!("duplicate {}", self.message(m)),
            Input::Postpone(m, by) => format!("delay {} {}", self.message(m), format_decimal(*by as i64, 3)),
            Input::Deliver(m) => format!("deliver {}", self.message(m)),
            Input::Hold(true) => "hold".to_owned(),
            Input::Hold(false) => "release".to_owned(),
            Input::Byzantine(n, 0) => node("honest", n),
            Input::Byzantine(n, number) => {
                let fault = self.lab.byzantine_faults().get(usize::from(*number) - 1);
                format!("{} {}", node("byzantine", n), fault.map_or("?", |fault| fault.id))
            }
            Input::Reseed(seed) => format!("reseed {seed}"),
        }
    }

    fn print_rule(&self, rule: &DelayRule) -> String {
        let mut line = "slow".to_owned();
        for (word, set) in [("from", &rule.from), ("to", &rule.to)] {
            if !set.is_empty() {
                line += &format!(" {word}={}", self.names_of(set, ","));
            }
        }
        if let Some(kind) = &rule.kind {
            line += &format!(" kind={}", kind.replace(' ', "_"));
        }
        let ms = |time: Micros| format_decimal(time as i64, 3);
        let ratio = |milli: u32| format_decimal(milli.into(), 3);
        line + &match rule.delay {
            DelayDistribution::Uniform { min, max } => format!(" min={} max={}", ms(min), ms(max)),
            DelayDistribution::Exponential { mean } => format!(" mean={}", ms(mean)),
            DelayDistribution::Pareto { min, alpha_milli } => {
                format!(" min={} shape={}", ms(min), ratio(alpha_milli))
            }
            DelayDistribution::Mixture { share_milli, min, alpha_milli, mean } => {
                let share = ratio(share_milli);
                format!(" share={share} min={} shape={} mean={}", ms(min), ratio(alpha_milli), ms(mean))
            }
        }
    }

    /// Parses a line of text as an input.
    ///
    /// # Errors
    /// Fails if the line isn't a valid input. The error describes the expected syntax.
    pub fn parse(&self, line: &str) -> Result<Input, TextError> {
        let line = line.trim();
        let (word, rest) = first_word(line);
        let rest = rest.trim();
        Ok(match word {
            "" => return Err(TextError::Empty),
            "given" => return Err(TextError::LateGiven),
            "kill" => Input::Crash(self.node(rest)?),
            "restart" => Input::Restart(self.node(rest)?),
            "pause" => Input::Pause(self.node(rest)?),
            "resume" => Input::Resume(self.node(rest)?),
            "wipe" => Input::Wipe(self.node(rest)?),
            "stall" => Input::Stall(self.node(rest)?),
            "unstall" => Input::Unstall(self.node(rest)?),
            "timeout" => Input::Timeout(self.node(rest)?),
            "byzantine" => self.parse_byzantine_fault(line, rest)?,
            "honest" => Input::Byzantine(self.node(rest)?, 0),
            "hold" | "release" | "usual-delays" if !rest.is_empty() => {
                return Err(Syntax { line, form: msg!("nothing after the first word") }.error());
            }
            "hold" => Input::Hold(true),
            "release" => Input::Hold(false),
            "usual-delays" => Input::ClearRules,
            "heal" if rest.is_empty() => Input::HealAll,
            "heal" => Input::Heal(Syntax { line, form: msg!("`heal` or `heal 2`") }.number(rest)?),
            "reseed" => Input::Reseed(Syntax { line, form: "`reseed 7`" }.number(rest)?),
            "cut" | "cut-one-way" => Input::Cut {
                sides: rest.split('|').map(|side| self.node_set(side)).collect::<Result<_, _>>()?,
                one_way: word == "cut-one-way",
            },
            "isolate" => {
                let alone = self.node_set(rest)?;
                let others =
                    (0..self.nodes.len()).map(NodeId::from).filter(|node| !alone.contains(*node)).collect();
                Input::Cut { sides: vec![alone, others], one_way: false }
            }
            "ongoing" => {
                let (node, command) = first_word(rest);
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
                let syntax = Syntax { line, form };
                let (message, delay) = syntax.split(rest, ' ')?;
                Input::Postpone(self.parse_message(message)?, syntax.ms(delay)?)
            }
            name => {
                let node = self.node(name).map_err(|why| self.unknown_action(name).unwrap_or(why))?;
                Input::Command { node, command: Self::parse_command(line, rest)? }
            }
        })
    }

    /// Returns a more helpful error for an unrecognised first word, or `None` if the word looks like a
    /// misspelt node name.
    fn unknown_action(&self, word: &str) -> Option<TextError> {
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
        let syntax = Syntax { line, form: msg!("`set loss 2.5`, with a setting and its value") };
        let (key, value) = syntax.split(rest, ' ')?;
        let (key, value) = parse_setting(self.lab, key, value)?;
        Ok(Input::Set { key: key.to_owned(), value })
    }

    fn parse_byzantine_fault(&self, line: &str, rest: &str) -> Result<Input, TextError> {
        let (node, id) = first_word(rest);
        let node = self.node(node)?;
        let ids: Vec<_> = self.lab.byzantine_faults().iter().map(|fault| fault.id).collect();
        if let Some(index) = ids.iter().position(|other| other.eq_ignore_ascii_case(id.trim())) {
            return Ok(Input::Byzantine(node, index as u8 + 1));
        }
        let available = if ids.is_empty() { t!("none").to_owned() } else { ids.join(", ") };
        Err(TextError::ByzantineFault(line.to_owned(), available))
    }

    fn parse_skew(&self, line: &str, rest: &str) -> Result<Input, TextError> {
        let syntax = Syntax { line, form: msg!("`skew n1 offset=5 drift=200`, in ms and ppm") };
        let (node, pairs) = first_word(rest);
        let mut offset = 0;
        let mut drift = 0;
        for (key, value) in syntax.pairs(pairs.trim_start())? {
            match key.to_lowercase().as_str() {
                "offset" => {
                    let (sign, size) = value.strip_prefix('-').map_or((1, &*value), |size| (-1, size));
                    offset = sign * syntax.ms(size)? as i64;
                }
                "drift" => drift = syntax.number(&value)?,
                _ => return Err(syntax.error()),
            }
        }
        Ok(Input::Skew { node: self.node(node)?, offset, drift })
    }

    fn parse_rule(&self, line: &str, rest: &str) -> Result<DelayRule, TextError> {
        let form = msg!(
            "`slow from=n1 to=n2,n3 kind=Ping min=10 max=20`, in ms; or, for other distributions, `mean=10`, \
             `min=10 shape=2` or `share=5 min=10 shape=2 mean=5`"
        );
        let syntax = Syntax { line, form };
        let pairs = syntax.pairs(rest)?;
        if let Some((key, _)) = pairs.iter().find(|(key, _)| !SLOW_ARGUMENTS.contains(&key.as_str())) {
            return Err(TextError::NoArgument(key.clone(), SLOW_ARGUMENTS.join(", ")));
        }
        let get = |key| pairs.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str());
        let time = |key| get(key).map(|value| syntax.ms(value)).transpose();
        let nodes = |key| get(key).map_or_else(|| Ok(NodeSet::default()), |names| self.node_set(names));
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
            _ => return Err(syntax.error()),
        };
        let kind = get("kind").map(|kind| kind.replace('_', " "));
        Ok(DelayRule { from: nodes("from")?, to: nodes("to")?, kind, delay })
    }

    fn parse_command(line: &str, rest: &str) -> Result<CommandCall, TextError> {
        let form = msg!("`c1 write to=n3 key=x value=5`, with a node, its command and the arguments");
        let syntax = Syntax { line, form };
        let (name, pairs) = first_word(rest);
        if name.is_empty() {
            return Err(syntax.error());
        }
        Ok(CommandCall { name: name.to_owned(), args: syntax.pairs(pairs.trim_start())? })
    }
}

fn first_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

/// Parses parts of `line`. Every error says that `form` was expected.
struct Syntax<'a> {
    line: &'a str,
    form: &'static str,
}

impl Syntax<'_> {
    fn error(&self) -> TextError {
        TextError::Form(self.line.to_owned(), self.form)
    }

    fn split<'t>(&self, text: &'t str, separator: char) -> Result<(&'t str, &'t str), TextError> {
        text.split_once(separator).ok_or_else(|| self.error())
    }

    fn number<T: std::str::FromStr>(&self, text: &str) -> Result<T, TextError> {
        text.parse().map_err(|_| self.error())
    }

    /// Parses milliseconds with up to three decimal places into µs. The maximum is one day.
    fn ms(&self, text: &str) -> Result<Micros, TextError> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        if fraction.len() > 3 {
            return Err(self.error());
        }
        let whole: Micros = self.number(whole)?;
        let fraction: Micros = self.number(&format!("{fraction:0<3}"))?;
        let time = whole.saturating_mul(MS).saturating_add(fraction);
        if time <= DELAY_MAX { Ok(time) } else { Err(self.error()) }
    }

    fn pairs(&self, text: &str) -> Result<Vec<(String, String)>, TextError> {
        let pairs = parse_arguments(text).ok_or_else(|| self.error())?;
        for (place, (key, _)) in pairs.iter().enumerate() {
            if pairs[..place].iter().any(|(earlier, _)| earlier == key) {
                return Err(TextError::Twice(key.clone()));
            }
        }
        Ok(pairs)
    }
}
