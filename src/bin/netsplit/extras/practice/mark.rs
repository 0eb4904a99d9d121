//! `netsplit mark`: marks a class's hand-ins.

use crate::table::table;
use crate::{progress, say};
use netsplit_practice::Points;
use netsplit_practice::draw::{mistake_counts, mistake_heading};
use netsplit_practice::homework::{
    ARCHIVE_MAX, CommonMistake, Homework, Marked, Marking, Outcome, Refusal, Status, csv, is_system_file,
};
use netsplit_text::{marked, t};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  # Mark the text files in this folder, and save the marks for a spreadsheet
  netsplit mark '#/homework?kinds=elections:2&seed=7' *.txt --output marks.csv

  # Mark the zip archive that Moodle offers under \"Download all submissions\"
  netsplit mark '#/homework?kinds=elections:2&seed=7' submissions.zip --json

  # Ann has handed in twice: count her second file
  netsplit mark '#/homework?kinds=elections:2&seed=7' *.txt --choose ann-2.txt -o marks.csv";

const MISTAKES_SHOWN: usize = 5;

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The link to the homework or worksheet that you gave to your class.
    ///
    /// Put the link in quotes, because it contains `#` and `&`.
    #[arg(value_name = "HOMEWORK-LINK")]
    homework: String,
    /// The hand-ins: files, folders or zip archives.
    ///
    /// A file can be any text that contains one or more hand-in links. Folders are searched together with
    /// their subfolders.
    #[arg(value_name = "FILE|FOLDER", required = true)]
    hand_ins: Vec<PathBuf>,
    /// Save all the marks as a CSV file to open in a spreadsheet.
    #[arg(long, short, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Save each student's total as a plain CSV file to import into a gradebook.
    #[arg(long, value_name = "FILE")]
    gradebook: Option<PathBuf>,
    /// Count this hand-in, where a student has several with different answers.
    ///
    /// Write the file's name as the report shows it, and repeat the option for each such student. Until you
    /// choose, the student is left out of the gradebook.
    #[arg(long, value_name = "FILE")]
    choose: Vec<String>,
    /// Print the report as JSON.
    #[arg(long)]
    json: bool,
}

pub fn mark(args: &Args) -> Result<String, String> {
    let homework = Homework::query_in(&args.homework).and_then(|query| Homework::parse(&query));
    let mut marking = Marking::new(homework.map_err(|why| why.to_string())?);
    let mut files = Vec::new();
    for path in &args.hand_ins {
        fs::metadata(path).map_err(|why| format!("cannot read {}: {why}", path.display()))?;
        crate::input::protect(path);
        list_files(path, &mut files);
    }
    progress::begin("marking the hand-ins");
    for (file, refusal) in files {
        crate::input::protect(&file);
        let contents = refusal.map_or_else(|| read(&file).ok_or(Refusal::Unreadable), Err);
        marking.add(&file.to_string_lossy(), contents);
        while marking.step() {}
    }
    choose(&mut marking, &args.choose)?;

    let marks = args.output.as_ref().map(|path| (path, csv::spreadsheet(&marking)));
    let gradebook = args.gradebook.as_ref().map(|path| (path, csv::gradebook(&marking)));
    crate::output::write_all(&marks.into_iter().chain(gradebook).collect::<Vec<_>>())?;
    if let Some(path) = &args.gradebook {
        // A script that wants only the gradebook might discard the report.
        for warning in marking.gradebook_warnings() {
            say::complain(format_args!("netsplit: {}: {warning}", path.display()));
        }
    }
    Ok(if args.json { format!("{:#}\n", json_report(&marking)) } else { text_report(&marking) })
}

fn choose(marking: &mut Marking, files: &[String]) -> Result<(), String> {
    let mut chosen = BTreeMap::new();
    for file in files {
        let student = marking.choose(file).ok_or_else(|| {
            format!("`{file}` isn't one of the conflicting hand-ins. Leave out --choose to see their names")
        })?;
        if let Some(other) = chosen.insert(student.clone(), file).filter(|other| *other != file) {
            return Err(format!(
                "`{other}` and `{file}` both belong to student {student}. Choose only one of them"
            ));
        }
    }
    Ok(())
}

/// Lists the files under `path` in order, each with the reason for not reading it, if there is one. Symbolic
/// links inside a folder aren't followed, because a student's archive could contain a link to any file on the
/// teacher's computer.
fn list_files(path: &Path, files: &mut Vec<(PathBuf, Option<Refusal>)>) {
    let Ok(mut entries) = fs::read_dir(path).and_then(Iterator::collect::<Result<Vec<_>, _>>) else {
        return files.push((path.to_owned(), None));
    };
    entries.retain(|entry| !is_system_file(&entry.file_name().to_string_lossy()));
    entries.sort_by_key(fs::DirEntry::file_name);
    if entries.is_empty() {
        files.push((path.to_owned(), Some(Refusal::NoHandIn)));
    }
    for entry in entries {
        let is_hidden = entry.file_name().to_string_lossy().starts_with('.');
        if entry.file_type().is_ok_and(|kind| kind.is_file() || (kind.is_dir() && !is_hidden)) {
            list_files(&entry.path(), files);
        } else {
            files.push((entry.path(), Some(Refusal::Skipped)));
        }
    }
}

/// Reads just enough of a file for the marking to see whether it is too large.
fn read(file: &Path) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(file).ok()?.take(ARCHIVE_MAX as u64 + 1).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

fn text_report(marking: &Marking) -> String {
    let homework = marking.homework();
    let mut out = format!("{} ({})\n", homework.heading(), homework.worth());
    for (index, title) in homework.task_titles().iter().enumerate() {
        let _ = writeln!(out, "  {}. {title}", index + 1);
    }

    let mut headings = vec![t!("Student ID").to_owned(), t!("Points").to_owned()];
    headings.extend((1..=homework.task_count()).map(|number| format!("{number}.")));
    headings.push(t!("File").to_owned());
    let mut rows = vec![headings];
    for entry in marking.marked().iter().filter(|entry| !entry.status.is_superseded()) {
        let mut row = vec![entry.hand_in.student.to_string(), marked(entry.marks.total().number())];
        row.extend(entry.marks.by_task().into_iter().map(|points| marked(points.number())));
        row.push(entry.sources.join(", "));
        rows.push(row);
    }
    let _ = write!(out, "\n{}", table(&rows, 1..2 + homework.task_count()));

    let remarks = marking.remarks().into_iter().map(|(file, why)| format!("{file}: {why}"));
    section(&mut out, t!("Hand-ins to look at"), remarks);
    let choices = marking.conflicts().concat().into_iter().map(choice);
    section(&mut out, t!("Choose which hand-in counts"), choices);
    let mistakes = marking.common_mistakes();
    let mistakes = mistakes.iter().take(MISTAKES_SHOWN).map(|common| mistake_text(homework, common));
    section(&mut out, t!("The most common mistakes"), mistakes);
    section(&mut out, t!("Check before you import the gradebook"), marking.gradebook_warnings().into_iter());
    out
}

fn mistake_text(homework: &Homework, common: &CommonMistake) -> String {
    let example = common.typical.map(|(id, mistake)| format!("\n    {id}: {}", mistake.explanation));
    format!(
        "{}: {}{}",
        mistake_heading(homework, common),
        mistake_counts(common),
        example.unwrap_or_default()
    )
}

/// Describes one side of a conflict. The option is quoted for a shell, because students name their own files.
fn choice(entry: &Marked) -> String {
    let line = format!(
        "{} ({}): --choose='{}'",
        entry.hand_in.student,
        entry.marks.total(),
        entry.sources[0].replace('\'', r"'\''")
    );
    match entry.note() {
        Some(note) if entry.status != Status::Undecided => format!("{line}\n    {note}"),
        _ => line,
    }
}

fn section(out: &mut String, heading: &str, lines: impl Iterator<Item = String>) {
    for (index, line) in lines.enumerate() {
        if index == 0 {
            let _ = writeln!(out, "\n{heading}");
        }
        let _ = writeln!(out, "  {line}");
    }
}

fn number(points: Points) -> f64 {
    f64::from(points.halves) / 2.0
}

fn mistake_json(common: &CommonMistake) -> Value {
    let typical = common.typical.map(|(id, mistake)| {
        json!({
            "id": id, "question": mistake.question, "answer": mistake.answer,
            "explanation": mistake.explanation, "link": mistake.link,
        })
    });
    json!({
        "task": common.task + 1, "part": common.part.unwrap_or(0) + 1, "wrong": common.wrong,
        "unanswered": common.unanswered, "typical": typical,
    })
}

fn json_report(marking: &Marking) -> Value {
    let homework = marking.homework();
    let refused = marking.refused().iter();
    let refused = refused
        .map(|file| json!({ "file": file.source, "id": file.student, "reason": file.why.to_string() }));
    json!({
        "title": homework.heading(),
        "link": homework.address(),
        "points": number(homework.worth()),
        "tasks": homework.task_titles(),
        "marked": marking.marked().iter().map(json_marks).collect::<Vec<_>>(),
        "refused": refused.collect::<Vec<_>>(),
        "left_out": marking.left_out(),
        "mistakes": marking.common_mistakes().iter().map(mistake_json).collect::<Vec<_>>(),
    })
}

fn json_marks(Marked { sources, hand_in, marks, status }: &Marked) -> Value {
    let tasks = marks.0.iter().zip(marks.by_task()).map(|(parts, points)| {
        let outcomes = parts.iter().map(|part| match part.outcome {
            Outcome::Right => "right",
            Outcome::Wrong(_) => "wrong",
            Outcome::Unanswered => "unanswered",
        });
        json!({ "points": number(points), "parts": outcomes.collect::<Vec<_>>() })
    });
    json!({
        "id": hand_in.student,
        "files": sources,
        "duplicate": status.is_conflict(),
        "counts": status.counts(),
        "points": number(marks.total()),
        "tasks": tasks.collect::<Vec<_>>(),
    })
}
