//! The story: one plain sentence per event that matters, as a template and its arguments.

use super::value::Value;
use netsplit_text::{Label, tr};
use serde::Serialize;

/// A sentence with holes `{0}`, `{1}`…, known by its id.
#[derive(Debug)]
pub struct StoryTemplate {
    /// Stable id, the protocol and a word: `world.crashed`.
    pub id: &'static str,
    /// The sentence in English, written for a learner.
    pub text: &'static str,
    /// The milestone that this sentence marks, if any: `leader elected`.
    pub milestone: Option<Label>,
}

/// A template with `N` holes, made by `story!`: a sentence with too few or too many values does not compile.
#[derive(Debug)]
pub struct ArityCheckedTemplate<const N: usize>(pub StoryTemplate);

impl<const N: usize> ArityCheckedTemplate<N> {
    /// The sentence with its holes filled.
    pub fn fill_placeholders(&'static self, args: [Value; N]) -> StoryLine {
        StoryLine::new(&self.0, args.into())
    }
}

/// How many holes a sentence has: `{0}`, `{1}`… up to the highest number in it, at most ten.
pub const fn placeholder_count(text: &str) -> usize {
    let bytes = text.as_bytes();
    let (mut place, mut count) = (0, 0);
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

/// Declares the sentences of a protocol's story: `NAME "id" "text";`, with `=> "milestone"` when it marks one, or
/// `=> "milestone" => "newer wording"`. A first line `all NAME;` names the list of them.
#[macro_export]
macro_rules! story {
    (all $all:ident; $($name:ident $id:literal $text:literal $(=> $milestone:literal $(=> $wording:literal)?)?;)*) => {
        $crate::story! { $($name $id $text $(=> $milestone $(=> $wording)?)?;)* }
        /// Every sentence of the story.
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

/// Tells the story a sentence, from inside a handler: `narrate!(cx, VOTES, candidate, term)`. The node itself fills the hole
/// `{0}`, the values the others in order. Where another comes first, all are given: `narrate!(cx, REFUSED; from, cx.me)`.
/// Nothing is put together when nobody listens.
#[macro_export]
macro_rules! narrate {
    ($cx:expr, $sentence:expr; $($value:expr),* $(,)?) => {
        if $cx.is_story_recorded() {
            let line = $sentence.fill_placeholders([$($crate::Value::from($value)),*]);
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
    /// The template's id.
    pub id: &'static str,
    /// The template's text.
    #[serde(skip)]
    pub text: &'static str,
    /// The milestone that it marks.
    pub milestone: Option<Label>,
    /// What fills the holes.
    pub args: Vec<Value>,
}

/// A piece of a sentence, for whoever sets it: nodes are bold, values italic, words may have a definition.
#[derive(Clone, Debug, PartialEq)]
pub enum SentencePart {
    /// The template's own words.
    Words(&'static str),
    /// A node's name.
    Node(String),
    /// Any other argument.
    Value(String),
}

impl StoryLine {
    /// A sentence from its template.
    pub fn new(template: &'static StoryTemplate, args: Vec<Value>) -> Self {
        StoryLine { id: template.id, text: template.text, milestone: template.milestone, args }
    }

    /// Whether it marks the milestone of this id, or is the sentence of this id.
    pub fn has_id_or_milestone(&self, id: &str) -> bool {
        self.id == id || self.milestone.is_some_and(|milestone| milestone.id() == id)
    }

    /// The sentence in pieces, in the reader's language, nodes under their `names`.
    pub fn sentence_parts(&self, names: &[String]) -> Vec<SentencePart> {
        let mut spans = Vec::new();
        let mut rest = tr(self.text);
        while let Some((words, tail)) = rest.split_once('{') {
            let Some((hole, after)) = tail.split_once('}') else { break };
            if !words.is_empty() {
                spans.push(SentencePart::Words(words));
            }
            match hole.parse::<usize>().ok().and_then(|index| self.args.get(index)) {
                Some(node @ Value::Node(_)) => spans.push(SentencePart::Node(node.display_text(names))),
                Some(Value::Time(time)) => {
                    spans.push(SentencePart::Value(super::ids::FormattedRoundedMs(*time).to_string()));
                }
                Some(value) => spans.push(SentencePart::Value(value.display_text(names))),
                None => spans.push(SentencePart::Words("…")),
            }
            rest = after;
        }
        if !rest.is_empty() {
            spans.push(SentencePart::Words(rest));
        }
        spans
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
