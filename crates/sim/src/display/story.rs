//! The story of a run: one sentence per significant event, stored as a template and its arguments.

use super::value::Value;
use crate::ids::{NodeId, names_in_words};
use netsplit_text::{Label, tr};
use serde::Serialize;

/// A sentence template with placeholders `{0}`, `{1}` and so on.
#[derive(Debug)]
pub struct StoryTemplate {
    /// A stable id made of the protocol's name and a word, e.g. `world.crashed`.
    pub id: &'static str,
    /// The sentence in English, written for a learner.
    pub text: &'static str,
    /// The milestone that this sentence marks, if any, e.g. `leader elected`.
    pub milestone: Option<Label>,
}

/// A template with `N` placeholders, created by `story!`. Passing the wrong number of values is a compile
/// error.
#[derive(Debug)]
pub struct ArityCheckedTemplate<const N: usize>(pub StoryTemplate);

impl<const N: usize> ArityCheckedTemplate<N> {
    /// Builds a line of the story from this template and `args`.
    pub fn fill_placeholders(&'static self, args: [Value; N]) -> StoryLine {
        StoryLine::new(&self.0, args.into())
    }
}

/// Returns the number of placeholders in `text`, defined as the highest index plus one. The result is at most
/// ten.
pub const fn placeholder_count(text: &str) -> usize {
    let bytes = text.as_bytes();
    let mut place = 0;
    let mut count = 0;
    while place + 2 < bytes.len() {
        if bytes[place] == b'{' {
            assert!(bytes[place + 1].is_ascii_digit() && bytes[place + 2] == b'}', "a hole has one digit");
            let number = (bytes[place + 1] - b'0') as usize;
            if number >= count {
                count = number + 1;
            }
        }
        place += 1;
    }
    count
}

/// Declares a protocol's story templates, each as `NAME "id" "text";`. Append `=> "milestone"` to mark a
/// milestone, or `=> "milestone" => "newer wording"` to mark one and reword it. If the first line is
/// `all NAME;`, a list of all the templates is declared too.
#[macro_export]
macro_rules! story {
    (all $all:ident; $($name:ident $id:literal $text:literal $(=> $milestone:literal $(=> $wording:literal)?)?;)*) => {
        $crate::story! { $($name $id $text $(=> $milestone $(=> $wording)?)?;)* }
        /// All of this story's templates.
        pub static $all: &[&$crate::StoryTemplate] = &[$(&$name.0),*];
    };
    ($($name:ident $id:literal $text:literal $(=> $milestone:literal $(=> $wording:literal)?)?;)*) => {
        $(
            #[doc = $text]
            pub static $name: $crate::ArityCheckedTemplate<{ $crate::placeholder_count($text) }> =
                $crate::ArityCheckedTemplate($crate::StoryTemplate {
                    id: $id,
                    text: $text,
                    milestone: $crate::story!(@milestone $($milestone $(=> $wording)?)?),
                });
        )*
    };
    (@milestone) => { None };
    (@milestone $($label:tt)+) => { Some($crate::label!($($label)+)) };
}

/// Builds a [`StoryLine`] from a template and the values for all its placeholders: `sentence!(LOST, node,
/// index)`.
#[macro_export]
macro_rules! sentence {
    ($template:expr $(, $value:expr)* $(,)?) => {
        $template.fill_placeholders([$($crate::Value::from($value)),*])
    };
}

/// Adds a sentence to the story from inside a handler: `narrate!(cx, VOTES, candidate, term)`. The current
/// node fills `{0}`, and the values fill the remaining placeholders in order. To supply `{0}` too, use a
/// semicolon: `narrate!(cx, REFUSED; from, cx.me)`. The values are only evaluated if the story is being
/// recorded.
#[macro_export]
macro_rules! narrate {
    ($cx:expr, $sentence:expr; $($value:expr),* $(,)?) => {
        if $cx.is_story_recorded() {
            let line = $crate::sentence!($sentence $(, $value)*);
            $cx.narrate(line);
        }
    };
    ($cx:expr, $sentence:expr $(, $value:expr)* $(,)?) => {
        $crate::narrate!($cx, $sentence; $cx.me $(, $value)*)
    };
}

/// A sentence of the story.
#[derive(Clone, Debug, Serialize)]
pub struct StoryLine {
    pub id: &'static str,
    #[serde(skip)]
    pub text: &'static str,
    /// The milestone that this line marks, if any.
    pub milestone: Option<Label>,
    /// The values for the template's placeholders.
    pub args: Vec<Value>,
    /// One bit for each placeholder that holds a node with a given name.
    #[serde(skip)]
    proper_names: u16,
}

/// A piece of a sentence, for rendering. Node names are shown in bold and values in italics. Ordinary words
/// can have definitions attached.
#[derive(Clone, Debug, PartialEq)]
pub enum SentencePart {
    /// Literal text from the template.
    Words(&'static str),
    /// A node's name.
    Node(String),
    /// Any other argument.
    Value(String),
}

/// A sentence without a template, which can't be translated.
impl From<String> for StoryLine {
    fn from(sentence: String) -> Self {
        StoryLine { id: "plain", text: "{0}", milestone: None, args: vec![sentence.into()], proper_names: 0 }
    }
}

impl From<&str> for StoryLine {
    fn from(sentence: &str) -> Self {
        sentence.to_owned().into()
    }
}

impl StoryLine {
    pub fn new(template: &'static StoryTemplate, args: Vec<Value>) -> Self {
        let is_named = |value: &Value| value.as_node().is_some_and(|node| node.given_name().is_some());
        let proper_names =
            args.iter().rev().fold(0, |bits: u16, value| bits << 1 | u16::from(is_named(value)));
        StoryLine { id: template.id, text: template.text, milestone: template.milestone, args, proper_names }
    }

    /// Whether `id` matches this line's template or its milestone.
    pub fn has_id_or_milestone(&self, id: &str) -> bool {
        self.id == id || self.milestone.is_some_and(|milestone| milestone.id() == id)
    }

    /// Translates the sentence and splits it into parts, looking up nodes in `names`.
    pub fn sentence_parts(&self, names: &[String]) -> Vec<SentencePart> {
        let mut spans = Vec::new();
        let mut rest = tr(self.text);
        while let Some((words, tail)) = rest.split_once('{') {
            let Some((hole, after)) = tail.split_once('}') else { break };
            let index = hole.parse::<usize>().ok();
            let is_proper = index.is_some_and(|index| index < 16 && self.proper_names >> index & 1 == 1);
            let words = if is_proper { without_article(words, after) } else { words };
            if !words.is_empty() {
                spans.push(SentencePart::Words(words));
            }
            match index.and_then(|index| self.args.get(index)) {
                Some(node @ Value::Node(_)) => spans.push(SentencePart::Node(node.display_text(names))),
                Some(Value::Time(time)) => {
                    spans.push(SentencePart::Value(crate::ids::FormattedRoundedMs(*time).to_string()));
                }
                Some(value) => spans.push(SentencePart::Value(in_words(value, names))),
                None => spans.push(SentencePart::Words("…")),
            }
            rest = after;
        }
        if !rest.is_empty() {
            spans.push(SentencePart::Words(rest));
        }
        spans
    }

    /// Returns the nodes that the sentence names on their own, rather than as members of a set.
    pub fn named_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.args.iter().enumerate().filter_map(|(place, value)| match value {
            Value::Node(node) if self.text.contains(&format!("{{{place}}}")) => Some(*node),
            _ => None,
        })
    }

    /// The sentence as plain text.
    pub fn plain_text(&self, names: &[String]) -> String {
        let words = |span: SentencePart| match span {
            SentencePart::Words(text) => text.to_owned(),
            SentencePart::Node(text) | SentencePart::Value(text) => text,
        };
        self.sentence_parts(names).into_iter().map(words).collect()
    }
}

/// Takes the article from the words `before` a given name, unless it belongs to a noun `after` the name.
fn without_article<'a>(before: &'a str, after: &str) -> &'a str {
    let has_noun = [" service", " server"].iter().any(|noun| after.starts_with(noun));
    let bare = before.strip_suffix("The ").or_else(|| before.strip_suffix("the "));
    bare.filter(|bare| !has_noun && !bare.ends_with(char::is_alphabetic)).unwrap_or(before)
}

/// Writes sets of nodes as a sentence needs them, and any other value as the inspector does.
fn in_words(value: &Value, names: &[String]) -> String {
    let Value::List(items) = value else { return value.display_text(names) };
    let texts = || items.iter().map(|item| in_words(item, names)).collect::<Vec<_>>();
    match items.first() {
        Some(Value::Node(_)) => names_in_words(&texts()),
        Some(Value::List(_)) => texts().join("; "),
        _ => value.display_text(names),
    }
}
