//! The text, a Replicated Growable Array (Roh et al. 2011; Shapiro et al. 2011, §3.5.1). Each letter has a
//! permanent id and is inserted after the letter that was to its left when it was typed. Deleted letters
//! remain as tombstones, because concurrent insertions might refer to them.

use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_sim::{NodeId, SortedMap};
use serde::Serialize;
use smallvec::SmallVec;
use std::cmp::Ordering;
use std::rc::Rc;

/// The number of letters in a copy-on-write chunk.
const CHUNK: usize = 64;

/// A Lamport timestamp, made unique by including the device's id (Lamport 1978).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Stamp {
    /// Higher than any count that the device had seen.
    pub count: u32,
    /// The device that issued the timestamp, which breaks ties.
    pub node: NodeId,
}

/// Letters with consecutive ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Run {
    /// The first letter's id.
    pub first: Stamp,
    pub length: u32,
}

impl Run {
    pub fn contains(self, stamp: Stamp) -> bool {
        let after = stamp.count.checked_sub(self.first.count);
        stamp.node == self.first.node && after.is_some_and(|after| after < self.length)
    }
}

/// A letter or a tombstone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Letter {
    /// The letter's permanent id.
    pub stamp: Stamp,
    pub letter: char,
    /// The sorted ids of the operations that deleted this letter.
    deletions: SmallVec<Dot, 1>,
}

impl Letter {
    fn is_visible(&self, restored: &VersionSet) -> bool {
        self.deletions.iter().all(|deletion| restored.contains(*deletion))
    }
}

/// Neighbouring letters. After a few minutes most letters are tombstones, so a search skips whole chunks if it can.
/// The summaries for that follow from the letters, and don't count towards the size of a message.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(transparent)]
struct Chunk {
    letters: Rc<Vec<Letter>>,
    #[serde(skip)]
    has_visible: bool,
    /// The highest count in the letters' ids.
    #[serde(skip)]
    count_max: u32,
}

impl Chunk {
    fn new(letters: &[Letter], restored: &VersionSet) -> Self {
        let mut chunk = Chunk { letters: Rc::new(letters.to_vec()), ..Chunk::default() };
        chunk.summarise(restored);
        chunk
    }

    /// Call this after every change to the letters or to `restored`.
    fn summarise(&mut self, restored: &VersionSet) {
        self.has_visible = self.letters.iter().any(|letter| letter.is_visible(restored));
        self.count_max = self.letters.iter().map(|letter| letter.stamp.count).max().unwrap_or(0);
    }

    fn has_any(&self, runs: &[Run]) -> bool {
        runs.iter().any(|run| run.first.count <= self.count_max)
            && self.letters.iter().any(|letter| within(runs, letter.stamp))
    }
}

/// The text. Cheap to clone: letters are shared until they change.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Text {
    chunks: Vec<Chunk>,
    /// For each device, the timestamp count of the newest letter received from it.
    newest: SortedMap<NodeId, u32>,
    /// Deletions that have been undone.
    restored: VersionSet,
}

impl Text {
    /// All letters in order, including tombstones.
    pub fn letters(&self) -> impl Iterator<Item = &Letter> {
        self.chunks.iter().flat_map(|chunk| chunk.letters.iter())
    }

    /// Whether this letter is visible.
    pub fn shows(&self, letter: &Letter) -> bool {
        letter.is_visible(&self.restored)
    }

    /// The visible letters.
    pub fn shown(&self) -> impl Iterator<Item = &Letter> {
        let chunks = self.chunks.iter().filter(|chunk| chunk.has_visible);
        chunks.flat_map(|chunk| chunk.letters.iter()).filter(|letter| self.shows(letter))
    }

    /// Whether any of these letters is visible.
    pub fn shows_any(&self, runs: &[Run]) -> bool {
        self.shown().any(|letter| within(runs, letter.stamp))
    }

    /// The visible text.
    pub fn read(&self) -> String {
        self.shown().map(|letter| letter.letter).collect()
    }

    /// Up to `count` visible letters from position `from`, as runs of ids and as text.
    pub fn runs(&self, from: usize, count: usize) -> (Vec<Run>, String) {
        let (mut runs, mut text): (Vec<Run>, String) = Default::default();
        for letter in self.shown().skip(from).take(count) {
            text.push(letter.letter);
            let Stamp { count, node } = letter.stamp;
            match runs.last_mut() {
                Some(run) if run.first.node == node && run.first.count + run.length == count => {
                    run.length += 1;
                }
                _ => runs.push(Run { first: letter.stamp, length: 1 }),
            }
        }
        (runs, text)
    }

    /// Inserts `text` after the letter `after`, or at the start. Concurrent insertions at the same position
    /// are ordered newest first on every replica. With `by_stamp` off, the last to arrive comes first.
    pub fn insert(&mut self, after: Option<Stamp>, first: Stamp, text: &str, by_stamp: bool) {
        // If the letter to insert after is missing, the new letters go at the end.
        let mut place = after.map_or(0, |after| self.place_of(after).map_or(usize::MAX, |place| place + 1));
        if by_stamp && place != usize::MAX {
            place += self.letters_from(place).take_while(|letter| letter.stamp > first).count();
        }
        let letter =
            |(count, letter)| Letter { stamp: Stamp { count, ..first }, letter, deletions: SmallVec::new() };
        let letters: Vec<Letter> = (first.count..).zip(text.chars()).map(letter).collect();
        if let Some(last) = letters.last() {
            let newest = self.newest.get_or_insert_default(first.node);
            *newest = last.stamp.count.max(*newest);
        }
        self.splice(place, letters);
    }

    /// Returns a letter's index, which counts tombstones too.
    fn place_of(&self, stamp: Stamp) -> Option<usize> {
        let mut before = 0;
        for chunk in &self.chunks {
            if stamp.count <= chunk.count_max
                && let Some(place) = chunk.letters.iter().position(|letter| letter.stamp == stamp)
            {
                return Some(before + place);
            }
            before += chunk.letters.len();
        }
        None
    }

    fn letters_from(&self, place: usize) -> impl Iterator<Item = &Letter> {
        let (chunk, offset) = self.locate(place);
        self.chunks[chunk..].iter().flat_map(|chunk| chunk.letters.iter()).skip(offset)
    }

    /// Returns the first chunk that reaches up to an index, or else the last one, and the index within that chunk.
    fn locate(&self, mut place: usize) -> (usize, usize) {
        let mut chunk = 0;
        while chunk + 1 < self.chunks.len() && self.chunks[chunk].letters.len() < place {
            place -= self.chunks[chunk].letters.len();
            chunk += 1;
        }
        (chunk, place)
    }

    /// Inserts letters at an index that counts tombstones too, or at the end if the index is out of range.
    fn splice(&mut self, place: usize, letters: Vec<Letter>) {
        if self.chunks.is_empty() {
            self.chunks.push(Chunk::default());
        }
        let (chunk, offset) = self.locate(place);
        let into = Rc::make_mut(&mut self.chunks[chunk].letters);
        let at = offset.min(into.len());
        into.splice(at..at, letters);
        if into.len() > 2 * CHUNK {
            let parts: Vec<Chunk> = into.chunks(CHUNK).map(|part| Chunk::new(part, &self.restored)).collect();
            self.chunks.splice(chunk..=chunk, parts);
        } else {
            self.chunks[chunk].summarise(&self.restored);
        }
    }

    /// Turns letters into tombstones, or removes them entirely if `marked` is off.
    pub fn delete(&mut self, runs: &[Run], deletion: Dot, marked: bool) {
        for chunk in self.chunks.iter_mut().filter(|chunk| chunk.has_any(runs)) {
            let letters = Rc::make_mut(&mut chunk.letters);
            if marked {
                let those = letters.iter_mut().filter(|letter| within(runs, letter.stamp));
                those.for_each(|letter| add(&mut letter.deletions, deletion));
            } else {
                letters.retain(|letter| !within(runs, letter.stamp));
            }
            chunk.summarise(&self.restored);
        }
    }

    /// Undoes a deletion. Letters that another operation has also deleted stay deleted.
    pub fn restore(&mut self, deletion: Dot) {
        self.restored.add(deletion);
        for chunk in &mut self.chunks {
            chunk.summarise(&self.restored);
        }
    }

    /// Whether this replica has ever received the letter.
    fn has_had(&self, stamp: Stamp) -> bool {
        self.newest.get(&stamp.node).is_some_and(|newest| stamp.count <= *newest)
    }

    /// Merges another replica, taking the union of both replicas' letters and deletions and keeping the order
    /// that they share.
    pub fn merge(&mut self, theirs: &Text, by_stamp: bool) {
        let mut merged: Vec<Letter> = Vec::new();
        let mut mine = self.letters().peekable();
        let mut other = theirs.letters().peekable();
        loop {
            let side = match (mine.peek(), other.peek()) {
                (None, None) => break,
                (Some(_), None) => Ordering::Less,
                (None, Some(_)) => Ordering::Greater,
                (Some(one), Some(two)) if one.stamp == two.stamp => Ordering::Equal,
                // A letter that only one replica has received comes first. If that is true of both letters,
                // the newer one comes first.
                (Some(one), Some(two)) => match (theirs.has_had(one.stamp), self.has_had(two.stamp)) {
                    (false, false) if by_stamp && two.stamp > one.stamp => Ordering::Greater,
                    (true, false) => Ordering::Greater,
                    _ => Ordering::Less,
                },
            };
            let one = if side == Ordering::Greater { None } else { mine.next() };
            let two = if side == Ordering::Less { None } else { other.next() };
            match (one, two) {
                (Some(one), Some(two)) => {
                    let mut both = one.clone();
                    two.deletions.iter().for_each(|deletion| add(&mut both.deletions, *deletion));
                    merged.push(both);
                }
                // If a replica has received a letter but no longer has it, the letter was deleted without a
                // tombstone.
                (Some(one), None) if !theirs.has_had(one.stamp) => merged.push(one.clone()),
                (None, Some(two)) if !self.has_had(two.stamp) => merged.push(two.clone()),
                _ => {}
            }
        }
        drop((mine, other));
        for (node, newest) in &theirs.newest {
            let mine = self.newest.get_or_insert_default(*node);
            *mine = (*mine).max(*newest);
        }
        self.restored.join(&theirs.restored);
        self.chunks = merged.chunks(CHUNK).map(|part| Chunk::new(part, &self.restored)).collect();
    }
}

fn within(runs: &[Run], stamp: Stamp) -> bool {
    runs.iter().any(|run| run.contains(stamp))
}

/// Inserts `deletion` into a sorted list, unless it is already there.
fn add(deletions: &mut SmallVec<Dot, 1>, deletion: Dot) {
    let place = deletions.partition_point(|other| *other < deletion);
    if deletions.get(place) != Some(&deletion) {
        deletions.insert(place, deletion);
    }
}
