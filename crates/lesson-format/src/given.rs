//! Moves `given` lines and the delays between sites out of the steps, because they describe how a run starts.

use crate::{Action, Lesson, Move, Piece, Problem, ProblemKind, SourcePos, words};
use std::collections::BTreeMap;

/// Attaches each `given` line to the `begin` before it or, in the first run, to the lesson itself.
pub fn move_to_start(lesson: &mut Lesson, problems: &mut Vec<Problem>) {
    let mut has_run_begun = false;
    let mut has_moves = false;
    let mut fields = Fields::new();
    for step in &mut lesson.steps {
        let mut kept: Vec<Move> = Vec::new();
        for Move { place, what } in std::mem::take(&mut step.moves) {
            match &what {
                Action::Begin { .. } => fields.clear(),
                Action::Given(line) => {
                    problems
                        .extend(add_fields(line, &mut fields).err().map(|wrong| Problem { place, wrong }));
                }
                _ => {}
            }
            match (what, kept.last_mut().map(|last| &mut last.what)) {
                (Action::Given(line), Some(Action::Begin { given, .. })) => given.push(line),
                (Action::Given(_), _) if has_run_begun => {
                    problems.push(Problem { place, wrong: ProblemKind::LateGiven });
                }
                (Action::Given(line), _) => lesson.given.push((place, line)),
                (Action::Do(ref phrase), _)
                    if let [Piece::Text(line)] = &phrase[..]
                        && !has_moves
                        && is_delay_between_sites(line, &lesson.given) =>
                {
                    lesson.delays.push((place, line.clone()));
                }
                (what, _) => {
                    has_moves = true;
                    has_run_begun |= what.changes_run();
                    kept.push(Move { place, what });
                }
            }
        }
        step.moves = kept;
    }
}

/// The values that a run has been given so far, by node and field.
type Fields = BTreeMap<String, String>;

/// Fails if the line contradicts an earlier one, as it does when a line is copied and the node isn't changed.
fn add_fields(line: &str, fields: &mut Fields) -> Result<(), ProblemKind> {
    let words = words::split(line);
    let node = words.iter().take_while(|word| !word.contains('=')).cloned().collect::<Vec<_>>().join(" ");
    for (name, value) in words.iter().filter_map(|word| word.split_once('=')) {
        let field = format!("{node} {name}");
        if fields.insert(field.clone(), value.to_owned()).is_some_and(|earlier| earlier != value) {
            return Err(ProblemKind::Twice(field));
        }
    }
    Ok(())
}

/// Whether a line reads like `slow from=Frankfurt to=Dublin min=11 max=13`.
fn is_delay_between_sites(line: &str, given: &[(SourcePos, String)]) -> bool {
    let line = line.to_lowercase();
    let sites = || given.iter().filter_map(|(_, given)| site_in(given));
    let joins =
        |from| sites().any(|to| line.starts_with(&format!("slow from={from} to={to} ").to_lowercase()));
    line.starts_with("slow ") && !line.contains(" kind=") && sites().any(joins)
}

/// Returns the site in a `given` line as it is written, with any quotation marks.
fn site_in(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once(" site=")?;
    let end = match rest.strip_prefix('"') {
        Some(quoted) => quoted.find('"')? + 2,
        None => rest.find(' ').unwrap_or(rest.len()),
    };
    Some(&rest[..end])
}

impl Action {
    /// Whether this action changes the run, as opposed to how the run is shown.
    pub fn changes_run(&self) -> bool {
        matches!(self, Action::Begin { .. } | Action::Do(_) | Action::Wait(_) | Action::WaitFor { .. })
    }
}

impl Lesson {
    /// Whether this is somebody's example of one run, and not a lesson on a topic.
    pub fn is_example(&self) -> bool {
        !self.given.is_empty() || self.topic.is_empty()
    }
}
