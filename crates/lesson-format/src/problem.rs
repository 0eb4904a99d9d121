//! What can be wrong in the text of a lesson.

use crate::{EVERYTHING, PARTS, SourcePos};
use netsplit_text::{t, tr};

/// Something wrong, and where.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// Where.
    pub place: SourcePos,
    /// What, and what would do.
    pub wrong: ProblemKind,
}

/// What is wrong.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum ProblemKind {
    /// The table at the beginning is missing.
    #[error(
        "{}",
        t!("the front matter is missing. Start the file with `---`, lines for `lab:`, `topic:` and `about:`, \
            and another `---`")
    )]
    NoFront,
    /// A line of that table.
    #[error("{}", t!("`{line}` has no colon. Write `name: value`", line = .0))]
    FrontLine(String),
    /// A name in that table.
    #[error("{}", t!("there is no field called `{name}`. Available fields: {known}", name = .0, known = .1))]
    FrontName(String, String),
    /// Something that has to be in that table.
    #[error("{}", t!("the front matter is incomplete. Add a line `{name}: …`", name = .0))]
    FrontMissing(&'static str),
    /// Not a seed.
    #[error(
        "{}",
        t!("`{found}` isn't a valid seed. Use a whole number from 0 to 18446744073709551615", found = .0)
    )]
    Seed(String),
    /// The title is missing.
    #[error("{}", t!("the lesson has no title. Add a line such as `# Leader election`"))]
    NoTitle,
    /// A `#` heading after that of the summary.
    #[error(
        "{}",
        t!("only the title and the summary start with `#`. Use `##` for the heading of a step")
    )]
    ThirdTitle,
    /// A summary that doesn't have its three parts.
    #[error(
        "{}",
        t!(
            "a second `#` heading starts the summary, which needs exactly two `##` headings: the exam \
             question and the model answer. If this is a step, start it with `##`"
        )
    )]
    SummaryParts,
    /// A part of the summary without text: its heading.
    #[error("{}", t!("there's no text below `{heading}`. Add a paragraph or a list", heading = .0))]
    EmptySection(String),
    /// A directive or code block in the summary.
    #[error(
        "{}",
        t!("the summary can have only paragraphs and lists. Move this into a step, or remove it")
    )]
    InSummary,
    /// A role in the summary.
    #[error(
        "{}",
        t!(
            "the summary can't use roles such as `{leader}`, because it's also shown without a run. For a \
             plain brace, write `{{`"
        )
    )]
    RoleInSummary,
    /// There is nothing in it.
    #[error("{}", t!("the lesson has no steps. Add text or a `netsplit` block below the title"))]
    NoSteps,
    /// Markup that lessons do not have.
    #[error(
        "{}",
        t!(
            "{markup} can't be used here. Use plain text, *emphasis*, **bold**, `code` or \
             [links](https://example.org) instead",
            markup = tr(.0)
        )
    )]
    Markup(&'static str),
    /// A link to somewhere else.
    #[error(
        "{}",
        t!("the link to `{address}` won't work. Start the address with `https://`, `http://` or, for a page \
            of Netsplit, `#/`", address = .0)
    )]
    Link(String),
    /// A brace that is never closed, or holds nothing.
    #[error(
        "{}",
        t!(
            "can't read a role at `{found}`. Write one like `{leader}` or `{follower 2}`; for a plain brace, \
             write `{{`",
            found = .0
        )
    )]
    Brace(String),
    /// A line that begins with no directive.
    #[error("{}", t!("`{word}` isn't a directive. Start the line with {words}", word = .0, words = tr(.1)))]
    Word(String, &'static str),
    /// A directive that can't be read.
    #[error("{}", t!("can't read `{line}`. Expected: {form}", line = .0, form = tr(.1)))]
    Form(String, &'static str),
    /// A part of the page that there is not.
    #[error(
        "{}",
        t!(
            "the page has no part called `{name}`. Use {known}, or a role in braces",
            name = .0,
            known = [&PARTS[..], &[EVERYTHING]].concat().join(", ")
        )
    )]
    Part(String),
    /// A line that belongs to a question, without one.
    #[error("{}", t!("`{line}` doesn't belong to a question. Put it below an `ask` line", line = .0))]
    Stray(String),
    /// A question that nobody can answer.
    #[error(
        "{}",
        t!(
            "this question can't be answered. Give it either two or more choices, at least one marked `[x]`, \
             or `answer {role}` with `right` and `wrong`"
        )
    )]
    Answers,
}
