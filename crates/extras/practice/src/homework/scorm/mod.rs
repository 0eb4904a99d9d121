//! A homework as a SCORM 1.2 package, for a learning management system (LMS).
//!
//! The package is a small page that shows the homework from the teacher's Netsplit site in a frame. Only that
//! small page can reach the LMS, so the two exchange the messages below, as JSON (see `launch.js`).

use super::{HandIn, Homework, printable};
use crate::Points;
use html_escape::encode_double_quoted_attribute;
use netsplit_lessons::zip::Zip;
use netsplit_text::{fixed, spoken, t};
use serde::{Deserialize, Serialize};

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
            ("address", &escaped(&format!("{site}{}", homework.address_with("scorm", "on".to_owned())))),
            ("problem", &escaped(no_lms)),
        ],
    );
    let files = [
        ("imsmanifest.xml", &*manifest.replace("{title}", &title)),
        ("index.html", &page),
        ("launch.js", include_str!("launch.js")),
        ("launch.css", include_str!("launch.css")),
    ];
    let mut zip = Zip::default();
    for (name, text) in files {
        zip.add(name, text.as_bytes());
    }
    zip.finish()
}
