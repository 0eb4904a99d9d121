//! Finds the hand-ins in files, zip archives and pasted text. Every size has a limit, because students choose
//! what is in their files. Every file yields at least one item, under a name that no other item has, so that
//! no student's work can vanish.

use super::archive::{Archive, Contents, FILE_MAX, MB, is_archive};
use super::hand_in::{HandIn, Refusal};
use super::{mail, printable};
use netsplit_catalogue::file::text::decode;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use twox_hash::XxHash64;

/// The maximum number of hand-ins in one file, such as a list of the whole class's links.
const CODES_MAX: usize = 2_000;
/// The maximum number of hand-ins in a file inside an archive. Each such file is one student's.
const ENTRY_CODES_MAX: usize = 20;
/// The maximum number of items from one archive.
const ARCHIVE_ITEMS_MAX: usize = 5_000;
/// The maximum number of items that are listed one by one for an archive without a single hand-in.
const USELESS_ITEMS_MAX: usize = 10;
/// The maximum length of a file's name, in characters.
const NAME_MAX: usize = 200;

/// Something that the inbox has found.
#[derive(Clone, Serialize, Deserialize)]
pub struct Item {
    /// The name of the file.
    pub source: String,
    /// A hand-in's code, or the reason why there is none.
    pub code: Result<String, Refusal>,
}

/// The files that are waiting to be marked.
#[derive(Default)]
pub struct Inbox {
    waiting: VecDeque<Waiting>,
    /// The name and the hash of each file, so that a file that is added twice is listed once.
    pub added: BTreeSet<(String, u64)>,
    /// How often each name has been used.
    names: BTreeMap<String, usize>,
}

enum Waiting {
    Item(Item),
    Archive(Box<Unpacking>),
}

/// An archive's items are held back until its last file is unpacked, so that it can be refused as a whole.
struct Unpacking {
    name: String,
    archive: Archive,
    items: Vec<Item>,
}

impl Inbox {
    pub fn len(&self) -> usize {
        let count = |waiting: &Waiting| match waiting {
            Waiting::Item(_) => 1,
            Waiting::Archive(unpacking) => 1 + unpacking.archive.files_left() + unpacking.items.len(),
        };
        self.waiting.iter().map(count).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Adds a file. It is treated as an archive if its name ends in `.zip`.
    pub fn add(&mut self, name: &str, contents: Contents) {
        // Two empty files of the same name can well come from two students.
        if let Ok(bytes) = &contents
            && !bytes.is_empty()
            && !self.added.insert((name.to_owned(), XxHash64::oneshot(0, bytes)))
        {
            return;
        }
        let name = shortened(name);
        if !is_archive(&name) {
            return self.waiting.extend(items_in(name, contents, CODES_MAX).into_iter().map(Waiting::Item));
        }
        self.waiting.push_back(match contents.and_then(Archive::open) {
            Ok(archive) => Waiting::Archive(Box::new(Unpacking { name, archive, items: Vec::new() })),
            Err(why) => Waiting::Item(Item { source: name, code: Err(why) }),
        });
    }

    /// Takes the next item, or unpacks one file and returns nothing yet.
    pub fn take(&mut self) -> Option<Item> {
        let item = match self.waiting.pop_front()? {
            Waiting::Item(item) => item,
            Waiting::Archive(mut unpacking) => match unpacking.step() {
                Ok(true) => {
                    self.waiting.push_front(Waiting::Archive(unpacking));
                    return None;
                }
                Ok(false) => {
                    for item in unpacking.items.into_iter().rev() {
                        self.waiting.push_front(Waiting::Item(item));
                    }
                    return None;
                }
                Err(why) => Item { source: unpacking.name, code: Err(why) },
            },
        };
        Some(Item { source: self.unique(item.source), ..item })
    }

    /// Refuses everything that is waiting. The same files can then be added again.
    pub fn stop(&mut self) {
        self.added.clear();
        for waiting in &mut self.waiting {
            let source = match waiting {
                Waiting::Item(item) => item.source.clone(),
                Waiting::Archive(unpacking) => unpacking.name.clone(),
            };
            *waiting = Waiting::Item(Item { source, code: Err(Refusal::Stopped) });
        }
    }

    /// Returns a name that no earlier item has.
    pub fn unique(&mut self, mut name: String) -> String {
        while let Some(count) = self.names.get_mut(&name) {
            *count += 1;
            name = format!("{name} [{count}]");
        }
        self.names.insert(name.clone(), 1);
        name
    }
}

impl Unpacking {
    /// Unpacks one file. Returns `false` if none was left.
    fn step(&mut self) -> Result<bool, Refusal> {
        if let Some((path, contents)) = self.archive.next_file()? {
            let name = format!("{}/{}", self.name, shortened(&path));
            self.items.extend(items_in(name, contents, ENTRY_CODES_MAX));
            return if self.items.len() > ARCHIVE_ITEMS_MAX { Err(Refusal::Bomb) } else { Ok(true) };
        }
        let is_hand_in = |item: &Item| item.code.as_ref().is_ok_and(|code| HandIn::decode(code).is_ok());
        match self.items.len() {
            0 => Err(Refusal::NoHandIn),
            count if count > USELESS_ITEMS_MAX && !self.items.iter().any(is_hand_in) => {
                Err(Refusal::UselessArchive)
            }
            _ => Ok(false),
        }
    }
}

/// Keeps both ends of a long path: learning platforms put the student's name first, and the extension is last.
fn shortened(path: &str) -> String {
    let length = path.chars().count();
    if length <= NAME_MAX {
        return printable(path, NAME_MAX);
    }
    let end: String = path.chars().skip(length - NAME_MAX / 2).collect();
    format!("{}…{}", printable(path, NAME_MAX / 2), printable(&end, NAME_MAX))
}

fn items_in(name: String, contents: Contents, most: usize) -> Vec<Item> {
    let codes = match contents.and_then(|bytes| codes(&bytes, most)) {
        Ok(codes) => codes,
        Err(why) => return vec![Item { source: name, code: Err(why) }],
    };
    let is_alone = codes.len() == 1;
    let source = |number: usize| if is_alone { name.clone() } else { format!("{name} ({number})") };
    codes.into_iter().zip(1..).map(|(code, number)| Item { source: source(number), code }).collect()
}

/// Finds the hand-ins in a file, and the links among them that have lost their answers.
fn codes(bytes: &[u8], most: usize) -> Result<Vec<Result<String, Refusal>>, Refusal> {
    if bytes.len() > FILE_MAX {
        return Err(Refusal::TooLarge(FILE_MAX / MB));
    }
    // Read as text, a renamed zip archive would yield only the students whose files aren't compressed.
    if bytes.starts_with(b"PK\x03\x04") {
        return Err(Refusal::NoHandIn);
    }
    match decode(bytes) {
        Ok(text) => mail::codes_in(&text, most),
        // Codes are ASCII and have a checksum, so those in an email in some old encoding are safe to mark.
        Err(why) => match mail::codes_in(&why.readable, most) {
            Err(Refusal::NoHandIn) => Err(Refusal::NotText),
            found => found,
        },
    }
}
