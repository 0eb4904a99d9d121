//! A student's answers, and their encoding in links and files.

use super::student::StudentId;
use super::{Homework, printable};
use crate::Answer;
use crate::plan::TITLE_MAX;
use miniz_oxide::inflate::stream::{self, InflateState};
use miniz_oxide::{DataFormat, MZFlush, MZStatus, deflate, inflate};
use netsplit_engine::scenario::payload::{self, LinkError};
use netsplit_text::t;
use serde::{Deserialize, Serialize};

/// The text that precedes a hand-in's code, wherever the code appears.
const PREFIX: &str = "hand-in=";
/// The first byte of a code. The rest is the hand-in as JSON, compressed with DEFLATE.
const FORMAT: u8 = 1;
/// The maximum size of the JSON, in bytes.
const JSON_MAX: usize = 1 << 20;

/// What a student hands in. Old hand-ins must stay readable, so the names in the JSON must not change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HandIn {
    /// The student, whose ID determines the variant.
    #[serde(rename = "id")]
    pub student: StudentId,
    /// See [`Homework::identity`].
    #[serde(rename = "h")]
    pub(super) homework: u32,
    /// The homework's title, used only to tell the teacher where a stray hand-in belongs.
    #[serde(rename = "t")]
    pub(super) title: String,
    #[serde(rename = "w")]
    pub(super) is_worksheet: bool,
    /// A hash of each task as the student saw it.
    #[serde(rename = "f")]
    pub(super) fingerprints: Vec<u32>,
    /// For each exercise, the answer to each part.
    #[serde(rename = "a")]
    pub answers: Vec<Vec<Option<Answer>>>,
    /// For each challenge, the link to the student's run, or an empty text.
    #[serde(rename = "r")]
    pub runs: Vec<String>,
}

/// The reason why a file or a link can't be marked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// The text contains no code.
    #[error("{}", t!("No hand-in was found here. Ask for the link or the text file from the homework page."))]
    NoHandIn,
    #[error("{}", t!("No hand-in was found, and the file isn't text in UTF-8. Save it as UTF-8, or ask for the link."))]
    NotText,
    /// The code is truncated or corrupt.
    #[error("{}", t!("The hand-in is damaged or incomplete. A new copy of the link or the file is needed."))]
    Damaged,
    /// The code is in a format that this version doesn't know.
    #[error("{}", t!("The hand-in was made with a newer version of Netsplit. Reload the page, or update Netsplit."))]
    Newer,
    /// The hand-in belongs to another homework, whose title this holds.
    #[error("{}", t!("The hand-in belongs to the homework “{title}”, which has different tasks or a different seed.", title = .0))]
    Foreign(String),
    /// The hand-in belongs to another homework that has no title.
    #[error("{}", t!("The hand-in belongs to a homework that has different tasks or a different seed."))]
    ForeignUntitled,
    /// The hand-in has the worksheet's exercises, but the homework has a variant for each student.
    #[error("{}", t!("The hand-in comes from a worksheet, but this homework has a different variant for each student."))]
    FromWorksheet,
    /// The hand-in has a student's own variant, but the link is that of a worksheet.
    #[error("{}", t!("The hand-in has the student's own variant, but you are marking a worksheet, which is the same for everyone. Use the homework's link instead."))]
    FromOwnVariant,
    /// The task with this one-based number differs from the task that the student saw.
    #[error("{}", t!("The hand-in was made with another version of Netsplit, in which task {number} is different. Mark it with that version, or ask the student to open the homework again.", number = .0))]
    OtherVersion(usize),
    /// The file exceeds this many megabytes.
    #[error("{}", t!("The file is larger than {most} MB, so it wasn't read.", most = .0))]
    TooLarge(usize),
    /// The file holds more than this number of hand-ins.
    #[error("{}", t!("The file contains more than {most} hand-ins, so none of them were marked.", most = .0))]
    TooMany(usize),
    #[error("{}", t!("The file couldn't be read. If it's a folder, add the files inside it instead."))]
    Unreadable,
    /// The archive or one of its entries can't be unpacked.
    #[error("{}", t!("The zip archive couldn't be unpacked. Unpack it yourself, and add the files inside it."))]
    Archive,
    /// The archive has too many files, unpacks to too much, or lies about its sizes.
    #[error("{}", t!("The zip archive unpacks to far more than a class would hand in, so nothing in it was marked. If you trust it, take the hand-ins out and add them."))]
    Bomb,
    /// The archive has many files, none of which can be read as a hand-in.
    #[error("{}", t!("None of the files in this zip archive is a readable hand-in. Archives inside it weren't unpacked."))]
    UselessArchive,
    /// The line with this one-based number has a link to a homework, but no code.
    #[error("{}", t!("The link in line {number} contains no readable answers. Ask for the link under “Hand in”.", number = .0))]
    NoAnswers(usize),
    /// A folder contains something that is unsafe or pointless to search.
    #[error("{}", t!("Hidden folders, symbolic links and special files are read only if you name them on the command line."))]
    Skipped,
    /// The teacher has stopped the marking.
    #[error("{}", t!("You stopped before this file was marked. Add it again to mark it."))]
    Stopped,
    /// No exercise could be generated for this student.
    #[error("{}", t!("Netsplit couldn't generate the exercises for this student ID."))]
    NoVariant,
}

/// Thousands of short codes must not unpack to a megabyte each.
fn json_limit(packed: &[u8]) -> usize {
    JSON_MAX.min(JSON_MAX / 32 + 32 * packed.len())
}

impl HandIn {
    /// Returns the hand-in as `hand-in=CODE`, which is safe to put in a URL.
    pub fn encode(&self) -> String {
        format!("{PREFIX}{}", self.code())
    }

    pub(super) fn code(&self) -> String {
        let json = serde_json::to_vec(self).expect("a hand-in is plain data");
        let mut bytes = vec![FORMAT];
        bytes.extend(deflate::compress_to_vec(&json, 6));
        payload::encode_with_checksum(bytes)
    }

    pub(super) fn is_in_code(c: char) -> bool {
        c.is_ascii_alphanumeric() || c == '-' || c == '_'
    }

    pub(super) fn is_intact(code: &str) -> bool {
        payload::decode_checked(code).is_ok()
    }

    /// Returns the number of characters in the code whose bytes are at the start of `bytes`. Compressed data
    /// marks its own end.
    pub(super) fn code_length(bytes: &[u8]) -> Option<usize> {
        const CHECKSUM_BYTES: usize = 2;
        let [FORMAT, packed @ ..] = bytes else { return None };
        let mut json = vec![0; json_limit(packed)];
        let mut state = InflateState::new_boxed(DataFormat::Raw);
        let result = stream::inflate(&mut state, packed, &mut json, MZFlush::Finish);
        let length = 1 + result.bytes_consumed + CHECKSUM_BYTES;
        (result.status == Ok(MZStatus::StreamEnd)).then(|| (length * 4).div_ceil(3))
    }

    /// Reads the first hand-in in a text.
    ///
    /// # Errors
    /// Fails if there is no hand-in, or if it can't be decoded.
    pub fn read(text: &str) -> Result<Self, Refusal> {
        let (_, rest) = text.split_once(PREFIX).ok_or(Refusal::NoHandIn)?;
        HandIn::decode(rest.split(|c| !HandIn::is_in_code(c)).next().unwrap_or_default())
    }

    pub(super) fn decode(code: &str) -> Result<Self, Refusal> {
        match payload::decode_checked(code).as_deref() {
            Ok([FORMAT, packed @ ..]) => {
                let json = inflate::decompress_to_vec_with_limit(packed, json_limit(packed)).ok();
                json.and_then(|json| serde_json::from_slice(&json).ok()).ok_or(Refusal::Damaged)
            }
            Ok(_) | Err(LinkError::Newer(_)) => Err(Refusal::Newer),
            Err(_) => Err(Refusal::Damaged),
        }
    }

    /// Checks that the hand-in claims to be for `homework`.
    pub(super) fn check_homework(&self, homework: &Homework) -> Result<(), Refusal> {
        let is_same = self.homework == homework.identity();
        match (self.is_worksheet, homework.is_worksheet) {
            (true, true) | (false, false) if is_same => Ok(()),
            (true, false) if is_same => Err(Refusal::FromWorksheet),
            (false, true) if is_same => Err(Refusal::FromOwnVariant),
            _ if self.title.is_empty() => Err(Refusal::ForeignUntitled),
            _ => Err(Refusal::Foreign(printable(&self.title, TITLE_MAX))),
        }
    }

    /// Returns whether the student has answered nothing at all.
    pub fn is_blank(&self) -> bool {
        self.answers.iter().flatten().all(Option::is_none)
            && self.runs.iter().all(|run| run.trim().is_empty())
    }

    /// Takes over each run in `earlier` that solves a challenge which this hand-in doesn't solve. Returns whether
    /// there was one.
    pub fn keep_solved_runs(&mut self, homework: &Homework, earlier: &HandIn) -> bool {
        let mut has_kept = false;
        for ((item, run), old) in homework.challenges.iter().zip(&mut self.runs).zip(&earlier.runs) {
            if run != old && item.check(old).is_ok() && item.check(run).is_err() {
                run.clone_from(old);
                has_kept = true;
            }
        }
        has_kept
    }

    /// Returns how many questions of a task have an answer, and how many questions the task has.
    pub fn progress(&self, task: usize) -> (usize, usize) {
        match self.answers.get(task) {
            Some(parts) => (parts.iter().flatten().count(), parts.len()),
            None => {
                (usize::from(self.runs.get(task - self.answers.len()).is_some_and(|run| !run.is_empty())), 1)
            }
        }
    }

    /// Returns the name and the text of the file to hand in. `site` is the address of Netsplit's page.
    pub fn file(&self, homework: &Homework, site: &str) -> (String, String) {
        let lines = [
            homework.heading().to_owned(),
            t!("Student ID: {id}", id = self.student),
            t!("The link below contains your answers. Hand in this file without changing it.").to_owned(),
            String::new(),
            format!("{site}{}\n", homework.hand_in_address(self)),
        ];
        (homework.file_name(self.student.as_str(), "txt"), lines.join("\n"))
    }
}
