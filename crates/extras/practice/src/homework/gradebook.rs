//! Decides which of a student's hand-ins counts, and names the students who have none that does.

use super::journal::Entry;
use super::marking::{Marked, Marking};
use super::student::StudentId;
use crate::words::list;
use netsplit_text::{t, tn};
use std::collections::BTreeSet;

/// Whether a hand-in goes into the gradebook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It counts, and no other hand-in competes with it.
    Counted,
    /// It has no answers, and gives way to another hand-in with the same ID.
    Blank,
    /// Another hand-in has the same ID but different answers. Anyone can type any ID, so the teacher must choose.
    Undecided,
    /// The teacher has chosen it.
    Chosen,
    /// The teacher has chosen another hand-in.
    Rejected,
}

impl Status {
    /// Returns whether the hand-in's points go into the gradebook.
    pub fn counts(self) -> bool {
        matches!(self, Status::Counted | Status::Chosen)
    }

    /// Returns whether the hand-in is one of several that the teacher can choose from.
    pub fn is_conflict(self) -> bool {
        matches!(self, Status::Undecided | Status::Chosen | Status::Rejected)
    }

    /// Returns whether another hand-in has taken this one's place.
    pub fn is_superseded(self) -> bool {
        matches!(self, Status::Blank | Status::Rejected)
    }
}

/// Sets the status of one student's hand-ins, the last of which is new. New answers undo the teacher's choice,
/// which was made without them.
pub(super) fn settle(same_id: &mut [Marked]) {
    match same_id {
        [only] => only.status = Status::Counted,
        [.., new] if new.hand_in.is_blank() => new.status = Status::Blank,
        _ => {
            let answered = same_id.iter().filter(|marked| !marked.hand_in.is_blank()).count();
            let status = if answered == 1 { Status::Counted } else { Status::Undecided };
            for marked in same_id {
                marked.status = if marked.hand_in.is_blank() { Status::Blank } else { status };
            }
        }
    }
}

impl Marking {
    /// Returns the competing hand-ins of each student who has several, whether or not one has been chosen.
    pub fn conflicts(&self) -> Vec<Vec<&Marked>> {
        let competing: Vec<&Marked> = self.marked.iter().filter(|it| it.status.is_conflict()).collect();
        competing.chunk_by(|a, b| a.hand_in.student == b.hand_in.student).map(<[_]>::to_vec).collect()
    }

    /// Makes the hand-in from `source` count instead of its student's other hand-ins, and returns the student.
    /// Returns `None` if `source` isn't part of a conflict.
    pub fn choose(&mut self, source: &str) -> Option<StudentId> {
        let is_chosen = |marked: &Marked| marked.sources.iter().any(|other| other == source);
        let chosen = self.marked.iter().find(|marked| marked.status.is_conflict() && is_chosen(marked))?;
        let student = chosen.hand_in.student.clone();
        for marked in &mut self.marked {
            if marked.status.is_conflict() && marked.hand_in.student == student {
                marked.status = if is_chosen(marked) { Status::Chosen } else { Status::Rejected };
            }
        }
        self.journal.push(Entry::Chosen(source.to_owned()));
        Some(student)
    }

    /// Returns every student whose ID is in some hand-in, but who isn't in the gradebook.
    pub fn left_out(&self) -> BTreeSet<&StudentId> {
        let refused = self.refused().iter().filter_map(|it| it.student.as_ref());
        let mut students: BTreeSet<_> =
            self.marked.iter().map(|it| &it.hand_in.student).chain(refused).collect();
        for marked in self.marked.iter().filter(|marked| marked.status.counts()) {
            students.remove(&marked.hand_in.student);
        }
        students
    }

    /// Returns what a teacher must know before importing the gradebook: who is missing, and who might be.
    pub fn gradebook_warnings(&self) -> Vec<String> {
        let students = self.left_out();
        let files = self.refused().iter().filter(|it| it.student.is_none()).count();
        let mut warnings = Vec::new();
        if !students.is_empty() {
            warnings.push(tn!(
                students.len() as u64,
                "{n} student is missing from the gradebook: {ids}.",
                "{n} students are missing from the gradebook: {ids}.",
                ids = list(&students)
            ));
        }
        if files > 0 {
            warnings.push(tn!(
                files as u64,
                "{n} file or link couldn't be marked, so a student might be missing from the gradebook.",
                "{n} files or links couldn't be marked, so students might be missing from the gradebook."
            ));
        }
        warnings
    }

    /// Returns the files that the teacher should look at, each with the reason. Conflicts aren't included.
    pub fn remarks(&self) -> Vec<(String, String)> {
        let describe = |file: &str, student: Option<&StudentId>| {
            student.map_or_else(|| file.to_owned(), |id| t!("{file}, from student {id}", file, id))
        };
        let refused =
            self.refused().iter().map(|it| (describe(&it.source, it.student.as_ref()), it.why.to_string()));
        let noted = self.marked.iter().filter(|it| !it.status.is_conflict()).filter_map(|it| {
            let note = it.note()?.to_owned();
            Some((describe(&it.sources.join(", "), Some(&it.hand_in.student)), note))
        });
        refused.chain(noted).collect()
    }
}
