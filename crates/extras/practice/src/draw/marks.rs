//! Wording shared by the marking page and `netsplit mark`.

use super::wording::part_letter;
use crate::homework::{CommonMistake, Homework};
use netsplit_text::t;

/// Names the part that students missed, such as `2. Consistent hashing (b)`.
pub fn mistake_heading(homework: &Homework, mistake: &CommonMistake) -> String {
    let part = mistake.part.map_or_default(|part| format!(" {}", part_letter(part)));
    format!("{}. {}{part}", mistake.task + 1, homework.task_titles()[mistake.task])
}

/// Says how many students missed the part.
pub fn mistake_counts(CommonMistake { wrong, unanswered, .. }: &CommonMistake) -> String {
    t!("{wrong} wrong, {unanswered} not answered", wrong, unanswered)
}
