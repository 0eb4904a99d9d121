//! Reduces the words of a line to a few keywords, so that `commitIndex=5` and `Commit idx: 5` look the same.

use super::columns::{Node, SERVER_WORDS};
use netsplit_sim::SortedMap;

/// The normalised meaning of a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    Number(u64),
    /// A node, as an index into [`Words::nodes`].
    Node(usize),
    /// `->`.
    Arrow,
    /// `<-`.
    BackArrow,
    /// `>` or `<`.
    Compared,
    To,
    From,
    For,
    Is,
    /// A word indicating that something didn't happen, or had already happened.
    Not,
    /// Negates only the next word.
    No,
    Leader,
    Candidate,
    Follower,
    Become,
    Now,
    /// Means `Become` when `To` follows.
    Change,
    /// Signals a role change when it precedes `Follower`. Otherwise it refers to a message.
    Back,
    Elected,
    Election,
    Campaign,
    Down,
    Up,
    Start,
    Started,
    Restart,
    Crash,
    Disconnect,
    Connect,
    Timer,
    Read,
    State,
    Term,
    /// Marks the next `Term` or `Index` as belonging to something other than the node, such as an entry or a
    /// request.
    Foreign,
    /// Like `Foreign`, but also introduces the `prevLogIndex` of an `AppendEntries`.
    Previous,
    /// An ordinal suffix, as in `2th`.
    Ordinal,
    Update,
    Commit,
    Index,
    Entry,
    Apply,
    Command,
    Vote,
    Grant,
    Deny,
    Ask,
    Reply,
    Append,
    Snapshot,
    Other,
}

/// Filler words, which are ignored.
const FILLERS: &str = "a an the as at in i m my rf cur current new its id";

/// The lower-case words for each meaning. Unlisted words map to [`Word::Other`].
const MEANINGS: &[(Word, &str)] = &[
    (Word::To, "to into"),
    (Word::From, "from"),
    (Word::For, "for"),
    (Word::Is, "is"),
    (
        Word::Not,
        "another not cannot cant can only just wrong fail fails failed if never already abort ignore ignoring \
         false try trying check checking pre prevote would should skip wait waiting longer",
    ),
    (Word::No, "no"),
    (Word::Leader, "leader"),
    (Word::Candidate, "candidate candidator"),
    (Word::Follower, "follower"),
    (Word::Become, "become becomes became becoming be am"),
    (
        Word::Change,
        "convert converts converted converting turn turns turned turning switch switches switched \
         switching change changes changed changing transition transitions transitioned transitioning \
         promoted revert reverting",
    ),
    (Word::Back, "back return returns"),
    (Word::Elected, "elected win wins won"),
    (Word::Election, "election"),
    (Word::Campaign, "campaign campaigning"),
    (Word::Down, "down following"),
    (Word::Up, "up"),
    (Word::Start, "start starts starting begin begins"),
    (Word::Started, "started created init initialized make"),
    (
        Word::Restart,
        "restart restarts restarted restarting reboot rebooted boot booted booting startup recover \
         recovered recovering restore restored restoring",
    ),
    (Word::Crash, "crash crashes crashed crashing kill killed shutdown"),
    (Word::Disconnect, "disconnect disconnects disconnected disconnecting"),
    (Word::Connect, "connect connected reconnect reconnects reconnected reconnecting"),
    (Word::Read, "read load loaded"),
    (Word::State, "state role persist persister persisted"),
    (Word::Term, "term t"),
    (Word::Foreign, "log last args lower old stale included next match conflict"),
    (Word::Previous, "prev previous pli"),
    (Word::Now, "now"),
    (Word::Timer, "timer ticker timeout"),
    (Word::Ordinal, "th st nd rd"),
    (
        Word::Update,
        "update updates updated updating set sets setting advance advances advanced advancing move \
         moves moved raise raised increase increased",
    ),
    (Word::Commit, "commit commits committed committing comm ci cmi"),
    (Word::Index, "index idx ind slot"),
    (Word::Entry, "entry"),
    (Word::Apply, "apply applies applied applying"),
    (Word::Command, "command cmd op value"),
    (Word::Vote, "vote votes voted voting rv"),
    (Word::Grant, "grant grants granted granting give gives given giving gave"),
    (Word::Deny, "deny denies denied denying reject rejects rejected rejecting refuse refused refusing"),
    (Word::Ask, "ask asks asking request requests requesting"),
    (Word::Reply, "reply replies response ack"),
    (Word::Append, "append ae heartbeat hb entries"),
    (Word::Snapshot, "snapshot"),
];

/// Maps words to meanings. Words are packed into integers, which are several times faster to look up than
/// strings.
struct Dictionary(SortedMap<u128, Option<Word>>);

impl Default for Dictionary {
    fn default() -> Self {
        let meanings =
            MEANINGS.iter().map(|(meaning, words)| (Some(*meaning), *words)).chain([(None, FILLERS)]);
        Dictionary(
            meanings
                .flat_map(|(meaning, words)| words.split(' ').map(move |word| (packed(word), meaning)))
                .collect(),
        )
    }
}

impl Dictionary {
    /// Returns the meaning of a word, or `None` for a filler.
    fn meaning(&self, word: &str) -> Option<Word> {
        self.0.get(&packed(word)).copied().unwrap_or(Some(Word::Other))
    }
}

/// Packs the last 16 bytes of a word into an integer.
fn packed(word: &str) -> u128 {
    word.bytes().fold(0, |packed, byte| packed << 8 | u128::from(byte))
}

/// How many bytes of a line are examined. Anything further is usually a dump of a whole log.
const LENGTH_MAX: usize = 300;
/// The largest number after `S` that is still treated as a server.
const SERVER_MAX: u64 = 99;

/// The keywords of one line.
#[derive(Default)]
pub struct Words<'a> {
    /// The original text of the line.
    pub text: &'a str,
    pub all: Vec<Word>,
    /// Where each word ends in `text`.
    ends: Vec<usize>,
    nodes: Vec<Node<'a>>,
    lower: String,
    dictionary: Dictionary,
}

impl<'a> Words<'a> {
    /// Parses a line, replacing the previous one. `is_node` recognises nodes that aren't named `S0`, `S1` and
    /// so on.
    pub fn read(&mut self, text: &'a str, is_node: impl Fn(&str) -> bool) {
        self.text = text;
        self.all.clear();
        self.ends.clear();
        self.nodes.clear();
        let text = crate::head(text, LENGTH_MAX);
        self.lower.clear();
        self.lower.push_str(text);
        self.lower.make_ascii_lowercase();
        let mut at = 0;
        while at < text.len() {
            let (word, end) = self.word_at(text, at, &is_node);
            self.all.extend(word);
            self.ends.resize(self.all.len(), end);
            at = end;
        }
    }

    /// The nodes that the line names, in order.
    pub fn nodes(&self) -> impl Iterator<Item = Node<'a>> {
        self.nodes.iter().copied()
    }

    /// The text that follows the word at `place`.
    pub fn text_after(&self, place: usize) -> &'a str {
        &self.text[self.ends[place]..]
    }

    /// Returns whether the word at `place` ends with `word`, which must be in lower case.
    pub fn word_ends_with(&self, place: usize, word: &str) -> bool {
        self.lower.as_bytes()[..self.ends[place]].ends_with(word.as_bytes())
    }

    fn word_at(&mut self, text: &'a str, at: usize, is_node: impl Fn(&str) -> bool) -> (Option<Word>, usize) {
        let bytes = text.as_bytes();
        let until = |from: usize, goes_on: fn(&u8) -> bool| {
            from + bytes[from..].iter().take_while(|byte| goes_on(byte)).count()
        };
        match bytes[at..] {
            [b'-' | b'=', b'>', ..] => (Some(Word::Arrow), at + 2),
            [b'<', b'-', ..] => (Some(Word::BackArrow), at + 2),
            [b'<' | b'>', ..] => (Some(Word::Compared), at + 1),
            // Don't mistake the `t` of `can't` for a term.
            [b'\'', b't', ..] => (Some(Word::Not), at + 2),
            [b'0'..=b'9', ..] => {
                let end = until(at, u8::is_ascii_digit);
                (Some(text[at..end].parse().map_or(Word::Other, Word::Number)), end)
            }
            [first, ..] if first.is_ascii_alphabetic() => {
                let whole = until(at, |byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-'));
                let name = text[at..whole].trim_end_matches('-');
                let end = camel_case_end(bytes, at);
                let word = &self.lower[at..end];
                let digits = end + usize::from(word.len() > 1 && matches!(bytes.get(end), Some(b' ' | b'[')));
                let number_end = until(digits, u8::is_ascii_digit);
                let server = || text[digits..number_end].parse().ok().filter(|number| *number <= SERVER_MAX);
                let (node, end) = if is_node(name) {
                    (Node::Named(name), at + name.len())
                } else if let Some(number) = server().filter(|_| word != "n" && SERVER_WORDS.contains(&word))
                {
                    (Node::Server(number), number_end)
                } else if word == "leader" && self.lower[end..].trim_start_matches('_').starts_with("commit")
                {
                    // A field of AppendEntries, not this node's own commit index.
                    return (Some(Word::Other), whole);
                } else {
                    return (self.dictionary.meaning(word), end);
                };
                self.nodes.push(node);
                (Some(Word::Node(self.nodes.len() - 1)), end)
            }
            _ => (None, at + 1),
        }
    }
}

/// Returns the end of the word that starts at `at`, splitting on case as in `commitIndex`, `AERpc` or
/// `LEADER`.
fn camel_case_end(bytes: &[u8], at: usize) -> usize {
    let capitals = bytes[at..].iter().take_while(|byte| byte.is_ascii_uppercase()).count();
    let small = bytes[at + capitals..].iter().take_while(|byte| byte.is_ascii_lowercase()).count();
    if capitals > 1 && small > 0 { at + capitals - 1 } else { at + capitals + small }
}
