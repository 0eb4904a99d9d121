//! The storage's card: the balance, the highest token that it has seen, and what has gone wrong.

use super::World;
use crate::split_brain::{Account, Disk, Entry, Verdict};
use netsplit_sim::{Card, CardForm, Icon, NodeId, Note, Part, Row, Tone, format_amount, story_or_plain};
use netsplit_text::t;

/// For how many requests a rejection stays on the card.
const RECENT: usize = 3;

pub fn card(world: &World, node: NodeId) -> Card {
    let parts = match world.node(node).disk {
        Disk::Storage(account) => parts(world, account),
        _ => Vec::new(),
    };
    let status = t!("shared storage").to_owned();
    Card {
        form: CardForm::Box,
        icon: story_or_plain(Icon::Bank, Icon::Database),
        status,
        width: 210,
        parts,
        ..world.card(node)
    }
}

fn parts(world: &World, account: &Account) -> Vec<Part> {
    let is_wrong = account.balance != account.due;
    let balance = Row {
        tone: is_wrong.then_some(Tone::Bad),
        is_large: true,
        ..Row::new(story_or_plain(t!("Account"), t!("Value")), format_amount(account.balance)).legend("value")
    };
    let check = match account.newest {
        _ if !world.config.fencing => Row::new(t!("doesn't check tokens"), ""),
        Some(newest) => Row::new(t!("highest token seen"), newest.token.to_string()),
        None => Row::new(t!("no token seen yet"), ""),
    };
    let trouble = if is_wrong {
        t!("Lost update. Should be {amount}.", amount = format_amount(account.due))
    } else {
        account
            .entries
            .iter()
            .rev()
            .take(RECENT)
            .find_map(|entry| rejection(world, entry))
            .unwrap_or_default()
    };
    let note = Note { has_two_lines: true, ..Note::toned(trouble, Tone::Bad) };
    vec![Part::Row(balance), Part::Row(check.legend("highest-token")), Part::Note(note)]
}

/// Returns the token with which a worker's latest request was rejected, if that was recently.
pub fn rejected_token(world: &World, worker: NodeId) -> Option<u64> {
    let Disk::Storage(account) = world.node(world.config.storage()).disk else { return None };
    let latest = account.entries.iter().rev().take(RECENT).find(|entry| entry.right.holder == worker)?;
    matches!(latest.verdict, Verdict::Rejected(_)).then_some(latest.right.token)
}

fn rejection(world: &World, entry: &Entry) -> Option<String> {
    let worker = world.title(entry.right.holder);
    let token = entry.right.token;
    Some(match entry.verdict {
        Verdict::Done => return None,
        Verdict::Rejected(newest) if newest.token == token => {
            t!("Rejected {worker}. Token {token} is taken.", worker, token)
        }
        Verdict::Rejected(_) => t!("Rejected {worker}. Token {token} is too old.", worker, token),
        Verdict::KeptOut => t!("Rejected {worker}. It's fenced off.", worker),
        Verdict::Conflict => t!("Rejected {worker}. The value has changed.", worker),
    })
}
