//! The line format that `docs/own-runs.md` describes: `TIME TOPIC NODE MESSAGE`, with fixed wordings for Raft.

use super::facts::{Fact, Fault, Message, Order, Role};
use super::runner::{self, RunnerLine};
use super::{Line, first_word, is_number, merge, time};
use crate::{FilePart, Progress, numbered};
use std::borrow::Cow;

/// The length of the longest wording, in words.
const WORDS_MAX: usize = 7;
/// The maximum number of sides in a partition. Its size grows with the square of this number.
const SIDES_MAX: usize = 16;

/// Returns `None` if the text is in another format.
pub async fn read<'a>(text: &'a str, files: &[FilePart], progress: &Progress) -> Option<Vec<Line<'a>>> {
    let mut lines = Vec::new();
    for (number, text) in numbered(text).filter(|(_, text)| !text.trim().is_empty()) {
        progress.reach(number, 0..30).await;
        let (mut line, rest) = with_time_and_topic(Line::new(number, text, files));
        let (word, message) = first_word(rest);
        if is_node(bare(word)) {
            line.node = Some(bare(word).into());
            line.facts = facts(message, None);
            lines.push(line);
        } else {
            lines.push(without_node(line));
        }
    }
    if !is_course_log(&lines) {
        return None;
    }
    merge::place_on_axis(&mut lines);
    Some(lines)
}

/// A few lines of any log can happen to fit the layout, so most lines must fit unless one is unmistakable.
fn is_course_log(lines: &[Line]) -> bool {
    let named = lines.iter().filter(|line| line.node.is_some()).count();
    let unread = lines.iter().filter(|line| line.is_unread).count();
    let is_only_runner =
        unread == 0 && lines.iter().any(|line| line.runner.is_some_and(RunnerLine::is_boundary));
    let mut facts = lines.iter().flat_map(|line| &line.facts);
    named > unread || is_only_runner || facts.any(|fact| matches!(fact, Fact::Became { term: Some(_), .. }))
}

/// Reads the two optional columns, and also returns the text after them.
fn with_time_and_topic(mut line: Line<'_>) -> (Line<'_>, &str) {
    let mut rest = line.text;
    if let Some((time, after)) = time::at_start(rest) {
        line.time = Some(time);
        rest = after;
    }
    let (word, after) = first_word(rest);
    if is_topic(bare(word)) {
        line.topic = bare(word);
        rest = after;
    }
    (line, rest)
}

/// Reads a line that names no node. It comes from the tester, or else it stays unread.
pub fn without_node(line: Line<'_>) -> Line<'_> {
    let (mut line, rest) = with_time_and_topic(line);
    line.runner = runner::read(line.text);
    let rest = if line.runner == Some(RunnerLine::Message) { first_word(rest).1 } else { rest };
    line.facts.extend(order(rest).map(Fact::Order));
    if line.facts.is_empty() {
        line.is_unread = line.runner.is_none();
        line.topic = "";
    }
    line
}

fn bare(word: &str) -> &str {
    word.trim_matches(['[', ']', '(', ')', ':', ',', '.'])
}

/// Returns whether a word looks like `VOTE` or `LOG1`.
fn is_topic(word: &str) -> bool {
    let letters = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
    letters.len() > 1 && letters.bytes().all(|byte| byte.is_ascii_uppercase())
}

pub fn is_node(word: &str) -> bool {
    word.strip_prefix(['S', 'n']).is_some_and(is_number) || is_client(word)
}

pub fn is_client(word: &str) -> bool {
    word.strip_prefix('C').is_some_and(is_number)
}

/// Returns the name of a node's lane. A bare number becomes a server, so that `2` and `S2` are the same node.
pub fn node_name(word: &str) -> Cow<'_, str> {
    if is_number(word) { format!("S{word}").into() } else { word.into() }
}

/// Returns what a node's message says. `term_column` is the term that the line gives elsewhere, if any.
pub fn facts(message: &str, term_column: Option<u64>) -> Vec<Fact<'_>> {
    let words: Vec<&str> = message.split_ascii_whitespace().take(WORDS_MAX).map(bare).collect();
    let facts = [term_column.map(Fact::Term), arrow(message), statement(message, &words, term_column)];
    facts.into_iter().flatten().collect()
}

fn arrow(message: &str) -> Option<Fact<'_>> {
    let (sign, rest) = first_word(message);
    let (peer, text) = first_word(rest);
    let message = Message { text: text.trim_end(), term: None };
    match sign {
        "->" => Some(Fact::Sent { to: node_name(bare(peer)), message }),
        "<-" => Some(Fact::Received { from: node_name(bare(peer)), message }),
        _ => None,
    }
}

fn statement<'a>(message: &'a str, words: &[&'a str], term_column: Option<u64>) -> Option<Fact<'a>> {
    let number = |word: &str| word.parse::<u64>().ok();
    Some(match words {
        ["became", role] => Fact::Became { role: Role::parse(role)?, term: term_column },
        ["became", role, rest @ ..] => Fact::Became { role: Role::parse(role)?, term: term(rest) },
        ["voted", "for", name] => Fact::Voted { candidate: node_name(name), term: term_column? },
        ["voted", "for", name, rest @ ..] => Fact::Voted { candidate: node_name(name), term: term(rest)? },
        ["<-", _, "vote", "granted", rest @ ..] => Fact::GotVote { term: term(rest)? },
        ["new", "command", ..] => {
            let (_, rest) = message.rsplit_once(" at index ")?;
            Fact::NewCommand { index: number(bare(first_word(rest).0))? }
        }
        ["lastLogIndex", before, "->", now, ..] => {
            Fact::LastIndex { before: number(before)?, now: number(now)? }
        }
        ["commitIndex", before, "->", now, ..] => {
            Fact::CommitIndex { before: number(before)?, now: number(now)? }
        }
        ["applied", index, ..] => {
            let (_, command) = message.split_once(" command=")?;
            Fact::Applied { index: number(index.strip_prefix("index=")?)?, command: command.trim() }
        }
        ["crashed"] => Fact::Fault(Fault::Crash),
        ["restarted"] => Fact::Fault(Fault::Restart),
        ["disconnected"] => Fact::Fault(Fault::Disconnect),
        ["reconnected"] => Fact::Fault(Fault::Reconnect),
        _ if runner::is_panic(message) => Fact::Fatal { reason: message },
        _ if is_about_term_zero(message) => Fact::TermZero,
        _ => return None,
    })
}

/// Whether a message gives 0 as the server's own term, and not as that of a log entry or of another node.
fn is_about_term_zero(message: &str) -> bool {
    if !message.contains('0') {
        return false;
    }
    let message = message.to_ascii_lowercase();
    let words: Vec<&str> =
        message.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let mut terms = words.iter().enumerate().filter_map(|(place, word)| match *word {
        "term" | "currentterm" => words.get(place + 1).copied(),
        _ => word.strip_prefix('t').filter(|number| is_number(number)),
    });
    let is_of_other = |word: &&str| {
        matches!(*word, "last" | "prev" | "previous" | "entry" | "index")
            || word.strip_prefix(['s', 'n']).is_some_and(is_number)
    };
    terms.next() == Some("0") && terms.all(|term| term == "0") && !words.iter().any(is_of_other)
}

/// Parses `T3`, `term 3` or `term=3` at the start of `words`.
fn term(words: &[&str]) -> Option<u64> {
    match words {
        ["in" | "at" | "for", rest @ ..] => term(rest),
        ["term", number, ..] => number.parse().ok(),
        [word, ..] => word.strip_prefix('T').or(word.strip_prefix("term="))?.parse().ok(),
        [] => None,
    }
}

fn order(text: &str) -> Option<Order<'_>> {
    let (verb, rest) = first_word(text.trim_end());
    let fault = match verb {
        "crash" => Fault::Crash,
        "restart" => Fault::Restart,
        "disconnect" => Fault::Disconnect,
        "reconnect" => Fault::Reconnect,
        "heal" if rest.is_empty() => return Some(Order::AllBut(Fault::Reconnect, Vec::new())),
        "partition" => {
            let sides: Vec<_> = rest.split_terminator(']').map(servers).collect::<Option<_>>()?;
            return (2..=SIDES_MAX).contains(&sides.len()).then_some(Order::Partition(sides));
        }
        _ => return None,
    };
    Some(match rest.strip_prefix("all but ") {
        Some(spared) => Order::AllBut(fault, servers(spared)?),
        None if rest == "all" => Order::AllBut(fault, Vec::new()),
        None => Order::Only(fault, servers(rest)?),
    })
}

/// Parses a list that has nothing but servers in it.
fn servers(list: &str) -> Option<Vec<Cow<'_, str>>> {
    let names: Vec<_> =
        list.split_whitespace().filter(|word| *word != "and").map(bare).map(node_name).collect();
    (!names.is_empty() && names.iter().all(|name| is_node(name))).then_some(names)
}
