//! A text format for boards that can be written by hand: `c1:0-4:x=1;c2:5-8:x?1`.
//!
//! Bars are separated by `;`. Each bar has a client, a time span (`3-` means no reply) and a list of steps
//! separated by `,`: `x=1` writes 1 to x, `x?1` reads 1 from x, and `x?` reads x and finds nothing.
//! Characters other than letters, digits and `-_.` are percent-encoded as in URLs, for example `%20`.

use super::{BARS_MAX, Board, BoardOperation, Step};
use netsplit_sim::sorted_indices;
use netsplit_text::t;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use std::fmt::Write;
use std::rc::Rc;

/// The characters that are percent-encoded in names and values.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
/// The maximum length of a name or value, in characters.
const NAME_MAX: usize = 40;
/// The highest tick allowed.
const TICK_MAX: u32 = 1_000_000;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AddressError {
    /// A bar doesn't consist of a client, a time span and steps.
    #[error(
        "{}",
        t!("can't read bar {number}, `{found}`. Write its client, time and operations, for example \
            `c1:0-4:x=1`", number = .0, found = .1)
    )]
    Bar(usize, String),
    /// A bar's time span is invalid.
    #[error(
        "{}",
        t!(
            "can't read the time `{found}` of bar {number}. Write one like `0-4` (whole numbers up to \
             {most}, the end after the start), or `3-` if there was no reply",
            number = .0,
            found = .1,
            most = TICK_MAX
        )
    )]
    Time(usize, String),
    /// A step is neither a valid read nor a valid write.
    #[error(
        "{}",
        t!(
            "can't read the operation `{found}` of bar {number}. Write `x=1` for a write, `x?1` for a read, \
             or `x?` for a read that finds nothing",
            number = .0,
            found = .1
        )
    )]
    Step(usize, String),
    /// Two bars of the same client overlap.
    #[error("{}", t!("bars {first} and {second} of {client} overlap, but a client can only do one thing at a \
        time. Move one of them", client = .0, first = .1, second = .2))]
    Overlap(String, usize, usize),
    /// The text has more bars than a board can hold.
    #[error("{}", t!("there are {count} bars, but the board has room for {most}. Remove some", count = .0, most = BARS_MAX))]
    TooMany(usize),
}

/// Formats a board as text, with the bars grouped by client.
pub fn write(board: &Board) -> String {
    let mut text = String::new();
    let name = |name: &str| utf8_percent_encode(name, ESCAPED).to_string();
    let lane = |bar: &BoardOperation| u64::from(bar.from) + ((bar.client as u64) << 32);
    for (place, bar) in
        sorted_indices(board.bars.iter().map(lane)).into_iter().map(|place| &board.bars[place]).enumerate()
    {
        let between = if place > 0 { ";" } else { "" };
        let _ = write!(text, "{between}{}:{}-", name(&board.clients[bar.client]), bar.from);
        let _ = bar.to.map_or(Ok(()), |to| write!(text, "{to}"));
        for (place, step) in bar.steps.iter().enumerate() {
            let between = if place > 0 { ',' } else { ':' };
            let sign = if step.writes() { '=' } else { '?' };
            let value = step.value().map_or_else(String::new, |value| name(value));
            let _ = write!(text, "{between}{}{sign}{value}", name(step.key()));
        }
    }
    text
}

/// Parses a board from text.
///
/// # Errors
/// Returns the first problem found, along with the expected form.
pub fn read(text: &str) -> Result<Board, AddressError> {
    let mut board = Board::default();
    let bars = text.split(';').filter(|bar| !bar.is_empty());
    let count = bars.clone().count();
    if count > BARS_MAX {
        return Err(AddressError::TooMany(count));
    }
    for (number, text) in (1..).zip(bars) {
        let bar = bar(&mut board.clients, number, text)?;
        board.bars.push(bar);
    }
    let Some([one, other]) = overlap(&board) else { return Ok(board) };
    let client = &board.clients[board.bars[one].client];
    Err(AddressError::Overlap(client.to_string(), one + 1, other + 1))
}

fn bar(clients: &mut Vec<Rc<str>>, number: usize, text: &str) -> Result<BoardOperation, AddressError> {
    let malformed = || AddressError::Bar(number, short(text));
    let mut parts = text.splitn(3, ':');
    let (Some(client), Some(time), Some(steps)) = (parts.next(), parts.next(), parts.next()) else {
        return Err(malformed());
    };
    let client = name(client).ok_or_else(malformed)?;
    let (from, to) = span(time).ok_or_else(|| AddressError::Time(number, short(time)))?;
    let step = |text: &str| step(text).ok_or_else(|| AddressError::Step(number, short(text)));
    let steps = steps.split(',').map(step).collect::<Result<_, _>>()?;
    let client = clients.iter().position(|known| *known == client).unwrap_or_else(|| {
        clients.push(client);
        clients.len() - 1
    });
    Ok(BoardOperation { client, from, to, steps })
}

fn span(text: &str) -> Option<(u32, Option<u32>)> {
    let tick = |text: &str| text.parse().ok().filter(|tick| *tick <= TICK_MAX);
    let (from, to) = text.split_once('-')?;
    let from = tick(from)?;
    if to.is_empty() {
        return Some((from, None));
    }
    tick(to).filter(|to| *to > from).map(|to| (from, Some(to)))
}

fn step(text: &str) -> Option<Step> {
    let place = text.find(['=', '?'])?;
    let key = name(&text[..place])?;
    let value = &text[place + 1..];
    match (text.as_bytes()[place], value) {
        (b'=', value) => Some(Step::Write(key, name(value)?)),
        (_, "") => Some(Step::Read(key, None)),
        (_, value) => Some(Step::Read(key, Some(name(value)?))),
    }
}

/// Percent-decodes and validates a name or value.
fn name(text: &str) -> Option<Rc<str>> {
    let name = percent_decode_str(text).decode_utf8().ok()?;
    let is_valid = !name.is_empty() && name.chars().count() <= NAME_MAX && !name.contains(char::is_control);
    is_valid.then(|| name.into())
}

/// Finds two overlapping bars of the same client. A bar without a reply doesn't block later bars.
fn overlap(board: &Board) -> Option<[usize; 2]> {
    let mut last: Vec<Option<usize>> = vec![None; board.clients.len()];
    for place in sorted_indices(board.bars.iter().map(|bar| bar.from.into())) {
        let bar = &board.bars[place];
        let before = last[bar.client].replace(place);
        if let Some(before) = before.filter(|before| board.bars[*before].to.unwrap_or(0) > bar.from) {
            return Some([before, place]);
        }
    }
    None
}

fn short(text: &str) -> String {
    text.chars().take(NAME_MAX).collect()
}
