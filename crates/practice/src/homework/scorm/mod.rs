//! A homework as a SCORM 1.2 package, for a learning management system (LMS).
//!
//! The package is a small page that shows the homework from the teacher's Netsplit site in a frame. Only that
//! small page can reach the LMS, so the two exchange the messages below, as JSON (see `launch.js`).

use super::{HandIn, Homework, printable};
use crate::Points;
use html_escape::encode_double_quoted_attribute;
use miniz_oxide::deflate;
use netsplit_text::{fixed, spoken, t};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use serde::{Deserialize, Serialize};
use std::io::{self, Write};

/// The time given to every file in a package: the start of 2026. Without a time, a file would get an invalid date.
const FILE_TIME: i64 = 1_767_225_600;

/// A message from the package to the homework page.
#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FromLms {
    /// The reply to [`ToLms::Ready`].
    Start {
        /// The ID that the LMS has for the student.
        student: String,
        /// The text from the latest [`ToLms::Save`] or [`ToLms::Finish`] of an earlier visit.
        saved: String,
        /// Whether the student has already handed in this attempt.
        finished: bool,
    },
    /// Whether the LMS has stored the answers.
    Saved(bool),
    /// Whether the LMS has stored the score.
    Finished(bool),
}

/// A message from the homework page to the package. Packages outlive versions of Netsplit, so the names in
/// the JSON must not change.
#[derive(Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ToLms {
    /// The page has loaded.
    Ready {},
    /// The answers have changed.
    Save(String),
    /// The student is handing in.
    Finish {
        /// The final answers.
        saved: String,
        /// The score from 0 to 100, as SCORM 1.2 requires.
        score: String,
    },
}

impl FromLms {
    /// Parses a message, or returns `None` if it is something else.
    pub fn parse(json: &str) -> Option<Self> {
        serde_json::from_str(json).ok()
    }
}

impl ToLms {
    /// Returns the message that hands in a homework.
    pub fn finish(hand_in: &HandIn, earned: Points, worth: Points) -> Self {
        let score = fixed(100.0 * f64::from(earned.halves) / f64::from(worth.halves), 2);
        ToLms::Finish { saved: hand_in.encode(), score }
    }

    /// Returns the message as JSON.
    pub fn json(&self) -> String {
        serde_json::to_string(self).expect("a message is plain data")
    }
}

/// Returns the package as a zip archive. `site` is the address at which students can reach Netsplit.
pub fn package(homework: &Homework, site: &str) -> Vec<u8> {
    let escaped = |text: &str| encode_double_quoted_attribute(&printable(text, usize::MAX)).into_owned();
    let title = escaped(homework.heading());
    let manifest = include_str!("imsmanifest.xml").replace("{id}", &homework.identity().to_string());
    let no_lms = t!("This page can't reach your course. Open the homework from within the course.");
    let page = netsplit_text::fill(
        include_str!("index.html"),
        &[
            ("language", &spoken().code),
            ("title", &title),
            ("address", &escaped(&format!("{site}{}&scorm=on", homework.address()))),
            ("problem", &escaped(no_lms)),
        ],
    );
    let files = [
        ("imsmanifest.xml", &*manifest.replace("{title}", &title)),
        ("index.html", &page),
        ("launch.js", include_str!("launch.js")),
        ("launch.css", include_str!("launch.css")),
    ];
    zip(&files).expect("writing to memory can't fail")
}

/// Every file is compressed, because Java's zip reader rejects uncompressed files whose size follows their data.
fn zip(files: &[(&str, &str)]) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, text) in files {
        let file = archive.new_file(*name).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, config) = file.last_modified(UtcDateTime::from_unix(FILE_TIME)).start()?;
        let mut checksum = config.wrap(io::sink());
        checksum.write_all(text.as_bytes())?;
        entry.write_all(&deflate::compress_to_vec(text.as_bytes(), 6))?;
        entry.finish(checksum.finish()?.1)?;
    }
    archive.finish()
}
