//! Marks a class's hand-ins, one at a time.

use super::Homework;
use super::gradebook::{Status, settle};
use super::hand_in::{HandIn, Refusal};
use super::inbox::{Inbox, Item};
use super::journal::{Entry, Journal};
use super::marks::Marks;
use super::student::StudentId;
use super::variant::Variant;
use netsplit_text::t;
use std::collections::VecDeque;

/// The marking of one homework. Add files, then call [`Marking::step`] until it returns `false`.
pub struct Marking {
    homework: Homework,
    inbox: Inbox,
    in_progress: Option<InProgress>,
    pub(super) marked: Vec<Marked>,
    refused: Vec<Refused>,
    /// What has been marked and chosen so far.
    pub(super) journal: Vec<Entry>,
    /// The entries of a saved journal that have yet to be repeated.
    resumed: VecDeque<Entry>,
}

/// A hand-in whose exercises are still being generated.
struct InProgress {
    source: String,
    claimed: HandIn,
    variant: Variant,
}

pub struct Marked {
    /// The files in which this hand-in was found. Identical copies are marked only once.
    pub sources: Vec<String>,
    /// The student's ID and answers.
    pub hand_in: HandIn,
    pub marks: Marks,
    /// Whether the hand-in counts.
    pub status: Status,
}

/// A file or a link that couldn't be marked.
#[derive(Debug, PartialEq)]
pub struct Refused {
    /// The file's name.
    pub source: String,
    /// The student's ID, if the hand-in could be read.
    pub student: Option<StudentId>,
    pub why: Refusal,
}

impl Marked {
    /// Returns what the teacher should know about this hand-in, if anything.
    pub fn note(&self) -> Option<&'static str> {
        match self.status {
            Status::Counted | Status::Chosen if self.marks.has_outdated_run() => Some(t!(
                "A run in this hand-in fails, but it was recorded before its lab was corrected. Check that task by hand."
            )),
            Status::Counted => (self.sources.len() > 1)
                .then(|| t!("The same hand-in was found more than once, and is counted once.")),
            Status::Blank => {
                Some(t!("This hand-in doesn't count, because it's blank and the student has another one."))
            }
            Status::Undecided => Some(t!(
                "Another hand-in has the same student ID but different answers. Decide which hand-in counts."
            )),
            Status::Chosen => Some(t!("This hand-in counts, because you chose it.")),
            Status::Rejected => Some(t!("This hand-in doesn't count, because you chose another one.")),
        }
    }
}

impl Marking {
    /// Starts marking `homework`, whose labs must be loaded.
    pub fn new(homework: Homework) -> Self {
        Marking {
            homework,
            inbox: Inbox::default(),
            in_progress: None,
            marked: Vec::new(),
            refused: Vec::new(),
            journal: Vec::new(),
            resumed: VecDeque::new(),
        }
    }

    /// Continues from the text that [`Marking::saved`] has returned. Its hand-ins are marked again, so the points
    /// are those of `homework`.
    pub fn resume(homework: Homework, saved: &str) -> Self {
        let Journal { entries, files } = serde_json::from_str(saved).unwrap_or_default();
        let mut marking = Marking { resumed: entries.into(), ..Marking::new(homework) };
        marking.inbox.added = files;
        marking
    }

    /// Returns the hand-ins and the teacher's choices as text, unless some files are still waiting.
    pub fn saved(&self) -> Option<String> {
        let journal = || Journal { entries: self.journal.clone(), files: self.inbox.added.clone() };
        (self.waiting() == 0).then(|| serde_json::to_string(&journal()).expect("a journal is plain data"))
    }

    pub fn homework(&self) -> &Homework {
        &self.homework
    }

    /// Returns the marked hand-ins, sorted by student ID.
    pub fn marked(&self) -> &[Marked] {
        &self.marked
    }

    /// Returns what couldn't be marked, in the order in which it was added.
    pub fn refused(&self) -> &[Refused] {
        &self.refused
    }

    /// Returns the number of files and hand-ins that are still waiting.
    pub fn waiting(&self) -> usize {
        self.resumed.len() + self.inbox.len() + usize::from(self.in_progress.is_some())
    }

    /// Adds a file: either a zip archive, or any text with hand-in links in it.
    pub fn add(&mut self, name: &str, contents: Result<Vec<u8>, Refusal>) {
        self.inbox.add(name, contents);
    }

    /// Gives up on everything that is still waiting. The remaining steps only list those files as refused.
    pub fn stop(&mut self) {
        if let Some(in_progress) = self.in_progress.take() {
            self.refuse(in_progress.source, Some(in_progress.claimed.student), Refusal::Stopped);
        }
        self.inbox.stop();
    }

    /// Unpacks one file, generates one of a student's exercises, or marks one hand-in. Returns `false` if nothing
    /// was waiting.
    pub fn step(&mut self) -> bool {
        if let Some(mut in_progress) = self.in_progress.take() {
            let marked = match in_progress.variant.add_problem() {
                Ok(true) => {
                    self.in_progress = Some(in_progress);
                    return true;
                }
                Ok(false) => self.mark(&in_progress),
                Err(why) => Err(why),
            };
            if let Err(why) = marked {
                self.refuse(in_progress.source, Some(in_progress.claimed.student), why);
            }
            return true;
        }
        match self.resumed.pop_front() {
            Some(Entry::Found(item)) => {
                let source = self.inbox.unique(item.source);
                self.receive(Item { source, ..item });
            }
            Some(Entry::Chosen(source)) => _ = self.choose(&source),
            None if self.inbox.is_empty() => return false,
            None => {
                if let Some(item) = self.inbox.take() {
                    self.receive(item);
                }
            }
        }
        true
    }

    fn receive(&mut self, item: Item) {
        self.journal.push(Entry::Found(item.clone()));
        match item.code {
            Ok(code) => self.begin(item.source, &code),
            Err(why) => self.refuse(item.source, None, why),
        }
    }

    fn begin(&mut self, source: String, code: &str) {
        let claimed = match HandIn::decode(code) {
            Ok(claimed) => claimed,
            Err(why) => return self.refuse(source, None, why),
        };
        if let Err(why) = claimed.check_homework(&self.homework) {
            return self.refuse(source, Some(claimed.student), why);
        }
        let variant = Variant::without_problems(&self.homework, &claimed.student);
        self.in_progress = Some(InProgress { source, claimed, variant });
    }

    fn refuse(&mut self, source: String, student: Option<StudentId>, why: Refusal) {
        self.refused.push(Refused { source, student, why });
    }

    fn mark(&mut self, InProgress { source, claimed, variant }: &InProgress) -> Result<(), Refusal> {
        let (hand_in, changed) = variant.resume(claimed);
        if let Some(task) = changed.first() {
            return Err(Refusal::OtherVersion(task + 1));
        }
        let first = self.marked.partition_point(|other| other.hand_in.student < hand_in.student);
        let end = self.marked.partition_point(|other| other.hand_in.student <= hand_in.student);
        let same_id = &mut self.marked[first..end];
        if let Some(copy) = same_id.iter_mut().find(|other| other.hand_in == hand_in) {
            copy.sources.push(source.clone());
            return Ok(());
        }
        let marks = Marks::of(variant, &hand_in);
        self.marked
            .insert(end, Marked { sources: vec![source.clone()], hand_in, marks, status: Status::Undecided });
        settle(&mut self.marked[first..=end]);
        Ok(())
    }
}
