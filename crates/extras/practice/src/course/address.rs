//! The URLs of a course and of the course editor.

use super::{Course, SHIPPED, Shipped, file};
use crate::plan::excerpt;
use netsplit_catalogue::route;
use netsplit_engine::scenario::{payload, query};
use netsplit_text::t;

/// The first byte of a link's payload. The rest is the course's file.
const FORMAT: u8 = 1;

/// A parsed URL that starts with `#/course`.
#[derive(Clone, Debug, PartialEq)]
pub struct CourseAddress {
    pub source: Source,
    /// Whether the course opens in the editor, as in `#/course-editor/first`.
    pub is_editor: bool,
    /// The index of the week to show, from `?week=3`.
    pub week: Option<usize>,
}

/// Where a course comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// `#/course-editor`: a new course.
    Blank,
    /// `#/course/first`
    Shipped(&'static Shipped),
    /// `#/course?from=my-course.md`: the path of a file on this site.
    File(String),
    /// `#/course/AS0t…`: the text of a course's file.
    Link(String),
}

impl CourseAddress {
    /// Parses the part of a URL after `#/`.
    ///
    /// # Errors
    /// Returns a message for the reader if the URL is malformed.
    pub fn parse(rest: &str) -> Result<Self, String> {
        let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (page, name) = path.split_once('/').unwrap_or((path, ""));
        let setting = |wanted: &str| query::value(query, wanted);
        let is_editor = page == "course-editor";
        let source = match (name, setting("from")) {
            ("", Some(path)) if route::is_on_this_site(path) => Source::File(path.to_owned()),
            ("", Some(_)) => {
                return Err(t!(
                    "a course must be a file on this site. Give its path, as in `from=my-course.md`"
                )
                .to_owned());
            }
            ("", None) if is_editor => Source::Blank,
            _ => source_of(name)?,
        };
        Ok(CourseAddress { source, is_editor, week: setting("week").map(week_index).transpose()? })
    }
}

fn week_index(number: &str) -> Result<usize, String> {
    let index = number.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    index.ok_or_else(|| t!("`{found}` isn't a week. Use its number, as in `week=3`", found = excerpt(number)))
}

fn source_of(name: &str) -> Result<Source, String> {
    // Even an empty course has a longer link than this.
    const NAME_MAX: usize = 20;
    if name.len() <= NAME_MAX {
        return SHIPPED.iter().find(|course| course.id == name).map(Source::Shipped).ok_or_else(|| {
            let known = SHIPPED.each_ref().map(|course| course.id).join(", ");
            t!("there is no course called `{name}`. Available courses: {known}", name, known)
        });
    }
    let bytes = payload::decode_checked(name).map_err(|why| why.to_string())?;
    Ok(Source::Link(file::with_escaped_prose(&String::from_utf8_lossy(&bytes[1..]))))
}

impl Course {
    /// Returns the link for students, which contains the whole course.
    pub fn address(&self) -> String {
        format!("#/course/{}", self.payload())
    }

    pub fn editor_address(&self) -> String {
        format!("#/course-editor/{}", self.payload())
    }

    fn payload(&self) -> String {
        payload::encode_with_checksum([&[FORMAT], self.to_string().as_bytes()].concat())
    }
}
